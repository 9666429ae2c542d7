/**
 * Hypothesis: one field of the batch headers is missing or has another width. Each of the 13 fields is tried, and kept if
 * the records then decode to the end. All fields of one width move the records alike, so the header's values rank them.
 */
import { concat } from '../../bytes/byte-arrays.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import { BATCH_OFFSETS } from '../../records/batch-header.ts'
import { recordValues } from '../../records/batch-values.ts'
import { decodeRecordSet } from '../../records/record-set.ts'
import { BATCH_FIELDS, type BatchFieldName } from '../../records/shapes.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { BATCH_HEADER, largestDelta, lastDelta, LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { integerBytes, isEffective } from './change-bytes.ts'
import { beginsRecords, type HeaderValues, penaltyOfHeader, type RecordsSummary } from '../score/batch-scores.ts'
import { decodesCleanly } from '../severe-problems.ts'
import { BATCH_FIELD_COSTS, BATCH_PENALTIES, NEIGHBOUR_MARGIN } from '../weights.ts'
import {
  type BatchFix,
  type BatchSite,
  codecIdAt,
  findBatches,
  findWrongCrc,
  fixEveryBatch,
  skipRecords,
  withCrc,
} from './every-batch.ts'
import { resolvedSpec } from './header.ts'
import type { FixAttempt, Probe } from './probe.ts'

interface WrongField {
  readonly field: (typeof BATCH_FIELDS)[number]
  /** As it was written; 0 if it is missing. */
  readonly width: number
  /** Where each field then is in the header. */
  readonly ranges: Readonly<Record<BatchFieldName, Range>>
}

const widthOf = ({ start, end }: Range): number => end - start

/** Later fields first: of those that fit equally, the last one leaves most of the header as it is. */
const WRONG_FIELDS: readonly WrongField[] = /* @__PURE__ */ BATCH_FIELDS.toReversed().flatMap((field) =>
  [0, 1, 2, 4, 8]
    .filter((width) => width !== widthOf(field))
    .map((width) => {
      const move = (offset: number): number => (offset < field.end ? offset : offset + width - widthOf(field))
      const ranges = BATCH_FIELDS.map(({ name, start, end }) => [name, { start: move(start), end: move(end) }])
      return { field, width, ranges: Object.fromEntries(ranges) as WrongField['ranges'] }
    }),
)

/** The search is on the first suspect batch, and the fields that fit it best are verified on all. */
export function* wrongBatchField(probe: Probe): Iterable<FixAttempt> {
  const { bytes, layout } = probe
  const [site] = findBatches(layout, (one) => isSuspect(bytes, one), 1)
  if (!site) return
  const fitting = WRONG_FIELDS.flatMap((wrong) => fixHeader(bytes, site, wrong) ?? []).sort((a, b) => a.cost - b.cost)
  for (const { wrong, cost, penalty, inserted } of fitting) {
    if (cost > fitting[0]!.cost + NEIGHBOUR_MARGIN || !probe.meter.mayTry) break
    const { field, width, ranges } = wrong
    const { start, end } = ranges[field.name]
    const { fixes, changes, checksum } = fixEveryBatch(layout, (one) =>
      isSuspect(bytes, one) ? fixHeader(bytes, one, wrong) : undefined,
    )
    yield {
      code: width === 0 ? 'field-missing' : 'integer-width',
      spec: resolvedSpec(probe),
      changes,
      checksum,
      cost,
      evidence: penalty > 0 ? 'ambiguous' : undefined,
      at: { offset: site.start + start, end: site.start + end, path: `${site.path()}.${field.name}` },
      facts: {
        of: 'batch',
        written: `an int${8 * width}`,
        own: `an int${8 * widthOf(field)}`,
        hex: hexEncode(inserted, ' '),
        places: fixes.length,
      },
    }
  }
}

