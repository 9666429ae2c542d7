/** Reads JSON without loss: whole numbers beyond 2^53 become bigint. Brokers write them as plain numbers. */
import { EncodeError } from '../bytes/encode-error.ts'
import { findJsonError } from './json-error.ts'

/** More digits than any field can hold. JSON.parse handles longer exponents and returns infinity. */
const MAX_DIGITS = 400

/** Strings, even an unterminated one, and numbers. */
const TOKENS = /"[^"\\]*(?:\\[^][^"\\]*)*"?|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g

// Private-use characters mark text that replaces a long number for JSON.parse, and text that already looks marked.
const NUMBER_MARK = '\uf8ff'
const STRING_MARK = '\uf8fe'
const LOOKS_MARKED = /^"(?:[\uf8fe\uf8ff]|\\uf8f[ef])/i

/**
 * Like JSON.parse, but with bigint for whole numbers that a double cannot hold exactly. Throws EncodeError, with `path`,
 * if the text is not JSON. It counts lines from `firstLine`.
 */
export function parseExactJson(text: string, path = '', firstLine = 1): unknown {
  try {
    return parse(text)
  } catch (error) {
    const found = findJsonError(text, { disallowComments: true })
    if (!found) throw error
    const { line, column, cause, advice } = found
    throw new EncodeError(
      path,
      'valid JSON',
      `an error at line ${firstLine + line - 1}, column ${column}: ${cause}${advice}`,
    )
  }
}

function parse(text: string): unknown {
  const quoted = text.replace(TOKENS, (token) => {
    if (token.startsWith('"')) return LOOKS_MARKED.test(token) ? `"${STRING_MARK}${token.slice(1)}` : token
    const whole = wholeNumber(token)
    if (whole === null || Number.isSafeInteger(Number(whole))) return token
    return `"${NUMBER_MARK}${whole.toString()}"`
  })
  if (quoted === text) return JSON.parse(text)
  return JSON.parse(quoted, (_, value: unknown) => {
    if (typeof value !== 'string') return value
    if (value.startsWith(NUMBER_MARK)) return BigInt(value.slice(1))
    return value.startsWith(STRING_MARK) ? value.slice(1) : value
  })
}

/** The exact value of a JSON number if it is whole, otherwise null. */
function wholeNumber(literal: string): bigint | null {
  const parts = /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/.exec(literal)
  if (!parts) return null
  const [, sign = '', units = '', decimals = '', exponent = '0'] = parts
  if (units.length > 1 && units.startsWith('0')) return null
  const shift = Number(exponent) - decimals.length
  if (Math.abs(shift) > MAX_DIGITS || literal.length > MAX_DIGITS) return null
  const digits = units + decimals
  if (shift >= 0) return BigInt(`${sign}${digits}${'0'.repeat(shift)}`)
  const integerDigits = digits.slice(0, shift)
  if (/[^0]/.test(digits.slice(shift))) return null
  return BigInt(`${sign}${integerDigits === '' ? '0' : integerDigits}`)
}
