import { expect, it } from 'vitest'
import {
  API,
  encodeFrame,
  encodeMessage,
  encodeRecords,
  getMessage,
  type RecordValue,
  type StructValue,
  utf8Encode,
} from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { ALL_OPEN } from './expansion.ts'
import { flattenLayout } from './flatten.ts'
import { summarize, summaryText } from './row-summary.tsx'

const [SAZ, OTHER] = ['oKOmqayvsrW4u77BxMfKzQ', '6rNlDFV4Ek12d_LIgoOGjg']

const encode = (leads: readonly number[], name: string, version: number, body: StructValue): Uint8Array =>
  Uint8Array.from([...leads, ...encodeMessage(getMessage(name), version, body)])

const metadata = (name: string, body: StructValue): RecordValue => ({
  key: null,
  value: encode([1, getMessage(name).apiKey!, 0], name, 0, body),
})

/** What each record of a topic says while it is closed, with secrets shown. */
async function summarizeRecords(topic: string, records: readonly RecordValue[], attributes = 0): Promise<string[]> {
  const spec = { side: 'response', apiKey: API.Fetch, version: 12 } as const
  const partitions = [{ partitionIndex: 0, records: await encodeRecords([{ attributes, records }]) }]
  const bytes = encodeFrame({ ...spec, body: { responses: [{ topic, partitions }] } })
  const { layout } = createByteDocument({
    id: 'a',
    bytes,
    spec: { format: 'size+header+body', ...spec },
  }).store.getState()
  const flat = flattenLayout(layout, { isCompact: true, expansion: ALL_OPEN })
  return Array.from({ length: flat.length }, (_, entry) => entry)
    .filter((entry) => flat.shape(entry).role === 'record')
    .map((entry) => summaryText(summarize(flat, entry, true)))
}

it('names metadata records and their subjects, but no value of a config', async () => {
  const records = [
    metadata('TopicRecord', { name: 'saz', topicId: SAZ }),
    metadata('PartitionRecord', { partitionId: 2, topicId: SAZ }),
    metadata('PartitionChangeRecord', { partitionId: 1, topicId: OTHER }),
    metadata('RemoveTopicRecord', { topicId: SAZ }),
    metadata('ConfigRecord', { resourceType: 2, resourceName: 'saz', name: 'retention.ms', value: '5000' }),
    metadata('ConfigRecord', { resourceType: 4, resourceName: '', name: 'ssl.key.password', value: 'hunter2' }),
    metadata('ConfigRecord', { resourceType: 4, resourceName: '', name: '', value: 'hunter2' }),
    metadata('FenceBrokerRecord', { id: 3, epoch: 9n }),
    metadata('FeatureLevelRecord', { name: 'a\nb', featureLevel: 1 }),
    metadata('NoOpRecord', {}),
  ]
  expect(await summarizeRecords('__cluster_metadata', records)).toEqual([
    'TopicRecord "saz"',
    'PartitionRecord saz-2',
    'PartitionChangeRecord 6rNlDF…-1',
    'RemoveTopicRecord saz',
    'ConfigRecord "saz" "retention.ms"',
    'ConfigRecord "ssl.key.password"',
    'ConfigRecord',
    'FenceBrokerRecord broker 3',
    'FeatureLevelRecord "a\\nb"',
    'NoOpRecord',
  ])
})

it('names an offset commit and its tombstone', async () => {
  const key = encode([0, 1], 'OffsetCommitKey', 0, { group: 'shop', topic: 'orders', partition: 0 })
  const value = encode([0, 3], 'OffsetCommitValue', 3, { offset: 5n })
  expect(
    await summarizeRecords('__consumer_offsets', [
      { key, value },
      { key, value: null },
    ]),
  ).toEqual(['OffsetCommitKey "shop" orders-0 · OffsetCommitValue', 'OffsetCommitKey "shop" orders-0 · value null'])
})

it('names a transaction marker', async () => {
  const marker = { key: Uint8Array.of(0, 0, 0, 1), value: new Uint8Array(6) }
  expect(await summarizeRecords('orders', [marker], 0x30)).toEqual(['COMMIT · EndTxnMarker'])
})

it('keeps the text of other records, and names a schema id', async () => {
  const records = [
    { key: null, value: utf8Encode('paid') },
    { key: utf8Encode('k'), value: Uint8Array.of(0, 0, 0, 0, 12, 2, 0x61) },
  ]
  expect(await summarizeRecords('orders', records)).toEqual(['key null · value "paid"', 'key "k" · value schema id 12'])
})
