/** Records go in, get their offsets, and come back. */
import { ERROR } from '../../../catalog/api-keys.ts'
import { BATCH_OFFSETS } from '../../../records/batch-header.ts'
import { EARLIEST, EARLIEST_LOCAL, expectPosition, LATEST, MAX_TIMESTAMP } from '../expectations/offsets.ts'
import { expectNoRecords, listFetched } from '../expectations/records.ts'
import {
  expectError,
  expectExactError,
  expectNumber,
  expectOk,
  fail,
  Fault,
  findPartition,
  Skip,
  skip,
} from '../outcomes.ts'
import { BY_TOPIC_ID, NOT_CREATED } from '../session.ts'
import { expectFoundByTime, FIRST_WITH_NEWEST, search, softenSearchFault } from '../time-search.ts'
import { type Append, BASE_OFFSET_RULE, SAMPLE_STEP_MS } from '../topic-client.ts'
import type { Check, Probe } from './check.ts'
import { UNKNOWN_TOPIC_ID } from './metadata-checks.ts'

/** Indexes among the records of the sample. */
const [MID_BATCH, END_OF_BATCH, LAST] = [5, 9, 14]
const FAR = 1e9
/** Less than any batch with a record. */
const TINY_LIMIT = 60
/** In the year 2255. */
const DISTANT_TIME = 9e12

const offsetAt = async ({ topic }: Probe, index: number): Promise<number> =>
  (await topic.findSample())[index]!.place.offset

async function expectSearches({ session, topic, usable }: Probe, version: number): Promise<void> {
  const sample = await topic.findSample()
  const [middle, asked] = [sample[MID_BATCH]!, (note: string) => ({ version, note })]
  await expectFoundByTime(topic, middle.timestamp, middle, asked('for the time of a record'))
  await expectFoundByTime(topic, middle.timestamp - SAMPLE_STEP_MS / 2, middle, asked('for a time between two records'))
  const none = await search(topic, DISTANT_TIME, asked('for a time after all records'))
  expectNumber(none.get('Offset'), -1, [
    [undefined, 'No record is that late. Clients then go to the end by themselves.'],
  ])
  const start = (await search(topic, 0, asked('for a time before all records'))).get('Offset')
  if (start.number < 0 || start.number > sample[0]!.place.offset)
    fail(`Offset is ${start.number}, but should be that of the first record.`, { at: start })
  if (version >= 8) {
    const local = await topic.listOffset(topic.first, EARLIEST_LOCAL, asked('for the start of the local log'))
    expectPosition(local, EARLIEST, {})
    if (topic.isNew) expectNumber(local.get('Offset'), 0)
  }
  // When it is repeated, the sample is no longer the newest, and the second partition has records.
  if (usable.has('timestamp')) return
  const hasNewest = version >= FIRST_WITH_NEWEST
  if (hasNewest) await expectFoundByTime(topic, MAX_TIMESTAMP, sample[LAST]!, asked('for the newest record'))
  await session.prefer('A search in an empty log finds the offset -1.', async () => {
    for (const time of hasNewest ? [0, MAX_TIMESTAMP] : [0]) {
      const result = await topic.listOffset(topic.second, time, asked('for an empty log'))
      if ((await topic.listOffset(topic.second, LATEST)).get('Offset').number !== 0) return
      expectOk(result)
      expectNumber(result.get('Offset'), -1)
    }
  })
}

function explainLateStart(start: number, end: number): string | undefined {
  if (start === end) return 'Timestamp is ignored.'
  return start > end ? '-1 (latest) and -2 (earliest) are swapped.' : undefined
}

/** Whether a check has failed at a field with this name and value. */
export function isFaultAt(error: unknown, name: string, value: number): error is Fault {
  const at = error instanceof Fault ? error.details.at : undefined
  return at !== undefined && 'number' in at && at.name === name && at.number === value
}

