import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { getApi } from '../../catalog/apis.ts'
import { getMessage } from '../../catalog/message-schemas.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { partOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { encodeBatch } from '../../records/encode.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { StructValue, Value } from '../../schema/types.ts'
import {
  example,
  isNoDefault,
  layOut,
  listValues,
  valuePart,
  VERSION_PAIRS,
  without,
} from '../../testdata/example-messages.ts'
import { sweep } from '../../testdata/levels.ts'
import { diagnose } from '../diagnose.ts'
import type { Explanation } from '../diagnosis.ts'
import { int16Bytes, writeInt32 } from '../hypotheses/change-bytes.ts'
import { formatExplanation } from '../wording/format-diagnosis.ts'
import { formatRewrite } from '../wording/format-rewrite.ts'
import { rewriteRequest } from './rewrite-request.ts'

const withVersion = ({ bytes }: Layout, version: number): Uint8Array =>
  spliced(bytes, [{ start: 6, end: 8, bytes: int16Bytes(version) }])

/** The explanation "other version" of a request, whose rewrite is checked against its changes. */
function explain(
  bytes: Uint8Array,
  format: 'size+header+body' | 'header+body' = 'size+header+body',
): Explanation | undefined {
  const explanation = diagnose(bytes, { format, side: 'request' }).explanations.find(
    ({ code }) => code === 'other-version',
  )
  const { rewrite } = explanation ?? {}
  if (rewrite) {
    expect(spliced(bytes, rewrite.fix.changes)).toEqual(rewrite.bytes)
    expect(spliced(bytes, [rewrite.fix])).toEqual(rewrite.bytes)
  }
  return explanation
}

const request = (name: string, version: number, body: Value): Layout => layOut(getApi(name)!, 'request', version, body)
const repeat = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))

function rewriteBody(name: string, from: number, to: number, body: Value): unknown {
  const result = rewriteRequest(request(name, from, body), to)
  return 'reason' in result ? result : { body: partOf(result.layout, 'body'), dropped: result.dropped }
}

it('keeps every value but those that it names as dropped, and makes up none without naming it', async () => {
  const property = fc.property(fc.constantFrom(...VERSION_PAIRS), fc.constantFrom(1, 3), ({ api, from, to }, count) => {
    const own = example(api, 'request', from, count)
    const result = rewriteRequest(own, to)
    if ('reason' in result) return
    const fixed = decodeFrame(result.layout.bytes, { side: 'request' })
    expect(fixed.problems).toEqual([])
    expect(fixed.subject).toMatchObject({ apiKey: api.apiKey, version: to })
    const isAmong = (paths: readonly string[], layout: Layout, row: number): boolean =>
      layout.lineage(row).some((at) => paths.includes(layout.path(at).replace(/\[\d+\]/g, '[]')))
    const isKept = (row: number): boolean => !isAmong(result.dropped, own, row)
    const derived = result.filled.flatMap(({ path, source }) => (source === 'derived' ? path : []))
    const isUnnamed = (row: number): boolean => isNoDefault(fixed)(row) && !isAmong(derived, fixed, row)
    // A conversion can give a value another name, and UpdateFeatures another type.
    const values = (layout: Layout, keep?: (row: number) => boolean): string[] =>
      listValues(layout, keep)
        .filter((one) => !/^(?:UpgradeType|AllowDowngrade)=/.test(one))
        .map(valuePart)
    expect(
      without(
        values(own, (row) => isNoDefault(own)(row) && isKept(row)),
        values(fixed),
      ),
    ).toEqual([])
    expect(without(values(fixed, isUnnamed), values(own))).toEqual([])
  })
  await fc.assert(property, { numRuns: sweep(2000) })
})

const fetchBody = (count: number, partition = {}) => ({
  topics: [
    {
      topic: 'yarns',
      partitions: repeat(count, (i) => ({
        partition: i,
        fetchOffset: 7310n,
        partitionMaxBytes: 1 << 20,
        ...partition,
      })),
    },
  ],
  maxWaitMs: 500,
  maxBytes: 52_428_800,
})

