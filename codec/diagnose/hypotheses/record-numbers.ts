/** Hypothesis: numbers in records were written in another form than a signed varint: all of them, or some. */
import { int32At } from '../../bytes/numbers.ts'
import type { Splice } from '../../bytes/byte-arrays.ts'
import { concat } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { uvarintBytes, zigzag32 } from '../../bytes/varint.ts'
import { encodeRecord } from '../../records/encode.ts'
import type { RecordValue } from '../../records/value.ts'
import { BATCH_HEADER, CRC_START, LOG_OVERHEAD } from '../../records/value.ts'
import { int32Bytes } from '../cause/change-bytes.ts'
import { severeProblems } from '../severe-problems.ts'
import type { FixAttempt, Probe } from './probe.ts'
import type { Site } from '../cause/sites.ts'
import { sitesOf } from '../cause/sites.ts'
import { LENGTH_FORMS, describeLengthForm, writtenAt } from '../../bytes/written-length.ts'
import { resolvedSpec } from './header.ts'
import type { Dialect, MisencodedNumber, DialectRecords, RecordNumber, RecordsPart } from './record-dialects.ts'
import { readRecordsInDialect, readValidPrefix } from './record-dialects.ts'
import { RECORD_COUNT_OFFSET, LAST_DELTA_OFFSET, statedLength, withCrc, withLength } from './records.ts'

const DELTAS: readonly RecordNumber[] = ['offsetDelta', 'timestampDelta']
const CONTENT: readonly RecordNumber[] = ['keyLength', 'valueLength']
const IN_HEADERS: readonly RecordNumber[] = ['headers.keyLength', 'headers.valueLength']
const LENGTHS: readonly RecordNumber[] = ['length', ...CONTENT, 'headerCount', ...IN_HEADERS]

const ALL_NUMBERS: readonly RecordNumber[] = [...LENGTHS, ...DELTAS]

/** Sets of numbers that a producer may encode in the same wrong form, the likeliest first. */
const NUMBER_SETS: readonly (readonly RecordNumber[])[] = [
  ALL_NUMBERS,
  ...LENGTHS.map((name) => [name]),
  CONTENT,
  IN_HEADERS,
  [...CONTENT, ...IN_HEADERS],
  [...CONTENT, 'headerCount', ...IN_HEADERS],
  LENGTHS,
  ...DELTAS.map((name) => [name]),
  DELTAS,
  [...DELTAS, ...CONTENT, 'headerCount', ...IN_HEADERS],
]

const DIALECTS: readonly Dialect[] = [
  ...NUMBER_SETS.flatMap((numbers) => {
    const hasDelta = numbers.some((name) => DELTAS.includes(name))
    return [
      ...(hasDelta ? ([...LENGTH_FORMS, 'int64'] as const) : LENGTH_FORMS).map((form) => ({ numbers, form, plus: 0 })),
      ...(hasDelta ? [] : LENGTH_FORMS).map((form) => ({ numbers, form, plus: 1 })),
    ].filter(({ form, plus }) => form !== 'varint' || plus === 1)
  }),
  { numbers: ['headerCount'], form: 'absent', plus: 0 },
  { numbers: ['length'], form: 'any', plus: 0 },
]

interface Batch extends RecordsPart {
  readonly path: string
  /** The offset of the batch; `start` is that of its records. */
  readonly from: number
}

/** Assumes that all unreadable batches have the same mistake. */
export function* recordNumbers(probe: Probe): Iterable<FixAttempt> {
  const batches = brokenBatches(probe)
  const [first] = batches
  const best = first && bestDialect(probe, batches)
  if (!best) return
  const changes = batches.map(({ from, end }, i) => ({
    start: from,
    end,
    bytes: rewritten(probe.bytes.subarray(from, end), best.found[i]!.records),
  }))
  yield {
    spec: resolvedSpec(probe),
    changes: [...grownSets(probe, changes), ...changes],
    ...describeMistake(first.path, best.dialect, best.found[0]!.misencoded),
  }
}

