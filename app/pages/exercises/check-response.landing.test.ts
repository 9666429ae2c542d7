import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import {
  applyEdit,
  BYTE_FORMS,
  bytesToText,
  decodeAs,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  hexDecode,
  hexEncode,
  judgeLayout,
  utf8Encode,
  valueOf,
  type RecordBatch,
  type Value,
} from '../../../codec/index.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { BATCH_BYTES, int32Hex } from './batch.ts'
import { findResponseMistake, readResponse } from './check-response.ts'
import { sentBytes, STAGES, type Stage } from './stages.ts'

const stageOf = (name: string): Stage => STAGES.find(({ id }) => id === `broker-${name}`)!
const check = (stage: Stage, text: string) => findResponseMistake(stage, readResponse(stage, text).bytes)
/** A frame with the right size and correlation id. */
const frameOf = (stage: Stage, body: string): string =>
  int32Hex(4 + body.replaceAll(' ', '').length / 2) + int32Hex(stage.correlationId) + body.replaceAll(' ', '')

async function checkEdited(name: string, values: Readonly<Record<string, Value>>) {
  const stage = stageOf(name)
  let bytes = stage.solution
  for (const [path, value] of Object.entries(values))
    bytes = await applyEdit(decodeAs(bytes, stage.spec), { op: 'set', path: `body.${path}`, value })
  return findResponseMistake(stage, bytes)
}

function xxd(bytes: Uint8Array): string {
  return hexEncode(bytes)
    .match(/.{1,32}/g)!
    .map((row, i) => {
      const text = Buffer.from(row, 'hex')
        .toString('latin1')
        .replace(/[^ -~]/g, '.')
      return `${int32Hex(i * 16)}: ${row
        .match(/.{1,4}/g)!
        .join(' ')
        .padEnd(39)}  ${text}\n`
    })
    .join('')
}

describe.each(STAGES)('$title', (stage) => {
  const { solution, request } = stage
  const hex = hexEncode(solution)

  it('has a request that a broker accepts, unless its version is the point', () => {
    const layout = decodeFrame(request)
    const isValid = layout.problems.length + judgeLayout(layout).violations.length === 0
    expect(isValid).toBe(stage !== stageOf('unsupported-version'))
  })

  it.each([
    ...BYTE_FORMS.map((form) => [form, bytesToText(solution, form)]),
    ['spaced hex with a comment', `${hexEncode(solution, ' ')} # response`],
    ['decimals', `[${solution.join(' ')}]`],
    ['xxd', xxd(solution)],
    ['xxd below its command', `$ ${bytesToText(request, 'printf')}\n${xxd(solution)}`],
    ['the request and the response', `${hexEncode(sentBytes(stage))}\n${hex}`],
    ['all responses', STAGES.map((one) => hexEncode(one.solution)).join('\n')],
  ])('accepts %s', async (_, text) => {
    expect(await check(stage, text)).toBeUndefined()
  })

  it.each([
    ['', /^Paste/],
    [hexEncode(request), /the request/],
    [hex.slice(8), /size is missing/],
    [int32Hex(solution.length) + hex.slice(8), /counts itself/],
    [`${hex.slice(6, 8)}000000${hex.slice(8)}`, /little-endian/],
    [`00000000${hex.slice(8)}`, /size is not/],
    [`${hex}0a`, /newline/],
    [hex + hex, /size is not/],
    [`${hex.slice(0, 8)}00000007${hex.slice(16)}`, /correlation id is not/],
  ])('refuses wrong framing %#', async (text, cause) => {
    expect((await check(stage, text))?.cause).toMatch(cause)
  })

  if (stage.check === 'frame') return
  it('never accepts a truncated body, and gives no bytes away', async () => {
    for (const length of [0, 2, 6, hex.length - 18]) {
      const mistake = await check(stage, frameOf(stage, hex.slice(16, 16 + length)))
      expect(mistake?.location).toMatch(/^Look at/)
      expect(mistake?.cause).not.toMatch(/Insert|Write|\b[\da-f]{2} [\da-f]{2}\b/)
    }
  })

  it('names no location and no bytes in the cause, whichever byte is wrong', async () => {
    for (let offset = 0; offset < solution.length; offset++)
      for (const byte of sweep([0x00, 0x7f, 0xff])) {
        const { cause = '' } = (await findResponseMistake(stage, solution.with(offset, byte))) ?? {}
        expect(cause, `${byte} at ${offset}`).not.toMatch(/0x|body\.|\b[\da-f]{2} [\da-f]{2}\b/)
      }
  })
})