it.each([1, 3, 500])(
  'offers an older body with %i partitions in the stated version, after the fix of the header',
  (count) => {
    const old = request('Fetch', 4, fetchBody(count))
    const bytes = withVersion(old, 11)
    const { fix, rewrite } = explain(bytes)!
    expect(spliced(bytes, fix!.changes)).toEqual(old.bytes)
    expect(rewrite!.bytes).toEqual(request('Fetch', 11, fetchBody(count)).bytes)
    expect(rewrite!.fix.changes.some(({ start }) => start === 6)).toBe(false)
    expect(formatRewrite(rewrite!)).toContain(
      'as v11. SessionId (0), SessionEpoch (-1), CurrentLeaderEpoch (-1), LogStartOffset (-1),',
    )
  },
)

it.each([1, 3, 500])('drops the later fields of %i partitions, and names each once', (count) => {
  const newer = request('Fetch', 11, { ...fetchBody(count, { currentLeaderEpoch: 4 }), rackId: 'east' })
  const { rewrite } = explain(withVersion(newer, 7))!
  expect(rewrite!.bytes).toEqual(request('Fetch', 7, fetchBody(count)).bytes)
  expect(formatRewrite(rewrite!)).toContain('as v7. CurrentLeaderEpoch and RackId are dropped.')
})

it('rewrites a request without its size, and one with a wrong size', () => {
  const [bytes, right] = [withVersion(request('Fetch', 4, fetchBody(3)), 11), request('Fetch', 11, fetchBody(3)).bytes]
  expect(explain(bytes.subarray(4), 'header+body')!.rewrite!.bytes).toEqual(right.slice(4))
  expect(explain(spliced(bytes, [writeInt32(0, bytes.length)]))!.rewrite!.bytes).toEqual(right)
})

it('has only the fix of the header if the API lacks the stated version', () => {
  const explanation = explain(withVersion(request('Fetch', 4, fetchBody(3)), 99))!
  expect(explanation.fix).toBeDefined()
  expect(explanation.rewrite ?? explanation.noRewrite).toBeUndefined()
})

it('has only the fix of the header if a value would be lost, and says which', () => {
  const topics = [{ name: 'yarns', partitions: [{ committedOffset: 5n }] }]
  const old = request('OffsetCommit', 4, { groupId: 'weavers', retentionTimeMs: 86_400_000n, topics })
  const explanation = explain(withVersion(old, 5))!
  expect(explanation.fix).toBeDefined()
  expect(explanation.rewrite).toBeUndefined()
  expect(formatExplanation(explanation)).toContain('the value of body.RetentionTimeMs would be lost in v5')
})

const TOPIC_ID = '3Rprz7eSSfWZMA2bdIxRZg'
const records = encodeBatch({ records: [{ key: null, value: utf8Encode('wool') }] })
const PRODUCED = { topicData: [{ name: 'yarns', partitionData: [{ records }] }] }

it.each<[string, number, number, Value, string]>([
  ['Fetch', 12, 13, fetchBody(1), 'body.Topics[0].Topic'],
  ['Fetch', 13, 12, { topics: [{ topicId: TOPIC_ID, partitions: [{}] }] }, 'body.Topics[0].TopicId'],
  ['Metadata', 10, 9, { topics: [{ topicId: TOPIC_ID, name: '' }] }, 'body.Topics[0].TopicId'],
  ['Metadata', 1, 0, { topics: [] }, 'body.Topics'],
  ['FindCoordinator', 4, 3, { coordinatorKeys: ['billing', 'audit'] }, 'body.CoordinatorKeys'],
  ['OffsetFetch', 8, 7, { groups: repeat(3, (i) => ({ groupId: `group-${i}` })) }, 'body.Groups'],
  ['Heartbeat', 4, 3, { _unknownTaggedFields: [{ tag: 9, data: Uint8Array.of(1) }] }, 'body.tagged_fields'],
  ['Produce', 3, 2, PRODUCED, 'Records'],
])('has no rewrite of %s v%i as v%i that loses its subject', (name, from, to, body, path) => {
  expect(rewriteBody(name, from, to, body)).toEqual({ reason: 'lost-value', path })
})

