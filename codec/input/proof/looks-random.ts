/** Tells tokens and hashes from what programs serialise, by their bytes alone. */
import { utf8Decode } from '../../bytes/utf8.ts'

/** UTF-8 without control characters, other than those of lines. Random bytes of this length seldom are. */
const TEXT = /^(?:[^\p{Cc}\ufffd]|[\t\n\r]){5,}$/u
// Noise soon has a control character, which spares decoding it.
const isPrintable = (bytes: Uint8Array): boolean => !bytes.some((byte) => byte < 0x09) && TEXT.test(utf8Decode(bytes))

/** One word in the alphabets of hex, base64 and JWTs, of at least 128 bits. */
const LONG_WORD = /^[\w+/.-]{22,}={0,2}$/
/** In base64, about two of three neighbours differ in case or kind. In a name, one pair for each word does. */
const MIN_SHARE_OF_CHANGES = 0.4

/** Whether a text is a token or a hash itself, as in `b'9f86d081...'`. */
function isEncodedWord(text: string): boolean {
  if (!LONG_WORD.test(text)) return false
  const changes = text.match(/[a-z]+|[A-Z](?![a-z]{2})[A-Z]*|\d+/g)?.length ?? 0
  return /^(?=.*[a-f])[\da-f]+$/i.test(text) || changes >= MIN_SHARE_OF_CHANGES * text.length
}

export function isText(bytes: Uint8Array): boolean {
  return isPrintable(bytes) && !isEncodedWord(utf8Decode(bytes))
}

/** Padding or a timestamp gives a token one run of zeros. */
const MIN_ZERO_RUNS = 3
const MIN_SHARE_OF_ZEROS = 1 / 8

/** A body or an assignment has no header that would prove it, but its integers leave zeros. Random bytes have few. */
export function hasSmallIntegers(bytes: Uint8Array): boolean {
  const zeros = bytes.filter((byte) => byte === 0).length
  const runs = bytes.filter((byte, at) => byte === 0 && bytes[at - 1] !== 0).length
  return runs >= MIN_ZERO_RUNS && zeros >= MIN_SHARE_OF_ZEROS * bytes.length
}

/** Roughly, in bits: how much likelier a byte is in Avro or Protobuf than in noise. Lengths and small numbers are below 0x20. */
function weigh(byte: number): number {
  if (byte === 0) return 3
  if (byte >= 0x80) return -2
  const isInName = (byte >= 0x61 && byte <= 0x7a) || (byte >= 0x30 && byte <= 0x39)
  return isInName ? 1.7 : byte < 0x20 ? 0.8 : -0.3
}

/** Noise reaches this by chance about once in a million times. Few bytes cannot, so half a bit for each is enough. */
const SURE_BITS = 20

/** Whether binary data has more names and small numbers than noise has. */
export function looksSerialised(bytes: Uint8Array): boolean {
  if (isPrintable(bytes)) return false
  const bits = bytes.reduce((sum, byte) => sum + weigh(byte), 0)
  return bits >= Math.min(SURE_BITS, bytes.length / 2)
}
