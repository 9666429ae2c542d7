/**
 * A long log has words that a reader takes for bytes: a token, a hash, a list of numbers. Where such a word is all that
 * someone pastes, it is worth a guess. Among thousands of lines it is a stray. Each reader's proposal loses its strays
 * before it is ranked (`rank-readings.ts`), so the rest of the text is read as if they were ordinary words.
 */
import type { Range } from '../../bytes/range.ts'
import { MASK } from '../../layout/secrets.ts'
import { findTextSecrets } from '../../nested/secrets/text-secrets.ts'
import { byStart, extentOf, isUnread, keepOnly, overlap, subtract } from '../model/claims.ts'
import type { Reading } from '../model/form-reader.ts'
import { isStray, MIN_TOKEN_BYTES } from './is-stray.ts'
import { isPlainlyValue } from '../proof/logged-values.ts'
import {
  type InputChunk,
  type InputForm,
  type InputProblem,
  type InputSkip,
  isInputProblem,
  type ParsedInput,
} from '../model/parsed-input.ts'
import { PROOF, proofOf } from '../proof/proof.ts'
import { mayBeFrame } from '../choose/read-all.ts'
import { findOverlap } from '../secrets/secret-lines.ts'
import { lastNotAfter, SourceText, type StrayFilter } from '../model/source-text.ts'

type Parsed = ParsedInput | InputProblem

/** Where more of the lines have such bytes, the log is there to print them. */
const MAX_SHARE_OF_LINES = 0.25
/** A response without its size is known by one of the latest requests. */
const MAX_RECENT_FRAMES = 16

/** The strays of one log, whose sections are read in order. */
export class Strays implements StrayFilter {
  /** Of the sections before the current one. */
  #earlier = { lines: 0, strayLines: 0, frames: [] as readonly InputChunk[] }
  #section = new SourceText('')
  /** The strays of the current section, by their first line. */
  readonly #found = new Map<number, Range[]>()
  /** Where readers have proposed something in it that is no stray, and would count beside other bytes. */
  #promising: number[] = []
  /** The most lines with random words that one reader has proposed in it. */
  #proposedLines = 0

