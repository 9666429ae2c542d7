/** Measures how the style sheet has arranged a grid: sixteen columns or eight, how wide a character is, how high a row. */
import { useLayoutEffect, useState, type RefObject } from 'react'
import { shallow } from 'zustand/vanilla/shallow'
import type { Columns } from './columns.ts'

/** What was measured. */
export interface GridSize {
  readonly columns: Columns
  /** Width of one `ch` in pixels. */
  readonly ch: number
  /** Height of a row in pixels. */
  readonly rowHeight: number
}

/** The ruler of a grid is one row high and one character per column wide, so any rearrangement resizes it. */
const findRuler = (scroller: Element): Element => scroller.parentElement!.querySelector('.byte-ruler')!

/** Measures the grid of `scroller`. This forces a layout. */
export function measureGrid(scroller: Element): GridSize {
  const ruler = findRuler(scroller)
  const { width, height } = ruler.getBoundingClientRect()
  const columns = getComputedStyle(ruler).getPropertyValue('--columns').trim() === '8' ? 8 : 16
  return { columns, ch: width / columns, rowHeight: height }
}

/** Null before the first measurement, so that the first render needs none. */
export function useGridSize(scroller: RefObject<HTMLElement | null>): GridSize | null {
  const [size, setSize] = useState<GridSize | null>(null)
  useLayoutEffect(() => {
    const element = scroller.current!
    const measure = (): void => {
      const now = measureGrid(element)
      // A hidden grid has no size.
      if (now.ch > 0) setSize((old) => (shallow(old, now) ? old : now))
    }
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(findRuler(element))
    return () => observer.disconnect()
  }, [scroller])
  return size
}
