/** Different things never share a key, and no number of names is too large for a filter. */
import { expect, it } from 'vitest'
import { encodeMessage, ERROR, getMessage } from '../../codec/index.ts'
import { summarise } from '../../codec/public/read-capture.ts'
import { Scene, toCapture } from '../../codec/testdata/scene.ts'
import {
  ALL_TOPICS,
  batchOf,
  fetch,
  type Link,
  metadata,
  produce,
  produced,
  ten,
  times,
} from '../../codec/testdata/scene-steps.ts'
import { runWith } from '../testing/fake-io.ts'

const describeCluster = (link: Link, clusterId: string, ...hosts: number[]): number =>
  link.call(0, 'Metadata v12', ALL_TOPICS, {
    ...metadata(1),
    clusterId,
    brokers: hosts.map((host, i) => ({ nodeId: i + 1, host: `10.0.0.${host}`, port: 9092 })),
  })

it.each([2, 3, 200])('has a row for the partition in each of %i clusters, without a false lag', async (count) => {
  const scene = new Scene()
  const links = times(count).map((i) => scene.connect(`app-${i}`, i + 1))
  for (const [i, link] of links.entries()) describeCluster(link, `c${i}`, i + 1)
  for (const [i, link] of links.entries()) fetch(link, 10, 5000 * i, 5000 * i)
  const { partitions, findings } = await summarise(toCapture(scene))
  expect(findings).toEqual([])
  expect(
    new Map(partitions.map((one) => [one.cluster, [one.logEndOffset, one.consumers.map(({ lag }) => lag)]])),
  ).toEqual(new Map(times(count).map((i) => [`c${i}`, [5000 * i, [0]]])))
})

it('gives a broker to the cluster that lists it, and otherwise to the first', async () => {
  const scene = new Scene()
  describeCluster(scene.connect('app', 1), 'east', 1)
  describeCluster(scene.connect('app', 2), 'west', 2, 3)
  fetch(scene.connect('listed', 3), 10, 30, 30)
  fetch(scene.connect('unlisted', 4), 10, 40, 40)
  expect(scene.summary().partitions).toMatchObject([
    { cluster: 'east', logEndOffset: 40 },
    { cluster: 'west', logEndOffset: 30 },
  ])
  expect((await runWith(['summary'], toCapture(scene))).out).toContain('a-0 (cluster west)')
})

const metadataByName = (link: Link, clusterId: string): number =>
  link.call(0, 'Metadata v12', ALL_TOPICS, { ...metadata(1), clusterId, brokers: [{ nodeId: 1, host: clusterId }] })

it('gives a broker that is listed by name to the cluster of its client', () => {
  const scene = new Scene()
  metadataByName(scene.connect('east-app', 1), 'east')
  metadataByName(scene.connect('west-app', 2), 'west')
  fetch(scene.connect('west-app', 3), 10, 30, 30)
  fetch(scene.connect('east-app', 4), 10, 40, 40)
  expect(scene.summary().partitions).toMatchObject([
    { cluster: 'east', logEndOffset: 40 },
    { cluster: 'west', logEndOffset: 30 },
  ])
})

it('keeps one row for a partition that only one cluster has, if its Metadata comes late', () => {
  const scene = new Scene()
  scene.connect('other', 1).call(0, 'Metadata v12', {}, { clusterId: 'east' })
  const link = scene.connect('app', 2)
  fetch(link, 0, 0, 20)
  describeCluster(link, 'west', 2)
  fetch(link, 10, 10, 20)
  fetch(scene.connect('unknown', 3), 20, 10, 20)
  expect(scene.summary().partitions).toMatchObject([{ cluster: 'west', fetched: 30 }])
})

it.each([
  ['east', ['error log-truncated']],
  ['west', []],
])('judges a lower offset after Metadata has shown the cluster %s', async (clusterId, expected) => {
  const scene = new Scene()
  const [first, second] = [scene.connect('app', 1), scene.connect('app', 2)]
  first.call(0, 'Produce v9', produce(ten), produced(100))
  first.call(5, 'Metadata v12', ALL_TOPICS, { ...metadata(2), clusterId: 'east' })
  second.call(10, 'Produce v9', produce(await batchOf(5)), produced(100))
  second.call(20, 'Metadata v12', {}, { clusterId })
  expect(scene.findings()).toEqual(expected)
})

