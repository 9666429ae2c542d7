/** Whatever a producer can put into a record or a batch comes back unchanged. */
import { utf8Encode } from '../../../bytes/utf8.ts'
import { ERROR } from '../../../catalog/api-keys.ts'
import { MAX_TIMESTAMP } from '../expectations/offsets.ts'
import type { BatchOptions, RecordShape, WrittenBatch } from '../known-log.ts'
import { skip } from '../outcomes.ts'
import { expectFoundByTime, FIRST_WITH_NEWEST } from '../time-search.ts'
import type { TopicClient } from '../topic-client.ts'
import type { Check, Probe } from './check.ts'
import { isFaultAt } from './log-checks.ts'

const EMPTY = new Uint8Array()
const LARGE_VALUE = 300_000
/** From 64 records on, an offset delta takes two bytes, and from 128 on a count needs more than an int8. */
const MANY_RECORDS = 130
const [GZIP, SNAPPY, LZ4, ZSTD] = [1, 2, 3, 4]

const HEADERS = [
  { key: 'z', value: utf8Encode('first') },
  { key: 'é', value: Uint8Array.of(0, 0xff) },
  { key: 'z', value: utf8Encode('again') },
  { key: 'null', value: null },
  { key: 'empty', value: EMPTY },
]

const ZERO_PRODUCER = { producerEpoch: 0, baseSequence: 0 }
/**
 * Each differs from a batch of the Java producer in one respect. The sources are produce_set.go of sarama, which has
 * set MaxTimestamp only since its pull request 3108, and recordBatch/v0 and produce/v3 of KafkaJS.
 */
const BATCH_VARIANTS: readonly (readonly [what: string, options: BatchOptions])[] = [
  ['PartitionLeaderEpoch 0, as from sarama and KafkaJS', { partitionLeaderEpoch: 0 }],
  ['ProducerEpoch 0 and BaseSequence 0 but no producer id, as from sarama and KafkaJS', ZERO_PRODUCER],
  ['BaseSequence 0 again, which is no retry without a producer id', ZERO_PRODUCER],
  ['a BaseTimestamp before its first record, as from KafkaJS', { startsAtEarliest: true, shapes: [{ delay: 2 }] }],
  ['MaxTimestamp -1, as from older releases of sarama', { maxTimestamp: -1n }],
  ['older timestamps than the batch before', { shapes: [{ delay: -60_000 }, { delay: -60_000 }] }],
]

async function roundTrip(topic: TopicClient, shapes: readonly RecordShape[], note: string): Promise<void> {
  await topic.roundTrip(await topic.makeBatch(shapes.length, { shapes }), { note })
}

/** Searches for the newest record of the last batch. */
async function expectSearchable(
  { session, topic, passed }: Probe,
  { records }: WrittenBatch,
  kind: string,
): Promise<void> {
  if (!passed.has('timestamp') || session.notes.own.length > 0) return
  const newest = records.reduce((a, b) => (b.timestamp > a.timestamp ? b : a))
  await session.prefer(`ListOffsets finds a record by its time, also in ${kind}.`, async () => {
    await expectFoundByTime(topic, newest.timestamp, newest, { note: `for the time of a record in ${kind}` })
    if (session.versionOf('ListOffsets') >= FIRST_WITH_NEWEST)
      await expectFoundByTime(topic, MAX_TIMESTAMP, newest, { note: `for the newest record, in ${kind}` })
  })
}

/** The batch after it shows whether its records were counted. */
async function expectCompressed(probe: Probe, codec: string, options: BatchOptions): Promise<void> {
  const { topic } = probe
  await topic.findEnd()
  const batch = await topic.makeBatch(6, { ...options, valueLength: 80, shapes: [{}, {}, { delay: 6 }] })
  await topic.roundTrip(batch, { note: `for a batch with ${codec}` })
  await expectSearchable(probe, batch, 'a compressed batch')
  await topic.produce([[topic.first, await topic.makeBatch(1)]], { note: `after a batch with ${codec}` })
}

