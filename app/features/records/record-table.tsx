/** The table of records. Only the rows in view are drawn, and the worker reads them as they come into view. */
import { memo, useEffect, useEffectEvent, useId, useRef, useState } from 'react'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { VirtualList } from '../../ui/virtual-list.tsx'
import type { RecordCell, RecordRef, RecordRow, RecordsState } from '../../workers/conversation/record-list.ts'

const ROW_HEIGHT = { wide: 28, narrow: 48 }
/** Rows are requested in steps of this many, with one step beyond each edge. */
const ROWS_PER_REQUEST = 16
const COLUMNS = ['API', 'Topic', 'Partition', 'Offset', 'Timestamp (UTC)', 'Key', 'Value', 'Headers']

interface RecordTableProps {
  readonly state: RecordsState
  readonly rows: readonly RecordRow[]
  readonly filter: string
  /** Whether a table that is scrolled to its end stays there as it grows. */
  readonly isLive: boolean
  /**
   * The exchange of the one record that the page shows below the table. Without it, the table keeps its own selection.
   */
  readonly shown?: number | undefined
  /** Where its own selection starts: the record that is still open after a reload, another tab or another filter. */
  readonly opened: RecordRef | null
  readonly findRow: (exchange: number, ordinal?: number) => Promise<number | undefined>
  readonly onView: (from: number, to: number) => void
  /** Called when the arrow keys reach a row. */
  readonly onPreview?: ((row: RecordRow) => void) | undefined
  readonly onOpen: (row: RecordRow) => void
}

export function RecordTable(props: RecordTableProps) {
  const { state, rows, filter, isLive, shown, opened, findRow, onView, onPreview, onOpen } = props
  const { first, count } = state
  const id = useId()
  const rowHeight = useMedia(NARROW) ? ROW_HEIGHT.narrow : ROW_HEIGHT.wide
  /** The row that the user chose by key or click. It stays active until the page shows another record. */
  const [choice, setChoice] = useState<{ readonly row: number; readonly shown: number | undefined }>()
  const [wanted, setWanted] = useState<{ readonly row: number; readonly isShown?: true } | null>(null)
  const shownRow = rows.find(({ exchange }) => exchange === shown)?.row
  const active = (choice && choice.shown === shown ? choice.row : (shownRow ?? choice?.row)) ?? null
  // The chosen row may not have arrived from the worker yet.
  const activeRow = rows.find(({ row }) => row === active)
  const preview = useEffectEvent(() => activeRow && onPreview?.(activeRow))
  const previewed = useRef(wanted)
  useEffect(() => {
    if (!activeRow || wanted?.isShown || previewed.current === wanted) return
    previewed.current = wanted
    preview()
  }, [activeRow, wanted])
  const revealShown = useEffectEvent(() => {
    if (shown === undefined) return
    void findRow(shown).then((row) => {
      // A key that was pressed meanwhile has priority.
      if (row !== undefined) setWanted((now) => (now === wanted || now?.isShown ? { row, isShown: true } : now))
    })
  })
  useEffect(() => revealShown(), [shown, count])
  const chooseOpened = useEffectEvent((row: number | undefined) => {
    // The worker can find a row before it has reported it, and the table cannot scroll there yet.
    if (row === undefined || row >= count || choice) return
    setChoice({ row: first + row, shown })
    setWanted({ row, isShown: true })
  })
  const findOpened = useEffectEvent(() => {
    if (opened && !choice) void findRow(opened.exchange, opened.ordinal).then((row) => chooseOpened(row))
  })
  useEffect(() => findOpened(), [opened, state.revision])
  // The page now shows another record. Store that, so that a return to the previous one counts as a change too.
  if (choice && choice.shown !== shown && shownRow !== undefined) setChoice({ row: shownRow, shown })

  const step = (by: number): void => {
    const row = Math.max(0, Math.min(count - 1, (active === null ? -1 : active - first) + by))
    setChoice({ row: first + row, shown })
    setWanted({ row })
  }
  return (
    <VirtualList
      count={count}
      rowHeight={rowHeight}
      isLive={isLive}
      wanted={wanted}
      filter={filter}
      className="record-table"
      data-empty={state.emptyColumns.join(' ')}
      data-wide-keys={rows.some(({ hasStructKey }) => hasStructKey) || undefined}
      role="grid"
      aria-label="Records"
      aria-rowcount={count + 1}
      aria-activedescendant={activeRow && `${id}-${activeRow.row}`}
      moved={-first}
      selected={active}
      head={HEAD}
      onView={(top, visible) => {
        const from = (Math.floor((first + top) / ROWS_PER_REQUEST) - 1) * ROWS_PER_REQUEST
        onView(from, from + Math.ceil(visible) + 3 * ROWS_PER_REQUEST)
      }}
      onStep={step}
      onOpen={() => activeRow && onOpen(activeRow)}
    >
      {(topOf) =>
        rows.map((row) => (
          <div
            key={row.row}
            id={`${id}-${row.row}`}
            className="record-row"
            role="row"
            aria-rowindex={row.row - first + 2}
            aria-selected={row.row === active}
            style={{ top: topOf(row.row - first), height: rowHeight }}
            onClick={() => {
              setChoice({ row: row.row, shown })
              // Its bytes can take their height from the table.
              setWanted({ row: row.row - first, isShown: true })
              onOpen(row)
            }}
          >
            <Cells row={row} />
          </div>
        ))
      }
    </VirtualList>
  )
}

const HEAD = (
  <div className="record-row is-head" role="row" aria-rowindex={1}>
    {COLUMNS.map((title) => (
      <span key={title} role="columnheader">
        {title}
      </span>
    ))}
  </div>
)

const Cells = memo(function Cells({ row }: { readonly row: RecordRow }) {
  return (
    <>
      <span translate="no" role="gridcell">
        {row.api}
      </span>
      <span translate="no" role="gridcell" title={row.topic}>
        {row.topic}
      </span>
      <span translate="no" role="gridcell">
        {row.partition}
      </span>
      <span
        translate="no"
        role="gridcell"
        title={row.offset || (row.api === '' ? 'Not printed' : 'No response assigned an offset')}
      >
        {row.offset || '?'}
      </span>
      <span translate="no" role="gridcell">
        {row.timestamp.replace('T', ' ').replace('Z', '')}
      </span>
      <PartCell cell={row.key} />
      <PartCell cell={row.value} marks={row.marks} showsSchema />
      <span translate="no" role="gridcell" title={row.headers}>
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

function PartCell({
  cell: { text, isUnknown, schema, problem, missingId },
  marks = [],
  showsSchema = false,
}: PartCellProps) {
  const isBad = problem !== undefined && missingId === undefined
  // A schema GUID is shortened to its first eight characters.
  const label = schema.replace(/schema id (\w{8})[\w-]{8,}/, 'id $1…').replace('schema id', 'id')
  return (
    <span role="gridcell" className="record-part" title={[problem ?? schema, text].filter(Boolean).join('\n')}>
      {marks.map((mark) => (
        <b key={mark} className={/^(?:aborted|rejected|unknown|wrong CRC)/.test(mark) ? 'is-bad' : undefined}>
          {mark}
        </b>
      ))}
      {text !== null ? <span translate="no">{text}</span> : <i>{isUnknown ? 'not printed' : 'null'}</i>}
      {(showsSchema || isBad) && label !== '' && (
        <small className={isBad ? 'is-bad' : undefined} translate="no">
          {label}
        </small>
      )}
    </span>
  )
}
