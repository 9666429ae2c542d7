/** One fault is one finding at any size, and two faults stay two. */
import { describe, expect, it } from 'vitest'
import { ERROR } from '../../catalog/api-keys.ts'
import { type Body, Scene } from '../../testdata/scene.ts'
import {
  ALL_TOPICS,
  fetch,
  fetchCommitted,
  type Link,
  metadata,
  NO_RECORDS,
  onTopic,
  produce,
  produced,
  ten,
  times,
} from '../../testdata/scene-steps.ts'
import { findById } from './find-by-id.ts'
import { sweep } from '../../testdata/levels.ts'

type Step = readonly [ms: number, act: (link: Link, ms: number) => unknown]

const write = (ms: number, offset: number, error = 0): Step => [
  ms,
  (link, at) => link.call(at, 'Produce v9', produce(ten), produced(offset, error)),
]
const read = (ms: number, offset: number, end: number, ...bodies: [Body?, Body?]): Step => [
  ms,
  (link, at) => fetch(link, at, offset, end, ...bodies),
]
const held = (ms: number, offset = 0): Step =>
  read(ms, offset, 50, { lastStableOffset: BigInt(offset), records: NO_RECORDS }, { isolationLevel: 1 })
const call = (ms: number, api: string, ...bodies: [Body?, Body?]): Step => [
  ms,
  (link, at) => link.call(at, api, ...bodies),
]
const close = (ms: number): Step => [ms, (link, at) => link.close(at, 'broker')]
const OUT_OF_RANGE = { errorCode: ERROR.OFFSET_OUT_OF_RANGE, records: NO_RECORDS }

function run(links: readonly Link[], ...steps: readonly Step[]): void {
  for (const [ms, act] of steps) for (const link of links) act(link, ms)
}

/** Each client has a topic of its own, or one client has all. */
function play(steps: readonly Step[], size: number, nameOf = (i: number) => `app-${i}`): Scene {
  const scene = new Scene()
  run(
    times(size).map((i) => onTopic(scene.connect(nameOf(i)), `t${i}`)),
    ...steps,
  )
  return scene
}

const causesOf = (scene: Scene) => scene.summary().findings.filter(({ cause }) => cause === null)
const codesOf = (scene: Scene): string[] => causesOf(scene).map(({ code }) => code)

const FAULTS = {
  'error-response': [write(0, -1, ERROR.NOT_ENOUGH_REPLICAS), write(100, -1, ERROR.NOT_ENOUGH_REPLICAS)],
  'consumer-lag': times(6).map((i) => read(1000 * i, 10 * i, 100 * (i + 1))),
  'open-transaction': [held(100), held(10_000)],
  'offsets-skipped': [read(0, 0, 50, OUT_OF_RANGE), read(100, 40, 50)],
  'read-again': [read(0, 90, 50, OUT_OF_RANGE), read(100, 0, 50)],
  'closed-by-broker': [call(0, 'Metadata v9'), close(20_000)],
  'sasl-failed': [call(0, 'SaslAuthenticate v1', {}, { errorCode: 58 })],
  throttled: [call(0, 'Metadata v9', {}, { throttleTimeMs: 100 })],
  'log-truncated': [
    read(0, 100, 110),
    call(
      10,
      'OffsetForLeaderEpoch v3',
      { topics: [{ topic: 'a', partitions: [{}] }] },
      { topics: [{ topic: 'a', partitions: [{ endOffset: 104n }] }] },
    ),
  ],
}

describe.each(Object.entries(FAULTS))('%s', (code, steps) => {
  function expectOne(size: number): void {
    expect(causesOf(play(steps, size))).toMatchObject([{ code, clients: times(size).map((i) => `app-${i}`) }])
    expect(codesOf(play(steps, size, () => 'app'))).toEqual([code])
  }

  it.each([1, 3, 20])('is one finding for %i clients or topics', expectOne)
  it.runIf(sweep(Object.keys(FAULTS)).includes(code))('is one finding for 500', () => expectOne(500))

  it('is shown for each of its clients, with evidence of that client', () => {
    const { inspection, list } = play(steps, 3)
    inspection.settle()
    for (const wanted of times(3)) {
      const { id, evidence } = inspection.findings.report(({ connection }) => connection === wanted)[0]!
      expect([id, list.connection(evidence[0]!.frames[0]!.frame)]).toEqual([`${code}-1`, wanted])
    }
  })

  it('is another finding if it hits another client ten minutes later', () => {
    const scene = play(steps, 1)
    run([scene.connect('app-1')], ...steps.map(([ms, act]): Step => [ms + 600_000, act]))
    expect(codesOf(scene)).toEqual([code, code])
  })
})