/** The dialect that fits all batches and leaves the fewest doubts. */
function bestDialect(
  { bytes, meter }: Probe,
  batches: readonly Batch[],
): { readonly dialect: Dialect; readonly found: readonly DialectRecords[] } | undefined {
  const validPrefixes = batches.map((batch) => readValidPrefix(bytes, batch))
  let best: { dialect: Dialect; found: DialectRecords[]; doubts: number } | undefined
  for (const dialect of DIALECTS) {
    if (best?.doubts === 0 || !meter.mayTry) break
    const found: DialectRecords[] = []
    for (const [i, batch] of batches.entries()) {
      const read = readRecordsInDialect(bytes, batch, validPrefixes[i]!, dialect, meter)
      if (!read) break
      found.push(read)
    }
    const doubts = found.reduce((sum, one) => sum + one.doubts, 0)
    if (found.length === batches.length && (!best || doubts < best.doubts)) best = { dialect, found, doubts }
  }
  return best
}

/** The uncompressed batches with problems in them. */
function brokenBatches({ layout, bytes }: Probe): readonly Batch[] {
  const paths = severeProblems(layout).flatMap(({ path }) => /^.*batch\[\d+\]/.exec(path)?.[0] ?? [])
  return [...new Set(paths)].flatMap((path) => {
    const row = layout.row(path)
    const [from, end] = [layout.start(row), layout.end(row)]
    if (row < 0 || end - from < BATCH_HEADER || (bytes[from + CRC_START + 1]! & 7) !== 0) return []
    const [baseTimestamp, maxTimestamp] = [27, 35].map((at) => writtenAt(bytes, from + at, 'int64')?.value ?? 0)
    const header = {
      count: int32At(bytes, from + RECORD_COUNT_OFFSET),
      lastOffset: int32At(bytes, from + LAST_DELTA_OFFSET),
    }
    return [
      { path, from, start: from + BATCH_HEADER, end, ...header, maxTimestampDelta: maxTimestamp! - baseTimestamp! },
    ]
  })
}

/** The batch with these records, and with its length and checksum. */
function rewritten(batch: Uint8Array, records: readonly RecordValue[]): Uint8Array {
  const bytes = concat([batch.subarray(0, BATCH_HEADER), ...records.map((record) => encodeRecord(record))])
  bytes.set(int32Bytes(bytes.length - LOG_OVERHEAD), 8)
  return withCrc(bytes)
}

/** Corrects the lengths of the record sets whose batches changed in size. */
function grownSets({ layout, bytes }: Probe, batches: readonly Splice[]): readonly Splice[] {
  const sets = sitesOf(layout).filter(({ of }) => of === 'records')
  const grown = new Map<Site, number>()
  for (const { start, end, bytes: replacement } of batches) {
    const lead = sets.findLast((site) => site.end <= start)
    if (lead) grown.set(lead, (grown.get(lead) ?? 0) + replacement.length - (end - start))
  }
  return [...grown]
    .filter(([, more]) => more !== 0)
    .map(([lead, more]) => withLength(lead, statedLength(bytes, lead) + more))
}

/** Describes the mistake by the first number that has it. */
function describeMistake(
  batch: string,
  { form, numbers, plus }: Dialect,
  misencoded: readonly MisencodedNumber[],
): Pick<FixAttempt, 'code' | 'at' | 'facts'> {
  const first = misencoded[0]!
  const { value, right } = first
  const at = { offset: first.offset, end: first.end, path: `${batch}.${first.path}` }
  const hex = hexEncode(uvarintBytes(zigzag32(right)), ' ')
  if (form === 'any') return { code: 'record-length-off', at, facts: { found: value, right, hex } }
  if (form === 'absent') return { code: 'header-count-missing', at, facts: { hex } }
  if (form === 'uvarint' && numbers === ALL_NUMBERS)
    return { code: 'zigzag-forgotten', at, facts: { found: value, right: value * 2 } }
  const written = form === 'uvarint' ? 'an unsigned varint' : describeLengthForm(form, first)
  const all = [...new Set(misencoded.map(({ name }) => name))].join(', ')
  return { code: 'record-number', at, facts: { number: right, written, plus, hex, all } }
}
