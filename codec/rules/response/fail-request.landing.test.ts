import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type ApiInfo,
  decodeAs,
  decodeFrame,
  encodeFrame,
  exampleFrame,
  failRequest,
  getApi,
  getMessage,
  type Layout,
  listApis,
  meaningOf,
  resolveMessage,
  type StructValue,
  valueOf,
} from '../../index.ts'
import { encodeBatch } from '../../records/encode.ts'
import type { ResolvedField, ResolvedStruct, Value } from '../../schema/types.ts'
import { failedExample } from '../../testdata/failed-example.ts'
import { sweep } from '../../testdata/levels.ts'
import { checkResponse } from './check-response.ts'
import type { FailedResponse } from './fail-request.ts'

function decode(name: string, version: number) {
  const api = getApi(name)!
  const example = failedExample(api, version)
  const spec = { format: 'size+header+body', side: 'response', apiKey: api.apiKey, version } as const
  return { ...example, layout: decodeAs(example.bytes, spec) }
}

const valuesOf = (name: string, version: number, ...paths: string[]) => {
  const { layout } = decode(name, version)
  return paths.map((path) => layout.value(layout.row(`body.${path}`)))
}

test('every version of every response has an error example that decodes, with the code at its path', () => {
  for (const api of listApis())
    for (let version = api.versions.lo; version <= api.versions.hi; version++) {
      const { layout, name, path } = decode(api.name, version)
      expect(layout.problems, `${api.name} v${version}`).toEqual([])
      expect(meaningOf(layout, layout.row(path)), `${api.name} v${version}`).toBe(name)
    }
})

test('a failed Fetch names its partition, and has no offsets and no records', () => {
  const { layout, name, path } = decode('Fetch', 12)
  expect([name, path]).toEqual(['OFFSET_OUT_OF_RANGE', 'body.Responses[0].Partitions[0].ErrorCode'])
  expect(valuesOf('Fetch', 12, 'ErrorCode', 'Responses[0].Topic', 'Responses[0].Partitions[0].HighWatermark')).toEqual([
    0,
    'orders',
    -1n,
  ])
  expect(layout.row('body.Responses[0].Partitions[0].Records.batch[0]')).toBe(-1)
  expect(valueOf(layout)).toMatchObject({ header: { correlationId: 7 } })
})

test('an unknown topic has its name and no partitions, and the brokers are still listed', () => {
  const [code, name, partitions, brokers] = valuesOf(
    'Metadata',
    12,
    'Topics[0].ErrorCode',
    'Topics[0].Name',
    'Topics[0].Partitions',
    'Brokers',
  )
  expect([code, name, partitions]).toEqual([3, 'orders', 0])
  expect(brokers).toBeGreaterThan(0)
})

test('an error of the whole request leaves no result', () => {
  expect(valuesOf('InitProducerId', 4, 'ErrorCode', 'ProducerId', 'ProducerEpoch')).toEqual([31, -1n, -1])
})

function requestOf(api: ApiInfo, version: number, body: StructValue, correlationId = 99): Layout {
  const spec = { side: 'request', apiKey: api.apiKey, version } as const
  return decodeFrame(encodeFrame({ ...spec, header: { correlationId }, body }), spec)
}

/** The decoded response, or why there is none. */
function respond(request: Layout): Layout | string {
  const failed = failRequest(request)
  const { apiKey, version } = request.subject
  return typeof failed === 'string' ? failed : decodeFrame(failed.bytes, { side: 'response', apiKey, version })
}

function bodyFor(name: string, version: number, body: StructValue): unknown {
  const response = respond(requestOf(getApi(name)!, version, body))
  return typeof response === 'string' ? response : (valueOf(response) as StructValue)['body']
}

interface Draws {
  readonly number: () => number
  readonly count: (depth: number) => number
  readonly isNull: () => boolean
}

function drawStruct({ fields }: ResolvedStruct, draws: Draws, depth = 0): StructValue {
  // The names and ids of one struct belong together, as those of a topic or a member do.
  const own = draws.number()
  const draw = (type: ResolvedField['type'], id = own): Value | undefined => {
    if (type.kind === 'struct') return drawStruct(type.struct, draws, depth + 1)
    if (type.kind === 'array')
      return Array.from({ length: draws.count(depth) }, () => draw(type.element, draws.number())!)
    if (type.kind === 'string') return `n${id}`
    if (type.kind === 'uuid') return `${id}`.padStart(21, 'A') + 'A'
    if (type.kind === 'int64') return BigInt(draws.number())
    // An ACL with the code 0 gets no response.
    if (type.kind === 'int8') return 1 + (draws.number() % 99)
    return type.kind.includes('int') ? draws.number() % 30_000 : undefined
  }
  const valueFor = (field: ResolvedField) => (field.nullable && draws.isNull() ? null : draw(field.type))
  return Object.fromEntries(fields.map((field) => [field.key, valueFor(field)])) as StructValue
}

const VERSIONS = listApis().flatMap((api) =>
  Array.from({ length: api.versions.hi - api.versions.lo + 1 }, (_, i) => ({ api, version: api.versions.lo + i })),
)

const drawRequest = (api: ApiInfo, version: number, draws: Draws): Layout =>
  requestOf(api, version, drawStruct(resolveMessage(getMessage(api.request), version), draws), draws.number())

function expectMatch(request: Layout, response: Layout, label: string): void {
  expect(response.problems, label).toEqual([])
  const mismatches = checkResponse(response, request)
  expect(mismatches, label).toEqual([])
}

