/**
 * Reads all things of a text, in rounds. In each round some readers claim their spans (`claims.ts`), and the next one
 * gets the rest. Entries of logs and printed records come first, because their structure shows what they are and their
 * fields can look like bytes. Then come proven bytes, one form in each round, and last the guesses.
 */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { readChanged } from '../model/changed-text.ts'
import {
  byStart,
  extentOf,
  isUnread,
  type Item,
  itemsOf,
  keepOnly,
  merge,
  restOf,
  sumLengths,
  withoutClaimed,
} from '../model/claims.ts'
import { type ReaderResult, type Reading, Skips } from '../model/form-reader.ts'
import { ENTRY_READERS } from './forms.ts'
import { isLoggedValue, LIKE_VALUE } from '../proof/logged-values.ts'
import {
  type InputChunk,
  type InputForm,
  type InputProblem,
  isInputProblem,
  type ParsedInput,
} from '../model/parsed-input.ts'
import { isProven, MIN_FRAME_BYTES, resemblesFrame, ZERO_BYTES } from '../proof/proof.ts'
import { isLabelledAsBytes, isLabelledAsValue } from '../proof/not-bytes.ts'
import { hasSmallIntegers, isText, looksSerialised } from '../proof/looks-random.ts'
import { isForeignReply } from '../prose/false-sizes.ts'
import { isStructured, MAX_MIXED_LENGTH, MAX_PARTS } from './rank-readings.ts'
import { alternativesTo, readBytes } from './read-bytes.ts'
import { mergeOnce } from './repeats.ts'
import { samplesHaveBytes } from './sample-rest.ts'
import { withoutMisreadSecrets } from '../secrets/secret-lines.ts'
import { SourceText } from '../model/source-text.ts'
import { RECORD_READERS } from '../tools/tool-output.ts'
import { readUnwrapped } from '../unwrap/unwrap.ts'
import { repeatsCorrelationId } from '../proof/whole-frames.ts'
import { hasTrait, isReadBy } from '../model/input-forms.ts'

/** Bounds the time for a text that has something in every form. */
const MAX_ROUNDS = 12

/** For an unwrapped text. */
export function readAll(source: SourceText, round = 0): ParsedInput | InputProblem {
  const entries = readEntries(source)
  if (entries && !isInputProblem(entries)) {
    const all = withRest(source, entries, round)
    return { ...all, alternatives: all === entries && round === 0 ? alternativesTo(source, all) : [] }
  }
  if (entries && round === 0) return entries
  const options = { isRest: round > 0 }
  const asPasted = readBytes(source, options)
  const masked = withoutMisreadSecrets(source, asPasted)
  const read = masked ? readBytes(masked, options) : asPasted
  if (isInputProblem(read) || read.chunks.length === 0) return read
  const bytes = withoutWordsOfSentences(source, read)
  // What is not proven may be another form, which this reader has misread.
  const isDivisible = bytes.chunks.length > 1 && bytes.chunks.length <= MAX_PARTS
  const certain = !isDivisible ? bytes : keepOnly(source, bytes, isCertain)
  const isPartlyCertain = certain !== bytes && certain.chunks.length > 0
  const rest = isPartlyCertain ? readRest(source, certain, round) : undefined
  const all = rest && itemsOf(rest).some(isCertain) ? mergeOnce(source, certain, rest) : withRest(source, bytes, round)
  return { alternatives: [], ...all }
}

/** Fewer bytes look serialised by chance. */
const MIN_DATA_BYTES = 5

/** Beside whole frames, a word of a sentence counts only if its label or its bytes speak for it. */
function withoutWordsOfSentences(source: SourceText, reading: Reading): Reading {
  const { form, chunks } = reading
  if (!hasTrait(form, 'word') || !chunks.some(isCertain)) return reading
  const isMeant = (chunk: InputChunk, index: number): boolean => {
    const { bytes } = chunk
    const { start, end } = extentOf(chunk)
    const hasEscapes = source.text.slice(start, end).includes('\\')
    if (hasEscapes || !hasWordsAround(source, chunk) || isForeignReply(bytes)) return true
    // Python prints any name as bytes.
    if (form === 'quoted-string') return isLabelledAsValue(source.text, start) || isLoggedValue(source, chunk, form)
    if (isLabelledAsBytes(source.text, start)) return true
    const isData = bytes.length >= MIN_DATA_BYTES && (looksSerialised(bytes) || hasSmallIntegers(bytes))
    const mayBeValue = isText(bytes) || (isData && !isInt64(source, chunk))
    const neighbours = chunks.slice(Math.max(0, index - MAX_PARTS), index + MAX_PARTS)
    return mayBeValue || mayBeFrame(source, chunk, form, neighbours.toSpliced(Math.min(index, MAX_PARTS), 1))
  }
  const words = new Set<Item>(chunks.filter((chunk, index) => !isCertain(chunk) && !isMeant(chunk, index)))
  return words.size === 0 ? reading : keepOnly(source, reading, (item) => !words.has(item))
}

