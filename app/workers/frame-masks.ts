/** Where a frame's secrets are in the text that it was read from. Where that is not known, its whole text is masked. */
import {
  base64Encode,
  findSecrets,
  hexDigits,
  hexEncode,
  type InputChunk,
  isBroken,
  itemAt,
  locateFrame,
  openValues,
  type ParsedInput,
  type Range,
  showsTextAs,
  type SourceText,
  utf8Decode,
} from '../../codec/index.ts'
import { decodeFound } from './known-frames.ts'
import type { FoundFrame, TextMask } from './paste-types.ts'

/** One way to read a text. */
export interface TextReading {
  readonly parsed: Omit<ParsedInput, 'chunks'> & { readonly chunks: readonly Omit<InputChunk, 'bytes'>[] }
  readonly frames: readonly FoundFrame[]
  /** Whether the text had to be repaired for it, so that its frames can go on where their bytes end. */
  readonly isRepaired?: boolean
}

export interface FrameMasks {
  readonly masks: readonly TextMask[]
  readonly secrets: readonly Uint8Array[]
}

/** A shorter secret can occur in its frame's text by chance. */
const MIN_TELLING_BYTES = 4

export function maskFrame(source: SourceText, reading: TextReading, frame: FoundFrame): FrameMasks {
  const { parsed } = reading
  const { bytes, printed, withRest } = frame
  const ranges = findSecrets(openValues(decodeFound(frame), { printed }))
  const secrets = [...ranges.map(({ start, end }) => bytes.subarray(start, end)), ...listSecretParts(frame)]
  const [place = { start: 0, end: source.text.length }] = locateFrame(frame, parsed, source)
  const chunk = parsed.chunks[frame.chunk]
  const hasColumn = showsTextAs(chunk?.form ?? parsed.form, 'column')
  const masks: TextMask[] = []
  if (chunk?.spans && !printed) {
    // Nothing decodes the bytes after a gap.
    const rest = { start: bytes.length, end: withRest?.bytes.length ?? 0 }
    masks.push(
      ...maskSpans(source, chunk.spans, listChunkBytes(reading, frame), frame.start, [...ranges, rest], hasColumn),
    )
  } else {
    const extent = itemAt(parsed, frame.chunk)?.range ?? place
    const found = hasColumn || withRest ? [[]] : secrets.map((secret) => findWritten(source.text, extent, secret))
    const whole = hasColumn ? { ...place, end: endOfLine(source, place.end) } : place
    masks.push(...(found.some(({ length }) => length === 0) ? [whole] : found.flat()))
  }
  const mayGoOn = (reading.isRepaired === true || isBroken(frame.worst)) && !printed
  const endsInSecret = (ranges.at(-1)?.end ?? Infinity) >= bytes.length
  if (mayGoOn && endsInSecret) masks.push(...maskRemainder(source, reading, frame, place.end))
  const secrecy = frame.isUnvetted === true ? 'unvetted' : 'secret'
  return { masks: masks.map((mask) => ({ ...mask, secrecy })), secrets }
}

/** The secrets of a printed record that are in no frame. */
function listSecretParts({ printed }: FoundFrame): Uint8Array[] {
  const { key, headers = [], masked } = printed?.record ?? {}
  if (!masked) return []
  const ofHeaders = headers.filter((header, i) => header.value !== masked.headers[i]?.value).map(({ value }) => value)
  return [key === masked.key ? null : key, ...ofHeaders].flatMap((part) => part ?? [])
}

const endOfLine = (source: SourceText, at: number): number => source.lineEnd(source.lineAt(at))

/** The bytes of a frame's chunk, as far as frames have them. */
function listChunkBytes({ frames }: TextReading, { chunk }: FoundFrame): (index: number) => number | undefined {
  const own = frames.filter((frame) => frame.chunk === chunk)
  return (index) => {
    const frame = own.findLast(({ start }) => start <= index)
    return frame && (frame.withRest ?? frame).bytes[index - frame.start]
  }
}

/** The digits of some bytes, and their characters in a dump's column. `first` is the frame's start in its chunk. */
function maskSpans(
  source: SourceText,
  spans: readonly number[],
  byteAt: (index: number) => number | undefined,
  first: number,
  secrets: readonly Range[],
  hasColumn: boolean,
): TextMask[] {
  const masks: TextMask[] = []
  const indexes = new Set<number>()
  for (const { start, end } of secrets) for (let at = first + start; at < first + end; at++) indexes.add(at)
  const lineOf = (index: number): number => source.lineAt(spans[2 * index]!)
  const isOnLine = (index: number, line: number): boolean =>
    index >= 0 && 2 * index < spans.length && lineOf(index) === line
  let lastLine = -1
  for (const index of indexes) {
    const [start = 0, end = 0] = [spans[2 * index], spans[2 * index + 1]]
    if (start === end) continue
    masks.push(maskByte(source.text, { start, end }, byteAt(index)))
    const line = lineOf(index)
    if (line === lastLine) continue
    lastLine = line
    let from = index
    while (isOnLine(from - 1, line)) from--
    const row: Cell[] = []
    let rowEnd = 0
    for (let at = from; isOnLine(at, line); at++) {
      if (spans[2 * at] !== spans[2 * at + 1]) row.push({ byte: byteAt(at), isSecret: indexes.has(at) })
      rowEnd = Math.max(rowEnd, spans[2 * at + 1]!)
    }
    masks.push(...maskColumn(source.text, { start: rowEnd, end: source.lineEnd(line) }, row, hasColumn))
    // `od -t x1c` has the characters below their digits.
    const next = line + 1
    const isCharacterRow =
      hasColumn && next < source.lineCount && /^ {4,}\S{1,3}(?: +\S{1,3})* *$/.test(source.line(next))
    if (isCharacterRow && !isOnLine(from + row.length, next))
      masks.push({ start: source.lineStart(next), end: source.lineEnd(next) })
  }
  return masks
}

