/** The Batches tab: the offset strip of a partition, and the list that exchanges use, with the rows of a log. */
import { createContext, type CSSProperties, memo, useCallback, useContext, useState } from 'react'
import {
  formatCount,
  type Long,
  formatSize,
  formatTimestamp,
  type OffsetRange,
  visibleText,
} from '../../../../codec/index.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import type { ShowSource } from '../../../features/state/state-value.tsx'
import type { LogState, PartitionLog as Partition } from '../../../workers/conversation/log/stored-log.ts'
import type { ExchangeRow } from '../../../workers/conversation/types.ts'
import { EmptyListNote, type TabProps } from '../capture/conversation-list.tsx'
import { ConversationRows, idOf, type RowProps } from '../capture/conversation-rows.tsx'
import { Minimap } from '../capture/minimap.tsx'
import { PartitionLog } from '../capture/overview/partition-log.tsx'
import { describeReadable, describeTransaction, formatOffsets, listDays, nameRow } from './describe-log.ts'

interface BatchListProps extends TabProps {
  readonly log: LogState
  /** Those that the heading names. */
  readonly partitions: readonly Partition[]
}

/** Room for a word such as "committed". */
const MIN_CELL_WIDTH = 68

/** Whether times need their date. */
const HasDates = createContext(false)

export function BatchList({ state, log, partitions, onOpen }: BatchListProps) {
  const conversation = useConversation()
  const [view, setView] = useState({ first: 0, visible: 0 })
  const onScroll = useCallback((first: number, visible: number) => setView({ first, visible }), [])
  const hasDates = listDays(partitions).length !== 1
  const optional = {
    log: partitions.length > 1,
    transaction: partitions.some(({ hasTransactions }) => hasTransactions),
    producer: !log.isFinal || partitions.some(({ hasProducers }) => hasProducers),
    time: partitions.length === 0 || listDays(partitions).length > 0,
    date: hasDates,
  }
  const columns = Object.entries(optional).flatMap(([name, isShown]) => (isShown ? name : []))
  const digits = partitions.reduce((max, { range }) => Math.max(max, String(range[1]).length), log.isFinal ? 1 : 7)
  const hasRanges = partitions.length === 0 || partitions.some(({ range, batches }) => range[1] - range[0] > batches)
  const style = { '--offset-letters': hasRanges ? 2 * digits + 1 : digits } as CSSProperties
  return (
    <>
      <LogStrip log={log} partitions={partitions} onOpen={onOpen} />
      <section
        className="conversation-list batch-list"
        aria-label="Batches"
        data-columns={columns.join(' ')}
        style={style}
      >
        <div className="exchange-heads" aria-hidden="true">
          <span className="batch-log">Partition</span>
          <span className="batch-offset">Offset</span>
          <span className="batch-records">Records</span>
          <span className="batch-transaction">Transaction</span>
          <span className="batch-producer is-id">Producer id</span>
          <span className="batch-producer">Producer epoch</span>
          <span className="batch-producer">Sequence</span>
          <span className="batch-compression">Compression</span>
          <span className="batch-size">Size</span>
          <span className="batch-time">Time (UTC)</span>
        </div>
        <div className="exchange-body" data-filter={state.filter}>
          <HasDates value={hasDates}>
            <ConversationRows
              filter={state.filter}
              moved={state.moved}
              count={state.rows}
              onScroll={onScroll}
              onOpen={onOpen}
              items={ITEMS}
            />
          </HasDates>
          <Minimap
            count={state.rows}
            {...view}
            onGo={(row) => conversation.store.setState({ wanted: { row, frame: -1 } })}
          />
          {state.rows === 0 && <EmptyListNote state={state} />}
        </div>
      </section>
    </>
  )
}

