/** The causes of a malformed frame, as the panel above the tree tells them and grid, tree and text mark them. */
import {
  formatCount,
  formatNumber,
  formatProblem,
  hasSecrets,
  hexDigits,
  hexText,
  isBroken,
  type Layout,
  MAX_FRAME_BYTES,
  type Problem,
  sameBytes,
  type Splice,
} from '../../../codec/index.ts'
import { hedgeCause } from '../../text/hedged-cause.ts'
import type { Mistake } from '../../document/shown-bytes.ts'
import { withFieldNames } from '../../text/row-labels.ts'
import type { ExplainedCause } from '../../workers/paste-types.ts'
import { prefixLength } from '../grid/leaves.ts'

/** Longer places and changes are not marked byte by byte. */
const MAX_MISTAKE_BYTES = 16

/** Returns `path` if the layout has such a row, and otherwise the path of the row at `offset`. */
export function findPath(layout: Layout, path: string, offset: number): string {
  const named = path === '' ? -1 : layout.row(path)
  return layout.path(Math.max(0, named >= 0 ? named : layout.at(Math.min(offset, layout.bytes.length - 1))))
}

export function listMistakes(layout: Layout, causes: readonly ExplainedCause[], hasDoubt: boolean): Mistake[] {
  return causes.map(({ title, text, remedy, path, offset, end, change }, i) => {
    const isBrief = change && Math.max(change.end - change.start, change.bytes.length) <= MAX_MISTAKE_BYTES
    const place = end > offset && end - offset <= MAX_MISTAKE_BYTES ? { start: offset, end } : undefined
    return {
      number: causes.length > 1 ? i + 1 : undefined,
      title,
      text: withFieldNames(text, layout),
      remedy: remedy && withFieldNames(remedy, layout),
      path: findPath(layout, path, offset),
      range: isBrief ? { start: change.start, end: change.end } : place,
      replacement: isBrief && !hasSecrets(layout) ? change.bytes : undefined,
      hedge: hasDoubt ? 'Possible' : undefined,
    }
  })
}

/** The layout before bytes were typed in the grid, and what was written over it. */
export interface Typed {
  readonly base: Layout
  readonly change: Splice
}

/**
 * The mistake of typing over bytes of a frame that was intact, and the bytes that correct it. This needs no search, which
 * could find another cause that fits too. `repaired` has the typed bytes with the right lengths and checksums.
 */
export function blameTyping(
  layout: Layout,
  { base, change: { start, end, bytes: written } }: Typed,
  repaired: Uint8Array | undefined,
  problem: Problem,
): { readonly mistake: Mistake; readonly bytes: Uint8Array } | undefined {
  const isOverwrite = written.length === end - start && layout.bytes.length === base.bytes.length
  if (!isOverwrite || written.length > MAX_MISTAKE_BYTES || base.problems.some(({ severity }) => isBroken(severity)))
    return undefined
  const old = base.bytes.subarray(start, end)
  const isSecret = hasSecrets(base) || hasSecrets(layout)
  const row = base.at(start)
  const path = withFieldNames(base.path(row), base)
  const isLength = base.content(row) !== undefined && start < base.start(row) + prefixLength(base, row)
  const bytes = repaired ?? base.bytes
  const isUndone = sameBytes(bytes, base.bytes)
  const mistake: Mistake = {
    title: `You typed ${isSecret ? 'over the bytes' : `${hexText(written)} over ${hexText(old)}`} at 0x${hexDigits(start)}`,
    text: `That is ${isLength ? 'the length of' : 'in'} ${path}. Decoding now fails. ${withFieldNames(formatProblem(problem), layout)}`,
    remedy: isUndone
      ? `Restore ${isSecret ? 'the bytes' : hexText(old)}.`
      : 'Fix lengths and checksums. The other bytes stay as you typed them.',
    path: findPath(layout, base.path(row), start),
    range: { start, end },
    replacement: isUndone && !isSecret ? old : undefined,
  }
  return { mistake, bytes }
}

/** Whether the bytes end inside a field, and the size and all lengths agree that more should follow. */
export function isTruncated({ problems }: Layout): boolean {
  const severe = problems.filter(({ severity }) => isBroken(severity))
  const size = severe.find(({ code }) => code === 'size-mismatch')
  const isSizePossible = size !== undefined && Number(size.actual) <= MAX_FRAME_BYTES
  return isSizePossible && severe.length > 1 && severe.every(({ severity }) => severity === 'incomplete')
}

/** The one mistake of such a frame, at its end. */
export function blameTruncation(layout: Layout): Mistake {
  const { length } = layout.bytes
  const { actual, expected } = layout.problems.find(({ code }) => code === 'size-mismatch')!
  const missing = Number(actual) - Number(expected)
  return {
    title: `Truncated after ${formatNumber(length)} of ${formatCount(length + missing, 'byte')}`,
    text: 'Up to that point, the size and all lengths are consistent.',
    remedy: 'Paste the rest of the frame.',
    path: findPath(layout, '', length - 1),
    range: { start: length, end: length },
    isTruncation: true,
  }
}

export const titleOfCause = ({ title, hedge }: Mistake): string => (hedge ? hedgeCause(hedge, title) : title)