it('says what it could not read', () => {
  expect(readResponse(STAGES[0]!, 'hello there, broker').problem).toBeTypeOf('string')
  expect(readResponse(STAGES[0]!, '00 00 0g 04 1a 2b 3c 4d').caveat).toMatch(/^Only part/)
})

it.each([
  ['correlation-id', '0023', undefined],
  // As Kafka 4.4.0 responds.
  ['unsupported-version', '0023 00000001 0012 0000 0005', undefined],
  ['unsupported-version', '0023 00000002 0003 0000 000c 0012 0000 0000', undefined],
  ['unsupported-version', '0023', /error code|end before/],
  ['unsupported-version', '0023 00000000', /lacks ApiVersions/],
  ['unsupported-version', '0000 00000001 0012 0000 0004', /not UNSUPPORTED_VERSION/],
  ['unsupported-version', '0023 00000001 0012 0000 0063', /below the refused/],
  ['unsupported-version', '0023 02 0012 0000 0004 00 00000000 00', /must be v0/],
  ['unsupported-version', '0023 00000001 0012 0000 0004 00000000', /must be v0/],
  ['api-versions', '0000 03 004b 0000 0000 00 0012 0003 0004 00 00000064 00', undefined],
  ['api-versions', '00 0000 02 0012 0000 0004 00 00000000 00', /tag buffer in the header/],
  ['api-versions', '0000 02 0012 0000 0003 00 00000000 00', /leaves out v4/],
  ['unsupported-version', '2300 00000001 1200 0000 0400', /little-endian/],
  ['api-versions', '0000 02 1200 0000 0400 00 00000000 00', /little-endian/],
  ['api-versions', '0000 03 0012 0000 0004 00 ffff 0000 0000 00 00000000 00', /cannot be negative/],
  ['api-versions', '0000 02 0012 0004 0000 00 00000000 00', /lowest version/],
  ['api-versions', '0000 03 0012 0000 0004 00 0012 0000 0004 00 00000000 00', /twice/],
])('%s with the body %s', async (name, body, cause) => {
  const mistake = await check(stageOf(name), frameOf(stageOf(name), body))
  expect(mistake?.cause).toEqual(cause && expect.stringMatching(cause))
})

const LED = 'Topics[1].Partitions[0]'
const PRODUCED = 'Responses[0].PartitionResponses[0]'
const FETCHED = 'Responses[0].Partitions[0]'
const EMPTY = 'Responses[0].Partitions[1]'

type Edit = [stage: string, values: Record<string, Value>, cause?: RegExp]

