/** Scales a presented story to the window. slide.css lays it out in the pixels of a window that is 720 px high. */
import { type RefObject, useLayoutEffect } from 'react'
import { useMedia } from '../../ui/use-media.ts'
import './slide.css'

/** In a smaller window a slide's text would be smaller than the page's, so the story keeps its one column. */
const HAS_ROOM = 'screen and (min-width: 780px) and (min-height: 480px)'
const MIN_SLIDE = { width: 1120, height: 720 }
/** Labels of 13 px become 20 px, unless that leaves the lanes less than `MIN_DIAGRAM_WIDTH`. */
const MAX_DIAGRAM_ZOOM = 1.55
const MIN_DIAGRAM_WIDTH = 760
const ASIDE_ZOOMS = [1.4, 1.3, 1.2, 1.1, 1, 0.9, 0.8]

function fitSlide(page: HTMLElement): void {
  const zoom = Math.min(innerWidth / MIN_SLIDE.width, innerHeight / MIN_SLIDE.height)
  page.style.setProperty('--slide-zoom', String(zoom))
  page.style.setProperty('--diagram-zoom', String(Math.min(MAX_DIAGRAM_ZOOM, innerWidth / zoom / MIN_DIAGRAM_WIDTH)))
  // What stands beside the text wraps as it grows, so only a trial tells how large it can be.
  const aside = page.querySelector<HTMLElement>('.is-current > .story-aside')!
  for (const asideZoom of ASIDE_ZOOMS) {
    aside.style.setProperty('--aside-zoom', String(asideZoom))
    if (aside.scrollHeight <= aside.clientHeight && aside.scrollWidth <= aside.clientWidth) break
  }
}

/** Returns whether the story is shown as a slide. `at` is the index of the current panel. */
export function useSlide(page: RefObject<HTMLElement | null>, isPresenting: boolean, at: number): boolean {
  const isSlide = useMedia(HAS_ROOM) && isPresenting
  useLayoutEffect(() => {
    if (!isSlide) return undefined
    const stop = new AbortController()
    const fit = (): void => fitSlide(page.current!)
    fit()
    addEventListener('resize', fit, { signal: stop.signal })
    document.fonts.addEventListener('loadingdone', fit, { signal: stop.signal })
    return () => stop.abort()
  }, [page, isSlide, at])
  return isSlide
}
