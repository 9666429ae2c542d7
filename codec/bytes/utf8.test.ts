/** `isUtf8` against Node's own check, and `utf8At` against TextDecoder. */
import { isUtf8 as nodeIsUtf8 } from 'node:buffer'
import { expect, it } from 'vitest'
import { isUtf8, utf8At, utf8Decode } from './utf8.ts'

it('agrees with Node at every boundary of the encoding', () => {
  const edges = [0x41, 0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc1, 0xc2, 0xdf, 0xe0, 0xed, 0xef, 0xf0, 0xf4, 0xf5]
  const extend = (lists: number[][]): number[][] => lists.flatMap((list) => edges.map((byte) => [...list, byte]))
  const wrong = extend(extend(extend(extend([[]]))))
    .map((list) => Uint8Array.from(list))
    .filter((bytes) => [3, 4].some((end) => isUtf8(bytes, 0, end) !== nodeIsUtf8(bytes.subarray(0, end))))
  expect(wrong).toEqual([])
})

it('decodes a range as TextDecoder does, at every length and with any byte in any position', () => {
  const ascii = Uint8Array.from({ length: 64 }, (_, i) => 0x30 + i)
  const wrong: Uint8Array[] = []
  for (let end = 2; end < ascii.length; end++)
    for (let at = 1; at <= end; at++)
      for (const byte of [0, 0x7f, 0x80, 0xc3, 0xff]) {
        const bytes = ascii.with(at, byte)
        if (utf8At(bytes, 2, end) !== utf8Decode(bytes.subarray(2, end))) wrong.push(bytes.subarray(2, end))
      }
  expect(wrong).toEqual([])
})
