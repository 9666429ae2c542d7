/**
 * An iframe has one height for all screens, and an embed's code has the one for a wide column. On a phone the fields take more
 * rows, so their type shrinks until the last row is in view.
 */
import { type RefObject, useLayoutEffect } from 'react'

/** The width of the column that the height in an embed's code is for. */
const COLUMN_WIDTH_PX = 640
/** The usual size comes first. A frame that fits at none of these keeps that, and scrolls. */
const SIZES = ['', '12px', '11px', '10px', '9px']

const measureWhole = (embed: HTMLElement): number => embed.offsetHeight

/** The legend can scroll away behind the footer. */
function measureWithoutLegend(embed: HTMLElement): number {
  const last = embed.querySelector('.field-details') ?? embed.querySelector('.fields') ?? embed
  const footer = embed.querySelector('footer')?.offsetHeight ?? 0
  return last.getBoundingClientRect().bottom - embed.getBoundingClientRect().top + footer
}

function fit(embed: HTMLElement, viewport: HTMLElement): void {
  if (viewport.offsetWidth < COLUMN_WIDTH_PX)
    for (const measure of [measureWhole, measureWithoutLegend])
      for (const size of SIZES) {
        embed.style.setProperty('--fields-size', size)
        if (measure(embed) <= viewport.clientHeight) return
      }
  embed.style.removeProperty('--fields-size')
}

/** `findViewport` gives the element that scrolls. Clicks and edits do not fit again, so no field moves under the pointer. */
export function useFittedType(
  embed: RefObject<HTMLElement | null>,
  findViewport: (embed: HTMLElement) => HTMLElement | null,
): void {
  useLayoutEffect(() => {
    const element = embed.current
    const viewport = element && findViewport(element)
    if (!viewport) return undefined
    const stop = new AbortController()
    const refit = (): void => fit(element, viewport)
    refit()
    addEventListener('resize', refit, { signal: stop.signal })
    // Lines wrap differently in the site's own fonts.
    const fonts = new MutationObserver(refit)
    fonts.observe(document.documentElement, { attributeFilter: ['data-defer-fonts'] })
    ;(document.fonts as FontFaceSet | undefined)?.addEventListener('loadingdone', refit, { signal: stop.signal })
    return () => {
      stop.abort()
      fonts.disconnect()
    }
  }, [embed, findViewport])
}
