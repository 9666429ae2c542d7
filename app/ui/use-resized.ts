/** Reports changes of an element's height. */
import { useEffect, useEffectEvent, type RefObject } from 'react'

/** Calls `onResize` after each change since the element was mounted. */
export function useResized(element: RefObject<HTMLElement | null>, onResize: () => void): void {
  const report = useEffectEvent(onResize)
  useEffect(() => {
    const node = element.current
    if (node === null) return
    let height = node.clientHeight
    const observer = new ResizeObserver(() => {
      if (node.clientHeight !== height) report()
      height = node.clientHeight
    })
    observer.observe(node)
    return () => observer.disconnect()
  }, [element])
}
