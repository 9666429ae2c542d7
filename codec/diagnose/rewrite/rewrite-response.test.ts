import { describe, expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { type ApiInfo, getApi, listApis } from '../../catalog/apis.ts'
import { decodeAs, decodeFrame } from '../../frame/decode.ts'
import type { Format } from '../../frame/frame-spec.ts'
import { partOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { encodeBatch } from '../../records/encode.ts'
import { checkResponse } from '../../rules/response/check-response.ts'
import type { Value } from '../../schema/types.ts'
import {
  example,
  isNoDefault,
  layOut,
  listValues,
  listVersions,
  valuePart,
  VERSION_PAIRS,
  without,
} from '../../testdata/example-messages.ts'
import { sweep } from '../../testdata/levels.ts'
import { diagnose } from '../diagnose.ts'
import { formatExplanation } from '../wording/format-diagnosis.ts'
import { rewriteResponse } from './rewrite-response.ts'

const hasOtherLayout = (api: ApiInfo, a: number, b: number): boolean =>
  !decodesAs(example(api, 'response', a, 1), b) || !decodesAs(example(api, 'response', b, 1), a)

const decodesAs = ({ bytes, subject }: Layout, version: number): boolean =>
  decodeFrame(bytes, { side: 'response', apiKey: subject.apiKey, version }).problems.length === 0

/** Checks the property, and returns whether there is a fix. */
function checkRewrite(api: ApiInfo, from: number, to: number, count: number): boolean {
  const name = `${api.name} v${from} to v${to} with ${count}`
  const [response, request] = [example(api, 'response', from, count), example(api, 'request', to, count)]
  const result = rewriteResponse(response, request, to)
  if ('reason' in result) return false
  const fixed = decodeFrame(result.layout.bytes, { side: 'response', apiKey: api.apiKey, version: to })
  expect(fixed.problems, name).toEqual([])
  expect(partOf(fixed, 'header'), name).toMatchObject({ correlationId: 9 })
  const asked = new Set(listValues(request).map(valuePart))
  const isNotAsked = (one: string): boolean => !asked.has(valuePart(one))
  // The one element of OldStyleOffsets is the Offset of later versions.
  const listNamed = (layout: Layout, keep?: (row: number) => boolean): string[] =>
    listValues(layout, keep).map((one) => (api.name === 'ListOffsets' ? one.replace(/^=/, 'Offset=') : one))
  const lost = without(listNamed(response, isNoDefault(response)), listNamed(fixed))
  // For these, null is the same as their default, the empty string.
  const isValue = (one: string): boolean => !/^(?:ErrorMessage|Documentation)=null$/.test(one)
  // The result of a feature that was updated has no message.
  const isNotSuccess = (one: string): boolean => !(api.name === 'UpdateFeatures' && one === 'ErrorMessage=null')
  const invented = without(listNamed(fixed, isNoDefault(fixed)), listNamed(response)).filter(isNotSuccess)
  // v0 says the same with IsDefault and the type of the resource, which a test below checks.
  const isNotDerived = (one: string): boolean => !(Math.min(from, to) === 0 && one.startsWith('ConfigSource='))
  expect(lost.filter(isNotAsked).filter(isValue).filter(isNotDerived), `${name} loses`).toEqual([])
  expect(invented.filter(isNotAsked).filter(isNotDerived), `${name} invents`).toEqual([])
  const before = checkResponse(response, example(api, 'request', from, count)).map(({ rule }) => rule)
  const after = checkResponse(fixed, request).map(({ rule }) => rule)
  expect(without(after, before), `${name} breaks`).toEqual([])
  return true
}

const NEIGHBOURS = listApis().flatMap((api) =>
  listVersions(api)
    .slice(1)
    .filter((version) => hasOtherLayout(api, version - 1, version))
    .map((version) => ({ api, older: version - 1, newer: version })),
)

it.each([1, 3])(
  'keeps every value, makes none up and breaks no rule, with %i elements',
  { tags: 'landing' },
  (count) => {
    const upwards = NEIGHBOURS.filter(({ api, older, newer }) => checkRewrite(api, older, newer, count))
    const downwards = NEIGHBOURS.filter(({ api, older, newer }) => checkRewrite(api, newer, older, count))
    expect(upwards.length / NEIGHBOURS.length).toBeGreaterThan(0.85)
    expect(downwards.length / NEIGHBOURS.length).toBeGreaterThan(0.6)
    const distant = VERSION_PAIRS.filter(({ from, to }) => Math.abs(from - to) > 1)
    for (const { api, from, to } of sweep(distant)) checkRewrite(api, from, to, count)
  },
)

function explain(
  name: string,
  [from, response]: [number, Value],
  [to, request]: [number, Value],
  format: Format = 'size+header+body',
) {
  const api = getApi(name)!
  const whole = layOut(api, 'response', from, response)
  const start = format === 'size+header+body' ? 0 : whole.start(whole.row(format === 'body' ? 'body' : 'header'))
  const bytes = whole.bytes.slice(start)
  const requestLayout = layOut(api, 'request', to, request)
  const { explanations } = diagnose(bytes, { format, side: 'response', apiKey: api.apiKey, version: to, requestLayout })
  const explanation = explanations.find(({ code }) => code === 'other-version' || code === 'error-35-v0')!
  const { rewrite } = explanation
  if (rewrite) {
    expect(spliced(bytes, rewrite.fix.changes)).toEqual(rewrite.bytes)
    expect(spliced(bytes, [rewrite.fix])).toEqual(rewrite.bytes)
  }
  const body = rewrite && partOf(decodeAs(rewrite.bytes, rewrite.spec), 'body')
  return { explanations, explanation, body, text: formatExplanation(explanation) }
}

const COORDINATOR = { nodeId: 1, host: 'localhost', port: 9092, errorMessage: null }

it.each(['size+header+body', 'header+body', 'body'] as const)('repeats the key of the request in %s', (format) => {
  const { body, text } = explain('FindCoordinator', [3, COORDINATOR], [4, { coordinatorKeys: ['billing'] }], format)
  expect(body).toEqual({ throttleTimeMs: 0, coordinators: [{ ...COORDINATOR, key: 'billing', errorCode: 0 }] })
  expect(text).toContain('Write the same values as v4. Key ("billing") repeats the request.')
})

it('leaves the explanation as programs know it, and does not doubt it because of its own repeat', () => {
  const { explanations } = explain('FindCoordinator', [3, COORDINATOR], [4, { coordinatorKeys: ['billing'] }])
  expect(explanations).toMatchObject([{ code: 'other-version', version: 3, asIs: true }])
  expect(explanations[0]).not.toHaveProperty('fix')
  expect(explanations[0]).not.toHaveProperty('doubt')
})

it('drops a key that only repeats the request, but no other', () => {
  const respond = (key: string) =>
    explain('FindCoordinator', [4, { coordinators: [{ ...COORDINATOR, key }] }], [3, { key: 'billing' }])
  expect(respond('billing').body).toMatchObject(COORDINATOR)
  expect(respond('audit').body).toBeUndefined()
  expect(respond('audit').text).toContain('the value of body.Coordinators[0].Key would be lost in v3')
})

it.each([3, 500])('has no fix for %i keys and one result', (count) => {
  const coordinatorKeys = Array.from({ length: count }, (_, i) => `group-${i}`)
  const { body, text } = explain('FindCoordinator', [3, COORDINATOR], [4, { coordinatorKeys }])
  expect(body).toBeUndefined()
  expect(text).toContain(`There is no fix: the request has ${count} elements in body.CoordinatorKeys`)
})

it.each([1, 3, 500])("gives the new fields of %i brokers Kafka's defaults, and names each once", (count) => {
  const brokers = Array.from({ length: count }, (_, nodeId) => ({ nodeId, host: `kafka-${nodeId}`, port: 9092 }))
  const { body, text } = explain('Metadata', [0, { brokers, topics: [] }], [9, { topics: [] }])
  expect(body).toMatchObject({
    brokers: brokers.map((one) => ({ ...one, rack: null })),
    clusterId: null,
    controllerId: -1,
  })
  expect(text).toContain('ThrottleTimeMs (0), Rack (null), ClusterId (null), ControllerId (-1) and')
})

it('repeats the group, the protocol and a leaving member', () => {
  const topics = [{ name: 'yarns', partitions: [{ partitionIndex: 0, committedOffset: 5n }] }]
  const groups = [{ groupId: 'weavers', topics: [{ name: 'yarns', partitionIndexes: [0] }] }]
  expect(explain('OffsetFetch', [5, { topics }], [8, { groups }]).body).toMatchObject({
    groups: [{ groupId: 'weavers', topics }],
  })
  const protocol = { protocolType: 'connect', protocolName: 'sessioned' }
  expect(explain('SyncGroup', [3, { assignment: Uint8Array.of(1, 2) }], [5, protocol]).body).toMatchObject(protocol)
  const members = [{ memberId: 'loom-1', groupInstanceId: 'east' }]
  expect(explain('LeaveGroup', [0, {}], [4, { members }]).body).toMatchObject({ members })
})

it('keeps a mismatch that the response has in its own version too', () => {
  const response = { topics: [{ name: 'dyes', partitions: [{ offset: 5n }] }] }
  const request = { topics: [{ name: 'yarns', partitions: [{ timestamp: -1n }] }] }
  expect(explain('ListOffsets', [1, response], [6, request]).body).toMatchObject(response)
})

it('does not take a name for the id that was asked for', () => {
  const request = { topics: [{ name: null, topicId: '3Rprz7eSSfWZMA2bdIxRZg' }] }
  const { body, text } = explain('DeleteTopics', [3, { responses: [{ name: 'yarns' }] }], [6, request])
  expect(body).toBeUndefined()
  expect(text).toContain('would not match the request')
})

it('keeps the bytes of records, and does not put a batch where only messages fit', () => {
  const records = encodeBatch({ records: [{ key: null, value: utf8Encode('wool') }] })
  const response = { responses: [{ topic: 'yarns', partitions: [{ highWatermark: 1n, records }] }] }
  const request = { topics: [{ topic: 'yarns', partitions: [{}] }] }
  expect(explain('Fetch', [4, response], [12, request]).body).toMatchObject(response)
  expect(explain('Fetch', [4, response], [3, request]).text).toContain('the value of Records would be lost in v3')
})

it.each([
  ['CreatePartitions', 1, 2, 3, 'another API'],
  ['DescribeCluster', 0, 1, 1, 'a fix that breaks a rule'],
  ['JoinGroup', 4, 5, 1, 'a fix that is as likely'],
])('makes the rewrite of %s v%i to v%i with %i elements the cause, before %s', (name, from, to, count) => {
  const api = getApi(name)!
  const [response, request] = [example(api, 'response', from, count), example(api, 'request', to, count)]
  const { rootCause, explanations } = diagnose(response.bytes, {
    format: 'size+header+body',
    side: 'response',
    apiKey: api.apiKey,
    version: to,
    requestLayout: request,
  })
  const expected = rewriteResponse(response, request, to)
  expect(rootCause?.code).toBe(explanations[0]!.code)
  const { rewrite, fix = rewrite!.fix } = explanations[0]!
  expect(spliced(response.bytes, fix.changes)).toEqual('layout' in expected && expected.layout.bytes)
})

it('leaves a refusal of ApiVersions alone', () => {
  const refusal = { errorCode: 35, apiKeys: [{ apiKey: 18, maxVersion: 2 }] }
  const { explanation } = explain('ApiVersions', [0, refusal], [3, {}])
  expect(explanation.code).toBe('error-35-v0')
  expect(explanation.rewrite ?? explanation.noRewrite).toBeUndefined()
  const api = getApi('ApiVersions')!
  const { bytes } = layOut(api, 'response', 0, refusal)
  expect(diagnose(bytes, { format: 'size+header+body', side: 'response', apiKey: 18, version: 3 }).remarks).toEqual([])
  const check = (response: Value): string[] =>
    checkResponse(layOut(api, 'response', 0, response), layOut(api, 'request', 3, {})).map(({ code }) => code)
  expect(check(refusal)).toEqual([])
  expect(check({ ...refusal, errorCode: 0 })).toEqual(['response-version'])
})

it('has no fix while the request is truncated', () => {
  const api = getApi('FindCoordinator')!
  const { bytes } = layOut(api, 'request', 4, { coordinatorKeys: ['billing'] })
  const request = decodeFrame(bytes.subarray(0, -4), { side: 'request' })
  expect(rewriteResponse(layOut(api, 'response', 3, COORDINATOR), request, 4)).toEqual({ reason: 'unreadable-request' })
})

function rewriteBody(name: string, [from, response]: [number, Value], [to, request]: [number, Value]): unknown {
  const api = getApi(name)!
  const result = rewriteResponse(layOut(api, 'response', from, response), layOut(api, 'request', to, request), to)
  return 'reason' in result ? result : partOf(result.layout, 'body')
}

const repeat = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))

