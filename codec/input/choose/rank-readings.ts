/**
 * Chooses among the readers of bytes. Each proposes chunks, and their bytes decide (`proof.ts`): the first reader that
 * accepts the text wins, unless another proves what it does not. What the winner leaves is read again, in `read-all.ts`.
 */
import { sumOf } from '../../bytes/lists.ts'
import type { Range } from '../../bytes/range.ts'
import { extentOf, type Item, keepOnly, overlap, sumLengths } from '../model/claims.ts'
import { hasDumpShape } from '../dumps/dump-shape.ts'
import { readHexDump } from '../dumps/hex-dump.ts'
import type { FormReader, ReaderResult, Reading } from '../model/form-reader.ts'
import { NEEDS_PROOF, READERS } from './forms.ts'
import { markLoggedData } from '../proof/logged-values.ts'
import { withPayloads } from '../packets/strip.ts'
import type { InputChunk, InputProblem, InputProblemCode } from '../model/parsed-input.ts'
import { isProven, PROOF, type Proof, proofOf, ZERO_BYTES } from '../proof/proof.ts'
import { prependSize } from './size-apart.ts'
import { endsRow, type SourceText } from '../model/source-text.ts'
import { beginWithRequest, hasRequestHeader } from '../proof/whole-frames.ts'
import { isReadBy } from '../model/input-forms.ts'

/** A chunk, and where it is in the text. */
interface Part extends Range {
  readonly chunk: InputChunk
  readonly proof: Proof
}

/** Problems of texts that surely have the form they were read as. After other problems, the next form is tried. */
const CERTAIN_PROBLEMS: readonly InputProblemCode[] = [
  'odd-digits',
  'bad-character',
  'value-over-255',
  'base64-character',
  'base64-length',
]

/** In a longer text, whole readings are compared instead of their chunks. */
export const MAX_MIXED_LENGTH = 1 << 16
/** And in a text with more chunks than this in any form. */
export const MAX_PARTS = 200

/** The best reading of a text; undefined if no reader accepts it. With `skipsTypos`, proven bytes beat any problem. */
export function chooseReading(source: SourceText, skipsTypos: boolean): ReaderResult {
  let doubtful: InputProblem | undefined
  for (const [index, read] of READERS.entries()) {
    const first = propose(read, source, true)
    if (!first) continue
    if ('problem' in first && !CERTAIN_PROBLEMS.includes(first.problem)) doubtful ??= first
    else return keepOrReplace(source, first, READERS.slice(index + 1), skipsTypos)
  }
  return doubtful
}

/** The later readers always see a long log, so that its strays do not depend on what else a section has. */
function keepOrReplace(
  source: SourceText,
  first: Reading | InputProblem,
  later: readonly FormReader[],
  skipsTypos: boolean,
): Reading | InputProblem {
  if (!isSettled(source, first)) {
    const others = proposeAll(later, source)
    return challenge(source, first, source.log ? [...others] : others, skipsTypos)
  }
  if (source.log) for (const read of later) if (!NEEDS_PROOF.includes(read)) propose(read, source)
  return first
}

/** A number in the text can equal a length by chance. So it is no size for a later reading, except before base64, which is never read with it. */
function propose(read: FormReader, source: SourceText, isFirst = false): ReaderResult {
  const proposed = read(source)
  const found = read === readHexDump && isReading(proposed) ? withoutPlainHex(source, proposed) : proposed
  if (!found || 'problem' in found) return found
  const payloads = markLoggedData(source, withPayloads(source, found))
  const reading = isFirst || isReadBy(found.form, 'base64') ? prependSize(source, payloads) : payloads
  if (NEEDS_PROOF.includes(read) && !isWhollyProven(reading)) return undefined
  return source.log ? source.log.strays.drop(source, reading) : reading
}

/** Any two rows whose first words rise read as a dump with a gap. Across that, a size fits only by chance. */
const hasGap = ({ bytes, holes }: InputChunk): boolean => holes.some(({ at }) => at < bytes.length)

