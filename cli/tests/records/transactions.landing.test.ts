/** Only the broker decides a transaction, and an outcome that the input does not show is called unknown. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { concat } from '../../../codec/bytes/byte-arrays.ts'
import { ConversationWriter, encodeRecords, ERROR, finalStrip, parseFilter, utf8Decode } from '../../../codec/index.ts'
import { NO_SCHEMAS } from '../../../codec/nested/values/types.ts'
import { analyseCapture } from '../../../codec/testdata/sequences.ts'
import { type Body, Scene, toCapture } from '../../../codec/testdata/scene.ts'
import { batchOf, fetch, type Link, produce, produced, times } from '../../../codec/testdata/scene-steps.ts'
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

const TIMEOUT = readFileSync('codec/testdata/captures/transactions/timeout.pcap.gz')

const init = (link: Link, more: Body = {}, request: Body = {}): number =>
  link.call(3, 'InitProducerId v6', { transactionalId: 't', ...request }, { ...PRODUCER, producerEpoch: 2, ...more })
const defer = (link: Link, request: Body = {}): number =>
  init(link, { errorCode: ERROR.CONCURRENT_TRANSACTIONS, producerId: -1n, producerEpoch: -1 }, request)

describe('a produced record', () => {
  const FENCED = ERROR.INVALID_PRODUCER_EPOCH
  const unanswered = (scene: Scene) => scene.connect().send(2, 'EndTxn v3', { ...PRODUCER, committed: true })
  it.each<[string, string, (link: Link, scene: Scene) => unknown]>([
    ['unknown', 'without an end', () => undefined],
    ['committed', 'after an accepted commit', (link) => endTxn(link, true)],
    ['aborted', 'after an accepted abort', (link) => endTxn(link, false)],
    ['unknown', 'after a refused commit', (link) => endTxn(link, true, FENCED)],
    ['unknown', 'after a refused abort', (link) => endTxn(link, false, FENCED)],
    ['unknown', 'after a commit without a response', (_, scene) => unanswered(scene)],
    ['committed', 'after a retry', (link) => [endTxn(link, true, ERROR.CONCURRENT_TRANSACTIONS), endTxn(link, true)]],
    ['aborted', 'after a refused commit and an abort', (link) => [endTxn(link, true, FENCED), endTxn(link, false)]],
    ['unknown', 'if that commit had no response', (link, scene) => [unanswered(scene), endTxn(link, false)]],
    ['aborted', 'after an epoch that is higher by two', (link) => init(link)],
    ['unknown', 'after the next epoch', (link) => init(link, { producerEpoch: 1 })],
    [
      'unknown',
      'after the next epoch, although it had to wait',
      (link) => [defer(link), init(link, { producerEpoch: 1 })],
    ],
    ['unknown', 'after a much later epoch', (link) => [defer(link), init(link, { producerEpoch: 9 })]],
    ['unknown', 'after two restarts', (link) => [init(link, { producerEpoch: 1 }), init(link)]],
    ['aborted', 'after its own epoch had to wait', (link) => [defer(link), init(link, { producerEpoch: 1 }, PRODUCER)]],
    ['unknown', 'after its own epoch was raised at once', (link) => init(link, { producerEpoch: 1 }, PRODUCER)],
    ['committed', "by the coordinator's marker", (link) => sendMarker(link, true, 0)],
    ['aborted', "by the coordinator's marker after a timeout", (link) => sendMarker(link, false, 1)],
    ['unknown', 'after the marker of a later epoch', (link) => sendMarker(link, true, 1)],
    ['unknown', 'after a refused new epoch', (link) => init(link, { errorCode: ERROR.CONCURRENT_TRANSACTIONS })],
    ['unknown', 'after a new epoch that keeps it open', (link) => init(link, { ongoingTxnProducerId: 7n })],
    ['unknown', 'after a refused commit and a new epoch', (link) => [endTxn(link, true, FENCED), init(link)]],
    ['unknown', 'after the commit of a later epoch', (link) => endTxn(link, true, 0, 1)],
    [
      'aborted',
      'by the list of a Fetch that lacks it',
      (link) =>
        read(link, [], 1, { records: first.slice(0, 9), abortedTransactions: [{ producerId: 7n, firstOffset: 0n }] }),
    ],
    ['committed', 'by the marker behind it', async (link) => read(link, [await markerAt(1, true)])],
    ['unknown', 'if offsets before a marker were not seen', async (link) => read(link, [await markerAt(5, true)])],
  ])('is %s %s', async (outcome, _, end) => {
    expect(await outcomesOf((link, scene) => (write(link), end(link, scene)))).toEqual([outcome])
  })

  it.each<[string, string, (link: Link) => unknown]>([
    ['unknown', 'after a restart, which a commit can have preceded', (link) => init(link)],
    ['aborted', 'after a restart that had to wait', (link) => [defer(link), init(link)]],
    [
      'unknown',
      'if another transactional id had to wait',
      (link) => [defer(link, { transactionalId: 'u' }), init(link)],
    ],
    ['unknown', 'after the marker of the transaction before', (link) => sendMarker(link, true, 0)],
    ['committed', 'after its own marker', (link) => sendMarker(link, true, 1)],
  ])('with an epoch of its own is %s %s', async (outcome, _, end) => {
    const play = (link: Link) => [
      link.call(1, 'Produce v12', { transactionalId: 't', ...produce(first) }, produced(0)),
      end(link),
    ]
    expect(await outcomesOf(play)).toEqual([outcome])
  })

  it('has no transaction if it is plain or rejected', async () => {
    const plain = await batchOf(1, PRODUCER)
    const play = (link: Link) => [write(link, plain), write(link, first, -1, FENCED), endTxn(link, true)]
    expect(await outcomesOf(play)).toEqual([undefined, undefined])
  })

  it.each([1, 3, 500])('has the outcome of its own among %i transactions, also where it is fetched', async (count) => {
    const batches = await Promise.all(times(count).map((i) => dataAt(i)))
    const expected = times(count).map((i) => (i % 3 === 0 ? 'aborted' : 'committed'))
    const outcomes = await outcomesOf((link) => {
      for (const i of times(count)) {
        write(link, batches[i], i)
        endTxn(link, i % 3 !== 0)
      }
      read(link, batches)
    })
    expect(outcomes).toEqual([...expected, ...expected])
  })

  it('finds its marker under a topic id that is named later', async () => {
    const topicId = 'AAAAAAAAAAAAAAAAAAAABQ'
    const records = await markerAt(1, false)
    const outcomes = await outcomesOf((link) => {
      write(link)
      link.call(5, 'Fetch v13', {}, { responses: [{ topicId, partitions: [{ records }] }] })
      link.call(6, 'Metadata v12', {}, { topics: [{ name: 'a', topicId }] })
    })
    expect(outcomes).toEqual(['aborted'])
  })

  it('follows its marker if its own EndTxn was not captured', async () => {
    const marker = await markerAt(1, true)
    const outcomes = await outcomesOf((link) => {
      write(link)
      read(link, [first, marker])
      init(link)
    })
    expect(outcomes).toEqual(['committed', 'committed'])
  })

  it('is not decided by the same producer id in another cluster', async () => {
    const outcomes = await outcomesOf((east, scene) => {
      const west = scene.connect('shop', 2)
      east.call(0, 'Metadata v12', {}, { clusterId: 'east' })
      west.call(0, 'Metadata v12', {}, { clusterId: 'west' })
      for (const link of [east, west]) write(link)
      endTxn(west, false)
    })
    expect(outcomes).toEqual(['unknown', 'aborted'])
  })

  it('is decided in the second cluster although its brokers are listed by name', async () => {
    const outcomes = await outcomesOf((west, scene) => {
      scene.connect('other', 9).call(0, 'Metadata v12', {}, { clusterId: 'east' })
      west.call(0, 'Metadata v12', {}, { clusterId: 'west', brokers: [{ nodeId: 2, host: 'west-2', port: 9092 }] })
      write(west)
      endTxn(scene.connect('shop', 2), false)
    })
    expect(outcomes).toEqual(['aborted'])
  })

  it('is not decided by a later EndTxn if a filter has left out its own', async () => {
    const scene = new Scene()
    const link = scene.connect()
    for (const committed of [true, false]) {
      write(link)
      endTxn(link, committed)
    }
    const saved = await runWith(['frames', '-f', 'pcapng', '--filter=-Committed=true'], toCapture(scene))
    expect((await runWith(['records'], saved.bytes)).out.split('\n')[0]).toContain('[end not seen]')
  })
})

describe('a fetched record', () => {
  it('is committed without a marker only under read_committed', async () => {
    expect(await outcomesOf((link) => read(link, [first], 1, { abortedTransactions: [] }))).toEqual(['committed'])
    expect(await outcomesOf((link) => read(link, [first], 0, { abortedTransactions: [] }))).toEqual(['unknown'])
  })

  it.each([
    [2, 'unknown'],
    [-3, 'unknown'],
    [-2, 'committed'],
  ])('for the replica id %i is %s without a list', async (replicaId, outcome) => {
    const response = { records: first, abortedTransactions: null }
    expect(await outcomesOf((link) => fetch(link, 4, 0, 9, response, { isolationLevel: 1, replicaId }))).toEqual([
      outcome,
    ])
  })

  it('is aborted from the listed offset up to the next marker', async () => {
    const batches = [first, await markerAt(1, true), await dataAt(2), await markerAt(3, false), await dataAt(4)]
    const abortedTransactions = [{ producerId: 7n, firstOffset: 2n }]
    const outcomes = await outcomesOf((link) => read(link, batches, 1, { abortedTransactions }))
    expect(outcomes).toEqual(['committed', 'aborted', 'committed'])
  })

  it('is not ended by a producer whose id is the same as a double', async () => {
    const [own, other] = [{ producerId: 2n ** 62n + 1n }, { producerId: 2n ** 62n }]
    const segment = concat([await dataAt(0, own), await dataAt(1, other), await markerAt(2, true, other)])
    expect((await runWith(['records'], segment)).out).toMatch(/offset=0 .*\[end not seen\]\n.*\[committed\]\n/)
    expect((await runWith(['summary'], segment)).out).toContain('A transaction of producer 4611686018427387905 is open')
  })
})

describe.each([1, 3, 500])('of %i restarts', (count) => {
  /** Each run has a connection and a transaction. Every third commits, and the others are aborted by the next run. */
  async function restart(onRun?: (scene: Scene, run: number) => void): Promise<Scene> {
    const scene = new Scene()
    for (let run = 0, producerEpoch = 0; run <= count; producerEpoch += run++ % 3 === 1 ? 1 : 2) {
      const { call } = scene.connect('shop', 1, 10 * run)
      const producer = { transactionalId: 't', ...PRODUCER, producerEpoch }
      call(10 * run, 'InitProducerId v4', { transactionalId: 't' }, { ...PRODUCER, producerEpoch })
      if (run === count) break
      call(
        10 * run + 2,
        'Produce v9',
        { transactionalId: 't', ...produce(await dataAt(0, { producerEpoch })) },
        produced(2 * run),
      )
      if (run % 3 === 1) call(10 * run + 4, 'EndTxn v3', { ...producer, committed: true })
      onRun?.(scene, run)
    }
    return scene
  }
  const marksOf = async (input: Uint8Array) => (await runWith(['records'], input)).out.match(/(?<=\[)[a-z ]+(?=\]\n)/g)

  it('a saved part without EndTxn calls only those aborted that were', async () => {
    const whole = toCapture(await restart())
    expect(await marksOf(whole)).toEqual(times(count).map((run) => (run % 3 === 1 ? 'committed' : 'aborted')))
    const part = await marksOf((await runWith(['frames', '-f', 'pcapng', '--filter=-EndTxn'], whole)).bytes)
    expect(part![0]).toBe('aborted')
    expect(part!.filter((_, run) => run % 3 === 1)).toEqual(
      times(count).flatMap((run) => (run % 3 === 1 ? 'end not seen' : [])),
    )
  })

  it("lost frames hide only the ends in their time, and only their own client's", async () => {
    const { model } = await restart(({ list }, run) => {
      const connection = run % 2 === 0 ? list.connections.at(-1)! : Object.assign(list.connect(), { clientId: 'other' })
      list.addGap(connection, { from: 10_000 * run + 7000, to: 10_000 * run + 8000, hidesFrames: true })
    })
    const kindOf = (run: number) =>
      finalStrip(model, { topic: 'a', partition: 0 }, { range: [2 * run, 2 * run + 1] })!.cells[0]!.kind
    expect(times(count).map(kindOf)).toEqual(
      times(count).map((run) => (run % 3 === 1 ? 'committed' : run % 2 === 0 ? 'undecided' : 'aborted')),
    )
  })
})

