/** The frames of a paste as they were found, in the form that is stored. Its property names must not change. */
import {
  hexText,
  type InputConnection,
  isInputProblem,
  itemAt,
  locateFrame,
  type PrintedPart,
  readPrefix,
  SourceText,
  withoutQuotations,
} from '../../../../codec/index.ts'
import type { FoundFrame, FramePlace, InputResult, KnownFrame } from '../../../workers/paste-types.ts'
import { formOf } from './describe-paste.ts'

type PrintedRecord = PrintedPart['record']

/** A key and its value name their record by its index. */
type StoredPart = Omit<PrintedPart, 'record'> & { readonly record: number }

export interface StoredReading {
  readonly frames: readonly (Omit<KnownFrame, 'printed'> & { readonly printed?: StoredPart | undefined })[]
  readonly records: readonly PrintedRecord[]
  /** Set if the text has other frames too, which it gives by itself. */
  readonly isPartial?: true | undefined
}

/** A frame, with the bytes that may be stored of it. */
export interface KeptFrame {
  readonly frame: FoundFrame
  readonly bytes: Uint8Array
  readonly place: FramePlace
}

/** `hasSpans`: whether the text has masks, and so may not give the places of the bytes again. */
export function createPlacer(text: string, found: InputResult, hasSpans: boolean) {
  const [source, { parsed }] = [new SourceText(text), found]
  return (frame: FoundFrame, index: number): FramePlace => {
    const form = formOf(found, frame)
    if (frame.place || isInputProblem(parsed)) return { ...frame.place!, index }
    const [range = { start: 0, end: text.length }] = locateFrame(frame, parsed, source)
    const all = hasSpans && !frame.printed ? parsed.chunks[frame.chunk]?.spans : undefined
    const spans = all?.slice(2 * frame.start, 2 * (frame.start + frame.bytes.length)).map((at) => at - range.start)
    const { start, end } = itemAt(parsed, frame.chunk)?.extent ?? range
    return { index, form, range, block: { start, end }, spans }
  }
}

/** A log names hosts in free text. */
const ADDRESS = /^(?:[\d.]+|\[[\da-f:.]+\]|localhost):\d+$/i

const withoutNames = ({ client, broker, ...connection }: InputConnection): InputConnection => ({
  ...connection,
  client: client?.match(ADDRESS)?.[0],
  broker: broker?.match(ADDRESS)?.[0],
})

/** `hasText`: whether the words of the text are stored too. */
export function writeReading(kept: readonly KeptFrame[], hasText: boolean): StoredReading {
  const records = new Map<PrintedRecord, { readonly index: number; record: PrintedRecord }>()
  const writePart = ({ record, part, precedent }: PrintedPart, bytes: Uint8Array): StoredPart => {
    const { secrecy: _, ...masked } = record.masked ?? {}
    if (!records.has(record)) records.set(record, { index: records.size, record: { ...record, ...masked } })
    const entry = records.get(record)!
    const own = { [part]: record[part] && bytes }
    const isAsFound = bytes === record[part]
    entry.record = {
      ...entry.record,
      ...own,
      ...(record.masked && !isAsFound && { masked: { ...entry.record.masked!, ...own } }),
    }
    return { record: entry.index, part, precedent: precedent?.slice(0, readPrefix(precedent)!.length) }
  }
  const frames = kept.map(({ frame: { topics: _, position: __, printed, ...frame }, bytes, place }) => {
    const { hasSecrets, foreign, connection, ends } = frame
    return {
      ...frame,
      bytes,
      place,
      printed: printed && writePart(printed, bytes),
      // Both have bytes that were not judged with the frame.
      ...(hasSecrets && { withRest: undefined, foreign: foreign && withoutQuotations(foreign) }),
      ...(!hasText && {
        unseen: undefined,
        connection: connection && withoutNames(connection),
        ends: ends?.map((end) => ({ ...end, connection: withoutNames(end.connection) })),
      }),
    }
  })
  return { frames, records: [...records.values()].map(({ record }) => record) }
}

export const readFrames = ({ frames, records }: StoredReading): KnownFrame[] =>
  frames.map(({ printed, ...frame }) =>
    printed ? { ...frame, printed: { ...printed, record: records[printed.record]! } } : frame,
  )

/** The text of a paste whose own is not stored: a line of hex for each frame. */
export function placeInHex(known: readonly KnownFrame[], hasSpans: boolean): { text: string; frames: KnownFrame[] } {
  let text = ''
  const frames = known.map((frame) => {
    const start = text === '' ? 0 : (text += '\n\n').length
    text += hexText(frame.bytes) || '# empty'
    const range = { start, end: text.length }
    const spans = hasSpans ? [...frame.bytes.keys()].flatMap((at) => [3 * at, 3 * at + 2]) : undefined
    return { ...frame, place: { index: frame.place.index, form: 'hex' as const, range, block: range, spans } }
  })
  return { text, frames }
}
