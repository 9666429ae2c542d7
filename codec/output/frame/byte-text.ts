/** Bytes as text that other programs read: hexadecimal, base64, a literal of a language, or a command of a shell. */
import { base64Encode, base64UrlEncode } from '../../bytes/base64.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { LITERAL_LANGUAGES, sourceLiteral } from './source-literal.ts'

export const BYTE_FORMS = ['hex', 'base64', 'base64url', 'printf', ...LITERAL_LANGUAGES] as const
export type ByteForm = (typeof BYTE_FORMS)[number]

/** `name` names the constant in a literal; it is converted to the language's style. */
export function bytesToText(bytes: Uint8Array, form: ByteForm, name?: string): string {
  switch (form) {
    case 'hex':
      return hexEncode(bytes)
    case 'base64':
      return base64Encode(bytes)
    case 'base64url':
      return base64UrlEncode(bytes)
    case 'printf':
      return `printf '${Array.from(bytes, shellByte).join('')}' | nc -w 3 localhost 9092 | xxd`
    default:
      return sourceLiteral(bytes, form, name)
  }
}

/**
 * POSIX knows only octal escapes in the format of printf. Letters and digits can be as they are: an escape has three digits at
 * most. A hyphen at the beginning would be an option.
 */
function shellByte(byte: number, index: number): string {
  const letter = String.fromCharCode(byte)
  return (index === 0 ? /[\w.:/]/ : /[\w.:/-]/).test(letter) ? letter : `\\${byte.toString(8).padStart(3, '0')}`
}