export const LOG_CHECKS: readonly Check[] = [
  {
    id: 'empty-log',
    expected: 'A log that never had a record starts and ends at 0, and a Fetch from there gets no error.',
    after: ['topic'],
    yieldsTo: ['fetch', 'list-offsets', 'log-end'],
    async run({ session, topic }) {
      const options = { repeatOn: topic.isNew ? NOT_CREATED : undefined, note: 'for an empty log' }
      const latest = await topic.listOffset(topic.first, LATEST, options)
      expectOk(latest)
      const hasRecords = async (): Promise<boolean> => (await topic.peek(topic.first, 0)).length > 0
      if (latest.get('Offset').number > 0 && (!topic.isNew || (await hasRecords()))) skip('the log has records')
      try {
        expectPosition(latest, LATEST, { isEmpty: true })
        expectPosition(await topic.listOffset(topic.first, EARLIEST, options), EARLIEST, { isEmpty: true })
        if (session.apis.has('Fetch'))
          expectNoRecords(await topic.fetch(topic.first, 0, options), 0, { isEmpty: true }, session.warn)
      } catch (error) {
        throw error instanceof Fault && error.details.silence === undefined && (await hasRecords())
          ? new Skip('the log has records')
          : error
      }
    },
  },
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
      await topic.produce([[topic.first, await topic.makeBatch(1)]], { version, repeatOn, asksForEnd: true })
    },
  },
  {
    id: 'offsets',
    expected: BASE_OFFSET_RULE,
    after: ['produce'],
    run: ({ topic }) => topic.writeSample(true),
  },
  {
    id: 'fetch',
    expected: 'Fetch returns the produced records at their offsets, and the high watermark after them.',
    after: ['offsets'],
    api: 'Fetch',
    async run(probe, version) {
      const [{ topic }, from, last] = [probe, await offsetAt(probe, 0), await offsetAt(probe, LAST)]
      await topic.readBack(topic.first, from, last, { version, partitionMaxBytes: 2 ** 12 })
    },
  },
  {
    id: 'mid-batch',
    expected: 'A Fetch from the middle of a batch returns that batch.',
    after: ['fetch'],
    async run(probe) {
      const { topic } = probe
      const ifSkipped =
        'A batch holds the offsets from baseOffset to baseOffset + lastOffsetDelta. Return the batch that contains the fetch offset.'
      for (const index of [MID_BATCH, END_OF_BATCH])
        await topic.readBack(topic.first, await offsetAt(probe, index), await offsetAt(probe, LAST), { ifSkipped })
    },
  },
  {
    id: 'list-offsets',
    expected: 'ListOffsets gives the start of the log for -2, and the next offset for -1.',
    after: ['topic'],
    uses: ['fetch'],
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
      const note = 'with read_committed, the default of librdkafka'
      expectPosition(await topic.listOffset(topic.first, LATEST, { version, isolationLevel: 1, note }), LATEST, {})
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
    after: ['topic'],
    uses: ['list-offsets', 'fetch'],
    unless: ['fetch'],
    api: 'Fetch',
    async run({ session, topic }, version) {
      const end = await topic.findEnd()
      const ifSilent = 'The broker waits for records beyond MaxWaitMs, or fails when there are none.'
      const result = await topic.fetch(topic.first, end, { version, ifSilent })
      expectNoRecords(result, end, {}, session.warn)
      await topic.noteEnds(result, topic.first)
    },
  },
  {
    id: 'out-of-range',
    expected: 'A Fetch beyond the end of the log gets OFFSET_OUT_OF_RANGE.',
    after: ['log-end'],
    async run({ session, topic }) {
      const result = await topic.fetch(topic.first, (await topic.findEnd()) + FAR)
      expectExactError(result, 'OFFSET_OUT_OF_RANGE', 'Without exactly this error, a consumer never resets its offset.')
      // With followers, another producer's record can be in the log, but still above the high watermark.
      if (topic.nodeCount === 1)
        await session.prefer('The range of a log ends at its next offset.', async () => {
          const offset = (await topic.findEnd()) + 1
          const near = await topic.fetch(topic.first, offset, { note: 'for one offset beyond the end' })
          if (near.get('HighWatermark').number < offset) expectError(near, 'OFFSET_OUT_OF_RANGE', [])
        })
      await session.prefer('A Fetch before the start of the log gets OFFSET_OUT_OF_RANGE.', async () =>
        expectError(await topic.fetch(topic.first, -1, { partitionMaxBytes: 1 }), 'OFFSET_OUT_OF_RANGE', []),
      )
    },
  },
  {
    id: 'max-bytes',
    expected: 'The first batch comes whole even if it exceeds PartitionMaxBytes, and no further one follows.',
    after: ['fetch'],
    async run(probe) {
      const [{ topic }, from] = [probe, await offsetAt(probe, 0)]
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
      await probe.session.prefer('No batch follows the first one if that exceeds MaxBytes.', async () => {
        const limited = await topic.fetch(topic.first, from, { fields: { maxBytes: TINY_LIMIT } })
        if (listFetched(limited).length > 1)
          fail(`Several batches exceed the limit of ${TINY_LIMIT} bytes.`, { at: limited.get('Records') })
      })
    },
  },
  {
    id: 'timestamp',
    expected: 'ListOffsets with a timestamp gives the first record at or after that time, or -1 if there is none.',
    after: ['list-offsets', 'offsets'],
    unless: ['fetch'],
    api: 'ListOffsets',
    async run(probe, version = probe.session.versionOf('ListOffsets')) {
      if (probe.topic.log.hasAppendTime) skip('the topic has LogAppendTime')
      await expectSearches(probe, version).catch(softenSearchFault)
    },
  },
  {
    id: 'partitions',
    expected: 'Each partition has its own log and offsets, also within one request.',
    after: ['fetch'],
    uses: ['list-offsets'],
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
      const ends = [[first, await topic.findEnd()], positions[1]!] as const
      const note = 'for a partition at its end, and one with records'
      const mixed = await session.call('Fetch', topic.fetchBody(ends), { note })
      const isEmpty = (partition: number): boolean =>
        listFetched(findPartition(mixed.get('Responses'), partition)).length === 0
      if (isEmpty(first)) await topic.expectFetched(findPartition(mixed.get('Responses'), second), ...positions[1]!)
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
    async run({ session, topic, passed, madeUpName }) {
      const index = topic.partitionCount + 1000
      const [unknown, ifNone] = ['UNKNOWN_TOPIC_OR_PARTITION', [[0, 'Metadata does not list it.']]] as const
      expectError(await topic.fetch(index, 0), unknown, ifNone)
      if (passed.has('list-offsets')) expectError(await topic.listOffset(index, LATEST), unknown, ifNone)
      if (passed.has('produce')) expectError(await topic.offer(index, await topic.makeBatch(1)), unknown, ifNone)
      await session.prefer('The partitions of a topic are numbered from 0 to one less than their count.', async () => {
        for (const near of [topic.partitionCount, -1]) expectError(await topic.fetch(near, 0), unknown, ifNone)
      })
      if (passed.has('list-offsets'))
        await session.prefer('In ListOffsets, the error of one partition does not affect another.', async () =>
          expectOk(findPartition((await topic.listOffsets([index, topic.first], LATEST)).get('Topics'), topic.first)),
        )
      const isById = session.versionOf('Fetch') >= BY_TOPIC_ID.Fetch!
      const result = await topic.fetch(0, 0, { names: { topic: madeUpName, topicId: UNKNOWN_TOPIC_ID } })
      expectError(result, isById ? 'UNKNOWN_TOPIC_ID' : unknown, ifNone)
      const positions = [
        [index, 0],
        [topic.first, await topic.findEnd()],
      ] as const
      const reply = await session.call('Fetch', topic.fetchBody(positions), {
        note: 'for an unknown and a known partition',
      })
      expectOk(findPartition(reply.get('Responses'), topic.first), [
        [undefined, 'The error of one partition does not affect another.'],
      ])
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
    expectError(await topic.offer(topic.first, batch, { note: 'with a wrong CRC' }), 'CORRUPT_MESSAGE', [[0, ifNone]])
  },
}
