import { expect, it } from 'vitest'
import type { ConversationState } from '../../workers/conversation/types.ts'
import { savedNameOf } from './saved-name.ts'

const STOCK = { name: 'stock-0', partition: 0 }

it.each([
  ['stock-0/partition.metadata and 4 more', [STOCK], 'stock-0'],
  ['a.log and 1 more', [STOCK, { name: 'stock-1', partition: 1 }], 'a.log and 1 more'],
  ['0.log', [{ name: '0.log', partition: -1 }], '0'],
  ['127.0.0.1:19092', undefined, '127.0.0.1_19092'],
  ['trace.pcap', undefined, 'trace'],
  ['trace.pcap2', undefined, 'trace.pcap2'],
])('names what is saved from %s', (name, partitions, expected) => {
  const state = { name, log: partitions && { partitions } } as unknown as ConversationState
  expect(savedNameOf(state)).toBe(expected)
})
