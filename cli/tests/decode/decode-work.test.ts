/** The work of `wirescope decode` for each row, counted by how often it looks up row positions in the tape of a layout. */
import { expect, it } from 'vitest'
import { decodeRecords, encodeFrame, encodeRecords, utf8Encode, type Layout } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

const TAPE = Object.getPrototypeOf(decodeRecords(new Uint8Array(0)).tape) as Layout['tape']

/** Not with spies, which would store each of millions of calls. */
async function countReads(run: () => Promise<void>): Promise<number> {
  const original = Object.getOwnPropertyDescriptors(TAPE)
  let count = 0
  for (const name of ['subtreeEnd', 'start', 'shape'] as const)
    Object.defineProperty(TAPE, name, {
      value(this: Layout['tape'], row: number) {
        count++
        return Reflect.apply(original[name].value!, this, [row]) as unknown
      },
    })
  await run().finally(() => Object.defineProperties(TAPE, original))
  return count
}

interface Sizes {
  readonly batches: number
  readonly records: number
  readonly attributes?: number
  /** Whether each batch has a wrong checksum. */
  readonly broken?: boolean
}

async function produce({ batches, records, attributes = 0, broken = false }: Sizes): Promise<Uint8Array> {
  const one = Array.from({ length: records }, (_, i) => ({
    offsetDelta: i,
    key: null,
    value: utf8Encode(`value ${i}`),
  }))
  const set = await encodeRecords(Array.from({ length: batches }, () => ({ attributes, records: one })))
  // The checksum is at the 17th byte of each batch.
  if (broken) for (let at = 17; at < set.length; at += set.length / batches) set[at]! ^= 1
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records: set }] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 1, topicData }
  return encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
}

async function workFor(sizes: Sizes, format: string): Promise<number> {
  const input = await produce(sizes)
  const count = await countReads(async () => {
    const { out } = await runWith(['decode', '--format', format], input)
    expect(out).toContain(sizes.broken === true ? 'crc' : `records`)
  })
  return count / (sizes.batches * sizes.records)
}

const FORMATS = ['tree', 'json', 'jsonl', 'hex', 'markdown']

it.each(FORMATS)(
  'takes as much work for a record among many as among few, as %s',
  { tags: 'landing' },
  async (format) => {
    for (const attributes of [0, 1]) {
      const few = await workFor({ batches: 1, records: 100, attributes }, format)
      expect(few).toBeGreaterThan(10)
      expect(await workFor({ batches: 1, records: 600, attributes }, format)).toBeLessThan(few * 1.2)
    }
  },
)

it.each(FORMATS)('writes the text of a large frame in pieces, as %s', { tags: 'landing' }, async (format) => {
  const input = await produce({ batches: 1, records: 3000 })
  const lengths: number[] = []
  const write = (text: string | Uint8Array): Promise<void> => Promise.resolve(void lengths.push(text.length))
  await runWith(['decode', '--format', format], input, { write })
  expect(Math.max(...lengths)).toBeLessThan(lengths.reduce((sum, length) => sum + length, 0) / 4)
})

it.each(FORMATS)('takes as much work for a wrong batch among many as among few, as %s', async (format) => {
  const few = await workFor({ batches: 10, records: 3, broken: true }, format)
  expect(await workFor({ batches: 60, records: 3, broken: true }, format)).toBeLessThan(few * 1.2)
})
