/** The last values seen of each partition, with a row for each of its consumers. */
import { Suspense, useMemo, useState } from 'react'
import { formatNumber, type PartitionFigures, quoteFilterValue, visibleText } from '../../../../../codec/index.ts'
import { useConversation } from '../../../../features/conversation/conversation-store.ts'
import type { ShowSource } from '../../../../features/state/state-value.tsx'
import { Twist } from '../../../../ui/icons.tsx'
import { Phrase } from '../../../../ui/phrase.tsx'
import { PartitionLog } from './lazy-logs.ts'
import { useFirstRows, useNarrowing } from './tables.tsx'

type Order = 'use' | 'name' | 'produced' | 'fetched' | 'lag'

const lagOf = ({ consumers }: PartitionFigures): number =>
  consumers.reduce((max, { lag }) => Math.max(max, lag ?? -1), -1)

/** Metadata names many partitions that nobody uses. Those with records come first, and then those with only a consumer. */
const rankUse = ({ records, consumers }: PartitionFigures): number => (records > 0 ? 2 : Math.min(1, consumers.length))

/** Higher values come first. Equal ones stay in the order of their names. */
const SORT_KEYS: Readonly<Record<Order, (partition: PartitionFigures) => number>> = {
  use: rankUse,
  name: () => 0,
  produced: ({ produced }) => produced,
  fetched: ({ fetched }) => fetched,
  lag: lagOf,
}

/**
 * How far a consumer's commit is behind its position. A client that fetches ahead of its application has no lag, but
 * shows here.
 */
const describeUncommitted = (position: number | null, committed: number | null): string =>
  position !== null && committed !== null && position > committed ? `${formatNumber(position - committed)} behind` : ''

const NO_CONSUMER = { client: null, group: null, position: null, committed: null, lag: null }

interface FigureProps {
  readonly value: number | null
  readonly rowSpan?: number
  readonly note?: string
}

const Figure = ({ value, rowSpan, note }: FigureProps) => (
  <Phrase as="td" rowSpan={rowSpan} className={value ? undefined : 'is-zero'}>
    {note && <small>{note} </small>}
    {value === null ? '–' : formatNumber(value)}
  </Phrase>
)

interface PartitionTableProps {
  readonly partitions: readonly PartitionFigures[]
  /** False where a log omits the records. */
  readonly isCounted: boolean
  readonly onShow: ShowSource
}

export function PartitionTable({ partitions, isCounted, onShow }: PartitionTableProps) {
  const [opened, open] = useState('')
  const conversation = useConversation()
  const narrow = useNarrowing()
  const [order, setOrder] = useState<Order>('use')
  const sorted = useMemo(
    () => partitions.toSorted((a, b) => SORT_KEYS[order](b) - SORT_KEYS[order](a)),
    [partitions, order],
  )
  const [shown, more] = useFirstRows(sorted)
  const sortable = (by: Order, text: string, about?: string) => (
    <th scope="col" aria-sort={order !== by ? undefined : by === 'name' ? 'ascending' : 'descending'}>
      <button translate="no" type="button" title={about} onClick={() => setOrder(by)}>
        {text}
      </button>
    </th>
  )
  return (
    <>
      <table className="partition-table">
        <thead>
          <tr>
            {sortable('name', 'Partition')}
            <th scope="col" className="is-text">
              Leader
            </th>
            {sortable('produced', 'Produced', 'Records in Produce requests')}
            {sortable('fetched', 'Fetched', 'Records in Fetch responses or log files')}
            <th scope="col" className="is-text">
              Share of topic
            </th>
            <th scope="col">Log end</th>
            <th scope="col" className="is-text">
              Consumer
            </th>
            <th scope="col">Position</th>
            <th scope="col">Committed</th>
            {sortable('lag', 'Unfetched', 'How far the consumer is behind the end of the log')}
          </tr>
        </thead>
        {shown.map(({ cluster, topic, partition, leader, produced, fetched, share, logEndOffset, consumers }) => {
          const name = `${topic}-${partition}`
          const key = `${partition} ${topic} ${cluster ?? ''}`
          const isOpen = key === opened
          const rowSpan = Math.max(1, consumers.length)
          return (
            <tbody key={key}>
              {(consumers.length > 0 ? consumers : [NO_CONSUMER]).map(
                ({ client, group, position, committed, lag }, i) => (
                  <tr key={i}>
                    {i === 0 && (
                      <>
                        <th scope="rowgroup" rowSpan={rowSpan}>
                          <button
                            translate="no"
                            type="button"
                            aria-expanded={isOpen}
                            onClick={() => open(isOpen ? '' : key)}
                          >
                            <Twist /> {visibleText(name)}
                          </button>
                          {cluster !== undefined && <small translate="no"> cluster {visibleText(cluster)}</small>}
                        </th>
                        <td rowSpan={rowSpan} className="is-text">
                          {leader === null ? '–' : `Broker ${leader}`}
                        </td>
                        <Figure value={isCounted ? produced : null} rowSpan={rowSpan} />
                        <Figure value={isCounted ? fetched : null} rowSpan={rowSpan} />
                        <td rowSpan={rowSpan} className="partition-share">
                          {share === null ? (
                            <span>–</span>
                          ) : (
                            <>
                              <span>{`${(100 * share).toFixed(0)}%`}</span>
                              <i style={{ width: `${80 * share}px` }} />
                            </>
                          )}
                        </td>
                        <Figure value={logEndOffset} rowSpan={rowSpan} />
                      </>
                    )}
                    <td className="is-text" translate="no">
                      {visibleText(client ?? '–')} {group !== null && <small>group {visibleText(group)}</small>}
                    </td>
                    <Figure value={position} />
                    <Figure value={committed} note={describeUncommitted(position, committed)} />
                    <Figure value={lag} />
                  </tr>
                ),
              )}
              {isOpen && (
                <tr>
                  <td colSpan={10} className="is-text partition-strip">
                    <div>
                      <Suspense>
                        <PartitionLog topic={topic} partition={partition} cluster={cluster} onShow={onShow} />
                      </Suspense>
                      <p>
                        <button type="button" onClick={() => narrow(`topic=${quoteFilterValue(topic)}`)}>
                          Filter by this topic
                        </button>
                        <button type="button" onClick={() => conversation.follow(`partition:${name}`)}>
                          Follow this partition
                        </button>
                      </p>
                    </div>
                  </td>
                </tr>
              )}
            </tbody>
          )
        })}
      </table>
      {more}
      <p className="overview-more">
        <small>These are the last values seen in the whole capture. A dash means that the value is unknown.</small>
      </p>
    </>
  )
}