it('does not take a restart in a later file for an abort', async () => {
  const [before, after] = [new Scene(), new Scene()]
  write(before.connect())
  after.connect('other')
  after
    .connect('shop', 1, 9e6)
    .call(9e6, 'InitProducerId v4', { transactionalId: 't' }, { ...PRODUCER, producerEpoch: 2 })
  const files: Record<string, Uint8Array> = { 'a.pcapng': toCapture(before), 'b.pcapng': toCapture(after) }
  const chunks = async function* (path = '') {
    yield await Promise.resolve(files[path]!)
  }
  expect((await runWith(['records', ...Object.keys(files)], '', { chunks })).out).toContain('[end not seen]')
})

it.each([
  ['is:open', ['4']],
  ['is:marker', ['1', '3']],
  ['log:paid-0 -is:marker', ['0', '2', '4']],
  ['log:paid-1', []],
])('selects by %s in a segment, as records and as batches', async (filter, offsets) => {
  const path = 'codec/testdata/files/paid-0/00000000000000000000.log'
  const print = async (command: string) => (await runWith([command, path, '--filter', filter], readFileSync(path))).out
  expect((await print('records')).match(/(?<=offset=)\d+/g) ?? []).toEqual(offsets)
  expect((await print('frames')).split('\n').slice(0, -1)).toHaveLength(offsets.length)
})

