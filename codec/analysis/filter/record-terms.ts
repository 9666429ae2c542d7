/** Filter terms on records. An exchange matches a term if one of its records does. */
import { hexDecode } from '../../bytes/hex.ts'
import { createByteSearch } from '../../bytes/search-bytes.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { isInSnapshot } from '../../conversation/listed-spec.ts'
import type { Long } from '../../bytes/numbers.ts'
import type { RecordPart } from '../../nested/values/types.ts'
import { COORDINATOR_TOPICS } from '../../nested/field-formats.ts'
import { countDeclared, type FrameFacts } from '../facts/frame-facts.ts'
import { topicIndexOf } from '../facts/topic-index.ts'
import { compare, type Operator } from './filter-fields.ts'
import type { FilterTerm } from './filter-terms.ts'
import { type Exchange, firstFrameOf } from '../outcome.ts'
import type { RecordHeader } from '../../records/value.ts'
import { decodeHeaderValue } from '../records/header-value.ts'
import type { BatchContext, ListedRecord } from '../records/listed-record.ts'
import { isMarker, isTombstone, TRANSACTION_MARKS } from '../records/record-marks.ts'
import type { RecordNotes } from './record-notes.ts'
import { type RecordFrame, toRecordFrame } from '../facts/record-frame.ts'
import { type BatchTests, type BytesTest, RecordReader } from '../records/record-reader.ts'

interface RecordTest extends BatchTests {
  (record: ListedRecord): boolean
}

/** For `Exchange.someRecord`. What cannot be read is counted once, however many terms there are. */
export function searchRecords(reader: RecordReader, frames: () => readonly RecordFrame[], notes?: RecordNotes) {
  let uncounted = notes
  return (test: RecordTest, decodes: boolean): boolean => {
    for (const record of reader.read(frames(), uncounted?.addFault, test)) {
      if (test(record)) return true
      if (decodes) uncounted?.addDecoded(record)
      notes?.masks.addMissed(record)
    }
    uncounted = undefined
    return false
  }
}

/** For an exchange that comes without a search. Only its own frames say how its transactions ended. */
function searchAlone(exchange: Exchange) {
  const reader = new RecordReader({ topics: topicIndexOf(exchange.list) })
  const frames = exchange
    .bytes()
    .map((bytes, side) => toRecordFrame(exchange.list, side === 0 ? firstFrameOf(exchange) : exchange.response, bytes))
  for (const frame of frames) reader.learn(frame)
  return searchRecords(reader, () => frames)
}

function someRecord(exchange: Exchange, test: RecordTest, decodes: boolean): boolean {
  return exchange.record ? test(exchange.record) : (exchange.someRecord ?? searchAlone(exchange))(test, decodes)
}

export const recordsTerm = (test: RecordTest, decodes = false): FilterTerm => ({
  needs: 'bytes',
  matches: (exchange) => someRecord(exchange, test, decodes),
})

export const batchTerm = (matches: (batch: BatchContext) => boolean): FilterTerm =>
  recordsTerm(Object.assign(({ batch }: ListedRecord) => matches(batch), { mayMatchBatch: matches }))

/** The marks of a row that are terms, as bare words and after `is:`. */
export const MARK_TERMS: Readonly<Record<string, () => FilterTerm>> = {
  aborted: () => batchTerm(TRANSACTION_MARKS.aborted),
  committed: () => batchTerm(TRANSACTION_MARKS.committed),
  tombstone: () => recordsTerm(isTombstone),
}

/** The values of `is:` for records. As bare words, `marker` and `open` would change the meaning of a search. */
export const RECORD_STATES: Readonly<Record<string, () => FilterTerm>> = {
  ...MARK_TERMS,
  marker: () => recordsTerm(Object.assign((record: ListedRecord) => isMarker(record), { mayMatchBatch: isControl })),
  open: () => batchTerm(TRANSACTION_MARKS.open),
}

const isControl = (batch: BatchContext): boolean => batch.isControl

/** The group or transactional id in the key of a coordinator's record. */
function groupOf({ key }: ListedRecord): string | undefined {
  if (key?.format !== 'kafka') return undefined
  const { data } = JSON.parse(key.text) as { data: Partial<Record<'group' | 'groupId' | 'transactionalId', string>> }
  return data.group ?? data.groupId ?? data.transactionalId
}

const isCoordinatorTopic = (name: string | null): boolean => COORDINATOR_TOPICS.some((topic) => topic === name)

/** A group that a frame names, or a record of `__consumer_offsets` or another topic of a coordinator. */
export function groupTerm(isWanted: (group: string) => boolean): FilterTerm {
  const mayMatchBatch = ({ topic }: BatchContext): boolean => isCoordinatorTopic(topic)
  const inRecord = (record: ListedRecord): boolean => {
    const group = mayMatchBatch(record.batch) ? groupOf(record) : undefined
    return group !== undefined && isWanted(group)
  }
  const test = Object.assign(inRecord, { mayMatchBatch })
  return {
    needs: 'bytes',
    matches: (exchange) => {
      const facts = exchange.facts()
      if (facts.some(({ groups }) => groups.some(isWanted))) return true
      const index = topicIndexOf(exchange.list)
      const mayHaveKeys = (one: FrameFacts): boolean =>
        countDeclared(one) > 0 && index.resolve(one.topics).some(isCoordinatorTopic)
      return facts.some(mayHaveKeys) && someRecord(exchange, test, false)
    },
  }
}

