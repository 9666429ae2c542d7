/** What is owed, the conditions under which it is, and the tests of causes, on made-up traffic. */
import { describe, expect, it, vi } from 'vitest'
import { type Body, Scene } from '../../testdata/scene.ts'
import {
  ALL_TOPICS,
  batchOf,
  commit,
  fetch,
  fetchCommitted,
  join,
  type Link,
  metadata,
  produce,
  produced,
  ten,
  times,
} from '../../testdata/scene-steps.ts'
import { summarise } from '../summary/summary.ts'
import type { FindingRule } from './rule.ts'
import { FINDING_RULES } from './rules.ts'

const causesOf = (scene: Scene): string[] => scene.findings().filter((one) => !one.startsWith('effect'))
const firstOf = (scene: Scene) => scene.summary().findings[0]!

const ID = 'b3JkZXJzb3JkZXJzMTIzNA'
const TOPIC: Body = {
  ...metadata(1),
  topics: [{ name: 'a', topicId: ID, partitions: [{ leaderId: 1, replicaNodes: [1], isrNodes: [1] }] }],
}
const partitions = (indices: readonly number[]): Body[] =>
  indices[0] === undefined ? [] : [{ topicId: ID, partitions: [...indices] }]

/** Under KIP-848. */
const heartbeat = (link: Link, ms: number, request: Body = {}, response: Body = {}): number =>
  link.call(
    ms,
    'ConsumerGroupHeartbeat v1',
    { groupId: 'g', memberId: 'm', memberEpoch: 1, topicPartitions: null, ...request },
    { memberId: null, memberEpoch: 1, assignment: null, ...response },
  )

function joinWith(link: Link, indices: readonly number[], member: Body = {}): void {
  link.call(0, 'Metadata v12', ALL_TOPICS, TOPIC)
  heartbeat(link, 10, { memberEpoch: 0, ...member }, { assignment: { topicPartitions: partitions(indices) } })
  heartbeat(link, 20, { topicPartitions: partitions(indices), ...member })
}

describe('a member that stops fetching', () => {
  const stop = (each: (link: Link, second: number) => void = () => undefined) => {
    const scene = new Scene()
    const link = scene.connect()
    joinWith(link, [0])
    fetch(link, 100, 0, 50)
    for (const second of times(30)) {
      heartbeat(link, 1000 * (second + 1))
      each(link, second)
    }
    return scene
  }

  it('is stalled, with the offsets that wait', () => {
    expect(firstOf(stop()).message).toMatch(/^shop stopped fetching a-0 at offset 10 .* 40 offsets are waiting/)
  })

  it('is not while it commits what it has fetched', () => {
    expect(stop((link, second) => commit(link, 1000 * second + 1500, Math.floor(second / 3))).findings()).not.toContain(
      'warning consumer-stalled',
    )
  })

  it('is not if its fetches can be among missing packets', () => {
    const scene = stop()
    scene.list.connections[0]!.gaps = [{ from: 5e6, to: 6e6, hidesFrames: true }]
    expect(scene.findings()).toEqual([])
  })
})

it('names the member that keeps a partition which it was told to release', () => {
  const scene = new Scene()
  const link = scene.connect()
  joinWith(link, [0])
  heartbeat(link, 1000, {}, { assignment: { topicPartitions: [] } })
  heartbeat(link, 13_000, { topicPartitions: [] })
  expect(scene.findings()).toEqual(['warning slow-rebalance'])
  expect(firstOf(scene).message).toMatch(/took 12\.0 s\. The group waited for shop, .* did not release its partitions/)
})

it('says that a member has no partitions', () => {
  const scene = new Scene()
  const link = scene.connect()
  joinWith(link, [])
  heartbeat(link, 15_000)
  expect(scene.findings()).toEqual(['info no-partitions'])
})

it('takes FENCED_MEMBER_EPOCH for no expulsion', () => {
  const scene = new Scene()
  const link = scene.connect()
  joinWith(link, [0])
  heartbeat(link, 50_000, {}, { errorCode: 110 })
  heartbeat(link, 50_100, { memberEpoch: 0 }, { memberEpoch: 2 })
  expect(scene.findings()).toEqual(['info error-response'])
  expect(scene.model.groups.all.get('g')!.members).toHaveLength(1)
})

it('names the two consumers that have one instance id', () => {
  const scene = new Scene()
  const [first, second] = [scene.connect('old'), scene.connect('new')]
  for (const [i, link] of [first, second].entries())
    join(link, 100 * i, `m${i}`, { memberId: '', groupInstanceId: 'pod' })
  expect(scene.findings()).toEqual([])
  first.call(500, 'Heartbeat v3', { groupId: 'g', memberId: 'm0', groupInstanceId: 'pod' }, { errorCode: 82 })
  expect(causesOf(scene)).toEqual(['error instance-fenced'])
  expect(firstOf(scene).message).toMatch(/^old is shut out of group g: new has the same instance id, pod/)
})

it.each([
  ['goes on where it was', 10, ['warning early-commit']],
  ['follows it', 30, []],
])('judges a commit ahead of a consumer that %s', (_, next, expected) => {
  const scene = new Scene()
  const link = scene.connect()
  fetchCommitted(link, 0, 0)
  fetch(link, 10, 0, 50)
  commit(link, 20, 30)
  fetch(link, 30, next, 50)
  expect(scene.findings()).toEqual(expected)
})

it('sees a truncated log by the check of a consumer alone', () => {
  const scene = new Scene()
  const link = scene.connect()
  fetch(link, 0, 100, 110)
  link.call(10, 'OffsetForLeaderEpoch v3', {}, { topics: [{ topic: 'a', partitions: [{ endOffset: 104n }] }] })
  expect(firstOf(scene).message).toMatch(/^a-0 lost 6 records, at offsets 104 to 109: they were delivered to shop/)
})