/** Without the dumps that are only plain hex whose rows begin with zeros. */
function withoutPlainHex(source: SourceText, dumps: Reading): Reading | undefined {
  const isDump = (item: Item): boolean =>
    hasDumpShape(source, extentOf(item)) || ('bytes' in item && !hasGap(item) && isProven(item.bytes))
  const shaped = keepOnly(source, dumps, isDump)
  return shaped.chunks.length > 0 ? shaped : undefined
}

function* proposeAll(readers: readonly FormReader[], source: SourceText): Generator<ReaderResult> {
  for (const read of readers) yield propose(read, source)
}

export const isWhollyProven = ({ chunks }: Reading): boolean =>
  chunks.length > 0 && chunks.every(({ bytes }) => isProven(bytes))

/** Records, streams and packets are recognised by their structure, which no other form has. */
export const isStructured = ({ printed, frame, connection, direction }: InputChunk): boolean =>
  (printed ?? frame ?? connection) !== undefined || typeof direction === 'number'

/** Whether no other reading can be better. This keeps the usual paste to one reader. */
export function isSettled({ text }: SourceText, first: Reading | InputProblem): boolean {
  if ('problem' in first) return false
  const { form, chunks, skipped, capture } = first
  if (capture ?? (chunks.some(isStructured) || skipped.some(({ why }) => why === 'stream-header'))) return true
  if (chunks.length === 0) return text.length > MAX_MIXED_LENGTH || !ZERO_BYTES.test(text)
  // Such a list can go on with the first word of the next line.
  if (form === 'hex-list') return isWhollyProven(first)
  if (text.length > MAX_MIXED_LENGTH || chunks.length > MAX_PARTS) return chunks.some(hasItsStart)
  return (form === 'hex' && skipped.length === 0 && text.startsWith('00')) || chunks.every(hasItsStart)
}

/** Whether a chunk is frames or batches from their first byte on. Without a size, that may have been read as an address. */
const hasItsStart = ({ bytes }: InputChunk): boolean =>
  hasRequestHeader(bytes, 4) || (!hasRequestHeader(bytes, 0) && isProven(bytes))

const isReading = (result: ReaderResult): result is Reading => result !== undefined && !('problem' in result)

/** `first`, or the chunks of the other reading that proves the most bytes beyond it. */
export function challenge(
  source: SourceText,
  first: Reading | InputProblem,
  results: Iterable<ReaderResult>,
  skipsTypos: boolean,
): Reading | InputProblem {
  const isLong = source.text.length > MAX_MIXED_LENGTH || (isReading(first) && first.chunks.length > MAX_PARTS)
  if (isLong) return challengeLong(first, results)
  const others = [...results].filter(isReading).filter(({ chunks }) => chunks.length <= MAX_PARTS)
  // Nothing is better than plain hex that is frames from its first digit to its last.
  const whole = others.find((other) => isAllHex(other) && isWhollyProven(other))
  if (whole) return whole
  let best = { reading: first, length: 0 }
  for (const other of others) {
    const parts = partsOf(other).filter((part) => !isInString(source, other, part))
    const better =
      'problem' in first ? findBeyondProblem(parts, first, skipsTypos) : findBetterParts(source, parts, first, other)
    const length = better.reduce(
      (sum, { chunk, proof }) => sum + chunk.bytes.length * (proof === PROOF.proven ? 2 : 1),
      0,
    )
    if (length <= best.length) continue
    best = { reading: keepOnly(source, other, (item) => better.some(({ chunk }) => chunk === item)), length }
  }
  return best.reading
}

/** Where a star stands for rows of a dump, the rest can have a right size by chance. */
const isAllHex = ({ form, skipped, chunks }: Reading): boolean =>
  form === 'hex' && skipped.length === 0 && chunks.every(({ holes }) => holes.length === 0)

