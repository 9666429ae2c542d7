import { expect, test } from 'vitest'
import { getApi, stableVersion } from '../catalog/apis.ts'
import { pinnedVersion, pinVersion } from './pinned-versions.ts'

test.each([
  ['api/Fetch/', 'api/Fetch/?v=4'],
  ['api/Fetch/?values=example#1.abc', 'api/Fetch/?v=4&values=example#1.abc'],
  ['api/Fetch/?side=response&v=12', 'api/Fetch/?side=response&v=12'],
  ['api/NoSuchThing/', 'api/NoSuchThing/'],
  ['reference/apis/Fetch/', 'reference/apis/Fetch/'],
])('with an older pinned version, %s opens as %s', (url, expected) => expect(pinVersion(url, () => 4)).toBe(expected))

test('a URL needs no version while the pinned one is the default', () => {
  expect(pinVersion('api/Fetch/', stableVersion)).toBe('api/Fetch/')
})

test('the pinned versions are the stable ones of Kafka 4.4', () => {
  const names = ['OffsetDelete', 'Produce', 'InitProducerId', 'LeaderAndIsr']
  expect(names.map((name) => pinnedVersion(getApi(name)!))).toEqual([0, 13, 5, 7])
})