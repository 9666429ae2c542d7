/** Maps between the fields of a frame and the characters of the text that it was read from. */
import { isInputProblem, itemAt, type Layout, type Range } from '../../../../codec/index.ts'
import type { FoundFrame, InputResult } from '../../../workers/paste-types.ts'
import type { ShownText } from '../../../features/paste/shown-text.ts'

/** The characters of some bytes of a frame. Neighbours with only a separator between them are one range. */
export function rangesOfBytes({ text, spansOf }: ShownText, frame: FoundFrame, bytes: Range): Range[] {
  const spans = spansOf(frame)
  const ranges: { start: number; end: number }[] = []
  for (let at = bytes.start; at < bytes.end && 2 * at < spans.length; at++) {
    const [start, end] = [spans[2 * at]!, spans[2 * at + 1]!]
    const last = ranges.at(-1)
    if (last && start >= last.start && /^[ ,:]{0,3}$/.test(text.slice(last.end, start)))
      last.end = Math.max(last.end, end)
    else ranges.push({ start, end })
  }
  return ranges
}

/** The characters of a field. `layout` is that of the frame as the text has it. */
export function rangesOfField(shown: ShownText, frame: FoundFrame, layout: Layout, path: string): Range[] {
  const parsed = shown.found?.parsed
  const row = nearestRow(layout, path)
  const entry = !parsed || isInputProblem(parsed) ? undefined : itemAt(parsed, frame.chunk)?.range
  return entry
    ? rangesInLog(shown.text, shown.move(entry), layout, row)
    : rangesOfBytes(shown, frame, { start: layout.start(row), end: layout.end(row) })
}

/** The row of a path, or of its nearest ancestor if the field is inside compressed bytes or was added by an edit. */
function nearestRow(layout: Layout, path: string): number {
  const row = layout.row(path)
  const parent = path.replace(/(?:\.[^.[]*|\[\d+\])$/, '')
  return row >= 0 ? row : parent === path ? 0 : nearestRow(layout, parent)
}

/** Longer fields are marked at one byte. */
const MAX_FAULT_BYTES = 8

/**
 * The bytes to mark for a fault: all of a short field, otherwise the byte at which its problem begins, or the last one
 * if bytes are missing.
 */
export function findFaultyBytes(layout: Layout, path: string): Range {
  const row = nearestRow(layout, path)
  const [start, end] = [layout.start(row), layout.end(row)]
  const isField = layout.isLeaf(row) && layout.shape(row).role !== 'undecoded'
  if (isField && end > start && end - start <= MAX_FAULT_BYTES) return { start, end }
  const problem = layout.problems.find((one) => one.severity !== 'info' && one.start >= start && one.start <= end)
  const at = Math.min(problem?.start ?? start, layout.bytes.length - 1)
  return { start: at, end: at + 1 }
}

/**
 * The characters of a field in a log entry. A log prints fields by name and in wire order, so the nth row with a name
 * is its nth occurrence.
 */
function rangesInLog(text: string, entry: Range, layout: Layout, row: number): Range[] {
  const field = layout.lineage(row).findLast((at) => layout.shape(at).role === 'field')
  if (field === undefined) return []
  const { name } = layout.shape(field)
  const logged = text.slice(entry.start, entry.end)
  const isInBody = layout.path(field).startsWith('body')
  const from = isInBody
    ? Math.max(0, logged.search(`"(?:${layout.subject.side}|payload)"\\s*:|(?:Request|Response)Data\\(`))
    : 0
  let nth = 0
  for (let at = 0; at < field; at++) if (layout.shape(at).name === name && layout.shape(at).role === 'field') nth++
  const key = name.replace(/\W/g, '').replace(/\B[A-Z]/g, '_?$&')
  const pattern = new RegExp(`"?\\b(?:request)?${key}"?\\s*[:=]\\s*(?:"[^"]*"|'[^']*'|[\\w.-]*)`, 'gi')
  const match = [...logged.slice(from).matchAll(pattern)][nth]
  const start = entry.start + from + (match?.index ?? 0)
  return match ? [{ start, end: start + match[0].length }] : []
}

/** The frame and the byte that a character is part of. */
export function byteAtCharacter(
  { found, spansOf }: ShownText,
  character: number,
): { index: number; offset: number } | undefined {
  for (const [index, frame] of found?.frames.entries() ?? []) {
    const spans = spansOf(frame)
    const at = spans.findLastIndex((start, i) => i % 2 === 0 && start <= character && character <= spans[i + 1]!)
    if (at >= 0) return { index, offset: at / 2 }
  }
  return undefined
}

/**
 * The characters to dim: everything but the bytes, such as offsets and ASCII columns; in a log, everything but its
 * entries.
 */
export function ignoredRanges(text: string, { parsed, explanation }: InputResult): readonly Range[] {
  // The words around an error message belong to it.
  if (isInputProblem(parsed) || explanation) return []
  if (parsed.documents || parsed.chunks.length === 0 || parsed.chunks.some(({ spans }) => !spans)) return parsed.skipped
  const used = new Uint8Array(text.length)
  for (const { spans = [] } of parsed.chunks)
    for (let i = 0; i < spans.length; i += 2) used.fill(1, spans[i], spans[i + 1])
  const ranges: Range[] = []
  for (let start = used.indexOf(0); start >= 0;) {
    const next = used.indexOf(1, start)
    const end = next < 0 ? text.length : next
    if (/[^\s,:]/.test(text.slice(start, end))) ranges.push({ start, end })
    start = used.indexOf(0, end)
  }
  return ranges
}
