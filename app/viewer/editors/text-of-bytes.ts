/** Converts between bytes and typed text, hex or base64. */
import {
  base64Decode,
  base64Encode,
  hexDecode,
  hexEncode,
  utf8Decode,
  utf8Encode,
  printable,
} from '../../../codec/index.ts'

export type BytesForm = 'text' | 'hex' | 'base64'
export const BYTES_FORMS: readonly BytesForm[] = ['text', 'hex', 'base64']

/** The form in which bytes are first shown: text if they are printable, hex otherwise. */
export const naturalForm = (bytes: Uint8Array): BytesForm => (printable(bytes) === null ? 'hex' : 'text')

export function textOfBytes(form: BytesForm, bytes: Uint8Array): string {
  switch (form) {
    case 'text':
      return utf8Decode(bytes)
    case 'hex':
      return hexEncode(bytes, ' ')
    case 'base64':
      return base64Encode(bytes)
  }
}

/**
 * Parses hex digits that have only spaces between them; null for any other text. It is a single pass, because a regular
 * expression takes a second for a large pasted value.
 */
function plainHex(text: string): Uint8Array | null {
  const bytes = new Uint8Array(text.length >> 1)
  let digits = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === 0x20) continue
    const letter = code | 0x20
    const digit = code >= 0x30 && code <= 0x39 ? code - 0x30 : letter >= 0x61 && letter <= 0x66 ? letter - 0x57 : -1
    if (digit < 0) return null
    bytes[digits >> 1]! |= digits % 2 === 0 ? digit << 4 : digit
    digits++
  }
  return digits % 2 === 0 ? bytes.slice(0, digits >> 1) : null
}

/** The bytes that `text` describes, or a sentence that says why it does not fit. */
export function bytesOfText(form: BytesForm, text: string): { value: Uint8Array } | { message: string } {
  if (form === 'text') return { value: utf8Encode(text) }
  if (form === 'hex') {
    const plain = plainHex(text)
    if (plain) return { value: plain }
    const digits = text.replace(/0x|[\s:,]/gi, '')
    const value = hexDecode(digits)
    if (value) return { value }
    const half = /^[0-9a-f]*$/i.test(digits)
    return { message: half ? 'half a byte: hex needs two digits per byte' : 'hex has the digits 0 to 9 and a to f' }
  }
  const value = base64Decode(text.replace(/\s/g, ''))
  return value ? { value } : { message: 'not base64: groups of four letters of A to Z, a to z, 0 to 9, + and /' }
}