/** Whether the bytes begin with a batch that has such a mistake, which can move its length and its magic. */
export function startsShiftedBatch(bytes: Uint8Array): boolean {
  const site = { start: 0, limit: bytes.length }
  const isPlausible = (wrong: WrongField): boolean =>
    (fixHeader(bytes, site, wrong)?.penalty ?? Infinity) <= BATCH_PENALTIES.crc
  return isSuspect(bytes, site) && WRONG_FIELDS.some(isPlausible)
}

type BatchStart = Pick<BatchSite, 'start' | 'limit'>

/** Whether it is neither a valid message of an older format, nor a header that ends where its records begin. */
function isSuspect(bytes: Uint8Array, { start, limit }: BatchStart): boolean {
  if (bytes[start + MAGIC_OFFSET] !== 2) return !startsValidRecords(bytes.subarray(start, limit))
  const count = int32At(bytes, start + BATCH_OFFSETS.recordCount)
  const isCountPossible = count > 0 && count <= int32At(bytes, start + BATCH_OFFSETS.lastOffsetDelta) + 1
  return !isCountPossible || !beginsRecords(bytes.subarray(start + BATCH_HEADER, limit), codecIdAt(bytes, start))
}

interface HeaderFix extends BatchFix {
  readonly wrong: WrongField
  /** The right bytes of the field. */
  readonly inserted: Uint8Array
  readonly penalty: number
  readonly cost: number
}

function fixHeader(bytes: Uint8Array, { start, limit }: BatchStart, wrong: WrongField): HeaderFix | undefined {
  const { field, width, ranges } = wrong
  const rest = bytes.subarray(start, limit)
  const written = readHeader(rest, wrong)
  const found = written && findRecords(rest, written, wrong)
  if (!found) return undefined
  const { end, summary, codecId } = found
  const records = rest.subarray(ranges.recordCount.end, end)
  const batch = writeBatch({ ...inferHeader(written, summary, codecId), ...written }, records)
  const changes = BATCH_FIELDS.map((one) => ({
    start: start + ranges[one.name].start,
    end: start + ranges[one.name].end,
    bytes: batch.slice(one.start, one.end),
  })).filter((change) => isEffective(bytes, change))
  const hasRightCrc = fitsCrc(rest.subarray(0, end), written, wrong)
  const penalty = penaltyOfHeader(written, summary) + (hasRightCrc ? 0 : BATCH_PENALTIES.crc)
  // In a field of another width, the checksum is that mistake already.
  const isCrcApart = !hasRightCrc && field.name !== 'crc'
  const wrongCrc = isCrcApart
    ? findWrongCrc(bytes, { start, end: start + end }, batch, start + ranges.crc.start)
    : undefined
  const cost = penalty + (width === 0 ? BATCH_FIELD_COSTS.missing : BATCH_FIELD_COSTS.width)
  return { end: start + end, changes, wrongCrc, wrong, inserted: batch.subarray(field.start, field.end), penalty, cost }
}

/** Undefined if the magic is not 2, or if a value is too large for its field. */
function readHeader(bytes: Uint8Array, { ranges }: WrongField): HeaderValues | undefined {
  const hasOtherMagic = widthOf(ranges.magic) > 0 && bytes[ranges.magic.end - 1] !== 2
  if (hasOtherMagic || bytes.length <= ranges.recordCount.end) return undefined
  const values: HeaderValues = {}
  for (const field of BATCH_FIELDS) {
    const { start, end } = ranges[field.name]
    if (start === end) continue
    const unsigned = bytes.subarray(start, end).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
    const value = BigInt.asIntN(8 * (end - start), unsigned)
    const isInRange =
      BigInt.asIntN(8 * widthOf(field), value) === value || (field.name === 'crc' && value >> 32n === 0n)
    if (!isInRange) return undefined
    values[field.name] = value
  }
  return values
}

/** Whether the checksum is that of the bytes after it, as they were written. */
function fitsCrc(batch: Uint8Array, { crc }: HeaderValues, { ranges }: WrongField): boolean {
  const bits = 8 * Math.min(4, widthOf(ranges.crc))
  return crc === undefined || BigInt.asUintN(bits, crc ^ BigInt(crc32c(batch, ranges.crc.end, batch.length))) === 0n
}

