/** Keeps a tree from scrolling after a mouse's click on Add, because the next click may be meant for the same button. */
import { isModifier, undoDirection } from '../../ui/keys.ts'
import { sayRetractably } from '../../ui/messages.ts'

export class ScrollHold {
  #listening: AbortController | undefined

  get isOn(): boolean {
    return this.#listening?.signal.aborted === false
  }

  /** It lasts until the next press or key. `reveal` runs before that key has an effect, unless it is undo. */
  begin(reveal: () => void): void {
    this.#listening?.abort()
    const listening = (this.#listening = new AbortController())
    const options = { capture: true, signal: listening.signal }
    const onKey = (event: KeyboardEvent): void => {
      if (isModifier(event.key)) return
      listening.abort()
      if (undoDirection(event) !== 'undo') reveal()
    }
    addEventListener('keydown', onKey, options)
    addEventListener('pointerdown', () => listening.abort(), options)
  }

  /** Shows a message until the hold ends. */
  say(text: string): void {
    this.#listening?.signal.addEventListener('abort', sayRetractably(text))
  }
}

/** Whether the selected row of a tree begins below the part that is in view. */
export function isSelectionBelowView(tree: HTMLElement): boolean {
  const top = tree.querySelector('.is-selected')?.getBoundingClientRect().top
  return top !== undefined && top > Math.min(tree.getBoundingClientRect().bottom, innerHeight)
}
