import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { DEFINITIONS } from '../../catalog/settings/definitions.ts'
import { TOPIC_DEFINITIONS } from '../../catalog/settings/topic-definitions.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { measureBatch } from '../../records/batch-sizes.ts'
import { judgeLayout } from '../../rules/verdict.ts'
import { judgeFit, listSizeLimits } from './judge-fit.ts'
import { fillProduce, MAX_WIRE_BYTES, measureProduce, type PlannedRecords } from './produce-sizes.ts'
import { SIZE_CLIENTS } from './size-limits.ts'

const PLAIN: PlannedRecords = { key: 0, value: 0, headers: [], count: 1 }
const REQUEST = { version: 13, clientId: 'producer-1', topic: 'orders' }

function judge(id: string, records: Partial<PlannedRecords>, settings: Record<string, number> = {}) {
  const client = SIZE_CLIENTS.find((one) => one.id === id)!
  return judgeFit({ client, records: { ...PLAIN, ...records }, request: REQUEST, settings })
}

describe('the measured sizes', () => {
  function expectAsWritten(records: PlannedRecords, request = REQUEST): void {
    const frame = fillProduce(records, request, 0)
    const { request: around, batch, batchHeader, framing, payload } = measureProduce(records, request)
    expect(4 + around + batch).toBe(frame.length)
    // Three empty tag buffers follow the batch.
    const written = measureBatch(frame.subarray(-3 - batch, -3))
    expect(written).toEqual({ header: batchHeader, compressed: undefined, records: { framing, payload } })
  }

  it('are those that the writers give', () => {
    const size = fc.oneof(fc.nat(140), fc.integer({ min: 8100, max: 8200 }))
    const headers = fc.array(fc.record({ name: fc.nat(70), value: fc.nat(70) }), { maxLength: 70 })
    const records = fc.record({ key: size, value: size, headers, count: fc.integer({ min: 1, max: 70 }) })
    const name = fc.integer({ min: 1, max: 249 }).map((length) => 'a'.repeat(length))
    const request = fc.record({ version: fc.integer({ min: 9, max: 13 }), clientId: name, topic: name })
    return fc.assert(fc.property(records, request, expectAsWritten), { numRuns: 40 })
  })

  it.each([{ count: 8193, value: 55 }, { value: 2 ** 20 - 9 }, { value: 2 ** 20 }, { value: 2 ** 21 }])(
    'follow a varint that grows: %o',
    (records) => expectAsWritten({ ...PLAIN, ...records }),
  )

  it('need no memory for their content', () => {
    expect(measureProduce({ ...PLAIN, value: 2_000_000_000 }, REQUEST).batch).toBe(2_000_000_076)
    expect(judge('java', { count: MAX_WIRE_BYTES }).tightest.maxValue).toBe(-1)
  })
})

describe('the largest value', () => {
  it.each([
    ['java', 'max.request.size', 1_048_489],
    ['librdkafka', 'message.max.bytes', 999_964],
    ['sarama', 'max.message.bytes', 1_048_516],
    ['franz-go', 'ProducerBatchMaxBytes', 999_936],
  ])('of %s is decided by %s', (id, name, maxValue) => {
    expect(judge(id, { value: maxValue })).toMatchObject({ refusing: undefined, tightest: { maxValue, excess: 0 } })
    expect(judge(id, { value: maxValue + 1 }).refusing).toMatchObject({ limit: { name }, excess: 1 })
  })

  it('can be decided by a later limit than the one that refuses', () => {
    const { refusing, tightest } = judge('java', { value: 3_000_000 }, { 'max.request.size': 2_000_000 })
    expect([refusing?.limit.name, tightest.limit.name]).toEqual(['max.request.size', 'max.message.bytes'])
  })

  it('grows by compression only under limits that count compressed bytes', () => {
    const records = { value: 2_000_000, compressedValue: 200_000 }
    expect(judge('java', records).tightest).toMatchObject({ maxValue: 1_048_489, isEstimate: false })
    const { refusing, tightest } = judge('java', records, { 'max.request.size': 20_000_000 })
    expect([refusing, tightest.isEstimate, Math.round(tightest.maxValue / 1000)]).toEqual([undefined, true, 10_485])
  })
})

it('the limits have the defaults of the settings’ definitions', () => {
  for (const client of SIZE_CLIENTS.slice(0, 2))
    for (const { name, owner, default: usual } of listSizeLimits(client)) {
      const definer = owner === 'producer' && client.id === 'librdkafka' ? client.id : owner
      const row = [...DEFINITIONS, ...TOPIC_DEFINITIONS].find((one) => one[0] === definer && one[1] === name)
      expect(row?.[3], name).toBe(String(usual))
    }
})

it.each([
  [1_048_516, []],
  [1_048_517, ['The batch is 1 byte too large.']],
  [1_050_000, ['The batch is 1,486 bytes too large.']],
])('the verdict on a value of %i bytes has the same excess', (value, rules) => {
  const layout = decodeFrame(fillProduce({ ...PLAIN, value }, REQUEST, 0), { side: 'request' })
  expect(judgeLayout(layout).violations.map(({ rule }) => rule)).toEqual(rules)
})
