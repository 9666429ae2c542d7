import { expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { type ApiInfo, getApi, listApis } from '../../catalog/apis.ts'
import { getMessage } from '../../catalog/message-schemas.ts'
import { sampleValue } from '../../edit/samples.ts'
import { isArrayValue, isStructValue, type MemberValue } from '../../edit/versions/carry-over.ts'
import { decodeAs, decodeFrame } from '../../frame/decode.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import type { Format } from '../../frame/frame-spec.ts'
import type { Side } from '../../frame/header.ts'
import { partOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { encodeBatch } from '../../records/encode.ts'
import { checkResponse } from '../../rules/response/check-response.ts'
import type { StructValue, Value } from '../../schema/types.ts'
import { someOf } from '../../testdata/runs.ts'
import { diagnose } from '../diagnose.ts'
import { formatExplanation } from '../wording/format-diagnosis.ts'
import { rewriteResponse } from './rewrite-response.ts'

function layOut(api: ApiInfo, side: Side, version: number, body: Value): Layout {
  const spec = { side, apiKey: api.apiKey, version }
  return decodeFrame(encodeFrame({ ...spec, header: { correlationId: 9 }, body }), spec)
}

/** The example with `count` elements in each array of the body. Their names and ids differ, equally on both sides. */
function example(api: ApiInfo, side: Side, version: number, count: number): Layout {
  const vary = (value: MemberValue, key: string, i: number): MemberValue => {
    if (i === 0) return value
    if (isStructValue(value))
      return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, vary(one, name, i)])) as StructValue
    if (typeof value !== 'string' || value === '' || /^A+$/.test(value) || /host|protocol/i.test(key)) return value
    return `${i}${value.slice(1)}`
  }
  const repeat = (struct: Value, isWanted: (key: string) => boolean): StructValue => {
    const members = Object.entries(struct as StructValue).map(([key, value]) => {
      if (!isWanted(key) || !isArrayValue(value) || value.length === 0) return [key, value]
      // Later versions have the topics inside a group or a transaction.
      const first = isStructValue(value[0]) ? repeat(value[0], (name) => /^topic(?:s|Results)$/.test(name)) : value[0]
      return [key, Array.from({ length: count }, (_, i) => vary(first, key, i))]
    })
    return Object.fromEntries(members) as StructValue
  }
  const body = repeat(sampleValue(getMessage(api[side]), version, 'example'), (key) => !/brokers|apiKeys/.test(key))
  return layOut(api, side, version, body)
}

/** Every value of the body as `Name=value`, sorted. A conversion can move a field, but keeps its name. */
function listValues(layout: Layout, keep: (row: number) => boolean = () => true): string[] {
  const values: string[] = []
  for (let row = layout.row('body'); row < layout.rowCount; row++) {
    const { role, name, field } = layout.shape(row)
    const isScalar = role === 'element' ? layout.isLeaf(row) : field && !/array|struct/.test(field.type.kind)
    if (!isScalar || !keep(row)) continue
    const content = layout.content(row)
    values.push(`${role === 'element' ? '' : name}=${content ? hexEncode(content) : (layout.value(row) as string)}`)
  }
  return values.sort()
}

function without(all: readonly string[], some: readonly string[]): string[] {
  const rest = [...all]
  for (const one of some) if (rest.includes(one)) rest.splice(rest.indexOf(one), 1)
  return rest
}

const isNoDefault = (layout: Layout) => (row: number) => {
  const value = layout.value(row)
  const unset = layout.shape(row).field?.default
  return value instanceof Uint8Array ? value.length > 0 : value !== unset
}

const valuePart = (named: string): string => named.slice(named.indexOf('='))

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
  const lost = without(listValues(response, isNoDefault(response)), listValues(fixed))
  expect(lost.filter(isNotAsked), `${name} loses`).toEqual([])
  const invented = without(listValues(fixed, isNoDefault(fixed)), listValues(response))
  expect(invented.filter(isNotAsked), `${name} invents`).toEqual([])
  const before = checkResponse(response, example(api, 'request', from, count)).map(({ rule }) => rule)
  const after = checkResponse(fixed, request).map(({ rule }) => rule)
  expect(without(after, before), `${name} breaks`).toEqual([])
  return true
}

const listVersions = ({ versions: { lo, hi } }: ApiInfo): number[] =>
  Array.from({ length: hi - lo + 1 }, (_, i) => lo + i)

const NEIGHBOURS = listApis().flatMap((api) =>
  listVersions(api)
    .slice(1)
    .filter((version) => hasOtherLayout(api, version - 1, version))
    .map((version) => ({ api, older: version - 1, newer: version })),
)

it.each([1, 3])('keeps every value, makes none up and breaks no rule, with %i elements', { tags: 'slow' }, (count) => {
  const upwards = NEIGHBOURS.filter(({ api, older, newer }) => checkRewrite(api, older, newer, count))
  const downwards = NEIGHBOURS.filter(({ api, older, newer }) => checkRewrite(api, newer, older, count))
  expect(upwards.length / NEIGHBOURS.length).toBeGreaterThan(0.85)
  expect(downwards.length / NEIGHBOURS.length).toBeGreaterThan(0.6)
  const distant = listApis().flatMap((api) =>
    listVersions(api).flatMap((from) =>
      listVersions(api).flatMap((to) => (Math.abs(from - to) > 1 ? { api, from, to } : [])),
    ),
  )
  for (const { api, from, to } of someOf(distant)) checkRewrite(api, from, to, count)
})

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
