/** Where each finding begins, and its healthy twin, on made-up traffic. cli/tests/incidents.landing.test.ts has the recordings. */
import { describe, expect, it } from 'vitest'
import { encodeRecords } from '../../index.ts'
import { Scene } from '../../testdata/scene.ts'
import {
  ALL_TOPICS,
  fetchCommitted,
  batchOf,
  commit,
  fetch,
  join,
  metadata,
  NO_RECORDS,
  produce,
  produced,
  ten,
  times,
} from '../../testdata/scene-steps.ts'

describe('lag', () => {
  it.each([
    ['grows', (second: number) => 100 * (second + 1), ['warning consumer-lag']],
    [
      'grows only late in the capture',
      (second: number) => 10 * (second + 1) + 100 * Math.max(0, second - 13),
      ['warning consumer-lag'],
    ],
    ['shrinks', () => 5000, []],
    ['stays', (second: number) => 500 + 10 * second, []],
    ['jumps once', (second: number) => (second < 5 ? 10 * (second + 1) : 5000), []],
    ['jumps at the very end', (second: number) => (second < 19 ? 10 * (second + 1) : 5000), []],
  ])('that %s', (_, endAt, expected) => {
    const scene = new Scene()
    const link = scene.connect()
    for (const second of times(20)) fetch(link, 1000 * second, 10 * second, endAt(second))
    expect(scene.findings()).toEqual(expected)
  })

  it('shows in the commits of a client that fetches ahead', () => {
    const scene = new Scene()
    const link = scene.connect()
    for (const second of times(20)) {
      fetch(link, 1000 * second, 10 * second, 10 * (second + 1))
      commit(link, 1000 * second + 5, second)
    }
    expect(scene.summary().findings[0]!.message).toContain('from 10 to 181 in 19.0 s. It commits 1 record')
  })
})

describe('a producer of many small batches', () => {
  const sendAll = async (scene: Scene, pause: number, start = 0) => {
    const link = scene.connect('writer')
    const one = await batchOf(1)
    for (const i of times(200)) link.call(start + pause * i, 'Produce v9', produce(one), produced(i))
  }

  it('comes after an incident that began later', async () => {
    const scene = new Scene()
    await sendAll(scene, 5)
    const link = scene.connect()
    for (const second of times(10)) fetch(link, 2000 + 1000 * second, 10 * second, 200 + 100 * second)
    expect(scene.findings()).toEqual(['warning consumer-lag', 'warning small-batches'])
  })

  it.each([
    [5, 'warning'],
    [50, 'info'],
  ])('comes after the partition that gets them all (every %i ms)', async (pause, severity) => {
    const scene = new Scene()
    const partitions = times(3).map((partitionIndex) => ({ partitionIndex, leaderId: 1 }))
    scene.connect().call(0, 'Metadata v9', ALL_TOPICS, { ...metadata(1), topics: [{ name: 'a', partitions }] })
    await sendAll(scene, pause, 10)
    expect(scene.findings()).toEqual([`${severity} hot-partition`, `${severity} small-batches`])
  })
})

it('judges the keys of a hot partition only by the produced records', async () => {
  const scene = new Scene()
  const link = scene.connect()
  const partitions = times(3).map((partitionIndex) => ({ partitionIndex, leaderId: 1 }))
  link.call(0, 'Metadata v9', ALL_TOPICS, { ...metadata(1), topics: [{ name: 'a', partitions }] })
  const older = await encodeRecords([{ records: times(10).map(() => ({ key: Uint8Array.of(1), value: null })) }])
  fetch(scene.connect('reader'), 1, 0, 10, { records: older })
  link.call(10, 'Produce v9', produce(await batchOf(200)), produced(10))
  expect(scene.summary().findings).toMatchObject([
    { code: 'hot-partition', advice: '', message: expect.stringContaining('no keys') as string },
  ])
})

describe('reading again', () => {
  it.each([
    [2, []],
    [3, ['warning read-again']],
  ])('in %i runs that start at one committed offset', (runs, expected) => {
    const scene = new Scene()
    for (const run of times(runs)) {
      const link = scene.connect(`worker-${run}`)
      fetchCommitted(link, 2000 * run, 7)
      fetch(link, 2000 * run + 5, 7, 17)
      link.close(2000 * run + 10, 'client')
    }
    expect(scene.findings()).toEqual(expected)
  })

  it('is nothing for consumers without a group that share a client id', () => {
    const scene = new Scene()
    const links = times(6).map(() => scene.connect('rdkafka'))
    for (const step of times(5))
      for (const [i, link] of links.entries()) fetch(link, 1000 * step + 10 * i, 10 * step, 50)
    expect(scene.findings()).toEqual([])
  })
})

