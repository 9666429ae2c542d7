/** Writes the blocks and options of pcapng, in little-endian order. Times are in microseconds since 1970. */
import { concat } from '../../bytes/byte-arrays.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { COMMENT_OPTION, STATISTICS } from './pcapng.ts'

/** A timestamp as its upper and lower 32 bits. */
export const halvesOf = (time: number): number[] => [Math.floor(Math.round(time) / 2 ** 32), Math.round(time)]

export const commentOf = (text: string): Uint8Array => listOfOne(COMMENT_OPTION, utf8Encode(text).subarray(0, 0xffff))

export const statistics = (time: number, options: Uint8Array): Uint8Array =>
  block(STATISTICS, [0, ...halvesOf(time)], options)

export const withOptions = (packetBlock: Uint8Array, options: Uint8Array): Uint8Array =>
  block(6, [], concat([packetBlock.subarray(8, -4), options]))

/** A list of one option or record; an empty one ends it. */
export function listOfOne(type: number, value: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(8 + ((value.length + 3) & ~3))
  new DataView(bytes.buffer).setUint32(0, (value.length << 16) | type, true)
  bytes.set(value, 4)
  return bytes
}

/** A block of any type: numbers, then bytes in a multiple of four. */
export function block(type: number, words: readonly number[], content: Uint8Array): Uint8Array {
  const length = 12 + 4 * words.length + content.length
  const bytes = new Uint8Array(length)
  const view = new DataView(bytes.buffer)
  for (const [i, word] of [type, length, ...words].entries()) view.setUint32(i * 4, word, true)
  bytes.set(content, 8 + 4 * words.length)
  view.setUint32(length - 4, length, true)
  return bytes
}
