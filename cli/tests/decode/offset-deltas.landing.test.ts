/** Records whose offsetDelta values repeat, fall or pass lastOffsetDelta: in an opened frame, and in a summary. */
import { describe, expect, it } from 'vitest'
import { concat } from '../../../codec/bytes/byte-arrays.ts'
import { encodeFrame, encodeRecords, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { Scene } from '../../../codec/testdata/scene.ts'
import { runWith } from '../../testing/fake-io.ts'

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i)

const batchOf = (deltas: readonly number[], attributes: number, lastOffsetDelta = deltas.length - 1) =>
  encodeRecords([
    {
      attributes,
      lastOffsetDelta,
      baseTimestamp: 1_772_443_800_000n,
      records: deltas.map((offsetDelta) => ({ offsetDelta, key: null, value: utf8Encode('wool') })),
    },
  ])

const produced = (records: Uint8Array, names = ['yarns']) => ({
  acks: 1,
  topicData: names.map((name) => ({ name, partitionData: [{ records }] })),
})
const fetched = (records: Uint8Array) => ({ responses: [{ topic: 'yarns', partitions: [{ records }] }] })

async function problemsOf(bytes: Uint8Array, ...options: string[]) {
  const { out } = await runWith(['decode', '--format', 'json', ...options], hexEncode(bytes))
  const { frames } = JSON.parse(out) as { frames: { problems: Record<'code' | 'message', string>[] }[] }
  return frames[0]!.problems.filter(({ code }) => code === 'wrong-offset-deltas')
}

const inProduce = (batch: Uint8Array) =>
  problemsOf(encodeFrame({ side: 'request', apiKey: 0, version: 9, body: produced(batch) }))
const inFetch = (batch: Uint8Array) =>
  problemsOf(
    encodeFrame({ side: 'response', apiKey: 1, version: 11, body: fetched(batch) }),
    ...'--api Fetch --version 11 --side response'.split(' '),
  )
const alone = (batch: Uint8Array) => problemsOf(batch)

function findingsOf(batch: Uint8Array, api: 'Produce' | 'Fetch'): string[] {
  const scene = new Scene()
  if (api === 'Produce') scene.connect().send(0, 'Produce v9', produced(batch))
  else scene.connect().call(0, 'Fetch v11', { topics: [{ topic: 'yarns', partitions: [{}] }] }, fetched(batch))
  return scene.findings().filter((one) => one.endsWith('wrong-offset-deltas'))
}

async function findingsOfSegment(bytes: Uint8Array): Promise<string[]> {
  const { out } = await runWith(['summary', '--format', 'json'], bytes)
  return (JSON.parse(out) as { findings: { code: string }[] }).findings.map(({ code }) => code)
}

describe.each([
  ['uncompressed', 0],
  ['gzip', 1],
  ['zstd', 4],
])('in %s batches', (_, attributes) => {
  it.each([
    [[1], "record 0 has offsetDelta 1, but the batch's lastOffsetDelta is 0"],
    [[-1], 'record 0 has offsetDelta -1, which is negative'],
    [[0, 0, 0], 'record 1 has offsetDelta 0, like the record before it'],
    [[0, 2, 1], 'record 2 has offsetDelta 1, after a record with 2'],
    [upTo(500).with(499, 498), 'record 499 has offsetDelta 498, like the record before it'],
  ])('wrong deltas %# get a warning and a finding', async (deltas, text) => {
    const batch = await batchOf(deltas, attributes)
    const path = expect.stringMatching(/records\[\d+\]\.offsetDelta$/) as string
    for (const decode of [inProduce, inFetch, alone])
      expect(await decode(batch)).toMatchObject([
        { severity: 'warning', path, message: expect.stringContaining(text) as string },
      ])
    for (const api of ['Produce', 'Fetch'] as const)
      expect(findingsOf(batch, api)).toEqual(['warning wrong-offset-deltas'])
    expect(await findingsOfSegment(batch)).toEqual(['wrong-offset-deltas'])
  })

  it.each([1, 3, 500])('%i records that count up, or have gaps after compaction, get none', async (count) => {
    expect(await inProduce(await batchOf(upTo(count), attributes))).toEqual([])
    const compacted = await batchOf(
      upTo(count).map((i) => 2 * i + 1),
      attributes,
      2 * count + 5,
    )
    expect([await inFetch(compacted), await alone(compacted)]).toEqual([[], []])
    expect([findingsOf(compacted, 'Fetch'), await findingsOfSegment(compacted)]).toEqual([[], []])
  })

  it('a wrong lastOffsetDelta in Produce keeps its own rule', async () => {
    const batch = await batchOf([0, 1, 2], attributes, 0)
    expect([await inProduce(batch), findingsOf(batch, 'Produce')]).toEqual([[], []])
    expect(await inFetch(batch)).toHaveLength(1)
  })

  it.each([3, 500])('%i wrong batches get one warning', async (count) => {
    const batch = await batchOf([0, 0], attributes)
    const [problem, ...others] = await inFetch(concat(upTo(count).map(() => batch)))
    expect([problem!.message.includes(`in ${count} batches`), others]).toEqual([true, []])
  })
})

it('finds nothing in a batch that is damaged', async () => {
  const batch = await batchOf([0, 0], 0)
  expect(findingsOf(batch.with(-2, 0), 'Fetch')).toEqual([])
})

it('is one finding for all topics, and explains the error of a compressed batch', async () => {
  const scene = new Scene()
  const names = ['yarns', 'dyes', 'looms']
  const responses = names.map((name) => ({ name, partitionResponses: [{ errorCode: -1 }] }))
  scene.connect().call(0, 'Produce v9', produced(await batchOf([0, 0], 1), names), { responses })
  expect(scene.findings()).toEqual(['error wrong-offset-deltas', 'effect error-response'])
})

it('finds wrong deltas that begin late in a long log', async () => {
  const [sound, wrong] = [await batchOf(upTo(500), 0), await batchOf([0, 0], 0)]
  const batches = upTo(500).map((i) => (i < 450 ? sound : wrong))
  expect(findingsOf(concat(batches), 'Fetch')).toEqual(['warning wrong-offset-deltas'])
})
