/** A story's current panel and its presentation mode. Both are stored in the URL, and both have keyboard shortcuts. */
import { useEffectEvent, useLayoutEffect, useState } from 'react'
import { inPageLink, isNoStep, type LinkTo, stepsOfKey } from '../../features/story/stepper.tsx'
import { currentEntry, currentUrl, pushUrl, replaceUrl } from '../../routing/browser-history.ts'
import { readPresent, writePresent } from '../../routing/router.ts'
import { usePageKeys } from '../../ui/use-page-keys.ts'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'

/** `anchors` are those of the introduction, the steps and the ending. */
export function useStepping(
  href: string,
  anchors: readonly string[],
  isEmbedded: boolean,
  onStep: (index: number) => void,
) {
  const isHydrated = useIsHydrated()
  // Back and Forward begin a new visit, which reads the URL again.
  const readIndexFromUrl = (): number => Math.max(0, anchors.indexOf(currentUrl().hash.slice(1)))
  const [chosen, setChosen] = useState(readIndexFromUrl)
  const [isPresenting, setIsPresenting] = useState(() => readPresent() !== null)

  const go = (index: number): void => {
    if (index === readIndexFromUrl() || anchors[index] === undefined) return
    // An iframe shares its history with the page around it, whose Back button should leave that page.
    if (isEmbedded) replaceUrl({ hash: anchors[index] })
    else
      pushUrl(new URL(`#${anchors[index]}`, currentUrl().href).href, { ...currentEntry(), scrollY: 0, isLookUp: false })
    setChosen(index)
    onStep(index)
  }
  const linkTo: LinkTo = (index) =>
    inPageLink(`${href}${isEmbedded ? '?embed' : ''}#${anchors[index]!}`, () => go(index))
  const present = (isOn: boolean): void => {
    setIsPresenting(isOn)
    writePresent(isOn ? '' : null)
    // Otherwise Space would press Exit, which has the focus.
    if (isOn) document.getElementById('main')?.focus({ preventScroll: true })
    // iPhones and iframes refuse full screen; the story then fills the window.
    if (isOn && document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => undefined)
    else if (document.fullscreenElement) void document.exitFullscreen()
  }

  usePageKeys((event) => {
    if (event.key === 'Escape' && isPresenting) return present(false)
    const by = stepsOfKey(event.key, isPresenting)
    const pressesButton = event.key === ' ' && document.activeElement?.matches('button, summary')
    if (by === undefined || pressesButton) return
    event.preventDefault()
    // Read the URL, not `chosen`: several keystrokes can arrive before the next render.
    go(readIndexFromUrl() + by)
  }, isNoStep)
  const onFullscreen = useEffectEvent((): void => {
    if (!document.fullscreenElement) present(false)
  })
  useLayoutEffect(() => {
    const stop = new AbortController()
    document.addEventListener('fullscreenchange', () => onFullscreen(), { signal: stop.signal })
    return () => {
      stop.abort()
      // A link has left the presentation.
      if (readPresent() === null && document.fullscreenElement) void document.exitFullscreen()
    }
  }, [])

  return { isHydrated, at: isHydrated ? chosen : 0, isPresenting: isHydrated && isPresenting, go, linkTo, present }
}
