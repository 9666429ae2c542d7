/** Records that are acknowledged with acks=1, and stay above the high watermark. */
import { describe, expect, it } from 'vitest'
import { ERROR } from '../../../catalog/api-keys.ts'
import { type Body, Scene } from '../../../testdata/scene.ts'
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
} from '../../../testdata/scene-steps.ts'

const CODE = 'high-watermark-stalled'

const listing = (link: Link, ms: number, isrNodes: number[], nodes = [1, 2, 3], leaderEpoch = 0): number =>
  link.call(ms, 'Metadata v9', ALL_TOPICS, {
    brokers: nodes.map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 })),
    topics: [{ name: 'a', partitions: [{ leaderId: 1, leaderEpoch, replicaNodes: [1, 2, 3], isrNodes }] }],
  })
const write = (link: Link, ms: number, offset: number, acks = 1): number =>
  link.call(ms, 'Produce v9', produce(ten, acks), produced(offset))
const startAtEnd = (link: Link, ms: number): void => {
  fetchCommitted(link, ms, -1)
  const withRow = (row: Body): Body => ({ topics: [{ name: 'a', partitions: [row] }] })
  link.call(ms + 5, 'ListOffsets v5', withRow({ timestamp: -1n }), withRow({ offset: 30n }))
}

interface Script {
  readonly seconds?: number
  readonly from?: number
  readonly isr?: number[]
  readonly consumerAt?: number
  readonly before?: (consumer: Link) => void
  /** What the consumer does in each second. */
  readonly read?: (consumer: Link, ms: number, second: number) => void
}

const waitAt30 = (link: Link, ms: number): void => fetch(link, ms, 30, 30)

/** Each second, ten records are acknowledged from offset 30 on, and the consumer is told that the high watermark is 30. */
function play(script: Script = {}, size = 1, scene = new Scene()): Scene {
  const { seconds = 8, from = 0, isr, consumerAt = 1, before, read = waitAt30 } = script
  const pairs = times(size).map((i) =>
    [scene.connect(`meter-${i}`), scene.connect(`chart-${i}`, consumerAt)].map((link) =>
      onTopic(link, i ? `t${i}` : 'a'),
    ),
  ) as [Link, Link][]
  for (const [, consumer] of pairs) {
    if (isr) listing(consumer, from, isr)
    before?.(consumer)
  }
  for (const second of times(seconds)) {
    const ms = from + 1000 * second
    for (const [producer] of pairs) write(producer, ms + 100, 30 + 10 * second)
    for (const [, consumer] of pairs) read(consumer, ms + 200, second)
  }
  return scene
}

const messageOf = (scene: Scene): string => scene.summary().findings[0]!.message

/** In a fetch session, only the first exchange names the partition. */
const inSession =
  (later: Body = {}): Script['read'] =>
  (link, ms, second) => {
    const request = { maxWaitMs: 500, sessionId: second && 7, sessionEpoch: second }
    const topics = [{ topic: 'a', partitions: [{ fetchOffset: 30n }] }]
    const responses = [{ topic: 'a', partitions: [{ highWatermark: 30n, lastStableOffset: 30n, records: NO_RECORDS }] }]
    if (second === 0) link.call(ms, 'Fetch v11', { ...request, topics }, { sessionId: 7, responses })
    else link.call(ms, 'Fetch v11', request, { sessionId: 7, ...later })
  }

describe('a high watermark that stands', () => {
  function expectOne(size: number): void {
    const { findings } = play({ isr: [1] }, size).summary()
    expect(findings).toMatchObject([{ code: CODE, severity: 'warning', outcome: 'open', cause: null, count: 1 }])
    expect(findings[0]!.clients).toHaveLength(2 * size)
    expect(findings[0]!.message).toContain(`could not get ${(80 * size).toLocaleString('en')} acknowledged records`)
    expect(findings[0]!.message).toMatch(
      /stayed at 30 for 7\.1 s.* lacked brokers 2, 3\. That left 1 of 3 replicas in sync, likely fewer than min\.insync\.replicas/,
    )
  }

  it.each([1, 3])('is one warning for %i topics and their clients', expectOne)
  it('is one warning for 500', { tags: 'landing' }, () => expectOne(500))

  it('is another finding ten minutes later', () => {
    const scene = play()
    const [producer, consumer] = [scene.connect('meter-0'), scene.connect('chart-0')].map((one) => onTopic(one, 'b'))
    write(producer!, 600_000, 0)
    for (const ms of [600_100, 608_000]) fetch(consumer!, ms, 0, 0)
    expect(scene.findings()).toEqual([`warning ${CODE}`, `warning ${CODE}`])
  })

  it.each([[[1, 2, 3]], [undefined]])('does not name the minimum with the ISR %j', (isr) => {
    expect(messageOf(play({ isr }))).toMatch(
      /^Consumers could not get 80 acknowledged records(?!.*min\.insync).*does not show why/,
    )
  })

  it('names the minimum if writes with acks=all are refused', () => {
    const refused = produced(-1, ERROR.NOT_ENOUGH_REPLICAS)
    const read: Script['read'] = (link, ms) => {
      link.call(ms, 'Produce v9', produce(ten), refused)
      fetch(link, ms + 10, 30, 30)
    }
    const { message } = play({ read })
      .summary()
      .findings.find(({ code }) => code === CODE)!
    expect(message).toContain('fewer replicas were in sync than min.insync.replicas')
  })

  it('is found in a fetch session', () => {
    expect(play({ read: inSession() }).findings()).toEqual([`warning ${CODE}`])
  })

  it('is found behind the position of a consumer, as after an election', () => {
    expect(messageOf(play({ read: (link, ms) => fetch(link, ms, 30, 29) }))).toContain('stayed at 29')
  })

  it('has delayed the records if they arrive in the end', () => {
    const read: Script['read'] = (link, ms, second) => fetch(link, ms, 30, second < 7 ? 30 : 110)
    expect(play({ read }).summary().findings).toMatchObject([{ code: CODE, outcome: 'delayed' }])
    expect(messageOf(play({ read }))).toContain('until the high watermark advanced')
  })

  it('blames no consumer for its start or its commits', () => {
    const read: Script['read'] = (link, ms) => {
      fetch(link, ms, 30, 30)
      commit(link, ms + 10, 30)
    }
    expect(play({ seconds: 20, before: (link) => startAtEnd(link, 0), read }).findings()).toEqual([`warning ${CODE}`])
  })

  it('blames no consumer whose fetch session is older than the capture, and so hides it', () => {
    const read: Script['read'] = (link, ms, second) => {
      inSession()!(link, ms, second + 50)
      commit(link, ms + 10, 30)
    }
    expect(play({ seconds: 20, read }).findings()).toEqual([])
    expect(play({ seconds: 20, read: (link, ms) => commit(link, ms, 30) }).findings()).toEqual(['warning consumer-lag'])
  })
})

