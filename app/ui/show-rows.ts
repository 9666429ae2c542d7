/** Brings rows of a list into view by scrolling that list. In a low window and on a phone the page may have to scroll too. */
import { LOW, NARROW } from './use-media.ts'

/** Pixels that stay free around rows when the page scrolls to them. The inspector covers the foot of the window. */
const PAGE_MARGIN = 80

/**
 * Scrolls `scroller` so that its content from `top` to `bottom` is in view; what is higher than the view is shown from its
 * start. It moves as little as possible, or brings the rows to the middle with `centre`.
 */
export function showRows(scroller: HTMLElement, top: number, bottom: number, centre = false, movesPage = centre): void {
  scroller.scrollTop = findScrollTop(scroller.scrollTop, scroller.clientHeight, top, bottom, centre)
  // The page follows only the keyboard and links. A click must not move it.
  if (!matchMedia(`${LOW}, ${NARROW}`).matches) return
  // The tree also centres a byte that was selected in the grid, which has to stay in view.
  const isLinked = movesPage && !document.activeElement?.closest('.byte-grid')
  if (!isLinked && !scroller.matches(':focus-visible, :has(:focus-visible)')) return
  const offset = scrollY + scroller.getBoundingClientRect().top - scroller.scrollTop
  scrollTo(
    scrollX,
    findScrollTop(scrollY, innerHeight, offset + top - PAGE_MARGIN, offset + bottom + PAGE_MARGIN, centre),
  )
}

/** The new scroll position of a view of this height that is now at `from`. */
export function findScrollTop(from: number, height: number, top: number, bottom: number, centre = false): number {
  if (top >= from && bottom <= from + height) return from
  if (bottom - top > height) return top
  if (centre) return (top + bottom - height) / 2
  return top < from ? top : bottom - height
}
