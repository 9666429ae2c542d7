/**
 * The text that the box shows: the pasted one, with the edits of frames in plain hex written into it.
 *
 *     pasted text + the frames' documents --writeEdits--> the box --a keystroke or paste--> the next pasted text
 *
 * It is derived, and never stored. So it cannot disagree with those frames, and undoing an edit restores it exactly.
 */
import { hexEncode, isInputProblem, itemAt, overlaps, type Range, SourceText } from '../../../codec/index.ts'
import type { FoundFrame, InputResult, KnownFrame, KnownFrames } from '../../workers/paste-types.ts'
import { type BoxMask, toKnown } from './box-masks.ts'
import type { FrameDocuments } from './frame-documents.ts'
import { rewriteHex } from './rewrite-hex.ts'

/** A text, and what was found in it. */
export interface ReadText {
  readonly text: string
  readonly found: InputResult | null
  /** The characters that the box does not show. */
  readonly masks: readonly BoxMask[]
  /** The stored frames that are bound to it. */
  readonly known: KnownFrames | null
}

export interface ShownText extends ReadText {
  readonly documents: FrameDocuments
  /** The edited frames whose text is no plain hex, and so still has their original bytes. */
  readonly outdated: readonly FoundFrame[]
  /** Start and end in `text` of each byte of a frame in turn. */
  readonly spansOf: (frame: FoundFrame) => readonly number[]
  /** Where a range of the pasted text is in `text`. */
  readonly move: (range: Range) => Range
  /** The first and last line of such a range, from 1. */
  readonly linesOf: (range: Range) => readonly [number, number]
}

const chunkOf = ({ found }: ReadText, frame: FoundFrame) =>
  !found || isInputProblem(found.parsed) ? undefined : found.parsed.chunks[frame.chunk]

const pastedSpans = (pasted: ReadText, frame: FoundFrame): readonly number[] =>
  chunkOf(pasted, frame)?.spans?.slice(2 * frame.start, 2 * (frame.start + frame.bytes.length)) ?? []

/** Whether the edits of a frame are written into its text. They are not where that would move a mask. */
export function isEditedInText(pasted: ReadText, frame: FoundFrame, documents: FrameDocuments): boolean {
  const spans = pastedSpans(pasted, frame)
  const isMasked = documents.hasSecrets(frame) || overlaps(pasted.masks, spans[0]!, spans.at(-1)!)
  // While only a part of the text is read, its frames are copies of the bound ones.
  const isCopy = frame.place !== undefined && !pasted.known?.frames.includes(frame as KnownFrame)
  return !isMasked && !isCopy && (isPlainHex(pasted, frame) || isHexWithNotes(pasted, frame))
}

/** The masks of a text, and one for the whole text of each frame in which an edit or a choice has shown a secret. */
export function listAllMasks(pasted: ReadText, documents: FrameDocuments): readonly BoxMask[] {
  const { text, found, masks } = pasted
  const added = found?.frames.filter(documents.hasNewSecrets).map((frame) => {
    const item = isInputProblem(found.parsed) ? undefined : itemAt(found.parsed, frame.chunk)
    const { start, end } = item?.extent ?? { start: 0, end: text.length }
    return { start, end: `${text}\n`.indexOf('\n', end) }
  })
  return added?.length ? [...masks, ...added] : masks
}

/** Whether a frame is hex on lines of its own, with nothing else but separators and comments. */
function isPlainHex(pasted: ReadText, frame: FoundFrame): boolean {
  const { text } = pasted
  const spans = pastedSpans(pasted, frame)
  if (spans.length === 0 || frame.holes.length > 0 || frame.connection || frame.printed) return false
  const [start, end] = [spans[0]!, spans.at(-1)!]
  const before = withoutSeparators(text.slice(text.lastIndexOf('\n', start) + 1, start))
  const after = withoutSeparators(text.slice(end).split('\n', 1)[0]!)
  // Other frames can share its lines, but not the address of a dump.
  const hasOwnLines = (frame.start > 0 ? HEX_DIGITS : /^(?:0x)?$/).test(before) && HEX_DIGITS.test(after)
  const arePairs = spans.every((at, i) => i % 2 === 0 || at - spans[i - 1]! === 2)
  return hasOwnLines && arePairs && withoutSeparators(text.slice(start, end)) === hexEncode(frame.bytes)
}