it('does not give a broker without a cluster id to the cluster that has its topic', () => {
  const scene = new Scene()
  scene.connect('other', 1).call(0, 'Metadata v12', {}, { clusterId: 'east' })
  describeCluster(scene.connect('app', 2), 'west', 2)
  const old = scene.connect('old', 3)
  old.call(0, 'Metadata v1', ALL_TOPICS, { brokers: [{ nodeId: 1, host: 'old' }] })
  fetch(old, 10, 30, 30)
  expect(scene.summary().partitions).toMatchObject([
    { cluster: 'east', logEndOffset: 30 },
    { cluster: 'west', logEndOffset: null },
  ])
})

it('keeps the groups of one name in two clusters apart', async () => {
  const scene = new Scene()
  const members = ['east', 'west'].map((memberId, i) => ({ memberId, link: scene.connect(memberId, i + 1) }))
  const assigned = { assignedPartitions: [{ topic: 'a', partitions: [0] }] }
  const assignment = Uint8Array.of(0, 0, ...encodeMessage(getMessage('ConsumerProtocolAssignment'), 0, assigned))
  for (const [i, { link, memberId }] of members.entries()) {
    const own = { groupId: 'g', memberId, generationId: 1 }
    describeCluster(link, memberId, i + 1)
    const joined = { memberId, generationId: 1, protocolName: 'range', leader: memberId, members: [{ memberId }] }
    link.call(10, 'JoinGroup v5', { groupId: 'g', memberId, protocols: [{ name: 'range' }] }, joined)
    link.call(20, 'SyncGroup v3', { ...own, assignments: [{ memberId, assignment }] }, { assignment })
  }
  for (const second of times(10))
    for (const { link, memberId } of members)
      link.call(1000 * (second + 1), 'Heartbeat v3', { groupId: 'g', memberId, generationId: 1 })
  const { groups, findings } = scene.summary()
  expect(findings).toEqual([])
  expect(groups).toMatchObject(
    members.map(({ memberId }) => ({ cluster: memberId, assignments: [{ member: memberId, to: null }] })),
  )
  expect(scene.inspection.notes.rebalances.all).toHaveLength(2)
  const { out } = await runWith(['summary'], toCapture(scene))
  expect(out.match(/^Group g .*cluster \w+/gm)).toEqual(
    members.map(({ memberId }) => `Group g (classic protocol, cluster ${memberId}`),
  )
})

it('has one row, without a cluster, for one cluster under several addresses', () => {
  const scene = new Scene()
  for (const host of [1, 2]) describeCluster(scene.connect('app', host), 'east', 1, 2)
  fetch(scene.connect('app', 3), 10, 30, 30)
  const { partitions } = scene.summary()
  expect(partitions).toHaveLength(1)
  expect(partitions[0]).not.toHaveProperty('cluster')
})

it.each([
  [2 ** 53 - 1, 2 ** 53 - 1, 0],
  [2 ** 53 + 2, null, null],
])('summarises the offset %d as %s', (offset, shown, lag) => {
  const scene = new Scene()
  fetch(scene.connect(), 0, offset, offset)
  expect(scene.summary().partitions).toMatchObject([
    { highWatermark: shown, logEndOffset: shown, lastStableOffset: shown, consumers: [{ position: shown, lag }] },
  ])
})

it.each([1, 3, 10_050])('sees the name and the error of the last of %i topics', async (count) => {
  const scene = new Scene()
  const errorOf = (i: number): number => (i === count - 1 ? ERROR.LEADER_NOT_AVAILABLE : 0)
  scene
    .connect()
    .call(0, 'Metadata v1', {}, { topics: times(count).map((i) => ({ name: `t${i}`, errorCode: errorOf(i) })) })
  const { out } = await runWith(['frames', '--filter', `error topic=t${count - 1}`], toCapture(scene))
  expect(out).toContain('LEADER_NOT_AVAILABLE')
})