it.each<Edit>([
  ['metadata', { 'Brokers[0].Host': 'kafka', 'Brokers[0].Port': 1, ControllerId: -1 }],
  [
    'metadata',
    {
      ControllerId: 0,
      'Brokers[0].NodeId': 0,
      [`${LED}.LeaderId`]: 0,
      [`${LED}.ReplicaNodes[0]`]: 0,
      [`${LED}.IsrNodes[0]`]: 0,
    },
  ],
  ['metadata', { [`${LED}.ReplicaNodes`]: [], [`${LED}.IsrNodes`]: [] }, /not in ReplicaNodes/],
  ['metadata', { 'Brokers[0].NodeId': 2 }, /not among the brokers/],
  ...['::1', '[fe80::1%eth0]', '10.0.0.7', 'kafka_1.example.'].map((host): Edit => [
    'metadata',
    { 'Brokers[0].Host': host },
  ]),
  ...['', 'localhost:9092', 'PLAINTEXT://kafka', 'kafka\0'].map((host): Edit => [
    'metadata',
    { 'Brokers[0].Host': host },
    /host is a name or an IP/,
  ]),
  ['metadata', { ControllerId: 2 }, /controller/],
  ['metadata', { 'Topics[0].TopicId': '3Rprz7eSSfWZMA2bdIxRZg' }, /no topic id/],
  ['metadata', { [`${LED}.LeaderEpoch`]: -2 }, /epoch/],
  ['metadata', { 'Brokers[0].Port': 0 }, /port/],
  ['metadata', { 'Topics[0].ErrorCode': 0 }, /unknown topic/],
  ['metadata', { 'Topics[1].Name': 'order' }, /“order” is not in the request/],
  ['metadata', { [`${LED}.IsrNodes[0]`]: 2 }, /in sync/],
  ['metadata', { [`${LED}.PartitionIndex`]: 1 }, /from 0/],
  ['describe-topic-partitions', { 'Topics[1].TopicAuthorizedOperations': 3576, [`${LED}.LeaderEpoch`]: 9 }],
  ['describe-topic-partitions', { 'Topics[1].TopicId': 'AAAAAAAAAAAAAAAAAAAAAA' }, /topic id/],
  ['describe-topic-partitions', { 'Topics[0].ErrorCode': 100 }, /unknown topic/],
  ['describe-topic-partitions', { [`${LED}.LeaderId`]: -1 }, /no leader/],
  ['produce', { [`${PRODUCED}.BaseOffset`]: 41n, [`${PRODUCED}.LogAppendTimeMs`]: 1_767_225_600_000n }],
  ['produce', { [`${PRODUCED}.BaseOffset`]: -1n }, /BaseOffset is -1/],
  ['produce', { [`${PRODUCED}.LogAppendTimeMs`]: 0n }, /append time/],
  ['produce', { [`${PRODUCED}.ErrorCode`]: 3 }, /has an error/],
  ['produce', { [`${PRODUCED}.Index`]: 1 }, /Partition 1 is not in the request/],
  ['fetch', { [`${FETCHED}.HighWatermark`]: 5n }],
  ['fetch', { [`${FETCHED}.HighWatermark`]: 0n }, /next offset/],
  ['fetch', { [`${FETCHED}.PreferredReadReplica`]: 0 }, /read replica/],
  ['produce', { [`${PRODUCED}.LogAppendTimeMs`]: 1_767_225_600n }, /milliseconds/],
  ['produce', { [`${PRODUCED}.LogStartOffset`]: -2n }, /negative/],
  ['fetch', { [`${FETCHED}.LastStableOffset`]: -1n, [`${FETCHED}.LogStartOffset`]: -1n }],
  ['fetch', { [`${FETCHED}.LastStableOffset`]: 0n }, /no transaction/],
  ['fetch', { SessionId: 1 }, /session/],
  ['metadata-v4', { [`${LED}.LeaderId`]: 0 }, /among the brokers/],
  ['produce-v3', { [`${PRODUCED}.BaseOffset`]: 0n }, /comes after it/],
  ['fetch-v4', { [`${FETCHED}.HighWatermark`]: 3n, [`${FETCHED}.LastStableOffset`]: 3n }, /ends too early/],
  ['offsets', { [`${FETCHED}.Records.batch[0].baseOffset`]: 1n }],
  ['offsets', { [`${FETCHED}.Records.batch[0].baseOffset`]: 0n }, /offset/],
  ['offsets', { [`${FETCHED}.HighWatermark`]: 0n, [`${FETCHED}.LastStableOffset`]: 0n }, /high watermark/],
  ['offsets', { 'Responses[0].Topic': 'other' }, /topic/],
  ['offsets', { [`${EMPTY}.Records`]: null }, /null/],
  ['offsets', { [`${EMPTY}.Records`]: BATCH_BYTES, [`${EMPTY}.HighWatermark`]: 1n }, /has records/],
  ['offsets', { [`${EMPTY}.HighWatermark`]: 5n }, /empty partition/],
  ['offsets', { [`${EMPTY}.ErrorCode`]: 3 }, /only empty/],
  ['list-offsets', { 'Topics[0].Partitions[1].Timestamp': 0n, 'Topics[0].Partitions[1].Offset': -1n }, /offset/],
  ['list-offsets', { 'Topics[0].Partitions[0].Offset': 0n }, /ends too early/],
  ['list-offsets', { 'Topics[0].Partitions[1].Offset': 5n }, /empty partition/],
  ['init-producer-id', { ProducerId: 0n }],
  ['init-producer-id', { ProducerId: -1n }, /ProducerId is -1/],
  ['init-producer-id', { ProducerEpoch: -1 }, /epoch/],
])('%s after edit %#', async (name, values, cause) => {
  expect((await checkEdited(name, values))?.cause).toEqual(cause && expect.stringMatching(cause))
})

it.each(STAGES.slice(1))('$title fails without any one element of its arrays', async (stage) => {
  const layout = decodeAs(stage.solution, stage.spec)
  const paths = Array.from({ length: layout.rowCount }, (_, row) => layout.path(row))
  for (const path of paths.filter((one) => /\.[A-Z]\w+\[\d+\]$/.test(one))) {
    const mistake = await findResponseMistake(stage, await applyEdit(layout, { op: 'remove', path }))
    expect(mistake?.location, path).toMatch(/^Look at (body\.)?[A-Z].*, at offset/)
  }
})

it('refuses a response to Acks 0, also beside the right response', async () => {
  const stage = stageOf('produce-v3')
  const right = hexEncode(stage.solution)
  const extra = right.replace(int32Hex(stage.correlationId), int32Hex(stage.unanswered!.correlationId))
  for (const text of [extra, extra + right, `${right}\n${extra}`])
    expect((await check(stage, text))?.cause).toMatch(/Acks 0/)
})

