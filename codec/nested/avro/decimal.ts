/** Avro's decimal and big-decimal, to text and back. The unscaled value is big-endian two's complement. */
import { concat } from '../../bytes/byte-arrays.ts'
import { hexDecode, hexEncode } from '../../bytes/hex.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { encodeScalar } from '../../bytes/scalars.ts'
import { unzigzag32, uvarintAt, varintEnd } from '../../bytes/varint.ts'
import type { ParsedBytes } from '../../layout/notation.ts'

/** Converting a number to decimal digits takes quadratic time. */
const MAX_DECIMAL_DIGITS = 2000

export function formatDecimal(bytes: Uint8Array, scale: number): string | undefined {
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
export function formatBigDecimal(bytes: Uint8Array): string | undefined {
  const start = varintEnd(bytes, 0, bytes.length, 5)
  const end = start + unzigzag32(uvarintAt(bytes, 0))
  if (start < 0 || end < start || varintEnd(bytes, end, bytes.length, 5) !== bytes.length) return undefined
  return formatDecimal(bytes.subarray(start, end), unzigzag32(uvarintAt(bytes, end)))
}

interface DecimalType {
  readonly precision: number
  readonly scale: number
  /** Only a fixed has one. */
  readonly size?: number | undefined
}

/** A comma is refused, because it separates thousands for some and the fraction for others. */
const DECIMAL = /^([-+\u2212]?)(?=\.?\d)(\d*)(?:\.(\d*))?$/
const NOT_DECIMAL = { message: 'a decimal is written as 25.50 or -3' }
const TOO_LONG = { message: `a decimal of more than ${MAX_DECIMAL_DIGITS} digits is typed as hex` }

/** Never rounds. */
export function parseDecimal(text: string, { precision, scale, size }: DecimalType): ParsedBytes {
  const [, sign, whole = '', fraction = ''] = DECIMAL.exec(text.trim()) ?? []
  if (sign === undefined) return NOT_DECIMAL
  const hasTooManyDigits = whole.replace(/^0+/, '').length > precision - scale || /[1-9]/.test(fraction.slice(scale))
  if (hasTooManyDigits)
    return { message: `at most ${formatQuantity(precision - scale, 'digit')} before the point, and ${scale} after it` }
  if (whole.length + scale > MAX_DECIMAL_DIGITS) return TOO_LONG
  const value = encodeUnscaled(sign, whole + fraction.slice(0, scale).padEnd(scale, '0'), size)
  return size !== undefined && value.length > size
    ? { message: `too large for ${formatQuantity(size, 'byte')}` }
    : { value }
}

/** The scale is the number of digits after the point. */
export function parseBigDecimal(text: string): ParsedBytes {
  const [, sign, whole = '', fraction = ''] = DECIMAL.exec(text.trim()) ?? []
  if (sign === undefined) return NOT_DECIMAL
  if (whole.length + fraction.length > MAX_DECIMAL_DIGITS) return TOO_LONG
  const unscaled = encodeUnscaled(sign, whole + fraction)
  const length = encodeScalar('varint', unscaled.length, 'length')
  return { value: concat([length, unscaled, encodeScalar('varint', fraction.length, 'scale')]) }
}

function encodeUnscaled(sign: string, digits: string, minSize = 1): Uint8Array {
  const unscaled = sign === '' || sign === '+' ? BigInt(digits) : -BigInt(digits)
  const bitsWithSign = (unscaled < 0n ? ~unscaled : unscaled).toString(2).length + 1
  const size = Math.max(minSize, Math.ceil(bitsWithSign / 8))
  const hex = BigInt.asUintN(8 * size, unscaled).toString(16)
  return hexDecode(hex.padStart(2 * size, '0'))!
}