const NEAR_LENGTH = 80

function hasWordsAround(source: SourceText, chunk: InputChunk): boolean {
  const { start, end } = extentOf(chunk)
  const before = source.text.slice(Math.max(source.lineStart(source.lineAt(start)), start - NEAR_LENGTH), start)
  const after = source.text.slice(end, Math.min(source.lineEnd(source.lineAt(end)), end + NEAR_LENGTH))
  return /\p{L}{2}/u.test(`${before} ${after}`)
}

/** Eight bytes in one word of hex, as an address or a register is printed. */
function isInt64({ text }: SourceText, chunk: InputChunk): boolean {
  const { start, end } = extentOf(chunk)
  return chunk.bytes.length === 8 && /^(?:0x)?[\da-f]{16}$/i.test(text.slice(start, end))
}

/** What the earlier sections of a long text were. */
export interface EarlierSections {
  readonly form: InputForm
  /** Whether they were a tool's output. Its guesses, such as the encoding of values, then hold for all sections. */
  readonly isToolOutput: boolean
}

/** Reads a later section of a long log or tool output. Its bytes must look like frames, even if it has no log entry. */
export function readAfterEntries(source: SourceText, { form, isToolOutput }: EarlierSections): ParsedInput {
  const entries = readEntries(source, isToolOutput ? form : undefined)
  if (entries && !isInputProblem(entries)) return { ...withRest(source, entries, 0), alternatives: [] }
  const skips = new Skips(source)
  skips.addTrimmed(0, source.text.length, 'prose')
  return { ...withRest(source, { form, chunks: [], skipped: skips.list() }, 0, form !== 'text'), alternatives: [] }
}

const isChunk = (item: Item): item is InputChunk => 'bytes' in item

const isCertain = (item: Item): boolean => !isChunk(item) || isStructured(item) || isProven(item.bytes)

/** Bare numbers in rows are no entry. Each has a word, a tab or an escape. */
const MAY_HAVE_ENTRIES = /[g-z\t\\]/i

/** Such a text leaves nothing to the readers of records, which would parse all its JSON again. */
const isOnlyFrameLines = (result: ReaderResult): boolean =>
  result?.form === 'frame-lines' && !isInputProblem(result) && result.skipped.length === 0

/** Of two entries that overlap, the outer one wins: a record's value can be a log line, and a frame can have records. */
function readEntries(source: SourceText, tool?: InputForm): Reading | InputProblem | undefined {
  if (!MAY_HAVE_ENTRIES.test(source.text) && !source.wrapping && tool === undefined) return undefined
  const results = ENTRY_READERS.map((read) => read(source))
  if (tool !== undefined || !results.some(isOnlyFrameLines))
    results.push(...RECORD_READERS.map((read) => read(source, tool)))
  const readings = results.flatMap((result) => (result && !isInputProblem(result) ? result : []))
  if (readings.length <= 1) return readings[0] ?? results.find((result) => result !== undefined)
  const entries = readings.flatMap((reading) => itemsOf(reading).map((item) => ({ ...extentOf(item), item, reading })))
  const winners: typeof entries = []
  for (const entry of entries.sort((a, b) => byStart(a, b) || b.end - a.end)) {
    const outer = winners.at(-1)
    const isInside = outer !== undefined && outer.reading !== entry.reading && entry.start < outer.end
    if (isInside && !endsValue(source, entry.item, outer.item)) continue
    // The next round reads that record again, up to the entry.
    while (isInside && winners.at(-1)?.start === outer.start) winners.pop()
    winners.push(entry)
  }
  const items = new Set(winners.map(({ item }) => item))
  return readings
    .map((reading) => keepOnly(source, reading, (item) => items.has(item)))
    .reduce((first, second) => merge(source, first, second))
}

