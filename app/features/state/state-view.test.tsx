import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { encodeRecords, stateAfter } from '../../../codec/index.ts'
import { Scene } from '../../../codec/testdata/scene.ts'
import { StateView } from './state-view.tsx'

afterEach(cleanup)

function show({ model }: Scene, frame: number): string[] {
  cleanup()
  render(<StateView state={stateAfter(model, [frame])} onShow={vi.fn()} onPartition={vi.fn()} onRange={vi.fn()} />)
  return screen
    .getAllByRole('row')
    .map((row) => [...row.children].map(({ textContent }) => textContent.trim()).join('|'))
}

it('writes many partitions as ranges, and keeps the member of the step among many', () => {
  const scene = new Scene()
  const topicId = 'AAAAAAAAAAAAAAAAAAAAAg'
  const assign = (member: number, memberEpoch: number, partitions: number[]): number =>
    scene
      .connect(`app-${member}`)
      .call(
        0,
        'ConsumerGroupHeartbeat v1',
        { groupId: 'shop', memberId: `m${member}`, memberEpoch },
        { memberId: `m${member}`, memberEpoch: 2, assignment: { topicPartitions: [{ topicId, partitions }] } },
      )
  for (let i = 0; i < 20; i++)
    assign(
      i,
      0,
      [0, 1, 2, 4].map((n) => 5 * i + n),
    )
  const rows = show(scene, assign(19, 2, [95, 96]))
  expect(rows).toContain('app-0|0 to 2, 4|2|')
  expect(rows).toContain('app-19|95, 96|2|had 95 to 97, 99')
  screen.getByText('8 more members are not shown.')
})

it('says which batch a response is for while several are in flight, and names errors', async () => {
  const scene = new Scene()
  const { send } = scene.connect()
  const produce = async (baseSequence: number) => {
    const records = await encodeRecords([
      {
        producerId: 7n,
        producerEpoch: 0,
        baseSequence,
        records: [{ key: null, value: null }],
      },
    ])
    const respond = send(0, 'Produce v9', { acks: -1, topicData: [{ name: 'orders', partitionData: [{ records }] }] })
    return (baseOffset: bigint, errorCode = 0) =>
      respond(1, { responses: [{ name: 'orders', partitionResponses: [{ baseOffset, errorCode }] }] })
  }
  const [first, second, third] = [await produce(0), await produce(1), await produce(2)]
  const frames = [2, first(40n), second(41n), third(-1n, 45)]
  expect(frames.map((frame) => show(scene, frame)[1]!.split('|').at(-1))).toEqual([
    'none yet',
    'sequence 0 at offset 40',
    'sequence 1 at offset 41',
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
  ])
})

it.each([
  [9007199254740991n, '9007199254740991'],
  [6702933560288305398n, '6702933560288305398'],
])('gives no wrong digit of the producer id %s', async (producerId, shown) => {
  const scene = new Scene()
  const batch = { producerId, producerEpoch: 0, baseSequence: 0, records: [{ key: null, value: null }] }
  const partitionData = [{ records: await encodeRecords([batch]) }]
  scene.connect().send(0, 'Produce v9', { acks: -1, topicData: [{ name: 'orders', partitionData }] })
  show(scene, 0)
  expect(screen.getByText('Producer id').nextElementSibling?.textContent).toBe(shown)
})

it('has one sentence for many compacted batches', async () => {
  const scene = new Scene()
  const batches = Array.from({ length: 7 }, (_, i) =>
    encodeRecords([{ baseOffset: BigInt(4 * i), lastOffsetDelta: 3, records: [{ key: null, value: null }] }]),
  )
  const partitions = [{ highWatermark: 28n, records: new Uint8Array(Buffer.concat(await Promise.all(batches))) }]
  const frame = scene
    .connect()
    .call(
      0,
      'Fetch v11',
      { replicaId: -1, topics: [{ topic: 'orders', partitions: [{ fetchOffset: 0n }] }] },
      { responses: [{ topic: 'orders', partitions }] },
    )
  render(
    <StateView state={stateAfter(scene.model, [frame])} onShow={vi.fn()} onPartition={vi.fn()} onRange={vi.fn()} />,
  )
  screen.getByText('Compaction has removed offsets from 7 of the batches shown.')
  expect(screen.queryAllByText(/^Offsets \d/, { selector: 'p' })).toEqual([])
})

it('sizes the column of partitions by their names', async () => {
  const scene = new Scene()
  const records = await encodeRecords([
    { producerId: 7n, producerEpoch: 0, baseSequence: 0, records: [{ key: null, value: null }] },
  ])
  scene
    .connect()
    .send(0, 'Produce v9', { acks: -1, topicData: [{ name: 'payments.changed', partitionData: [{ records }] }] })
  show(scene, 0)
  expect(screen.getByRole('rowheader', { name: 'payments.changed-0' }).className).toBe('has-long-name')
})