describe('a transaction that timed out', () => {
  const keysOf = (out: string): string[] => [...new Set(out.match(/cust-\d+/g))].sort()

  it('is aborted in every format, although the producer asked to commit', async () => {
    const print = async (format: string) =>
      (await runWith(['records', '--filter', 'Produce key:cust-15', '-f', format], TIMEOUT)).out
    expect(await print('text')).toMatch(/\[aborted\]\n$/)
    expect(JSON.parse(await print('jsonl'))).toMatchObject({ aborted: true, transaction: 'aborted' })
    expect(await print('csv')).toMatch(/,marks,transaction\r\n.*,aborted,aborted\r\n$/)
    const { out } = await runWith(['records', '--filter', 'aborted'], TIMEOUT)
    expect(keysOf(out)).toEqual(times(5).map((i) => `cust-${15 + i}`))
  })

  it("has no outcome in the producer's traffic alone, and no finding says that it has", async () => {
    const { bytes } = await runWith(['frames', '--filter', 'client=transfer-svc', '-f', 'pcapng'], TIMEOUT)
    const { out } = await runWith(['records', '-f', 'csv'], bytes)
    expect(out.match(/,,unknown\r\n/g)).toHaveLength(5)
    expect(out.match(/,,committed\r\n/g)).toHaveLength(15)
    const summary = (await runWith(['summary'], bytes)).out
    expect(summary).toContain('timed out')
    expect(summary).not.toContain('aborted')
  })
})

