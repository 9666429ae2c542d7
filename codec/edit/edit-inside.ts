/** Edits the compressed content of a batch or wrapper message: decompresses it, edits the plain bytes, compresses them again. */
import { crc32c } from '../bytes/crc32c.ts'
import { EncodeError } from '../bytes/encode-error.ts'
import { Writer } from '../bytes/writer.ts'
import { openedLike } from '../frame/nested-formats.ts'
import type { Layout } from '../layout/layout.ts'
import { findBatchTopic } from '../nested/batch-topic.ts'
import type { Codec } from '../records/compression/codecs.ts'
import { codecNamed } from '../records/compression/codecs.ts'
import type { Decompressed } from '../records/decompress.ts'
import { compress, decompress } from '../records/decompress.ts'
import type { CompressedRecords } from '../records/find-compressed.ts'
import { decodeRecordSet } from '../records/record-set.ts'
import { BATCH_HEADER, CRC_START, LOG_APPEND_TIME, LOG_OVERHEAD } from '../records/value.ts'
import { fieldRow } from './derived-fields.ts'
import type { Edit } from './edit.ts'
import { spliceEdit } from './edit.ts'
import { applyWithBatch, updateEnclosingLengths } from './enclosing-lengths.ts'
import { concat, sameBytes } from '../bytes/byte-arrays.ts'
import { Patches } from './patches.ts'

/** The bytes of the whole layout after the edit. Rejects with EncodeError, also if the compressed bytes cannot be read. */
export async function editInside(
  layout: Layout,
  holder: CompressedRecords,
  edit: Edit,
  editPlain: (plain: Layout, edit: Edit) => Uint8Array | Promise<Uint8Array> = spliceEdit,
): Promise<Uint8Array> {
  const content = await decompressContentOf(layout, holder, edit.path)
  const owner = layout.path(holder.owner)
  const isBatch = holder.count !== undefined
  const before = isBatch ? sealBatch(plainBatch(ownerBytes(layout, holder), content.bytes)) : content.bytes
  const inside = isBatch ? 'records.batch[0]' : 'records'
  const within = (path: string): string => inside + path.slice(owner.length)
  const plain = openedLike(layout, decodeRecordSet(before), formatsInside(layout, holder, within), {
    layout,
    row: holder.row,
  })
  const after = await atOuterPath(owner, inside, () => editPlain(plain, { ...edit, path: within(edit.path) }))
  // Content that the edit does not change keeps its bytes, though another compressor would write others.
  if (sameBytes(after, before)) return layout.bytes
  return isBatch
    ? replaceOwner(layout, holder, await recompressBatch(layout, holder, before, after, content))
    : replaceMessages(layout, holder, before, after, content)
}

/** The compressed content. Rejects if it cannot be read to its end, because the missing part could not be written again. */
export async function decompressContentOf(
  layout: Layout,
  holder: CompressedRecords,
  path: string,
): Promise<Decompressed> {
  const bytes = layout.bytes.subarray(layout.start(holder.row), layout.end(holder.row))
  const content = await decompress(holder.codec, bytes, { magic: holder.magic })
  if (content.problem)
    throw new EncodeError(
      path,
      `${holder.codec} data that can be read to its end`,
      `a stream that is ${content.problem.code}`,
    )
  return content
}

/** The bytes of the batch or message. */
export const ownerBytes = (layout: Layout, { owner }: Pick<CompressedRecords, 'owner'>): Uint8Array =>
  layout.bytes.subarray(layout.start(owner), layout.end(owner))

/** A batch with these records instead of its own, uncompressed; its length is correct, its CRC is not yet. */
export function plainBatch(batch: Uint8Array, records: Uint8Array): Uint8Array {
  const bytes = concat([batch.subarray(0, BATCH_HEADER), records])
  new DataView(bytes.buffer).setInt32(8, bytes.length - LOG_OVERHEAD)
  bytes[CRC_START + 1]! &= ~7
  return bytes
}

/** The plain batch after compression, in the same framing as before. */
export async function compressBatch(
  plain: Uint8Array,
  codec: Codec,
  { framing }: Pick<Decompressed, 'framing'>,
): Promise<Uint8Array> {
  const records = await compress(codec, plain.subarray(BATCH_HEADER), { magic: 2, ...(framing && { framing }) })
  const bytes = plainBatch(plain, records)
  bytes[CRC_START + 1]! |= codecNamed(codec).id
  return sealBatch(bytes)
}