test('any request, with nulls, repeats and empty arrays, gets a response that breaks no rule', async () => {
  const numbers = fc.iterator(fc.noBias(fc.nat(3)), { minLength: Infinity })
  const property = fc.property(fc.noShrink(numbers), (stream) => {
    const number = (): number => stream.next().value!
    for (const { api, version } of VERSIONS) {
      const request = drawRequest(api, version, { number, count: number, isNull: () => number() === 0 })
      const response = respond(request)
      if (typeof response === 'string') expect(response).not.toBe('unreadable')
      else expectMatch(request, response, `${api.name} v${version}`)
    }
  })
  await fc.assert(property, { numRuns: sweep(40) })
})

test.each([1, 3, 500])('a request with %i elements in its arrays gets a result for each', (count) => {
  for (const { api, version } of VERSIONS.filter((one) => count < 500 || one.version === one.api.versions.hi)) {
    let last = 0
    const draws = { number: () => ++last, count: (depth: number) => (depth === 0 ? count : 1), isNull: () => false }
    const [request, label] = [drawRequest(api, version, draws), `${api.name} v${version}`]
    const response = respond(request) as Layout
    expectMatch(request, response, label)
    const array = /^(body\.\w+)\[/.exec(failedExample(api, version).path)?.[1]
    // Log directories are the broker's own, and users come from two arrays.
    const expected = { DescribeLogDirs: 1, AlterUserScramCredentials: 2 * count }[api.name] ?? count
    // Such numbers are no fetch session and no group, which fails the whole request.
    const failsAsWhole = (failRequest(request) as FailedResponse).path === 'body.ErrorCode'
    if (array && !failsAsWhole) expect(response.value(response.row(array)), label).toBe(expected)
  }
})

test('subjects that the rules do not compare are repeated too', () => {
  const entity = [{ entityType: 'user', entityName: null }]
  expect(bodyFor('AlterClientQuotas', 1, { entries: [{ entity }] })).toMatchObject({ entries: [{ entity }] })
  const users = { deletions: [{ name: 'ann' }], upsertions: [{ name: 'bob' }, { name: 'ann' }] }
  expect(bodyFor('AlterUserScramCredentials', 0, users)).toMatchObject({ results: [{ user: 'ann' }, { user: 'bob' }] })
  const dirs = [1, 2].map((partition) => ({ topics: [{ name: 'a', partitions: [partition] }] }))
  expect(bodyFor('AlterReplicaLogDirs', 2, { dirs })).toMatchObject({
    results: [{ topicName: 'a', partitions: [{ partitionIndex: 1 }, { partitionIndex: 2 }] }],
  })
})

test('a topic that is asked for by its id is an unknown id', () => {
  const topic = { name: null, topicId: `${'B'.repeat(21)}A` }
  expect(bodyFor('Metadata', 12, { topics: [topic] })).toMatchObject({ topics: [{ ...topic, errorCode: 100 }] })
})

test('a request without elements fails as a whole if it can, and else not at all', () => {
  expect(bodyFor('ElectLeaders', 2, { topicPartitions: null })).toMatchObject({ errorCode: 31 })
  expect(bodyFor('Fetch', 12, { sessionId: 5, sessionEpoch: 2, topics: [] })).toMatchObject({ errorCode: 70 })
  expect(bodyFor('Fetch', 12, { topics: [] })).toBe('nothing-fails')
  expect(bodyFor('Metadata', 12, { topics: null })).toBe('nothing-fails')
  expect(bodyFor('Produce', 9, { acks: 1, topicData: [{ name: 'a', partitionData: [] }] })).toBe('nothing-fails')
})

test.each([1, 3, 500])('the predicted error goes to those of %i topics that break its rule', (count) => {
  const isBroken = (i: number): boolean => i === count - 1 || i % 5 === 1
  const topics = Array.from({ length: count }, (_, i) => ({
    name: `topic-${i}`,
    numPartitions: 1,
    replicationFactor: 1,
    configs: [{ name: 'retention.ms', value: isBroken(i) ? null : '5' }],
  }))
  const request = requestOf(getApi('CreateTopics')!, 7, { topics })
  expect(failRequest(request)).toMatchObject({
    name: 'INVALID_CONFIG',
    path: `body.Topics[${Math.min(1, count - 1)}].ErrorCode`,
  })
  expect(bodyFor('CreateTopics', 7, { topics })).toMatchObject({
    topics: topics.map((_, i) => ({ errorCode: isBroken(i) ? 40 : 36 })),
  })
})

test('a mistake outside the elements fails all of them, and broken records their partition', () => {
  const records = encodeBatch({ records: [{ key: null, value: Uint8Array.of(1) }] })
  const produce = (acks: number, second: Uint8Array) =>
    bodyFor('Produce', 9, {
      acks,
      topicData: [{ name: 'a', partitionData: [records, second].map((own, index) => ({ index, records: own })) }],
    })
  const withCodes = (...codes: number[]) => ({
    responses: [{ partitionResponses: codes.map((errorCode) => ({ errorCode })) }],
  })
  expect(produce(2, records)).toMatchObject(withCodes(21, 21))
  expect(produce(1, records.with(-2, 9))).toMatchObject(withCodes(10, 2))
})

test('a version gets the code that its brokers send', () => {
  expect([0, 1, 2].map((version) => decode('EndTxn', version).name)).toEqual([
    'INVALID_PRODUCER_EPOCH',
    'INVALID_PRODUCER_EPOCH',
    'PRODUCER_FENCED',
  ])
})

test('there is no error without a response, or for a request that does not decode', () => {
  const topicData = [{ name: 'a', partitionData: [{ index: 4, records: null }] }]
  expect([0, 1].map((acks) => bodyFor('Produce', 9, { acks, topicData }))).toEqual(['no-acks', 'no-response'])
  const truncated = exampleFrame(getApi('Heartbeat')!, 'request', 4).subarray(0, -3)
  expect(failRequest(decodeFrame(truncated, { side: 'request' }))).toBe('unreadable')
})
