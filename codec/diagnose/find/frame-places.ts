/** Where the bytes of a found frame are in its text. */
import type { Range } from '../../bytes/range.ts'
import { type InputChunk, itemAt, type ParsedInput } from '../../input/model/parsed-input.ts'
import { lastNotAfter, type SourceText } from '../../input/model/source-text.ts'
import type { FoundFrame } from './found-frame.ts'

/** An input, which needs no bytes for this. */
type PlacedInput = Pick<ParsedInput, 'documents'> & { readonly chunks: readonly Omit<InputChunk, 'bytes'>[] }

/** An offset in the line that has a byte of a chunk, or in which the chunk begins. */
export function locateByte(input: PlacedInput, chunk: number, byte: number): number | undefined {
  const lines = input.chunks[chunk]?.lineStarts
  if (!lines || byte === 0) return itemAt(input, chunk)?.extent?.start
  return lines.offsets[lastNotAfter(lines.indexes, byte)]
}

/** From its first byte to its last, or its whole record or logged message. In a long text, its whole lines. */
export function locateFrame(
  { chunk, start, bytes, printed }: Omit<FoundFrame, 'layout'>,
  input: PlacedInput,
  source: SourceText,
): Range[] {
  const spans = printed ? undefined : input.chunks[chunk]?.spans
  const [first, last] = [spans?.[2 * start], spans?.[2 * (start + bytes.length) - 1]]
  if (first !== undefined && last !== undefined && last > first) return [{ start: first, end: last }]
  const extent = itemAt(input, chunk)?.extent
  if (!extent) return []
  const afterFrame = start + bytes.length
  const hasLaterLine = !printed && afterFrame <= (input.chunks[chunk]?.lineStarts?.indexes.at(-1) ?? -1)
  const inLastLine = hasLaterLine ? locateByte(input, chunk, afterFrame - 1) : undefined
  const end = inLastLine === undefined ? extent.end : source.lineEnd(source.lineAt(inLastLine))
  return [{ start: locateByte(input, chunk, start) ?? extent.start, end }]
}
