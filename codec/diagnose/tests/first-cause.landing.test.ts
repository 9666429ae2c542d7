/** What the first cause counts, how sure it is, and how it writes numbers. */
import { describe, expect, it } from 'vitest'
import { concat, sameBytes, spliced, viewOf } from '../../bytes/byte-arrays.ts'
import { crc32 } from '../../bytes/crc32.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { encodeRecords, getApi, judgeFrame, type Layout } from '../../index.ts'
import { BATCH_OFFSETS } from '../../records/batch-header.ts'
import { BATCH_FIELDS } from '../../records/shapes.ts'
import { BATCH_HEADER, CRC_START } from '../../records/value.ts'
import { layOut } from '../../testdata/example-messages.ts'
import { bytesOf } from '../../testdata/fixtures.ts'
import { diagnose } from '../diagnose.ts'
import { listRepairs } from '../diagnosis.ts'
import { int32Bytes, writeInt32 } from '../hypotheses/change-bytes.ts'
import { splitFrames } from '../split/split-frames.ts'
import { formatExplanation } from '../wording/format-diagnosis.ts'

const repeat = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))
const resized = (bytes: Uint8Array): Uint8Array => spliced(bytes, [writeInt32(0, bytes.length - 4)])

const produce = (batches: readonly Uint8Array[]): Uint8Array =>
  layOut(getApi('Produce')!, 'request', 7, {
    acks: 1,
    topicData: [{ name: 'apples', partitionData: batches.map((records, index) => ({ index, records })) }],
  }).bytes

const batchOf = (value: string): Promise<Uint8Array> =>
  encodeRecords([{ baseTimestamp: 1_772_443_800_000n, records: [{ key: null, value: utf8Encode(value) }] }])

/** Each changes a batch of one record, and says where its checksum then is. */
const BATCH_MISTAKES: Record<string, (batch: Uint8Array) => [bytes: Uint8Array, crcAt: number]> = {
  'record-number': (batch) => [batch.with(BATCH_HEADER, batch[BATCH_HEADER]! / 2), BATCH_OFFSETS.crc],
  'record-count': (batch) => [spliced(batch, [writeInt32(BATCH_OFFSETS.recordCount, 2)]), BATCH_OFFSETS.crc],
  'field-missing': (batch) => [
    spliced(batch, [{ start: 8, end: 16, bytes: int32Bytes(batch.length - 16) }]),
    BATCH_OFFSETS.crc - 4,
  ],
}

describe.each(Object.entries(BATCH_MISTAKES))('beside the mistake %s', (code, mistake) => {
  async function explain(count: number, sum: (sent: Uint8Array, right: Uint8Array) => number, value = 'russet apples') {
    const right = await batchOf(value)
    const [sent, at] = mistake(right)
    viewOf(sent).setUint32(at, sum(sent.subarray(at + 4), right.subarray(CRC_START)))
    const broken = produce(repeat(count, () => sent))
    const diagnosis = diagnose(broken)
    const [best] = diagnosis.explanations
    expect(best!.code).toBe(code)
    expect(sameBytes(spliced(broken, best!.fix!.changes), produce(repeat(count, () => right)))).toBe(true)
    return { ...diagnosis, best: best! }
  }
  const over = (sum: typeof crc32, bytes: Uint8Array): number => sum(bytes, 0, bytes.length)

  it.each([1, 3, 500])('the CRC of zlib in %i batches is a second mistake', async (count) => {
    const { best, layout, problems, consequences } = await explain(count, (sent) => over(crc32, sent))
    expect(best.also).toMatchObject([{ code: 'crc', facts: { cause: 'crc-32', places: count } }])
    expect(formatExplanation(best)).toMatch(/2 mistakes\..*CRC-32 of gzip and zlib/)
    const { message } = await judgeFrame(layout.bytes)
    expect(message.match(/CRC-32 of gzip/g)).toHaveLength(1)
    expect(consequences!.map((i) => problems[i]!.code)).not.toContain('crc-mismatch')
  })

  it('so is one that no known mistake gives', async () => {
    expect((await explain(1, () => 0x1234_5678)).best.also).toMatchObject([{ facts: { cause: 'changed-after' } }])
  })

  it.each([1, 3, 500])('the CRC of the bytes as sent, or of the right ones, is none in %i batches', async (count) => {
    expect((await explain(count, (sent) => over(crc32c, sent))).best.also).toBeUndefined()
    expect((await explain(count, (_, right) => over(crc32c, right))).best.also).toBeUndefined()
  })

  it('a masked batch has no known CRC', async () => {
    expect((await explain(1, () => 0x1234_5678, 'password=********')).best.also).toBeUndefined()
  })
})

