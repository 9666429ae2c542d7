/** Captures that begin late, have one broker or one client only, or several things going on at once. */
import { describe, expect, it } from 'vitest'
import { addTapEnd, encodeRecords } from '../../index.ts'
import { type Body, Scene } from '../../testdata/scene.ts'
import {
  ALL_TOPICS,
  fetchCommitted,
  commit,
  fetch,
  join,
  metadata,
  produce,
  produced,
  ten,
  times,
} from '../../testdata/scene-steps.ts'

const causesOf = (scene: Scene): string[] => scene.findings().filter((one) => !one.startsWith('effect'))
const firstMessage = (scene: Scene): string => scene.summary().findings[0]!.message
const only = (node: number, partition: Body): Body => ({
  brokers: [{ nodeId: node, host: `10.0.0.${node}`, port: 9092 }],
  topics: [{ name: 'a', partitions: [partition] }],
})

it('has no lag on one partition while the consumer works off another', () => {
  const scene = new Scene()
  const link = scene.connect()
  for (const second of times(20)) {
    const offsets = [200 * second, 0].map(BigInt)
    const ends = [5000, 10 + 20 * second].map(BigInt)
    link.call(
      1000 * second,
      'Fetch v11',
      { topics: [{ topic: 'a', partitions: offsets.map((fetchOffset, partition) => ({ partition, fetchOffset })) }] },
      {
        responses: [
          { topic: 'a', partitions: ends.map((highWatermark, partitionIndex) => ({ partitionIndex, highWatermark })) },
        ],
      },
    )
  }
  expect(scene.findings()).not.toContain('warning consumer-lag')
})

it.each([
  [true, 'Commit after processing'],
  [false, 'likely crashes on one of these records'],
])('tells a consumer that never commits (it leaves: %s) from one that dies first', (leaves, advice) => {
  const scene = new Scene()
  for (const ms of [0, 2000]) {
    const link = scene.connect('shop', 1, ms)
    join(link, ms, `m${ms}`)
    fetchCommitted(link, ms + 5, -1)
    fetch(link, ms + 10, 0, 10)
    if (leaves) link.call(ms + 20, 'LeaveGroup v1', { groupId: 'g', memberId: `m${ms}` })
    link.close(ms + 30, 'client')
  }
  expect(firstMessage(scene)).toMatch(/^shop read the same records again after a restart/)
  expect(firstMessage(scene)).toContain(advice)
})

it('does not deny a group that the admin client goes on to find with another API', () => {
  const scene = new Scene()
  scene
    .connect()
    .call(0, 'ConsumerGroupDescribe v0', { groupIds: ['g'] }, { groups: [{ groupId: 'g', errorCode: 69 }] })
  expect(scene.summary().findings).toMatchObject([{ severity: 'info', advice: '' }])
})

