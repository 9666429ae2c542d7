/** A directory of many partitions: what a search reads, and what it reports meanwhile. */
import { afterEach, expect, it, vi } from 'vitest'
import { encodeRecords } from '../../../../codec/index.ts'
import { ConversationReader } from '../conversation-reader.ts'
import type { RecordsState } from '../record-list.ts'
import type { ConversationState } from '../types.ts'

const ZERO = '0'.repeat(20)
const PARTITIONS = 20
/** One entry, at the position 73. */
const INDEX = new Uint8Array(80_000).fill(1, 3, 4).fill(73, 7, 8)

afterEach(() => vi.restoreAllMocks())

async function openDirectory(valueBytes = 20_000) {
  const segment = await encodeRecords([{ baseOffset: 2n, records: [{ key: null, value: new Uint8Array(valueBytes) }] }])
  const files = Array.from({ length: PARTITIONS }, (_, i) => [
    new File([new Uint8Array(segment)], `data/paid-${i}/${ZERO}.log`),
    new File([INDEX], `data/paid-${i}/${ZERO}.index`),
  ]).flat()
  const seen = {} as { state: ConversationState; records: RecordsState }
  const statuses: string[] = []
  const reader = new ConversationReader((reply) => {
    Object.assign(seen, reply)
    if ('records' in reply && reply.records) statuses.push(reply.records.status)
  })
  reader.setView(0, 0)
  reader.records.watch(true)
  await reader.open(files, '')
  await expect.poll(() => seen.records.status).toBe('done')
  const spies = files.map((file) => ({ name: file.name, slice: vi.spyOn(file, 'slice') }))
  /** The length of each read. */
  const readsOf = (ending: string) =>
    spies.flatMap(({ name, slice }) => (name.endsWith(ending) ? slice.mock.calls.map(([from, to]) => to! - from!) : []))
  async function search(...filters: string[]) {
    statuses.length = 0
    for (const filter of filters) reader.filter(filter)
    await expect.poll(() => [seen.state.isFiltering, statuses.at(-1)]).toEqual([false, 'done'])
  }
  return { seen, statuses, search, readsOf }
}

it('searches records without reading an index, and names the folder and the matching partitions', async () => {
  const { seen, search, readsOf } = await openDirectory()
  await search('partition:7 offset:2')
  expect([seen.records.count, readsOf('.index')]).toEqual([1, []])
  expect([seen.state.name, ...seen.state.log!.matching]).toEqual(['data', 'paid-7'])
})

it('searches the entries of an index, but not its zeros', async () => {
  const { seen, search, readsOf } = await openDirectory()
  await search('contains:I')
  expect(seen.state.log!.files).toBe(PARTITIONS)
  expect(Math.max(...readsOf('.index'))).toBeLessThan(4096)
})

it('stops reading for a filter that was replaced', async () => {
  const { seen, search, readsOf } = await openDirectory()
  await search('key:a', 'key:ab', 'key:abc', 'offset:2')
  // Once for the batches and once for the records, and the reads that had begun.
  expect(readsOf('.log').length).toBeLessThan(3 * PARTITIONS)
  expect([seen.records.count, seen.state.remarks]).toEqual([PARTITIONS, []])
})

it('does not read small segments again', async () => {
  const { seen, search, readsOf } = await openDirectory(100)
  await search('offset:2')
  expect([seen.records.count, readsOf('.log')]).toEqual([PARTITIONS, []])
})

it('says that it is listing while slow files are read', async () => {
  const { statuses, search } = await openDirectory()
  let time = performance.now()
  vi.spyOn(performance, 'now').mockImplementation(() => (time += 200))
  await search('offset:2')
  expect(statuses[0]).toBe('listing')
})