it.each<[string, Script]>([
  ['a short wait', { seconds: 4 }],
  [
    'the gap after each write',
    { read: (link, ms, i) => [0, 10].forEach((more) => fetch(link, ms + more, 30 + 10 * i, 30 + 10 * i + more)) },
  ],
  ['a consumer that has gone', { read: (link, ms, i) => i < 2 && fetch(link, ms, 30, 30) }],
  ['a consumer at a follower', { consumerAt: 2, isr: [1, 2, 3] }],
  ['throttled responses', { read: inSession({ throttleTimeMs: 900 }) }],
  ['a fetch session that fails', { read: inSession({ errorCode: ERROR.INVALID_FETCH_SESSION_EPOCH }) }],
  [
    'an open transaction',
    {
      read: (link, ms, i) =>
        fetch(link, ms, 30, 40 + 10 * i, { lastStableOffset: 30n, records: NO_RECORDS }, { isolationLevel: 1 }),
    },
  ],
])('says nothing of %s', (_, script) => {
  expect(play(script).findings().join()).not.toContain(CODE)
})

it('says nothing of records that an election can have removed', () => {
  const scene = new Scene()
  const link = scene.connect()
  listing(link, 0, [1, 2, 3])
  write(link, 100, 30)
  listing(link, 200, [1, 2, 3], [1, 2, 3], 2)
  for (const ms of [300, 9000]) fetch(link, ms, 30, 30)
  expect(scene.findings()).toEqual([])
})

describe('a consumer that starts at the end', () => {
  const startAndWait = (meanwhile: (producer: Link) => unknown): string => {
    const scene = new Scene()
    const [producer, consumer] = [scene.connect('meter'), scene.connect()]
    write(producer, 0, 20)
    startAtEnd(consumer, 100)
    fetch(consumer, 200, 30, 30)
    meanwhile(producer)
    fetch(consumer, 4000, 30, 30)
    expect(scene.findings()).toEqual(['info starts-at-end'])
    return messageOf(scene)
  }

  it('is told that nothing has arrived only on an idle topic', () => {
    expect(startAndWait(() => {})).toContain('no new record has arrived')
    expect(startAndWait((link) => write(link, 300, 30))).not.toContain('no new record')
    expect(startAndWait((link) => link.send(300, 'Produce v9', produce(ten, 0)))).not.toContain('no new record')
  })
})

describe('with an outage', () => {
  function crash(scene: Scene, node: number, ms: number): void {
    const link = scene.connect('admin', node, ms - 100)
    listing(link, ms - 100, [1, 2, 3])
    link.close(ms, 'broker')
    scene.connect('admin', node, ms + 10).refuse()
  }
  const causesOf = (scene: Scene) => scene.summary().findings.filter(({ cause }) => cause === null)

  it.each([1, 3])('is its effect on %i topics, and its cause tells it', (size) => {
    const scene = new Scene()
    crash(scene, 3, 1000)
    play({ from: 1100, isr: [1] }, size, scene)
    expect(causesOf(scene)).toMatchObject([{ code: 'broker-down', severity: 'warning' }])
    expect(messageOf(scene)).toMatch(
      new RegExp(`could not get ${80 * size} acknowledged records.*min\\.insync\\.replicas`),
    )
    expect(scene.findings()).toContain(`effect ${CODE}`)
  })

  it('is the effect of the later of two', () => {
    const scene = new Scene()
    crash(scene, 2, 1000)
    crash(scene, 3, 60_000)
    play({ from: 60_100, isr: [1] }, 1, scene)
    const told = causesOf(scene).filter(({ message }) => message.includes('high watermark'))
    expect(told.map(({ subject }) => subject.name)).toEqual(['broker 3'])
  })

  it('is no effect of one that begins later, or of a broker without a replica', () => {
    const later = play({ seconds: 20, isr: [1] })
    crash(later, 3, 20_500)
    const elsewhere = new Scene()
    listing(elsewhere.connect(), 0, [1, 2, 3], [1, 2, 3, 4])
    listing(elsewhere.connect(), 1000, [1, 2, 3])
    play({ from: 1100 }, 1, elsewhere)
    for (const scene of [later, elsewhere])
      expect(
        causesOf(scene)
          .map(({ code }) => code)
          .sort(),
      ).toEqual(['broker-down', CODE])
  })
})
