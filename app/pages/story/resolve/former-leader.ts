/**
 * Two logs in one strip. The model keeps one log for each partition, but after a crash the old leader can have records
 * that the new one lacks. The strip from before the crash tells them apart: it has the old leader's records, and the
 * offset up to which the new leader had confirmed them as a follower.
 */
import type { OffsetStrip, StateSection, StripCell } from '../../../../codec/index.ts'

/** Puts the former leader's log in place of the strip's followers. `earlier` is the last state under that leader. */
export function withFormerLeader(
  state: readonly StateSection[],
  earlier: readonly StateSection[] | undefined,
): StateSection[] {
  const before = earlier?.find((section) => section.kind === 'strip')
  if (!before) throw new RangeError('formerLeaderAt names no earlier step with a strip.')
  return state.map((section) => (section.kind === 'strip' ? { ...section, ...splitLogs(section, before) } : section))
}

function splitLogs(now: OffsetStrip, before: OffsetStrip): Partial<OffsetStrip> {
  const node = before.leader?.value
  const copied = before.followers.find((one) => one.node === now.leader?.value)?.logEndOffset
  const returned = now.followers.find((one) => one.node === node)
  const end = returned?.logEndOffset ?? (before.logEndOffset && unchanged(before.logEndOffset))
  if (node === undefined || !copied || !end) throw new RangeError('The recording does not show the ends of both logs.')
  const isUncopied = ({ first, location }: StripCell): boolean =>
    first >= copied.value && before.cells.some((cell) => cell.location?.frame === location?.frame)
  const cells = now.cells.filter((cell) => !isUncopied(cell))
  const formerLog = { cells: cellsUpTo(before.cells, end.value), divergesAt: copied.value }
  return {
    cells,
    logEndOffset: cells.length < now.cells.length ? { ...unchanged(copied), isInferred: true } : now.logEndOffset,
    followers: [{ node, logEndOffset: end, highWatermark: undefined, formerLog }],
  }
}

const unchanged = <Value>(known: Value): Value => ({ ...known, isChanged: false, before: undefined })

/** Truncates the cells at an offset, or extends them with one for the records that no frame shows. */
function cellsUpTo(all: readonly StripCell[], end: number): StripCell[] {
  const cells = all.filter((cell) => cell.end <= end).map((cell) => ({ ...cell, isChanged: false }))
  const first = cells.at(-1)?.end ?? end
  if (first === end) return cells
  const holds = { unseen: end - first }
  return [
    ...cells,
    { first, end, kind: 'unseen', holds, batches: 0, location: undefined, producerId: undefined, isChanged: false },
  ]
}
