/** Edits a text before it is parsed, and maps offsets in the result back to the pasted text. */
import type { Range } from '../../bytes/range.ts'
import { lastNotAfter, SourceText, type Wrapping } from './source-text.ts'
import type { InputChunk, InputProblem, InputSkip, ParsedInput, SkipReason } from './parsed-input.ts'
import { MAX_SKIP_TEXT_LENGTH, Skips } from './form-reader.ts'

export interface Unread {
  readonly parts: readonly Range[]
  /** The result if the rest has no bytes. */
  readonly problem: InputProblem
}

/** Parses the rest of a text, without the parts whose bytes are known to be unrecoverable. */
export function readAround(
  source: SourceText,
  { parts, problem }: Unread,
  read: (source: SourceText) => ParsedInput | InputProblem,
): ParsedInput | InputProblem {
  const removed = parts.map((part) => ({ ...part, by: '' }))
  const others = readChanged(source, { ...applyTextChanges(source.text, removed), removed }, read)
  return 'problem' in others ? problem : others
}

/** Replaces the range from `start` to `end` with `by`. */
export interface TextChange {
  readonly start: number
  readonly end: number
  readonly by: string
  /** The reason to report for removed text. The default is `prose`. */
  readonly why?: SkipReason
}

/** A text after its changes. */
export interface ChangedText {
  readonly text: string
  /** The offset in the original text of an offset in this one. */
  readonly original: (offset: number) => number
  /** Removed text that the result must report as skipped. */
  readonly removed?: readonly TextChange[]
  /** What this change removed. */
  readonly wrapping?: Wrapping
}

/** Applies the changes, which must be in order. */
export function applyTextChanges(text: string, changes: readonly TextChange[]): ChangedText {
  const parts: string[] = []
  /** Where each part begins in the new text, and how much more text is before it in the original. */
  const starts: number[] = []
  const shifts: number[] = []
  let from = 0
  let length = 0
  const add = (end: number): void => {
    starts.push(length)
    shifts.push(from - length)
    parts.push(text.slice(from, end))
    length += end - from
  }
  for (const { start, end, by } of changes) {
    add(start)
    parts.push(by)
    length += by.length
    from = end
  }
  add(text.length)
  const original = (offset: number): number => {
    const part = lastNotAfter(starts, offset)
    // Inserted text can be longer than what it replaces.
    return Math.min(offset + shifts[part]!, changes[part]?.end ?? Infinity)
  }
  return { text: parts.join(''), original }
}

/** Encloses text that a change inserts for the readers alone. */
export const PLACEHOLDER = '\ufffc'

/** Maps a skipped range back to the original text. */
function skipIn(source: SourceText, { original, wrapping }: ChangedText, skip: InputSkip): InputSkip {
  const start = original(skip.start)
  const end = original(Math.max(skip.start, skip.end - 1)) + 1
  // Line prefixes, and characters that were replaced by others, are shown. Removed marks are not.
  const isAsPasted = wrapping !== undefined || skip.text.length === end - start || skip.text.includes(PLACEHOLDER)
  const text = isAsPasted ? source.text.slice(start, Math.min(end, start + MAX_SKIP_TEXT_LENGTH)) : skip.text
  return { ...skip, start, end, text, ...source.positionOf(start) }
}

/** Maps a problem's position back to the original text. */
function problemIn(source: SourceText, { original }: ChangedText, problem: InputProblem): InputProblem {
  const offset = original(problem.offset)
  return { ...problem, offset, ...source.positionOf(offset) }
}

type Found = Pick<ParsedInput, 'skipped' | 'chunks' | 'documents' | 'understood'>
export type ReadResult = Found | InputProblem

/** The positions of a result's chunks, entries and facts, in the original text. */
function positionsIn(source: SourceText, changed: SourceText, { original }: ChangedText, found: Found): Partial<Found> {
  const endOf = (start: number, end: number): number => (end > start ? original(end - 1) + 1 : original(end))
  const moveRange = ({ start, end }: Range): Range => ({ start: original(start), end: endOf(start, end) })
  const move = <T extends Pick<InputChunk, 'spans' | 'range' | 'extent' | 'lineStarts'>>(item: T): T => {
    const { extent, range, spans } = item
    const lineStarts = item.lineStarts && { ...item.lineStarts, offsets: item.lineStarts.offsets.map(original) }
    const moved = {
      ...item,
      ...(extent && { extent: moveRange(extent) }),
      ...(range && { range: moveRange(range) }),
      ...(lineStarts && { lineStarts }),
    }
    if (!spans || !source.tracksSpans) return moved
    return { ...moved, spans: spans.map((at, i) => (i % 2 === 1 ? endOf(spans[i - 1]!, at) : original(at))) }
  }
  const moveLine = <T extends { readonly line: number }>(item: T): T => ({
    ...item,
    line: source.lineAt(original(changed.lineStart(item.line - 1))) + 1,
  })
  const { chunks, understood } = found
  const documents = found.documents?.map((entry) => moveLine(move(entry)))
  return {
    chunks: chunks.map(move),
    ...(documents && { documents, document: documents[0] }),
    ...(understood && { understood: { ...understood, facts: understood.facts.map(moveLine) } }),
  }
}

/** What is known of all layers of wrapping. An inner layer's time comes first, because it is the program's own. */
function wrappingOf({ wrapping: outer }: SourceText, { wrapping: inner, original }: ChangedText): Wrapping | undefined {
  if (!outer) return inner
  const moved = { ...outer, isOutputAt: (at: number) => outer.isOutputAt(original(at)) }
  if (!inner) return { ...moved, originAt: (at) => outer.originAt(original(at)) }
  return {
    ...(inner.terminalLines.length > 0 ? inner : moved),
    originAt(at) {
      const [own, around] = [inner.originAt(at), outer.originAt(original(at))]
      return { stamp: `${own.stamp} ${around.stamp}`, container: around.container + own.container }
    },
  }
}

/** Parses the edited text, if there is one, and maps all positions back to the original. */
export function readChanged<T extends ReadResult | undefined>(
  source: SourceText,
  text: ChangedText | undefined,
  read: (source: SourceText) => T,
): T {
  if (!text) return read(source)
  const { log } = source
  const changedLog = log && { ...log, original: (offset: number) => log.original(text.original(offset)) }
  const changed = new SourceText(text.text, source.tracksSpans, wrappingOf(source, text), changedLog)
  const result = read(changed)
  if (!result) return result
  if ('problem' in result) return problemIn(source, text, result) as T
  const skipped = result.skipped.map((skip) => skipIn(source, text, skip))
  const moved = { ...result, ...positionsIn(source, changed, text, result) }
  if (!text.removed) return { ...moved, skipped }
  const removed = new Skips(source)
  for (const { start, end, why } of text.removed) removed.addTrimmed(start, end, why ?? 'prose')
  return { ...moved, skipped: [...removed.list(), ...skipped].sort((a, b) => a.start - b.start) }
}

/** Undefined if it changes nothing. */
export type TextStep = (source: SourceText) => ChangedText | undefined

/** Applies the steps in order, then parses. */
export const readAfter = <T extends ReadResult | undefined>(
  [step, ...others]: readonly TextStep[],
  source: SourceText,
  read: (source: SourceText) => T,
): T => (step ? readChanged(source, step(source), (changed) => readAfter(others, changed, read)) : read(source))
