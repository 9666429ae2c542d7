/** Each cause beside a finding that it explains, and beside a twin that it cannot have caused. */
import { describe, expect, it } from 'vitest'
import { type Body, Scene } from '../../testdata/scene.ts'
import {
  ALL_TOPICS,
  commit,
  fetch,
  join,
  type Link,
  metadata,
  onTopic,
  produce,
  produced,
  ten,
  times,
} from '../../testdata/scene-steps.ts'

const ASK: Body = { topics: [{ name: 'a' }] }
const storm = (start: number, send: (ms: number) => unknown): void => times(200).forEach((i) => send(start + 20 * i))
const lag = (link: Link, start: number): void =>
  times(6).forEach((i) => fetch(link, start + 1000 * i, 10 * i, 100 * (i + 1)))

describe.each([
  ['the same topic', 'a', true],
  ['another topic', 'b', false],
])('on %s', (_, topic, isEffect) => {
  const expectLink = (scene: Scene, cause: string, code: string): void => {
    const { findings } = scene.summary()
    expect(findings.map(({ id }) => id)).toContain(`${cause}-1`)
    expect(findings.findLast((one) => one.code === code && one.client === 'shop')?.cause).toBe(
      isEffect ? `${cause}-1` : null,
    )
  }

  it.each(['request-storm', 'error-response'])('a deletion and %s', (code) => {
    const scene = new Scene()
    const admin = scene.connect('admin')
    admin.call(0, 'Produce v9', produce(ten), produced(0))
    admin.call(10, 'DeleteTopics v4', { topicNames: ['a'] }, { responses: [{ name: 'a' }] })
    const link = onTopic(scene.connect(), topic)
    const response = isEffect || code === 'error-response' ? { topics: [{ name: 'a', errorCode: 3 }] } : metadata(1)
    storm(100, (ms) => link.call(ms, 'Metadata v9', ASK, response))
    expectLink(scene, 'topic-deleted', code)
  })

  it('an offline partition and failed writes', () => {
    const scene = new Scene()
    scene.connect('admin').call(0, 'Metadata v9', ASK, metadata(-1))
    onTopic(scene.connect(), topic).call(100, 'Produce v9', produce(ten), produced(-1, 6))
    expectLink(scene, 'partition-offline', 'error-response')
  })

  it('a slow write does not explain lag', () => {
    const scene = new Scene()
    const writer = scene.connect('writer')
    writer.call(0, 'Metadata v9')
    const respond = writer.send(10, 'Produce v9', produce(ten))
    lag(onTopic(scene.connect(), topic), 100)
    respond(6000, produced(600))
    expect(scene.findings()).toEqual(['warning consumer-lag', 'warning slow-replication'])
  })

  it('a redirect beside records, and a consumer that is stuck', () => {
    const scene = new Scene()
    const link = scene.connect()
    fetch(link, 0, 0, 10, { preferredReadReplica: 0 })
    for (const i of times(6)) fetch(onTopic(link, topic), 1000 * (i + 1), 0, 10)
    expectLink(scene, 'response-mismatch', 'read-again')
  })

  it('a broker that stops, and a write that fails', () => {
    const scene = new Scene()
    const [link, other] = [scene.connect(), scene.connect('other', 2)]
    const partitionsOn = (nodes: number[]) => [{ leaderId: 1, replicaNodes: nodes, isrNodes: nodes }]
    const topics = [
      { name: 'a', partitions: partitionsOn([1, 2]) },
      { name: 'b', partitions: partitionsOn([1]) },
    ]
    other.call(0, 'Metadata v9', ALL_TOPICS, { ...metadata(1), topics })
    other.close(1000, 'broker')
    scene.connect('', 2, 1050).refuse()
    onTopic(link, topic).call(1100, 'Produce v9', produce(ten), produced(-1, 19))
    expectLink(scene, 'broker-down', 'error-response')
  })
})

describe.each<[string, (link: Link, scene: Scene) => unknown]>([
  ['sasl-failed', (link) => link.call(0, 'SaslAuthenticate v1', {}, { errorCode: 58 })],
  ['unsupported-version', (link) => link.call(0, 'ListGroups v0', {}, { errorCode: 35 })],
  ['error-response', (link) => link.call(0, 'Produce v9', produce(ten), produced(-1, 10))],
  ['response-mismatch', (link) => link.call(0, 'Produce v9', produce(ten), produced(-1))],
  [
    'shared-address',
    (link) =>
      link.call(0, 'Metadata v9', {}, { brokers: [1, 2].map((nodeId) => ({ nodeId, host: '10.0.0.1', port: 9092 })) }),
  ],
  [
    'broker-down',
    (_, scene) => {
      const other = scene.connect('other', 2)
      other.call(0, 'Metadata v9', ALL_TOPICS, metadata(1))
      other.close(50, 'broker')
      scene.connect('', 2, 60).refuse()
    },
  ],
])('%s', (code, happen) => {
  it.each([
    ['request-storm', (link: Link) => storm(100, (ms) => commit(link, ms, ms))],
    ['consumer-lag', (link: Link) => lag(link, 100)],
  ])('does not explain the habit behind %s', (habit, act) => {
    const scene = new Scene()
    const link = scene.connect()
    happen(link, scene)
    act(link)
    expect(scene.findings()).toEqual(expect.arrayContaining([expect.stringContaining(code), `warning ${habit}`]))
  })
})

it.each([
  [9000, 'effect consumer-lag'],
  [60_000, 'warning consumer-lag'],
])('judges the lag of a group from %i ms on, after a session timeout at 8 s', (start, expected) => {
  const scene = new Scene()
  const [gone, link] = [scene.connect('gone'), scene.connect()]
  join(gone, 0, 'm')
  gone.call(8000, 'Heartbeat v3', { groupId: 'g', memberId: 'm' }, { errorCode: 25 })
  join(link, start, 'n')
  lag(link, start + 10)
  expect(scene.findings()).toContain(expected)
})