/** Nothing marks the end of a value that the console consumer printed as text. An entry on a later line does. */
function endsValue(source: SourceText, entry: Item, outer: Item): boolean {
  const { start, end } = extentOf(outer)
  const isOpenEnded =
    isChunk(outer) && outer.printed !== undefined && !/^\W|^\w+Record\(/.test(source.text.slice(start, end))
  const isDocument = /^[^\n]*[{[]\s*\n/.test(source.text.slice(start, end))
  return isOpenEnded && !isDocument && source.lineAt(extentOf(entry).start) > source.lineAt(start)
}

const hasEntries = ({ documents, chunks }: Reading): boolean => documents !== undefined || chunks.some(isStructured)

function withRest(source: SourceText, reading: Reading, round: number, isAmongEntries?: boolean): Reading {
  const rest = readRest(source, reading, round, isAmongEntries)
  return rest ? mergeOnce(source, reading, rest) : reading
}

/** Frames and batches have zero bytes, and records have a tab, a brace or a class. */
const MAY_HOLD_MORE = new RegExp(
  `${ZERO_BYTES.source}|0x00\\b|\\b0(?:b0)?,\\s+0|[\\t{]|erRecord\\(|Offset:|RequestHeader|${LIKE_VALUE.source}`,
)

/** What is worth adding from the text that a reading leaves. */
function readRest(
  source: SourceText,
  reading: Reading,
  round: number,
  isAmongEntries = hasEntries(reading),
): Reading | undefined {
  const unread = reading.skipped.filter(isUnread)
  if (round >= MAX_ROUNDS || !unread.some(({ start, end }) => MAY_HOLD_MORE.test(source.text.slice(start, end))))
    return undefined
  const rest = restOf(source, reading)
  // A client that logs its messages or records also mentions their values in other lines.
  const takesValues = !isAmongEntries
  const isWorthReading =
    sumLengths(unread) <= MAX_MIXED_LENGTH || source.log?.strays.takeBytesIn(source, unread) === true
  if (!isWorthReading && !samplesHaveBytes(rest.text, takesValues)) return undefined
  // The consumer's count of its records says nothing about the lines that are left.
  const wrapping = source.wrapping && { ...source.wrapping, terminalLines: [] }
  const found = readChanged(new SourceText(source.text, source.tracksSpans, wrapping, source.log), rest, (text) => {
    const read = readUnwrapped(text, (inner) => readAll(inner, round + 1))
    return isInputProblem(read) ? read : withoutClaimed(text, read)
  })
  if (isInputProblem(found)) return undefined
  const isMeant = (chunk: InputChunk, form = chunk.form ?? found.form): boolean =>
    mayBeFrame(source, chunk, form, reading.chunks) || (takesValues && isLoggedValue(source, chunk, form))
  const added = keepOnly(source, found, (item) => isCertain(item) || (isChunk(item) && isMeant(item)))
  const isGuess = (chunk: InputChunk): boolean => !isCertain(chunk) && !isReadBy(chunk.form ?? found.form, 'dump')
  return { ...added, chunks: added.chunks.map((chunk) => (isGuess(chunk) ? { ...chunk, isGuess: true } : chunk)) }
}

/** Beside other things, unproven bytes count only if they begin like a frame or a framed value, or have a request's correlation id. */
export function mayBeFrame(
  source: SourceText,
  chunk: InputChunk,
  form: InputForm,
  chunks: readonly InputChunk[],
): boolean {
  const { bytes } = chunk
  if (resemblesFrame(bytes) || chunks.some((other) => arePartners(other.bytes, bytes))) return true
  if (bytes.length < MIN_FRAME_BYTES || bytes.every((byte) => byte === 0)) return false
  if (chunks.some((other) => isAttemptAt(other.bytes, bytes))) return true
  const { start } = extentOf(chunk)
  const before = source.text.slice(source.lineStart(source.lineAt(start)), start).slice(-NEAR_LENGTH)
  const isInSentence = /\w\s+\w/.test(before) || (isInt64(source, chunk) && hasWordsAround(source, chunk))
  const startsLikeSize = bytes[0] === 0 && bytes[1] === 0
  return (
    (isReadBy(form, 'dump') && bytes.length >= 2 * MIN_FRAME_BYTES) ||
    (startsLikeSize && (!isInSentence || isLabelledAsBytes(source.text, start)))
  )
}

const arePartners = (a: Uint8Array, b: Uint8Array): boolean => repeatsCorrelationId(a, b) || repeatsCorrelationId(b, a)

/** Whether bytes begin as a frame does, with or without its size. */
const isAttemptAt = (frame: Uint8Array, bytes: Uint8Array): boolean =>
  [0, 4].some((at) => sameBytes(frame.subarray(at, at + MIN_FRAME_BYTES), bytes.subarray(0, MIN_FRAME_BYTES)))
