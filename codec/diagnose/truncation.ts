/** Tells a frame that only lacks bytes from one that is malformed. */
import { formatCount, formatNumber, formatQuantity } from '../bytes/quantities.ts'
import type { Range } from '../bytes/range.ts'
import { findPath } from '../layout/find-path.ts'
import { formatProblem } from '../layout/format-problem.ts'
import type { Layout } from '../layout/layout.ts'
import { MAX_FRAME_BYTES } from '../layout/problem.ts'
import type { Explanation } from './diagnosis.ts'
import type { Diagnostic } from './diagnostic.ts'
import { lacksOnlyItsEnd, severeProblems } from './severe-problems.ts'

/**
 * Whether the bytes end at a gap, or inside a field while the size and all lengths agree that more should follow.
 * `best` is the best explanation. Its fix makes the frame malformed, unless truncation explains as much.
 */
export function isOnlyTruncated(layout: Layout, best?: Explanation): boolean {
  const severe = severeProblems(layout)
  const size = severe.find(({ code }) => code === 'size-mismatch')
  const hasAllFields = size !== undefined && layout.row('body') >= 0 && layout.isWhole(layout.row('body'))
  const isSizePossible = Number(size?.actual ?? 0) <= MAX_FRAME_BYTES
  const hasBetterCause = best?.fix !== undefined && best.doubt !== 'cut'
  return severe.length > 0 && lacksOnlyItsEnd(layout) && isSizePossible && !hasAllFields && !hasBetterCause
}

/** `truncated, 114 of 173 bytes`. Undefined unless a size or a gap shows it: otherwise a length can be wrong. */
export function formatTruncatedSize(layout: Layout, best?: Explanation): string | undefined {
  // The tape keeps the size's problem also before a gap, and verifies no checksum.
  const [size, gap] = ['size-mismatch', 'gap'].map((own) => layout.tape.problems.find(({ code }) => code === own))
  if (!(size ?? gap) || !isOnlyTruncated(layout, best)) return undefined
  const { length } = layout.bytes
  const missing = size && layout.shape(size.row).secret !== true ? Number(size.actual) - Number(size.expected) : 0
  return `truncated, ${missing > 0 ? `${length} of ` : ''}${formatQuantity(length + missing, 'byte')}`
}

/** The size of a frame as headings and captions give it. */
export const formatFrameSize = (layout: Layout, best?: Explanation): string =>
  formatTruncatedSize(layout, best) ?? formatQuantity(layout.bytes.length, 'byte')

/** The line above a copy of some bytes, if they reach the end of a truncated frame. */
export function noteTruncation(layout: Layout, { end }: Range): string | undefined {
  const size = end < layout.bytes.length ? undefined : formatTruncatedSize(layout)
  return size && `The frame is ${size}.`
}

export function describeTruncation(layout: Layout): Diagnostic {
  const { length } = layout.bytes
  const [size, gap] = ['size-mismatch', 'gap'].map((own) => layout.problems.find(({ code }) => code === own))
  const total = size && length + Number(size.actual) - Number(size.expected)
  const consistent = `Up to that point, ${size ? 'the size and ' : ''}all lengths are consistent.`
  return {
    title: `Truncated after ${total ? `${formatNumber(length)} of ${formatCount(total, 'byte')}` : formatCount(length, 'byte')}.`,
    text: gap ? formatProblem(gap) : consistent,
    remedy: 'Paste the rest of the frame.',
    path: findPath(layout, '', length - 1),
    range: { start: length, end: length },
    isTruncation: true,
  }
}