it.each([
  [crc32c, undefined],
  [crc32, [{ code: 'crc' }]],
])('judges the CRC of a little-endian batch in its own byte order', async (sum, also) => {
  const batch = await batchOf('russet apples')
  for (const { start, end } of BATCH_FIELDS) batch.subarray(start, end).reverse()
  viewOf(batch).setUint32(BATCH_OFFSETS.crc, sum(batch, CRC_START, batch.length), true)
  const [best] = diagnose(produce([batch])).explanations
  expect([best!.code, best!.also?.map(({ code }) => ({ code }))]).toEqual(['little-endian-everywhere', also])
})

it('marks the numbers that it writes in hex', async () => {
  const [sent] = BATCH_MISTAKES['record-number']!(await batchOf('russet apples'))
  expect(formatExplanation(diagnose(produce([sent])).explanations[0]!)).toMatch(/is 19, written .* Write 0x26 at/)
  const narrow = bytesOf('00000015000c000000000001000163000267310005' + '00026d31')
  expect(formatExplanation(diagnose(narrow).explanations[0]!)).toContain('as 00 00 00 05 (hex)')
})

it('lists no change that changes nothing', async () => {
  const right = await batchOf('russet apples')
  // The header has a byte too many, and the record lacks its header count.
  const short = spliced(right.subarray(0, -1).with(BATCH_HEADER, right[BATCH_HEADER]! - 2), [
    writeInt32(8, right.length - 13),
  ])
  const sound = produce([short])
  const at = 14 + Math.max(0, viewOf(sound).getInt16(12))
  const broken = resized(spliced(sound, [{ start: at, end: at, bytes: Uint8Array.of(0) }]))
  const { fix } = diagnose(broken, { format: 'size+header+body', side: 'request' }).explanations[0]!
  expect(spliced(broken, fix!.changes)).toEqual(produce([right]))
  expect(fix!.changes.filter(({ start, end, bytes }) => sameBytes(broken.subarray(start, end), bytes))).toEqual([])
})

describe('a Metadata v5 response to a v8 request', () => {
  const nodes = [0, 1, 2]
  const response = (partitions: number): Layout =>
    layOut(getApi('Metadata')!, 'response', 5, {
      topics: repeat(partitions / 10, (i) => ({
        name: `apples-${i}`,
        partitions: repeat(10, (partitionIndex) => ({ partitionIndex, replicaNodes: nodes, isrNodes: nodes })),
      })),
    })

  it.each([100, 10_000])('gets no sure cause but the right one with %i partitions', (count) => {
    const requestLayout = layOut(getApi('Metadata')!, 'request', 8, {})
    const spec = { format: 'size+header+body', side: 'response', apiKey: 3, version: 8 } as const
    const { explanations } = diagnose(response(count).bytes, { ...spec, requestLayout })
    expect(explanations.length).toBeGreaterThan(0)
    expect(explanations.filter(({ version, doubt }) => !doubt && version !== 5 && version !== 6)).toEqual([])
  })

  it('keeps a sure cause for a size, however large it is', () => {
    const { bytes } = response(10_000)
    const spec = { format: 'size+header+body', side: 'response', apiKey: 3, version: 5 } as const
    const [best] = diagnose(spliced(bytes, [writeInt32(0, bytes.length)]), spec).explanations
    expect([best!.code, best!.doubt]).toEqual(['size-counts-itself', undefined])
  })
})

