/** The steps of a transactional producer, and the outcomes that records and the strip give its batches. */
import { Readable } from 'node:stream'
import { expect } from 'vitest'
import { concat } from '../bytes/byte-arrays.ts'
import { API, encodeRecords, finalStrip } from '../index.ts'
import { readRecords } from '../public/read-capture.ts'
import { type Body, Scene, toCapture } from './scene.ts'
import { batchOf, fetch, type Link, produce, produced, times } from './scene-steps.ts'

export const PRODUCER = { producerId: 7n, producerEpoch: 0 }

export const dataAt = (offset: number, more: Body = {}): Promise<Uint8Array> =>
  batchOf(1, { ...PRODUCER, attributes: 0x10, baseOffset: BigInt(offset), baseSequence: offset, ...more })
export const markerAt = (offset: number, isCommit: boolean, more: Body = {}): Promise<Uint8Array> => {
  const record = { key: Uint8Array.of(0, 0, 0, Number(isCommit)), value: new Uint8Array(6) }
  return encodeRecords([{ ...PRODUCER, attributes: 0x30, baseOffset: BigInt(offset), records: [record], ...more }])
}
export const first = await dataAt(0)

export const write = (link: Link, records = first, offset = 0, errorCode = 0): number =>
  link.call(1, 'Produce v9', { transactionalId: 't', ...produce(records) }, produced(offset, errorCode))
export const endTxn = (link: Link, committed: boolean, errorCode = 0, producerEpoch = 0): number =>
  link.call(2, 'EndTxn v3', { transactionalId: 't', ...PRODUCER, producerEpoch, committed }, { errorCode })
export const sendMarker = (link: Link, transactionResult: boolean, producerEpoch: number): number =>
  link.call(3, 'WriteTxnMarkers v1', {
    markers: [{ ...PRODUCER, producerEpoch, transactionResult, topics: [{ name: 'a', partitionIndexes: [0] }] }],
  })
export const read = (link: Link, batches: Uint8Array[], isolationLevel = 0, more: Body = {}): void =>
  fetch(link, 4, 0, 1000, { records: concat(batches), ...more }, { isolationLevel })

/** Of all records but markers. A file and a pipe have to agree, unless the pipe cannot know. */
export async function outcomesOf(
  play: (link: Link, scene: Scene) => unknown,
  skipsPipe = false,
): Promise<(string | undefined)[]> {
  const scene = new Scene()
  await play(scene.connect(), scene)
  const capture = toCapture(scene)
  const [inFile, inPipe] = [[], []] as [(string | undefined)[], (string | undefined)[]]
  for await (const { control, transaction } of readRecords(capture)) if (control === null) inFile.push(transaction)
  const chunks = times(Math.ceil(capture.length / 99)).map((i) => capture.slice(99 * i, 99 * i + 99))
  for await (const { control, transaction } of readRecords(Readable.from(chunks)))
    if (control === null) inPipe.push(transaction)
  if (!skipsPipe) expect(inPipe).toEqual(inFile)
  // The strip shows each offset once, and the first record is at offset 0.
  const { model, list } = scene
  const cluster = model.clusters.idOf(
    model.clusterAt(times(list.length).findIndex((i) => list.apiKey(i) === API.Produce)),
  )
  const kind = finalStrip(model, { topic: 'a', partition: 0, cluster }, { range: [0, 1] })?.cells[0]?.kind
  if (inFile[0] !== undefined) expect(kind === 'open' || kind === 'undecided' ? 'unknown' : kind).toBe(inFile[0])
  return inFile
}