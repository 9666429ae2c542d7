/** Records go in, get their offsets, and come back. */
import { ERROR } from '../../../catalog/api-keys.ts'
import { BATCH_OFFSETS } from '../../../records/batch-header.ts'
import { EARLIEST, expectPosition, LATEST } from '../expectations/offsets.ts'
import { expectNoRecords, listFetched } from '../expectations/records.ts'
import { expectError, expectNumber, expectOk, fail, Fault, findPartition, skip } from '../outcomes.ts'
import { BY_TOPIC_ID, NOT_CREATED } from '../session.ts'
import type { Append, TopicClient } from '../topic-client.ts'
import type { Check } from './check.ts'

/** The counts of the batches that `offsets` writes, with their acks. No sum of some of them equals another's. */
const BATCHES = [
  [3, -1],
  [7, 1],
  [5, -1],
] as const
/** Indexes among the records of these batches. */
const [MID_BATCH, END_OF_BATCH, LAST] = [5, 9, 14]
const FAR = 1e9
const GZIP = 1
const LARGE_VALUE = 300_000
/** Less than any batch with a record. */
const TINY_LIMIT = 60
const UNKNOWN_TOPIC_ID = 'd2lyZXNjb3BlLWNoZWNrLg'

const recordAt = (topic: TopicClient, index: number) => topic.log.recordsOf(topic.first)[index]!
const offsetAt = (topic: TopicClient, index: number): number => recordAt(topic, index).place!.offset

function explainLateStart(start: number, end: number): string | undefined {
  if (start === end) return 'Timestamp is ignored.'
  return start > end ? '-1 (latest) and -2 (earliest) are swapped.' : undefined
}

/** Whether a check has failed at a field with this name and value. */
function isFaultAt(error: unknown, name: string, value: number): error is Fault {
  const at = error instanceof Fault ? error.details.at : undefined
  return at !== undefined && 'number' in at && at.name === name && at.number === value
}

