/** Measures how the style sheet has arranged a grid: sixteen columns or eight, how wide a character is, how high a row. */
import { useLayoutEffect, useState, type RefObject } from 'react'
import { shallow } from 'zustand/vanilla/shallow'
import type { Columns } from './columns.ts'

export interface GridSize {
  readonly columns: Columns
  /** The width of the offset column. It and the sizes below are in pixels. */
  readonly gutter: number
  /** The width of a byte's cell. `ch` is the width of a character. */
  readonly cell: number
  readonly ch: number
  /** The height of a row. `runHeight` is the height of its bytes, without the labels above them. */
  readonly rowHeight: number
  readonly runHeight: number
  readonly hasText: boolean
}

/** Finds a grid's ruler: three hidden boxes, at least one of which resizes whenever the geometry changes. */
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

/**
 * The grid's geometry, updated when it changes. It is null in the first render, which must work without a measurement.
 */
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
