/** Whatever a producer can put into a record or a batch comes back unchanged. */
import { utf8Encode } from '../../../bytes/utf8.ts'
import { ERROR } from '../../../catalog/api-keys.ts'
import type { BatchOptions, RecordShape } from '../known-log.ts'
import { skip } from '../outcomes.ts'
import type { TopicClient } from '../topic-client.ts'
import type { Check } from './check.ts'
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

async function roundTrip(topic: TopicClient, shapes: readonly RecordShape[], note: string): Promise<void> {
  await topic.roundTrip(await topic.makeBatch(shapes.length, { shapes }), { note })
}

/** The batch after it shows whether its records were counted. */
async function expectCompressed(topic: TopicClient, codec: string, options: BatchOptions): Promise<void> {
  await topic.findEnd()
  await topic.roundTrip(await topic.makeBatch(6, { ...options, valueLength: 80 }), {
    note: `for a batch with ${codec}`,
  })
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
    async run({ topic }) {
      const shapes = Array.from({ length: MANY_RECORDS }, (_, i) => ({ delay: (i * 7 + 100) % MANY_RECORDS }))
      await roundTrip(topic, shapes, `for ${MANY_RECORDS} records, some of them older than the first`)
    },
  },
  {
    id: 'compressed',
    expected: 'The records of a batch with gzip take their offsets, and come back.',
    after: ['fetch'],
    run: ({ topic }) => expectCompressed(topic, 'gzip', { attributes: GZIP }),
  },
]

/** A broker that fails these may not be able to read its log from before them. */
export const DEMANDING_CHECKS: readonly Check[] = [
  {
    id: 'codecs',
    expected: 'Batches with snappy, lz4 and zstd come back too.',
    after: ['compressed'],
    async run({ session, topic }) {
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
          expectCompressed(topic, codec, options).catch((error: unknown) => {
            topic.log.ends.clear()
            throw error
          }),
        )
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
