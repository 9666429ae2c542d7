/** One incident is one finding however many topics it touches, and what it says holds for all of them. */
import { describe, expect, it } from 'vitest'
import { API, ERROR } from '../../catalog/api-keys.ts'
import { type Body, Scene } from '../../testdata/scene.ts'
import {
  ALL_TOPICS,
  commit,
  fetch,
  fetchCommitted,
  type Link,
  NO_RECORDS,
  onTopic,
  produce,
  produced,
  ten,
  times,
} from '../../testdata/scene-steps.ts'

const TOPICS = ['a', 'b', 'c', 'd', 'e']
const messagesOf = (scene: Scene): string[] => scene.summary().findings.map(({ message }) => message)
const causesOf = (scene: Scene): string[] => scene.findings().filter((one) => !one.startsWith('effect'))

/** Each topic has one partition. */
const announce = (link: Link, ms: number, nodes: number[], leaders: number[], replicas = [[3]]): number =>
  link.call(ms, 'Metadata v9', ALL_TOPICS, {
    brokers: nodes.map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 })),
    topics: leaders.map((leaderId, i) => ({
      name: TOPICS[i]!,
      partitions: [
        {
          leaderId,
          errorCode: leaderId < 0 ? ERROR.LEADER_NOT_AVAILABLE : 0,
          isrNodes: replicas[i] ?? replicas[0]!,
          replicaNodes: replicas[i] ?? replicas[0]!,
        },
      ],
    })),
  })

describe('a broker that leaves', () => {
  function leave(before: number[], after: number[], replicas?: number[][]) {
    const scene = new Scene()
    const link = scene.connect()
    announce(link, 0, [1, 2, 3], before, replicas)
    for (const ms of [10_000, 40_000]) announce(link, ms, [1, 2], after, replicas)
    return { scene, link }
  }

  it('has its offline partitions as one effect, and counts them', () => {
    const { scene } = leave([3, 3, 3, 3], [-1, -1, -1, -1, -1])
    expect(causesOf(scene)).toEqual(['warning broker-down'])
    expect(scene.findings().filter((one) => one.endsWith('partition-offline'))).toHaveLength(1)
    expect(messagesOf(scene)[0]).toContain(
      'No leader was left for 5 partitions of 5 topics (a-0, b-0, c-0 and 2 more).',
    )
  })

  it('does not explain an offline partition of another broker', () => {
    const { scene } = leave([3, 2], [-1, -1], [[3], [2]])
    expect(causesOf(scene)).toEqual(['warning broker-down', 'warning partition-offline'])
    expect(messagesOf(scene)[1]).toMatch(/^b-0 has had no leader .* on broker 2\./)
  })

  it('does not call a partition offline that has a leader again', () => {
    const { scene, link } = leave([3, 3], [-1, -1], [[3, 1]])
    announce(link, 41_000, [1, 2], [1, -1], [[3, 1]])
    expect(messagesOf(scene).join('\n')).toMatch(/^a-0 had no leader for 31\.0 s.*\nb-0 has had no leader since/m)
  })

  it('keeps the time of the first loss when a topic is seen late', () => {
    const { scene, link } = leave([3], [-1])
    announce(link, 300_000, [1, 2], [-1, -1])
    expect(messagesOf(scene).join()).toContain('a-0, b-0 have had no leader since 300.0 s (a-0 since 10.0 s)')
  })

  it('has a finding for each time that it leaves other topics offline', () => {
    const { scene, link } = leave([3, 1], [-1, 1], [[3, 1]])
    announce(link, 41_000, [1, 2, 3], [1, 3], [[3, 1]])
    announce(link, 600_000, [1, 2], [1, -1], [[3, 1]])
    announce(link, 610_000, [1, 2, 3], [1, 3], [[3, 1]])
    const text = messagesOf(scene).join('\n')
    expect(text).toMatch(/^a-0 had no leader for 31\.0 s/m)
    expect(text).toMatch(/^b-0 had no leader for 10\.0 s/m)
  })

  it.each([
    [[1, 1, 1], 'broker 1'],
    [[1, 2, 1], 'brokers 1, 2'],
  ])('names the new leaders %j', (leaders, names) => {
    const { scene } = leave([3, 3, 3], leaders, [[1, 2, 3]])
    expect(messagesOf(scene)[0]).toContain(`a-0 moved to broker 1; 2 more partitions moved to ${names}.`)
  })
})

describe('writes that time out and are then refused', () => {
  function refuse(hasMetadata = false) {
    const scene = new Scene()
    const [link, admin] = [scene.connect(), scene.connect('admin')]
    if (hasMetadata) announce(admin, 0, [1, 3], [1], [[1, 3]])
    link.call(10, 'Produce v9', produce(ten), produced(0))
    const respond = link.send(1000, 'Produce v9', produce(ten))
    if (hasMetadata) announce(admin, 7000, [1], [1], [[1, 3]])
    respond(13_000, produced(-1, ERROR.REQUEST_TIMED_OUT))
    for (const i of times(6))
      link.call(13_100 + 4000 * i, 'Produce v9', produce(ten), produced(-1, ERROR.NOT_ENOUGH_REPLICAS))
    return scene
  }

  it('are one incident', () => {
    expect(causesOf(refuse())).toEqual(['error slow-replication'])
    expect(causesOf(refuse(true))).toEqual(['error broker-down'])
  })

  it('do not explain refusals on another topic', () => {
    const scene = refuse()
    onTopic(scene.connect('other'), 'b').call(
      40_000,
      'Produce v9',
      produce(ten),
      produced(-1, ERROR.NOT_ENOUGH_REPLICAS),
    )
    expect(scene.summary().findings.find(({ client }) => client === 'other')!.cause).toBeNull()
  })

  it('do not explain refusals long after writes were accepted again', () => {
    const scene = refuse()
    const link = scene.connect('other')
    link.call(40_000, 'Produce v9', produce(ten), produced(20))
    link.call(600_000, 'Produce v9', produce(ten), produced(-1, ERROR.NOT_ENOUGH_REPLICAS))
    expect(scene.summary().findings.find(({ client }) => client === 'other')!.cause).toBeNull()
    expect(causesOf(scene)).toHaveLength(2)
  })

  it('may have succeeded in what a saved part lacks', () => {
    const scene = refuse()
    expect(messagesOf(scene)[0]).toContain('a-0 refused writes, and accepted none again:')
    scene.list.omitted.push({ scope: 'all', connection: -1, from: 20e6, to: 21e6, apiKeys: [API.Produce] })
    expect(messagesOf(scene)[0]).toContain('a-0 refused writes:')
  })
})

