/** Whether a media query holds, kept up to date. */
import { useCallback, useSyncExternalStore } from 'react'

/** Phones. */
export const NARROW = '(max-width: 639px)'
/** Windows in which the page scrolls as a whole. */
export const LOW = '(max-height: 599px)'
/** Windows without an inspector in sight: phones, also sideways under their keyboard, and the highest zoom. */
export const WITHOUT_INSPECTOR = `${NARROW}, (max-height: 299px), (pointer: coarse) and ${LOW}`
/** Windows that are too narrow for two frames side by side. */
export const ONE_SIDE = '(max-width: 1023px)'

/** Renders again when `query` starts or stops matching. */
export function useMedia(query: string): boolean {
  const subscribe = useCallback(
    (listener: () => void) => {
      const media = matchMedia(query)
      media.addEventListener('change', listener)
      return () => media.removeEventListener('change', listener)
    },
    [query],
  )
  return useSyncExternalStore(
    subscribe,
    () => matchMedia(query).matches,
    () => false,
  )
}
