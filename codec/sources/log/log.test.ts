/** The files of a real broker are read as Kafka's own DumpLogSegments reads them. */
import { describe, expect, it } from 'vitest'
import { specOf } from '../../conversation/listed-spec.ts'
import { FrameList } from '../../conversation/frame-list.ts'
import type { Layout } from '../../index.ts'
import { decodeAs, readAs } from '../../index.ts'
import { storedFiles, type StoredFile } from '../../testdata/stored-files.ts'
import { readConversation } from '../sources.ts'
import { inStoredOrder } from './stored-files.ts'
import { chunksOf } from '../../testdata/traffic/found-frames.ts'

const FILES = storedFiles()

/** The layouts of all frames in a file, each with where the frame begins. */
async function readFile({ name, bytes }: Pick<StoredFile, 'name' | 'bytes'>) {
  const list = new FrameList()
  const remarks: string[] = []
  const frames: { place: number; time: number; layout: Layout }[] = []
  await readConversation({ name, chunks: chunksOf(bytes, 700) }, list, {
    onRemark: (text) => remarks.push(text),
    sink: (index, frame) => {
      const { topic, ...spec } = specOf(list, index)
      const layout = decodeAs(frame, spec)
      frames.push({
        place: list.place(index),
        time: (list.start + list.time(index)) / 1000,
        layout: topic === undefined ? layout : readAs(layout, '', `topic:${topic}`),
      })
    },
  })
  expect(remarks).toEqual([])
  return { list, frames }
}

const ending = (text: string): StoredFile[] => FILES.filter(({ name }) => name.endsWith(text))
const offsetIn = (name: string): bigint => BigInt(/(\d{20})\.\w+$/.exec(name)![1]!)

/** The numbers that DumpLogSegments prints in each line that has all these names. */
const dumped = (dump: string, ...names: string[]): bigint[][] =>
  // For an empty index, it prints the zeros too.
  dump
    .replace('offset: 0 position: 0\n', '')
    .replace('timestamp: 0 offset: 0\n', '')
    .split('\n')
    .flatMap((line) => {
      const found = names.map(
        (name) => new RegExp(`\\b${name}: (?:OptionalLong\\[)?(-?\\d+|OptionalLong.empty)`).exec(line)?.[1],
      )
      return found.every((text) => text !== undefined)
        ? [found.map((text) => BigInt(text === 'OptionalLong.empty' ? -1 : text))]
        : []
    })

/** The values of these fields in each entry. */
const entries = (layout: Layout, list: string, ...fields: string[]): bigint[][] => {
  const found: bigint[][] = []
  for (let i = 0; layout.row(`${list}[${String(i)}]`) >= 0; i++)
    found.push(
      fields.map((field) => BigInt(layout.value(layout.row(`${list}[${String(i)}].${field}`)) as number | bigint)),
    )
  return found
}

describe('segments and snapshots', () => {
  it.each([...ending('.log'), ...ending('.checkpoint')])('$name has the batches that Kafka finds', async (file) => {
    const { frames, list } = await readFile(file)
    const batch = 'records.batch[0].'
    const found = frames.map(({ place, time, layout }, i) => [
      ...['baseOffset', 'recordCount'].map((field) => BigInt(layout.value(layout.row(batch + field)) as number)),
      ...[place, time, list.size(i)].map(BigInt),
    ])
    expect(found).toEqual(dumped(file.dump, 'baseOffset', 'count', 'position', 'CreateTime', 'size'))
    expect(found.length).toBeGreaterThan(0)
    expect(frames.flatMap(({ layout }) => layout.problems)).toEqual([])
  })

  it("the keys and values of Kafka's own topics are opened, and no others", async () => {
    const opened = new Map<string, Set<string>>()
    for (const file of [...ending('.log'), ...ending('.checkpoint')]) {
      const names = new Set<string>()
      for (const { layout } of (await readFile(file)).frames)
        for (let row = 0; row < layout.rowCount; row++) {
          const { carries } = layout.shape(row)
          if (carries !== undefined) names.add(carries)
        }
      opened.set(file.name.split('-')[0]! + file.name.slice(file.name.lastIndexOf('.')), names)
    }
    expect(opened.get('__consumer_offsets.log')).toContain('OffsetCommitKey v0')
    expect(opened.get('__transaction_state.log')).toContain('TransactionLogValue v1')
    expect(opened.get('__cluster_metadata.log')).toContain('TopicRecord v0')
    expect(opened.get('__cluster_metadata.checkpoint')).toContain('SnapshotFooterRecord v0')
    expect(opened.get('orders.log')).not.toContain('OffsetCommitKey v0')
  })
})

