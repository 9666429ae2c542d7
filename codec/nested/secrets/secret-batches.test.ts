import { describe, expect, it } from 'vitest'
import { utf8Encode } from '../../bytes/utf8.ts'
import { decodeFrame, decodeRecords } from '../../frame/decode.ts'
import { findSecrets, maskSecrets } from '../../layout/secrets.ts'
import { encodeRecords } from '../../records/record-set.ts'
import { findLeak, jsonRecord, plantRecord, RECORD_KINDS, withRecords } from '../../testdata/planted-secrets.ts'

const SECRET = 'QzXgWvJqZxGjQwXz'
const CODECS = [0, 1, 2, 3, 4]
const connector = RECORD_KINDS.connector!(SECRET)

const ORDINARY = [
  jsonRecord('task-17', { properties: { owner: 'ann' } }),
  jsonRecord('task-import-3', { status: 'done' }),
  jsonRecord('connector-7', { type: 'Feature', properties: { name: 'Park' } }),
  jsonRecord('place-1', { properties: { key: 'a' } }),
  jsonRecord('commit-pg', { tasks: 1 }),
  jsonRecord('log', 'db.password is not set'),
  { key: utf8Encode('session-key'), value: utf8Encode('abc') },
  { key: null, value: Uint8Array.of(1, 4, 0, 9, 9, 9, 9) },
].map(({ key, value }, offsetDelta) => ({ key, value, offsetDelta }))

describe.each(CODECS)('with the codec %i', (attributes) => {
  it('ordinary records are not masked, wherever their frame ends', async () => {
    const [frame] = withRecords('Produce', await encodeRecords([{ attributes, records: ORDINARY }])) as [Uint8Array]
    expect(findSecrets(decodeFrame(frame))).toEqual([])
    // Where a record ends before its value has shown what it is, nothing is left to mask but `{"`.
    const masked = [...frame.keys()].flatMap((end) => findSecrets(decodeFrame(frame.subarray(0, end))))
    expect(masked.filter(({ start, end }) => attributes === 0 && end - start > 8)).toEqual([])
  })

  it.each(Object.entries(RECORD_KINDS))('%s is masked, whatever length a batch declares', async (_, create) => {
    const other = await encodeRecords([{ attributes, records: ORDINARY.slice(3, 5) }])
    const { batch } = await plantRecord('Fetch', create(SECRET), attributes, 3)
    const leaks = [[batch], [batch, other], [other, batch]].flatMap((batches, order) => {
      const set = Buffer.concat(batches)
      return [...set.keys()].flatMap((length) => {
        set.writeInt32BE(length, 8)
        const bytes = new Uint8Array(set)
        const at = set.indexOf(batch.subarray(61))
        const masked = maskSecrets(decodeRecords(bytes))
        const isIntact = set.subarray(at, at + batch.length - 61).equals(masked.subarray(at, at + batch.length - 61))
        return isIntact || findLeak(masked, SECRET) ? `order ${order}, length ${length}` : []
      })
    })
    expect(leaks).toEqual([])
  })

  it('ordinary records are not masked for a wrong length', async () => {
    const set = Buffer.from(await encodeRecords([{ attributes, records: ORDINARY.slice(3, 6) }]))
    for (const length of set.keys()) {
      set.writeInt32BE(length, 8)
      expect(findSecrets(decodeRecords(new Uint8Array(set)))).toEqual([])
    }
  })

  it.each([1, 3, 500])('the last of %i records is masked, and the batches around it stay', async (count) => {
    const other = await encodeRecords([{ attributes, records: ORDINARY }])
    const { batch } = await plantRecord('Produce', connector, attributes, count)
    const masked = maskSecrets(decodeRecords(new Uint8Array(Buffer.concat([other, batch, other]))))
    expect([masked.subarray(0, other.length), masked.subarray(-other.length)]).toEqual([other, other])
    const asterisks = masked.subarray(other.length, -other.length).filter((byte, at) => byte !== batch[at]).length
    if (attributes === 0) expect(asterisks).toBe(connector.value.length)
    else expect(new Set(masked.subarray(other.length + 61, -other.length))).toEqual(new Set([0x2a]))
  })
})

