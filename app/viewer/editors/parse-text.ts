/** Converts typed text to a value of a type, or gives the sentence that says why it does not fit. */
import { base64UrlEncode, parseTypedHex, type Value, type ValueCode } from '../../../codec/index.ts'

export type Parsed = { readonly value: Value; readonly message?: undefined } | { readonly message: string }

/** The ranges of the integer types. Tag numbers and lengths are uvarint. */
const RANGES: Partial<Record<ValueCode, readonly [name: string, lowest: bigint, highest: bigint]>> = {
  int8: ['int8', -(2n ** 7n), 2n ** 7n - 1n],
  int16: ['int16', -(2n ** 15n), 2n ** 15n - 1n],
  uint16: ['uint16', 0n, 2n ** 16n - 1n],
  int32: ['int32', -(2n ** 31n), 2n ** 31n - 1n],
  uint32: ['uint32', 0n, 2n ** 32n - 1n],
  int64: ['int64', -(2n ** 63n), 2n ** 63n - 1n],
  uvarint: ['unsigned varint', 0n, 2n ** 32n - 1n],
  varint: ['varint', -(2n ** 31n), 2n ** 31n - 1n],
  varlong: ['varlong', -(2n ** 63n), 2n ** 63n - 1n],
  uvarlong: ['unsigned varint', 0n, 2n ** 64n - 1n],
  signedVarlong: ['varint', -(2n ** 63n), 2n ** 63n - 1n],
  fixed32: ['fixed32', 0n, 2n ** 32n - 1n],
  sfixed32: ['sfixed32', -(2n ** 31n), 2n ** 31n - 1n],
  fixed64: ['fixed64', 0n, 2n ** 64n - 1n],
  sfixed64: ['sfixed64', -(2n ** 63n), 2n ** 63n - 1n],
}

/** The types whose values are bigint. */
const BIGINT_CODES = new Set<ValueCode>(['int64', 'varlong', 'uvarlong', 'signedVarlong', 'fixed64', 'sfixed64'])

export const isFloating = (code: ValueCode): boolean => code === 'float' || code === 'double' || code === 'float64'

export const isNumeric = (code: ValueCode): boolean => code in RANGES || isFloating(code)

/** Parses `text` for a row of type `code`. Integers may be hex with 0x; those of 64 bits are bigint. */
export function parseText(code: ValueCode, text: string): Parsed {
  const range = RANGES[code]
  if (range !== undefined) return parseInteger(range, text, BIGINT_CODES.has(code))
  if (isFloating(code)) return parseFloating(code, text)
  switch (code) {
    case 'bool':
      return /^(true|1)$/i.test(text)
        ? { value: true }
        : /^(false|0)$/i.test(text)
          ? { value: false }
          : { message: 'true or false' }
    case 'uuid':
      return parseUuid(text)
    default:
      return { value: text }
  }
}

function parseInteger([name, lowest, highest]: readonly [string, bigint, bigint], text: string, big: boolean): Parsed {
  const holds = `${name} holds ${withMinus(lowest)} to ${withMinus(highest)}`
  const match = /^([-+\u2212]?)(0x[0-9a-f_]+|[0-9_]+)$/i.exec(text.trim())
  if (match === null)
    return { message: text.trim() === '' ? `a number is needed: ${holds}` : `not an integer: ${holds}` }
  const digits = match[2]!.replaceAll('_', '')
  if (digits === '' || /^0x$/i.test(digits)) return { message: `not an integer: ${holds}` }
  const size = BigInt(digits)
  const value = match[1] === '-' || match[1] === '\u2212' ? -size : size
  if (value < lowest || value > highest) return { message: holds }
  return { value: big ? value : Number(value) }
}

function parseFloating(code: ValueCode, text: string): Parsed {
  const trimmed = text.trim().replace('\u2212', '-')
  if (/^[-+]?inf(inity)?$/i.test(trimmed)) return { value: trimmed.startsWith('-') ? -Infinity : Infinity }
  if (/^nan$/i.test(trimmed)) return { value: NaN }
  const value = Number(trimmed)
  if (trimmed === '' || Number.isNaN(value)) return { message: 'a number is needed, such as 0.5, 1e-3 or NaN' }
  const [stored, largest] = code === 'float' ? [Math.fround(value), '3.4e38'] : [value, '1.79e308']
  return Number.isFinite(stored) ? { value: stored } : { message: `${code} holds \u2212${largest} to ${largest}` }
}

/** Kafka writes a uuid as 22 letters of URL-safe base64; the dashed form and 32 hexadecimal digits mean the same bytes. */
function parseUuid(text: string): Parsed {
  const trimmed = text.trim().replace(/={1,2}$/, '')
  const bytes = parseTypedHex(trimmed.replaceAll('-', ' '))
  if (bytes?.length === 16) return { value: base64UrlEncode(bytes) }
  const base64 = trimmed.replaceAll('+', '-').replaceAll('/', '_')
  if (/^[\w-]{21}[AQgw]$/.test(base64)) return { value: base64 }
  return { message: 'a uuid is 22 characters of base64 or 32 hexadecimal digits' }
}

const withMinus = (value: bigint): string => String(value).replace('-', '\u2212')