it('does not call a field dropped that has moved, and keeps the bytes of records', () => {
  expect(rewriteBody('FindCoordinator', 4, 3, { coordinatorKeys: ['billing'] })).toMatchObject({
    body: { key: 'billing' },
    dropped: [],
  })
  expect(rewriteBody('Fetch', 15, 14, { replicaState: { replicaId: 2, replicaEpoch: 9n } })).toMatchObject({
    body: { replicaId: 2 },
    dropped: ['body.ReplicaState.ReplicaEpoch'],
  })
  expect(rewriteBody('Produce', 2, 7, PRODUCED)).toMatchObject({ body: PRODUCED, dropped: [] })
})

it.each([1, 3, 500])('rewrites the commit of %i offsets whose header is right for its stated version', (count) => {
  const partitions = repeat(count, (partitionIndex) => ({ partitionIndex, committedOffset: 1500n }))
  const commit = (version: number): Layout =>
    request('OffsetCommit', version, { groupId: 'billing', topics: [{ name: 'invoices', partitions }] })
  for (const [from, to, advice] of [
    [4, 8, 'remove its tag buffer'],
    [8, 4, 'add its tag buffer'],
  ] as const) {
    const [body, header] = [commit(from), commit(to)]
    const [end, start] = [body, header].map((layout) => layout.start(layout.row('body')))
    const mixed = spliced(body.bytes, [{ start: 0, end: end!, bytes: header.bytes.subarray(0, start) }])
    const explanation = explain(spliced(mixed, [writeInt32(0, mixed.length - 4)]))!
    expect([explanation.version, explanation.rewrite?.bytes]).toEqual([from, header.bytes])
    expect(formatExplanation(explanation)).toContain(advice)
    expect(explanation.rewrite!.fix.changes.filter((change) => change.start >= 4 && change.start < start!)).toEqual([])
  }
})

describe.each([1, 3, 500])('a value that Kafka refuses to drop, with %i elements', (count) => {
  const NEEDED = VERSION_PAIRS.filter(({ from, to }) => from > to).flatMap(({ api, from, to }) => {
    const later = resolveMessage(getMessage(api.request), from).fields.filter(
      ({ schema, type }) => schema.versions!.lo > to && !schema.ignorable && /^(bool|int8)$/.test(type.kind),
    )
    // The nearest versions differ in little else, so that "Extra field" fits too.
    return later
      .filter(({ schema }) => schema.versions!.lo === from && to >= from - 2)
      .map((field) => ({ api, from, to, field }))
  })

  it.each(count < 500 ? NEEDED : sweep(NEEDED))(
    '$field.name of $api.name v$from blocks a rewrite as v$to',
    ({ api, from, to, field }) => {
      const value = field.type.kind === 'bool' ? field.default !== true : Number(field.default) + 1
      const body = { ...(partOf(example(api, 'request', from, count), 'body') as StructValue), [field.key]: value }
      const own = request(api.name, from, body)
      expect(rewriteRequest(own, to)).toMatchObject({ reason: 'lost-value' })
      const { explanations, severity } = diagnose(withVersion(own, to), { format: 'size+header+body', side: 'request' })
      // Two flags at the end also read as an empty tagged field, and then the frame is well-formed.
      if (severity !== 'error' && explanations.length === 0) return
      const [first] = explanations
      expect([first!.code, first!.rewrite]).toEqual(['other-version', undefined])
      expect(partOf(decodeFrame(spliced(withVersion(own, to), first!.fix!.changes)), 'body')).toMatchObject({
        [field.key]: value,
      })
      for (const extra of explanations.filter(
        ({ code, facts }) => code === 'field-surplus' && facts.name === field.name,
      ))
        expect(formatExplanation(extra)).toMatch(/ossible cause.*changes what the request does/)
    },
  )
})

