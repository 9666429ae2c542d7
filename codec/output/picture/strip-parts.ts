/** What an offset strip shows, and its words. The page and the picture both draw from it. */
import { formatCount, formatNumber } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { RunKind } from '../../analysis/state/log-runs.ts'
import type { OffsetStrip } from '../../analysis/state/offset-strip.ts'
import type { StateValue } from '../../analysis/state/step.ts'
import type { StripCell } from '../../analysis/state/strip-cells.ts'

type CellKind = StripCell['kind']

/** With more compacted batches than this, one note replaces their separate notes. */
const MAX_COMPACTION_NOTES = 3
const MAX_LINE_LETTERS = 7
const TRANSACTIONAL_KINDS: readonly CellKind[] = ['committed', 'aborted', 'open', 'undecided', 'commit', 'abort']
const CONTROL_KINDS: readonly CellKind[] = ['commit', 'abort', 'control']

const MEANINGS: Readonly<Record<RunKind, string>> = {
  data: 'records',
  committed: 'committed',
  aborted: 'aborted',
  open: 'in an open transaction',
  undecided: 'transaction end not seen',
  commit: 'commit marker',
  abort: 'abort marker',
  control: 'control batch',
  removed: 'removed by compaction',
  unseen: 'not seen',
}
const CELL_LABELS: Readonly<Partial<Record<CellKind, string>>> = {
  committed: 'data',
  undecided: 'data?',
  unseen: '?',
  removed: '–',
  fold: '…',
}
const WIDE_LABELS: typeof CELL_LABELS = {
  commit: 'commit marker',
  abort: 'abort marker',
  undecided: 'end not seen',
  unseen: 'not seen',
  removed: 'compacted',
  fold: '…',
}
export const DIVERGED_MEANING = 'never copied to the new leader'

export const formatOffsets = (first: number, end: number): string =>
  end - first === 1 ? `Offset ${first}` : `Offsets ${first} to ${end - 1}`

export const formatLeader = (node: number): string => (node < 0 ? 'none' : `Broker ${node}`)

/** The metadata log is replicated among controllers too. */
export const formatReplica = ({ topic }: OffsetStrip, node: number): string =>
  topic === '__cluster_metadata' && node >= 0 ? `Node ${node}` : formatLeader(node)

export const regionOfCell = (kind: CellKind): 'batch' | 'record' => (CONTROL_KINDS.includes(kind) ? 'batch' : 'record')

function describeCount(kind: RunKind, count: number): string {
  if (kind === 'data') return formatCount(count, 'record')
  if (kind === 'control') return formatCount(count, 'control record')
  return CONTROL_KINDS.includes(kind) ? formatCount(count, MEANINGS[kind]) : `${formatNumber(count)} ${MEANINGS[kind]}`
}

/** `Offsets 0 to 99: 80 records, 20 removed by compaction`. */
export function describeCell({ first, end, kind, holds, batches, producerId, label }: StripCell): string {
  const parts =
    kind !== 'fold' && kind !== 'data' && end - first === 1
      ? [MEANINGS[kind]]
      : Object.entries(holds).map(([contentKind, count]) => describeCount(contentKind as RunKind, count))
  if (label !== undefined) parts.unshift(visibleText(label))
  if (kind === 'fold') parts.push(formatCount(batches, 'batch', 'batches'))
  if (producerId !== undefined && kind !== 'removed') parts.push(`producer ${producerId}`)
  return `${formatOffsets(first, end)}: ${parts.join(', ')}`
}

/** What a cell without a record's label says. A wide one has room for names such as "commit marker". */
export const nameCell = (kind: CellKind, isWide: boolean): string => (isWide ? WIDE_LABELS : CELL_LABELS)[kind] ?? kind

/** A label in at most two lines, with the break after the first word or the key. */
export function splitCellLabel(text: string): string[] {
  const at = text.length > MAX_LINE_LETTERS ? text.search(/[ =@-]/) + 1 : 0
  return [text.slice(0, at), text.slice(at)].filter((line) => line !== '')
}

let compactNumber: Intl.NumberFormat | undefined

/** `×1.2K` for a cell of several offsets. */
export function formatCellCount({ first, end, kind, holds }: StripCell): string | undefined {
  if (end - first <= 1) return undefined
  compactNumber ??= new Intl.NumberFormat('en', { notation: 'compact' })
  return `×${compactNumber.format(kind === 'fold' ? end - first : (holds[kind] ?? 0))}`
}