function checkBody(stage: Stage, body: Value) {
  const { apiKey, version } = stage.spec
  const header = { correlationId: stage.correlationId }
  return findResponseMistake(stage, encodeFrame({ side: 'response', apiKey: apiKey!, version: version!, header, body }))
}

it('refuses a throttled Fetch response without partitions', async () => {
  expect((await checkBody(stageOf('offsets'), { throttleTimeMs: 5 }))?.cause).toMatch(/needs them/)
})

it('refuses a cursor on the last page', async () => {
  const stage = stageOf('describe-topic-partitions')
  const { body } = valueOf(decodeAs(stage.solution, stage.spec)) as { body: Record<string, Value> }
  expect((await checkBody(stage, { ...body, nextCursor: { topicName: 'orders' } }))?.cause).toMatch(/another page/)
})

const records = [{ key: utf8Encode('k'), value: utf8Encode('hello') }]

it.each<[string, readonly (RecordBatch | Uint8Array)[], RegExp?]>([
  ['a compressed batch', [{ attributes: 1, records }]],
  ['two batches', [BATCH_BYTES, { baseOffset: 1n, records }]],
  ['a truncated last batch', [BATCH_BYTES, BATCH_BYTES.with(7, 1).subarray(0, 40)]],
  ['a batch length that is too large', [BATCH_BYTES.with(11, 70)], /partial batch/],
  ['a stray byte at the end of the log', [BATCH_BYTES, { baseOffset: 1n, records }, Uint8Array.of(1)], /Bytes follow/],
  ['no batch', [], /complete batch/],
  ['two batches at offset 0', [BATCH_BYTES, BATCH_BYTES], /next free offset is 1/],
  ['a batch at offset 1', [{ baseOffset: 1n, records }], /not at the offset/],
  ['another value', [{ records: [{ key: utf8Encode('k'), value: null }] }], /the value/],
  ['a wrong CRC', [BATCH_BYTES.with(17, 0)], /checksum|CRC/],
])('Fetch with %s', async (_, batches, cause) => {
  const partitions = [{ highWatermark: 2n, records: await encodeRecords(batches) }]
  const mistake = await checkBody(stageOf('fetch'), { responses: [{ topic: 'orders', partitions }] })
  expect(mistake?.cause).toEqual(cause && expect.stringMatching(cause))
})

describe('recorded responses of Kafka', () => {
  const recorded = gunzipSync(readFileSync('codec/testdata/frames/capture-kafka.jsonl.gz'))
    .toString()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { side: string; apiKey: number; version: number; hex: string })
  type Body = Record<string, Value>
  function findBody(apiKey: number, version: number): Body {
    const { hex } = recorded.find((one) => one.side === 'response' && one.apiKey === apiKey && one.version === version)!
    return (valueOf(decodeFrame(hexDecode(hex)!, { side: 'response', apiKey, version })) as { body: Body }).body
  }

  it('pass as they are', async () => {
    expect(await checkBody(stageOf('api-versions'), findBody(18, 5))).toBeUndefined()
    expect(await checkBody(stageOf('describe-topic-partitions'), findBody(75, 0))).toBeUndefined()
  })

  it('pass with the topic of the stage', async () => {
    const rename = (topics: Value | undefined, names: Body): Body => ({ ...(topics as Body[])[0], ...names })
    const metadata = findBody(3, 12)
    const topics = [rename(metadata.topics, { name: 'missing' }), rename(findBody(3, 6).topics, { name: 'orders' })]
    expect(await checkBody(stageOf('metadata'), { ...metadata, topics })).toBeUndefined()
    const responses = [rename(findBody(0, 11).responses, { name: 'orders' })]
    expect(await checkBody(stageOf('produce'), { responses })).toBeUndefined()
    const fetch = findBody(1, 11)
    const partitions = [rename((fetch.responses as Body[])[0]!.partitions, { records: BATCH_BYTES })]
    expect(
      await checkBody(stageOf('fetch'), { ...fetch, responses: [{ topic: 'orders', partitions }] }),
    ).toBeUndefined()
  })
})

it('reads every field of a response that has a note on each line and a wrong size', () => {
  const lines = [
    '00 00 00 12 size',
    '00 00 00 07 correlation id',
    '00 00 no error',
    '02 one key',
    '00 12 key',
    '00 00 min',
    '00 04 max',
    '00 tags',
    '00 00 00 00 throttle',
    '00 tags',
  ]
  const { bytes } = readResponse(STAGES[0]!, lines.join('\n'))
  expect(Buffer.from(bytes).toString('hex')).toBe('0000001200000007000002001200000004000000000000')
})