it.each([1, 20])('has one finding for the deletion of %i topics', (size) => {
  const deletion = call(100, 'DeleteTopics v4', { topicNames: ['a'] }, { responses: [{ name: 'a' }] })
  expect(
    codesOf(play([write(0, 0), deletion, write(200, -1, ERROR.UNKNOWN_TOPIC_OR_PARTITION)], size, () => 'app')),
  ).toEqual(['topic-deleted'])
})

it('keeps the lags of two applications apart', () => {
  expect(causesOf(play(FAULTS['consumer-lag'], 2, (i) => ['shop', 'audit'][i]!))).toHaveLength(2)
})

it('leads from the id of each symptom to its incident, and from no other', () => {
  const findings = play(FAULTS['consumer-lag'], 3).inspection.findings.report()
  expect([3, 4].map((n) => findById(findings, `consumer-lag-${n}`)?.id)).toEqual(['consumer-lag-1', undefined])
})

it.each([
  [0, true],
  [20, false],
])('names a producer whose transaction begins at offset %i for a wait at 0: %s', (offset, isNamed) => {
  const scene = new Scene()
  scene.connect('pay').call(0, 'Produce v9', { ...produce(ten), transactionalId: 'tx' }, produced(offset))
  run([scene.connect()], held(100), held(10_000))
  expect(causesOf(scene)[0]!.message.includes('transaction tx of pay')).toBe(isNamed)
})

it.each([
  [0, ['offsets-skipped']],
  [7, []],
])('judges a start beyond the commit in a fetch session seen from epoch %i', (sessionEpoch, codes) => {
  const scene = new Scene()
  const link = scene.connect()
  link.call(0, 'Fetch v11', { sessionId: 1, sessionEpoch })
  fetchCommitted(link, 100, 4)
  fetch(link, 200, 5, 5)
  expect(codesOf(scene)).toEqual(codes)
})

it.each([
  [0, ['consumer-stalled']],
  [7, []],
])('judges a partition that no request names in a session seen from epoch %i', (first, codes) => {
  const scene = new Scene()
  const link = scene.connect()
  const [topicId, member] = ['b3JkZXJzb3JkZXJzMTIzNA', { memberId: 'm', memberEpoch: 1 }]
  const topicPartitions = [{ topicId, partitions: [0] }]
  link.call(0, 'Metadata v12', ALL_TOPICS, {
    ...metadata(1),
    topics: [{ name: 'a', topicId, partitions: [{ leaderId: 1, replicaNodes: [1], isrNodes: [1] }] }],
  })
  for (const i of times(20)) {
    link.call(
      1000 * i + 10,
      'ConsumerGroupHeartbeat v1',
      { groupId: 'g', ...member, topicPartitions },
      { ...member, assignment: i === 0 ? { topicPartitions } : null },
    )
    link.call(1000 * i + 20, 'Fetch v11', { sessionId: 1, sessionEpoch: first + i })
  }
  expect(codesOf(scene)).toEqual(codes)
})

it.each([
  ['Unable to verify the partition has been added to the transaction.', 'info', /coordinator/],
  [null, 'error', /min\.insync\.replicas/],
])('judges NOT_ENOUGH_REPLICAS with the message %s', (errorMessage, severity, advice) => {
  const response = {
    responses: [{ name: 'a', partitionResponses: [{ errorCode: ERROR.NOT_ENOUGH_REPLICAS, errorMessage }] }],
  }
  const scene = play([call(0, 'Produce v9', { ...produce(ten), transactionalId: 'tx' }, response)], 1)
  expect(causesOf(scene)).toMatchObject([{ severity, advice: expect.stringMatching(advice) as string }])
})

it.each([
  [ERROR.NOT_ENOUGH_REPLICAS, false],
  [0, true],
])('after error %i on another partition, dates a shortage from a slow write: %s', (earlier, isDated) => {
  const scene = new Scene()
  const link = scene.connect()
  link.call(0, 'Produce v9', produce(ten), {
    responses: [{ name: 'a', partitionResponses: [{ index: 1, errorCode: earlier }] }],
  })
  link.send(20_000, 'Produce v9', produce(ten))(28_000, produced(-1, ERROR.NOT_ENOUGH_REPLICAS))
  const { message } = scene.summary().findings.find(({ code }) => code === 'slow-replication')!
  expect(message.includes('Then a-0 refused writes')).toBe(isDated)
})

it.each([
  [8000, 'slow-replication-1'],
  [60_000, null],
])('gives overlapping waits behind a transaction one cause, if the longest ends at %i ms', (end, cause) => {
  const scene = new Scene()
  const consumers = [scene.connect('audit'), scene.connect('shop')]
  const respond = scene.connect('pay').send(0, 'Produce v9', produce(ten))
  run(consumers, held(100))
  respond(7000, produced(0))
  run(consumers, held(7500))
  consumers[0]!.close(7600, 'client')
  run(consumers.slice(1), held(end))
  const waits = scene.summary().findings.filter(({ code }) => code === 'open-transaction')
  expect(waits).toMatchObject([{ cause, clients: ['audit', 'shop'] }])
})

