// @module-tag slow
import { expect, test } from 'vitest'
import {
  applyEdit,
  decodeFrame,
  encodeFrame,
  getApi,
  getMessage,
  hexEncode,
  listApis,
  sampleValue,
  SIDES,
  valueOf,
  type Side,
  type StructValue,
} from '../../index.ts'
import { someApis, TEST_ALL } from '../../testdata/runs.ts'
import { changeVersion, type VersionChange, type VersionedFrame } from './change-version.ts'

const KINDS = TEST_ALL ? (['populated', 'nulls', 'defaults', 'smallest'] as const) : (['populated'] as const)

function messageOf(name: string, side: Side = 'request') {
  const api = getApi(name)!
  const decode = ({ bytes, version }: VersionedFrame) => decodeFrame(bytes, { side, apiKey: api.apiKey, version })
  return {
    decode,
    body: (frame: VersionedFrame) => (valueOf(decode(frame)) as StructValue).body,
    encode: (version: number, body: StructValue, correlationId = 1) => ({
      version,
      bytes: encodeFrame({ side, apiKey: api.apiKey, version, header: { correlationId }, body }),
    }),
    change: (frame: VersionedFrame, version: number, previous?: VersionChange) =>
      changeVersion(frame, { api, side, previous, fallback: { version, bytes: new Uint8Array() } }),
  }
}

test.each(someApis(listApis()))('$name: every version and back gives the same bytes, also after an edit', (api) => {
  const versions = Array.from({ length: api.versions.hi - api.versions.lo + 1 }, (_, i) => api.versions.lo + i)
  for (const side of SIDES)
    for (const kind of KINDS)
      for (const from of versions) {
        const { encode, change } = messageOf(api.name, side)
        const body = sampleValue(getMessage(api[side]), from, kind) as StructValue
        const [original, expected] = [encode(from, body), hexEncode(encode(from, body, 2).bytes)]
        for (const to of versions.filter((version) => version !== from)) {
          const where = `${kind} ${side}, v${from} to v${to}`
          const there = change(original, to)
          expect(there.failed, where).toBe(false)
          expect(change(there, from, there).bytes, where).toBe(original.bytes)
          // The last byte of the correlation ID.
          const edited = { version: to, bytes: there.bytes.with(side === 'request' ? 11 : 7, 2) }
          expect(hexEncode(change(edited, from, there).bytes), where).toBe(expected)
        }
      }
})

test.each([
  ['Metadata', 12, { topics: null }, 0, { topics: [] }],
  ['FindCoordinator', 3, { key: 'mine' }, 4, { coordinatorKeys: ['mine'] }],
  ['OffsetFetch', 7, { groupId: 'mine', topics: null }, 8, { groups: [{ groupId: 'mine', topics: null }] }],
  ['Fetch', 14, { replicaId: 5 }, 15, { replicaState: { replicaId: 5 } }],
  ['LeaveGroup', 2, { memberId: 'mine' }, 5, { members: [{ memberId: 'mine' }] }],
  ['DeleteTopics', 5, { topicNames: ['a', 'b'] }, 6, { topics: [{ name: 'a' }, { name: 'b' }] }],
  ['UpdateFeatures', 0, { featureUpdates: [{ allowDowngrade: true }] }, 1, { featureUpdates: [{ upgradeType: 2 }] }],
] as const)('%s keeps its meaning in both directions', (name, from, before, to, after) => {
  const { encode, change, body } = messageOf(name)
  expect(body(change(encode(from, before), to))).toMatchObject(after)
  expect(body(change(encode(to, after), from))).toMatchObject(before)
})

test('Metadata v0 says that it cannot request zero topics', () => {
  const { encode, change } = messageOf('Metadata')
  expect(change(encode(1, { topics: [] }), 0).dropped).toEqual([expect.stringContaining('no topics')])
})

test('hidden values follow their elements when another is removed', async () => {
  const { encode, change, decode, body } = messageOf('Produce')
  const topicData = ['a', 'b', 'c'].map((name, index) => ({ name, partitionData: [{ index, records: null }] }))
  const there = change(encode(9, { topicData }), 13)
  const bytes = await applyEdit(decode(there), { op: 'remove', path: 'body.TopicData[0]' })
  expect(body(change({ bytes, version: 13 }, 9, there))).toMatchObject({ topicData: topicData.slice(1) })
})

test('a tagged field counts as dropped only if it was sent', () => {
  const { encode, change } = messageOf('Fetch', 'response')
  const partition = { currentLeader: { leaderId: 1, leaderEpoch: 2 } }
  const { dropped } = change(encode(12, { responses: [{ topic: 'orders', partitions: [partition] }] }), 11)
  expect(dropped).toEqual(['CurrentLeader'])
})
