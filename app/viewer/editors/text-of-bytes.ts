/** Converts between bytes and typed text, hex or base64. */
import {
  base64Decode,
  base64Encode,
  explainRefusedHex,
  hexEncode,
  parseTypedHex,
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

/** The bytes that `text` describes, or a sentence that says why it does not fit. */
export function bytesOfText(form: BytesForm, text: string): { value: Uint8Array } | { message: string } {
  if (form === 'text') return { value: utf8Encode(text) }
  if (form === 'hex') {
    const value = parseTypedHex(text)
    return value ? { value } : { message: explainRefusedHex(text) }
  }
  const value = base64Decode(text.replace(/\s/g, ''))
  return value ? { value } : { message: 'not base64: groups of four letters of A to Z, a to z, 0 to 9, + and /' }
}