  /** What `parse` finds in the next section, or in the whole log, with its strays. */
  read({ text, tracksSpans }: SourceText, parse: (source: SourceText) => Parsed): Parsed {
    const section = new SourceText(text, tracksSpans, undefined, { strays: this, original: (offset) => offset })
    this.#section = section
    this.#found.clear()
    this.#promising = []
    this.#proposedLines = 0
    const input = parse(section)
    const { lines, strayLines, frames } = this.#earlier
    const latest = isInputProblem(input) ? [] : input.chunks.slice(-MAX_RECENT_FRAMES)
    this.#earlier = {
      lines: lines + section.lineCount,
      strayLines: strayLines + this.#proposedLines,
      frames: [...frames, ...latest.map((chunk) => ({ form: input.form!, ...chunk }))].slice(-MAX_RECENT_FRAMES),
    }
    return withStrays(section, input, [...this.#found.values()].flat().sort(byStart))
  }

  /** A reader's proposal without its strays; undefined if nothing is left of it. */
  drop(source: SourceText, reading: Reading): Reading | undefined {
    const frames = [...this.#earlier.frames]
    const strays = new Map<object, Range>()
    for (const chunk of reading.chunks) {
      const { start, end } = extentOf(chunk)
      const range = { start: source.log!.original(start), end: source.log!.original(Math.max(start, end - 1)) + 1 }
      const form = chunk.form ?? reading.form
      if (isStray(source, chunk, form, frames) || this.#rereadsStray(chunk, range)) {
        strays.set(chunk, range)
        continue
      }
      if (isPlainlyValue(source, chunk, form) || mayBeFrame(source, chunk, form, frames))
        this.#promising.push(range.start)
      if (frames.push({ ...chunk, form }) > MAX_RECENT_FRAMES) frames.shift()
    }
    if (strays.size === 0 || this.#areMeant([...strays.values()])) return reading
    for (const range of strays.values()) {
      const line = this.#section.lineAt(range.start)
      if (this.#found.get(line)?.push(range) === undefined) this.#found.set(line, [range])
    }
    return strays.size < reading.chunks.length ? keepOnly(source, reading, (item) => !strays.has(item)) : undefined
  }

  /**
   * Whether a reader that has lost since the last call saw bytes in these parts, which are in order. What is still there
   * when the parts are read is proposed again.
   */
  takeBytesIn({ log }: SourceText, parts: readonly Range[]): boolean {
    const starts = parts.map(({ start }) => log!.original(start))
    return this.#promising
      .splice(0)
      .some((at) => at >= starts[0]! && at <= log!.original(parts[lastNotAfter(starts, at)]!.end - 1))
  }

  /** For a reader that joins words: whether one is long enough for a token, and would be a stray by itself. */
  isToken(source: SourceText, chunk: InputChunk, form: InputForm): boolean {
    return chunk.bytes.length >= MIN_TOKEN_BYTES && isStray(source, chunk, form, this.#earlier.frames)
  }

  /** A later reader can take a part of the same word for other bytes, such as the numbers of a list for hex. */
  #rereadsStray({ bytes }: InputChunk, range: Range): boolean {
    const others = this.#found.get(this.#section.lineAt(range.start)) ?? []
    return others.some((other) => other.start <= range.start && range.end <= other.end) && proofOf(bytes) < PROOF.header
  }

  #areMeant(ranges: readonly Range[]): boolean {
    const { length } = listLines(this.#section, ranges)
    this.#proposedLines = Math.max(this.#proposedLines, length)
    const { lines, strayLines } = this.#earlier
    return strayLines + length > Math.max(1, MAX_SHARE_OF_LINES * (lines + this.#section.lineCount))
  }
}

/** The lines, from 0, that some ranges in order touch. */
export function listLines(source: SourceText, ranges: readonly Range[]): number[] {
  const lines: number[] = []
  for (const { start, end } of ranges)
    for (let line = source.lineAt(start); line <= source.lineAt(end - 1); line++)
      if (line > (lines.at(-1) ?? -1)) lines.push(line)
  return lines
}

/** Such as `NOT_LEADER_OR_FOLLOWER`. It is valid base64, but does not look random to a reader. */
const ERROR_NAME = /^(?:[A-Z]+(?:_[A-Z]+)+|(?:[A-Z][a-z]+)+Exception)$/

/** Adds the candidates that no other reader has claimed. A secret is none, because no text gives its bytes. */
function withStrays(source: SourceText, input: Parsed, candidates: readonly Range[]): Parsed {
  if (candidates.length === 0) return input
  const unread =
    isInputProblem(input) || input.understood ? [{ start: 0, end: Infinity }] : input.skipped.filter(isUnread)
  const claimIn = findOverlap(subtract([{ start: 0, end: source.text.length }], unread))
  // One line can have thousands of candidates, so it is searched once.
  let [searchedEnd, firstSecret] = [-1, Infinity]
  const isSecret = ({ start, end }: Range): boolean => {
    if (end > searchedEnd) {
      const from = source.lineStart(source.lineAt(start))
      searchedEnd = source.lineEnd(source.lineAt(end - 1))
      firstSecret = from + (findTextSecrets(source.text.slice(from, searchedEnd)).sort(byStart)[0]?.start ?? Infinity)
    }
    return firstSecret < end
  }
  const isName = ({ start, end }: Range): boolean => ERROR_NAME.test(source.text.slice(start, end))
  const strays = candidates.filter(
    (range) => !claimIn({ ...range, end: range.start + 1 }) && !isName(range) && !isSecret(range),
  )
  if (strays.length === 0) return input
  if (!isInputProblem(input)) return { ...input, strays, skipped: maskStrays(source, input.skipped, strays) }
  const isQuoted = overlap(strays[0]!, { start: input.offset, end: input.offset + input.token.length })
  return { ...input, strays, ...(isQuoted && { token: MASK, actual: MASK }) }
}

/** A stray can be a token, so the text of a skipped part ends before it. */
export function maskStrays(source: SourceText, skipped: readonly InputSkip[], strays: readonly Range[]): InputSkip[] {
  let next = 0
  return skipped.map((skip) => {
    while (next < strays.length && strays[next]!.end <= skip.start) next++
    const start = strays[next]?.start ?? Infinity
    // Marks were removed from its text, so that can reach further than its length.
    if (start >= Math.min(skip.end, skip.start + 2 * skip.text.length)) return skip
    const before = source.text.slice(skip.start, Math.min(start, skip.start + skip.text.length))
    return { ...skip, text: before + MASK }
  })
}
