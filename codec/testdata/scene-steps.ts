/** Common requests and responses for a `Scene`, all for partition 0 of the topic `a`. */
import { encodeRecords, ERROR } from '../index.ts'
import type { Body, Scene } from './scene.ts'

export type Link = ReturnType<Scene['connect']>

export const batchOf = (count: number, more: Body = {}): Promise<Uint8Array> =>
  encodeRecords([{ ...more, records: Array.from({ length: count }, () => ({ key: null, value: Uint8Array.of(1) })) }])
export const ten = await batchOf(10)
/** The CRC does not cover the base offset. */
function tenAt(offset: number): Uint8Array {
  const bytes = ten.slice()
  new DataView(bytes.buffer).setBigInt64(0, BigInt(offset))
  return bytes
}

export const produce = (records: Uint8Array, acks = -1): Body => ({
  acks,
  topicData: [{ name: 'a', partitionData: [{ records }] }],
})
export const produced = (baseOffset: number, errorCode = 0): Body => ({
  responses: [{ name: 'a', partitionResponses: [{ errorCode, baseOffset: BigInt(baseOffset) }] }],
})
export const ALL_TOPICS: Body = { topics: null }
export const NO_RECORDS = new Uint8Array(0)
export const metadata = (leaderId: number): Body => ({
  brokers: [1, 2].map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 })),
  topics: [{ name: 'a', partitions: [{ leaderId, errorCode: leaderId < 0 ? ERROR.LEADER_NOT_AVAILABLE : 0 }] }],
})

export function fetch(
  link: Link,
  ms: number,
  offset: number,
  end: number,
  response: Body = {},
  request: Body = {},
): void {
  const partition = {
    highWatermark: BigInt(end),
    lastStableOffset: BigInt(end),
    records: offset < end ? tenAt(offset) : NO_RECORDS,
  }
  link.call(
    ms,
    'Fetch v11',
    {
      maxWaitMs: 500,
      minBytes: 1,
      topics: [{ topic: 'a', partitions: [{ fetchOffset: BigInt(offset) }] }],
      ...request,
    },
    { responses: [{ topic: 'a', partitions: [{ ...partition, ...response }] }] },
  )
}
export const commit = (link: Link, ms: number, offset: number): number =>
  link.call(
    ms,
    'OffsetCommit v8',
    { groupId: 'g', topics: [{ name: 'a', partitions: [{ committedOffset: BigInt(offset) }] }] },
    { topics: [{ name: 'a', partitions: [{}] }] },
  )
export const fetchCommitted = (link: Link, ms: number, offset: number): number =>
  link.call(
    ms,
    'OffsetFetch v7',
    { groupId: 'g', ...ALL_TOPICS },
    { topics: [{ name: 'a', partitions: [{ committedOffset: BigInt(offset) }] }] },
  )
export const join = (link: Link, ms: number, memberId: string, request: Body = {}): number =>
  link.call(
    ms,
    'JoinGroup v5',
    { groupId: 'g', memberId, sessionTimeoutMs: 6000, protocols: [{ name: 'range' }], ...request },
    { memberId, protocolName: 'range' },
  )
export const times = (count: number): number[] => Array.from({ length: count }, (_, i) => i)
/** A link that sends the steps for the topic `a` to another topic. */
export function onTopic(link: Link, topic: string): Link {
  const rename = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(rename)
    if (value?.constructor !== Object) return value === 'a' ? topic : value
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, rename(inner)]))
  }
  return {
    ...link,
    call: (ms, api, body, response) => link.call(ms, api, rename(body) as Body, rename(response) as Body),
  }
}