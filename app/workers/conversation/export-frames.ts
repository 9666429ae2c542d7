/** Reads frames of a conversation again, and writes them to a blob. */
import {
  ConversationWriter,
  describeUnsavedFailures,
  framesOf,
  isFirst,
  sidesOf,
  toRecordFrame,
  type Connection,
  type FactReader,
  type FrameFacts,
  type FrameList,
  type Gap,
  type StoredConversation,
} from '../../../codec/index.ts'
import type { ExportForm } from './types.ts'
import { CHANGED_FILE, NOT_SAVED } from '../unreadable-file.ts'

/** How many frames are read at once, before they are written. */
const BATCH_SIZE = 2000

const SECRETS_ADVICE = 'For the real bytes, save again with Include secrets.'

/** No filter selects failed attempts to connect, but they prove an outage. So those in the time of the exchanges go with them. */
export function selectDuring(
  list: FrameList,
  exchanges: readonly number[],
  attempts: readonly Connection[],
): Connection[] {
  if (exchanges.length === 0) return []
  const from = exchanges[0]! > list.first ? list.time(exchanges[0]! - 1) : -Infinity
  let next = exchanges.at(-1)! + 1
  while (next < list.length && !isFirst(list, next)) next++
  const to = next < list.length ? list.time(next) : Infinity
  return attempts.filter(({ time = 0 }) => time >= from && time <= to)
}

/** Writes frames to a blob, in the order of the list. Failed connection attempts are written only to captures. */
export async function exportFrames(
  stored: StoredConversation,
  options: {
    readonly format: ExportForm
    readonly showSecrets: boolean
    /** Learns from every frame that is written, so that the caller can tell which topic names the file lacks. */
    readonly saved: FactReader
    /** The frames before this one were there to choose from. Those that are not written make the file a part. */
    readonly end: number
    readonly factsOf: (frame: number) => FrameFacts | undefined
    readonly onWarning: (text: string) => void
  },
  frames: readonly number[],
  failures: readonly Connection[],
): Promise<Blob> {
  const { list } = stored
  const writer = new ConversationWriter(list, { ...options, holdsLastLine: true, secretsAdvice: SECRETS_ADVICE })
  // Collect the output as blobs, which the browser can move to disk.
  const parts: Blob[] = []
  const flush = (): void => void parts.push(new Blob([new Uint8Array(writer.output())]))
  // Frames with missing bytes would lead readers of raw frames to a wrong offset.
  const wanted = Int32Array.from(frames.filter((frame) => options.format !== 'raw' || list.isComplete(frame))).sort()
  const lastFrames = new Map<number, number>()
  for (const index of wanted) lastFrames.set(list.connection(index), index)
  let next = list.first
  let written = 0
  const omitBefore = (end: number): void => {
    for (next = Math.max(next, list.first); next < Math.min(end, options.end); next++) {
      const first = next
      const facts = (): FrameFacts[] => framesOf(list, first).flatMap((frame) => options.factsOf(frame) ?? [])
      if (isFirst(list, first) && list.kind(first) !== 'other-bytes')
        writer.omit({ list, ...sidesOf(list, first), facts })
    }
    next = end + 1
  }
  for (let at = 0; at < wanted.length; at += BATCH_SIZE) {
    const batch = [...wanted.subarray(at, at + BATCH_SIZE)]
    // Frames arrive in file order, so they are collected first. Those of a tap can be dropped meanwhile.
    const found = new Map<number, readonly [Uint8Array, readonly Gap[]]>()
    await stored.readFrames(batch, (index, bytes, gaps) => found.set(index, [bytes.slice(), gaps]))
    for (const index of batch) {
      const frame = found.get(index)
      if (frame) {
        written++
        omitBefore(index)
        writer.take(index, ...frame)
        options.saved.learn(toRecordFrame(list, index, ...frame))
      }
      if (lastFrames.get(list.connection(index)) === index) writer.close(list.connections[list.connection(index)]!)
    }
    flush()
  }
  if (written < wanted.length && list.unreadableFiles.size > 0) {
    if (written === 0) throw new Error(NOT_SAVED)
    options.onWarning(`Only a part was saved, because ${CHANGED_FILE}.`)
  }
  omitBefore(options.end)
  for (const connection of failures) writer.attempt(connection)
  if (options.format === 'jsonl') describeUnsavedFailures(failures).forEach((text) => options.onWarning(text))
  writer.end()
  flush()
  for (const note of writer.listNotes()) options.onWarning(note)
  return new Blob(parts)
}
