/** Removes the log prefix (time, level, logger) from each line, so that its digits are not read as bytes. */
import { applyTextChanges, type ChangedText, type TextChange } from './changed-text.ts'
import { skipSpace, type SourceText, trimEnd } from './source-text.ts'

/** A date, a time, or both. */
const TIME =
  /^[["'(]?(?:\d{4}[-/.]\d\d[-/.]\d\d(?:[T ,_]{1,2}\d\d:\d\d(?::\d\d)?(?:[.,:]\d{1,9})?(?: ?(?:Z|UTC|[+-]\d\d:?\d\d))?)?|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:[.,]\d{1,9})?|[012]\d:[0-5]\d:[0-5]\d(?:[.,]\d{1,9})?)(?![\w:])[\])"',;:|]{0,3}(?=\s)/
const MAX_TIME_LENGTH = 60
/** tcpdump's line about a packet. It ends in a length, not in bytes, and its time is needed. */
const PACKET_SUMMARY = /\b(?:IP6?|IPv[46]|ARP|MPLS)\b.* (?:length|tcp):? \d+$/

const HEX = /^(?:0x)?(?:[\da-f]{2})+$/i
const BASE64 = /^[\w+/-]{2,}={0,2}$/
/** In a dump, the word before the bytes is an address. */
const ADDRESS = /^(?:0x)?[\da-f]{4,16}:?$/i
/** Wrapped bytes fill their lines. A shorter word could be any word. */
const MIN_WRAP_WIDTH = 16
const MIN_HEX_DIGITS = 8
const STARTS_WITH_DIGITS = /^(?:0x)?(?:[\da-f]{2})+(?!\w)/i
const MAX_LINE_LENGTH = 4000

interface Line {
  readonly start: number
  /** Where the timestamp ends; equal to `start` for a line without one. */
  readonly timeEnd: number
  /** Where the bytes begin that are the rest of the line. */
  readonly bytesStart: number
  /** The prefix with every number replaced by 0, for comparing lines. */
  readonly shape: string
  readonly width: number
  readonly isHex: boolean
}

/** Removes the prefixes; undefined if no line has one. */
export function withoutLogPrefixes(source: SourceText): ChangedText | undefined {
  const lines: Line[] = []
  for (let line = 0; line < source.lineCount; line++) {
    const found = lineOf(source, line)
    if (found) lines.push(found)
  }
  const timed = lines.filter(({ start, timeEnd }) => timeEnd > start)
  const hex = timed.filter(({ isHex }) => isHex)
  const isCertain = hex.reduce((sum, { width }) => sum + width, 0) >= MIN_HEX_DIGITS
  const chosen = isCertain ? hex : linesOfOneWidth(timed.length > 0 ? timed : lines)
  const [first] = chosen
  if (!first) return undefined
  // A prefix that varies between lines may say who sent the bytes, so then only the time is removed.
  const same = chosen.length > 1 && chosen.every(({ shape }) => shape === first.shape)
  const removed = chosen.map(({ start, timeEnd, bytesStart }): TextChange => {
    return { start, end: same ? bytesStart : timeEnd, by: '' }
  })
  return { ...applyTextChanges(source.text, removed), removed }
}

/** Lines of the same length, and then one that is shorter. */
function linesOfOneWidth(lines: readonly Line[]): readonly Line[] {
  const from = lines.findIndex(({ width }) => width >= MIN_WRAP_WIDTH)
  const first = lines[from]
  if (!first) return []
  let to = from
  while (lines[to]?.width === first.width && lines[to]?.shape === first.shape) to++
  const last = lines[to]
  if (last && last.width < first.width && last.shape === first.shape) to++
  return to - from > 1 ? lines.slice(from, to) : []
}

function lineOf(source: SourceText, line: number): Line | undefined {
  const { text } = source
  const end = trimEnd(text, source.lineStart(line), source.lineEnd(line))
  const start = skipSpace(text, source.lineStart(line), end)
  if (end - start > MAX_LINE_LENGTH) return undefined
  const head = text.slice(start, Math.min(end, start + MAX_TIME_LENGTH))
  const time = TIME.exec(head)
  // Most texts are dumps or only bytes.
  if (!time && STARTS_WITH_DIGITS.test(head)) return undefined
  if (time && PACKET_SUMMARY.test(text.slice(start, end))) return undefined
  const timeEnd = start + (time?.[0].length ?? 0)
  const words = Array.from(text.slice(timeEnd, end).matchAll(/\S+/g))
  const last = words.at(-1)
  if (!last) return undefined
  let first = words.length - 1
  const isHex = HEX.test(last[0])
  // All words of the bytes have the same length; the last may be shorter.
  const before = words.at(-2)?.[0] ?? ''
  const width = HEX.test(before) ? Math.max(last[0].length, before.length) : last[0].length
  while (isHex && first > 0 && HEX.test(words[first - 1]![0]) && words[first - 1]![0].length === width) first--
  const bytesStart = timeEnd + words[first]!.index
  if (!(isHex || BASE64.test(last[0])) || ADDRESS.test(words[first - 1]?.[0] ?? '')) return undefined
  // Without a time, only words that no dump has show that these are rows of a log.
  if (!time && (first === 0 || words.slice(0, first).some(([word]) => ADDRESS.test(word)))) return undefined
  return {
    start,
    timeEnd,
    bytesStart,
    shape: text.slice(start, bytesStart).replace(/\d+/g, '0'),
    width: end - bytesStart,
    isHex,
  }
}