interface FoundRecords {
  readonly end: number
  readonly codecId: number
  /** Unknown for compressed records. */
  readonly summary?: RecordsSummary
}

/** Snappy comes last, because its raw form can begin with nearly any bytes. */
const CODEC_IDS = [0, 1, 3, 4, 2]

function findRecords(bytes: Uint8Array, written: HeaderValues, wrong: WrongField): FoundRecords | undefined {
  const { attributes, recordCount } = written
  const from = wrong.ranges.recordCount.end
  const codecIds = attributes === undefined ? CODEC_IDS : [Number(attributes & 7n)]
  const codecId = codecIds.find((id) => beginsRecords(bytes.subarray(from), id))
  if (codecId === undefined) return undefined
  const ends = listEnds(bytes, written, wrong).filter((end) => end > from && end <= bytes.length)
  if (codecId !== 0) {
    // Compressed records are not opened here, so the rest of the header must confirm them.
    const end = ends.find((one) => fitsCrc(bytes.subarray(0, one), written, wrong)) ?? ends[0]
    const isConfirmed = penaltyOfHeader(written) < BATCH_PENALTIES.impossible
    return end !== undefined && isConfirmed ? { end, codecId } : undefined
  }
  for (const end of ends) {
    const skipped = skipRecords(bytes, from, end)
    if (skipped.end !== end || skipped.count !== Number(recordCount ?? skipped.count)) continue
    const summary = summariseRecords(bytes.subarray(from, end), skipped.count)
    if (summary) return { end, codecId, summary }
  }
  return undefined
}

/** An encoder measures what follows the length, takes 12 off the whole, or adds the records to the size of a right header. */
function listEnds(bytes: Uint8Array, { batchLength, recordCount }: HeaderValues, { ranges }: WrongField): number[] {
  const from = ranges.recordCount.end
  if (batchLength === undefined) return [bytes.length, skipRecords(bytes, from, bytes.length, Number(recordCount)).end]
  return [ranges.batchLength.end, LOG_OVERHEAD, LOG_OVERHEAD + from - BATCH_HEADER].map(
    (at) => at + Number(batchLength),
  )
}

/** Undefined unless the decoder reads the records to their end. */
function summariseRecords(bytes: Uint8Array, count: number): RecordsSummary | undefined {
  const layout = decodeRecordSet(writeBatch({ recordCount: BigInt(count) }, bytes))
  if (!decodesCleanly(layout)) return undefined
  const records = recordValues(layout, 1)
  return { count: BigInt(count), lastOffsetDelta: BigInt(lastDelta(records)), maxTimestampDelta: largestDelta(records) }
}

/** The value for a missing field: what the rest of the batch implies, or else what Kafka writes for none. */
function inferHeader(written: HeaderValues, summary: RecordsSummary | undefined, codecId: number): HeaderValues {
  const { baseTimestamp = 0n, maxTimestamp = 0n, producerId = -1n, lastOffsetDelta = 0n, recordCount = 1n } = written
  const duration = summary?.maxTimestampDelta ?? 0n
  const firstOfProducer = producerId < 0n ? -1n : 0n
  return {
    partitionLeaderEpoch: -1n,
    attributes: BigInt(codecId),
    lastOffsetDelta: summary?.lastOffsetDelta ?? recordCount - 1n,
    baseTimestamp: maxTimestamp - duration,
    maxTimestamp: baseTimestamp + duration,
    producerId,
    producerEpoch: firstOfProducer,
    baseSequence: firstOfProducer,
    recordCount: summary?.count ?? lastOffsetDelta + 1n,
  }
}

/** Length, magic and checksum are computed, and other fields without a value are 0. */
function writeBatch(header: HeaderValues, records: Uint8Array): Uint8Array {
  const values = { ...header, magic: 2n, batchLength: BigInt(BATCH_HEADER - LOG_OVERHEAD + records.length) }
  return withCrc(
    concat([...BATCH_FIELDS.map((field) => integerBytes(values[field.name] ?? 0n, widthOf(field))), records]),
  )
}
