/** The value that an encoder meant when it wrote a wrong length or count. NaN means that the bytes rule the mistake out. */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import { isUtf8 } from '../../bytes/utf8.ts'
import { uvarintBytes } from '../../bytes/varint.ts'
import { LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { isText } from '../score/value-scores.ts'
import { MAX_NEAR_ERROR } from '../weights.ts'
import { type GrammarSlot, isLength } from './grammar.ts'

/** `start` is the offset after the number that was written. */
export type Intended = (written: number, slot: GrammarSlot, bytes: Uint8Array, start: number) => number

/** The written number is too large by `error`. A null stays null. */
export const offBy =
  (error: number): Intended =>
  (written) =>
    written >= 0 && written >= error ? written - error : NaN

/** The same for a string, which must be text. It ends where the text ends, unless the next field can begin with any byte. */
export const textOffBy =
  (error: number): Intended =>
  (written, slot, bytes, start) => {
    const length = written < 0 ? NaN : written - error
    const text = lengthOfText(bytes, start, Math.min(length + 1, MAX_TEXT_BYTES))
    return text === length || (length >= 0 && text > length && mayBeginWithText(slot.next)) ? length : NaN
  }

function mayBeginWithText(slot: GrammarSlot | undefined): boolean {
  if (!slot) return false
  if (slot.kind === 'next-element') return mayBeginWithText(slot.inner[0]) || mayBeginWithText(slot.next)
  if (slot.encoding.width === 0) return mayBeginWithText(slot.next)
  return slot.kind === 'uuid' || (isLength(slot) && slot.encoding.width === 'uvarint')
}

/** Among many values, a null or empty one need not show the mistake. */
export const unlessEmpty =
  (intended: Intended): Intended =>
  (written, slot, bytes, start) => {
    const meant = intended(written, slot, bytes, start)
    return Number.isNaN(meant) && written <= 0 ? written : meant
  }

export const withoutTerminator: Intended = (written) => (written > 0 ? written - 1 : written)

/** All the text that follows, however far that is from the written length. */
export const wholeText: Intended = (written, _, bytes, start) =>
  (written >= 0 && written <= MAX_TEXT_BYTES && lengthOfText(bytes, start, MAX_TEXT_BYTES)) || NaN

/** The lengths that a string can have if only its text was written, longest first. The next field may look like more text. */
export function lengthsOfBareText(slot: GrammarSlot, bytes: Uint8Array, start: number): number[] {
  const longest = lengthOfText(bytes, start, MAX_TEXT_BYTES)
  const count = mayBeginWithText(slot.next) ? longest : Math.min(1, longest)
  const isFirstByteItsLength = (length: number): boolean =>
    slot.encoding.width === 'uvarint' && Math.abs(bytes[start]! - length) <= MAX_NEAR_ERROR
  if (isFirstByteItsLength(longest)) return []
  return Array.from({ length: count }, (_, i) => longest - i).filter((length) => !isFirstByteItsLength(length))
}

export const longestBareText: Intended = (_, slot, bytes, start) => lengthsOfBareText(slot, bytes, start)[0] ?? NaN

/** Whether an array seems to have its int32 count after all: one field too early, or in its place and about right. */
export function seemsCounted(count: number, slot: GrammarSlot, bytes: Uint8Array, start: number): boolean {
  if (slot.encoding.width !== 4) return false
  const [before, here] = [int32At(bytes, start - 4), int32At(bytes, start)]
  return before === count || (here > 0 && Math.abs(here - count) <= MAX_NEAR_ERROR)
}

/** Longer text is not scanned, so that a step of the search stays cheap. */
const MAX_TEXT_BYTES = 1024

function lengthOfText(bytes: Uint8Array, start: number, max: number): number {
  const end = Math.min(bytes.length, start + max)
  let at = start
  while (at < end && isText(bytes[at]!)) at++
  return at - start
}

/** The UTF-8 bytes of so many characters. Java, JavaScript and C# count one of 4 bytes as two; Python counts it as one. */
export const bytesOfCharacters: Intended = (count, _, bytes, start) => {
  if (count <= 0 || count > MAX_TEXT_BYTES) return count
  const text = { start, end: start + lengthOfText(bytes, start, MAX_CHARACTER_BYTES * count) }
  const inUtf16 = endOfCharacters(bytes, text, count, 2)
  if (inUtf16 === start + count) return count
  const inCodePoints = isText(bytes[inUtf16] ?? 0) ? endOfCharacters(bytes, text, count, 1) : -1
  const end = inCodePoints >= 0 ? inCodePoints : inUtf16
  return end >= 0 && isUtf8(bytes, start, end) ? end - start : count
}

const MAX_CHARACTER_BYTES = 4

/** Where so many characters of a text end; -1 if it has fewer. One of 4 bytes counts as `astralUnits`. */
export function endOfCharacters(bytes: Uint8Array, { start, end }: Range, count: number, astralUnits: number): number {
  let at = start
  for (let left = count; left > 0;) {
    if (at >= end) return -1
    const first = bytes[at]!
    // The leading ones of a first byte give the length of its sequence.
    const width = first < 0x80 ? 1 : Math.clz32(~first << 24)
    at += width
    left -= width === MAX_CHARACTER_BYTES ? astralUnits : 1
  }
  return at <= end ? at : -1
}

/**
 * The length of the batches that follow. If the bytes before them already are that length, its first byte was read as
 * part of another field, and the mistake is earlier.
 */
export const wholeBatches: Intended = (_, slot, bytes, start) => {
  const length = lengthOfBatches(bytes, start)
  const compact = uvarintBytes(length + 1)
  const isWritten = slot.encoding.plus === 1 && sameBytes(bytes.subarray(start - compact.length, start), compact)
  return length === 0 || isWritten ? NaN : length
}

/** The smallest message of magic 0, without offset and size. */
const MIN_MESSAGE = 14

/** The total size of the complete batches or messages from `start` on. */
export function lengthOfBatches(bytes: Uint8Array, start: number): number {
  let at = start
  while (at + MAGIC_OFFSET < bytes.length && bytes[at + MAGIC_OFFSET]! <= 2) {
    const length = int32At(bytes, at + 8)
    if (length < MIN_MESSAGE || length > bytes.length - at - LOG_OVERHEAD) break
    at += LOG_OVERHEAD + length
  }
  return at - start
}
