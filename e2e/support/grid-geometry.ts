/** Where the current frame's grid draws its text. These functions run in the page, so each uses only its arguments. */

/** The centre of a byte's digits or of its character, scrolled into view; null while it is not drawn. */
export function locateByte(offset: number, column: 'bytes' | 'ascii' = 'bytes'): { x: number; y: number } | null {
  const grid = document.querySelector('.pane.is-current [role=grid]')
  if (!grid) return null
  const row = grid.querySelector(`[aria-rowindex="${(offset >> 4) + 1}"]`)
  const cell = row?.querySelectorAll(`.${column}`)[(offset >> 3) % 2]
  if (!cell) {
    grid.scrollTop = (grid.scrollHeight * (offset >> 4)) / Number(grid.getAttribute('aria-rowcount'))
    return null
  }
  cell.scrollIntoView({ block: 'nearest' })
  const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT)
  let index = (offset % 8) * (column === 'bytes' ? 3 : 1)
  while (index >= (texts.nextNode() as Text).length) index -= (texts.currentNode as Text).length
  const range = document.createRange()
  range.setStart(texts.currentNode, index)
  range.setEnd(texts.currentNode, index + (column === 'bytes' ? 2 : 1))
  const { x, y, width, height } = range.getBoundingClientRect()
  return { x: x + width / 2, y: y + height / 2 }
}

/** Whether a struck-out old byte stands right above the digits at this point. */
export function hasOldByteAbove(point: { x: number; y: number } | null): boolean {
  return [...document.querySelectorAll('.mark-old')].some((mark) => {
    const { x, width, bottom } = mark.getBoundingClientRect()
    return point !== null && Math.abs(x + width / 2 - point.x) <= 1.5 && Math.abs(bottom + 10 - point.y) <= 2
  })
}

/** Pixels of the digits and the text column that the grid's edge or scrollbar hides. */
export function clippedTextWidth(): number {
  const grid = document.querySelector('.pane.is-current [role=grid]')!
  const cells = [...grid.querySelector('.byte-row')!.querySelectorAll('.run, .ascii')]
  // A text column that is switched off has no width.
  const boxes = cells.map((cell) => cell.getBoundingClientRect()).filter(({ width }) => width > 0)
  const right = Math.max(...boxes.map((box) => box.right))
  return Math.max(0, Math.floor(right - grid.getBoundingClientRect().left - grid.clientWidth))
}