it('drops a default and an ignorable value without a doubt', () => {
  const topics = [{ name: 'yarns', partitions: [{ committedOffset: 5n, committedLeaderEpoch: 3 }] }]
  expect(rewriteBody('OffsetCommit', 7, 5, { groupId: 'weavers', topics })).toMatchObject({
    dropped: ['body.GroupInstanceId', 'body.Topics[].Partitions[].CommittedLeaderEpoch'],
  })
  const bytes = withVersion(
    request('ListOffsets', 2, { replicaId: -1, topics: [{ name: 'yarns', partitions: [{ timestamp: -2n }] }] }),
    1,
  )
  for (const one of diagnose(bytes, { format: 'size+header+body', side: 'request' }).explanations)
    expect(formatExplanation(one)).not.toContain('changes what')
})

const JOIN = { groupId: 'millers', sessionTimeoutMs: 10_000, protocolType: 'consumer', protocols: [{ name: 'range' }] }

it('gives JoinGroup the session timeout as its rebalance timeout, in the rewrite and in "Field missing"', () => {
  const bytes = withVersion(request('JoinGroup', 0, JOIN), 2)
  const right = request('JoinGroup', 2, { ...JOIN, rebalanceTimeoutMs: 10_000 }).bytes
  const { rewrite } = explain(bytes)!
  expect(rewrite!.bytes).toEqual(right)
  expect(formatRewrite(rewrite!)).toContain('RebalanceTimeoutMs is derived from SessionTimeoutMs.')
  const { explanations } = diagnose(bytes, { format: 'size+header+body', side: 'request' })
  const missing = explanations.find(
    ({ code, at }) => code === 'field-missing' && at.path === 'body.RebalanceTimeoutMs',
  )!
  expect(spliced(bytes, missing.fix!.changes)).toEqual(right)
  expect(explanations.map((one) => formatExplanation(one)).join()).toContain(
    'derived from SessionTimeoutMs, it is 00 00 27 10',
  )
  expect(rewriteBody('JoinGroup', 1, 2, { ...JOIN, rebalanceTimeoutMs: -1 })).toMatchObject({
    body: { rebalanceTimeoutMs: -1 },
  })
  expect(rewriteBody('JoinGroup', 1, 0, { ...JOIN, rebalanceTimeoutMs: 7 })).toMatchObject({
    dropped: ['body.RebalanceTimeoutMs'],
  })
})

it('lets ListConfigResources list the same resources', () => {
  expect(rewriteBody('ListConfigResources', 0, 1, {})).toMatchObject({ body: { resourceTypes: [16] } })
  expect(rewriteBody('ListConfigResources', 1, 0, { resourceTypes: [16] })).toHaveProperty('body')
  expect(rewriteBody('ListConfigResources', 1, 0, { resourceTypes: [] })).toMatchObject({ reason: 'lost-value' })
})

const SYNC = { groupId: 'millers', generationId: 1, memberId: 'mill-1-a7' }

it.each<[string, number, number, Value, string]>([
  ['ApiVersions', 2, 3, {}, 'INVALID_REQUEST. Give ClientSoftwareName and ClientSoftwareVersion a value first.'],
  ['SyncGroup', 4, 5, SYNC, 'INCONSISTENT_GROUP_PROTOCOL. Give ProtocolType and ProtocolName a value first.'],
])('says that brokers reject %s v%i as v%i', (name, from, to, body, text) => {
  expect(formatRewrite(explain(withVersion(request(name, from, body), to))!.rewrite!)).toContain(
    `Brokers reject this with ${text}`,
  )
})

it('does not blame a rewrite for a rule that the request breaks in its own version, or for a removed version', () => {
  expect(rewriteRequest(request('SyncGroup', 2, { ...SYNC, groupId: '' }), 3)).not.toHaveProperty('rejection')
  expect(rewriteRequest(request('Fetch', 4, fetchBody(1)), 3)).not.toHaveProperty('rejection')
})
