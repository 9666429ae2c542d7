/** Measures how the style sheet has arranged a grid: sixteen columns or eight, how wide a character is, how high a row. */
import { useLayoutEffect, useState, type RefObject } from 'react'
import { shallow } from 'zustand/vanilla/shallow'
import type { Columns } from './columns.ts'

export interface GridSize {
  readonly columns: Columns
  /** The rest is in pixels. The width of the offsets. */
  readonly gutter: number
  /** The width of a byte, and of a character. */
  readonly cell: number
  readonly ch: number
  /** The height of a row, and of its bytes below the labels. */
  readonly rowHeight: number
  readonly runHeight: number
  readonly hasText: boolean
}

/** The ruler of a grid has three hidden boxes, one of which any rearrangement resizes. */
const findRuler = (scroller: Element): Element => scroller.parentElement!.querySelector('.byte-ruler')!

/** Measures the grid of `scroller`. This forces a layout. */
export function measureGrid(scroller: Element): GridSize {
  const ruler = findRuler(scroller)
  const [offset, row, text] = Array.from(ruler.children, (box) => box.getBoundingClientRect())
  const columns = getComputedStyle(ruler).getPropertyValue('--columns').trim() === '8' ? 8 : 16
  return {
    columns,
    gutter: offset!.width,
    cell: row!.width / columns,
    ch: text!.width / 8,
    rowHeight: row!.height,
    runHeight: offset!.height,
    hasText: text!.height > 0,
  }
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
    for (const box of findRuler(element).children) observer.observe(box)
    return () => observer.disconnect()
  }, [scroller])
  return size
}
