/** The values of record sets with all compressed content opened, in order to write the records in another form. */
import type { Layout } from '../layout/layout.ts'
import { isBroken } from '../layout/problem.ts'
import { isMeasure } from '../layout/shape.ts'
import { lacksEnd } from '../layout/wholeness.ts'
import { childRows } from '../message/value.ts'
import { batchValue, messageFields, messageValue, recordValues } from './batch-values.ts'
import { codecStartingAt, isCodec } from './compression/codecs.ts'
import { loadCodec } from './decompress.ts'
import { findCompressedRecords } from './find-compressed.ts'
import { openLoadedRecords } from './open-compressed.ts'
import type { RecordBatch, RecordValue } from './value.ts'

/**
 * The batches and messages below `row`, without an entry that is truncated at the end and without padding. The
 * compression bits of the attributes stay, so the encoder compresses the batches again. Rejects with RangeError if an
 * entry cannot be read completely.
 */
export async function openBatches(layout: Layout, row = 0): Promise<RecordBatch[]> {
  await loadCodecsIn(layout, row)
  return openLoadedBatches(layout, row)
}

/** Loads the codecs of the compressed records below a row. In a broken frame, those can be anywhere. */
export async function loadCodecsIn(layout: Layout, row = 0): Promise<void> {
  const types = new Set<string>()
  for (let at = row, end = layout.subtreeEnd(row); at < end; at++)
    if (layout.shape(at).role === 'opaque') types.add(layout.shape(at).type)
  if (layout.tape.problems.some(({ severity }) => isBroken(severity)))
    for (let at = layout.start(row), end = layout.end(row) - 3; at < end; at++) {
      const codec = codecStartingAt(layout.bytes, at)
      if (codec) types.add(codec)
    }
  await Promise.all([...types].filter(isCodec).map(loadCodec))
}

/** Like `openBatches`, for callers that cannot wait. An entry whose codec is not loaded cannot be read. */
export function openLoadedBatches(layout: Layout, row = 0): RecordBatch[] {
  const batches: RecordBatch[] = []
  for (const child of childRows(layout.tape, row)) {
    const { role } = layout.shape(child)
    if (isMeasure(role) || role === 'padding') continue
    const isEntry = role === 'batch' || role === 'message'
    if (!isEntry) throw unreadable(layout, child)
    if (!lacksEnd(layout.tape, child)) batches.push(openEntry(layout, child))
  }
  return batches
}

function openEntry(layout: Layout, row: number): RecordBatch {
  const isBatch = layout.shape(row).role === 'batch'
  const holder = findCompressedRecords(layout, row)
  if (holder) {
    const inside = openLoadedRecords(layout, holder)
    if (!inside || inside.problems.some(({ severity }) => severity === 'error')) throw unreadable(layout, row)
    return isBatch ? batchValue(layout, row, recordValues(inside, 0)) : wrapperValue(layout, row, inside)
  }
  if (childRows(layout.tape, row).some((part) => ['opaque', 'undecoded'].includes(layout.shape(part).role)))
    throw unreadable(layout, row)
  return isBatch ? batchValue(layout, row, recordValues(layout, row)) : messageValue(layout, row)
}

/** The messages inside as the records of one batch, with their absolute offsets. */
function wrapperValue(layout: Layout, row: number, inside: Layout): RecordBatch {
  const wrapper = messageFields(layout, row)
  const messages = childRows(inside.tape, 0).map((child) => messageFields(inside, child))
  const [first] = messages
  // With magic 1 the wrapper has the offset of the last message, and the offsets inside are relative.
  const baseOffset =
    wrapper.magic === 1 ? wrapper.offset - (messages.at(-1)?.offset ?? 0n) : (first?.offset ?? wrapper.offset)
  const origin = wrapper.magic === 1 ? 0n : baseOffset
  const baseTimestamp = first?.timestamp
  const records = messages.map(({ offset, timestamp, attributes, key, value }): RecordValue => {
    const offsetDelta = Number(offset - origin)
    if (!Number.isSafeInteger(offsetDelta)) throw unreadable(layout, row)
    const timestampDelta = timestamp === undefined ? undefined : timestamp - (baseTimestamp ?? 0n)
    return { attributes, offsetDelta, ...(timestampDelta !== undefined && { timestampDelta }), key, value }
  })
  const lastOffsetDelta = Number(wrapper.offset - baseOffset)
  return {
    magic: wrapper.magic as 0 | 1,
    attributes: wrapper.attributes,
    baseOffset,
    ...(Number.isSafeInteger(lastOffsetDelta) && { lastOffsetDelta }),
    ...(baseTimestamp !== undefined && { baseTimestamp }),
    ...(wrapper.timestamp !== undefined && { maxTimestamp: wrapper.timestamp }),
    records,
  }
}

const unreadable = (layout: Layout, row: number): RangeError =>
  new RangeError(`${layout.path(row)} cannot be read as a whole`)
