/** Bytes and numbers as hexadecimal text, and text as bytes. */
import { utf8Decode, utf8Encode } from './utf8.ts'

const PAIRS = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))
const UNPADDED = PAIRS.map((pair) => pair.replace(/^0+/, ''))

/** A number with at least this many digits: `hexDigits(26)` is `001a`, the form of offsets. */
export function hexDigits(value: number, digits = 4): string {
  // toString(16) is slow, and a tree has an offset on each line.
  if (digits === 4 && value === (value & 0xffffff))
    return UNPADDED[value >> 16]! + PAIRS[(value >> 8) & 0xff]! + PAIRS[value & 0xff]!
  return value.toString(16).padStart(digits, '0')
}

/** Two digits for each byte; with a space as separator: `07 6f 72`. */
export function hexEncode(bytes: Uint8Array, separator = ''): string {
  if (bytes.length > MAX_CONCATENATED_BYTES) return hexEncodeLong(bytes, utf8Encode(separator))
  let text = ''
  for (let i = 0; i < bytes.length; i++) text += (i > 0 ? separator : '') + PAIRS[bytes[i]!]!
  return text
}

/** Above this length, decoding a buffer of digits is faster than concatenating strings. */
const MAX_CONCATENATED_BYTES = 256
const LETTERS = utf8Encode('0123456789abcdef')

function hexEncodeLong(bytes: Uint8Array, separator: Uint8Array): string {
  const letters = new Uint8Array(bytes.length * (2 + separator.length))
  let at = 0
  for (let i = 0; i < bytes.length; i++) {
    letters[at++] = LETTERS[bytes[i]! >> 4]!
    letters[at++] = LETTERS[bytes[i]! & 15]!
    for (let k = 0; k < separator.length; k++) letters[at++] = separator[k]!
  }
  return utf8Decode(letters.subarray(0, at - separator.length))
}

/** The bytes of an even number of hexadecimal digits without separators, or null. */
export function hexDecode(text: string): Uint8Array | null {
  if (text.length % 2 !== 0 || /[^0-9a-f]/i.test(text)) return null
  const bytes = new Uint8Array(text.length / 2)
  for (let i = 0; i < bytes.length; i++) bytes[i] = (digitAt(text, 2 * i) << 4) | digitAt(text, 2 * i + 1)
  return bytes
}

/** The value of a hex digit. The low four bits of the letters a to f are 1 to 6. */
const digitAt = (text: string, at: number): number => {
  const code = text.charCodeAt(at)
  return code > 0x39 ? (code & 15) + 9 : code & 15
}
