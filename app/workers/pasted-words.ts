/**
 * Tells a text's bytes from its words. Bytes are stored. Words can hold a password that nothing recognises, so they are
 * stored only if the user has typed or approved them.
 */
import {
  hexEncode,
  type InputForm,
  isFramed,
  isInputProblem,
  isMeantAsMessage,
  isReadBy,
  overlaps,
  printable,
  type Range,
  showsTextAs,
  utf8Encode,
} from '../../codec/index.ts'
import type { FoundFrame, InputResult } from './paste-types.ts'

const formOf = ({ parsed }: InputResult, { chunk }: FoundFrame): InputForm | undefined =>
  isInputProblem(parsed) ? undefined : (parsed.chunks[chunk]?.form ?? parsed.form)

/** Whether a frame may only be the text's words again: a printed record, a JSON value, a string, plain text, or a guess at bytes. */
function countsAsWords(found: InputResult, frame: FoundFrame): boolean {
  const { printed, sure, spec, isTextGuessed, bytes } = frame
  if (printed) return true
  const isKafka = sure && (isFramed(spec) || spec.format === 'recordset')
  const isText = spec.format === 'reading:text' || printable(bytes, true) !== null
  return (
    !isKafka &&
    !isMeantAsMessage(frame) &&
    (isTextGuessed === true || isText || showsTextAs(formOf(found, frame), 'string', 'plain'))
  )
}

const WORD = /[\p{L}\p{N}_+/]+/gu
const NUMBER = /^[+]?(?:0[xb])?[\da-f]+$/i
/** What tcpdump and Wireshark print around their bytes. Anything else, such as a host's name, is a word. */
const DUMP_WORDS = new Set(
  `IP IP6 Flags P S R U W seq ack win options nop TS val ecr length mss sackOK wscale cksum correct incorrect tos ttl id
  offset flags proto TCP In Out lo eth0 localhost Follow tcp hex raw Filter stream eq Node`.split(/\s+/),
)
const DUMP_SKIPS = new Set(['packet-headers', 'no-payload', 'sent-again', 'column-header', 'stream-header', 'repeat'])
/** A line that tcpdump prints above a packet. Its words are checked like all others. */
const PACKET_LINE = /^\d[\d:.-]* .*\bIP6? |^\s+\S+ > \S+: Flags \[/
/** A dump's column shows no more characters in a row. */
const MAX_COLUMN_LENGTH = 64
const MAX_ROW_LENGTH = 5 * MAX_COLUMN_LENGTH

/** Whether a word repeats bytes of its own row. The row of a packet also has its headers, which are in no frame. */
function isInColumn(word: string, text: string, index: number): boolean {
  const row = text
    .slice(Math.max(0, index - MAX_ROW_LENGTH), index)
    .split('\n')
    .at(-1)!
  return (
    word.length <= MAX_COLUMN_LENGTH &&
    row
      .replaceAll(' ', '')
      .toLowerCase()
      .includes(hexEncode(utf8Encode(word)))
  )
}

/** Whether a part of a text is only hex, base64, numbers or a dump. */
function isOnlyBytes(text: string, found: InputResult, part: Range = { start: 0, end: text.length }): boolean {
  const { parsed, items, frames } = found
  const pasted = text.slice(part.start, part.end)
  if (pasted.search(WORD) < 0) return true
  // Hex that lacks a digit.
  if (isInputProblem(parsed)) return text.match(WORD)!.every((word) => NUMBER.test(word))
  const isInPart = (ranges: readonly Range[]): boolean => overlaps(ranges, part.start, part.end)
  const own = items.filter(({ ranges }) => ranges.length === 0 || isInPart(ranges))
  const ownFrames = own.flatMap(({ index, count }) => frames.slice(index, index + count))
  const isPacketLines = ({ start, end }: Range): boolean =>
    text
      .slice(start, end)
      .trim()
      .split('\n')
      .every((line) => PACKET_LINE.test(line))
  const wordSkips = parsed.skipped.filter(
    (skip) =>
      text.slice(skip.start, skip.end).trim() !== '' &&
      !DUMP_SKIPS.has(skip.why) &&
      !(parsed.capture && isPacketLines(skip)),
  )
  if (isInPart(wordSkips) || own.some(({ kind }) => kind === 'error')) return false
  if (ownFrames.some(({ isWords }) => isWords)) return false
  const hasBase64 = ownFrames.some((frame) => isReadBy(formOf(found, frame), 'base64'))
  const base64 = hasBase64 ? ownFrames.map(({ bytes }) => Math.ceil((4 * bytes.length) / 3)) : []
  let base64Left = base64.reduce((sum, length) => sum + length, 0)
  let characters: string | undefined
  for (const { 0: word, index } of pasted.matchAll(WORD)) {
    if (NUMBER.test(word) && !hasBase64) continue
    if (DUMP_WORDS.has(word) || isInColumn(word, pasted, index)) continue
    base64Left -= word.length
    if (base64Left >= 0) continue
    characters ??= ownFrames.map(({ bytes }) => new TextDecoder('latin1').decode(bytes)).join('')
    if (word.length > MAX_COLUMN_LENGTH || !characters.includes(word)) return false
  }
  return true
}

/** `pasted` is the part of the text that has come from outside the page since it was last read. */
export function markWords(text: string, read: InputResult, pasted?: Range): InputResult {
  const frames = read.frames.map((frame) => (countsAsWords(read, frame) ? { ...frame, isWords: true as const } : frame))
  const found = { ...read, frames }
  const hasWords = !isOnlyBytes(text, found)
  return { ...found, hasWords, hasPastedWords: hasWords && (!pasted || !isOnlyBytes(text, found, pasted)) }
}
