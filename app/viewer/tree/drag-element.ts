/** Reorders an element within its list by dragging. */
import type { PointerEvent } from 'react'
import { moveTo, splitElementPath } from '../editors/edit-commands.ts'
import type { FlatTree } from './flat-tree.ts'
import type { TreeCommands } from './tree-commands.ts'

/** Pixels from an edge of the tree within which it scrolls. */
const SCROLL_EDGE_PX = 30

/** Starts with a press on an element's handle, and ends on release. */
export function dragElement(
  event: PointerEvent<HTMLElement>,
  flat: FlatTree,
  entry: number,
  commands: TreeCommands,
): void {
  const element = splitElementPath(flat.path(entry))
  const tree = commands.getView().element
  if (element === null || tree === null || event.button !== 0) return
  event.preventDefault()
  // Select the row, because its handle stays mounted only while it is selected or hovered.
  commands.go(entry, false)
  const handle = event.currentTarget
  handle.setPointerCapture(event.pointerId)
  const { list, index: from } = element
  let to = from
  let marked: Element | null = null
  const mark = (row: Element | null, edge = ''): void => {
    marked?.removeAttribute('data-drop')
    marked = row
    marked?.setAttribute('data-drop', edge)
  }
  const rowOf = (index: number): Element | null =>
    tree.querySelector(`[data-path="${CSS.escape(`${list}[${String(index)}]`)}"]`)?.closest('.tree-row') ?? null

  const onMove = ({ clientX, clientY }: globalThis.PointerEvent): void => {
    const box = tree.getBoundingClientRect()
    if (clientY < box.top + SCROLL_EDGE_PX) tree.scrollTop -= 12
    else if (clientY > box.bottom - SCROLL_EDGE_PX) tree.scrollTop += 12
    const path = document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>('[data-path]')?.dataset['path'] ?? ''
    const over = path.startsWith(`${list}[`) ? parseInt(path.slice(list.length + 1), 10) : NaN
    if (Number.isNaN(over)) return
    to = over
    // A line above the row that comes after the element, or below the last row of the list.
    const next = to < from ? rowOf(to) : rowOf(to + 1)
    const last = [...tree.querySelectorAll(`[data-path^="${CSS.escape(`${list}[`)}"]`)].at(-1)?.closest('.tree-row')
    if (to === from) mark(null)
    else mark(next ?? last ?? null, next ? 'above' : 'below')
  }
  const end = (isDropped: boolean): void => {
    mark(null)
    handle.removeEventListener('pointermove', onMove)
    handle.removeEventListener('pointerup', onUp)
    handle.removeEventListener('pointercancel', onCancel)
    removeEventListener('keydown', onKey, true)
    if (isDropped && to !== from) void moveTo(commands, flat.path(entry), to)
  }
  const onUp = (): void => end(true)
  const onCancel = (): void => end(false)
  const onKey = (key: globalThis.KeyboardEvent): void => {
    if (key.key !== 'Escape') return
    key.preventDefault()
    key.stopPropagation()
    end(false)
  }
  handle.addEventListener('pointermove', onMove)
  handle.addEventListener('pointerup', onUp)
  handle.addEventListener('pointercancel', onCancel)
  addEventListener('keydown', onKey, true)
}