describe('skipping', () => {
  it('loses records after a restart without a commit', () => {
    const scene = new Scene()
    for (const offset of [0, 40]) {
      const link = scene.connect()
      fetchCommitted(link, 100 * offset, -1)
      fetch(link, 100 * offset + 5, offset, offset + 10)
    }
    expect(scene.summary().findings).toMatchObject([
      {
        severity: 'error',
        outcome: 'lost',
        message: expect.stringMatching(
          /skipped 30 offsets of a-0, from 10 to 40.* only a-0 to offset 10\..* to earliest, and commit after processing\.$/,
        ) as string,
      },
    ])
  })

  it('is not inferred from a response that the capture lacks', () => {
    const scene = new Scene()
    const link = scene.connect()
    link.send(0, 'Fetch v11', { topics: [{ topic: 'a', partitions: [{ fetchOffset: 0n }] }] })
    fetch(link, 10, 50, 60)
    expect(scene.findings()).toEqual([])
  })
})

it.each([
  [3, true, []],
  [3, false, ['info open-transaction']],
  [12, true, ['warning open-transaction']],
  [12, false, ['warning open-transaction']],
])('judges a wait of %i s behind a transaction (ended: %s) by its length', (seconds, hasEnded, expected) => {
  const scene = new Scene()
  const link = scene.connect()
  for (const second of times(seconds + 1))
    fetch(link, 1000 * second, 0, 10, { lastStableOffset: 0n, records: NO_RECORDS }, { isolationLevel: 1 })
  if (hasEnded) fetch(link, 1000 * seconds + 10, 0, 10, {}, { isolationLevel: 1 })
  expect(scene.findings()).toEqual(expected)
})

describe('a resend', () => {
  it.each([
    ['leaves a gap of its size', {}, {}, 20, 'warning duplicate-records'],
    ['gets the next offset', {}, {}, 10, 'info closed-by-broker'],
    ['keeps its sequence', { producerId: 1n }, { producerId: 1n }, 10, 'info closed-by-broker'],
    [
      'has a new epoch',
      { producerId: 1n, producerEpoch: 0 },
      { producerId: 1n, producerEpoch: 1 },
      20,
      'warning duplicate-records',
    ],
  ])('that %s', async (_, first, second, offset, expected) => {
    const scene = new Scene()
    const link = scene.connect()
    link.call(0, 'Produce v9', produce(await batchOf(10, { baseTimestamp: 5n, producerId: 9n })), produced(0))
    link.send(10, 'Produce v9', produce(await batchOf(10, first)))
    link.close(11, 'broker')
    scene.connect('shop', 1, 12).call(12, 'Produce v9', produce(await batchOf(10, second)), produced(offset))
    expect(scene.findings()[0]).toBe(expected)
    expect(scene.findings()).toContain('effect retries')
  })

  it('repairs an error quickly, but another batch does not repair a rejected one', async () => {
    for (const [code, next, expected] of [
      [19, ten, ['info error-response', 'effect retries']],
      [10, await encodeRecords([{ records: [{ key: null, value: Uint8Array.of(2) }] }]), ['error error-response']],
    ] as const) {
      const scene = new Scene()
      const link = scene.connect()
      link.call(0, 'Produce v9', produce(ten), produced(-1, code))
      link.call(100, 'Produce v9', produce(next), produced(0))
      expect(scene.findings()).toEqual(expected)
    }
  })
})

describe('a broker that refuses connections', () => {
  it.each([
    ['has crashed if metadata keeps naming it', 9000, ['warning broker-down']],
    ['has stopped in order if it does not', 0, ['info broker-down']],
  ])('%s', (_, namedFor, expected) => {
    const scene = new Scene()
    const [first, second] = [scene.connect(), scene.connect('shop', 2)]
    first.call(0, 'Metadata v9', ALL_TOPICS, metadata(2))
    second.call(10, 'Produce v9', produce(ten), produced(0))
    second.close(1000, 'broker')
    scene.connect('', 2, 1050).refuse()
    first.call(900 + namedFor, 'Metadata v9', ALL_TOPICS, metadata(2))
    first.call(1100 + namedFor, 'Metadata v9', ALL_TOPICS, metadata(1))
    expect(scene.findings().filter((one) => !one.startsWith('effect'))).toEqual(expected)
  })

  it('has a wrong address if it has never worked', () => {
    const scene = new Scene()
    scene.connect().call(0, 'Metadata v9', ALL_TOPICS, metadata(2))
    scene.connect('', 2, 50).refuse()
    expect(scene.findings()).toEqual(['error advertised-listener-unreachable'])
  })
})

it.each([
  ['Fetch v11', { maxWaitMs: 5000 }, {}, []],
  ['Fetch v11', { maxWaitMs: 500 }, {}, ['warning slow-broker']],
  ['Produce v9', produce(ten), {}, ['warning slow-replication']],
  ['Produce v9', produce(ten, 1), { throttleTimeMs: 5000 }, ['warning throttled']],
  ['JoinGroup v5', { protocols: [{ name: '' }] }, {}, []],
])('measures a wait of 5 s for %s against what the protocol allows', (api, body, before, expected) => {
  const scene = new Scene()
  const link = scene.connect()
  link.call(0, 'Metadata v9', ALL_TOPICS, before)
  link.send(10, api, body)(5010, { 'Produce v9': produced(0), 'JoinGroup v5': { memberId: 'm' } }[api])
  expect(scene.findings()).toEqual(expected)
})

