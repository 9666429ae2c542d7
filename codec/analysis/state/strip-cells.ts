/** Turns the runs of a log into a few cells: one for each offset if they fit, else one for each batch, and folds for the rest. */
import type { Long } from '../../bytes/numbers.ts'
import { API } from '../../catalog/api-keys.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import { type LogRuns, RUN_KINDS, type RunKind } from './log-runs.ts'
import type { StateStep } from './step.ts'

/** The first offset, and the one after the last. */
export type OffsetRange = readonly [first: number, end: number]

/** Where the bytes of a record are. */
export interface CellLocation {
  readonly frame: FrameIndex
  readonly batchStart: number
  /** The record's index in its batch; -1 for the whole batch. */
  readonly index: number
}

export interface StripCell {
  readonly first: number
  readonly end: number
  readonly kind: RunKind | 'fold'
  /** Its offsets by kind. A batch can have removed ones too. */
  readonly holds: Readonly<Partial<Record<RunKind, number>>>
  readonly batches: number
  readonly location: CellLocation | undefined
  readonly producerId: Long | undefined
  /** Whether the step has first shown it, or the end of its transaction. */
  readonly isChanged: boolean
  /** The key or value of its one record. The model keeps no bytes, so only a caller that has them sets it. */
  readonly label?: string
  /** Whether no frame names its offset. Only a caller that knows what came later sets it. */
  readonly isInferred?: boolean
}

export interface CellOptions {
  readonly maxCells: number
  /** An opened fold. */
  readonly range?: OffsetRange | undefined
  /** Offsets whose batches stay unfolded if there is room, the most important first. */
  readonly marks: readonly number[]
}

const MIN_CELLS = 3
const OPEN = RUN_KINDS.indexOf('open')

export function layOutCells(runs: LogRuns, step: StateStep, { range, marks, ...options }: CellOptions): StripCell[] {
  if (runs.from === runs.to) return []
  const maxCells = Math.max(MIN_CELLS, options.maxCells)
  const [from, to] = range ? [runs.find(range[0]), runs.find(range[1] - 1) + 1] : [runs.from, runs.to]
  const count = to - from
  if (count <= maxCells) {
    const cells = Array.from({ length: count }, (_, i) => toCell(runs, step, from + i, from + i + 1))
    for (const isEach of [true, false]) {
      const split = cells.flatMap((cell, i) => splitBatch(runs, from + i, cell, isEach ? maxCells : 0))
      if (split.length <= maxCells) return split
    }
    return cells
  }
  const bounds = new Set([from, to])
  if (range) for (let at = from; at < to; at += Math.ceil(count / maxCells)) bounds.add(at)
  else {
    const unfold = (run: number): void => {
      const added = [run, run + 1].filter((at) => !bounds.has(at))
      if (run >= from && bounds.size + added.length <= maxCells + 1) for (const at of added) bounds.add(at)
    }
    const changed = runs.newest >= 0 && step.has(runs.column(runs.newest, 'frame')) ? runs.newest : -1
    const marked = marks.map((offset) => runs.find(offset))
    for (const run of [to - 1, changed, runs.kinds.indexOf(OPEN, from), ...marked, from]) unfold(run)
    for (let i = 1; i < maxCells; i++) unfold(to - 1 - i)
  }
  const sorted = [...bounds].sort((a, b) => a - b)
  return sorted.slice(1).map((end, i) => toCell(runs, step, sorted[i]!, end))
}

function toCell(runs: LogRuns, step: StateStep, from: number, to: number): StripCell {
  const { firsts, kinds, records } = runs
  const offsets = new Float64Array(RUN_KINDS.length)
  const [removed, unseen] = [RUN_KINDS.indexOf('removed'), RUN_KINDS.indexOf('unseen')]
  let batches = 0
  for (let run = from; run < to; run++) {
    const code = kinds[run]!
    const span = firsts[run + 1]! - firsts[run]!
    const isBatch = code !== removed && code !== unseen
    const present = isBatch ? Math.min(span, records[run]!) : span
    offsets[code]! += present
    offsets[removed]! += span - present
    if (isBatch) batches++
  }
  const holds = Object.fromEntries(RUN_KINDS.flatMap((kind, code) => (offsets[code] ? [[kind, offsets[code]]] : [])))
  const cell = { first: firsts[from]!, end: firsts[to]!, holds, batches, location: undefined, producerId: undefined }
  if (to - from > 1) return { ...cell, kind: 'fold', isChanged: false }
  const [frame, producerId] = [runs.column(from, 'frame'), runs.producerIdOf(from)]
  const isChanged = step.has(frame) || step.has(runs.findDecidingFrame(from, step.last))
  if (batches === 0) return { ...cell, kind: RUN_KINDS[kinds[from]!]!, isChanged }
  const { list } = step
  const source = list.apiKey(frame) === API.Produce ? list.partner(frame) : frame
  return {
    ...cell,
    // The cleaner keeps a producer's last batch, even if it is empty.
    kind: offsets[kinds[from]!] === 0 ? 'removed' : RUN_KINDS[kinds[from]!]!,
    location: source < list.first ? undefined : { frame: source, batchStart: runs.column(from, 'start'), index: -1 },
    producerId: producerId < 0 ? undefined : producerId,
    isChanged,
  }
}

/** Into single offsets if it has at most `maxSingles`; otherwise only where compaction has removed some. */
function splitBatch(runs: LogRuns, run: number, cell: StripCell, maxSingles: number): StripCell[] {
  const { first, end, kind, location, holds } = cell
  const mask = runs.column(run, 'mask')
  const isEach = end - first <= maxSingles
  if (cell.batches === 0 || kind === 'fold' || (mask < 0 && (!isEach || holds.removed))) return [cell]
  const hasRecord = (offset: number): boolean => mask < 0 || ((mask >> (offset - first)) & 1) === 1
  const cells: StripCell[] = []
  for (let from = first, index = 0; from < end;) {
    let to = from + 1
    while (!isEach && to < end && hasRecord(to) === hasRecord(from)) to++
    const own = hasRecord(from) ? kind : 'removed'
    cells.push({
      ...cell,
      first: from,
      end: to,
      kind: own,
      holds: { [own]: to - from },
      location: location && isEach && own !== 'removed' && end - first > 1 ? { ...location, index } : location,
    })
    if (own !== 'removed') index += to - from
    from = to
  }
  return cells
}
