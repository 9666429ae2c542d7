/** A frame as a line of its regions, each as wide as its share of the bytes. */
import { useMemo } from 'react'
import type { Layout } from '../../../codec/index.ts'
import { segmentsOf } from './segments.ts'
import type { Stretch } from './strip-scale.ts'
import './region-strip.css'

/** The minimum share of the strip for a stretch, so that each is visible. */
const MIN_SHARE = 1 / 400

/** Where each region is on the line, in bytes, and how wide the line is. A short line has fewer stretches. */
export function useStretches(
  layout: Layout,
  maxSegments?: number,
): { readonly stretches: readonly Stretch[]; readonly width: number } {
  return useMemo(() => {
    const minWidth = layout.bytes.length * MIN_SHARE
    let x = 0
    const stretches = segmentsOf(layout, maxSegments).map((segment) => {
      const width = Math.max(segment.end - segment.start, minWidth)
      x += width
      return { ...segment, x: x - width, width }
    })
    return { stretches, width: x }
  }, [layout, maxSegments])
}

/** Draws the stretches. It is hidden from screen readers, since the text beside it has the same information. */
export function StripPicture({ stretches, width }: ReturnType<typeof useStretches>) {
  return (
    <svg viewBox={`0 0 ${String(width)} 1`} preserveAspectRatio="none" aria-hidden="true">
      {stretches.map(({ region, x, width }, i) => (
        <rect key={i} data-region={region ?? undefined} x={x} width={width} height={1} />
      ))}
    </svg>
  )
}