describe.each([
  [
    'a producer',
    (link: Link, ms: number, offset: number, errorCode = 0) =>
      link.call(ms, 'Produce v7', produce(ten), produced(offset, errorCode)),
  ],
  [
    'a consumer',
    (link: Link, ms: number, offset: number, errorCode = 0) =>
      fetch(link, ms, offset, errorCode ? offset : offset + 10, { errorCode }),
  ],
])('after one UNKNOWN_TOPIC_OR_PARTITION for %s', (_, use) => {
  it.each([
    [5010, 'before', false],
    [5010, 'after', false],
    [0, 'before', true],
    [0, 'after', true],
  ])('offset %i %s the next Metadata shows a deletion: %s', (offset, when, isDeleted) => {
    const scene = new Scene()
    const link = scene.connect()
    use(link, 0, 5000)
    use(link, 100, 5010, 3)
    if (when === 'before') use(link, 200, offset)
    link.call(1000, 'Metadata v6', ASK, metadata(1))
    use(link, 1100, when === 'before' ? offset + 10 : offset)
    expect(scene.findings().find((one) => !one.startsWith('effect'))).toBe(
      isDeleted ? 'warning topic-deleted' : 'info error-response',
    )
  })
})

it.each([
  [11, ['error error-response']],
  [0, []],
])('judges STALE_CONTROLLER_EPOCH on a partition, in a response with the error code %i', (errorCode, expected) => {
  const scene = new Scene()
  scene.connect().call(0, 'LeaderAndIsr v4', {}, { errorCode, partitionErrors: [{ topicName: 'a', errorCode: 11 }] })
  expect(scene.findings()).toEqual(expected)
})

it.each([
  ['Metadata v9', 'error unsupported-version'],
  ['Fetch v2', 'error closed-by-broker'],
  ['OffsetFetch v0', 'error closed-by-broker'],
])('judges a close after Fetch v2 by a broker that has served %s', (served, expected) => {
  const scene = new Scene()
  const link = scene.connect()
  link.call(0, served)
  link.send(10, 'Fetch v2')
  link.close(11, 'broker')
  expect(scene.findings()).toEqual([expected])
})

it.each([
  ['consumer-g-1', 'info response-mismatch'],
  ['rdkafka', 'warning response-mismatch'],
])('judges null records for %s', (client, expected) => {
  const scene = new Scene()
  fetch(scene.connect(client), 0, 0, 0, { records: null })
  expect(scene.findings()).toEqual([expected])
})

it.each(['g', 'other'])('warns of a second coordinator, for the key %s', (second) => {
  const scene = new Scene()
  const coordinators = ['g', second].map((key) => ({ key, nodeId: 1, host: 'kafka-1', port: 9092 }))
  scene.connect().call(0, 'FindCoordinator v4', { coordinatorKeys: ['g'] }, { coordinators })
  expect(scene.findings()).toEqual(['warning response-mismatch'])
})

it('explains the search for a coordinator that Metadata drops only afterwards', () => {
  const scene = new Scene()
  const link = scene.connect()
  const [first, second] = metadata(1).brokers as Body[]
  link.call(0, 'Metadata v9', {}, { brokers: [first!, second!] })
  storm(100, (ms) => link.call(ms, 'FindCoordinator v2', { key: 'g' }, second))
  link.call(4500, 'Metadata v9', {}, { brokers: [first!] })
  commit(link, 4600, 1)
  expect(scene.findings()).toEqual(['warning broker-down', 'effect request-storm'])
})

it('finds a mistake behind an oddity in every partition', () => {
  const scene = new Scene()
  const partitions = times(50).map((i) => ({ partitionIndex: i, leaderId: i < 49 ? 1 : 7, replicaNodes: [1] }))
  scene.connect().call(0, 'Metadata v9', ASK, { ...metadata(1), topics: [{ name: 'a', partitions }] })
  expect(scene.findings()).toEqual(['warning response-mismatch', 'info response-mismatch'])
})

it('blames no commit for STALE_MEMBER_EPOCH in OffsetFetch', () => {
  const scene = new Scene()
  const link = scene.connect()
  for (const i of times(3))
    link.call(100 * i, 'OffsetFetch v9', { groups: [{ groupId: 'g' }] }, { groups: [{ groupId: 'g', errorCode: 113 }] })
  expect(scene.summary().findings[0]!.advice).toMatch(/^The member's epoch is too old(?!.*commit)/)
})

it.each<[string, boolean, (link: Link, ms: number) => unknown, string]>([
  ['the lookups of a misrouted client', true, (link, ms) => link.call(ms, 'Metadata v9', ASK, metadata(1)), 'effect'],
  ['no habit of a misrouted client', true, (link, ms) => commit(link, ms, ms), 'warning'],
  ['no lookups of another client', false, (link, ms) => link.call(ms, 'Metadata v9', ASK, metadata(1)), 'warning'],
])('a shared address explains %s', (_, isMisrouted, send, expected) => {
  const scene = new Scene()
  const link = scene.connect()
  link.call(0, 'Metadata v9', {}, { brokers: [1, 2].map((nodeId) => ({ nodeId, host: '10.0.0.1', port: 9092 })) })
  if (isMisrouted) link.call(10, 'Produce v9', produce(ten), produced(-1, 6))
  storm(100, (ms) => send(link, ms))
  expect(scene.findings()).toContain(`${expected} request-storm`)
})