it.each([
  ['', 'after a second', '[end not seen]'],
  ['-aborted', 'only at its end', ''],
])('with the filter "%s", live output of records goes on %s of an open transaction', (filter, _, expected) => {
  const scene = new Scene()
  write(scene.connect())
  const writer = new ConversationWriter(scene.list, { filter: parseFilter(filter), schemas: () => NO_SCHEMAS })
  for (const [index, bytes] of scene.frames.entries()) writer.take(index, bytes, [])
  expect(writer.output()).toHaveLength(0)
  writer.wait(1000)
  expect(/\[end not seen\]|$/.exec(utf8Decode(writer.output()))![0]).toBe(expected)
})

it('says when a pipe could not wait for a marker', async () => {
  const large = { key: null, value: new Uint8Array(1 << 20) }
  const filler = await Promise.all(
    times(33).map((i) => encodeRecords([{ baseOffset: BigInt(i + 1), records: [large] }])),
  )
  const segment = concat([first, ...filler, await markerAt(34, false)])
  const { out, notes } = await runWith(['records', '--filter', 'offset:0'], segment)
  expect(out).toContain('[end not seen]')
  expect(notes).toContain('1 frame was filtered or printed before its transaction had an outcome')
})

it.each([
  [0, 'PrepareCommit'],
  [ERROR.INVALID_PRODUCER_EPOCH, 'Ongoing'],
])('after a commit with the error code %i, the state panel says %s', async (errorCode, state) => {
  const scene = new Scene()
  const link = scene.connect()
  write(link)
  endTxn(link, true, errorCode)
  const { analysis } = await analyseCapture(toCapture(scene))
  expect(analysis.notes.model.transactions.all.get('t')?.state.value).toBe(state)
})

it.each(['pcapng', 'jsonl'])('calls no committed record aborted in a part without EndTxn, as %s', async (format) => {
  const listOutcomes = async (file: Uint8Array) => {
    const { out } = await runWith(['records', '-f', 'jsonl', '--filter', 'Produce'], file)
    return [...out.matchAll(/"transaction":"(\w+)"/g)].map(([, outcome]) => outcome)
  }
  const whole = readFileSync('public/captures/stories/transaction.pcap.gz')
  const { bytes } = await runWith(['frames', '-f', format, '--filter', 'Produce || InitProducerId'], whole)
  expect((await listOutcomes(whole)).slice(0, 2)).toEqual(['committed', 'committed'])
  expect((await listOutcomes(bytes)).slice(0, 2)).toEqual(['unknown', 'unknown'])
})