const MIN_FIELD_LINES = 3
const VALUE_AS_NOTE = /^[ \t]+(?:\d\d)+\b/

/** Whether a frame is written field by field, as hex with notes or labels of any kind. */
function isHexWithNotes(pasted: ReadText, frame: FoundFrame): boolean {
  const { text, found } = pasted
  const form = chunkOf(pasted, frame)?.form ?? found?.parsed.form
  const spans = pastedSpans(pasted, frame)
  if (form !== 'hex-in-text' || spans.length === 0 || frame.holes.length > 0) return false
  const digits = Array.from(frame.bytes, (_, i) => text.slice(spans[2 * i], spans[2 * i + 1])).join(' ')
  const lineCount = text.slice(spans[0], spans.at(-1)).split('\n').length
  // In `00 13  19`, the number is a note only while it is the value. After an edit, it would be read as a byte.
  const hasValueAsNote = frame.bytes.some((_, i) => VALUE_AS_NOTE.test(text.slice(spans[2 * i + 1], spans[2 * i + 2])))
  return lineCount >= MIN_FIELD_LINES && !hasValueAsNote && digits.toLowerCase() === hexEncode(frame.bytes, ' ')
}

const HEX_DIGITS = /^[\da-f]*$/

const withoutSeparators = (text: string): string => text.replace(/(?:#|\/\/|;|--).*|[\s,:"'`|-]/g, '').toLowerCase()

export function writeEdits(pasted: ReadText, documents: FrameDocuments): ShownText {
  const edited = pasted.found?.frames.filter(documents.isEdited) ?? []
  const written = new Map<FoundFrame, readonly number[]>()
  const shifts: { readonly from: number; readonly by: number }[] = []
  let [text, from] = ['', 0]
  for (const frame of edited.filter((one) => isEditedInText(pasted, one, documents))) {
    const spans = pastedSpans(pasted, frame)
    const moved: number[] = []
    text += pasted.text.slice(from, spans[0])
    const cells = rewriteHex({ text: pasted.text, spans, bytes: frame.bytes }, documents.layoutOf(frame))
    for (const { gap, digits } of cells) {
      text += gap + digits
      if (digits !== '') moved.push(text.length - 2, text.length)
    }
    from = spans.at(-1)!
    written.set(frame, moved)
    shifts.push({ from, by: text.length - from })
  }
  text += pasted.text.slice(from)
  const shift = (at: number): number => at + (shifts.findLast((one) => one.from <= at)?.by ?? 0)
  let source: SourceText | undefined
  const lineAt = (at: number): number => (source ??= new SourceText(text)).lineAt(at) + 1
  const spansOf = (frame: FoundFrame): readonly number[] =>
    written.get(frame) ?? written.set(frame, pastedSpans(pasted, frame).map(shift)).get(frame)!
  const outdated = edited.filter((frame) => !written.has(frame))
  const move = <T extends Range>(range: T): T => ({ ...range, start: shift(range.start), end: shift(range.end) })
  const rewritten = new Set(written.keys())
  const moveFrame = (frame: KnownFrame): KnownFrame => {
    const place = { ...frame.place, range: move(frame.place.range), block: move(frame.place.block) }
    if (!rewritten.has(frame)) return { ...frame, place }
    const spans = spansOf(frame).map((at) => at - place.range.start)
    return { ...documents.withEdits(frame), place: { ...place, spans } }
  }
  const masks = listAllMasks(pasted, documents)
  return {
    text,
    found: pasted.found,
    masks: shifts.length === 0 ? masks : masks.map(move),
    known:
      shifts.length === 0
        ? pasted.known
        : toKnown(pasted.known?.frames.map(moveFrame), pasted.known?.changed?.map(move)),
    documents,
    outdated,
    spansOf,
    move,
    linesOf: ({ start, end }) => [lineAt(shift(start)), lineAt(Math.max(shift(start), shift(end) - 1))],
  }
}
