/** Whether the page is being printed, so that parts that draw only what is in view can draw everything. */
import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'

/** True from just before the browser lays out the pages until they are done. */
export function usePrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false)
  useEffect(() => {
    // Render synchronously, because the browser does not wait for a later render before it prints.
    const begin = (): void => flushSync(() => setPrinting(true))
    const end = (): void => setPrinting(false)
    addEventListener('beforeprint', begin)
    addEventListener('afterprint', end)
    return () => {
      removeEventListener('beforeprint', begin)
      removeEventListener('afterprint', end)
    }
  }, [])
  return isPrinting
}