/** A reading must be proven in every chunk, and be no smaller part of the text, apart from words beside a list. */
function challengeLong(first: Reading | InputProblem, others: Iterable<ReaderResult>): Reading | InputProblem {
  if ('problem' in first) return first
  const isNoSmaller = (other: Reading): boolean =>
    sumLengths(other.skipped) <= sumLengths(first.skipped) ||
    (first.form === 'hex-list' &&
      other.form === 'hex-in-text' &&
      countBytes(first.chunks) - countBytes(other.chunks) <= MAX_WORD_BYTES * first.chunks.length)
  for (const other of others) if (isReading(other) && isWhollyProven(other) && isNoSmaller(other)) return other
  return first
}

const countBytes = (chunks: readonly InputChunk[]): number => sumOf(chunks, ({ bytes }) => bytes.length)

const partsOf = ({ chunks }: Reading): Part[] =>
  chunks.map((chunk) => ({ ...extentOf(chunk), chunk, proof: chunk.connection ? PROOF.proven : proofOf(chunk.bytes) }))

/** Escapes after a quotation mark are a string that could not be read. Where they end is not known. */
const isInString = ({ text }: SourceText, { form }: Reading, { start }: Part): boolean =>
  form === 'escapes' && /["'`]/.test(text.charAt(start - 1))

/** A typing error stays an error, unless it is in proven bytes of another form, in their label, or among other numbers. */
function findBeyondProblem(parts: readonly Part[], { offset, form }: InputProblem, skipsTypos: boolean): Part[] {
  const proven = parts.filter(({ proof }) => proof === PROOF.proven)
  const explains = ({ start, end }: Part): boolean => (form === 'base64' || start <= offset) && offset < end
  return skipsTypos || form === 'decimal-list' || proven.some(explains) ? proven : []
}

function findBetterParts(source: SourceText, parts: readonly Part[], first: Reading, { form }: Reading): Part[] {
  const own = partsOf(first)
  // A line of hex is valid base64 too, and so can be read together with the base64 beside it.
  const isHexInBase64 = form === 'hex-in-text' && isReadBy(first.form, 'base64')
  const strongest = Math.max(PROOF.none, ...own.map(({ proof }) => proof))
  return parts.filter((part) => {
    const rivals = own.filter((one) => overlap(one, part))
    if (isHexInBase64 && part.proof === PROOF.proven && rivals.every(({ proof }) => proof < PROOF.firstFrame))
      return true
    if (rivals.length > 0) return rivals.every((rival) => replaces(source, parts, rival, isReadBy(first.form, 'dump')))
    return part.proof > strongest && (part.proof === PROOF.proven || beginWithRequest(part.chunk.bytes))
  })
}

/** A dump without its first rows has no other proof. Two sizes in a column can differ by the first, but three hardly do. */
function hasConsecutiveRows(source: SourceText, { start, end, chunk }: Part): boolean {
  const consecutive = source.lineAt(end) - source.lineAt(start) - 2 * chunk.holes.length
  return chunk.firstOffset !== undefined && consecutive >= 2
}

/** As in `db`, `feed` and `facade`. */
const MAX_WORD_BYTES = 3

/**
 * A piece of a broken frame can be proven by chance, as a row with the address 0x10 and 16 bytes is. So a reading replaces
 * another only if it proves all the text that the other read, apart from a word of a neighbouring line.
 */
function replaces(source: SourceText, parts: readonly Part[], rival: Part, isDump: boolean): boolean {
  const inside = parts.filter((one) => overlap(one, rival))
  const lacksOnlyWord = rival.chunk.bytes.length - sumOf(inside, ({ chunk }) => chunk.bytes.length) <= MAX_WORD_BYTES
  const isWordApart = (above: number, below: number): boolean =>
    lacksOnlyWord && source.lineAt(above) < source.lineAt(below)
  const isCovered =
    inside.some(({ start }) => start <= rival.start || isWordApart(rival.start, start)) &&
    inside.some(({ end }) => end >= rival.end || (!endsRow(source.text, rival.end) && isWordApart(end, rival.end)))
  const isWeak = isDump
    ? rival.proof < PROOF.firstFrame && !hasConsecutiveRows(source, rival)
    : rival.proof < PROOF.proven
  return isWeak && isCovered && inside.every((one) => one.proof === PROOF.proven)
}
