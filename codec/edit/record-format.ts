/** Writes the records of a batch in another format: another compression by its attributes, another version by its magic. */
import { EncodeError } from '../bytes/encode-error.ts'
import type { Layout } from '../layout/layout.ts'
import { codecOf, describeCodecs, compressionOf, isAllowed } from '../records/compression/codecs.ts'
import { findCompressedRecords } from '../records/find-compressed.ts'
import { openBatches } from '../records/opened-batches.ts'
import { decodeRecordSet, encodeRecords } from '../records/record-set.ts'
import type { RecordBatch } from '../records/value.ts'
import { BATCH_HEADER, CRC_START, LOG_APPEND_TIME, NO_TIMESTAMP } from '../records/value.ts'
import type { EditOf } from './edit.ts'
import {
  atOuterPath,
  decompressContentOf,
  ownerBytes,
  compressBatch,
  plainBatch,
  replaceOwner,
  sealBatch,
} from './edit-inside.ts'

/** The new bytes of the whole layout; undefined for an edit that does not change the format, or if the records cannot be read. */
export async function changeRecordFormat(layout: Layout, edit: EditOf<'set'>): Promise<Uint8Array | undefined> {
  const row = layout.row(edit.path)
  const owner = row < 0 ? -1 : layout.parent(row)
  const role = owner < 0 ? '' : layout.shape(owner).role
  if ((role !== 'batch' && role !== 'message') || typeof edit.value !== 'number') return undefined
  if (!layout.isWhole(owner)) return undefined
  const was = Number(layout.value(row))
  const { name } = layout.shape(row)
  if (name === 'attributes' && (was & 7) !== (edit.value & 7) && isAllowed(2, edit.value))
    return role === 'batch'
      ? recompress(layout, owner, edit.value)
      : rewrite(layout, owner, edit.path, { attributes: edit.value })
  if (name === 'magic' && was !== edit.value && [0, 1, 2].includes(edit.value))
    return rewrite(layout, owner, edit.path, { magic: edit.value as 0 | 1 | 2 })
  return undefined
}

/** In a batch the records keep their bytes; only the compression changes. */
async function recompress(layout: Layout, owner: number, attributes: number): Promise<Uint8Array | undefined> {
  const batch = ownerBytes(layout, { owner })
  const holder = findCompressedRecords(layout, owner)
  const compressed = (batch[CRC_START + 1]! & 7) !== 0
  if (compressed && !holder) return undefined
  const content = holder
    ? await decompressContentOf(layout, holder, layout.path(owner)).catch(() => undefined)
    : undefined
  if (holder && !content) return undefined
  const plain = plainBatch(batch, content?.bytes ?? batch.subarray(BATCH_HEADER))
  new DataView(plain.buffer).setInt16(CRC_START, attributes & ~7)
  const codec = codecOf(attributes)
  const bytes = codec ? await compressBatch(plain, codec, {}) : sealBatch(plain)
  return replaceOwner(layout, { owner }, bytes)
}

/** Bits of the attributes that exist in a format: with magic 0 the compression, with magic 1 also the kind of timestamp. */
const KNOWN_BITS = [0x07, 0x0f, 0x7fff]

/** Messages, and a batch that changes its format, are written again from their values. */
async function rewrite(
  layout: Layout,
  owner: number,
  path: string,
  change: Partial<Pick<RecordBatch, 'attributes' | 'magic'>>,
): Promise<Uint8Array | undefined> {
  const set = decodeRecordSet(ownerBytes(layout, { owner }).slice())
  const batches = await openBatches(set).catch(() => undefined)
  if (!batches || batches.length === 0) return undefined
  const changed = batches.map((batch) => convertBatch(batch, change, path))
  const bytes = await atOuterPath(layout.path(owner), 'records.batch[0]', () => encodeRecords(changed))
  return replaceOwner(layout, { owner }, bytes)
}

/** The batch after the change; values that do not exist in the other format are left out. */
export function convertBatch(
  batch: RecordBatch,
  change: Partial<Pick<RecordBatch, 'attributes' | 'magic'>>,
  path: string,
): RecordBatch {
  const { magic: before = 2, maxTimestamp } = batch
  const { magic = before, attributes: requested = 0, records } = { ...batch, ...change }
  const attributes = requested & KNOWN_BITS[magic]! & (before === magic ? 0x7fff : 0x0f)
  if (!isAllowed(magic, attributes))
    throw new EncodeError(path, `${describeCodecs(magic)} with this magic`, compressionOf(attributes))
  const plain = magic < 2 && (attributes & 7) === 0
  if (plain && records.length === 0) throw new EncodeError(path, 'a record, to write it as a message', 'none')
  const { baseOffset = 0n, baseTimestamp = before === 0 ? NO_TIMESTAMP : 0n } = batch
  const converted: RecordBatch =
    magic === before ? { ...batch, attributes } : { magic, attributes, baseOffset, baseTimestamp, records }
  // With log-append time all records share one timestamp. Uncompressed messages each store it; otherwise the wrapper or
  // batch does.
  if (maxTimestamp === undefined || magic === 0 || ((batch.attributes ?? 0) & attributes & LOG_APPEND_TIME) === 0)
    return converted
  if (!plain) return { ...converted, maxTimestamp }
  return { ...converted, baseTimestamp: maxTimestamp, records: records.map((one) => ({ ...one, timestampDelta: 0n })) }
}
