/** The table of records. Only the rows in view are drawn, and the worker reads them as they come into view. */
import { type KeyboardEvent, memo, useEffect, useEffectEvent, useId, useLayoutEffect, useRef, useState } from 'react'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { useRowScroller } from '../../ui/use-row-scroller.ts'
import type { RecordCell, RecordRow, RecordsState } from '../../workers/conversation/record-list.ts'

const ROW_HEIGHT = { wide: 28, narrow: 48 }
/** Rows are requested in steps of this many, with one step beyond each edge. */
const STEP = 16
const COLUMNS = ['API', 'Topic', 'Partition', 'Offset', 'Timestamp (UTC)', 'Key', 'Value', 'Headers']

interface RecordTableProps {
  readonly state: RecordsState
  readonly rows: readonly RecordRow[]
  /** Whether a table that is scrolled to its end stays there as it grows. */
  readonly isLive: boolean
  readonly onView: (from: number, to: number) => void
  /** When the arrow keys reach a row. */
  readonly onPreview?: ((row: RecordRow) => void) | undefined
  readonly onOpen: (row: RecordRow) => void
}

export function RecordTable({ state: { first, count }, rows, isLive, onView, onPreview, onOpen }: RecordTableProps) {
  const id = useId()
  const scroller = useRef<HTMLDivElement>(null)
  const rowHeight = useMedia(NARROW) ? ROW_HEIGHT.narrow : ROW_HEIGHT.wide
  const [active, setActive] = useState<number>()
  const view = useRef({ visible: 0, isAtEnd: true, first })
  const { height, shift, show, moveBy } = useRowScroller(scroller, count, rowHeight, (top, visible, isScrolled) => {
    view.current.visible = Math.floor(visible)
    if (isScrolled) view.current.isAtEnd = top + visible > count - 1
    const from = (Math.floor((first + top) / STEP) - 1) * STEP
    onView(from, from + Math.ceil(visible) + 3 * STEP)
  })

  const keepPlace = useEffectEvent(() => {
    if (first !== view.current.first) moveBy(view.current.first - first)
    view.current.first = first
    if (isLive && view.current.isAtEnd && active === undefined && count > 0) show(count - 1)
  })
  useLayoutEffect(() => keepPlace(), [first, count])

  // The row that a key went to can still be on its way.
  const activeRow = rows.find(({ row }) => row === active)
  const preview = useEffectEvent(() => activeRow && onPreview?.(activeRow))
  const wantsPreview = useRef(false)
  useEffect(() => {
    if (!activeRow || !wantsPreview.current) return
    wantsPreview.current = false
    preview()
  }, [activeRow])

  const onKeyDown = (event: KeyboardEvent): void => {
    const page = view.current.visible
    const by = { ArrowDown: 1, j: 1, ArrowUp: -1, k: -1, PageDown: page, PageUp: -page, Home: -count, End: count }[
      event.key
    ]
    if (event.altKey || count === 0) return
    if (event.key === 'Enter' && activeRow) onOpen(activeRow)
    else if (by === undefined) return
    else {
      const next = Math.max(0, Math.min(count - 1, (active === undefined ? -1 : active - first) + by))
      wantsPreview.current = true
      setActive(first + next)
      show(next)
    }
    event.preventDefault()
  }

  return (
    <div
      ref={scroller}
      className="record-table"
      role="grid"
      aria-label="Records"
      aria-rowcount={count + 1}
      aria-activedescendant={activeRow && `${id}-${activeRow.row}`}
      tabIndex={0}
      onKeyDown={onKeyDown}
    >
      <div className="record-row is-head" role="row" aria-rowindex={1}>
        {COLUMNS.map((title) => (
          <span key={title} role="columnheader">
            {title}
          </span>
        ))}
      </div>
      <div className="record-rows" role="presentation" style={{ height }}>
        {rows.map((row) => (
          <div
            key={row.row}
            id={`${id}-${row.row}`}
            className="record-row"
            role="row"
            aria-rowindex={row.row - first + 2}
            aria-selected={row.row === active}
            style={{ top: (row.row - first) * rowHeight + shift, height: rowHeight }}
            onClick={() => {
              setActive(row.row)
              onOpen(row)
            }}
          >
            <Cells row={row} />
          </div>
        ))}
      </div>
    </div>
  )
}

const Cells = memo(function Cells({ row }: { readonly row: RecordRow }) {
  return (
    <>
      <span role="gridcell">{row.api}</span>
      <span role="gridcell" title={row.topic}>
        {row.topic}
      </span>
      <span role="gridcell">{row.partition}</span>
      <span role="gridcell" title={row.offset || 'No response assigned an offset'}>
        {row.offset || '?'}
      </span>
      <span role="gridcell">{row.timestamp.replace('T', ' ').replace('Z', '')}</span>
      <PartCell cell={row.key} />
      <PartCell cell={row.value} marks={row.marks} showsSchema />
      <span role="gridcell" title={row.headers}>
        {row.headers}
      </span>
    </>
  )
})

interface PartCellProps {
  readonly cell: RecordCell
  readonly marks?: readonly string[]
  readonly showsSchema?: boolean
}

function PartCell({ cell: { text, schema, problem, missingId }, marks = [], showsSchema = false }: PartCellProps) {
  const isBad = problem !== undefined && missingId === undefined
  // A GUID is recognised by its start.
  const label = schema.replace(/schema id (\w{8})[\w-]{8,}/, 'id $1…').replace('schema id', 'id')
  return (
    <span role="gridcell" className="record-part" title={[problem ?? schema, text].filter(Boolean).join('\n')}>
      {marks.map((mark) => (
        <b key={mark} className={/^(?:aborted|rejected)/.test(mark) ? 'is-bad' : undefined}>
          {mark}
        </b>
      ))}
      {text ? <span>{text}</span> : <i>{text === null ? 'null' : 'empty'}</i>}
      {(showsSchema || isBad) && label !== '' && <small className={isBad ? 'is-bad' : undefined}>{label}</small>}
    </span>
  )
}
