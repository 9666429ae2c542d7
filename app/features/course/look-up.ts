/**
 * A unit that is opened from the search is only looked up: it changes no progress until the user takes a step in it.
 * The history entry says so, and so it also holds after a reload, and after Back.
 */
import { useEffect, useState } from 'react'
import { currentEntry, replaceUrl } from '../../routing/browser-history.ts'
import { rootUrl } from '../../routing/root-url.ts'
import { navigate } from '../../routing/router.ts'

export function lookUp(href: string): void {
  navigate(href)
  replaceUrl({}, { isLookUp: true })
}

/** Call it in an effect. A link that was opened in a new tab counts too, because it may have been a search result. */
export function isLookingUp(): boolean {
  const isNewTab = history.length === 1 && document.referrer.startsWith(rootUrl.href)
  if (isNewTab && currentEntry()?.isLookUp === undefined) replaceUrl({}, { isLookUp: true })
  return currentEntry()?.isLookUp === true
}

/** What the user works with in a long page or an exercise. Scrolling and following links is still looking. */
const CONTROLS = 'main :is(button, summary, input, textarea, select, .field, [role=grid], [role=tree])'
const STEP_EVENTS = ['click', 'input', 'keydown']

function isStep(event: Event): boolean {
  // The grid takes its digits without an input event. Other keys only move on, or are shortcuts.
  const isOtherKey = event instanceof KeyboardEvent && !/^\w$/.test(event.key)
  return !isOtherKey && event.target instanceof Element && event.target.closest(CONTROLS) !== null
}

/** Whether the user studies the page's unit. It is false in the first render, and while the unit is only looked up. */
export function useIsStudying(): boolean {
  const [isStudying, setIsStudying] = useState(false)
  useEffect(() => {
    const stop = new AbortController()
    const start = (): void => {
      stop.abort()
      setIsStudying(true)
    }
    const onEvent = (event: Event): void => {
      if (!isStep(event)) return
      replaceUrl({}, { isLookUp: false })
      start()
    }
    for (const type of STEP_EVENTS) document.addEventListener(type, onEvent, { capture: true, signal: stop.signal })
    if (!isLookingUp()) start()
    return () => stop.abort()
  }, [])
  return isStudying
}
