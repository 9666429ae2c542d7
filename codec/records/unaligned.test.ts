import { describe, expect, it } from 'vitest'
import { decodeFrame, encodeFrame, encodeRecords, getMessage, sampleValue, utf8Encode, type Layout } from '../index.ts'

const PATH = 'body.Topics[0].Partitions[0].UnalignedRecords'

/** A FetchSnapshot response that carries these bytes. */
function chunk(records: Uint8Array): Layout {
  const body = structuredClone(sampleValue(getMessage('FetchSnapshotResponse'), 1, 'smallest')) as {
    topics: { partitions: { unalignedRecords: Uint8Array }[] }[]
  }
  body.topics[0]!.partitions[0]!.unalignedRecords = records
  const frame = encodeFrame({ side: 'response', apiKey: 59, version: 1, body: body })
  return decodeFrame(frame, { side: 'response', apiKey: 59, version: 1 })
}

const batch = (value: string, baseOffset: bigint): Promise<Uint8Array> =>
  encodeRecords([{ baseOffset, records: [{ key: null, value: utf8Encode(value) }] }])

describe('a chunk of a snapshot', () => {
  it('consists of batches if it begins with one', async () => {
    const layout = chunk(await batch('first', 0n))
    expect(layout.problems.filter(({ code }) => code === 'batch-tail')).toEqual([])
    expect(layout.row(`${PATH}.batch[0].records[0].value`)).toBeGreaterThan(0)
  })

  it('shows the rest of a batch, for any chunk boundary, and the batches after it', async () => {
    const [first, second] = [await batch('first', 0n), await batch('second', 7n)]
    for (let boundary = 1; boundary < first.length; boundary++) {
      const layout = chunk(Uint8Array.of(...first.subarray(boundary), ...second))
      const tail = layout.row(`${PATH}.fragment`)
      expect(layout.end(tail) - layout.start(tail), `cut at ${boundary}`).toBe(first.length - boundary)
      expect(layout.value(layout.row(`${PATH}.batch[0].baseOffset`))).toBe(7n)
      expect(layout.problems.filter(({ severity }) => severity === 'error')).toEqual([])
    }
  })

  it('is one rest if it has no complete batch', async () => {
    const first = await batch('only one', 0n)
    const layout = chunk(first.slice(20))
    expect(layout.row(`${PATH}.batch[0]`)).toBe(-1)
    expect(layout.problems.map(({ code }) => code)).toContain('batch-tail')
  })
})
