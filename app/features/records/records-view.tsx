/**
 * The records of the enclosing conversation: their table, the progress, notes on what could not be read, and the
 * exports.
 */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { formatCount, formatNumber } from '../../../codec/index.ts'
import type { RecordFormat } from '../../../codec/index.ts'
import { showSchemaDialog } from '../../document/schema-store.ts'
import { Button } from '../../ui/button.tsx'
import { Menu, MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { showProgress, warn } from '../../ui/messages.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { saveBlob } from '../../ui/save-bytes.ts'
import type { RecordRow, RecordsState } from '../../workers/conversation/record-list.ts'
import { Stopped } from '../../workers/worker-client.ts'
import { type Conversation, useConversation, useConversationState } from '../conversation/conversation-store.ts'
import { savedNameOf } from '../conversation/saved-name.ts'
import { RecordTable } from './record-table.tsx'
import './records.css'

const NOT_STARTED: RecordsState = {
  run: -1,
  revision: 0,
  first: 0,
  count: 0,
  counted: 0,
  unit: 'record',
  emptyColumns: [],
  progress: 0,
  status: 'listing',
  notes: [],
}
const EXPORT_ROWS = 20_000

interface RecordsViewProps {
  /** Set on the paste page, which shows one of the records below, and has its own count and advice on schemas. */
  readonly isPasted?: boolean
  readonly shown?: number
  /** Controls at the start of the bar. */
  readonly children?: ReactNode
  readonly onPreview?: ((row: RecordRow) => void) | undefined
  readonly onOpen: (row: RecordRow) => void
}

function report(error: unknown): undefined {
  if (!(error instanceof Stopped)) warn(`The records cannot be read: ${(error as Error).message}`)
}

export function RecordsView({ isPasted = false, children, ...props }: RecordsViewProps) {
  const conversation = useConversation()
  const state = useConversationState(({ records }) => records) ?? NOT_STARTED
  const isLive = useConversationState((open) => open.isLive)
  const isLog = useConversationState((open) => open.state?.log !== undefined)
  const filter = useConversationState((open) => open.state?.filter ?? '')
  const opened = useConversationState(({ record }) => record)
  const [rows, onView] = useRows(state)
  const isOpen = useConversationState((open) => open.state !== null)
  useEffect(() => {
    if (!isOpen) return undefined
    conversation.callRecords((records) => records.watch(true)).catch(report)
    return () => void conversation.callRecords((records) => records.watch(false)).catch(report)
  }, [conversation, isOpen])

  const { count, counted, unit, status, notes, maskNote } = state
  const cells = rows.flatMap(({ key, value }) => [key, value])
  const missing = isPasted ? [] : [...new Set(cells.flatMap(({ missingId }) => missingId ?? []))]
  const isListing = status === 'listing'
  // A paste is listed so quickly that progress would only flicker.
  const showsProgress = status !== 'done' && (!isPasted || count > 0)
  return (
    <div className={isLog ? 'records is-log' : 'records'}>
      <div className="records-bar">
        {children}
        <p role="status" aria-busy={isListing} hidden={isPasted && filter === '' && !showsProgress}>
          <b>{formatNumber(counted)}</b>
          <Phrase>
            {' '}
            {counted === 1 ? unit : `${unit}s`}
            {isListing ? ' so far' : status === 'cancelled' && ', cancelled'}
          </Phrase>
        </p>
        {isListing && showsProgress && <progress value={state.progress} aria-label="Listing records" />}
        {showsProgress && (
          <Button
            onClick={() =>
              conversation.callRecords((records) => (isListing ? records.cancel() : records.restart())).catch(report)
            }
          >
            {isListing ? 'Cancel listing' : 'List all'}
          </Button>
        )}
        <p className="records-missing">
          {missing.length > 0 && `Drop .avsc or .proto files here to decode schema id ${missing.join(', ')}`}
        </p>
        <Button
          variant={missing.length > 0 ? 'line' : 'quiet'}
          aria-haspopup="dialog"
          onClick={() => showSchemaDialog([...new Set(cells.flatMap(({ targets }) => targets))].sort())}
        >
          Schemas
        </Button>
        <Menu label="Export" name="Export records" Open={ExportMenu} />
      </div>
      {!isPasted && count > counted && (
        <Phrase as="p" className="records-note">
          The table also lists {formatCount(count - counted, 'record')} of control batches or truncated batches, which
          are not counted.
        </Phrase>
      )}
      {!isPasted &&
        notes.map((note) => (
          <p key={note} className="records-note">
            {note}
          </p>
        ))}
      {maskNote !== undefined && <p className="records-note">{maskNote}</p>}
      <RecordTable
        key={filter}
        {...props}
        state={state}
        rows={rows}
        filter={filter}
        isLive={isLive}
        onView={onView}
        opened={opened}
        findRow={(exchange, ordinal) =>
          conversation.callRecords((records) => records.find(exchange, ordinal)).catch(report)
        }
      />
      {count === 0 && status === 'done' && (
        <p className="records-empty">
          {filter === ''
            ? `No records.${isLog ? '' : ' Records travel in Produce requests and Fetch responses.'}`
            : 'No record matches this filter.'}
        </p>
      )}
    </div>
  )
}

export function RecordFilter({ placeholder = 'key=order-1 value:PAID offset>=10' }) {
  const conversation = useConversation()
  const filter = useConversationState((open) => open.filter)
  const problem = useConversationState((open) => open.state?.problem)
  return (
    <>
      <input
        className="records-filter"
        type="search"
        aria-label="Filter records"
        aria-invalid={problem !== undefined}
        placeholder={placeholder}
        spellCheck={false}
        value={filter}
        onChange={(event) => conversation.filter(event.target.value)}
      />
      <p className="records-note" role="alert" title={problem}>
        {problem}
      </p>
    </>
  )
}

/** The rows in view. One request runs at a time, and those that scrolling has overtaken are not sent. */
function useRows({ revision, first, count }: RecordsState): [readonly RecordRow[], (from: number, to: number) => void] {
  const conversation = useConversation()
  const [{ from, to }, setRange] = useState({ from: 0, to: 0 })
  const [rows, setRows] = useState<readonly RecordRow[]>([])
  const queue = useRef(Promise.resolve())
  useEffect(() => {
    let isCurrent = true
    const read = async (): Promise<void> => {
      if (isCurrent) setRows(await conversation.callRecords((records) => records.rows(from, to)))
    }
    queue.current = queue.current.then(read).catch(report)
    return () => void (isCurrent = false)
  }, [conversation, from, to, revision])
  return [
    rows.filter(({ row }) => row >= first && row < first + count),
    (start, end) => setRange((old) => (old.from === start && old.to === end ? old : { from: start, to: end })),
  ]
}

const FORMATS = [
  { format: 'jsonl', label: 'JSON Lines', hint: 'one record per line, decoded' },
  { format: 'csv', label: 'CSV', hint: 'for spreadsheets' },
  { format: 'text', label: 'Text', hint: 'as wirescope records prints it' },
] as const

function ExportMenu(labels: MenuLabels) {
  const conversation = useConversation()
  const { count, status } = useConversationState(({ records }) => records) ?? NOT_STARTED
  const items = FORMATS.map(({ format, ...item }) => ({
    ...item,
    disabled: count === 0,
    onSelect: () => void saveRecords(conversation, format).catch(report),
  }))
  return (
    <MenuContent
      {...labels}
      groups={[{ title: `Records in the table${status === 'done' ? '' : ' so far'}: ${formatNumber(count)}`, items }]}
    />
  )
}

async function saveRecords(conversation: Conversation, format: RecordFormat): Promise<void> {
  const { records, state } = conversation.store.getState()
  const { run, first, count, maskNote } = records ?? NOT_STARTED
  const stop = new AbortController()
  const progress = showProgress('Exporting records', () => stop.abort())
  const parts: Blob[] = []
  try {
    for (let done = 0; done < Math.max(1, count) && !stop.signal.aborted; done += EXPORT_ROWS) {
      progress.update(done / Math.max(1, count))
      const end = first + Math.min(count, done + EXPORT_ROWS)
      parts.push(await conversation.callRecords((list) => list.export(run, first + done, end, format, done === 0)))
    }
  } finally {
    progress.close()
  }
  const name = savedNameOf(state)
  if (stop.signal.aborted) return
  saveBlob(new Blob(parts), `${name}-records.${format === 'text' ? 'txt' : format}`)
  if (maskNote !== undefined) warn(maskNote)
}
