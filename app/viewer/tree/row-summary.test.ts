import { expect, it } from 'vitest'
import { API, decodeFrame, encodeFrame, type StructValue } from '../../../codec/index.ts'
import { describeEntry } from './describe-row.ts'
import { ALL_OPEN } from './expansion.ts'
import { flattenLayout } from './flatten.ts'
import { summarize, summaryText } from './row-summary.tsx'

const [KNOWN, UNKNOWN] = ['oKOmqayvsrW4u77BxMfKzQ', '6rNlDFV4Ek12d_LIgoOGjg']
const NAMES = new Map([[KNOWN, 'refunds']])

function findEntry(apiKey: number, version: number, body: StructValue, path: string) {
  const spec = { side: 'response', apiKey, version } as const
  const flat = flattenLayout(decodeFrame(encodeFrame({ ...spec, body }), spec), {
    isCompact: true,
    expansion: ALL_OPEN,
  })
  return [flat, Array.from({ length: flat.length }, (_, i) => flat.path(i)).indexOf(`body.${path}`)] as const
}

const partitions = [[1], [1, 2], [1]].map((isrNodes, i) => ({ partitionIndex: i + 7, replicaNodes: [1, 2], isrNodes }))
const metadata: StructValue = {
  brokers: [{ nodeId: 4 }],
  topics: [
    { name: 'orders', partitions },
    { name: null, topicId: KNOWN },
    { name: null, topicId: UNKNOWN },
    { name: '' },
    { name: 'a\nb' },
  ],
}

it.each([
  ['Brokers[0]', 'broker 4 · Host'],
  ['Topics[0]', 'orders · 2 under-replicated · ErrorCode 0 · TopicId'],
  ['Topics[0].Partitions[0]', 'orders-7 · under-replicated · ErrorCode 0'],
  ['Topics[0].Partitions[1]', 'orders-8 · ErrorCode 0 · LeaderId'],
  ['Topics[1]', `refunds · ErrorCode 0 · Name null · TopicId ${KNOWN}`],
  ['Topics[2]', `TopicId ${UNKNOWN} · ErrorCode 0`],
  ['Topics[3]', 'ErrorCode 0 · Name ""'],
  ['Topics[4]', 'a\\nb · ErrorCode 0'],
])('the summary of %s begins with %s', (path, start) => {
  const summary = summaryText(summarize(...findEntry(API.Metadata, 12, metadata, path), false, NAMES))
  expect(summary.slice(0, start.length)).toBe(start)
})

it.each([
  [KNOWN, 'refunds-17'],
  [UNKNOWN, ''],
])('a number in the partitions of %s stands for "%s"', (topicId, name) => {
  const body = { assignment: { topicPartitions: [{ topicId, partitions: [17] }] } }
  const entry = findEntry(API.ConsumerGroupHeartbeat, 1, body, 'Assignment.TopicPartitions[0].Partitions[0]')
  expect(describeEntry(...entry, null, NAMES).meaning).toBe(name)
})
