/** Reads a part of a text as if it were all, and gives the result the offsets and line numbers of the whole text. */
import { isInputProblem, type Range } from '../../codec/index.ts'
import type { InputResult } from './paste-types.ts'

export async function readPart(
  text: string,
  part: Range,
  read: (text: string) => Promise<InputResult>,
): Promise<InputResult> {
  const before = text.slice(0, part.start)
  // Blank lines keep the line numbers, also those inside sentences.
  const blankLines = before.replace(/[^\n]+/g, '')
  const found = await read(blankLines + text.slice(part.start, part.end))

  const shift = part.start - blankLines.length
  const indent = part.start - before.lastIndexOf('\n') - 1
  const move = <T extends Range>(range: T): T => ({ ...range, start: range.start + shift, end: range.end + shift })
  const moveRange = <T extends { readonly range?: Range }>(entry: T): T =>
    entry.range ? { ...entry, range: move(entry.range) } : entry
  const columnOf = ({ line, column }: { readonly line: number; readonly column: number }): number =>
    line === blankLines.length + 1 ? column + indent : column

  const { parsed, items, lines } = found
  const moved: InputResult = {
    ...found,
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
        ...(chunk.spans && { spans: chunk.spans.map((at) => at + shift) }),
      })),
      skipped: parsed.skipped.map((skip) => ({ ...move(skip), column: columnOf(skip) })),
      ...(parsed.documents && { documents: parsed.documents.map(moveRange) }),
    },
  }
}