describe('a broker that died before the capture', () => {
  it('has no wrong address if Metadata drops it', () => {
    const scene = new Scene()
    const link = scene.connect()
    link.call(0, 'Metadata v9', ALL_TOPICS, metadata(1))
    scene.connect('', 2, 50).refuse()
    link.call(2000, 'Metadata v9', ALL_TOPICS, only(1, { leaderId: 1 }))
    expect(causesOf(scene)).toEqual(['warning broker-down'])
    expect(firstMessage(scene)).toMatch(/^Broker 2 .* is down.* Check the broker's log/)
  })

  it('explains a partition whose leader was never seen', () => {
    const scene = new Scene()
    const link = scene.connect()
    link.call(0, 'Metadata v9', ALL_TOPICS, { ...metadata(1), topics: [] })
    scene.connect('', 2, 50).refuse()
    link.call(2000, 'Metadata v9', ALL_TOPICS, only(1, { errorCode: 5, leaderId: -1, replicaNodes: [2] }))
    expect(causesOf(scene)).toEqual(['warning broker-down'])
    expect(firstMessage(scene)).toContain('No leader was left for a-0')
  })
})

it.each([
  [5000, ['warning broker-down']],
  [100, ['warning closed-by-broker']],
])('takes a close for a crash if writes to the others then wait (%i ms)', (ms, expected) => {
  const scene = new Scene()
  const [first, second] = [scene.connect(), scene.connect('reader', 2)]
  first.call(0, 'Metadata v9', ALL_TOPICS, metadata(1))
  second.call(0, 'Metadata v9', ALL_TOPICS, metadata(1))
  second.send(900, 'Fetch v11', { maxWaitMs: 500 })
  second.close(1000, 'broker')
  first.send(1100, 'Produce v9', produce(ten))(1100 + ms, produced(0))
  expect(causesOf(scene)).toEqual(expected)
})

describe('a capture of one broker', () => {
  it.each([
    [10_000, 'info error-response'],
    [100, 'error error-response'],
  ])('that goes on for %i ms after NOT_LEADER_OR_FOLLOWER', (ms, expected) => {
    const scene = new Scene()
    const link = scene.connect()
    link.call(0, 'Produce v9', produce(ten), produced(-1, 6))
    link.call(ms, 'ApiVersions v0')
    expect(scene.findings()).toEqual([expected])
  })

  it('that ends because the broker stops', () => {
    const scene = new Scene()
    const link = scene.connect()
    link.call(0, 'Produce v9', produce(ten), produced(-1, 6))
    link.close(500, 'broker')
    expect(scene.findings()).toEqual(['info error-response', 'info closed-by-broker'])
  })

  it('does not count the time in which the client was elsewhere as a wait', async () => {
    const scene = new Scene()
    const link = scene.connect()
    link.call(
      0,
      'Produce v9',
      produce(await encodeRecords([{ records: [{ key: null, value: null }] }])),
      produced(-1, 6),
    )
    link.call(30_000, 'Produce v9', produce(ten), produced(-1, 6))
    link.call(30_100, 'Produce v9', produce(ten), produced(0))
    expect(causesOf(scene)).toEqual(['info error-response'])
  })
})

describe('a stall', () => {
  it('of writes, commits and heartbeats is one finding, which blames no coordinator', () => {
    const scene = new Scene()
    const links = [scene.connect(), scene.connect('reader', 2), scene.connect('other', 2)]
    for (const link of links) link.call(0, 'Metadata v9', ALL_TOPICS, metadata(1))
    const responses = [
      links[0]!.send(10, 'Produce v9', produce(ten)),
      links[1]!.send(20, 'OffsetCommit v8', { groupId: 'g' }),
      links[2]!.send(30, 'Heartbeat v3', { groupId: 'g' }),
    ]
    for (const [i, respond] of responses.entries()) respond(5000, i === 0 ? produced(0) : {})
    const { topics } = only(1, { leaderId: 1, replicaNodes: [1, 3], isrNodes: [1] })
    links[0]!.call(5100, 'Metadata v9', ALL_TOPICS, { ...metadata(1), topics: topics! })
    expect(scene.findings()).toEqual(['warning slow-replication'])
    expect(firstMessage(scene)).toContain('broker 3 was not in the ISR of a-0')
  })

  it.each([
    ['that was open before', 10, ['warning slow-broker']],
    ['to a broker that may be starting', 0, []],
  ])('of the first request on a connection %s', (_, opened, expected) => {
    const scene = new Scene()
    scene.connect('shop', 1, opened).send(10, 'Metadata v9')(5000)
    expect(scene.findings()).toEqual(expected)
  })

  it('blames no follower if the topic has none', () => {
    const scene = new Scene()
    const link = scene.connect()
    link.call(0, 'Metadata v9', ALL_TOPICS, only(1, { leaderId: 1, replicaNodes: [1], isrNodes: [1] }))
    link.send(10, 'Produce v9', produce(ten))(5000, produced(0))
    expect(scene.findings()).toEqual(['warning slow-broker'])
  })
})

it('tells compressed batches apart that are resent together', async () => {
  const scene = new Scene()
  const batches = await Promise.all(
    times(3).map((i) => encodeRecords([{ attributes: 1, records: [{ key: null, value: Uint8Array.of(i) }] }])),
  )
  const [first, second] = [scene.connect(), scene.connect('shop', 1, 600)]
  first.call(0, 'Produce v9', produce(ten), produced(0))
  for (const [i, batch] of batches.entries()) first.send(10 + i, 'Produce v9', produce(batch))
  first.close(500, 'client')
  for (const [i, batch] of batches.entries()) second.call(600 + 10 * i, 'Produce v9', produce(batch), produced(13 + i))
  expect(firstMessage(scene)).toMatch(/^shop likely duplicated 3 records/)
})

it('says what an orderly stop has duplicated', () => {
  const scene = new Scene()
  const [first, second] = [scene.connect(), scene.connect('shop', 2)]
  first.call(0, 'Metadata v9', ALL_TOPICS, metadata(2))
  second.call(10, 'Produce v9', produce(ten), produced(-1, 6))
  first.call(20, 'Metadata v9', ALL_TOPICS, metadata(1))
  first.call(30, 'Produce v9', produce(ten), produced(10))
  const reader = scene.connect('reader')
  fetch(reader, 40, 0, 20)
  commit(reader, 50, 10)
  second.close(1000, 'broker')
  expect(causesOf(scene)).toEqual(['error broker-down'])
  expect(firstMessage(scene)).toMatch(/^Broker 2 .* stopped .* shop duplicated 10 records.* Turn on idempotence/)
})

it.each([
  ['from its start', 0, false, ['error sasl-required']],
  ['from its middle', 10, false, ['error closed-by-broker']],
  ['to a broker that is stopping', 0, true, []],
])('judges a close after Metadata on a connection %s', (_, opened, isStopping, expected) => {
  const scene = new Scene()
  const link = scene.connect('shop', 1, opened)
  link.send(10, 'Metadata v9')
  link.close(11, 'broker')
  if (isStopping) scene.connect('', 1, 100).refuse()
  expect(causesOf(scene)).toEqual(expected)
})

it.each([
  [[], ['info offsets-skipped', 'warning slow-broker']],
  [[500_000], []],
])('blames nobody for the time after a tap has ended (%j)', (ends, expected) => {
  const scene = new Scene()
  const before = scene.connect()
  fetchCommitted(before, 0, 10)
  before.send(100, 'Metadata v9')
  for (const time of ends) addTapEnd(scene.list, time)
  fetch(scene.connect('shop', 1, 60_000), 60_000, 50, 60)
  expect(scene.findings().toSorted()).toEqual(expected)
})
