import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import {
  ConversationNotes,
  decodeAs,
  FrameList,
  getApi,
  type Layout,
  readConversation,
  specOf,
} from '../../codec/index.ts'
import { chunksOf } from '../../codec/testdata/traffic/found-frames.ts'
import { valueAt } from '../../codec/testdata/value-at.ts'
import { SESSIONS } from './sessions.mjs'

interface Frame {
  /** `Fetch request`. */
  readonly what: string
  readonly layout: Layout
  readonly records: number
  readonly isComplete: boolean
  /** The addresses of both sides, such as `127.0.0.1:9092`. */
  readonly between: readonly string[]
}

async function read(file: string): Promise<{ readonly frames: readonly Frame[]; readonly list: FrameList }> {
  const content = readFileSync(new URL(`../../${file}`, import.meta.url))
  const chunks = chunksOf(new Uint8Array(file.endsWith('.gz') ? gunzipSync(content) : content), 1 << 20)
  const list = new FrameList()
  const notes = new ConversationNotes(list)
  const frames: Frame[] = []
  const sink = (index: number, bytes: Uint8Array): void => {
    const what = `${getApi(list.apiKey(index))?.name ?? '?'} ${list.isResponse(index) ? 'response' : 'request'}`
    const between = list.connections[list.connection(index)]!.names
    frames.push({
      what,
      layout: decodeAs(bytes.slice(), specOf(list, index)),
      records: notes.take(index, bytes).records,
      isComplete: list.isComplete(index),
      between,
    })
  }
  await readConversation({ name: file, chunks }, list, { sink })
  return { frames, list }
}

const layouts = (frames: readonly Frame[], what: string): Layout[] =>
  frames.filter((frame) => frame.what === what).map(({ layout }) => layout)

const recordsIn = (frames: readonly Frame[], what: string): number =>
  frames.filter((frame) => frame.what === what).reduce((sum, { records }) => sum + records, 0)

/** How often the members of a group got a new assignment. */
const generations = (frames: readonly Frame[]): number =>
  new Set(
    layouts(frames, 'JoinGroup response')
      .filter((layout) => valueAt(layout, 'body.ErrorCode') === 0)
      .map((layout) => valueAt(layout, 'body.GenerationId')),
  ).size

it.each(Object.keys(SESSIONS))('%s has only complete frames without problems', async (file) => {
  const { frames } = await read(file)
  expect(frames.length).toBeGreaterThan(0)
  const damaged = frames.filter(({ isComplete, layout }) => !isComplete || layout.problems.length > 0)
  expect(damaged.map(({ what }) => what)).toEqual([])
})

it('the first steps write three records and read them', async () => {
  const { frames } = await read('public/captures/samples/first-steps.pcap')
  expect(recordsIn(frames, 'Produce request')).toBe(3)
  expect(recordsIn(frames, 'Fetch response')).toBe(3)
})

it('a group is balanced when a member comes, when a second one comes, and when that leaves', async () => {
  const { frames } = await read('public/captures/samples/rebalance.pcap')
  expect(generations(frames)).toBe(3)
})

it('a slow consumer leaves its group and joins it again, without a commit', async () => {
  const { frames } = await read('codec/testdata/captures/consumer/rebalance-loop.pcap.gz')
  expect(generations(frames)).toBeGreaterThan(3)
  expect(layouts(frames, 'LeaveGroup request').length).toBeGreaterThan(3)
  expect(layouts(frames, 'OffsetCommit request').length).toBe(0)
})

describe.each([
  'public/captures/samples/missing-records.pcap',
  'codec/testdata/captures/consumer/open-transaction.pcap.gz',
])('%s', (file) => {
  it('has records behind an open transaction, which the consumer does not get', async () => {
    const { frames } = await read(file)
    const partition = 'body.Responses[0].Partitions[0]'
    const [first] = layouts(frames, 'Fetch response')
    expect(valueAt(first!, `${partition}.LastStableOffset`)).toBe(0n)
    expect(valueAt(first!, `${partition}.HighWatermark`)).toBe(BigInt(recordsIn(frames, 'Produce request')))
    expect(recordsIn(frames, 'Fetch response')).toBe(0)
    expect(layouts(frames, 'EndTxn request').length).toBe(0)
  })
})

it.each(['unreachable-address', 'unreachable-host'])('%s: no frame goes to the address in Metadata', async (name) => {
  const { frames, list } = await read(`codec/testdata/captures/consumer/${name}.pcap.gz`)
  const [metadata] = layouts(frames, 'Metadata response')
  const broker = ['Host', 'Port'].map((field) => String(valueAt(metadata!, `body.Brokers[0].${field}`))).join(':')
  expect(list.connections.filter(({ names }) => names.includes(broker)).length).toBeGreaterThan(1)
  expect(frames.filter(({ between }) => between.includes(broker)).length).toBe(0)
})