export const RECORD_CHECKS: readonly Check[] = [
  {
    id: 'null-key',
    expected: 'A record without a key comes back without one, and an empty key comes back empty.',
    after: ['fetch'],
    async run({ topic }) {
      await roundTrip(topic, [{ key: null }, { key: null }], 'for records with a null key').catch((error: unknown) => {
        if (isFaultAt(error, 'ErrorCode', ERROR.INVALID_RECORD))
          skip('the topic refuses records without a key, as a compacted topic does')
        throw error
      })
      // The topic is not compacted, so this replaces nobody's record.
      await roundTrip(topic, [{ key: EMPTY }], 'for a record with an empty key')
    },
  },
  {
    id: 'null-value',
    expected: 'A null value, which is a tombstone, comes back null, and an empty value comes back empty.',
    after: ['fetch'],
    async run({ topic }) {
      await roundTrip(topic, [{ value: null }, {}], 'for a record with a null value')
      await roundTrip(topic, [{ value: EMPTY }, {}], 'for a record with an empty value')
      await roundTrip(topic, [{ value: Uint8Array.of(0, 0xff, 0xfe, 0) }], 'for a value that is not UTF-8')
    },
  },
  {
    id: 'headers',
    expected: 'The headers of a record come back in their order, with repeated keys, and with null and empty values.',
    after: ['fetch'],
    run: ({ topic }) =>
      roundTrip(topic, [{ headers: HEADERS.slice(0, 1) }, {}, { headers: HEADERS }], 'for records with headers'),
  },
  {
    id: 'many-records',
    expected: `A batch of ${MANY_RECORDS} records comes back whole, also if their timestamps are not in order.`,
    after: ['fetch'],
    uses: ['timestamp'],
    async run(probe) {
      const shapes = Array.from({ length: MANY_RECORDS }, (_, i) => ({ delay: (i * 7 + 100) % MANY_RECORDS }))
      const batch = await probe.topic.makeBatch(MANY_RECORDS, { shapes })
      await probe.topic.roundTrip(batch, { note: `for ${MANY_RECORDS} records, some of them older than the first` })
      await expectSearchable(probe, batch, 'a batch whose timestamps are not in order')
    },
  },
  {
    id: 'compressed',
    expected: 'The records of a batch with gzip take their offsets, and come back.',
    after: ['fetch'],
    uses: ['timestamp'],
    run: (probe) => expectCompressed(probe, 'gzip', { attributes: GZIP }),
  },
]

/** A broker that fails these may not be able to read its log from before them. */
export const DEMANDING_CHECKS: readonly Check[] = [
  {
    id: 'codecs',
    expected: 'Batches with snappy, lz4 and zstd come back too.',
    after: ['compressed'],
    async run(probe) {
      const { session, topic } = probe
      const codecs: [string, BatchOptions][] = [
        ['snappy, framed as by the Java client', { attributes: SNAPPY }],
        ['raw snappy, as from librdkafka and franz-go', { isRawSnappy: true }],
        ['lz4', { attributes: LZ4 }],
      ]
      // KIP-110.
      if (session.versionOf('Produce') >= 7 && session.versionOf('Fetch') >= 10)
        codecs.push(['zstd', { attributes: ZSTD }])
      for (const [codec, options] of codecs)
        await session.tolerate(() =>
          expectCompressed(probe, codec, options).catch((error: unknown) => {
            topic.log.ends.clear()
            throw error
          }),
        )
    },
  },
  {
    id: 'batch-header',
    expected: 'A batch is stored and comes back, whichever client has filled in its header.',
    after: ['fetch'],
    async run({ session, topic }) {
      for (const [what, options] of BATCH_VARIANTS) {
        const batch = await topic.makeBatch(2, options)
        await session.tolerate(() => topic.roundTrip(batch, { note: `for a batch with ${what}` }), {
          cause: `It differs from a batch that has passed only by ${what}.`,
        })
      }
    },
  },
  {
    id: 'large',
    expected: 'A record of 300 kB comes back whole.',
    after: ['fetch', 'split'],
    async run({ topic }) {
      const ifSilent = 'The frame is larger than a buffer or a limit of the broker, such as socket.request.max.bytes.'
      await topic.roundTrip(await topic.makeBatch(1, { valueLength: LARGE_VALUE }), {
        ifSilent,
        note: 'for a record of 300 kB',
      })
    },
  },
]
