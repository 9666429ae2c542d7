/** Reads a part of a text as if it were all, and gives the result the offsets and line numbers of the whole text. */
import { isInputProblem, type Range } from '../../codec/index.ts'
import { moveFrame, shiftRange } from './move-frame.ts'
import type { InputResult, KnownFrames } from './paste-types.ts'

export async function readPart(
  text: string,
  part: Range,
  known: KnownFrames | undefined,
  read: (text: string, known?: KnownFrames) => Promise<InputResult>,
): Promise<InputResult> {
  const before = text.slice(0, part.start)
  // Blank lines keep the line numbers, also those inside sentences.
  const blankLines = before.replace(/[^\n]+/g, '')
  const shift = part.start - blankLines.length
  const isInPart = ({ start, end }: Range): boolean => start < part.end && part.start < end
  const frames = known?.frames.flatMap((frame) => (isInPart(frame.place.range) ? moveFrame(frame, -shift) : [])) ?? []
  const own = frames.length > 0 ? { frames, changed: null } : undefined
  const found = await read(blankLines + text.slice(part.start, part.end), own)

  const indent = part.start - before.lastIndexOf('\n') - 1
  const move = <T extends Range>(range: T): T => shiftRange(range, shift)
  const moveOffset = (at: number): number => at + shift
  const moveRange = <T extends { readonly range?: Range; readonly extent?: Range }>(entry: T): T => ({
    ...entry,
    ...(entry.range && { range: move(entry.range) }),
    ...(entry.extent && { extent: move(entry.extent) }),
  })
  const columnOf = ({ line, column }: { readonly line: number; readonly column: number }): number =>
    line === blankLines.length + 1 ? column + indent : column

  const { parsed, items, lines } = found
  const moved: InputResult = {
    ...found,
    frames: found.frames.map(({ place, ...frame }) => (place ? moveFrame({ ...frame, place }, shift) : frame)),
    items: items.map((item) => ({ ...item, ranges: item.ranges.map(move) })),
    ...(lines && { lines: { ...lines, unreadRuns: lines.unreadRuns.map(move) } }),
  }
  if (isInputProblem(parsed))
    return { ...moved, parsed: { ...parsed, offset: parsed.offset + shift, column: columnOf(parsed) } }
  return {
    ...moved,
    parsed: {
      ...parsed,
      chunks: parsed.chunks.map((chunk) => ({
        ...moveRange(chunk),
        ...(chunk.lineStarts && {
          lineStarts: { ...chunk.lineStarts, offsets: chunk.lineStarts.offsets.map(moveOffset) },
        }),
        ...(chunk.spans && { spans: chunk.spans.map(moveOffset) }),
      })),
      skipped: parsed.skipped.map((skip) => ({ ...move(skip), column: columnOf(skip) })),
      ...(parsed.documents && { documents: parsed.documents.map(moveRange) }),
    },
  }
}
