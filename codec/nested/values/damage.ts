/**
 * Detects common damage to a key or value whose schema is right: bytes lost in a string conversion, and bytes appended
 * after it.
 */
import { int32At, int64At, isRecentTime } from '../../bytes/numbers.ts'
import { isUtf8 } from '../../bytes/utf8.ts'
import { Tape } from '../../layout/tape.ts'
import { partsAt } from '../protobuf/wire-format.ts'
import type { ValueType } from './types.ts'

/** What follows the data of a value. `replaced` is everything from the first lost byte on. */
export type SuffixKind = 'newline' | 'padding' | 'window' | 'window-sequence' | 'session' | 'replaced'

export interface Suffix {
  readonly kind: SuffixKind
  readonly start: number
}

/** Whether a time can start a Kafka Streams window. Small ones count too: topology tests start their clock at 0. */
const isWindowTime = (ms: number): boolean => isRecentTime(ms) || (ms > 0 && ms < 2 ** 32 && ms % 1000 === 0)

export const MAX_NEWLINE_BYTES = 4

/** The number of bytes of the line breaks at `start`. */
export function countNewlineBytes(bytes: Uint8Array, start: number): number {
  let at = start
  while (at - start < MAX_NEWLINE_BYTES && (bytes[at] === 0x0a || (bytes[at] === 0x0d && bytes[at + 1] === 0x0a))) at++
  return at - start
}

/** Kafka Streams appends times to a key: the window's start, in a changelog with a sequence number, or a session's end and start. */
const WINDOW_SIZES: Readonly<Record<number, SuffixKind>> = { 8: 'window', 12: 'window-sequence', 16: 'session' }

/** What the bytes from `start` on are, if they are one of the usual suffixes. A newline can follow a window. */
export function findSuffix(bytes: Uint8Array, start: number): Suffix | undefined {
  const rest = bytes.length - start
  if (rest === 0) return undefined
  if (countNewlineBytes(bytes, start) === rest) return { kind: 'newline', start }
  const size = rest - (rest % 4)
  const kind = countNewlineBytes(bytes, start + size) === rest - size ? WINDOW_SIZES[size] : undefined
  if (kind && isWindowTime(int64At(bytes, start))) {
    const [end, begin] = [int64At(bytes, start), size === 16 ? int64At(bytes, start + 8) : 0]
    if (size === 16 ? isWindowTime(begin) && begin <= end : size === 8 || int32At(bytes, start + 8) >= 0)
      return { kind, start }
  }
  let at = start
  while (bytes[at] === 0) at++
  return at + countNewlineBytes(bytes, at) === bytes.length ? { kind: 'padding', start } : undefined
}

/** The end of the last complete Protobuf field before `end`. */
export function findFieldsEnd(bytes: Uint8Array, start: number, end: number): number {
  let at = start
  while (at < end) {
    const parts = partsAt(bytes, at, end)
    if ('code' in parts) break
    at = parts.end
  }
  return at
}

/** The offset of the next U+FFFD, or -1. */
function indexOfReplacement(bytes: Uint8Array, from = 0): number {
  let at = bytes.indexOf(0xef, from)
  while (at >= 0 && (bytes[at + 1] !== 0xbf || bytes[at + 2] !== 0xbd)) at = bytes.indexOf(0xef, at + 1)
  return at
}

/**
 * The first replacement character in bytes that went through a string, or -1. Such bytes are valid UTF-8 afterwards, but for
 * a prefix that was added later.
 */
export function findReplacement(bytes: Uint8Array, prefixLength = 0): number {
  const at = indexOfReplacement(bytes)
  if (at < 0) return at
  // The input can end inside a character.
  const end = bytes.length - (bytes.at(-1) === 0xef ? 1 : bytes.at(-2) === 0xef ? 2 : 0)
  return isUtf8(bytes, at < prefixLength ? 0 : prefixLength, end) || isUtf8(bytes, 0, end) ? at : -1
}

const CONTENT_CODES = ['rawText', 'rawBytes', 'string', 'compactString']

/** Whether all replacement characters are inside the strings of a value, where the application may have put them. */
export function areReplacementsContent(bytes: Uint8Array, start: number, type: ValueType): boolean {
  const tape = new Tape(bytes)
  tape.open(tape.use([{ name: '', type: '', region: 'record', role: 'root', code: 'none' }]), start)
  type.addRows(tape, start, bytes.length, 'record')
  // Top-level Avro bytes have no rows.
  if (tape.length === 1) return true
  let at = indexOfReplacement(bytes)
  for (let row = 1; row < tape.length && at >= 0; row++) {
    const { code, role } = tape.shape(row)
    if (role === 'undecoded' || !CONTENT_CODES.includes(code) || tape.subtreeEnd(row) > row + 1) continue
    while (at >= tape.start(row) && at + 3 <= tape.end(row)) at = indexOfReplacement(bytes, at + 3)
  }
  return at < 0
}
