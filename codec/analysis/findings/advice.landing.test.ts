/** A finding gives a cause or advice only if its condition tests it. Each case has a look-alike that must not get it. */
import { describe, expect, it } from 'vitest'
import { ERROR } from '../../catalog/api-keys.ts'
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
  NO_RECORDS,
  produce,
  produced,
  ten,
  times,
} from '../../testdata/scene-steps.ts'

const INVALID_TXN_STATE = 48

const findingOf = (scene: Scene, code: string) => scene.summary().findings.find((one) => one.code === code)

describe('a consumer that starts at one offset in each run', () => {
  function run(runs: number, offset: number, { commitsAgain = true, leaves = true } = {}) {
    const scene = new Scene()
    for (const i of times(runs + 1)) {
      const ms = 3000 * i
      const link = scene.connect('shop', 1, ms)
      join(link, ms, `m${i}`)
      fetchCommitted(link, ms + 5, i === 0 && commitsAgain ? 0 : offset)
      fetch(link, ms + 10, i === 0 && commitsAgain ? 0 : offset, 10, { records: ten })
      if (commitsAgain) commit(link, ms + 15, offset)
      if (leaves) link.call(ms + 20, 'LeaveGroup v1', { groupId: 'g', memberId: `m${i}` })
      link.close(ms + 30, 'client')
    }
    return findingOf(scene, 'read-again')!.message
  }

  it.each([3, 500])('is told of the next offset if it commits that of the last record, %i times', (runs) => {
    expect(run(runs, 9)).toMatch(/It commits 9, (?!.*fails).* 10 would mark that record as read\.$/)
  })

  it('likely fails on a record that has others behind it', () => {
    expect(run(3, 5)).toMatch(/It likely fails on that record\. [^.]*dead-letter topic\.$/)
  })

  it('gets no cause at the last record without a commit, unless it crashes', () => {
    expect(run(3, 9, { commitsAgain: false })).toMatch(/also after restarts\.$/)
    expect(run(3, 9, { commitsAgain: false, leaves: false })).toContain('likely fails on that record')
  })
})

it.each([
  [null, true],
  ['pod-0', false],
])('takes a close without leaving, with the instance id %s, for a crash: %s', (groupInstanceId, isCrash) => {
  const scene = new Scene()
  for (const ms of [0, 2000]) {
    const link = scene.connect('shop', 1, ms)
    join(link, ms, `m${ms}`, { groupInstanceId })
    fetchCommitted(link, ms + 5, -1)
    fetch(link, ms + 10, 0, 10)
    link.close(ms + 30, 'client')
  }
  expect(findingOf(scene, 'read-again')!.message.includes('crashes')).toBe(isCrash)
})

it('blames no truncation for a seek beyond the end', () => {
  const scene = new Scene()
  const link = scene.connect()
  fetch(link, 0, 0, 10)
  fetch(link, 10, 900, 10, { errorCode: ERROR.OFFSET_OUT_OF_RANGE })
  fetch(link, 20, 0, 10)
  expect(findingOf(scene, 'read-again')!.message).toMatch(/offset 900 was out of range\.$/)
})

describe('UNKNOWN_MEMBER_ID for a static member', () => {
  const refuse = (link: Link, ms: number, memberId: string) =>
    link.call(ms, 'Heartbeat v1', { groupId: 'g', memberId }, { errorCode: ERROR.UNKNOWN_MEMBER_ID })

  it.each([1, 3, 500])('is one finding if another consumer takes its instance id, %i times', (count) => {
    const scene = new Scene()
    const links = [scene.connect('blue'), scene.connect('green')]
    for (const i of times(count + 1)) {
      join(links[i % 2]!, 100 * i, `m${i}`, { groupInstanceId: 'pod-0' })
      if (i > 0) refuse(links[(i - 1) % 2]!, 100 * i + 50, `m${i - 1}`)
    }
    expect(scene.findings().filter((one) => !one.startsWith('effect'))).toEqual(['error instance-fenced'])
  })

  it('is no fencing if the other has its own instance id', () => {
    const scene = new Scene()
    const blue = scene.connect('blue')
    join(blue, 0, 'm0', { groupInstanceId: 'pod-0' })
    join(scene.connect('green'), 100, 'm1', { groupInstanceId: 'pod-1' })
    refuse(blue, 200, 'm0')
    expect(findingOf(scene, 'instance-fenced')).toBeUndefined()
    expect(findingOf(scene, 'error-response')!.message).not.toMatch(/poll|instance/)
  })

  it('is no fencing if it joins again itself, on a new connection', () => {
    const scene = new Scene()
    const old = scene.connect()
    join(old, 0, 'm0', { groupInstanceId: 'pod-0' })
    refuse(old, 100, 'm0')
    join(scene.connect('shop', 1, 200), 200, 'm1', { groupInstanceId: 'pod-0' })
    refuse(old, 300, 'm0')
    expect(findingOf(scene, 'instance-fenced')).toBeUndefined()
  })
})