/** Among several partitions, it shows that of the selected batch, or else the first with a match. */
export function LogStrip({
  log: { matching },
  partitions,
  onOpen,
}: Pick<BatchListProps, 'log' | 'partitions' | 'onOpen'>) {
  const conversation = useConversation()
  const stored = useConversationState((open) => open.exchange?.row.stored)
  const log =
    partitions.find(({ name }) => name === stored?.log) ??
    partitions.find(({ name }) => matching.has(name)) ??
    partitions[0]
  if (!log) return null
  // The offsets in a snapshot are not those of the log.
  const batch = stored?.log === log.name && !/\.checkpoint[^/]*$/.test(stored.file) ? stored.batch : undefined
  const selected: OffsetRange | undefined = batch ? [batch.first, batch.last + 1] : undefined
  const show: ShowSource = (frame, path, record) => {
    conversation.showList()
    conversation.showField(frame, path, record)
    onOpen()
  }
  return (
    <div className="log-strip">
      {partitions.length > 1 && <h2 translate="no">{visibleText(log.name)}</h2>}
      <PartitionLog
        topic={log.topic}
        partition={log.partition}
        minCellWidth={MIN_CELL_WIDTH}
        onShow={show}
        selected={selected}
        firstOpen={log.firstOpen}
      />
      {log.hasTransactions && (
        <Phrase as="p">
          A <code>read_committed</code> consumer {describeReadable(log)}
        </Phrase>
      )}
    </div>
  )
}

const formatKnown = (value: Long | undefined): string => (value === undefined ? '' : value < 0 ? '–' : String(value))

const BatchRow = memo(function BatchRow({ row, index, count, top, isSelected, onOpen }: RowProps) {
  const conversation = useConversation()
  const hasDates = useContext(HasDates)
  if (row.kind !== 'exchange' || !row.stored) return null
  const { log, file, batch, transaction } = row.stored
  const time = batch && batch.timestamp >= 0 ? formatTimestamp(batch.timestamp).replace('Z', '').split('T') : []
  const outcome = transaction && describeTransaction(transaction, log === file)
  return (
    <div
      id={idOf(row.frame)}
      className="exchange-row is-exchange"
      style={{ transform: `translateY(${top}px)` }}
      role="option"
      aria-posinset={index + 1}
      aria-setsize={count}
      aria-selected={isSelected}
      onClick={() => {
        void conversation.select(row.frame)
        onOpen()
      }}
    >
      <span className="batch-log" translate="no" title={visibleText(file)}>
        {visibleText(log)}
      </span>
      <span className="batch-offset">{batch && formatOffsets(batch.first, batch.last)}</span>
      <span className="batch-records" translate="no">
        <Content row={row} />
      </span>
      <span className="batch-transaction" title={outcome}>
        {outcome}
      </span>
      <span className="batch-producer is-id">{formatKnown(batch?.producerId)}</span>
      <span className="batch-producer">{formatKnown(batch?.producerEpoch)}</span>
      <span className="batch-producer">{formatKnown(batch?.sequence)}</span>
      <span className="batch-compression" translate="no">
        {batch?.compression}
      </span>
      <span className="batch-size">{formatSize(row.sizes[0])}</span>
      <span className="batch-time">{hasDates ? time.join(' ') : time.at(-1)}</span>
    </div>
  )
})

const ITEMS = { label: 'Batches', Row: BatchRow }

/** The name of a marker or a file, or the count of records with the first value. Its swatch is its cell in the strip. */
function Content({ row }: { readonly row: ExchangeRow }) {
  const { file, isBatch, isUnreadable, batch, transaction } = row.stored!
  if (!isBatch)
    return (
      <>
        <b>{row.name}</b> <code>{visibleText(file.split('/').at(-1)!)}</code>
      </>
    )
  if (isUnreadable) return <em>Its file has changed</em>
  if (!batch) return batch === null && <em>No whole batch header</em>
  const isControl = batch.control !== undefined
  return (
    <>
      <i className={`strip-cell is-${transaction?.kind ?? 'data'}`} data-region={isControl ? 'batch' : 'record'} />
      {isControl ? (
        <b>{nameRow(row)}</b>
      ) : (
        formatCount(batch.records, batch.isSnapshot ? 'snapshot record' : 'record')
      )}{' '}
      {batch.fault && <em>{`${batch.fault} `}</em>}
      <code>{batch.value}</code>
    </>
  )
}
