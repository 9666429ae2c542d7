/**
 * Writes raw bytes into a layout, as the hex editor does, and updates the lengths, counts and checksums around them.
 */
import type { Splice } from '../bytes/byte-arrays.ts'
import { spliced } from '../bytes/byte-arrays.ts'
import { crc32 } from '../bytes/crc32.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { EncodeError } from '../bytes/encode-error.ts'
import type { Range } from '../bytes/range.ts'
import { encodeScalar } from '../bytes/scalars.ts'
import { withRecords } from '../frame/with-records.ts'
import type { Layout } from '../layout/layout.ts'
import { contentStart } from '../layout/read-value.ts'
import type { Role, ValueCode } from '../layout/shape.ts'
import { int32At } from '../bytes/numbers.ts'
import { BATCH_HEADER, LOG_OVERHEAD } from '../records/value.ts'
import { updateEnclosingLengths, writeCount } from './enclosing-lengths.ts'
import { Patches } from './patches.ts'

/**
 * What happens to the lengths, counts and checksums around the written bytes. `follow` updates those that were correct
 * and were not overwritten, `leave` updates none, and `mend` also repairs those that were overwritten.
 */
export type LengthPolicy = 'follow' | 'leave' | 'mend'

export interface WriteResult {
  readonly bytes: Uint8Array
  /** Where the written bytes begin: a length before them can now take more bytes. */
  readonly at: number
  /** Whether lengths or counts, and a checksum, were updated. */
  readonly lengths: boolean
  readonly checksum: boolean
}

/** Replaces a range with bytes. If the size stays the same, only checksums are updated. */
export function writeBytes(original: Layout, change: Splice, policy: LengthPolicy = 'follow'): WriteResult {
  const { start, end, bytes } = change
  const layout = policy === 'leave' ? original : withRecords(original, start)
  const unadjusted: WriteResult = {
    bytes: spliced(layout.bytes, [change]),
    at: start,
    lengths: false,
    checksum: false,
  }
  if (layout.rowCount === 0 || policy === 'leave') return unadjusted
  const typed = policy === 'mend' ? withoutMeasures(layout, change) : change
  const patches = new Patches(layout.bytes)
  patches.add(typed.start, typed.end, typed.bytes)
  let lengths = false
  let row = Math.max(0, layout.at(start))
  if (bytes.length !== end - start)
    try {
      row = listAround(layout, typed) ?? rowAround(layout, start, end)
      const ownPatches = patches.size
      updatePrefix(layout, row, typed, patches)
      updateCount(layout, row, typed, patches)
      updateEnclosingLengths(layout, row, patches)
      lengths = patches.size > ownPatches
    } catch (error) {
      // A length that its type cannot hold stays as it is.
      if (error instanceof EncodeError) return unadjusted
      throw error
    }
  const result = patches.apply()
  return {
    bytes: result,
    at: patches.moved(start),
    lengths,
    checksum: updateChecksum(layout, row, typed, patches, result),
  }
}

const LENGTH_ROLES: readonly Role[] = [
  'count',
  'compactCount',
  'measure',
  'compactMeasure',
  'prefix',
  'tagCount',
  'checksum',
]

/** The lengths, counts and checksums that a range touches, including the length prefixes of strings and bytes. */
function measuresIn(layout: Layout, { start, end }: Range): Range[] {
  const found: Range[] = []
  for (let row = Math.max(0, layout.at(start)); row < layout.rowCount && layout.start(row) < end; row++) {
    if (!layout.isLeaf(row)) continue
    const shape = layout.shape(row)
    const from = layout.start(row)
    const to = LENGTH_ROLES.includes(shape.role) ? layout.end(row) : contentStart(shape, layout.bytes, from)
    if (to > from && to > start && from < end) found.push({ start: from, end: to })
  }
  return found
}

/** The change with its lengths and checksums restored to the old bytes. A change of size is returned as it is. */
function withoutMeasures(layout: Layout, change: Splice): Splice {
  const { start, end } = change
  const measures = measuresIn(layout, change)
  if (measures.length === 0 || change.bytes.length !== end - start) return change
  const bytes = change.bytes.slice()
  for (const measure of measures) {
    const from = Math.max(start, measure.start)
    bytes.set(layout.bytes.subarray(from, Math.min(end, measure.end)), from - start)
  }
  return { start, end, bytes }
}

