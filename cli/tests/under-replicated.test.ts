import { expect, it } from 'vitest'
import {
  API,
  decodeFrame,
  encodeFrame,
  hexEncode,
  layoutToText,
  listUnderReplicated,
  type StructValue,
} from '../../codec/index.ts'
import { ordersMetadata } from '../../codec/testdata/large-frames.ts'
import { runWith } from '../testing/fake-io.ts'

const SHORT = { isrNodes: [1, 2] }

it.each([
  [1, '1 under-replicated partition: orders-1.'],
  [3, '3 under-replicated partitions: orders-1, orders-2, orders-3.'],
  [500, '500 under-replicated partitions: orders-1, orders-2, orders-3, orders-4, orders-5, and 495 more.'],
])('decode marks %i under-replicated partitions, and counts them after the errors', async (count, line) => {
  const offline = { errorCode: 5, leaderId: -1, isrNodes: [] }
  const hex = hexEncode(ordersMetadata([offline, ...Array<StructValue>(count).fill(SHORT), {}]))
  const { status, out } = await runWith(['decode'], hex)
  expect(out.match(/2 elements \(under-replicated\)/g)).toHaveLength(count)
  expect(out).toContain(`LEADER_NOT_AVAILABLE for orders-0.\nThe response reports ${line}`)
  expect(status).toBe(0)
})

it.each([
  [API.Metadata, 0],
  [API.Metadata, 13],
  [API.DescribeTopicPartitions, 0],
])('API %i v%i: only a partition with a leader and a short ISR is under-replicated', (apiKey, version) => {
  const partitions = [
    { leaderId: -1, replicaNodes: [0, 1], isrNodes: [0] },
    { leaderId: 0, replicaNodes: [0], isrNodes: [0] },
    { leaderId: 0, replicaNodes: [0], isrNodes: [0, 1] },
    { leaderId: 0, replicaNodes: [0, 1], isrNodes: [0] },
  ]
  const spec = { side: 'response', apiKey, version } as const
  const bytes = encodeFrame({ ...spec, body: { topics: [{ name: 'orders', partitions }] } })
  const layout = decodeFrame(bytes, spec)
  const isr = layout.row('body.Topics[0].Partitions[3].IsrNodes')
  expect(listUnderReplicated(layout)).toEqual([isr])
  for (let length = 0; length <= layout.start(isr); length++) {
    const truncated = decodeFrame(bytes.subarray(0, length), spec)
    expect(listUnderReplicated(truncated)).toEqual([])
    expect(layoutToText(truncated)).not.toContain('under-replicated')
  }
})
