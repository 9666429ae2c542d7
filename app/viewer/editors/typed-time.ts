/** A date or a time of day that is typed into a field whose number is a time. */
import { knownMeaningOf, type Layout, type ValueCode } from '../../../codec/index.ts'
import { type Parsed, parseText } from './parse-text.ts'

/** How a field counts time. */
export interface TimeScale {
  readonly nanosPerUnit: bigint
  /** The time of the value 0, in its units since 1970. */
  readonly zero: bigint
  /** Avro's types that are no instant, and so take no offset from UTC. */
  readonly kind?: 'date' | 'time' | 'local-timestamp'
}

const MILLISECOND = 1_000_000n
const DAY = 86_400_000n * MILLISECOND

const AVRO_UNITS: Readonly<Record<string, bigint>> = { millis: MILLISECOND, micros: 1000n, nanos: 1n }
const AVRO_TIME = /^(?:timestamp|(time|local-timestamp))-(millis|micros|nanos)$/

const TIME_WORDS = /^(batch\.(base|max)Timestamp|message\.timestamp|suffix\.window(Start|End))$/

/** Undefined for a row that holds no time. */
export function findTimeScale(layout: Layout, row: number): TimeScale | undefined {
  const { words = '', type, meaning } = layout.shape(row)
  if (words === 'record.timestampDelta') {
    const outer = layout.origin?.layout ?? layout
    const base = outer.row(layout.path(row).replace(/records\[\d+\]\.\w+$/, 'baseTimestamp'))
    return base < 0 ? undefined : { nanosPerUnit: MILLISECOND, zero: outer.value(base) as bigint }
  }
  if (TIME_WORDS.test(words) || knownMeaningOf(layout, row)?.is === 'timestamp')
    return { nanosPerUnit: MILLISECOND, zero: 0n }
  if (!meaning) return undefined
  if (type === 'date') return { nanosPerUnit: DAY, zero: 0n, kind: 'date' }
  const [, kind, unit] = AVRO_TIME.exec(type) ?? []
  return unit === undefined ? undefined : { nanosPerUnit: AVRO_UNITS[unit]!, zero: 0n, kind: kind as TimeScale['kind'] }
}

/** Whether the text begins as no number does. */
export const looksLikeDate = (text: string): boolean => /^\s*([+-]?\d+[-:/]|now\s*$)/i.test(text)

/** A year before 0 or after 9999 has a sign and six digits. */
const ISO_DATE =
  /^((?:\d{4}|[+-]\d{6})-\d\d-\d\d)(?:[T ](\d\d:\d\d)(:\d\d)?(?:\.(\d{1,9}))?)? ?(?:Z|UTC|([+-]\d\d:\d\d))?$/i
const EPOCH = '1970-01-01'

/** Nanoseconds since 1970; undefined if the text is no date. */
function parseDate(text: string, takesOffset: boolean): bigint | undefined {
  const [, day, minutes = '00:00', seconds = ':00', fraction = '', offset] = ISO_DATE.exec(text) ?? []
  if (day === undefined || (offset !== undefined && !takesOffset)) return undefined
  const time = Date.parse(`${day}T${minutes}${seconds}${offset ?? 'Z'}`)
  // Some engines take 30 February for a day in March.
  if (Number.isNaN(time) || new Date(day).getUTCDate() !== Number(day.slice(-2))) return undefined
  return BigInt(time) * MILLISECOND + BigInt(fraction.padEnd(9, '0'))
}

function parseNanos(text: string, { kind, nanosPerUnit }: TimeScale): bigint | undefined {
  if (/^now$/i.test(text)) {
    const now = BigInt(Date.now()) * MILLISECOND
    return kind === 'time' ? now % DAY : now - (now % nanosPerUnit)
  }
  if (kind !== 'time') return parseDate(text, kind === undefined)
  const nanos = parseDate(`${EPOCH}T${text}`, false)
  return nanos !== undefined && nanos < DAY ? nanos : undefined
}

const EXPECTED_FORMS = {
  instant: 'a date is written as 2026-05-01 or 2026-05-01T12:00:00Z',
  date: 'a date is written as 2026-05-01, without a time',
  time: 'a time is written as 09:30 or 09:30:15.250',
  'local-timestamp': 'a local time is written as 2026-05-01T12:00:00, without an offset',
}

/** The field's number for an ISO 8601 text, which is in UTC unless it has an offset, or for `now`. Never rounds. */
export function parseTime(code: ValueCode, scale: TimeScale, text: string): Parsed {
  const { nanosPerUnit, zero, kind = 'instant' } = scale
  const nanos = parseNanos(text.trim(), scale)
  if (nanos === undefined) return { message: EXPECTED_FORMS[kind] }
  if (nanos % nanosPerUnit === 0n) return parseText(code, String(nanos / nanosPerUnit - zero))
  if (kind === 'date') return { message: EXPECTED_FORMS.date }
  return { message: `the field counts whole ${nanosPerUnit === MILLISECOND ? 'milliseconds' : 'microseconds'}` }
}
