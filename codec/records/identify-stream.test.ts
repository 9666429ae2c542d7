/** Records that cannot be decompressed: the stream is the only error, and it says what the bytes are instead. */
import { deflateRawSync, deflateSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { concat } from '../bytes/byte-arrays.ts'
import { decodeRecords, encodeRecords, formatProblem, type Problem, utf8Encode } from '../index.ts'
import { batchAround, CODECS } from '../testdata/batch-around.ts'
import { bytesOf } from '../testdata/fixtures.ts'
import type { Codec } from './compression/codecs.ts'
import { compress } from './decompress.ts'
import { openCompressedRecords } from './open-compressed.ts'
import { BATCH_HEADER } from './value.ts'

/** The magic, the descriptor and the length of the only block; after it, the end mark. */
const LZ4_FRAME = { head: 11, tail: 4 }

describe.each([1, 3, 500])('a batch of %i records', async (count) => {
  const records = Array.from({ length: count }, (_, i) => ({
    key: utf8Encode(`spool-${i}`),
    value: utf8Encode(`{"spool":${i},"yarn":"${'wool'.repeat(8)}"}`),
  }))
  const plain = (await encodeRecords([{ records }])).subarray(BATCH_HEADER)
  const block = (await compress('lz4', plain)).subarray(LZ4_FRAME.head, -LZ4_FRAME.tail)
  const rawSnappy = await compress('snappy', plain, { framing: 'raw' })
  const errorsOf = async (codec: Codec, stream: Uint8Array, stated = count): Promise<Problem[]> => {
    const { problems } = await openCompressedRecords(decodeRecords(batchAround(codec, stream, stated)), 1)
    return problems.filter(({ severity }) => severity !== 'info')
  }
  const expectOnly = async (codec: Codec, stream: Uint8Array, words: string): Promise<void> => {
    const errors = await errorsOf(codec, stream)
    expect(errors.map(({ code }) => code).join()).toMatch(/^stream-(?:corrupt|truncated)$/)
    expect(formatProblem(errors[0]!)).toContain(words)
  }

  it.each(CODECS)('says what stands in place of %s', async (codec) => {
    await expectOnly(codec, plain, `the attributes say ${codec}, but the records are not compressed`)
    await expectOnly(codec, deflateSync(plain), 'the header of zlib')
    await expectOnly(codec, block, 'a raw LZ4 block')
    await expectOnly(codec, concat([Uint8Array.of(plain.length, plain.length >> 8, 0, 0), block]), 'a raw LZ4 block')
    await expectOnly(codec, concat([bytesOf('ff060000734e6150705900'), rawSnappy]), "snappy's framing format")
    for (const other of CODECS.filter((one) => one !== codec))
      await expectOnly(codec, await compress(other, plain), `like a stream of ${other}`)
    if (codec !== 'snappy') await expectOnly(codec, rawSnappy, 'like a stream of snappy')
  })

  it.each(CODECS)('names nothing else for a truncated stream of %s, or for raw deflate', async (codec) => {
    const stream = await compress(codec, plain)
    await expectOnly(codec, stream.subarray(0, stream.length >> 1), 'the compressed stream is truncated')
    await expectOnly(codec, deflateRawSync(plain), 'the compressed stream is')
  })

  it('leaves raw snappy alone, whole or truncated', async () => {
    expect(await errorsOf('snappy', rawSnappy)).toEqual([])
    await expectOnly('snappy', rawSnappy.subarray(0, -3), 'the compressed stream is truncated')
  })

  it('still blames the count over a sound stream, and beside a wrong checksum', async () => {
    const stream = await compress('gzip', plain)
    expect(await errorsOf('gzip', stream, count + 1)).toMatchObject([{ code: 'record-count' }])
    stream[stream.length - 5]! ^= 1
    expect(await errorsOf('gzip', stream)).toMatchObject([{ code: 'stream-checksum' }])
    expect(await errorsOf('gzip', stream, count + 1)).toMatchObject([
      { code: 'record-count' },
      { code: 'stream-checksum' },
    ])
  })
})
