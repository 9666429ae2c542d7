/** A sound response without its size is read as one whatever its correlation id, and a frame with a size keeps it. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { hexDecode, hexEncode } from '../../bytes/hex.ts'
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { hasSize } from '../../frame/frame-spec.ts'
import { anyOf, RECORDED, type RecordedFrame, withInt32 } from '../../testdata/paste/recorded.ts'
import { sweep } from '../../testdata/levels.ts'
import { type IdentifiedFrame, identifyFrames } from '../identify/identify.ts'
import type { Chosen } from '../possible-specs.ts'

const SIZED = 'size+header+body'
const UNSIZED = 'header+body'

const read = (chunks: readonly (string | Uint8Array)[], chosen?: Chosen): IdentifiedFrame[] =>
  identifyFrames(
    chunks.map((one) => ({ bytes: typeof one === 'string' ? hexDecode(one.replaceAll(' ', ''))! : one })),
    chosen,
  )

/** The body of a ListOffsets response v1. In v2, a throttle time comes before it. */
const TOPICS = '00000001 0006 6c6f61766573 00000001 00000001 0000 ffffffffffffffff 000000000000032c'
const RESPONSES = RECORDED.filter(({ request }) => request !== undefined)

/** Below, near and above the length, but neither the right size nor one that counts itself. */
function idsFor({ bytes }: RecordedFrame): number[] {
  const length = bytes.length - 4
  const near = [-8, -5, -1, 9].map((distance) => length + distance)
  const ids = [14, length >> 1, ...near, 123, 456]
  return ids.filter((id) => id > 0 && id !== length - 4 && id !== length)
}

describe('a sound response without its size', () => {
  const anyResponse = anyOf(RESPONSES.flatMap((frame) => idsFor(frame).map((id) => ({ frame, id }))))
  const withoutSize = ({ bytes }: RecordedFrame, id: number): Uint8Array => withInt32(bytes, 4, id).subarray(4)

  it.each<[string, (frame: RecordedFrame) => Chosen]>([
    ['alone', () => ({})],
    ['with its API chosen', ({ apiKey }) => ({ apiKey })],
    ['with its version chosen', ({ apiKey, version, side }) => ({ apiKey, version, side })],
  ])('is one clean message with any correlation id, %s', async (_, choose) => {
    const property = fc.property(anyResponse, ({ frame, id }) => {
      // Without its API, this one is ambiguous. The next test has it.
      fc.pre(choose(frame).apiKey !== undefined || getApi(frame.apiKey)!.name !== 'DescribeDelegationToken')
      const bytes = withoutSize(frame, id)
      const found = read([bytes], choose(frame)).map((one) => [hasSize(one), one.candidates[0]?.clean])
      expect(found, hexEncode(bytes)).toEqual([[false, true]])
    })
    await fc.assert(property, { numRuns: sweep(120) })
  })

  it('is the first alternative to a guess if it has only an error code, which reads as a usual correlation id', () => {
    const [found] = read(['0000000e 00 0040 01 00000000 00'])
    const spec = { format: UNSIZED, apiKey: getApi('DescribeDelegationToken')!.apiKey }
    expect([found!.sure, found!.candidates[1]]).toMatchObject([false, { clean: true, spec }])
  })

  it('belongs to its request with any correlation id', async () => {
    const property = fc.property(anyResponse, ({ frame, id }) => {
      const [, ...found] = read([withInt32(frame.request!, 8, id), withoutSize(frame, id)])
      expect(found).toMatchObject([{ format: UNSIZED, apiKey: frame.apiKey, version: frame.version, partner: 0 }])
    })
    await fc.assert(property, { numRuns: sweep(120) })
  })

  it.each<[string, string, number, Chosen?]>([
    ['a truncated frame', '00000096 0000 00000002 000e 6f76656e2d322e6578616d706c65 00002384', API.FindCoordinator],
    [
      'a Fetch response with two bytes of a batch',
      '0000007b00000000000000010002613100000004000000000000000000000000ffff000000000001ffffffffffffffffffff000000000002ffffffffffffffffffff000000000003ffffffffffffffffffff00000000',
      API.OffsetFetch,
    ],
    ['a request of a newer Produce', '0000000f 00000001 0003 6b6339 00000001 00000000 0000', API.OffsetCommit],
    [
      'a short frame before other bytes',
      '0000000a 0000 0000000e 0000 00000000 00000004 74657374',
      API.SyncGroup,
      { apiKey: API.SyncGroup, version: 0 },
    ],
  ])('is not taken for %s', (_, hex, apiKey, chosen) => {
    expect(read([hex], chosen)).toMatchObject([{ format: UNSIZED, side: 'response', apiKey }])
  })

  it('is not taken for the token that follows SaslHandshake v0', () => {
    const request = '00000012 0011 0000 000001c8 0001 61 0005 504c41494e'
    expect(read([request, '000001c8 0000 00000001 0005 504c41494e'])[1]).toMatchObject({ format: UNSIZED, partner: 0 })
  })
})

describe.each([{}, { apiKey: API.ListOffsets }])('where both readings are likely, with %j chosen', (chosen) => {
  it.each([
    ['a sound response beats a wrong size', '0000012c 00000000', UNSIZED, SIZED],
    ['a size that counts itself stays', '0000002e 00000000', SIZED, UNSIZED],
    ['a little-endian size stays', '2a000000 00000000', SIZED, UNSIZED],
    ['a correlation id is no throttle time', '0000002b 00000007', SIZED, UNSIZED],
  ])('%s, and the other is the first alternative', (_, start, format, other) => {
    const [found] = read([start + TOPICS], chosen)
    expect(found).toMatchObject({ format, apiKey: API.ListOffsets, sure: false })
    expect(found!.candidates[1]!.spec).toMatchObject({ format: other, apiKey: API.ListOffsets })
  })
})

describe('a frame keeps its size', () => {
  const AMBIGUOUS = `0000012c 00000000 ${TOPICS}`

  it.each<[string, string[], Chosen?]>([
    ['that is right', [`0000002a 00000000 ${TOPICS}`]],
    ['the user chose that layout', [AMBIGUOUS], { format: SIZED }],
    ['the user chose that version', [AMBIGUOUS], { apiKey: API.ListOffsets, version: 1 }],
    ['its request says so', ['00000013 0002 0001 00000000 0001 61 ffffffff 00000000', AMBIGUOUS]],
  ])('if %s', (_, chunks, chosen) => {
    expect(read(chunks, chosen).at(-1)).toMatchObject({ format: SIZED, apiKey: API.ListOffsets, version: 1 })
  })

  it.each([-1, 1, 30])('if that is off by %d, and nothing fits without it', (error) => {
    const frame = hexDecode('0000001600000000000000000002000300000009001200000004')!
    const found = read([withInt32(frame, 0, frame.length - 4 + error)])
    expect(found).toMatchObject([{ format: SIZED, apiKey: API.ApiVersions }])
  })

  it('wherever it is truncated', () => {
    const frame = hexDecode(`0000002a 00000007 ${TOPICS}`.replaceAll(' ', ''))!
    for (let end = 9; end < frame.length; end++)
      expect(read([frame.subarray(0, end)]), `at ${end}`).toMatchObject([{ format: SIZED }])
  })
})