it('says that a consumer waits on a topic that it has created itself', () => {
  const scene = new Scene()
  const link = scene.connect()
  link.call(
    0,
    'Metadata v9',
    { topics: [{ name: 'a' }], allowAutoTopicCreation: true },
    { topics: [{ name: 'a', errorCode: 3 }] },
  )
  link.call(200, 'Metadata v9', { topics: [{ name: 'a' }] }, metadata(1))
  fetch(link, 300, 0, 0)
  expect(scene.findings()).toEqual(['info topic-created'])
  expect(scene.summary().clients[0]!.activity).toEqual(['Its Metadata requests likely created a.'])
})

it.each([
  ['a topic that appears right after a late start', 0, 0, []],
  ['a consumer whose fetch session is older than the capture', 5000, 7, []],
  ['a later topic and a new fetch session', 5000, 0, ['info topic-created']],
])('judges %s', (_, ms, sessionEpoch, expected) => {
  const scene = new Scene()
  const link = scene.connect()
  scene.list.connections[0]!.isOlderThanCapture = true
  const topics = [{ name: 'a' }]
  link.call(ms, 'Metadata v9', { topics, allowAutoTopicCreation: true }, { topics: [{ name: 'a', errorCode: 3 }] })
  link.call(ms + 200, 'Metadata v9', { topics }, metadata(1))
  fetch(link, ms + 300, 0, 0, {}, { sessionId: 1, sessionEpoch })
  expect(scene.findings()).toEqual(expected)
})

describe('requests without a response', () => {
  /** Each connection works for a while, and then loses a request, which the client gives up after 4 s. */
  const lose = (idleMs: number, lifeMs: number, records = ten) => {
    const scene = new Scene()
    for (const round of times(3)) {
      const start = 60_000 * round
      const link = scene.connect('shop', 1, start)
      const life = lifeMs || 1000 * (3 - round)
      for (let ms = 500; ms <= life; ms += 500) link.call(start + ms, 'Metadata v9')
      link.send(start + life + idleMs, 'Produce v9', produce(records, 1))
      link.close(start + life + idleMs + 4000, 'client')
    }
    scene.connect('shop', 1, 200_000).call(200_001, 'Metadata v9')
    return scene.summary().findings.find(({ code }) => code === 'no-response')?.message
  }

  it('can share their idle time', () => expect(lose(20_000, 0)).toMatch(/die when they are idle.* 20\.0 s or more/))
  it('can share the age of their connection', () => expect(lose(100, 10_000)).toMatch(/end at an age of about 10\.1 s/))
  it('can share their size', async () =>
    expect(lose(100, 0, await batchOf(500))).toMatch(/ or more, and none over .* MTU/))
  it('blame nothing on the path if they share none', () => expect(lose(100, 0)).toBeUndefined())
})

it('blames no follower for a write that later writes have passed', async () => {
  const scene = new Scene()
  const [slow, quick] = [scene.connect('slow'), scene.connect('quick')]
  slow.call(0, 'Metadata v9')
  const respond = slow.send(10, 'Produce v9', produce(await batchOf(1)))
  for (const i of times(4)) quick.call(1000 * (i + 1), 'Produce v9', produce(ten), produced(1 + 10 * i))
  respond(5000, produced(0))
  expect(scene.summary().findings).toMatchObject([{ code: 'slow-request', advice: '' }])
})

it('does not tell a consumer that waits for its fetches to process faster', () => {
  const scene = new Scene()
  const link = scene.connect()
  for (const i of times(20))
    fetch(
      { ...link, call: (ms, api, body, response) => link.send(ms, api, body)(ms + 480, response) },
      500 * i,
      10 * i,
      100 * (i + 1),
    )
  expect(firstOf(scene)).toMatchObject({
    code: 'consumer-lag',
    advice: expect.stringContaining('Raise PartitionMaxBytes') as string,
  })
})

it.each(['review', 'response'])('loses only the findings of a rule whose %s throws, and says so', (hook) => {
  const fail = () => {
    throw new Error('broken')
  }
  const rule = vi.spyOn(FINDING_RULES as Record<string, FindingRule>, 'throttled').mockReturnValue({ [hook]: fail })
  const scene = new Scene()
  rule.mockRestore()
  scene.connect().call(0, 'Produce v9', produce(ten), produced(-1, 10))
  expect(summarise(scene.inspection)).toMatchObject({
    findings: [{ code: 'error-response' }],
    coverage: { skipped: { 'failed-rule': 1 } },
  })
})

it('takes the offsets of a topic that starts over for no truncation, though no frame shows its deletion', () => {
  const scene = new Scene()
  const [first, second] = [scene.connect(), scene.connect('shop', 2)]
  first.call(0, 'Metadata v8', ALL_TOPICS, metadata(1))
  for (const i of times(3)) first.call(10 + 10 * i, 'Produce v8', produce(ten), produced(10 + 10 * i))
  second.call(100, 'Metadata v8', ALL_TOPICS, metadata(2))
  for (const i of times(3)) second.call(110 + 10 * i, 'Produce v8', produce(ten), produced(10 * i))
  expect(scene.findings()).toEqual([])
})

it.each([
  [null, /or raise the session timeout\.$/],
  ['pod-0', /^Find out why its heartbeats stop\.$/],
])('advises a silent member with the instance id %s', (groupInstanceId, advice) => {
  const scene = new Scene()
  const link = scene.connect()
  const member = { groupId: 'g', memberId: 'm', groupInstanceId }
  link.call(0, 'Heartbeat v3', member)
  link.call(9000, 'Heartbeat v3', member, { errorCode: 25 })
  expect(firstOf(scene).advice).toMatch(advice)
})
