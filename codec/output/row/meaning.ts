/**
 * Explains values: the offset for a delta, the date of a timestamp, the bits of attributes, whether a CRC is correct.
 */
import { isUnderReplicated, UNDER_REPLICATED } from '../../analysis/facts/under-replicated.ts'
import { crc32 } from '../../bytes/crc32.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { hexDigits } from '../../bytes/hex.ts'
import { getApi, namesAt } from '../../catalog/apis.ts'
import type { Layout } from '../../layout/layout.ts'
import { messageOfShape } from '../../layout/shape.ts'
import type { Value } from '../../schema/types.ts'
import { type Codec, compressionOf } from '../../records/compression/codecs.ts'
import { CRC_START, LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { isXerial, XERIAL_HEADER } from '../../records/compression/xerial.ts'
import { formatBinarySize, formatDate, formatExactDuration, formatLongNumber } from '../../bytes/quantities.ts'
import { bitsOf, entryOf, knownMeaningOf } from './value-meaning.ts'

/** Describes the variant of a compressed stream from its first bytes, if its codec has several. */
const STREAM_VARIANTS: Partial<Record<Codec, (bytes: Uint8Array) => string>> = {
  snappy: (bytes) => {
    if (bytes.length < XERIAL_HEADER || !isXerial(bytes))
      return 'one raw block, without the xerial header that the Java client writes'
    const view = new DataView(bytes.buffer, bytes.byteOffset)
    return `xerial framing (82 53 4e 41 50 50 59 00), version ${view.getInt32(8)}, compatible from ${view.getInt32(12)}`
  },
}

/**
 * `gzip; the CRC covers these compressed bytes`, with the variant of the stream in between. Undefined for bytes that
 * are not compressed.
 */
function describeCompression(layout: Layout, row: number): string | undefined {
  const { type, words } = layout.shape(row)
  if (words !== 'opaque.compressed' && words !== 'message.wrapped') return undefined
  const form = STREAM_VARIANTS[type as Codec]?.(layout.bytes.subarray(layout.start(row), layout.end(row)))
  return `${type}${form === undefined ? '' : `, ${form}`}; the CRC covers these compressed bytes`
}

/** A few words such as `UNSUPPORTED_VERSION`, `30 s`, `offset 12`; undefined if the value needs no explanation. */
export function meaningOf(layout: Layout, row: number): string | undefined {
  const { role, code, meaning } = layout.shape(row)
  if (meaning) return meaning(layout.value(row) ?? null)
  // Bytes mean nothing by themselves, and their value is a copy.
  if (layout.content(row) && role !== 'opaque' && code !== 'string' && code !== 'compactString') return undefined
  const value = layout.value(row)
  return value === null || value === undefined ? undefined : meaningOfValue(layout, row, value)
}

/** The same for a row whose value has been read. */
export function meaningOfValue(layout: Layout, row: number, value: Value): string | undefined {
  const { words, label, role, meaning, names } = layout.shape(row)
  if (meaning ?? names) return meaning?.(value) ?? names?.[Number(value)]
  if (label === 'request_api_key') {
    const api = getApi(Number(value))
    // In an Envelope, the subject's version is that of another API.
    return api && namesAt(api, value === layout.subject.apiKey ? layout.subject.version : undefined).name
  }
  if (role === 'opaque') return describeCompression(layout, row)
  if (isUnderReplicated(layout, row)) return UNDER_REPLICATED
  switch (words) {
    case 'batch.attributes':
    case 'message.attributes':
      return describeAttributes(Number(value), words === 'message.attributes' ? magicOf(layout, row) : 2)
    case 'batch.crc':
      return describeCrc(layout, row, 'CRC-32C')
    case 'message.crc':
      return describeCrc(layout, row, 'CRC-32 from magic to value')
    case 'message.magic':
      return value === 0 ? 'message set without timestamps' : 'message set'
    case 'message.offset':
      return wrappedOffset(layout, value as bigint)
    case 'batch.baseTimestamp':
      return describeBaseTimestamp(layout, row, value as bigint)
    case 'batch.maxTimestamp':
    case 'suffix.windowStart':
    case 'suffix.windowEnd':
    case 'message.timestamp':
      return formatDate(value as bigint)
    case 'batch.lastOffsetDelta': {
      const base = siblingValue(layout, layout.parent(row), 'baseOffset')
      return base === undefined ? undefined : `offset ${base + BigInt(value as number)}`
    }
    case 'record.offsetDelta':
    case 'record.timestampDelta':
      return describeDelta(layout, row, BigInt(value as number))
    case 'value.recordType':
      return describeKeyType(messageOfShape(layout.shape(layout.parent(row)))?.schema.name)
    case 'value.apiKey':
      return messageOfShape(layout.shape(layout.parent(row)))?.schema.name
    default:
      return describeByTable(layout, row, value)
  }
}

function describeByTable(layout: Layout, row: number, value: Value): string | undefined {
  const { is, table } = knownMeaningOf(layout, row) ?? {}
  const name = table && entryOf(table, value)?.name
  if (name !== undefined) return name === value ? undefined : name
  if (typeof value !== 'number' && typeof value !== 'bigint') return undefined
  switch (is) {
    case 'timestamp':
      return formatDate(BigInt(value))
    case 'duration':
      return formatExactDuration(BigInt(value))
    case 'bytes':
      return formatBinarySize(BigInt(value))
    case 'offset':
      return formatLongNumber(BigInt(value))
    case 'bits':
      return describeBits(layout, row)
    default:
      return undefined
  }
}

/** The names of the bits that are set. */
function describeBits(layout: Layout, row: number): string | undefined {
  const bits = bitsOf(layout, row)
  if (!bits || bits.unset !== undefined) return bits?.unset
  const names = bits.groups.filter(({ value }) => value !== 0).map(({ name, valueName }) => valueName ?? name)
  if (bits.unknown !== 0) names.push('unknown bits')
  return names.length === 0 ? 'none' : names.join(', ')
}

/**
 * The first number in the keys of `__consumer_offsets` is a record type, but people often think that it is a version.
 */
const describeKeyType = (name: string | undefined): string | undefined =>
  name !== undefined && /^(Legacy)?OffsetCommitKey$|^GroupMetadataKey$/.test(name)
    ? `${name}: 0 and 1 are offset commits, 2 is group metadata`
    : name

/** With a delete horizon (KIP-534), the base timestamp is the time after which tombstones can be removed. */
function describeBaseTimestamp(layout: Layout, row: number, stamp: bigint): string | undefined {
  const attributes = siblingValue(layout, layout.parent(row), 'attributes') ?? 0n
  return (attributes & 64n) === 0n ? formatDate(stamp) : `delete horizon, ${formatDate(stamp) ?? stamp}`
}

/**
 * Inside a compressed message of magic 1, offsets count from the first message; the wrapper has the offset of the last
 * (KIP-31).
 */
function wrappedOffset(layout: Layout, offset: bigint): string | undefined {
  const { origin } = layout
  const wrapper = origin?.layout.parent(origin.row) ?? -1
  if (!origin || origin.layout.shape(wrapper).role !== 'message') return undefined
  // The last message is missing.
  if (!layout.isWhole(0)) return undefined
  const outer = siblingValue(origin.layout, wrapper, 'offset')
  const last = layout.children(0).findLast((row) => layout.shape(row).role === 'message')
  const lastOffset = last === undefined ? undefined : siblingValue(layout, last, 'offset')
  if (siblingValue(origin.layout, wrapper, 'magic') !== 1n || outer === undefined || lastOffset === undefined)
    return undefined
  return `offset ${outer - lastOffset + offset}`
}

function describeDelta(layout: Layout, row: number, delta: bigint): string | undefined {
  const { baseOffset, appended, stamp } = batchAround(layout, row)
  const isOffset = layout.shape(row).name === 'offsetDelta'
  if (baseOffset === undefined) return isOffset ? 'delta to the base offset' : 'delta to the base timestamp'
  if (isOffset) return `offset ${baseOffset + delta}`
  if (stamp === undefined) return undefined
  // With log-append time, every record has the time when the broker appended the batch.
  return appended
    ? `${formatDate(stamp) ?? stamp}, log-append time: the batch's max timestamp ${stamp}, whatever the delta`
    : formatDate(stamp + delta)
}

/** The values of a batch header that the deltas in its records refer to. */
interface BatchBases {
  /** The rows of the batch. */
  readonly from: number
  readonly end: number
  /** The depth of its deltas. Those of a batch inside a record are deeper. */
  readonly depth: number
  readonly baseOffset?: bigint | undefined
  /** Whether the records have the time when the broker appended them. */
  readonly appended: boolean
  readonly stamp?: bigint | undefined
}

/** Caches the last batch of each layout: the records of a batch are mostly described one after another. */
const lastBatches = new WeakMap<Layout, BatchBases>()

function batchAround(layout: Layout, row: number): BatchBases {
  const last = lastBatches.get(layout)
  const depth = layout.depth(row)
  if (last && row >= last.from && row < last.end && depth === last.depth) return last
  const { layout: outer, row: batch } = batchOf(layout, row)
  // Records without a batch in the same layout are the decompressed content of one.
  const isInside = outer === layout && batch >= 0
  const [from, end] = isInside ? [batch, layout.subtreeEnd(batch)] : [0, layout.rowCount]
  const appended = batch >= 0 && ((siblingValue(outer, batch, 'attributes') ?? 0n) & 8n) !== 0n
  const numbers = batch >= 0 && {
    baseOffset: siblingValue(outer, batch, 'baseOffset'),
    stamp: siblingValue(outer, batch, appended ? 'maxTimestamp' : 'baseTimestamp'),
  }
  const bases = { from, end, depth, appended, ...numbers }
  if (isInside || layout.origin) lastBatches.set(layout, bases)
  return bases
}

/** The batch of a record. The record can be in the decompressed content of the batch. */
function batchOf(layout: Layout, row: number): { layout: Layout; row: number } {
  const batch = layout.lineage(row).findLast((at) => layout.shape(at).role === 'batch')
  if (batch !== undefined) return { layout, row: batch }
  const { origin } = layout
  return origin ? { layout: origin.layout, row: origin.layout.parent(origin.row) } : { layout, row: -1 }
}

/** A number in a batch header, read from the rows below the batch. */
function siblingValue(layout: Layout, parent: number, name: string): bigint | undefined {
  const end = layout.subtreeEnd(parent)
  for (let row = parent + 1; row < end; row = layout.subtreeEnd(row))
    if (layout.shape(row).name === name) return BigInt(layout.value(row) as bigint | number)
  return undefined
}

const magicOf = (layout: Layout, row: number): number => Number(siblingValue(layout, layout.parent(row), 'magic') ?? 0n)

/** Bits of a batch's attributes (KIP-32, KIP-98, KIP-534); for messages the magic decides which bits exist. */
function describeAttributes(attributes: number, magic: number): string {
  const codec = attributes & 7
  const known = magic === 2 ? 0x7f : magic === 1 ? 0x0f : 0x07
  const bit = (mask: number, words: string): string[] => ((attributes & mask & known) !== 0 ? [words] : [])
  return [
    codec === 0 ? 'no compression' : compressionOf(attributes),
    ...(magic === 0 ? [] : [(attributes & 8) !== 0 ? 'log-append time' : 'create time']),
    ...bit(16, 'transactional'),
    ...bit(32, 'control batch'),
    ...bit(64, 'delete horizon'),
    ...((attributes & ~known) !== 0 ? ['unknown bits'] : []),
  ].join(', ')
}

/** By the `words` of a checksum. `before` is the number of bytes before it, and `length` the field that measures its owner. */
const CRCS = new Map([
  ['batch.crc', { compute: crc32c, before: CRC_START - 4, length: 'batchLength' }],
  ['message.crc', { compute: crc32, before: MAGIC_OFFSET - 4, length: 'messageSize' }],
])

/** The CRC that belongs in this row of a batch or message. Undefined if that is truncated, and for other rows. */
export function computeCrc(layout: Layout, row: number): number | undefined {
  const crc = CRCS.get(layout.shape(row).words ?? '')
  if (!crc) return undefined
  const owner = layout.parent(row)
  const start = layout.start(owner)
  const end = layout.end(owner)
  const isWhole = siblingValue(layout, owner, crc.length) === BigInt(end - start - LOG_OVERHEAD)
  if (layout.start(row) - start !== crc.before || !isWhole) return undefined
  // The layout verifies all checksums once, so only a wrong one is computed again. A frame as it was meant lists none.
  const mayBeWrong = layout.subject.fixed !== undefined || layout.problems.some(({ code }) => code === 'crc-mismatch')
  return mayBeWrong ? crc.compute(layout.bytes, layout.end(row), end) : (layout.value(row) as number)
}

/** Undefined where `computeCrc` is. */
export function hasRightCrc(layout: Layout, row: number): boolean | undefined {
  const computed = computeCrc(layout, row)
  return computed === undefined ? undefined : computed === layout.value(row)
}

function describeCrc(layout: Layout, row: number, name: string): string | undefined {
  const computed = computeCrc(layout, row)
  if (computed === undefined) return undefined
  return computed === layout.value(row) ? `${name}, matches` : `${name} computed: 0x${hexDigits(computed, 8)}`
}
