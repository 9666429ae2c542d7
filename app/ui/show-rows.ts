/** Brings rows of a list into view by scrolling that list. In a low window and on a phone the page may have to scroll too. */
import { LOW, NARROW } from './use-media.ts'

/** Pixels that stay free around rows when the page scrolls to them. The pane's bar and the inspector may cover these. */
const PAGE_MARGIN = { top: 48, bottom: 80 }

/** The page follows only the keyboard and links. A click must not move it. */
function mayMovePage(scroller: HTMLElement, isAsked: boolean): boolean {
  if (!matchMedia(`${LOW}, ${NARROW}`).matches) return false
  // The tree also centres a byte that was selected in the grid, which has to stay in view.
  const isLinked = isAsked && !document.activeElement?.closest('.byte-grid')
  return isLinked || scroller.matches(':focus-visible, :has(:focus-visible)')
}

/** The height of a list, less what reaches under the inspector of a low window. */
function measureVisibleHeight(scroller: HTMLElement): number {
  const room = matchMedia(LOW).matches ? innerHeight - PAGE_MARGIN.bottom - scroller.getBoundingClientRect().top : 0
  return room > 0 ? Math.min(room, scroller.clientHeight) : scroller.clientHeight
}

/**
 * Scrolls `scroller` so that its content from `top` to `bottom` is in view; what is higher than the view is shown from its
 * start. It moves as little as possible, or brings the rows to the middle with `centre`.
 */
export function showRows(scroller: HTMLElement, top: number, bottom: number, centre = false, movesPage = centre): void {
  const isPageMoved = mayMovePage(scroller, movesPage)
  const height = isPageMoved ? scroller.clientHeight : measureVisibleHeight(scroller)
  scroller.scrollTop = findScrollTop(scroller.scrollTop, height, top, bottom, centre)
  if (!isPageMoved) return
  const offset = scrollY + scroller.getBoundingClientRect().top - scroller.scrollTop
  scrollTo(
    scrollX,
    findScrollTop(scrollY, innerHeight, offset + top - PAGE_MARGIN.top, offset + bottom + PAGE_MARGIN.bottom, centre),
  )
}

/** The new scroll position of a view of this height that is now at `from`. */
export function findScrollTop(from: number, height: number, top: number, bottom: number, centre = false): number {
  if (top >= from && bottom <= from + height) return from
  if (bottom - top > height) return top
  if (centre) return (top + bottom - height) / 2
  return top < from ? top : bottom - height
}
