/** Reports changes of an element's height. */
import { useEffect, useEffectEvent, type RefObject } from 'react'

/** Calls `onResize` after each change, but not for the first measurement. */
export function useResized(element: RefObject<HTMLElement | null>, onResize: () => void): void {
  const report = useEffectEvent(onResize)
  useEffect(() => {
    if (element.current === null) return
    let height: number | undefined
    const observer = new ResizeObserver(([entry]) => {
      const now = entry?.contentRect.height
      if (height !== undefined && now !== height) report()
      height = now
    })
    observer.observe(element.current)
    return () => observer.disconnect()
  }, [element])
}
