/** Returns a page to where it was scrolled, after Back, Forward or a reload. */

let restoring: AbortController | undefined

export const cancelScrollRestore = (): void => restoring?.abort()

/** Lines wrap differently once the fonts are there. */
const hasFinalFonts = (): boolean =>
  !document.documentElement.hasAttribute('data-defer-fonts') && document.fonts.status === 'loaded'

/** Content can arrive late, so this follows the page's growth until it gets to `y`, or the user acts. */
export function restoreScroll(y: number): void {
  cancelScrollRestore()
  const { signal } = (restoring = new AbortController())
  const scroll = (): void => {
    scrollTo(0, y)
    const hasArrived = y === 0 || (Math.abs(scrollY - y) < 1 && hasFinalFonts())
    if (hasArrived) cancelScrollRestore()
  }
  const growth = new ResizeObserver(scroll)
  signal.addEventListener('abort', () => growth.disconnect())
  for (const type of ['wheel', 'pointerdown', 'keydown'])
    addEventListener(type, cancelScrollRestore, { signal, capture: true, passive: true })
  // Wait two animation frames: the page has to be laid out, and may scroll to its anchor first.
  requestAnimationFrame(() => requestAnimationFrame(() => signal.aborted || growth.observe(document.body)))
}
