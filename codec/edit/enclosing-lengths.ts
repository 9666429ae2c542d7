/** Updates what encloses a change: the lengths of fields, records, batches and the frame, and the CRC of a batch. */
import { crc32 } from '../bytes/crc32.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { encodeScalar } from '../bytes/scalars.ts'
import type { Layout } from '../layout/layout.ts'
import { isMeasure } from '../layout/shape.ts'
import { MAGIC_OFFSET } from '../records/value.ts'
import type { DerivedFields } from './derived-fields.ts'
import { findDerivedFields, updateDerivedFields } from './derived-fields.ts'
import type { Patches } from './patches.ts'

/** Adds patches for every length on the way from `row` to the root. A length that was wrong stays wrong by the same amount. */
export function updateEnclosingLengths(layout: Layout, row: number, patches: Patches): void {
  const lineage = layout.lineage(row)
  const updateLength = (measure: number): void => {
    const start = layout.start(measure)
    const end = layout.end(measure)
    const delta = patches.growthFrom(end)
    if (delta === 0 || patches.touches(start, end)) return
    patches.add(start, end, writeCount(layout, measure, Number(layout.value(measure)) + delta))
  }
  for (let i = lineage.length - 1; i >= 0; i--) {
    const measure = layout.shape(lineage[i]!).joinElements
      ? blockSizeOf(layout, lineage[i + 1] ?? -1, lineage[i]!)
      : measureIn(layout, lineage[i]!)
    if (measure >= 0) updateLength(measure)
    const prefix = i === 0 ? -1 : prefixOf(layout, lineage[i]!, lineage[i - 1]!)
    if (prefix >= 0) updateLength(prefix)
  }
}

/** The row of the length before a key or a value, if it has its own. */
function prefixOf(layout: Layout, row: number, parent: number): number {
  const before = layout.children(parent).findLast((sibling) => sibling < row)
  return before !== undefined && layout.shape(before).role === 'prefix' ? before : -1
}

/** The size of the Avro block that holds an element, if it has one. */
function blockSizeOf(layout: Layout, element: number, array: number): number {
  const head = layout.children(array).findLast((row) => row < element && layout.shape(row).role !== 'element')
  return head !== undefined && layout.shape(head).role === 'measure' ? head : -1
}

/** The length in `parent` that counts the bytes after it; the frame's size is one level deeper, in its own group. */
function measureIn(layout: Layout, parent: number): number {
  for (const child of layout.children(parent)) {
    const { role } = layout.shape(child)
    if (isMeasure(role)) return child
    if (parent === 0 && role === 'group' && layout.shape(child).words === 'frame') return child + 1
  }
  return -1
}

/** A count or length row with another value, in the encoding of the row. */
export function writeCount(layout: Layout, row: number, value: number): Uint8Array {
  const shape = layout.shape(row)
  if (shape.code === 'msgpack') return shape.encode!(value)
  const stored = shape.role === 'compactCount' || shape.role === 'compactMeasure' ? value + 1 : value
  return encodeScalar(shape.code as 'int32' | 'uvarint' | 'varint', stored, layout.path(row))
}

/** Applies the patches, then updates the CRC around them; for a batch also last offset delta and max timestamp. */
export function applyWithBatch(layout: Layout, row: number, patches: Patches): Uint8Array {
  const lineage = layout.lineage(row)
  const message = lineage.findLast((at) => layout.shape(at).role === 'message')
  if (message !== undefined) return applyWithMessage(layout, message, patches)
  const batch = lineage.findLast((at) => layout.shape(at).role === 'batch')
  const before = batch === undefined ? undefined : findDerivedFields(layout, batch)
  if (batch === undefined || !before || !patches.touchesFrom(before.crcEnd)) return patches.apply()
  const bytes = patches.apply()
  const start = patches.moved(layout.start(batch))
  const end = layout.end(batch) + patches.growthFrom(0)
  const derived: DerivedFields = {
    ...before,
    derivesLastOffset: before.derivesLastOffset && !patches.covers(layout.start(batch) + 23, layout.start(batch) + 27),
    derivesMaxTimestamp:
      before.derivesMaxTimestamp && !patches.covers(layout.start(batch) + 35, layout.start(batch) + 43),
  }
  updateDerivedFields(bytes, start, end, derived)
  new DataView(bytes.buffer).setUint32(start + 17, crc32c(bytes, start + 21, end))
  return bytes
}

/** The CRC-32 of a message comes after offset and size, and covers the bytes after it. */
function applyWithMessage(layout: Layout, message: number, patches: Patches): Uint8Array {
  const covered = layout.start(message) + MAGIC_OFFSET
  const bytes = patches.apply()
  if (!patches.touchesFrom(covered)) return bytes
  const start = patches.moved(layout.start(message))
  const end = layout.end(message) + patches.growthFrom(0)
  new DataView(bytes.buffer).setUint32(start + MAGIC_OFFSET - 4, crc32(bytes, start + MAGIC_OFFSET, end))
  return bytes
}