const ELEMENT_ROLES: readonly Role[] = ['element', 'entry', 'batch', 'message', 'record', 'recordHeader', 'tag']

/**
 * The outermost array that gains elements by an insertion between two of them. A single byte more likely belongs to the
 * string before it.
 */
function listAround(layout: Layout, change: Splice): number | undefined {
  if (change.start < change.end || change.bytes.length < 2) return undefined
  const lineage = layout.lineage(Math.max(0, layout.at(change.start - 1)))
  // A record set has no count, so the new bytes are recognised as batches by their own lengths.
  if (areBatches(change.bytes)) {
    const records = lineage.find((row) => /records$/i.test(layout.shape(row).code) && layout.end(row) === change.start)
    if (records !== undefined) return records
  }
  return lineage.find((row) => layout.end(row) >= change.start && (addedElements(layout, row, change) ?? 0) > 0)
}

function areBatches(bytes: Uint8Array): boolean {
  let at = 0
  while (at + BATCH_HEADER <= bytes.length && int32At(bytes, at + 8) > 0) at += LOG_OVERHEAD + int32At(bytes, at + 8)
  return at === bytes.length && at > 0
}

/**
 * The innermost row that contains a range and grows with it: the array for whole elements, and for an offset between
 * two rows the string that ends there.
 */
function rowAround(layout: Layout, start: number, end: number): number {
  if (start === end) return rowAt(layout, start)
  const lineage = layout.lineage(Math.max(0, layout.at(start)))
  const element = lineage.findIndex(
    (row) => layout.start(row) === start && layout.end(row) === end && ELEMENT_ROLES.includes(layout.shape(row).role),
  )
  return lineage[element > 0 ? element - 1 : lineage.findLastIndex((row) => layout.end(row) >= end)] ?? 0
}

function rowAt(layout: Layout, offset: number): number {
  const before = Math.max(0, layout.at(offset - 1))
  const after = layout.at(offset)
  if (before === after) return after
  // The length of a record's key or value is a row of its own, and ends here.
  if (after >= 0 && grows(layout, after) && PREFIXES[layout.shape(after).code] === undefined) return after
  // Between both can be an empty value, which has a row but no byte.
  const last = after < 0 ? layout.rowCount - 1 : after - 1
  for (let row = last; row > before; row--) if (grows(layout, row) && layout.start(row) === offset) return row
  if (grows(layout, before) || isNullText(layout, before)) return before
  const lineage = layout.lineage(before)
  return lineage[lineage.findLastIndex((row) => layout.start(row) < offset && layout.end(row) > offset)] ?? 0
}

/** Whether a row is text or bytes that can be longer. */
function grows(layout: Layout, row: number): boolean {
  const { role } = layout.shape(row)
  return role !== 'undecoded' && layout.isLeaf(row) && (layout.content(row) ?? null) !== null
}

/** Whether a row is a null string or bytes field of a message. New bytes after its length give it a value. */
const isNullText = (layout: Layout, row: number): boolean =>
  PREFIXES[layout.shape(row).code] !== undefined && layout.content(row) === null

const PREFIXES: Partial<Record<ValueCode, 'int16' | 'int32' | 'uvarint'>> = {
  string: 'int16',
  bytes: 'int32',
  compactString: 'uvarint',
  compactBytes: 'uvarint',
}

/** Strings and bytes of messages have their length prefix in the same row. */
function updatePrefix(layout: Layout, row: number, { start, end, bytes }: Splice, patches: Patches): void {
  const shape = layout.shape(row)
  const code = PREFIXES[shape.code]
  const from = layout.start(row)
  const content = isNullText(layout, row) ? layout.end(row) : contentStart(shape, layout.bytes, from)
  if (code === undefined || start < content) return
  const length = layout.end(row) - content + bytes.length - (end - start)
  patches.add(from, content, encodeScalar(code, code === 'uvarint' ? length + 1 : length, layout.path(row)))
}