it.each([1, 3, 500])('loses nothing with %i error messages that are null or empty, but with a real one', (count) => {
  const names = repeat(count, (i) => ({ name: `yarn-${i}` }))
  const respond = (last: string | null): unknown => {
    const topics = names.map((one, i) => ({ ...one, errorMessage: i === count - 1 ? last : null }))
    return rewriteBody('CreateTopics', [2, { topics }], [0, { topics: names }])
  }
  expect(respond(null)).toMatchObject({ topics: names })
  expect(respond('')).toMatchObject({ topics: names })
  expect(respond('Too long')).toEqual({ reason: 'lost-value', path: `body.Topics[${count - 1}].ErrorMessage` })
})

it('writes "no protocol" as each version of JoinGroup has it', () => {
  const refusal = { errorCode: 79, memberId: 'loom-1' }
  expect(rewriteBody('JoinGroup', [9, { ...refusal, protocolName: null }], [5, {}])).toMatchObject({ protocolName: '' })
  expect(rewriteBody('JoinGroup', [5, { ...refusal, protocolName: '' }], [9, {}])).toMatchObject({ protocolName: null })
})

it('keeps an empty rack and a null name apart from no value', () => {
  const brokers = [{ nodeId: 1, host: 'kafka-1', port: 9092, rack: '' }]
  expect(rewriteBody('Metadata', [1, { brokers }], [0, { topics: [] }])).toMatchObject({ path: 'body.Brokers[0].Rack' })
  expect(rewriteBody('Metadata', [12, { topics: [{ name: null }] }], [11, {}])).toMatchObject({ reason: 'lost-value' })
})

