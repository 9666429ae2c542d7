/** Summarises a frame by its regions: as stretches, few enough to draw however large the frame is, and as sums. */
import { REGIONS, type Layout, type Range, type Region } from '../../../codec/index.ts'

/** Bytes of one region; null where nothing was decoded. */
export interface RegionSegment {
  readonly start: number
  readonly end: number
  readonly region: Region | null
}

function add(start: number, end: number, region: Region | null, into: RegionSegment[]): void {
  const last = into.at(-1)
  if (start >= end) return
  if (last !== undefined && last.region === region) into[into.length - 1] = { start: last.start, end, region }
  else into.push({ start, end, region })
}

/** The strip and the legend both need them after each keystroke. */
const segmentsByLayout = new WeakMap<Layout, readonly RegionSegment[]>()

function listSegments(layout: Layout): readonly RegionSegment[] {
  const known = segmentsByLayout.get(layout)
  if (known) return known
  const all: RegionSegment[] = []
  let at = 0
  for (let row = 0; row < layout.rowCount; row++) {
    if (!layout.isLeaf(row)) continue
    const shape = layout.shape(row)
    add(at, layout.start(row), null, all)
    add(layout.start(row), layout.end(row), shape.role === 'undecoded' && !shape.startOf ? null : shape.region, all)
    at = Math.max(at, layout.end(row))
  }
  add(at, layout.bytes.length, null, all)
  segmentsByLayout.set(layout, all)
  return all
}

export interface Share {
  /** Null for bytes that were not decoded. */
  readonly region: Region | null
  readonly size: number
}

/** The bytes of each region that the layouts have. They add up to their sizes. */
export const countShares = (...layouts: readonly Layout[]): Share[] => sumSegments(layouts.flatMap(listSegments))

/** The bytes of each region in a range of a layout. */
export const countSharesIn = (layout: Layout, { start, end }: Range): Share[] =>
  sumSegments(
    listSegments(layout)
      .filter((one) => one.end > start && one.start < end)
      .map((one) => ({ ...one, start: Math.max(one.start, start), end: Math.min(one.end, end) })),
  )

function sumSegments(segments: readonly RegionSegment[]): Share[] {
  const sizes = new Map<Region | null, number>()
  for (const { start, end, region } of segments) sizes.set(region, (sizes.get(region) ?? 0) + end - start)
  return [...REGIONS, null].map((region) => ({ region, size: sizes.get(region) ?? 0 })).filter(({ size }) => size > 0)
}

/**
 * The segments of a layout, in order. More than `maxSegments` are merged into equal slices, each with its main region.
 */
export function segmentsOf(layout: Layout, maxSegments = 160): readonly RegionSegment[] {
  const all = listSegments(layout)
  if (all.length <= maxSegments) return all

  const slices: RegionSegment[] = []
  const size = layout.bytes.length / maxSegments
  let next = 0
  for (let slice = 0; slice < maxSegments; slice++) {
    const start = Math.round(slice * size)
    const end = Math.round((slice + 1) * size)
    const shares = new Map<Region | null, number>()
    while (next < all.length && all[next]!.start < end) {
      const segment = all[next]!
      const share = Math.min(segment.end, end) - Math.max(segment.start, start)
      shares.set(segment.region, (shares.get(segment.region) ?? 0) + share)
      if (segment.end > end) break
      next++
    }
    const main = [...shares].reduce<[Region | null, number]>((a, b) => (b[1] > a[1] ? b : a), [null, 0])
    add(start, end, main[0], slices)
  }
  return slices
}