/** In the decoded text or in the bytes; `0x` starts hex. */
function partContains(part: RecordPart, text: string): RecordTest {
  const hasText = createByteSearch(utf8Encode(text))
  const hex = /^0x((?:[\da-f]{2})+)$/i.exec(text)?.[1]
  const binary = hex === undefined ? null : hexDecode(hex)
  const hasBinary = binary ? createByteSearch(binary) : () => false
  const mayMatch: BytesTest = (bytes) => hasText(bytes) || hasBinary(bytes)
  const test = (record: ListedRecord): boolean => {
    const bytes = record.raw[part]
    if (bytes && record.isLiteral(part)) return mayMatch(bytes)
    const decoded = record[part]
    if (!decoded) return false
    if (decoded.format !== 'bytes' && decoded.text.includes(text)) return true
    if (decoded.hasSecrets === true || !bytes) return false
    const isText = decoded.format === 'text' || decoded.format === 'json'
    return (!isText && hasText(bytes)) || hasBinary(bytes)
  }
  return Object.assign(test, { mayMatch })
}

/** `trace` is part of a name or value. `trace=ab` is a whole name, and part of its value. */
function hasHeader(text: string): RecordTest {
  const hasText = createByteSearch(utf8Encode(text))
  const [, name, part = ''] = /^([^=]+)=(.*)$/s.exec(text) ?? []
  const matches = ({ key, value }: RecordHeader): boolean => {
    if (key.includes(text)) return true
    if (value !== null && hasText(value)) return true
    return key === name && (decodeHeaderValue(value, key)?.text ?? 'null').includes(part)
  }
  return (record) => record.searchHeaders().some(matches)
}

/** In the key, the value or a header. */
export function recordContains(text: string): RecordTest {
  const tests = [partContains('key', text), partContains('value', text), hasHeader(text)]
  // `trace=ab` can match a header without being in its bytes.
  const mayMatch = text.includes('=') ? undefined : tests[0]!.mayMatch
  return Object.assign((record: ListedRecord) => tests.some((test) => test(record)), { mayMatch })
}

/** A string in the frames, or in their records after decompression and decoding. */
export function containsTerm(text: string): FilterTerm {
  const hasText = createByteSearch(utf8Encode(text))
  const inRecord = recordContains(text)
  return {
    needs: 'bytes',
    matches: (exchange) => (!exchange.record && exchange.bytes().some(hasText)) || someRecord(exchange, inRecord, true),
  }
}

const NUMBERS = {
  partition: ({ batch }: ListedRecord): Long | null => batch.partition,
  offset: ({ offset }: ListedRecord): Long | null => offset,
}

/** `7`, `>=7`, `7..9`, or several of them with commas. */
function numberTerm(name: keyof typeof NUMBERS, text: string): FilterTerm | string {
  const tests: ((value: Long) => boolean)[] = []
  for (const part of text.split(',')) {
    const [, operator, first, last] = /^([<>]=?|!?=)?(\d+)(?:(?:\.\.|-)(\d*))?$/.exec(part) ?? []
    if (first === undefined || (operator !== undefined && last !== undefined))
      return `${name}: needs a number, a range such as 10..20, or a comparison such as >=10.`
    const [from, to] = [BigInt(first), last ? BigInt(last) : Infinity]
    tests.push((value) =>
      last === undefined ? compare(value, (operator ?? '=') as Operator, from) : value >= from && value <= to,
    )
  }
  return recordsTerm((record) => {
    const value = NUMBERS[name](record)
    return value !== null && tests.some((test) => test(value))
  })
}

/** Beside log segments, an offset is one of the log. A snapshot only numbers its own records. */
function offsetTerm(text: string): FilterTerm | string {
  const term = numberTerm('offset', text)
  if (typeof term === 'string') return term
  const isOutsideLog = (exchange: Exchange): boolean =>
    exchange.list.hasSegments && isInSnapshot(exchange.list, firstFrameOf(exchange))
  return { ...term, matches: (exchange) => !isOutsideLog(exchange) && term.matches(exchange) }
}

/** With `=` the whole decoded text is compared, and `null` means a missing key or value. */
function partTerm(part: RecordPart, text: string, isQuoted: boolean): FilterTerm {
  if (!isQuoted && text === 'null') return recordsTerm((record) => record.raw[part] === null && !record.isUnknown(part))
  const whole = !isQuoted && text.startsWith('=') ? text.slice(1) : undefined
  return recordsTerm(whole === undefined ? partContains(part, text) : (record) => record[part]?.text === whole, true)
}

export const RECORD_KEYS = {
  key: (text: string, isQuoted = false) => partTerm('key', text, isQuoted),
  value: (text: string, isQuoted = false) => partTerm('value', text, isQuoted),
  header: (text: string) => recordsTerm(hasHeader(text)),
  partition: (text: string) => numberTerm('partition', text),
  offset: offsetTerm,
}
