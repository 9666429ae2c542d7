/** A date that is typed into a field whose number is a time. */
import { knownMeaningOf, type Layout, type ValueCode } from '../../../codec/index.ts'
import { type Parsed, parseText } from './parse-text.ts'

/** How a field counts time. */
export interface TimeScale {
  readonly nanosPerUnit: bigint
  /** The time of the value 0, in its units since 1970. */
  readonly zero: bigint
}

const MILLISECOND = 1_000_000n

/** Avro's logical types, by the end of their name. */
const AVRO_UNITS: Readonly<Record<string, bigint>> = {
  'timestamp-millis': MILLISECOND,
  'timestamp-micros': 1000n,
  'timestamp-nanos': 1n,
  date: 86_400_000n * MILLISECOND,
}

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
  const unit = meaning && Object.entries(AVRO_UNITS).find(([name]) => type.includes(name))
  return unit && { nanosPerUnit: unit[1], zero: 0n }
}

/** Whether the text begins as no number does. */
export const looksLikeDate = (text: string): boolean => /^\s*(\d{4}-|now\s*$)/i.test(text)

const ISO_DATE = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(:\d\d)?(?:\.(\d{1,9}))?)? ?(?:Z|UTC|([+-]\d\d:\d\d))?$/i

/** Nanoseconds since 1970; undefined if the text is no date. */
function parseDate(text: string): bigint | undefined {
  if (/^now$/i.test(text)) return BigInt(Date.now()) * MILLISECOND
  const [, day, minutes = '00:00', seconds = ':00', fraction = '', zone = 'Z'] = ISO_DATE.exec(text) ?? []
  const time = Date.parse(`${day}T${minutes}${seconds}${zone}`)
  // Some engines take 30 February for a day in March.
  if (day === undefined || Number.isNaN(time) || !new Date(day).toISOString().startsWith(day)) return undefined
  return BigInt(time) * MILLISECOND + BigInt(fraction.padEnd(9, '0'))
}

/** The field's number for an ISO 8601 date, which is in UTC unless it has an offset, or for `now`. */
export function parseTime(code: ValueCode, { nanosPerUnit, zero }: TimeScale, text: string): Parsed {
  const nanos = parseDate(text.trim())
  if (nanos === undefined) return { message: 'a date is written as 2026-05-01 or 2026-05-01T12:00:00Z' }
  return parseText(code, String(nanos / nanosPerUnit - zero))
}
