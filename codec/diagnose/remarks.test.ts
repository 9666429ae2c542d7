/** Bytes that decode, but that brokers refuse. */
import { describe, expect, it } from 'vitest'
import { decodeFrame, encodeFrame, encodeRecords, utf8Encode } from '../index.ts'
import { formatRemark, remarksOn } from './remarks.ts'

/** Where a batch has its last offset delta. */
const LAST_DELTA = 23

const remarks = (apiKey: number, version: number, body: Parameters<typeof encodeFrame>[0]['body']) =>
  remarksOn(decodeFrame(encodeFrame({ side: 'request', apiKey, version, body }), { side: 'request' }))

describe('the name of the software in ApiVersions', () => {
  const named = (clientSoftwareName: string, clientSoftwareVersion = '1.0') =>
    remarks(18, 3, { clientSoftwareName, clientSoftwareVersion })

  it.each(['apache-kafka-java', 'a', 'librdkafka', 'v2.1-rc.1'])('can be %j', (name) => {
    expect(named(name)).toEqual([])
  })

  it.each(['', 'my client', '-a', 'a.', 'a_b', 'a\n', 'ä'])('is refused if it is %j', (name) => {
    expect(named(name)).toMatchObject([{ code: 'software-name', path: 'body.ClientSoftwareName' }])
    expect(named('a', name)).toMatchObject([{ code: 'software-name', path: 'body.ClientSoftwareVersion' }])
  })
})

describe('the limits of Kafka 4.4', () => {
  const groups = (count: number) => remarks(16, 5, { statesFilter: new Array<string>(count).fill(''), typesFilter: [] })
  const tags = (count: number) =>
    remarks(16, 5, {
      statesFilter: new Array<string>(30_000).fill(''),
      typesFilter: [],
      _unknownTaggedFields: Array.from({ length: count }, (_, tag) => ({ tag, data: new Uint8Array(0) })),
    })

  it('are named where an array or the tagged fields exceed them, wherever that is', { tags: 'slow' }, () => {
    expect(groups(1_000_000)).toEqual([])
    const [array] = groups(1_000_001)
    expect(array).toMatchObject({ code: 'many-elements', severity: 'warning', path: 'body.StatesFilter.length' })
    expect(formatRemark(array!)).toContain('1,000,000')
    expect(tags(10_000)).toEqual([])
    expect(tags(10_001)).toMatchObject([{ code: 'many-tags', severity: 'warning', path: 'body._tags' }])
  })
})

it('names a batch of a producer whose last offset delta does not agree with its records', async () => {
  const records = await encodeRecords([
    {
      records: [
        { key: null, value: utf8Encode('a') },
        { key: null, value: utf8Encode('b') },
      ],
    },
  ])
  const send = (set: Uint8Array) =>
    remarks(0, 9, { acks: 1, timeoutMs: 1, topicData: [{ name: 't', partitionData: [{ index: 0, records: set }] }] })
  expect(send(records)).toEqual([])
  const wrong = records.slice()
  wrong[LAST_DELTA + 3] = 0
  expect(send(wrong)).toMatchObject([
    { code: 'offset-range', path: expect.stringMatching(/lastOffsetDelta$/) as string },
  ])
})

describe('error 35 of ApiVersions', () => {
  it.each([0, 1, 2, 3, 4])('needs a body of v0, and this one is of v%i', (version) => {
    const bytes = encodeFrame({ side: 'response', apiKey: 18, version, body: { errorCode: 35, apiKeys: [] } })
    const found = remarksOn(decodeFrame(bytes, { side: 'response', apiKey: 18, version }))
    expect(found).toMatchObject([{ code: version === 0 ? 'refused' : 'refused-as-asked', path: 'body.ErrorCode' }])
  })
})
