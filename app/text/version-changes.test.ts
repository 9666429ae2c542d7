import { expect, it } from 'vitest'
import { getApi, listApis } from '../../codec/index.ts'
import { changesInShort, describeChanges } from './version-changes.ts'

it('says for each side what a version changes', () => {
  expect(describeChanges(getApi('Produce')!, 13)).toEqual([
    'Request: adds TopicData.TopicId; drops TopicData.Name',
    'Response: adds Responses.TopicId; drops Responses.Name',
  ])
  expect(describeChanges(getApi('Produce')!, 9)).toEqual([
    'Request and response: compact lengths and tagged fields (flexible)',
  ])
  expect(describeChanges(getApi('OffsetDelete')!, 0)).toEqual([])
})

it('has a description for every version of every API', () => {
  for (const api of listApis())
    for (let version = api.versions.lo; version <= api.versions.hi; version++)
      for (const text of describeChanges(api, version)) {
        expect(text, `${api.name} v${version}`).toMatch(/^(Request|Response|Request and response): \S.*\S$/)
      }
})

it('has a first change that fits on a phone, beside the versions that it is between', () => {
  for (const api of listApis())
    for (let version = api.versions.lo + 1; version <= api.versions.hi; version++)
      expect((changesInShort(api, version)[0] ?? '').length, `${api.name} v${version}`).toBeLessThan(52)
})