describe('a consumer of many topics', () => {
  /** Takes a step on each topic, 10 ms apart. */
  const onAll = (link: Link, start: number, act: (own: Link, ms: number) => unknown): void =>
    TOPICS.forEach((topic, i) => act(onTopic(link, topic), start + 10 * i))
  const fetchAll = (link: Link, start: number, offset: number, end: number, ...bodies: [Body?, Body?]): void =>
    onAll(link, start, (own, ms) => fetch(own, ms, offset, end, ...bodies))
  function start(scene: Scene, time = 0, committed = -1): Link {
    const link = scene.connect('shop', 1, time)
    onAll(link, time, (own, ms) => fetchCommitted(own, ms, committed))
    return link
  }
  function expectOne(scene: Scene, finding: string, text: string): void {
    expect(scene.findings()).toEqual([finding])
    expect(messagesOf(scene)[0]).toContain(text)
  }

  it.each([
    [40, 'error offsets-skipped', 'In all it skipped 150 offsets of 5 partitions of 5 topics'],
    [0, 'warning read-again', 'It also went back in 4 partitions of 4 topics (b-0,'],
  ])('restarts at offset %i without a commit', (offset, finding, text) => {
    const scene = new Scene()
    const first = start(scene)
    fetchAll(first, 100, 0, 10)
    fetchAll(first, 200, 10, 10)
    first.close(300, 'client')
    fetchAll(start(scene, 4000), 4100, offset, offset + 10)
    expectOne(scene, finding, text)
  })

  it('has a finding for each of two skips that are far apart', () => {
    const scene = new Scene()
    const link = start(scene, 0, 0)
    fetchAll(link, 100, 0, 10)
    fetch(link, 1000, 40, 50)
    fetch(onTopic(link, 'b'), 600_000, 70, 80)
    expect(messagesOf(scene).filter((one) => one.includes('skipped'))).toEqual([
      expect.stringContaining('of a-0, from 10 to 40'),
      expect.stringContaining('of b-0, from 10 to 70'),
    ])
  })

  it('commits ahead', () => {
    const scene = new Scene()
    const link = start(scene, 0, 0)
    fetchAll(link, 100, 0, 50)
    onAll(link, 200, (own, ms) => commit(own, ms, 30))
    fetchAll(link, 300, 10, 50)
    expectOne(scene, 'warning early-commit', 'It also committed ahead in 4 partitions')
  })

  it('starts at their ends', () => {
    const scene = new Scene()
    const link = start(scene)
    const withRow = (row: Body): Body => ({ topics: [{ name: 'a', partitions: [row] }] })
    onAll(link, 100, (own, ms) => own.call(ms, 'ListOffsets v5', withRow({ timestamp: -1n }), withRow({ offset: 10n })))
    for (const ms of [200, 4000]) fetchAll(link, ms, 10, 10)
    expectOne(scene, 'info starts-at-end', 'at the end of a, b, c and 2 more')
  })

  /** Goes on fetching `a` for some seconds after the other topics. */
  function stall(seconds: number): Scene {
    const scene = new Scene()
    const link = scene.connect()
    const member = { groupId: 'g', memberId: 'm', memberEpoch: 1 }
    const beat = (ms: number): number =>
      link.call(ms, 'ConsumerGroupHeartbeat v0', member, { memberId: 'm', memberEpoch: 1 })
    beat(0)
    fetchAll(link, 130, 0, 50)
    for (const second of times(seconds + 30)) {
      beat(1000 * (second + 1))
      if (second < seconds) fetch(link, 1000 * (second + 1) + 100, 10 * (second + 1), 10 * (second + 3))
    }
    return scene
  }

  it('stops fetching', () => {
    expectOne(stall(0), 'warning consumer-stalled', '5 partitions of 5 topics (a-0, b-0, c-0 and 2 more) by 0.2 s')
  })

  it('stops fetching some topics long before the last one', () => {
    const text = messagesOf(stall(60)).join('\n')
    expect(text).toMatch(/4 partitions of 4 topics .* by 0\.2 s/)
    expect(text).toMatch(/stopped fetching a-0 .*at 60\.1 s/)
  })

  it.each([1, 2])('has a finding for each of %i open transactions', (count) => {
    const scene = new Scene()
    for (const [i, name] of TOPICS.entries())
      onTopic(scene.connect('pay'), name).call(
        10 * i,
        'Produce v9',
        { ...produce(ten), transactionalId: `tx-${i % count}` },
        produced(0),
      )
    const link = scene.connect()
    for (const second of times(12))
      fetchAll(link, 1000 * (second + 1), 0, 10, { lastStableOffset: 0n, records: NO_RECORDS }, { isolationLevel: 1 })
    expect(scene.findings()).toEqual(times(count).map(() => 'warning open-transaction'))
  })
})
