/** Recorded incidents as sequence diagrams, for tests. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import {
  buildSequence,
  ConversationAnalysis,
  describeRows,
  rowText,
  type SequenceOptions,
  StoredConversation,
} from '../index.ts'
import { storedInput } from './traffic/scripted.ts'

export const incidentBytes = (name: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(gunzipSync(readFileSync(`codec/testdata/incidents/${name}.pcap.gz`)))

/** Reads a capture once. `draw` lays it out, and describes all rows. */
export async function analyseCapture(bytes: Uint8Array) {
  const stored = new StoredConversation()
  await stored.add(storedInput(bytes))
  const analysis = new ConversationAnalysis(stored.list)
  const frames: Uint8Array[] = []
  await stored.readAll((index, frame, gaps) => {
    frames[index] = frame.slice()
    analysis.search(index, frame, gaps)
  })
  analysis.drainCompleted()
  const draw = (options?: SequenceOptions, exchanges?: Iterable<number>) => {
    const sequence = buildSequence(analysis, options, exchanges)
    const lanes = sequence.lanes.shown
    const rows = describeRows(sequence, 0, Infinity, (frame) => frames[frame])
    return { sequence, lanes, rows, lines: rows.map((row) => rowText(row, lanes)) }
  }
  const read = () => Promise.resolve(new Map(frames.entries()))
  return { stored, analysis, frames, read, draw }
}