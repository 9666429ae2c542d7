/** Keeps a tree from scrolling after a mouse's click on Add, because the next click may be meant for the same button. */
export class ScrollHold {
  #listening: AbortController | undefined

  get isOn(): boolean {
    return this.#listening?.signal.aborted === false
  }

  /** It lasts until the next press or key. `onTyping` runs before that key has an effect, unless it is a shortcut. */
  begin(onTyping: () => void): void {
    this.#listening?.abort()
    const listening = (this.#listening = new AbortController())
    const options = { capture: true, signal: listening.signal }
    const onKey = ({ ctrlKey, metaKey }: KeyboardEvent): void => {
      listening.abort()
      if (!ctrlKey && !metaKey) onTyping()
    }
    addEventListener('keydown', onKey, options)
    addEventListener('pointerdown', () => listening.abort(), options)
  }
}

/** Whether the selected row of a tree begins below the part that is in view. */
export function isSelectionBelowView(tree: HTMLElement): boolean {
  const top = tree.querySelector('.is-selected')?.getBoundingClientRect().top
  return top !== undefined && top > Math.min(tree.getBoundingClientRect().bottom, innerHeight)
}
