import { describe, expect, it } from 'vitest'
import {
  assessFrame,
  diagnose,
  encodeFrame,
  encodeRecords,
  decodeFrame,
  valueOf,
  judgeFrame,
  reportProblems,
  utf8Encode,
} from '../index.ts'

const REQUEST = { format: 'size+header+body', side: 'request' } as const
/** Where a batch has its last offset delta. */
const LAST_DELTA = 23

const problemsOf = (apiKey: number, version: number, body: Parameters<typeof encodeFrame>[0]['body']) =>
  reportProblems(assessFrame(diagnose(encodeFrame({ side: 'request', apiKey, version, body }), REQUEST)))

describe('the name of the software in ApiVersions', () => {
  const named = (clientSoftwareName: string, clientSoftwareVersion = '1.0') =>
    problemsOf(18, 3, { clientSoftwareName, clientSoftwareVersion })

  it.each(['apache-kafka-java', 'a', 'librdkafka', 'v2.1-rc.1'])('can be %j', (name) => {
    expect(named(name)).toEqual([])
  })

  it.each(['', 'my client', '-a', 'a.', 'a_b', 'a\n', 'ä'])('is refused if it is %j', (name) => {
    expect(named(name)).toMatchObject([{ code: 'software-name', path: 'body.ClientSoftwareName' }])
    expect(named('a', name)).toMatchObject([{ code: 'software-name', path: 'body.ClientSoftwareVersion' }])
  })
})

describe('the limits of Kafka 4.4', () => {
  const groups = (count: number) =>
    problemsOf(16, 5, { statesFilter: new Array<string>(count).fill(''), typesFilter: [] })
  const tags = (count: number) =>
    problemsOf(16, 5, {
      statesFilter: new Array<string>(30_000).fill(''),
      typesFilter: [],
      _unknownTaggedFields: Array.from({ length: count }, (_, tag) => ({ tag, data: new Uint8Array(0) })),
    })

  it('are named where an array or the tagged fields exceed them, wherever that is', { tags: 'landing' }, () => {
    expect(groups(1_000_000)).toEqual([])
    const [array] = groups(1_000_001)
    expect(array).toMatchObject({ code: 'many-elements', severity: 'warning', path: 'body.StatesFilter.length' })
    expect(array!.message).toContain('1,000,000')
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
    problemsOf(0, 9, { acks: 1, timeoutMs: 1, topicData: [{ name: 't', partitionData: [{ index: 0, records: set }] }] })
  expect(send(records)).toEqual([])
  const wrong = records.slice()
  wrong[LAST_DELTA + 3] = 0
  expect(send(wrong)).toMatchObject([
    { code: 'crc-mismatch' },
    { code: 'offset-range', path: expect.stringMatching(/lastOffsetDelta$/) as string },
  ])
})

describe('judgeFrame', () => {
  it('offers the body of another version in the version that the header states', async () => {
    const body = { groupId: 'shop', generationId: 4, memberId: 'till-1' }
    const bytes = encodeFrame({ side: 'request', apiKey: 12, version: 2, body })
    bytes[7] = 3
    const { status, rewrite } = await judgeFrame(bytes, REQUEST)
    expect([status, rewrite?.version]).toEqual(['malformed', 3])
    expect(valueOf(decodeFrame(rewrite!.bytes, { side: 'request' }))).toMatchObject({
      body: { ...body, groupInstanceId: null },
    })
  })

  it.each([0, 1])('warns of a record that is later than maxTimestamp, with the compression %i', async (attributes) => {
    const batch = { attributes, baseTimestamp: 1000n, maxTimestamp: 1000n }
    const records = await encodeRecords([{ ...batch, records: [{ key: null, value: null, timestampDelta: 5000n }] }])
    const body = { acks: 1, timeoutMs: 1, topicData: [{ name: 't', partitionData: [{ index: 0, records }] }] }
    const { status, problems, message } = await judgeFrame(
      encodeFrame({ side: 'request', apiKey: 0, version: 9, body }),
    )
    expect([status, problems.map(({ code }) => code)]).toEqual(['valid', ['late-records']])
    expect(message).toContain('maxTimestamp')
  })

  it('judges a response against its request', async () => {
    const frame = { apiKey: 12, version: 4 } as const
    const request = encodeFrame({ ...frame, side: 'request', header: { correlationId: 7 }, body: { groupId: 'shop' } })
    const respond = (correlationId: number) =>
      encodeFrame({ ...frame, side: 'response', header: { correlationId }, body: {} })
    expect((await judgeFrame(respond(7), {}, request)).problems).toEqual([])
    expect((await judgeFrame(respond(8), {}, request)).problems).toMatchObject([
      { code: 'correlation-id', severity: 'warning', request: { path: 'header.correlationId' } },
    ])
  })
})