/** Updates the count of an array if whole elements were inserted or removed. */
function updateCount(layout: Layout, row: number, change: Splice, patches: Patches): void {
  const added = addedElements(layout, row, change)
  const count = countOf(layout, row)
  if (!added || count === undefined) return
  patches.add(layout.start(count), layout.end(count), writeCount(layout, count, Number(layout.value(count)) + added))
}

const countOf = (layout: Layout, row: number): number | undefined =>
  layout.children(row).find((child) => /count$/i.test(layout.shape(child).role))

/** By how many elements a list grows; undefined where the change begins or ends within an element, and for other rows. */
function addedElements(layout: Layout, row: number, change: Splice): number | undefined {
  const count = countOf(layout, row)
  if (count === undefined) return undefined
  const elements = layout
    .children(row)
    .filter((child) => child > count && ELEMENT_ROLES.includes(layout.shape(child).role))
  const borders = [layout.end(count), ...elements.map((element) => layout.end(element))]
  if (!borders.includes(change.start) || !borders.includes(change.end)) return undefined
  const removed = borders.indexOf(change.end) - borders.indexOf(change.start)
  const withCount = (more: number): Patches => {
    const next = new Patches(layout.bytes)
    next.add(change.start, change.end, change.bytes)
    const value = Number(layout.value(count)) + more - removed
    if (more !== removed) next.add(layout.start(count), layout.end(count), writeCount(layout, count, value))
    return next
  }
  return countWholeElements(layout, row, change, withCount) - removed
}

/**
 * The number of new elements is found by guessing and decoding. If they all have one size, the second guess is right.
 */
const MAX_GUESSES = 8

/** How many whole elements the new bytes are; 0 if they are not whole elements. */
function countWholeElements(
  layout: Layout,
  row: number,
  { start, bytes }: Splice,
  withCount: (added: number) => Patches,
): number {
  if (bytes.length === 0) return 0
  const path = layout.path(row)
  let guess = 1
  for (let attempt = 0; attempt < MAX_GUESSES; attempt++) {
    const patches = withCount(guess)
    updateEnclosingLengths(layout, row, patches)
    const from = patches.moved(start)
    const next = layout.subject.read(patches.apply())
    const list = next.row(path)
    const ends = (list < 0 ? [] : next.children(list))
      .filter((child) => ELEMENT_ROLES.includes(next.shape(child).role) && next.start(child) >= from)
      .map((child) => next.end(child) - from)
    const whole = ends.indexOf(bytes.length) + 1
    // With the right number, all that follows is read as before.
    if (whole === guess) return next.tape.problems.length > layout.tape.problems.length ? 0 : whole
    const last = ends[guess - 1] ?? 0
    // They end within an element.
    if (last === 0 || last > bytes.length) return 0
    guess = whole > 0 ? whole : Math.max(guess + 1, Math.round((bytes.length / last) * guess))
  }
  return 0
}

/** Corrects the checksum around the row that changed, in `bytes`. False if the row has no checksum, or if it was wrong or written over. */
function updateChecksum(
  layout: Layout,
  changed: number,
  { start, end }: Splice,
  patches: Patches,
  bytes: Uint8Array,
): boolean {
  const lineage = layout.lineage(changed)
  const owner = lineage.findLast((row) => ['batch', 'message'].includes(layout.shape(row).role))
  const row =
    owner === undefined ? undefined : layout.children(owner).find((child) => layout.shape(child).role === 'checksum')
  if (owner === undefined || row === undefined || start < layout.end(row) || end > layout.end(owner)) return false
  const sum = layout.shape(owner).role === 'batch' ? crc32c : crc32
  if (sum(layout.bytes, layout.end(row), layout.end(owner)) !== layout.value(row)) return false
  const at = patches.moved(layout.start(row))
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  const right = sum(bytes, at + 4, layout.end(owner) + patches.growthFrom(0))
  if (view.getUint32(at) === right) return false
  view.setUint32(at, right)
  return true
}
