/** An abort in WriteTxnMarkers can be an admin's, so it counts only where the partition's leader has not refused it. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { ERROR } from '../../../codec/index.ts'
import { Scene, toCapture } from '../../../codec/testdata/scene.ts'
import { type Link, produce, produced, times } from '../../../codec/testdata/scene-steps.ts'
import { runWith } from '../../testing/fake-io.ts'
import {
  dataAt,
  endTxn,
  first,
  markerAt,
  outcomesOf,
  PRODUCER,
  read,
  sendMarker,
  write,
} from '../../../codec/testdata/transaction-scenes.ts'

const REFUSED = ERROR.INVALID_PRODUCER_EPOCH
/** Names the partitions that `errors` has, of the topic `name`. Returns the function that responds. */
function askToAbort(link: Link, errors: Record<number, number>, producerEpoch = 0, name = 'a') {
  const partitions = Object.entries(errors).map(([index, errorCode]) => ({
    partitionIndex: Number(index),
    errorCode,
  }))
  const topics = [{ name, partitionIndexes: partitions.map(({ partitionIndex }) => partitionIndex) }]
  const respond = link.send(3, 'WriteTxnMarkers v1', { markers: [{ ...PRODUCER, producerEpoch, topics }] })
  return () => respond(4, { markers: [{ producerId: 7n, topics: [{ name, partitions }] }] })
}
const abort = (...all: Parameters<typeof askToAbort>) => askToAbort(...all)()
const writeAs = (link: Link, version: number, records = first, offset = 0) =>
  link.call(1, `Produce v${version}`, { transactionalId: 't', ...produce(records) }, produced(offset))

describe.each([9, 12])('after Produce v%i', (version) => {
  const commitMarker = (link: Link) => sendMarker(link, true, version < 12 ? 0 : 1)
  it.each<[string, string, (link: Link, admin: Link) => unknown]>([
    ['aborted', 'if it is accepted', (_, admin) => abort(admin, { 0: 0 })],
    ['aborted', 'if its response was not captured', (_, admin) => askToAbort(admin, { 0: 0 })],
    ['aborted', 'if only another partition has an error', (_, admin) => abort(admin, { 0: 0, 1: REFUSED })],
    ['aborted', 'if its retry is accepted', (_, admin) => [abort(admin, { 0: REFUSED }), abort(admin, { 0: 0 })]],
    ['aborted', 'if the producer aborts too', (link, admin) => [abort(admin, { 0: 0 }), endTxn(link, false)]],
    ['aborted', 'if a commit is refused', (link, admin) => [abort(admin, { 0: 0 }, 1), endTxn(link, true, REFUSED)]],
    ['unknown', 'if it is refused', (_, admin) => abort(admin, { 0: REFUSED, 1: 0 })],
    ['unknown', 'if it is refused with a raised epoch', (_, admin) => abort(admin, { 0: REFUSED }, 1)],
    ['unknown', 'if it names another partition', (_, admin) => abort(admin, { 1: 0 }, 1)],
    ['unknown', 'if it names another topic', (_, admin) => abort(admin, { 0: 0 }, 0, 'b')],
    ['unknown', 'if a commit follows', (link, admin) => [abort(admin, { 0: 0 }), endTxn(link, true)]],
    ['unknown', 'if a commit came before', (link, admin) => [endTxn(link, true), abort(admin, { 0: 0 })]],
    [
      'committed',
      'if it is refused before a commit',
      (link, admin) => [abort(admin, { 0: REFUSED }), endTxn(link, true)],
    ],
    [
      'committed',
      'if it is refused after a commit',
      (link, admin) => [endTxn(link, true), abort(admin, { 0: REFUSED })],
    ],
    ['committed', 'if it is elsewhere before a commit', (link, admin) => [abort(admin, { 1: 0 }), endTxn(link, true)]],
    [
      'committed',
      "if it is refused before the coordinator's marker",
      (link, admin) => [abort(admin, { 0: REFUSED }), commitMarker(link)],
    ],
    [
      'committed',
      'if the commit has reached the partition',
      (link, admin) => [endTxn(link, true), commitMarker(link), abort(admin, { 0: 0 })],
    ],
    [
      'committed',
      'if it ends the next transaction after a timeout',
      (link, admin) => [endTxn(link, true), abort(admin, { 0: 0 }, 1)],
    ],
  ])('leaves a record %s %s', async (outcome, name, end) => {
    const play = (link: Link, scene: Scene) => (writeAs(link, version), end(link, scene.connect('admin')))
    // A pipe has printed the record by then.
    expect(await outcomesOf(play, name === 'if a commit came before')).toEqual([outcome])
  })
})

