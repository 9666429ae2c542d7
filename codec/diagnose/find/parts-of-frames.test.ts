/** Bytes that lack the end of their frame, its start, or both. */
import { describe, expect, it } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import {
  diagnoseFound,
  encodeRecords,
  exampleFrame,
  findFrames,
  findStop,
  type FoundFrame,
  getApi,
  hexEncode,
  type Side,
  utf8Encode,
} from '../../index.ts'

async function framesOf(input: string): Promise<FoundFrame[]> {
  return Array.fromAsync((await findFrames(input)).frames)
}

const example = (name: string, side: Side, version: number) => exampleFrame(getApi(name)!, side, version)
/** As Elixir prints a long binary. */
const firstBytes = (bytes: Uint8Array, count = 50): string =>
  `no match: <<${bytes.subarray(0, count).join(', ')}, ...>>`

describe('the first bytes', () => {
  it.each([
    ['Metadata', 1, 'header+body', 4],
    ['Metadata', 12, 'header+body', 4],
    ['Fetch', 4, 'header+body', 4],
    ['JoinGroup', 2, 'header+body', 4],
    ['Metadata', 1, 'body', 8],
    ['Metadata', 12, 'size+header+body', 0],
  ] as const)(
    'of a %s v%i response as %s are a guess at that',
    { tags: 'landing' },
    async (name, version, format, skipped) => {
      const frames = await framesOf(firstBytes(example(name, 'response', version).subarray(skipped), 70))
      expect(frames).toMatchObject([{ spec: { format, side: 'response', apiKey: getApi(name)!.apiKey }, sure: false }])
    },
  )

  it('can end inside the first string', async () => {
    const start = Uint8Array.of(0, 0, 3, 9, 0, 0, 0, 2, 0, 0, 3, 234, 0, 60, ...utf8Encode('broker-1.'.repeat(4)))
    expect(await framesOf(firstBytes(start))).toMatchObject([{ spec: { format: 'header+body', apiKey: 3 } }])
  })

  it.each([
    ['Produce', 3],
    ['Produce', 9],
    ['Fetch', 11],
  ])('of a %s v%i request stay a request', async (name, version) => {
    const frames = await framesOf(firstBytes(example(name, 'request', version)))
    expect(frames).toMatchObject([{ spec: { side: 'request', apiKey: getApi(name)!.apiKey, version } }])
  })

  it('of a value with a schema id stay a value', async () => {
    const value = Uint8Array.of(
      0,
      0,
      0,
      0,
      21,
      12,
      ...utf8Encode('pier-7'),
      2,
      100,
      ...utf8Encode('high tide '.repeat(5)),
    )
    expect(await framesOf(firstBytes(value))).toMatchObject([{ spec: { format: 'reading:record-value' } }])
  })

  it('of a message are not taken for a password', async () => {
    const head = [0, 0, 0, 0, 0, 0, 0, 9, 0, 0, 0, 114, 1, 2, 3, 4, 0, 0, 255, 255, 255, 255, 0, 0, 0, 100]
    const frames = await framesOf(
      firstBytes(Uint8Array.of(...head, 0x82, 0, 0xa1, 0x61, 0xda, 0, ...utf8Encode('$pier-7'))),
    )
    expect(frames).toMatchObject([{ spec: { format: 'recordset' }, hasSecrets: false }])
  })
})

describe('a batch among other bytes', () => {
  const FORMAT = 'reading:batches-within'

  it.each([3, 9])('is found in a Produce v%i request without its first fields', async (version) => {
    const frames = await framesOf(hexEncode(example('Produce', 'request', version).subarray(24)))
    expect(frames).toMatchObject([{ spec: { format: FORMAT } }])
    const { layout, rootCause } = diagnoseFound(frames[0]!)
    const rows = Array.from({ length: layout.rowCount }, (_, row) => layout.tape.shape(row).role)
    expect(rows.filter((role) => role === 'batch')).toHaveLength(1)
    expect(layout.problems.map(({ severity }) => severity)).toEqual(version === 3 ? ['info'] : ['info', 'info'])
    expect(findStop(layout)).toBe(-1)
    expect(rootCause).toBeUndefined()
  })

  it('has its secrets marked, as it would alone', async () => {
    const key = utf8Encode('connector-shop')
    const value = utf8Encode('{"properties":{"connection.password":"hunter2"}}')
    const batch = await encodeRecords([{ records: [{ key, value }] }])
    expect(await framesOf(hexEncode(batch))).toMatchObject([{ hasSecrets: true }])
    const among = concat([Uint8Array.of(0x91, 0x92, 0x93), batch])
    expect(await framesOf(hexEncode(among))).toMatchObject([{ spec: { format: FORMAT }, hasSecrets: true }])
  })
})
