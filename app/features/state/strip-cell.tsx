/** One cell of the offset strip, and the words for what it holds. */
import { useContext } from 'react'
import {
  formatCount,
  formatNumber,
  type OffsetRange,
  type RunKind,
  type StripCell,
  visibleText,
} from '../../../codec/index.ts'
import { ShowSourceContext } from './state-value.tsx'

const MAX_LINE_LETTERS = 7

export const MEANINGS: Readonly<Record<RunKind, string>> = {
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
const CELL_LABELS: Readonly<Partial<Record<StripCell['kind'], string>>> = {
  committed: 'data',
  undecided: 'data?',
  unseen: '?',
  removed: '–',
}
const WIDE_LABELS: typeof CELL_LABELS = {
  commit: MEANINGS.commit,
  abort: MEANINGS.abort,
  undecided: 'end not seen',
  unseen: MEANINGS.unseen,
  removed: 'compacted',
}
export const DIVERGED = 'never copied to the new leader'
const CONTROL_KINDS: readonly RunKind[] = ['commit', 'abort', 'control']

export const formatOffsets = (first: number, end: number): string =>
  end - first === 1 ? `Offset ${first}` : `Offsets ${first} to ${end - 1}`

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

const COMPACT_NUMBER = new Intl.NumberFormat('en', { notation: 'compact' })
export const regionOf = (kind: StripCell['kind']): string =>
  CONTROL_KINDS.includes(kind as RunKind) ? 'batch' : 'record'

interface CellProps {
  readonly cell: StripCell
  readonly onRange?: ((range: OffsetRange) => void) | undefined
  readonly selected?: OffsetRange | undefined
  readonly hasWideCells?: boolean
  /** Whether only a former leader has it. */
  readonly isDiverged?: boolean
}

export function Cell({ cell, onRange, selected, hasWideCells, isDiverged }: CellProps) {
  const show = useContext(ShowSourceContext)
  const { first, end, kind, location, holds, isChanged, isInferred, label } = cell
  const text = [describeCell(cell), isInferred && 'inferred', isDiverged && DIVERGED].filter(Boolean).join(', ')
  const unfold = onRange && (() => onRange([first, end]))
  const open = kind === 'fold' ? unfold : location && show && (() => show(location.frame, undefined, location))
  const count = kind === 'fold' ? end - first : (holds[kind] ?? 0)
  const props = {
    className: `strip-cell is-${kind}${isInferred ? ' is-inferred' : ''}`,
    'data-region': regionOf(kind),
    title: text,
    'aria-current': (selected && first < selected[1] && selected[0] < end) || undefined,
    'aria-label': `${text}${isChanged ? ', changed' : ''}${kind === 'fold' && unfold ? '. Unfold' : ''}`,
    children: (
      <>
        {label === undefined ? (
          kind === 'fold' ? (
            '…'
          ) : (
            ((hasWideCells ? WIDE_LABELS : CELL_LABELS)[kind] ?? kind)
          )
        ) : (
          <RecordLabel text={visibleText(label)} />
        )}
        {end - first > 1 && <small>{`×${COMPACT_NUMBER.format(count)}`}</small>}
      </>
    ),
  }
  return (
    <li className={isDiverged ? 'is-diverged' : undefined} translate="no">
      <span className={isChanged ? 'is-changed' : undefined} aria-hidden>
        {first >= 1e6 && <span className={first < 1e9 ? 'strip-short' : undefined}>…{String(first).slice(-5)}</span>}
        {first < 1e9 && <span className={first >= 1e6 ? 'strip-long' : undefined}>{first}</span>}
      </span>
      {open ? <button type="button" onClick={open} {...props} /> : <span role="img" {...props} />}
    </li>
  )
}

/** Renders a record's label in at most two lines, with the break after the first word or the key. */
function RecordLabel({ text }: { readonly text: string }) {
  const at = text.length > MAX_LINE_LETTERS ? text.search(/[ =@-]/) + 1 : 0
  return [text.slice(0, at), text.slice(at)].map((line, i) => line !== '' && <span key={i}>{line}</span>)
}
