/** Keeps a clicked row under the pointer while the editor of another row closes and gives its height back. */
import { useRef, type MouseEvent, type PointerEvent, type RefObject } from 'react'

/** The row that this event is about to select. */
const findNewRow = ({ target }: MouseEvent): Element | null =>
  (target as Element).closest('select, input, textarea')
    ? null
    : (target as Element).closest('.tree-row:not(.is-selected)')

/** Empty room in pixels before the first row (negative) or after the last, for what scrolling cannot make up. */
const setSlack = (tree: HTMLElement, slack: number): void => tree.style.setProperty('--slack', `${slack}px`)

/** `handlers` go on the tree. Call `restore` when a new selection is rendered; `reveal` runs after each correction. */
export function usePinnedRow(element: RefObject<HTMLElement | null>) {
  const pinned = useRef<{ row: Element; top: number }>(null)
  const leavesEditor = (event: MouseEvent): boolean =>
    findNewRow(event) !== null && event.currentTarget.querySelector('.is-editing:focus-within') !== null

  const restore = (reveal: () => void): void => {
    const [tree, pin] = [element.current!, pinned.current]
    pinned.current = null
    setSlack(tree, 0)
    if (!pin?.row.matches('.is-selected')) return reveal()
    const drift = (): number => Math.round(pin.row.getBoundingClientRect().top - pin.top)
    const correct = (): void => {
      setSlack(tree, 0)
      tree.scrollBy(0, drift())
      setSlack(tree, drift())
      tree.scrollBy(0, drift())
      reveal()
    }
    correct()
    if (pin.row.parentElement === tree) return
    // A virtualised tree moves its rows in its own ResizeObserver, which runs before this one.
    const observer = new ResizeObserver(() => {
      observer.disconnect()
      if (pin.row.isConnected && pin.row.matches('.is-selected')) correct()
    })
    observer.observe(pin.row)
  }

  const handlers = {
    // The editor keeps the focus until the click: its error message would go, and the release would hit another row.
    onMouseDown: (event: MouseEvent): void => {
      if (leavesEditor(event)) event.preventDefault()
    },
    onClickCapture: (event: MouseEvent<HTMLElement>): void => {
      const row = findNewRow(event)
      pinned.current = row && { row, top: row.getBoundingClientRect().top }
      if (leavesEditor(event)) event.currentTarget.focus({ preventScroll: true })
    },
    onKeyDownCapture: (): void => void (pinned.current = null),
    onPointerLeave: (event: PointerEvent<HTMLElement>): void => {
      pinned.current = null
      // A finger leaves before its click.
      if (event.pointerType === 'mouse') setSlack(event.currentTarget, 0)
    },
  }
  return { handlers, restore }
}