it.each([1, 3, 500])('removes a second tag buffer from %i topics and their partitions', (count) => {
  const partitions = repeat(3, (partitionIndex) => ({ partitionIndex, offset: 7310n }))
  const right = layOut(getApi('DeleteRecords')!, 'request', 2, {
    topics: repeat(count, (i) => ({ name: `apples-${i}`, partitions })),
    timeoutMs: 15_000,
  })
  const ends = repeat(right.rowCount, (row) => row).filter((row) => right.shape(row).role === 'element')
  const zeros = ends.map((row) => ({ start: right.end(row), end: right.end(row), bytes: Uint8Array.of(0) }))
  const broken = resized(spliced(right.bytes, zeros))
  const [best] = diagnose(broken).explanations
  expect(best).toMatchObject({ code: 'tags-surplus', facts: { places: 4 * count } })
  expect(spliced(broken, best!.fix!.changes)).toEqual(right.bytes)
})

it.each([1, 3, 500])('takes the correlation id of a broken response with %i topics for no size', (count) => {
  const topics = repeat(count, (i) => ({ name: `apples-${i}` }))
  const [request, response] = (['request', 'response'] as const).map(
    (side) => layOut(getApi('CreateTopics')!, side, 3, { topics }).bytes,
  )
  const broken = concat([response!.subarray(4, 8), Uint8Array.of(0), response!.subarray(8)])
  const ends = (...parts: Uint8Array[]): number[] => splitFrames(concat(parts)).map(({ end }) => end - request!.length)
  expect(ends(request!, broken)).toEqual([0, broken.length])
  // The response to an earlier request has 9 bytes, and 9 is this request's id.
  expect(ends(request!, bytesOf('00000009000000080000000000'), response!)).toEqual([0, 13, 13 + response!.length])
})

describe.each([0, 1, 3, 500])('error 35 with %i APIs', (count) => {
  const refusal = (version: number, errorCode = 35): Uint8Array =>
    layOut(getApi('ApiVersions')!, 'response', version, {
      errorCode,
      apiKeys: repeat(count, (i) => ({ apiKey: i % 60, minVersion: 0, maxVersion: 4 })),
    }).bytes
  const explain = (bytes: Uint8Array, version: number, format: 'size+header+body' | 'body' = 'size+header+body') =>
    diagnose(bytes, { format, side: 'response', apiKey: 18, version })

  it.each([1, 2, 3, 4])('in the layout of v%i gets a warning whose fix writes v0', (version) => {
    for (const [format, start] of [
      ['size+header+body', 0],
      ['body', 8],
    ] as const) {
      const bytes = refusal(version).subarray(start)
      const { severity, rootCause, explanations } = explain(bytes, version, format)
      expect([severity, rootCause?.code, explanations[0]!.doubt]).toEqual(['warning', 'error-35-layout', undefined])
      const [{ fix, spec }] = listRepairs(explanations[0]!) as [ReturnType<typeof listRepairs>[0]]
      expect([spliced(bytes, fix.changes), spec.version]).toEqual([refusal(0).subarray(start), 0])
    }
  })

  it('gets the same from judgeFrame with its request, and the usual refusal gets none', async () => {
    const { bytes: request } = layOut(getApi('ApiVersions')!, 'request', 3, {})
    const { status, fix } = await judgeFrame(refusal(3), {}, request)
    expect([status, spliced(refusal(3), fix!.changes)]).toEqual(['valid', refusal(0)])
    expect((await judgeFrame(refusal(0), {}, request)).message).toMatch(/^Well-formed/)
  })

  it('gets none in v0, and nor does another error', () => {
    for (const { explanations, severity } of [explain(refusal(0), 0), explain(refusal(3, 42), 3)])
      expect([explanations, severity]).toEqual([[], 'none'])
    expect(explain(refusal(0), 3).explanations.map(({ code }) => code)).not.toContain('error-35-layout')
  })
})

it.each([
  ['00000000', 0],
  ['ffffffff', 0],
  ['0000000400610062', 1],
  ['000000042a2a2a2a', 0],
])('calls AuthBytes %s a secret only if it has bytes that are not masked', (field, count) => {
  const { remarks } = diagnose(resized(bytesOf(`000000000024000100000009000163${field}`)))
  expect(remarks.filter(({ code }) => code === 'secret')).toHaveLength(count)
})