/** The edited batch after compression; keeps its compressed bytes if its records are the same. */
async function recompressBatch(
  layout: Layout,
  holder: CompressedRecords,
  before: Uint8Array,
  after: Uint8Array,
  content: Decompressed,
): Promise<Uint8Array> {
  const records = after.subarray(BATCH_HEADER)
  if (!sameBytes(records, before.subarray(BATCH_HEADER))) return compressBatch(after, holder.codec, content)
  const bytes = plainBatch(after, layout.bytes.subarray(layout.start(holder.row), layout.end(holder.row)))
  bytes[CRC_START + 1]! |= codecNamed(holder.codec).id
  return sealBatch(bytes)
}

/** Writes the CRC of a batch, in place. */
export function sealBatch(bytes: Uint8Array): Uint8Array {
  new DataView(bytes.buffer, bytes.byteOffset).setUint32(CRC_START - 4, crc32c(bytes, CRC_START, bytes.length))
  return bytes
}

/** Replaces the bytes of a batch or message, and updates the lengths and checksums around it. */
export function replaceOwner(
  layout: Layout,
  { owner }: Pick<CompressedRecords, 'owner'>,
  bytes: Uint8Array,
): Uint8Array {
  const patches = new Patches(layout.bytes)
  patches.add(layout.start(owner), layout.end(owner), bytes)
  updateEnclosingLengths(layout, layout.parent(owner), patches)
  return patches.apply()
}

async function replaceMessages(
  layout: Layout,
  holder: CompressedRecords,
  before: Uint8Array,
  after: Uint8Array,
  { framing }: Decompressed,
): Promise<Uint8Array> {
  const { owner, row, codec, magic } = holder
  const compressed = await compress(codec, after, { magic, ...(framing && { framing }) })
  const patches = new Patches(layout.bytes)
  const writer = new Writer(compressed.length + 4)
  writer.int32(compressed.length)
  writer.raw(compressed)
  patches.add(layout.start(fieldRow(layout, owner, 'valueLength')), layout.end(row), writer.finish())
  // The wrapper's offset is that of the last message inside and changes with it; its timestamp is the largest one inside.
  const was = summariseMessages(before)
  const now = summariseMessages(after)
  const put = (name: string, change: (value: bigint) => bigint): void => {
    const field = fieldRow(layout, owner, name)
    const value = field < 0 ? undefined : layout.value(field)
    if (typeof value !== 'bigint' || change(value) === value) return
    const written = new Writer(8)
    written.int64(change(value))
    patches.add(layout.start(field), layout.end(field), written.finish())
  }
  put('offset', (offset) => offset + now.lastOffset - was.lastOffset)
  const isCreateTime = (Number(layout.value(fieldRow(layout, owner, 'attributes'))) & LOG_APPEND_TIME) === 0
  put('timestamp', (timestamp) => (isCreateTime && timestamp === was.largest ? (now.largest ?? timestamp) : timestamp))
  updateEnclosingLengths(layout, row, patches)
  return applyWithBatch(layout, row, patches)
}

/** The offset of the last message, and the largest timestamp. Only messages of magic 1 have a timestamp. */
function summariseMessages(messages: Uint8Array): { readonly lastOffset: bigint; readonly largest?: bigint } {
  const set = decodeRecordSet(messages)
  const rows = set.children(0).filter((row) => set.shape(row).role === 'message')
  const valuesOf = (name: string): bigint[] =>
    rows
      .map((row) => fieldRow(set, row, name))
      .map((field) => (field < 0 ? undefined : set.value(field)))
      .filter((value) => typeof value === 'bigint')
  const [first, ...others] = valuesOf('timestamp')
  return {
    lastOffset: valuesOf('offset').at(-1) ?? 0n,
    ...(first !== undefined && { largest: others.reduce((max, one) => (one > max ? one : max), first) }),
  }
}

/** The formats chosen for paths inside the batch, plus its topic, which decides the formats of its other records. */
function formatsInside(
  layout: Layout,
  { owner }: CompressedRecords,
  within: (path: string) => string,
): Map<string, string> {
  const path = layout.path(owner)
  const formats = new Map<string, string>()
  for (const [at, name] of layout.subject.formats ?? []) if (at.startsWith(`${path}.`)) formats.set(within(at), name)
  const topic = findBatchTopic(layout, owner, () => layout.subject.topic)
  if (topic !== undefined) formats.set('records', `topic:${topic}`)
  return formats
}

/**
 * Runs `make` on a copy, and rewrites the paths of its errors from `inside` (in the copy) to `owner` (in the caller's
 * layout).
 */
export async function atOuterPath<T>(owner: string, inside: string, make: () => T | Promise<T>): Promise<T> {
  try {
    return await make()
  } catch (error) {
    if (!(error instanceof EncodeError) || !error.path.startsWith(inside)) throw error
    throw new EncodeError(owner + error.path.slice(inside.length), error.expected, error.actual)
  }
}
