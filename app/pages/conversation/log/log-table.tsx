/** The overview's table of a log: a row for each partition, which opens its batches. */
import { formatNumber, formatSize, formatTimestamp, visibleText } from '../../../../codec/index.ts'
import { useConversation } from '../../../features/conversation/conversation-store.ts'
import type { PartitionLog } from '../../../workers/conversation/log/stored-log.ts'
import { useFirstRows } from '../capture/overview/tables.tsx'
import { formatOffsets } from './describe-log.ts'
import { withPartition } from './log-head.tsx'

const formatTime = (time: number): string =>
  Number.isFinite(time) ? formatTimestamp(time).replace('T', ' ').slice(0, 19) : ''
const formatSome = (count: number): string => (count === 0 ? '' : formatNumber(count))

/** A column without values is hidden. */
const COLUMNS: readonly (readonly [title: string, format: (log: PartitionLog) => string])[] = [
  ['Offsets', ({ range }) => formatOffsets(range[0], range[1] - 1)],
  ['Segments', ({ segments }) => formatNumber(segments)],
  ['Batches', ({ batches }) => formatNumber(batches)],
  ['Records', ({ records }) => formatNumber(records)],
  ['Markers', ({ marker }) => formatSome(marker)],
  ['Aborted batches', ({ aborted }) => formatSome(aborted)],
  ['Open from offset', ({ firstOpen }) => String(firstOpen ?? '')],
  ['Size', ({ size }) => formatSize(size)],
  ['Newest timestamp (UTC)', ({ latest }) => formatTime(latest)],
]

export function LogTable({ partitions }: { readonly partitions: readonly PartitionLog[] }) {
  const conversation = useConversation()
  const [shown, more] = useFirstRows(partitions)
  if (partitions.length === 0) return null
  const columns = COLUMNS.filter(([, format]) => partitions.some((log) => format(log) !== ''))
  const open = (log: PartitionLog): void =>
    conversation.showList(partitions.length > 1 ? withPartition(conversation.store.getState().filter, log) : undefined)
  return (
    <section className="overview-table" aria-label="Partitions">
      <table className="partition-table">
        <thead>
          <tr>
            <th scope="col">Partition</th>
            {columns.map(([title]) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((log, i) => (
            <tr key={i}>
              <th scope="row">
                <button translate="no" type="button" onClick={() => open(log)}>
                  {visibleText(log.name)}
                </button>
              </th>
              {columns.map(([title, format]) => (
                <td key={title}>{format(log) || '–'}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </section>
  )
}
