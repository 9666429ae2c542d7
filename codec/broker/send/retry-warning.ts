/** Warns that a successful Produce may have stored nothing: a broker acknowledges a retry without comparing its records. */
import { API } from '../../catalog/api-keys.ts'
import type { Layout } from '../../layout/layout.ts'
import { TRANSACTIONAL } from '../../records/batch-header.ts'
import { RowReader } from './row-reader.ts'

const WARNING =
  'The records may not have been stored: if a broker already has a batch with this producer id and sequence number, it reports success and writes nothing.'

const listPartitions = (frame: Layout): { readonly name: string; readonly partition: RowReader }[] =>
  new RowReader(frame, frame.row('body'))
    .list('TopicData', 'Responses')
    .flatMap((topic) =>
      topic
        .list('PartitionData', 'PartitionResponses')
        .map((partition) => ({ name: [topic.topic(), partition.partition()].join('-'), partition })),
    )

/** A broker accepts only one batch for each partition. */
const batchOf = ({ layout, row }: RowReader): RowReader =>
  new RowReader(layout, layout.row(`${layout.path(row)}.Records.batch[0]`))

/** Undefined unless the broker accepted a batch that has a producer id. */
export function warnOfRetry(request: Layout, response: Layout): string | undefined {
  if (request.subject.apiKey !== API.Produce) return undefined
  const errors = new Map(listPartitions(response).map(({ name, partition }) => [name, partition.value('ErrorCode')]))
  const batches = listPartitions(request)
    .filter(({ name }) => errors.get(name) === 0)
    .map(({ partition }) => batchOf(partition))
    .filter((batch) => Number(batch.value('producerId') ?? -1) >= 0)
  if (batches.length === 0) return undefined
  const isTransactional = batches.some((batch) => (Number(batch.value('attributes')) & TRANSACTIONAL) !== 0)
  return `${WARNING} To write them anew, set producerId to -1${isTransactional ? ' and clear the transactional flag' : ''}.`
}