/** Only the digits, so that `0x` and the separators stay. */
function maskByte(text: string, span: Range, byte = -1): TextMask {
  const written = text.slice(span.start, span.end).toLowerCase()
  const [prefix, digits] = [written.slice(0, -2), written.slice(-2)]
  if (/^$|x$/.test(prefix) && digits === hexDigits(byte, 2).toLowerCase())
    return { start: span.end - 2, end: span.end, fill: '2a' }
  if (written.length === 1) return text.charCodeAt(span.start) === byte ? { ...span, fill: '*' } : span
  return [byte, byte - 256].map(String).includes(written) ? { ...span, fill: '42'.padStart(written.length) } : span
}

interface Cell {
  readonly byte: number | undefined
  readonly isSecret: boolean
}

/** No dump has longer rows. */
const MAX_ROW_BYTES = 64

/** `rest` is what follows a row's digits on their line. A list in a program can have such a column as a comment. */
function maskColumn(text: string, rest: Range, row: readonly Cell[], hasColumn: boolean): TextMask[] {
  const column = text.slice(rest.start, rest.end)
  const isVisible = (byte = 0): boolean => byte > 0x20 && byte < 0x7f
  const cells = row.map(({ byte }) => (isVisible(byte) ? `(\\x${hexDigits(byte!, 2)})` : '(.)'))
  const hasText = row.some(({ byte, isSecret }) => isSecret && isVisible(byte))
  const matches =
    hasText && row.length <= MAX_ROW_BYTES ? [...column.matchAll(new RegExp(cells.join(' ??'), 'dg'))] : []
  if (matches.length === 0) {
    const secret = String.fromCharCode(
      ...row.slice(0, MAX_ROW_BYTES).flatMap(({ byte, isSecret }) => (isSecret && isVisible(byte) ? byte! : [])),
    )
    const showsSecret =
      hasText && (hasColumn || column.includes(secret.slice(0, 3)) || column.includes(secret.slice(-3)))
    return showsSecret ? [{ ...rest, start: rest.start + column.search(/\S|$/), fill: '*' }] : []
  }
  return matches.flatMap(({ indices }) =>
    row.flatMap(({ isSecret }, i) => {
      const [start, end] = indices![i + 1]!
      return isSecret ? { start: rest.start + start, end: rest.start + end, fill: '*' } : []
    }),
  )
}

/** The ways in which logs and tools write bytes, each with its `fill`. */
export function listSpellings(secret: Uint8Array): (readonly [text: string, fill?: string])[] {
  const [legible, hex] = [utf8Decode(secret), hexEncode(secret)]
  const signed = [...new Int8Array(secret)]
  // Base64 has three bytes in four characters, so a secret can begin at three places of such a group.
  const base64 = [0, 1, 2].map((skip) =>
    base64Encode(secret.subarray(skip, secret.length - ((secret.length - skip) % 3))),
  )
  return [
    [legible, '*'],
    [JSON.stringify(legible).slice(1, -1), '*'],
    [hex, '2a'],
    [hex.toUpperCase(), '2a'],
    ...[signed.join(', '), signed.join(','), signed.join(' '), secret.join(', ')].map((list) => [list] as const),
    ...base64.filter(({ length }) => length >= 2 * MIN_TELLING_BYTES).map((part) => [part] as const),
  ]
}

const BASE64_CHARACTER = /[\w+/]/

/** The characters on either side of a secret in base64 have bits of it. */
export function toWholeWord(text: string, { start, end }: Range): Range {
  while (BASE64_CHARACTER.test(text.charAt(start - 1))) start--
  while (BASE64_CHARACTER.test(text.charAt(end))) end++
  return { start, end }
}

/** For a text that does not say where each byte is. */
function findWritten(text: string, within: Range, secret: Uint8Array): TextMask[] {
  const part = text.slice(within.start, within.end)
  return (secret.length < MIN_TELLING_BYTES ? [] : listSpellings(secret)).flatMap(([written, fill]) => {
    const masks: TextMask[] = []
    for (let at = part.indexOf(written); at >= 0; at = part.indexOf(written, at + written.length)) {
      const range = { start: within.start + at, end: within.start + at + written.length }
      masks.push(fill === undefined ? toWholeWord(text, range) : { ...range, fill })
    }
    return masks
  })
}

/** Whether a line is one word, begins like the row of a dump, or has few letters but those of hex. */
const looksLikeBytes = (line: string): boolean =>
  /^\s*(?:[\w+/=-]{8,}\W*$|(?:0x)?[\da-f]{4,8}:?\s+[\da-f]{2})/i.test(line) ||
  (/\d/.test(line) && 4 * line.replace(/[\da-fx\W]/gi, '').length < line.trim().length)

/** A typing error can have ended a frame inside its secret. The rest is then in the text, but in no frame. */
function maskRemainder(source: SourceText, { parsed, frames }: TextReading, frame: FoundFrame, from: number): Range[] {
  const next = frames.slice(frames.indexOf(frame) + 1).find(({ sure }) => sure)
  const nextStart = (next && locateFrame(next, parsed, source)[0]?.start) ?? Infinity
  let line = source.lineAt(from)
  const isBeforeNext = (): boolean => line + 1 < source.lineCount && source.lineEnd(line + 1) < nextStart
  while (isBeforeNext() && looksLikeBytes(source.line(line + 1))) line++
  const end = Math.min(source.lineEnd(line), Math.max(from, nextStart))
  return /\w/.test(source.text.slice(from, end)) ? [{ start: from, end }] : []
}