/** How a follower with this log end offset shows a cell of its leader. It has a part of a `fold`. */
export const copiedKind = ({ first, end, kind }: StripCell, logEndOffset: number): CellKind | 'missing' =>
  end <= logEndOffset ? kind : first < logEndOffset ? 'fold' : 'missing'

/** The position of an offset, in cells from the left edge; undefined if it is outside the strip. */
export function locateOffset(cells: readonly StripCell[], offset: number): number | undefined {
  const at = cells.findIndex(({ first, end }) => first <= offset && offset <= end)
  if (at < 0) return undefined
  const { first, end } = cells[at]!
  const fraction = (offset - first) / (end - first)
  // An offset inside a cell stays away from the cell's edges, which stand for other offsets.
  return at + (fraction === 0 || fraction === 1 ? fraction : 0.15 + 0.7 * fraction)
}

export interface StripParts {
  /** The known bounds. `at` is as `locateOffset` gives it. */
  readonly pins: readonly { readonly name: string; readonly known: StateValue<number>; readonly at?: number }[]
  /** The names of the bounds that are worth calling unknown. */
  readonly unknown: readonly string[]
  /** Whether the leader, its epoch and the ISR are worth showing. */
  readonly showsLeadership: boolean
  /** The length of the longest log, in cells. */
  readonly columns: number
  readonly legend: readonly { readonly kind: RunKind; readonly meaning: string }[]
  readonly hasDiverged: boolean
  /** Sentences on the cells that cannot show what they hold. */
  readonly cellNotes: readonly string[]
  /** A sentence that stands for many of these. */
  readonly compactionNote: string | undefined
}

/** `isBrief` omits unknown offsets, the leader of a single replica, and the last stable offset without transactions. */
export function stripParts(strip: OffsetStrip, isBrief: boolean): StripParts {
  const { cells, leader, followers, isInFiles, lastStableOffset, highWatermark, logStartOffset } = strip
  const hasTransactions = cells.some(({ kind }) => TRANSACTIONAL_KINDS.includes(kind))
  // A lower value that was seen before the high watermark moved is out of date, not a sign of a transaction.
  const isOutdated = (lastStableOffset?.frame ?? -1) < (highWatermark?.frame ?? -1)
  const isStable = !hasTransactions && (isOutdated || lastStableOffset?.value === highWatermark?.value)
  const isAlone = strip.isr?.value.length === 1 && followers.length === 0 && leader?.before === undefined
  const bounds = [
    [isInFiles ? 'end of these files' : 'log end offset', strip.logEndOffset],
    [isInFiles ? 'checkpointed high watermark' : 'high watermark', highWatermark],
    ['last stable offset', isBrief && isStable ? undefined : lastStableOffset],
  ] as const
  const hasDeleted = (logStartOffset?.value ?? 0) > (cells[0]?.first ?? Infinity)
  const start = ['deleted before', hasDeleted ? logStartOffset : undefined] as const
  const kinds = new Set(cells.flatMap(({ kind }) => (kind === 'fold' ? [] : kind)))
  if (isBrief && kinds.size === 1) kinds.delete('data')
  const compacted = cells.filter(({ kind, holds }) => kind !== 'fold' && kind !== 'removed' && holds.removed)
  const hasManyCompacted = compacted.length > MAX_COMPACTION_NOTES
  const noted = cells.filter((cell) => cell.kind === 'fold' || (!hasManyCompacted && compacted.includes(cell)))
  const formerLogs = followers.flatMap(({ formerLog }) => formerLog ?? [])
  return {
    pins: [...bounds, start].flatMap(([name, known]) =>
      known ? { name, known, at: locateOffset(cells, known.value) } : [],
    ),
    unknown: isInFiles || isBrief ? [] : bounds.filter(([, known]) => !known).map(([name]) => name),
    showsLeadership: isBrief ? !isAlone : !isInFiles || leader !== undefined,
    columns: Math.max(1, cells.length, ...formerLogs.map((log) => log.cells.length)),
    legend: [...kinds].map((kind) => ({
      kind,
      meaning: kind === 'open' && isInFiles ? 'open at the end of these files' : MEANINGS[kind],
    })),
    hasDiverged: formerLogs.some((log) => log.cells.some(({ first }) => first >= log.divergesAt)),
    cellNotes: strip.range ? [] : noted.map((cell) => `${describeCell(cell)}.`),
    compactionNote: hasManyCompacted
      ? `Compaction has removed offsets from ${compacted.length} of the batches shown.`
      : undefined,
  }
}
