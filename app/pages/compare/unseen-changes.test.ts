import { expect, it } from 'vitest'
import {
  alignMalformed,
  decodeFrame,
  encodeFrame,
  exampleFrame,
  findMistakes,
  getApi,
  getMessage,
  type Value,
} from '../../../codec/index.ts'
import { findUnseenChanges } from './unseen-changes.ts'

function listUnseen(apiKey: number, a: number, b: number, body?: Value): string[] {
  const api = getApi(apiKey)!
  const [left, right] = [a, b].map((version) => {
    const frame = { side: 'request', apiKey, version } as const
    return [decodeFrame(body ? encodeFrame({ ...frame, body }) : exampleFrame(api, 'request', version), frame)]
  })
  const differences = alignMalformed(left!, right!, findMistakes(left!, right!), false).filter(({ kind }) => kind)
  return findUnseenChanges(getMessage(api.request), { a, b }, differences).map(({ kind, path }) => `${kind} ${path}`)
}

const [FETCH, METADATA, HEARTBEAT] = [1, 3, 12]

it('lists a change only while its array is empty', () => {
  expect(listUnseen(FETCH, 12, 13, { forgottenTopicsData: [{}] })).toEqual([
    'field-added Topics.TopicId',
    'field-removed Topics.Topic',
  ])
  expect(listUnseen(FETCH, 12, 13, { topics: [{}], forgottenTopicsData: [{}] })).toEqual([])
})

it('lists a tagged field that is absent, however far apart the versions are', () => {
  expect(listUnseen(FETCH, 4, 17)).toContain('field-added ClusterId')
  expect(listUnseen(FETCH, 17, 4)).toContain('field-removed ClusterId')
  expect(listUnseen(FETCH, 4, 17)).not.toContain('field-added RackId')
})

it('lists a field that may now be null, even if it is encoded differently too', () => {
  expect(listUnseen(METADATA, 8, 10)).toEqual(['nullable Topics.Name'])
})

it('does not list that a version is flexible, which every frame shows', () => {
  expect(listUnseen(HEARTBEAT, 3, 4)).toEqual([])
})

it('lists the fields of an added or removed array while it is empty', () => {
  const inner = ['ForgottenTopicsData.Topic', 'ForgottenTopicsData.Partitions']
  expect(listUnseen(FETCH, 6, 7)).toEqual(inner.map((path) => `field-added ${path}`))
  expect(listUnseen(FETCH, 7, 6)).toEqual(inner.map((path) => `field-removed ${path}`))
})