export const LOG_CHECKS: readonly Check[] = [
  {
    id: 'produce',
    expected: 'Produce accepts a batch.',
    after: ['topic'],
    needs: 'writes',
    api: 'Produce',
    async run({ topic, passed }, version) {
      if (!passed.has('offsets')) topic.log.ends.clear()
      // A broker lists a new partition a moment before it serves it.
      const repeatOn = topic.isNew ? NOT_CREATED : undefined
      await topic.produce([[topic.first, await topic.makeBatch(1)]], { version, repeatOn })
    },
  },
  {
    id: 'offsets',
    expected: 'Produce responds with the offset of the first record, and each record takes one offset.',
    after: ['produce'],
    async run({ topic }) {
      topic.log.forget()
      for (const [count, acks] of BATCHES) await topic.produce([[topic.first, await topic.makeBatch(count)]], { acks })
    },
  },
  {
    id: 'fetch',
    expected: 'Fetch returns the produced records at their offsets, and the high watermark after them.',
    after: ['offsets'],
    api: 'Fetch',
    run: ({ topic }, version) =>
      topic.readBack(topic.first, offsetAt(topic, 0), offsetAt(topic, LAST), { version, partitionMaxBytes: 2 ** 16 }),
  },
  {
    id: 'mid-batch',
    expected: 'A Fetch from the middle of a batch returns that batch.',
    after: ['fetch'],
    async run({ topic }) {
      const ifSkipped =
        'A batch holds the offsets from baseOffset to baseOffset + lastOffsetDelta. Return the batch that contains the fetch offset.'
      for (const index of [MID_BATCH, END_OF_BATCH])
        await topic.readBack(topic.first, offsetAt(topic, index), offsetAt(topic, LAST), { ifSkipped })
    },
  },
  {
    id: 'list-offsets',
    expected: 'ListOffsets gives the start of the log for -2, and the next offset for -1.',
    after: ['topic'],
    unless: ['offsets'],
    api: 'ListOffsets',
    async run({ topic, passed }, version) {
      const earliest = await topic.listOffset(topic.first, EARLIEST, { version })
      const latest = await topic.listOffset(topic.first, LATEST, { version })
      expectPosition(earliest, EARLIEST, {})
      expectPosition(latest, LATEST, {})
      const [start, end] = [earliest.get('Offset'), latest.get('Offset')]
      const stored = topic.log.recordsOf(topic.first)[0]?.place!.offset
      if (start.number > (stored ?? end.number))
        fail(`The earliest offset is ${start.number}, but should be at most ${stored ?? end.number}.`, {
          at: start,
          cause: explainLateStart(start.number, end.number),
        })
      await topic.expectEnd(end, topic.first)
      // Only `produce` has written before it, so no record of others is read.
      const isOwnLog = stored === start.number + 1
      if (isOwnLog && passed.has('fetch'))
        expectOk(await topic.fetch(topic.first, start.number), [
          [ERROR.OFFSET_OUT_OF_RANGE, 'The start of the log is in range: a new consumer reads from there.'],
        ])
    },
  },
  {
    id: 'log-end',
    expected: 'A Fetch at the end of the log gets no error and no records, after MaxWaitMs at the latest.',
    after: ['list-offsets'],
    afterWrites: ['fetch'],
    api: 'Fetch',
    async run({ session, topic }, version) {
      const end = await topic.findEnd()
      const ifSilent = 'The broker waits for records beyond MaxWaitMs, or fails when there are none.'
      const result = await topic.fetch(topic.first, end, { version, ifSilent })
      expectNoRecords(result, end, {}, session.warn)
      await topic.expectEnd(result.get('HighWatermark'), topic.first)
    },
  },
  {
    id: 'out-of-range',
    expected: 'A Fetch beyond the end of the log gets OFFSET_OUT_OF_RANGE.',
    after: ['log-end'],
    async run({ topic }) {
      const result = await topic.fetch(topic.first, (await topic.findEnd()) + FAR)
      expectError(result, 'OFFSET_OUT_OF_RANGE', [
        [0, 'Without the error, a consumer never resets its offset, and waits for ever.'],
      ])
    },
  },
  {
    id: 'max-bytes',
    expected: 'The first batch comes whole even if it exceeds PartitionMaxBytes, and no further one follows.',
    after: ['fetch'],
    async run({ topic }) {
      const from = offsetAt(topic, 0)
      const result = await topic.fetch(topic.first, from, { partitionMaxBytes: TINY_LIMIT })
      await topic.expectFetched(
        result,
        topic.first,
        from,
        'A consumer never gets past a batch that is larger than its limit (KIP-74).',
      )
      if (listFetched(result).length > 1)
        fail(`Several batches exceed the limit of ${TINY_LIMIT} bytes.`, {
          at: result.get('Records'),
          cause: 'PartitionMaxBytes is ignored.',
          isMild: true,
        })
    },
  },
  {
    id: 'timestamp',
    expected: 'ListOffsets with a timestamp gives the first offset at or after that time.',
    after: ['list-offsets', 'offsets'],
    unless: ['fetch'],
    isMild: true,
    async run({ topic }) {
      if (topic.log.hasAppendTime) skip('the topic has LogAppendTime')
      const { timestamp, place } = recordAt(topic, MID_BATCH)
      const result = await topic.listOffset(topic.first, timestamp)
      expectOk(result)
      const field = result.get('Offset')
      // A record of another producer can be earlier in the log, and later in time.
      const isEarlier = field.number >= 0 && field.number < place!.offset
      const earlier = isEarlier ? (await topic.peek(topic.first, field.number)).flatMap(({ records }) => records) : []
      if (earlier.some((one) => Number(one.offset) === field.number && Number(one.timestamp) >= timestamp)) return
      expectNumber(field, place!.offset, [[place!.base, 'That is the start of the batch, not the record.']])
    },
  },
  {
    id: 'null-key',
    expected: 'A record without a key comes back without one.',
    after: ['fetch'],
    async run({ topic }) {
      await topic.roundTrip(await topic.makeBatch(2, { hasKeys: false })).catch((error: unknown) => {
        if (isFaultAt(error, 'ErrorCode', ERROR.INVALID_RECORD))
          skip('the topic refuses records without a key, as a compacted topic does')
        throw error
      })
    },
  },
  {
    id: 'large',
    expected: 'A record of 300 kB comes back whole.',
    after: ['fetch', 'split'],
    async run({ topic }) {
      const ifSilent = 'The frame is larger than a buffer or a limit of the broker, such as socket.request.max.bytes.'
      await topic.roundTrip(await topic.makeBatch(1, { valueLength: LARGE_VALUE }), { ifSilent })
    },
  },
  {
    id: 'compressed',
    expected: 'The records of a batch with gzip take their offsets, and come back.',
    after: ['fetch'],
    async run({ topic }) {
      await topic.findEnd()
      await topic.roundTrip(await topic.makeBatch(6, { attributes: GZIP, valueLength: 80 }))
      await topic.produce([[topic.first, await topic.makeBatch(1)]])
    },
  },
  {
    id: 'partitions',
    expected: 'Each partition has its own log and offsets, also within one request.',
    after: ['fetch'],
    async run({ session, topic, passed }) {
      const { first, second } = topic
      const end = await topic.findEnd()
      await topic.produce([[second, await topic.makeBatch(2)]])
      const appends: Append[] = [
        [first, await topic.makeBatch(4)],
        [second, await topic.makeBatch(1)],
      ]
      await topic.produce(appends).catch((error: unknown) => {
        const cause =
          'Two records for another partition have moved the offsets of this one: the partitions share one log or counter.'
        throw isFaultAt(error, 'BaseOffset', end + 2) ? error.with({ cause }) : error
      })
      const positions = appends.map(([partition, { records }]) => [partition, records[0]!.place!.offset] as const)
      const reply = await session.call('Fetch', topic.fetchBody(positions))
      for (const [partition, offset] of positions) {
        const result = findPartition(reply.get('Responses'), partition)
        // A broker may leave a partition to the next Fetch.
        if (listFetched(result).length > 0) await topic.expectFetched(result, partition, offset)
        else await topic.readBack(partition, offset, offset)
      }
      if (!passed.has('list-offsets')) return
      const latest = (await topic.listOffsets([first, second], LATEST)).get('Topics')
      for (const partition of [first, second]) {
        const result = findPartition(latest, partition)
        expectOk(result)
        await topic.expectEnd(result.get('Offset'), partition)
      }
    },
  },
  {
    id: 'unknown-partition',
    expected: 'A partition or topic that does not exist gets an error of its own.',
    after: ['log-end'],
    unless: ['partitions'],
    async run({ session, topic, passed, missingTopic }) {
      const index = topic.partitionCount + 1000
      const [unknown, ifNone] = ['UNKNOWN_TOPIC_OR_PARTITION', [[0, 'Metadata does not list it.']]] as const
      expectError(await topic.fetch(index, 0), unknown, ifNone)
      if (passed.has('list-offsets')) expectError(await topic.listOffset(index, LATEST), unknown, ifNone)
      if (passed.has('produce')) expectError(await topic.offer(index, await topic.makeBatch(1)), unknown, ifNone)
      const isById = session.versionOf('Fetch') >= BY_TOPIC_ID.Fetch!
      const result = await topic.fetch(0, 0, { names: { topic: missingTopic, topicId: UNKNOWN_TOPIC_ID } })
      expectError(result, isById ? 'UNKNOWN_TOPIC_ID' : unknown, ifNone)
    },
  },
]

/** It runs last, because a broker that fails it has a corrupt log from then on. */
export const CORRUPT_CHECK: Check = {
  id: 'corrupt',
  expected: 'A batch with a wrong CRC gets CORRUPT_MESSAGE.',
  after: ['offsets'],
  isMild: true,
  async run({ topic }) {
    const batch = await topic.makeBatch(1)
    batch.bytes[BATCH_OFFSETS.crc]! ^= 1
    const ifNone =
      'The CRC is not verified. The topic now has a corrupt batch: reset the topic before you use a consumer.'
    expectError(await topic.offer(topic.first, batch), 'CORRUPT_MESSAGE', [[0, ifNone]])
  },
}
