/** Files and streams are text or binary data; text has the encodings that editors and shells write. */
import { expect, it } from 'vitest'
import { textInBytes } from './text-in-bytes.ts'

const utf16 = (text: string, little: boolean): Uint8Array =>
  Uint8Array.from(
    [0xfeff, ...Array.from(text, (char) => char.charCodeAt(0))].flatMap((code) => {
      const bytes = [code >> 8, code & 0xff]
      return little ? bytes.reverse() : bytes
    }),
  )
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)

it.each([
  ['UTF-8', utf8('é 00\t15\r\n')],
  ['UTF-16, as Windows shells write it', utf16('é 00\t15\r\n', true)],
  ['UTF-16 with the other order of bytes', utf16('é 00\t15\r\n', false)],
])('text is found in %s', (_, bytes) => {
  expect(textInBytes(bytes)).toBe('é 00\t15\r\n')
})

it('text may have the colours of a terminal', () => {
  expect(textInBytes(utf8('\u001b[32m00 15\u001b[0m'))).toBe('\u001b[32m00 15\u001b[0m')
})

it.each([
  ['control characters', Uint8Array.of(0x30, 0, 0x31), '0\u00001'],
  ['bytes that are not UTF-8', Uint8Array.of(0x30, 0xff, 0x31), '0\ufffd1'],
])('%s are in binary data, unless it is known to be text', (_, bytes, text) => {
  expect(textInBytes(bytes)).toBeUndefined()
  expect(textInBytes(bytes, true)).toBe(text)
})
