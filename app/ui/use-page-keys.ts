/** The one rule for whether a keystroke belongs to the page, and not to a widget, a menu or a dialog. */
import { useEffectEvent, useLayoutEffect } from 'react'
import { isOverlayOpen } from './overlay.ts'

/** Whether the focused element, or the browser, has its own use for a keystroke. */
type KeyTest = (event: KeyboardEvent) => boolean

export const isForControl: KeyTest = ({ target, ctrlKey, metaKey }) =>
  ctrlKey || metaKey || (target instanceof Element && target.closest('input, textarea, select') !== null)

export const isPageKey = (event: KeyboardEvent, isTaken: KeyTest): boolean =>
  !event.defaultPrevented && !isOverlayOpen() && !isTaken(event)

/** `first` is before the focused widget, `page` after it, and `last` after the page's own keys. */
type Order = 'first' | 'page' | 'last'

export function usePageKeys(onKey: (event: KeyboardEvent) => void, isTaken: KeyTest, order: Order = 'page'): void {
  const listener = useEffectEvent((event: Event): void => {
    if (isPageKey(event as KeyboardEvent, isTaken)) onKey(event as KeyboardEvent)
  })
  // A layout effect, so that the listener exists when the keystrokes buffered before hydration are replayed.
  useLayoutEffect(() => {
    const stop = new AbortController()
    const target = order === 'last' ? window : document
    target.addEventListener('keydown', (event) => listener(event), { capture: order === 'first', signal: stop.signal })
    return () => stop.abort()
  }, [order])
}
