/** Restores the focus when the part of the page that had it is closed. */
import { useEffect } from 'react'

/** If the calling component unmounts with the focus, the first element that matches `selector` gets it. */
export function useFocusAfter(selector: string): void {
  useEffect(
    () => () => {
      if (document.activeElement === document.body)
        document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true })
    },
    [selector],
  )
}
