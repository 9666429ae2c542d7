/** Which chunks of rows a grid draws: those in view and one more on either side, or all of them on paper. */
import { useLayoutEffect, useState, type RefObject } from 'react'
import { usePrinting } from '../../ui/use-printing.ts'
import { CHUNK_BYTES } from './byte-rows.tsx'
import type { GridSize } from './use-grid-size.ts'

/** Chunks from `first` to before `end`. */
export interface ChunkWindow {
  readonly first: number
  readonly end: number
}

/** Chunks of the first render, which does not know how much is in view. */
const FIRST_CHUNKS = 1024 / CHUNK_BYTES

/** A frame up to this size is drawn whole, so that scrolling it renders nothing. */
const MAX_WHOLE_CHUNKS = 512 / CHUNK_BYTES

/** The height of a chunk in pixels. */
export const chunkHeight = ({ columns, rowHeight }: GridSize): number => (CHUNK_BYTES / columns) * rowHeight

/** The window of `scroller` over `count` chunks. */
export function useDrawnChunks(
  scroller: RefObject<HTMLElement | null>,
  count: number,
  size: GridSize | null,
): ChunkWindow {
  const [seen, setSeen] = useState<ChunkWindow>({ first: 0, end: FIRST_CHUNKS })
  const isPrinting = usePrinting()
  const height = size === null ? 0 : chunkHeight(size)
  useLayoutEffect(() => {
    const element = scroller.current
    if (height === 0 || element === null) return
    const look = (): void => {
      const first = Math.max(0, Math.floor(element.scrollTop / height) - 1)
      const end = Math.ceil((element.scrollTop + element.clientHeight) / height) + 1
      setSeen((old) => (old.first === first && old.end === end ? old : { first, end }))
    }
    look()
    element.addEventListener('scroll', look, { passive: true })
    const observer = new ResizeObserver(look)
    observer.observe(element)
    return () => {
      element.removeEventListener('scroll', look)
      observer.disconnect()
    }
  }, [scroller, height])
  if (isPrinting || count <= MAX_WHOLE_CHUNKS) return { first: 0, end: count }
  return { first: Math.min(seen.first, Math.max(0, count - 1)), end: Math.min(seen.end, count) }
}