describe('closes during a long poll of 10 s', () => {
  /** Each Fetch is its start and its wait. Another connection of the client sends `lasting` before and after them. */
  function close(fetches: readonly (readonly [number, number])[], lasting?: readonly [string, Body?, Body?]) {
    const scene = new Scene()
    const other = scene.connect()
    if (lasting) other.call(0, ...lasting)
    for (const [ms, wait] of fetches) {
      const link = scene.connect('shop', 1, ms + 10)
      link.send(ms + 10, 'Fetch v11', { maxWaitMs: 10_000, minBytes: 1 })
      link.close(ms + 10 + wait, 'client')
    }
    if (lasting) other.call(fetches.at(-1)![0] + 10_000, ...lasting)
    return findingOf(scene, 'no-response')
  }
  const inTurn = (count: number) => times(count).map((i) => [6000 * i, 5000] as const)
  const LOOKUP = ['Metadata v9', ALL_TOPICS] as const

  it.each([3, 500])('are a timeout below MaxWaitMs after %i in a row', (count) => {
    expect(close(inTurn(count), LOOKUP)).toMatchObject({
      severity: 'warning',
      count,
      advice: 'Keep the time that the client waits for a response above MaxWaitMs.',
    })
  })

  it('are none if they are few, come together, or differ in length', () => {
    expect(close(inTurn(2), LOOKUP)).toBeUndefined()
    expect(
      close(
        times(3).map((ms) => [ms, 5000]),
        LOOKUP,
      ),
    ).toBeUndefined()
    expect(
      close(
        [2000, 5000, 9000].map((wait, i) => [10_000 * i, wait]),
        LOOKUP,
      ),
    ).toBeUndefined()
  })

  it('are none if the program ends each time, also beside a producer with its client id', () => {
    expect(close(inTurn(4))).toBeUndefined()
    expect(close(inTurn(4), ['Produce v9', produce(ten), produced(0)])).toBeUndefined()
  })
})

it.each([4, 500])('gives %i runs of a tool that lists metadata only the facts', (runs) => {
  const scene = new Scene()
  for (const i of times(runs))
    scene
      .connect('tool', 1, 1000 * i)
      .call(1000 * i, 'Metadata v9', ALL_TOPICS, { brokers: [{ host: '10.9.9.9', port: 1 }] })
  expect(scene.summary().findings).toMatchObject([{ severity: 'info', advice: '' }])
  expect(scene.summary().findings[0]!.message).not.toMatch(/cannot|could not/)
})

it('does not tell a consumer that pauses between its fetches to work faster', () => {
  const scene = new Scene()
  const link = scene.connect()
  for (const second of times(20)) fetch(link, 1000 * second, 10 * second, 100 + 100 * second)
  expect(findingOf(scene, 'consumer-lag')!.advice).toMatch(/^Most of the time passes in the consumer[^.]*\.$/)
})

it.each([
  [1, ''],
  [150, 'They come on one new connection after another. Reuse the client.'],
])('advises on a storm of lookups over %i connections', (connections, advice) => {
  const scene = new Scene()
  const links = times(connections).map(() => scene.connect())
  for (const i of times(200)) links[i % connections]!.call(20 * i, 'Metadata v9', ALL_TOPICS)
  expect(findingOf(scene, 'request-storm')!.advice).toBe(advice)
})

it.each([
  [[1], true],
  [[1, 2], false],
])('advises more replicas for an offline partition on %j: %s', (replicaNodes, isAdvised) => {
  const scene = new Scene()
  const link = scene.connect()
  for (const [ms, leaderId] of [1, -1].entries())
    link.call(1000 * ms, 'Metadata v9', ALL_TOPICS, {
      ...metadata(leaderId),
      topics: [
        {
          name: 'a',
          partitions: [
            { leaderId, replicaNodes, isrNodes: [1], errorCode: leaderId < 0 ? ERROR.LEADER_NOT_AVAILABLE : 0 },
          ],
        },
      ],
    })
  expect(findingOf(scene, 'partition-offline')!.advice.includes('more than one replica')).toBe(isAdvised)
})

it.each([
  [0, false],
  [12, true],
])('names the limit for each address if %i other connections are open: %s', (open, isNamed) => {
  const scene = new Scene()
  for (const ms of times(open)) scene.connect('other', 1, ms).call(ms, 'ApiVersions v3')
  const link = scene.connect('shop', 1, 100)
  link.send(100, 'ApiVersions v3')
  link.close(101, 'broker')
  expect(findingOf(scene, 'closed-by-broker')!.advice.includes('max.connections.per.ip')).toBe(isNamed)
})

describe('an error code', () => {
  function reject(records: Uint8Array, errorCode: number, errorMessage: string | null = null): string {
    const scene = new Scene()
    const responses = [{ name: 'a', partitionResponses: [{ errorCode, errorMessage }] }]
    scene.connect().call(0, 'Produce v9', produce(records), { responses })
    return findingOf(scene, 'error-response')!.advice
  }

  it('gets its meaning, and no list of causes', () => {
    expect(reject(NO_RECORDS, 29)).toMatch(/^The client's user is not allowed .* whether the topic exists\.$/)
  })

  it('does not get smaller batches as the cure for one large record', async () => {
    expect(reject(await batchOf(1), 10)).toMatch(/A single record is too large, so smaller batches do not help\.$/)
  })

  it.each([
    ['1798461618', true],
    ['1798461618751', false],
    ['1798461618751696', true],
  ])('blames the unit of the timestamp %s: %s', (timestamp, isBlamed) => {
    expect(
      reject(ten, 32, `Timestamp ${timestamp} of message with offset 0 is out of range`).includes('milliseconds'),
    ).toBe(isBlamed)
  })
})

it.each([
  ['the commit', true],
  ['an abort', false],
  ['the commit of a new epoch', false],
])('takes %s for the repair of a refused commit: %s', (later, isRepair) => {
  const scene = new Scene()
  const link = scene.connect()
  const end = { transactionalId: 'till', producerId: 7n, producerEpoch: 1, committed: true }
  link.call(0, 'EndTxn v3', end, { errorCode: INVALID_TXN_STATE })
  if (later.endsWith('epoch'))
    link.call(10, 'InitProducerId v4', { transactionalId: 'till' }, { producerId: 7n, producerEpoch: 2 })
  link.call(20, 'EndTxn v3', { ...end, committed: later !== 'an abort' })
  expect(findingOf(scene, 'error-response')!.message.includes('a later request succeeded')).toBe(isRepair)
})