describe.each([1, 3, 500])('OffsetFetch v1 with %i partitions', (count) => {
  const asked = [{ name: 'yarns', partitionIndexes: repeat(count, (i) => i) }]
  const topicsWith = (errorCode: number, last = {}) => {
    const partition = (partitionIndex: number) => ({ partitionIndex, committedOffset: -1n, metadata: '', errorCode })
    return [{ name: 'yarns', partitions: repeat(count, (i) => ({ ...partition(i), ...(i === count - 1 && last) })) }]
  }
  const respond = (topics: Value, to: number): unknown =>
    rewriteBody(
      'OffsetFetch',
      [1, { topics }],
      [to, to < 8 ? { topics: asked } : { groups: [{ groupId: 'weavers', topics: asked }] }],
    )

  it("moves a group's error to the group", () => {
    expect(respond(topicsWith(16), 5)).toMatchObject({ errorCode: 16, topics: [] })
    expect(respond(topicsWith(14), 8)).toMatchObject({ groups: [{ groupId: 'weavers', errorCode: 14, topics: [] }] })
  })

  it("leaves a partition's own error, and any error in v0", () => {
    for (const code of [3, 29])
      expect(respond(topicsWith(code), 5)).toMatchObject({ errorCode: 0, topics: topicsWith(code) })
    expect(respond(topicsWith(16), 0)).toMatchObject({ topics: topicsWith(16) })
  })

  it("has no fix if a group's error would hide an offset", () => {
    expect(respond(topicsWith(16, { committedOffset: 5n }), 8)).toMatchObject({ reason: 'lost-value' })
  })
})

it.each([1, 3, 500])("gives %i configs of v0 a source that Java's admin client accepts, or no fix", (count) => {
  const respond = (resourceType: number, isDefault: boolean): unknown => {
    const resource = { resourceType, resourceName: '1' }
    const configs = repeat(count, (i) => ({ name: `config-${i}`, value: '1', isDefault }))
    return rewriteBody('DescribeConfigs', [0, { results: [{ ...resource, configs }] }], [4, { resources: [resource] }])
  }
  const withSource = (configSource: number) => ({ results: [{ configs: repeat(count, () => ({ configSource })) }] })
  expect(respond(2, false)).toMatchObject(withSource(1))
  expect(respond(4, false)).toMatchObject(withSource(4))
  expect(respond(8, true)).toMatchObject(withSource(5))
  expect(respond(8, false)).toEqual({ reason: 'unknown-value', path: 'body.Results[].Configs[].ConfigSource' })
})
