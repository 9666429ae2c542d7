/** Selects bytes with the mouse: a drag over them, a click with Shift, and a double click for all of a field. */
import type { GridEditor } from './grid-editor.ts'

/** Listens on the grid's element until the signal aborts. `offsetAt` gives the byte under the pointer, or -1. */
export function selectByPointer(
  element: HTMLElement,
  editor: GridEditor,
  offsetAt: (event: MouseEvent) => number,
  signal: AbortSignal,
): void {
  /** The anchor of the drag; -1 while no button is pressed. */
  let from = -1
  let isRange = false
  /** Whether the press was in the text column; null if it only extends a range. */
  let isText: boolean | null = null
  const extend = (event: MouseEvent): void => {
    const to = offsetAt(event)
    if (to < 0 || (to === from && !isRange)) return
    isRange = true
    editor.select(from, to)
  }
  element.addEventListener(
    'pointerdown',
    (event) => {
      isRange = false
      from = event.pointerType === 'touch' || event.button !== 0 ? -1 : offsetAt(event)
      if (from < 0) return
      // A text selection elsewhere would be copied instead of the bytes.
      document.getSelection()?.removeAllRanges()
      // The drag goes on beyond the edges, where the grid scrolls.
      element.setPointerCapture(event.pointerId)
      isText = event.shiftKey ? null : (event.target as Element).closest('.ascii') !== null
      if (event.shiftKey) {
        from = editor.cursor.getState().anchor ?? editor.caret()
        isRange = true
        extend(event)
      }
    },
    { signal },
  )
  element.addEventListener(
    'pointermove',
    (event) => {
      if (from >= 0 && event.buttons & 1) extend(event)
    },
    { signal },
  )
  // Prevent the browser's text selection: a drag selects bytes.
  element.addEventListener('selectstart', (event) => from >= 0 && event.preventDefault(), { signal })
  element.addEventListener(
    'click',
    (event) => {
      // Switch the mode on the click, not on the press: the text mode's bar would move the rows under the pointer.
      if (from >= 0 && isText !== null) editor.setTextMode(isText)
      // After a drag, the grid's own click handler must not clear the range.
      if (isRange) event.stopPropagation()
      from = -1
    },
    { capture: true, signal },
  )
  element.addEventListener('dblclick', () => editor.selectField(), { signal })
}
