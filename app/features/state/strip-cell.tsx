/** One cell of the offset strip. */
import { useContext } from 'react'
import {
  describeCell,
  DIVERGED_MEANING,
  formatCellCount,
  nameCell,
  type OffsetRange,
  regionOfCell,
  splitCellLabel,
  type StripCell,
  visibleText,
} from '../../../codec/index.ts'
import { ShowSourceContext } from './state-value.tsx'

interface CellProps {
  readonly cell: StripCell
  readonly onRange?: ((range: OffsetRange) => void) | undefined
  readonly selected?: OffsetRange | undefined
  readonly hasWideCells?: boolean
  /** Whether only a former leader has it. */
  readonly isDiverged?: boolean
}

export function Cell({ cell, onRange, selected, hasWideCells = false, isDiverged }: CellProps) {
  const show = useContext(ShowSourceContext)
  const { first, end, kind, location, isChanged, isInferred, label } = cell
  const text = [describeCell(cell), isInferred && 'inferred', isDiverged && DIVERGED_MEANING].filter(Boolean).join(', ')
  const unfold = onRange && (() => onRange([first, end]))
  const open = kind === 'fold' ? unfold : location && show && (() => show(location.frame, undefined, location))
  const count = formatCellCount(cell)
  const lines = label === undefined ? undefined : splitCellLabel(visibleText(label))
  // Voice control finds a button by the text that it shows.
  const shown = open ? `, shown as ${[...(lines ?? [nameCell(kind, hasWideCells)]), count ?? ''].join(' ').trim()}` : ''
  const props = {
    className: `strip-cell is-${kind}${isInferred ? ' is-inferred' : ''}`,
    'data-region': regionOfCell(kind),
    title: text,
    'aria-current': (selected && first < selected[1] && selected[0] < end) || undefined,
    'aria-label': `${text}${isChanged ? ', changed' : ''}${shown}${kind === 'fold' && unfold ? '. Unfold' : ''}`,
    children: (
      <>
        {lines?.map((line, i) => <span key={i}>{line}</span>) ?? nameCell(kind, hasWideCells)}
        {count !== undefined && <small>{count}</small>}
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
