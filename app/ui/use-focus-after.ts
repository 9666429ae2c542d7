/** Restores the focus when the part of the page that had it is closed. */
import { useEffect, useLayoutEffect } from 'react'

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

/** If the calling component is replaced while the focus is inside `container`, the `selector` of its successor gets it. */
export function useFocusInSuccessor(container: string, selector: string): void {
  useLayoutEffect(
    () => () => {
      const around = document.activeElement?.closest(container)
      // By then, React has put the successor into the page.
      queueMicrotask(() => {
        if (document.activeElement === document.body)
          around?.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true })
      })
    },
    [container, selector],
  )
}
