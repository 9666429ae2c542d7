/** The logical types of Avro 1.12, as text. The specification says to ignore unknown and invalid ones. */
import { hexEncode } from '../../bytes/hex.ts'
import { unzigzag32, uvarintAt, varintEnd } from '../../bytes/varint.ts'
import { formatGuid } from '../registry/framing.ts'
import type { LogicalType } from './types.ts'

/** Converting a number to decimal digits takes quadratic time. */
const MAX_DECIMAL_DIGITS = 2000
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
  const ofBytes = (format: (bytes: Uint8Array) => string | undefined, label = name): LogicalType => ({
    name: label,
    format: (value) => format(value as Uint8Array),
  })
  if (name === 'decimal' && (kind === 'bytes' || kind === 'fixed') && precision > 0 && scale >= 0 && scale <= precision)
    return ofBytes((bytes) => formatDecimal(bytes, scale), `decimal(${precision}, ${scale})`)
  if (name === 'big-decimal' && kind === 'bytes') return ofBytes(formatBigDecimal)
  if (name === 'uuid' && size === 16) return ofBytes(formatGuid)
  if (name === 'uuid' && kind === 'string') return { name, format: () => undefined }
  if (name === 'duration' && size === 12) return ofBytes(formatDuration)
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

/** The unscaled value is big-endian two's complement. */
function formatDecimal(bytes: Uint8Array, scale: number): string | undefined {
  if (bytes.length === 0 || Math.max(2 * bytes.length, Math.abs(scale)) > MAX_DECIMAL_DIGITS) return undefined
  const unscaled =
    bytes.length <= 6
      ? bytes.reduce((sum, byte) => sum * 256 + byte, bytes[0]! < 0x80 ? 0 : -1)
      : BigInt.asIntN(8 * bytes.length, BigInt(`0x${hexEncode(bytes)}`))
  if (scale <= 0) return String(unscaled) + '0'.repeat(-scale)
  const digits = String(unscaled < 0 ? -unscaled : unscaled).padStart(scale + 1, '0')
  return `${unscaled < 0 ? '-' : ''}${digits.slice(0, -scale)}.${digits.slice(-scale)}`
}

/** The content is Avro again: the unscaled value as bytes, then the scale as an int. */
function formatBigDecimal(bytes: Uint8Array): string | undefined {
  const start = varintEnd(bytes, 0, bytes.length, 5)
  const end = start + unzigzag32(uvarintAt(bytes, 0))
  if (start < 0 || end < start || varintEnd(bytes, end, bytes.length, 5) !== bytes.length) return undefined
  return formatDecimal(bytes.subarray(start, end), unzigzag32(uvarintAt(bytes, end)))
}

/** Months, days and milliseconds, as an ISO 8601 duration. */
function formatDuration(bytes: Uint8Array): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  return `P${view.getUint32(0, true)}M${view.getUint32(4, true)}DT${view.getUint32(8, true) / 1000}S`
}