it('belongs to the transaction before, if the leader has not yet stored a batch of its epoch', async () => {
  const outcomes = await outcomesOf((link, scene) => {
    const respond = link.send(1, 'Produce v12', { transactionalId: 't', ...produce(first) })
    abort(scene.connect('coordinator'), { 0: 0 })
    respond(5, produced(0))
    sendMarker(link, true, 1)
  })
  expect(outcomes).toEqual(['committed'])
})

it('ends only the batches since the last commit', async () => {
  const second = await dataAt(1)
  const outcomes = await outcomesOf((link) => {
    write(link)
    endTxn(link, true)
    write(link, second, 1)
    abort(link, { 0: 0 })
  })
  expect(outcomes).toEqual(['committed', 'aborted'])
})

it("does not let the coordinator's next commit decide, if the leader has refused it", async () => {
  const play = (link: Link) => [
    write(link),
    abort(link, { 0: ERROR.NOT_LEADER_OR_FOLLOWER }),
    sendMarker(link, true, 0),
  ]
  expect(await outcomesOf(play)).toEqual(['unknown'])
})

it('yields to the marker in the log', async () => {
  const marker = await markerAt(1, false)
  const play = (link: Link) => {
    write(link)
    abort(link, { 0: 0 })
    read(link, [marker])
    endTxn(link, true)
  }
  expect(await outcomesOf(play)).toEqual(['aborted'])
})

it.each<[string, string, (link: Link) => unknown]>([
  ['unknown', "an admin's", (link) => abort(link, { 0: 0 })],
  ['unknown', "an admin's and a commit", (link) => [abort(link, { 0: 0 }), endTxn(link, true)]],
  ['committed', 'one for another index and a commit', (link) => [abort(link, { 1: 0 }), endTxn(link, true)]],
  ['aborted', "the coordinator's", (link) => abort(link, { 0: 0 }, 1)],
])('leaves a record of a topic without a name %s after %s', async (outcome, _, end) => {
  const scene = new Scene()
  const link = scene.connect()
  const topicId = 'AAAAAAAAAAAAAAAAAAAABQ'
  const request = { transactionalId: 't', acks: -1, topicData: [{ topicId, partitionData: [{ records: first }] }] }
  link.call(1, 'Produce v13', request, { responses: [{ topicId, partitionResponses: [{}] }] })
  end(link)
  const { out } = await runWith(['records', '-f', 'jsonl'], toCapture(scene))
  expect(JSON.parse(out)).toMatchObject({ transaction: outcome })
})

it('contradicts a commit that came many chunks earlier in a file', async () => {
  const scene = new Scene()
  const link = scene.connect()
  write(link)
  endTxn(link, true)
  for (const _ of times(20)) link.call(2, 'Metadata v12')
  abort(link, { 0: 0 })
  const capture = toCapture(scene)
  const abortAt = capture.length - 600
  const chunks = async function* () {
    yield* await Promise.resolve([capture.subarray(0, abortAt), capture.subarray(abortAt)])
  }
  const print = async (...args: string[]) =>
    (await runWith([...args, 'a.pcapng'], '', { chunks, isFile: () => true })).out
  expect(await print('records')).toContain('[end not seen]')
  expect(await print('frames', '--filter', 'Produce committed')).toBe('')
})

it.each([
  ['refused-admin-abort', ['committed', 'committed', 'committed', 'committed']],
  ['admin-abort-then-commit', ['committed', 'committed', 'end not seen', 'committed']],
])('in the recording %s gives the marks %j', async (name, marks) => {
  const input = readFileSync(`codec/testdata/captures/transactions/${name}.pcapng.gz`)
  const print = async (...args: string[]) => (await runWith(args, input)).out
  expect((await print('records')).match(/(?<=\[)[a-z ]+(?=\]\n)/g)).toEqual(marks)
  expect(await print('frames', '--filter', 'aborted')).toBe('')
})

it.each([true, false])('does not turn a commit into an abort in the state panel, if it comes first: %s', (isFirst) => {
  const scene = new Scene()
  const link = scene.connect()
  write(link)
  const steps = [() => abort(scene.connect('admin'), { 0: 0 }), () => endTxn(link, true)]
  for (const step of isFirst ? steps : steps.toReversed()) step()
  expect(scene.model.transactions.all.get('t')?.state.value).toBe('PrepareCommit')
})