describe('members with one client id', () => {
  const replace = (victimOf: (round: number) => number) => {
    const scene = new Scene()
    const start = (ms: number) => {
      const link = scene.connect('rdkafka', 1, ms)
      join(link, ms, `m${ms}`)
      return link
    }
    const links = times(4).map((i) => start(10 * i))
    for (const round of times(4)) {
      links[victimOf(round)]!.close(5000 * (round + 1), 'client')
      links[victimOf(round)] = start(5000 * (round + 1) + 100)
    }
    return scene.findings()
  }
  it('are deployed if each is replaced once', () => expect(replace((round) => round)).toEqual([]))
  it('are in a loop if the replacements go too', () => expect(replace(() => 3)).toEqual(['warning rebalance-loop']))
})

it('names the session timeout that a member has exceeded, as its group protocol calls it', () => {
  const scene = new Scene()
  const [classic, modern] = [scene.connect('consumer-g-1'), scene.connect('consumer-h-1')]
  join(classic, 0, 'm')
  modern.call(5, 'ConsumerGroupHeartbeat v1', { groupId: 'h', memberId: 'n', memberEpoch: 0 }, { memberEpoch: 1 })
  classic.call(8000, 'Heartbeat v3', { groupId: 'g', memberId: 'm' }, { errorCode: 25 })
  modern.call(50_000, 'ConsumerGroupHeartbeat v1', { groupId: 'h', memberId: 'n', memberEpoch: 1 }, { errorCode: 25 })
  const [first, second] = scene.summary().findings
  expect(first!.message).toMatch(/8\.0 s, beyond its session timeout of 6\.0 s.* raise session\.timeout\.ms\.$/)
  expect(second!.advice).toContain("the broker's group.consumer.session.timeout.ms")
})

it('blames the lifetime that a broker has announced for a close after it', () => {
  const scene = new Scene()
  const link = scene.connect()
  link.call(0, 'SaslAuthenticate v1', {}, { sessionLifetimeMs: 5000n })
  link.send(6000, 'Metadata v9')
  link.close(6001, 'broker')
  expect(scene.findings()).toEqual(['error sasl-session-expired', 'effect closed-by-broker'])
})

it.each([
  ['producer-1', 'lower batch.size'],
  ['sarama', 'lower Producer.MaxMessageBytes'],
  ['kafkajs', 'send smaller batches'],
])('gives %s advice in its own terms', (client, setting) => {
  const scene = new Scene()
  scene.connect(client).call(0, 'Produce v9', produce(ten), produced(-1, 10))
  expect(scene.summary().findings[0]!.advice).toContain(`has several records. If every record fits, ${setting}.`)
})

it('names the partition that a broker takes with it when it stops in order', () => {
  const scene = new Scene()
  const [first, second] = [scene.connect(), scene.connect('shop', 2)]
  second.call(0, 'Metadata v9', ALL_TOPICS, metadata(2))
  first.call(20_000, 'Metadata v9', ALL_TOPICS, metadata(-1))
  second.close(21_000, 'broker')
  first.call(30_000, 'Metadata v9', ALL_TOPICS, metadata(-1))
  expect(scene.summary().findings[0]).toMatchObject({
    code: 'broker-down',
    severity: 'warning',
    message: expect.stringContaining('No leader was left for a-0') as string,
  })
})

it('lets the next owner of a partition repair a commit that came too late', () => {
  const scene = new Scene()
  scene
    .connect('old')
    .call(
      0,
      'OffsetCommit v8',
      { groupId: 'g', topics: [{ name: 'a', partitions: [{}] }] },
      { topics: [{ name: 'a', partitions: [{ errorCode: 22 }] }] },
    )
  expect(scene.findings()).toEqual(['error error-response'])
  commit(scene.connect('new'), 500, 7)
  expect(scene.findings()).toEqual(['info error-response'])
})

it.each([
  ['one cluster', 'x', ['warning topic-deleted']],
  ['two clusters', 'y', []],
])('judges a topic name that gets another id in %s', (_, clusterId, expected) => {
  const scene = new Scene()
  const [first, second] = [scene.connect('shop', 1), scene.connect('shop', 2)]
  const listing = (id: string, cluster: string) => ({
    ...metadata(1),
    clusterId: cluster,
    topics: [{ name: 'a', topicId: id.repeat(21) + 'A', partitions: [{ leaderId: 1 }] }],
  })
  first.call(0, 'Metadata v12', ALL_TOPICS, listing('B', 'x'))
  first.call(100, 'Produce v9', produce(ten), produced(0))
  second.call(1000, 'Metadata v12', ALL_TOPICS, listing('C', clusterId))
  first.call(1100, 'Produce v9', produce(ten), produced(0))
  expect(scene.findings()).toEqual(expected)
})
