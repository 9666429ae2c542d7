/** The logical types of Avro 1.12, as text. The specification says to ignore unknown and invalid ones. */
import type { Notation, ParsedBytes } from '../../layout/notation.ts'
import { formatGuid, GUID_NOTATION } from '../registry/framing.ts'
import { formatBigDecimal, formatDecimal, parseBigDecimal, parseDecimal } from './decimal.ts'
import type { LogicalType } from './types.ts'

const DAY_SECONDS = 86_400
/** The range of Date, in days around 1970. */
const MAX_DAYS = 1e8
const FRACTION_DIGITS: Readonly<Record<string, number>> = { millis: 3, micros: 6, nanos: 9 }

interface Annotation {
  readonly name: string
  /** The underlying type. */
  readonly kind: string
  readonly size?: number | undefined
  readonly precision?: number | undefined
  readonly scale?: number | undefined
}

export function findLogicalType({ name, kind, size, precision = 0, scale = 0 }: Annotation): LogicalType | undefined {
  const ofBytes = (
    format: (bytes: Uint8Array) => string | undefined,
    notation: Notation,
    label = name,
  ): LogicalType => ({
    name: label,
    notation,
    format: (value) => format(value as Uint8Array),
  })
  if (name === 'decimal' && (kind === 'bytes' || kind === 'fixed') && precision > 0 && scale >= 0 && scale <= precision)
    return ofBytes(
      (bytes) => formatDecimal(bytes, scale),
      { name: 'decimal', parse: (text) => parseDecimal(text, { precision, scale, size }) },
      `decimal(${precision}, ${scale})`,
    )
  if (name === 'big-decimal' && kind === 'bytes')
    return ofBytes(formatBigDecimal, { name: 'decimal', parse: parseBigDecimal })
  if (name === 'uuid' && size === 16) return ofBytes(formatGuid, GUID_NOTATION)
  if (name === 'uuid' && kind === 'string') return { name, format: () => undefined }
  if (name === 'duration' && size === 12) return ofBytes(formatDuration, { name: 'duration', parse: parseDuration })
  if (name === 'date' && kind === 'int') return { name, format: (days) => formatDate(Number(days)) }
  const [, what, unit = ''] = /^(time|timestamp|local-timestamp)-(millis|micros|nanos)$/.exec(name) ?? []
  if (what === undefined || kind !== (name === 'time-millis' ? 'int' : 'long')) return undefined
  return { name, format: createTimeFormat(what, FRACTION_DIGITS[unit]!) }
}

const formatDate = (days: number): string | undefined =>
  Math.abs(days) > MAX_DAYS ? undefined : new Date(days * DAY_SECONDS * 1000).toISOString().slice(0, -14)

const twoDigits = (value: number): string => (value < 10 ? `0${value}` : `${value}`)

/** Fractions have six digits, or nine for nanoseconds. */
function createTimeFormat(what: string, digits: number): LogicalType['format'] {
  const perSecond = 10 ** digits
  const ending = (digits === 3 ? '000' : '') + (what === 'timestamp' ? 'Z' : '')
  // Neighbouring records mostly have the same date, and Date is slow.
  let last = { days: 0, date: formatDate(0) }
  return (value) => {
    const isBig = typeof value === 'bigint'
    const rest = isBig ? Number(value % BigInt(perSecond)) : Number(value) % perSecond
    const seconds =
      (isBig ? Number(value / BigInt(perSecond)) : (Number(value) - rest) / perSecond) - (rest < 0 ? 1 : 0)
    const days = Math.floor(seconds / DAY_SECONDS)
    const ofDay = seconds - days * DAY_SECONDS
    const fraction = String(rest < 0 ? rest + perSecond : rest).padStart(digits, '0')
    const time = `${twoDigits(Math.floor(ofDay / 3600))}:${twoDigits(Math.floor(ofDay / 60) % 60)}:${twoDigits(ofDay % 60)}.${fraction}${ending}`
    if (what === 'time') return days === 0 ? time : undefined
    if (days !== last.days) last = { days, date: formatDate(days) }
    return last.date === undefined ? undefined : `${last.date}T${time}`
  }
}

/** Months, days and milliseconds, as an ISO 8601 duration. */
function formatDuration(bytes: Uint8Array): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  return `P${view.getUint32(0, true)}M${view.getUint32(4, true)}DT${view.getUint32(8, true) / 1000}S`
}

const DURATION = /^P(?=.)(?:(\d+)M)?(?:(\d+)D)?(?:T(\d+)(?:\.(\d{1,3}))?S)?$/i
const MAX_UINT32 = 2 ** 32 - 1

function parseDuration(text: string): ParsedBytes {
  const match = DURATION.exec(text.trim())
  if (!match) return { message: 'a duration is written as P1M2DT3.5S: months, days and seconds' }
  const [, months = '0', days = '0', seconds = '0', fraction = ''] = match
  const parts = [months, days, seconds + fraction.padEnd(3, '0')].map(Number)
  if (parts.some((part) => part > MAX_UINT32))
    return { message: `months, days and milliseconds each hold 0 to ${MAX_UINT32}` }
  const view = new DataView(new ArrayBuffer(12))
  parts.forEach((part, i) => view.setUint32(4 * i, part, true))
  return { value: new Uint8Array(view.buffer) }
}