it.each([0, 1, 2, 3].flatMap((attributes) => ([0, 1] as const).map((magic) => [magic, attributes] as const)))(
  'masks a message of magic %i with the codec %i',
  async (magic, attributes) => {
    const set = await encodeRecords([{ magic, attributes, records: [{ key: connector.key, value: connector.value }] }])
    expect(findSecrets(decodeRecords(set)).map(({ end }) => end)).toEqual([set.length])
  },
)

describe.each([
  ['the record set', -2],
  ['the first record', 61],
])('whatever the length of %s is', (_, offset) => {
  const withEachLength = ([frame]: readonly Uint8Array[], batch: Uint8Array) => {
    // A short length has one byte.
    const at = Buffer.from(frame!).indexOf(batch) + (offset < 0 && batch.length < 127 ? -1 : offset)
    return Array.from({ length: 256 }, (_, byte) => decodeFrame(frame!.with(at, byte)))
  }

  it.each(Object.entries(RECORD_KINDS))('%s is masked', async (_, create) => {
    for (const count of [1, 3]) {
      const { frames, batch } = await plantRecord('Produce', create(SECRET), 0, count)
      const leaks = withEachLength(frames, batch).flatMap((layout, byte) =>
        findLeak(maskSecrets(layout), SECRET) ? byte : [],
      )
      expect(leaks).toEqual([])
    }
  })

  it('ordinary records are not masked', async () => {
    const batch = await encodeRecords([{ records: ORDINARY.slice(3, 6) }])
    expect(withEachLength(withRecords('Produce', batch), batch).flatMap((layout) => findSecrets(layout))).toEqual([])
  })
})

it('looks for configs only in the batches of partition 0', async () => {
  const { batch } = await plantRecord('Produce', connector, 1, 1)
  const counts = [0, 1].map(
    (partition) => findSecrets(decodeFrame(withRecords('Produce', batch, partition)[0]!)).length,
  )
  expect(counts).toEqual([1, 0])
})

describe.each([1, 2, 3, 4])('in another partition than 0, a batch of the codec %i', (attributes) => {
  const status = (trace: string) => jsonRecord('status-task-pg-0', { state: 'FAILED', trace })
  const countSecrets = async (records: readonly { key: Uint8Array | null; value: Uint8Array }[]) => {
    const numbered = records.map(({ key, value }, offsetDelta) => ({ key, value, offsetDelta }))
    const [frame] = withRecords('Produce', await encodeRecords([{ attributes, records: numbered }]), 3)
    return findSecrets(decodeFrame(frame!)).length
  }

  it.each([1, 3, 500])('is masked if the last of its %i statuses has a password', async (count) => {
    const others = Array.from({ length: count - 1 }, () => jsonRecord('status-topic-a:connector-pg', { topic: {} }))
    expect(await countSecrets([...others, status(`No route to db?password=${SECRET}`)])).toBe(1)
    expect(await countSecrets([...others, status('No route to db')])).toBe(0)
  })

  it("stays if it has an application's records", async () => {
    expect(await countSecrets([jsonRecord('status-task-7', { password: SECRET }), ...ORDINARY])).toBe(0)
  })
})

it('masks only the value of a record behind a megabyte of others', { tags: 'landing' }, async () => {
  const { frames } = await plantRecord('Produce', connector, 0, 40_000)
  const layout = decodeFrame(frames[0]!)
  expect(findSecrets(layout).map(({ start, end }) => end - start)).toEqual([connector.value.length])
  expect(findLeak(maskSecrets(layout).subarray(-200), SECRET)).toBeUndefined()
})