describe('files beside a segment', () => {
  it.each(ending('.index'))('$name is read as Kafka reads it', async (file) => {
    const { frames } = await readFile(file)
    const found = entries(frames[0]!.layout, 'entries', 'RelativeOffset', 'Position')
    expect(found.map(([offset, position]) => [offset! + offsetIn(file.name), position])).toEqual(
      dumped(file.dump, 'offset', 'position'),
    )
  })

  it.each(ending('.timeindex'))('$name is read as Kafka reads it', async (file) => {
    const { frames } = await readFile(file)
    const found = entries(frames[0]!.layout, 'entries', 'Timestamp', 'RelativeOffset')
    expect(found.map(([time, offset]) => [time, offset! + offsetIn(file.name)])).toEqual(
      dumped(file.dump, 'timestamp', 'offset'),
    )
  })

  it.each(ending('.txnindex'))('$name is read as Kafka reads it', async (file) => {
    const { frames } = await readFile(file)
    const fields = ['Version', 'ProducerId', 'FirstOffset', 'LastOffset', 'LastStableOffset']
    const found = entries(frames[0]!.layout, 'entries', ...fields)
    const names = fields.map((name) => name.charAt(0).toLowerCase() + name.slice(1))
    expect(found).toEqual(dumped(file.dump, ...names))
    expect(found.length).toBeGreaterThan(1)
  })

  it.each(ending('.snapshot'))('$name is read as Kafka reads it', async (file) => {
    const { frames } = await readFile(file)
    const fields = ['ProducerId', 'Epoch', 'LastSequence', 'LastOffset', 'OffsetDelta', 'Timestamp']
    const more = ['CoordinatorEpoch', 'CurrentTxnFirstOffset']
    const names = ['producerId', 'producerEpoch', 'lastSequence', 'lastOffset', 'offsetDelta', 'timestamp']
    const found = entries(frames[0]!.layout, 'ProducerEntries', ...fields, ...more)
    expect(found).toEqual(dumped(file.dump, ...names, 'coordinatorEpoch', 'currentTxnFirstOffset'))
    expect(found.length).toBeGreaterThan(1)
  })

  it('text is one frame too', async () => {
    const { frames, list } = await readFile(ending('partition.metadata')[0]!)
    expect(list.kind(0)).toBe('text-file')
    expect(frames[0]!.layout.value(1)).toMatch(/^version: 0\ntopic_id: /)
  })
})

it('the files of a folder are in the order of their offsets, each segment before its indexes', () => {
  const names = FILES.map(({ name }) => name).filter((name) => name.startsWith('orders-0'))
  const foreign = ['orders-0/notes.md', 'orders-10/00000000000000000000.log', 'orders-2/00000000000000000000.log']
  const ordered = inStoredOrder([...foreign, ...names.toReversed()])
  expect(ordered).toHaveLength(names.length + 2)
  expect(ordered.map((name) => name.replace(/0{17}/, ''))).toEqual(
    [
      ...['000.log', '000.index', '000.timeindex', '027.log', '027.index', '027.timeindex', '027.snapshot'],
      ...['046.log', '046.index', '046.timeindex', '046.txnindex', '046.snapshot'],
      ...['leader-epoch-checkpoint', 'partition.metadata'],
    ]
      .map((name) => `orders-0/${name}`)
      .concat('orders-2/000.log', 'orders-10/000.log'),
  )
})
