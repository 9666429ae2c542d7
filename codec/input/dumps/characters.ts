/** The ASCII column of a dump. It shows where the cells end and which byte order they have. */
import { skipSpace, trimEnd } from '../model/source-text.ts'

/** The marks before and after the characters in some dumps. */
const DELIMITERS: Partial<Record<string, string>> = { '|': '|', '>': '<', '│': '│', '*': '*' }

/** Whether the text from an offset on shows these bytes as characters; a dot or a similar sign can mean any of them. */
export const showsBytes = (text: string, from: number, end: number, bytes: Uint8Array): boolean =>
  countMatchingCharacters(text, from, end, bytes) >= 0

/** Punctuation that may follow the ASCII column when a dump is quoted in other text. */
const CLOSING = '"\'`)]}>;,'
const MAX_CLOSING_MARKS = 3

/** How many bytes the text shows as their own character, or -1 where it shows other bytes. */
export function countMatchingCharacters(text: string, from: number, end: number, bytes: Uint8Array): number {
  const first = skipSpace(text, from, end)
  const last = trimEnd(text, first, end)
  if (first === last || bytes.length === 0) return -1
  // Spaces at the front are bytes too. Only the bytes show which spaces belong to the gap.
  const start = Math.max(from, first - leadingSpaces(bytes))
  const close = DELIMITERS[text[first]!]
  for (let stop = last; stop > first && stop >= last - MAX_CLOSING_MARKS; stop--) {
    const bare = countMatchesFrom(text, start, stop, bytes)
    const isFramed = close !== undefined && stop > first + 1
    const framed = isFramed ? countMatchesFrom(text, first + 1, text[stop - 1] === close ? stop - 1 : stop, bytes) : -1
    const best = Math.max(bare, framed)
    if (best >= 0 || !CLOSING.includes(text[stop - 1]!)) return best
  }
  return -1
}

/** Where the ASCII column of these bytes ends. Other text may follow it on the line. */
export function endOfCharacters(text: string, from: number, end: number, bytes: Uint8Array): number {
  const first = skipSpace(text, from, end)
  const framed = DELIMITERS[text[first]!] === undefined ? 0 : 2
  const start = Math.max(from, first - leadingSpaces(bytes))
  const stop = Math.min(end, (framed > 0 ? first : start) + bytes.length + framed)
  return showsBytes(text, from, stop, bytes) ? stop : first
}

function leadingSpaces(bytes: Uint8Array): number {
  let spaces = 0
  while (spaces < bytes.length && bytes[spaces] === 0x20) spaces++
  return spaces
}

/** Some tools leave a space after the eighth character. */
const countMatchesFrom = (text: string, start: number, stop: number, bytes: Uint8Array): number =>
  Math.max(countMatches(text, start, stop, bytes, -1), countMatches(text, start, stop, bytes, 8))

function countMatches(text: string, start: number, stop: number, bytes: Uint8Array, gapAt: number): number {
  let at = start
  let shownAsThemselves = 0
  for (let i = 0; i < bytes.length; i++) {
    if (i === gapAt && at < stop && text[at++] !== ' ') return -1
    const byte = bytes[i]!
    const printable = byte > 0x20 && byte < 0x7f
    if (at >= stop) {
      // Spaces at the end are often lost when text is pasted.
      if (byte !== 0x20) return -1
    } else {
      const shown = text.charCodeAt(at)
      if (printable && shown !== byte && shown !== 0x2e) return -1
      if (!printable && byte < 0x20 && isLetterOrDigit(shown)) return -1
      if (shown === byte && byte !== 0x20) shownAsThemselves++
    }
    at++
  }
  return at >= stop && stop > start ? shownAsThemselves : -1
}

const isLetterOrDigit = (code: number): boolean =>
  (code >= 0x30 && code <= 0x39) || (code >= 0x41 && code <= 0x5a) || (code >= 0x61 && code <= 0x7a)
