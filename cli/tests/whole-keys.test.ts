/** Different things never share a key, and no number of names is too large for a filter. */
import { expect, it } from 'vitest'
import { ERROR } from '../../codec/index.ts'
import { summarise } from '../../codec/public/read-capture.ts'
import { Scene, toCapture } from '../../codec/testdata/scene.ts'
import { ALL_TOPICS, fetch, type Link, metadata, times } from '../../codec/testdata/scene-steps.ts'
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
