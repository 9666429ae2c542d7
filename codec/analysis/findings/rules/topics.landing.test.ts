/** A topic is usually deleted over a connection that the capture lacks. */
import { expect, it } from 'vitest'
import { ERROR } from '../../../catalog/api-keys.ts'
import { Scene } from '../../../testdata/scene.ts'
import { type Link, metadata, onTopic, produce, produced, ten, times } from '../../../testdata/scene-steps.ts'

const UNKNOWN = ERROR.UNKNOWN_TOPIC_OR_PARTITION
const TOPIC_AUTHORIZATION_FAILED = 29
const ASKED = { topics: [{ name: 'a' }] }

const write = (link: Link, ms: number, offset: number, error = 0) =>
  link.call(ms, 'Produce v9', produce(ten), produced(offset, error))
const lookUp = (link: Link, ms: number, errorCode: number = UNKNOWN) =>
  link.call(ms, 'Metadata v9', ASKED, { ...metadata(1), topics: [{ name: 'a', errorCode }] })

const listCauses = (scene: Scene) => scene.summary().findings.filter(({ cause }) => cause === null)
const listCodes = (scene: Scene) => listCauses(scene).map(({ code }) => code)

it.each([1, 3, 500])('tells once that %i topics have gone', (count) => {
  const scene = new Scene()
  const links = times(count).map((i) => onTopic(scene.connect(`shop-${i}`), `orders-${i}`))
  for (const link of links) write(link, 0, 0)
  for (const ms of [1000, 2000, 3000]) {
    for (const link of links) write(link, ms, -1, UNKNOWN)
    for (const link of links) lookUp(link, ms + 500)
  }
  expect(listCauses(scene)).toMatchObject([
    { code: 'topic-deleted', severity: 'error', message: expect.stringContaining('likely deleted') as string },
  ])
})

it('takes the use of a topic from fetches that have only its id', () => {
  const scene = new Scene()
  const link = scene.connect()
  const topicId = 'vMWZVN4wR_qjKRMEs6qX6A'
  for (const [i, errorCode] of [0, UNKNOWN].entries())
    link.call(
      1000 * i,
      'Fetch v13',
      { topics: [{ topicId, partitions: [{}] }] },
      { responses: [{ topicId, partitions: [{ errorCode }] }] },
    )
  write(link, 1500, -1, UNKNOWN)
  lookUp(link, 2000)
  expect(listCodes(scene)).toEqual(['topic-deleted'])
})

it.each<[string, (link: Link, scene: Scene) => unknown]>([
  ['is listed again', (link) => [lookUp(link, 1000), link.call(2000, 'Metadata v9', ASKED, metadata(1))]],
  ['takes writes again', (link) => [lookUp(link, 1000), write(link, 2000, 10)]],
  ['is forbidden', (link) => lookUp(link, 1000, TOPIC_AUTHORIZATION_FAILED)],
  ['has long been idle', (link) => lookUp(link, 60_000)],
  ['is unknown only on a new connection', (_, scene) => lookUp(scene.connect(), 1000)],
  ['has never worked', (link) => [write(onTopic(link, 'b'), 500, -1, UNKNOWN), lookUp(onTopic(link, 'b'), 1000)]],
])('leaves a topic alone that %s', (_, act) => {
  const scene = new Scene()
  const link = scene.connect()
  write(link, 0, 0)
  act(link, scene)
  expect(listCodes(scene)).not.toContain('topic-deleted')
})

it.each([
  ['a', true],
  ['b', false],
])('after failed retries for the topic a, a write to %s counts as their success: %s', (topic, isSuccess) => {
  const scene = new Scene()
  const link = scene.connect()
  for (const ms of [0, 200, 400]) write(link, ms, -1, UNKNOWN)
  write(onTopic(link, topic), 600, 0)
  const { message } = scene.summary().findings.find(({ code }) => code === 'retries')!
  expect(message.includes('succeeded')).toBe(isSuccess)
})
