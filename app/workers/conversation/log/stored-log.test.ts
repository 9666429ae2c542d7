/** The worker's rows and figures for log segments. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { storedFiles } from '../../../../codec/testdata/stored-files.ts'
import { describeReadable } from '../../../pages/conversation/log/describe-log.ts'
import { ConversationReader } from '../conversation-reader.ts'
import type { ConversationState, ExchangeRow } from '../types.ts'

const PAID = readFileSync('codec/testdata/files/paid-0/00000000000000000000.log')
/** Where the batches at offsets 0 to 4 begin. */
const STARTS = [0, 73, 151, 223, 301]
const segment = (offset: number, folder = 'paid-0'): string => `${folder}/${String(offset).padStart(20, '0')}.log`

async function open(files: readonly { name: string; bytes: Uint8Array }[], filter = '') {
  const seen = {} as { state: ConversationState; rows: ExchangeRow[] }
  const reader = new ConversationReader((reply) => Object.assign(seen, reply))
  await reader.open(
    files.map(({ name, bytes }) => new File([new Uint8Array(bytes)], name)),
    filter,
  )
  reader.setView(0, 200)
  const isRead = ({ stored }: ExchangeRow) => !stored?.isBatch || stored.batch !== undefined
  await expect.poll(() => !seen.state.isFiltering && seen.rows.every(isRead)).toBe(true)
  return { ...seen, stored: seen.rows.map(({ stored }) => stored!) }
}

it('has the same figures for chosen segments as for their folder', async () => {
  const files = STARTS.map((start, i) => ({ name: segment(i), bytes: PAID.subarray(start, STARTS[i + 1]) }))
  const named = (await open(files)).state.log!
  const loose = await open(files.map((file) => ({ ...file, name: file.name.replace('paid-0/', '') })).toReversed())
  const name = '00000000000000000000.log and 4 more'
  expect(loose.state.log).toEqual({
    ...named,
    matching: new Set([name]),
    partitions: [{ ...named.partitions[0], name, topic: name, partition: -1 }],
  })
})

it('has the header of each batch as DumpLogSegments prints it', async () => {
  const files = storedFiles()
  const { stored, state } = await open(files)
  const segments = files.filter(({ name }) => name.endsWith('.log'))
  expect(segments.length).toBeGreaterThan(3)
  for (const { name, dump } of segments) {
    const printed = [...dump.matchAll(/^baseOffset: .*/gm)].map(([line]) => {
      const read = (field: string) => new RegExp(`\\b${field}: (\\S+)`).exec(line)![1]
      const numbers = ['baseOffset', 'lastOffset', 'count', 'producerId', 'producerEpoch', 'baseSequence', 'position']
      return [...numbers.map(read).map(Number), read('compresscodec')]
    })
    const rows = stored.filter(({ file }) => file === name)
    expect(
      rows.map(({ batch: b, position }) => [
        b!.first,
        b!.last,
        b!.records,
        b!.producerId,
        b!.producerEpoch,
        b!.sequence,
        position,
        b!.compression,
      ]),
    ).toEqual(printed)
  }
  expect(state.log!.batches).toBe(state.coverage.batches)
})

it('links records and markers across segments, and counts what read_committed gets', async () => {
  const { stored, state } = await open([
    { name: segment(0), bytes: PAID.subarray(0, STARTS[3]) },
    { name: segment(3), bytes: PAID.subarray(STARTS[3]) },
  ])
  expect(stored.map(({ transaction }) => transaction)).toEqual([
    { kind: 'committed', offsets: [1] },
    { kind: 'commit', offsets: [0, 0] },
    { kind: 'aborted', offsets: [3] },
    { kind: 'abort', offsets: [2, 2] },
    { kind: 'open', offsets: [] },
  ])
  expect(state.log!.partitions).toMatchObject([{ name: 'paid-0', segments: 2, records: 3, readable: 1, firstOpen: 4 }])
})

it.each([
  [0, ' The checkpointed high watermark is 0, so it may not get the records from that offset on yet.'],
  [4, ''],
])('says whether a high watermark of %i can hold records back', async (offset, doubt) => {
  const { state } = await open([
    { name: `logs/${segment(0)}`, bytes: PAID.subarray(0, STARTS[4]) },
    { name: 'logs/replication-offset-checkpoint', bytes: new TextEncoder().encode(`0\n1\npaid 0 ${offset}\n`) },
  ])
  expect(describeReadable(state.log!.partitions[0]!)).toBe(`gets 1 of these 2 records.${doubt}`)
})

it('does not decide a transaction whose marker can be in a missing segment', async () => {
  const { stored, state } = await open([
    { name: segment(0), bytes: PAID.subarray(0, STARTS[1]) },
    { name: segment(3), bytes: PAID.subarray(STARTS[3]) },
  ])
  expect(stored.map(({ transaction }) => transaction!.kind)).toEqual(['undecided', 'abort', 'open'])
  expect(state.log!.partitions).toMatchObject([{ readable: 0, hasUndecided: true }])
})

it.each([
  ['is:aborted', ['paid-0 2', 'paid-1 2']],
  ['is:marker log:paid-1', ['paid-1 1', 'paid-1 3']],
  ['log:paid-0 -is:marker offset:>0', ['paid-0 2', 'paid-0 4']],
])('filters by %s, also from the start', async (filter, expected) => {
  const { stored } = await open(
    ['paid-0', 'paid-1'].map((folder) => ({ name: segment(0, folder), bytes: PAID })),
    filter,
  )
  expect(stored.map(({ log, batch }) => `${log} ${batch!.first}`)).toEqual(expected)
})

it('marks damaged batches', async () => {
  const bytes = Uint8Array.from(PAID.subarray(0, -3))
  bytes[70]! ^= 1
  const { stored } = await open([{ name: segment(0), bytes }])
  expect(stored.map(({ batch }) => batch?.fault)).toEqual(['wrong CRC', undefined, undefined, undefined, 'truncated'])
})

it('is no log if a capture is among the files', async () => {
  const capture = { name: 'a.pcap', bytes: readFileSync('public/captures/samples/rebalance.pcap') }
  expect((await open([{ name: segment(0), bytes: PAID }, capture])).state.log).toBeUndefined()
})

it('shows each replica as a log of its own, without retired segments', async () => {
  const { state, stored } = await open(
    [
      { name: segment(0, 'all/one/data/paid-0'), bytes: PAID },
      { name: segment(0, 'all/two/data/paid-0'), bytes: PAID.subarray(0, STARTS[3]) },
      { name: `${segment(0, 'all/two/data/paid-0')}.deleted`, bytes: PAID },
    ],
    'log:"paid-0 in two"',
  )
  expect(state.log!.partitions).toMatchObject([
    { name: 'paid-0', batches: 5, aborted: 1 },
    { name: 'paid-0 in two', batches: 3, aborted: 0 },
  ])
  expect(stored.map(({ transaction }) => transaction!.kind)).toEqual(['committed', 'commit', 'open'])
})
