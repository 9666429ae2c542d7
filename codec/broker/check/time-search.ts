/** ListOffsets for a time, or for the newest record. */
import type { Field } from '../../rules/field.ts'
import { MAX_TIMESTAMP } from './expectations/offsets.ts'
import type { WrittenRecord } from './known-log.ts'
import { expectNumber, expectOk, fail, Fault } from './outcomes.ts'
import type { ListOptions, TopicClient } from './topic-client.ts'

/** From this version of ListOffsets on, it can ask for the newest record (KIP-734). */
export const FIRST_WITH_NEWEST = 7
const NO_TIMESTAMP = 'offset without timestamp'

/** Of the mistakes in a search, only one is known to break a client. */
export function softenSearchFault(error: unknown): never {
  throw error instanceof Fault && error.details.key !== NO_TIMESTAMP ? error.with({ isMild: true }) : error
}

/** The result for the first partition, without an error. */
export async function search(topic: TopicClient, time: number, options: ListOptions): Promise<Field> {
  const result = await topic.listOffset(topic.first, time, options)
  expectOk(result)
  const [offset, timestamp] = [result.get('Offset'), result.get('Timestamp')]
  if (time >= 0 && offset.number >= 0 && timestamp.number < 0)
    fail(`Offset is ${offset.number}, but Timestamp is ${timestamp.number}.`, {
      at: offset,
      cause:
        'A search gives a record’s offset and timestamp, or -1 for both. Otherwise offsetsForTimes of the Java consumer throws.',
      key: NO_TIMESTAMP,
    })
  return result
}

/** `record` is in the first partition. */
export async function expectFoundByTime(
  topic: TopicClient,
  time: number,
  record: WrittenRecord,
  options: ListOptions,
): Promise<void> {
  const [{ timestamp }, place] = [record, record.place!]
  const result = await search(topic, time, options)
  const field = result.get('Offset')
  // A record of another producer or run can be elsewhere in the log, and later in time.
  const isElsewhere = field.number >= 0 && field.number !== place.offset
  const found = isElsewhere ? (await topic.peek(topic.first, field.number)).flatMap(({ records }) => records) : []
  const rival = found.find(
    (one) => Number(one.offset) === field.number && Number(one.timestamp) >= (time < 0 ? timestamp : time),
  )
  if (rival && (time === MAX_TIMESTAMP || field.number < place.offset)) return
  expectNumber(field, place.offset, [[place.base, 'That is the start of the batch, not the record.']])
  expectNumber(result.get('Timestamp'), timestamp, [[undefined, 'It is the timestamp of the record that was found.']])
}
