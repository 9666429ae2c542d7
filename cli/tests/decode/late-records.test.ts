/** Records that are later than the maxTimestamp of their batch. */
import { describe, expect, it } from 'vitest'
import { crc32c } from '../../../codec/bytes/crc32c.ts'
import { concat, viewOf } from '../../../codec/bytes/byte-arrays.ts'
import { encodeFrame, encodeRecords, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { BATCH_OFFSETS } from '../../../codec/records/batch-header.ts'
import { CRC_START } from '../../../codec/records/value.ts'
import { runWith } from '../../testing/fake-io.ts'

const BASE = 1_772_443_800_000n

interface BatchOptions {
  readonly deltas: readonly number[]
  readonly max: bigint
  readonly attributes?: number
  readonly base?: bigint
}

async function batchWith({ deltas, max, attributes = 0, base = BASE }: BatchOptions): Promise<Uint8Array> {
  const records = deltas.map((delta) => ({ timestampDelta: BigInt(delta), key: null, value: utf8Encode('wool') }))
  const bytes = await encodeRecords([{ attributes, baseTimestamp: base, records }])
  viewOf(bytes).setBigInt64(BATCH_OFFSETS.maxTimestamp, max)
  viewOf(bytes).setUint32(BATCH_OFFSETS.crc, crc32c(bytes, CRC_START, bytes.length))
  return bytes
}

const inProduce = (...batches: Uint8Array[]): Uint8Array => {
  const partitionData = batches.map((records, index) => ({ index, records }))
  return encodeFrame({
    side: 'request',
    apiKey: 0,
    version: 9,
    body: { acks: 1, topicData: [{ name: 'yarns', partitionData }] },
  })
}

type Remark = Readonly<Record<'code' | 'severity' | 'path' | 'message', string>>

async function remarksOn(bytes: Uint8Array, ...options: string[]): Promise<Remark[]> {
  const { out, status } = await runWith(['decode', '--format', 'json', ...options], hexEncode(bytes))
  expect(status).toBe(0)
  const [frame] = (JSON.parse(out) as { frames: { problems: Remark[] }[] }).frames
  return frame!.problems.filter(({ path }) => path.endsWith('maxTimestamp'))
}

describe.each([
  ['uncompressed', 0],
  ['gzip', 1],
  ['zstd', 4],
])('in %s batches', (_, attributes) => {
  it.each([1, 3, 500])('%i late records get one remark', async (count) => {
    const deltas = Array.from({ length: count }, () => 7_200_005)
    const [remark, ...others] = await remarksOn(inProduce(await batchWith({ deltas, max: BASE + 5n, attributes })))
    expect(others).toEqual([])
    expect(remark).toMatchObject({ code: 'late-records', severity: 'warning' })
    expect(remark!.message).toContain("a record is 2 h later than the batch's maxTimestamp")
  })

  it('the remark counts the batches, and a wrong value comes before one that is not set', async () => {
    const [unset, late] = [-1n, BASE].map((max) => batchWith({ deltas: [0, 4], max, attributes }))
    expect(await remarksOn(inProduce(await unset!))).toMatchObject([{ code: 'no-max-timestamp', severity: 'info' }])
    const remarks = await remarksOn(inProduce(await unset!, await late!, await late!))
    expect(remarks).toMatchObject([
      { code: 'late-records', path: expect.stringContaining('PartitionData[1]') as string },
    ])
    expect(remarks[0]!.message).toContain('This occurs in 2 batches.')
  })

  it('a maxTimestamp of 0 is not set either', async () => {
    const batch = await batchWith({ deltas: [0, 4], max: 0n, attributes })
    expect(await remarksOn(inProduce(batch))).toMatchObject([{ code: 'no-max-timestamp', severity: 'info' }])
  })

  it('responses and segments get it too', async () => {
    const late = await batchWith({ deltas: [0, 4], max: BASE, attributes })
    const body = { responses: [{ topic: 'yarns', partitions: [{ records: late }] }] }
    const response = encodeFrame({ side: 'response', apiKey: 1, version: 11, body })
    expect(await remarksOn(response, '--api', 'Fetch', '--version', '11', '--side', 'response')).toHaveLength(1)
    expect(await remarksOn(concat([late, late]), '--layout', 'recordset')).toHaveLength(1)
  })

  it.each<[string, BatchOptions]>([
    ['log-append time', { deltas: [0, 900], max: BASE + 20n, attributes: 0x08 }],
    ['a delete horizon', { deltas: [0, 900], max: BASE, attributes: 0x40 }],
    ['records out of order', { deltas: [0, 900, -350], max: BASE + 900n }],
    ['a batch whose latest record is compacted away', { deltas: [0, 4], max: BASE + 900n }],
    ['no times', { deltas: [0, 1], base: -1n, max: -1n }],
    ['nanoseconds that agree', { deltas: [0, 130], base: BASE * 1_000_000n + 129n, max: BASE * 1_000_000n + 259n }],
  ])('there is none for %s', async (_name, options) => {
    const batch = await batchWith({ ...options, attributes: attributes | (options.attributes ?? 0) })
    expect(await remarksOn(batch, '--layout', 'recordset')).toEqual([])
  })
})