const ledBy = (leaderId: number, replicaNodes: number[]): Body => ({
  brokers: [1, 2, 3].map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 })),
  topics: [{ name: 'a', partitions: [{ leaderId, replicaNodes, isrNodes: replicaNodes }] }],
})

it.each([
  [[3, 1, 2], ['broker-down']],
  [
    [2, 1, 3],
    ['broker-down', 'error-response'],
  ],
])('judges an error on replicas %j before broker 3 stops, where the former leader is unknown', (replicas, codes) => {
  const scene = new Scene()
  const [link, other] = [scene.connect(), scene.connect('shop', 3)]
  run([link], read(0, 0, 0, { errorCode: ERROR.UNKNOWN_LEADER_EPOCH }), read(100, 0, 0))
  run([other], call(200, 'Metadata v9', ALL_TOPICS, ledBy(1, replicas)), close(20_000))
  scene.connect('shop', 3, 20_100).refuse()
  run([link], read(21_000, 0, 0))
  expect(codesOf(scene).sort()).toEqual(codes)
})

it('tells a long search for the new leader once', () => {
  const scene = new Scene()
  const link = scene.connect()
  const refused = (ms: number): Step => write(ms, -1, ERROR.NOT_LEADER_OR_FOLLOWER)
  run([link], call(0, 'Metadata v9', ALL_TOPICS, ledBy(1, [1, 2])), ...[100, 4000, 8000].map(refused))
  run([link], call(8100, 'Metadata v9', ALL_TOPICS, ledBy(2, [1, 2])))
  run([scene.connect('shop', 2)], write(8200, 0))
  expect(causesOf(scene)).toMatchObject([{ code: 'stale-leader', severity: 'warning' }])
})

describe('a broker that Metadata drops', () => {
  const listing = (ms: number, nodes: number[], leaderId: number): Step =>
    call(ms, 'Metadata v9', ALL_TOPICS, {
      brokers: nodes.map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 })),
      topics: [{ name: 'a', partitions: [{ leaderId, replicaNodes: [3, 1, 2], isrNodes: nodes }] }],
    })
  const fenced = (ms: number): Step[] => [
    read(ms, 0, 0, { errorCode: ERROR.FENCED_LEADER_EPOCH }),
    read(ms + 100, 0, 0),
  ]
  const absence = (ms: number): Step[] => [
    listing(ms, [1, 2, 3], 3),
    listing(ms + 1000, [1, 2], 1),
    ...fenced(ms + 1100),
    listing(ms + 30_000, [1, 2, 3], 1),
  ]

  it('twice is two findings, each with the errors of its time', () => {
    const { findings } = play([...absence(0), ...absence(600_000)], 3).summary()
    expect(findings.filter(({ code }) => code !== 'retries').map(({ cause, count }) => [cause, count])).toEqual([
      [null, 1],
      [null, 1],
      ['broker-down-1', 3],
      ['broker-down-2', 3],
    ])
  })

  it.each([1, 3])('%i times says each time that writes were refused', (count) => {
    const steps = times(count).flatMap((i) => {
      const ms = 600_000 * i
      const refused = times(5).map((n) => write(ms + 2000 + 4000 * n, -1, ERROR.NOT_ENOUGH_REPLICAS))
      return [...absence(ms), ...refused, write(ms + 31_000, 10 * i)].sort((a, b) => a[0] - b[0])
    })
    expect(causesOf(play(steps, 3)).map(({ code, message }) => [code, message.includes('too few replicas')])).toEqual(
      times(count).map(() => ['broker-down', true]),
    )
  })

  it('does not explain a write that has failed all along', () => {
    const refused = (ms: number): Step => write(ms, -1, ERROR.NOT_ENOUGH_REPLICAS)
    const scene = play([refused(0), refused(59_000), ...absence(60_000), refused(120_000)], 1)
    expect(causesOf(scene).slice(0, 1)).toMatchObject([{ code: 'error-response', count: 3 }])
  })

  it('is one finding while the brokers disagree', () => {
    expect(
      codesOf(
        play(
          times(6).map((i) => listing(100 * i, i % 2 ? [1, 2] : [1, 2, 3], 1)),
          1,
        ),
      ),
    ).toEqual(['broker-down'])
  })

  it.each([
    [3, ['broker-down']],
    [2, ['broker-down', 'error-response']],
  ])('and a later move to broker %i give %j', (leader, codes) => {
    expect(codesOf(play([...absence(0), ...fenced(200_000), listing(200_200, [1, 2, 3], leader)], 3))).toEqual(codes)
  })
})
