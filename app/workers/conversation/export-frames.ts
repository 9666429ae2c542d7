/** Reads frames of a conversation again, and writes them to a blob. */
import {
  ConversationWriter,
  toRecordFrame,
  type Connection,
  type FactReader,
  type FrameFacts,
  type Gap,
  type StoredConversation,
} from '../../../codec/index.ts'
import type { ExportForm } from './types.ts'

/** How many frames are read at once, before they are written. */
const BATCH_SIZE = 2000

/** Writes frames to a blob, in the order of the list. Failed connection attempts are written only to captures. */
export async function exportFrames(
  stored: StoredConversation,
  options: {
    readonly format: ExportForm
    readonly showSecrets: boolean
    /** Learns from every frame that is written, so that the caller can tell which topic names the file lacks. */
    readonly saved: FactReader
    readonly factsOf: (frame: number) => FrameFacts | undefined
  },
  frames: readonly number[],
  failures: readonly Connection[],
): Promise<Blob> {
  const { list } = stored
  const writer = new ConversationWriter(list, options)
  // Collect the output as blobs, which the browser can move to disk.
  const parts: Blob[] = []
  const flush = (): void => void parts.push(new Blob([new Uint8Array(writer.output())]))
  // Frames with missing bytes would lead readers of raw frames to a wrong offset.
  const wanted = Int32Array.from(frames.filter((frame) => options.format !== 'raw' || list.isComplete(frame))).sort()
  const lastFrames = new Map<number, number>()
  for (const index of wanted) lastFrames.set(list.connection(index), index)
  for (let at = 0; at < wanted.length; at += BATCH_SIZE) {
    const batch = [...wanted.subarray(at, at + BATCH_SIZE)]
    // Frames arrive in file order, so they are collected first. Those of a tap can be dropped meanwhile.
    const found = new Map<number, readonly [Uint8Array, readonly Gap[]]>()
    await stored.readFrames(batch, (index, bytes, gaps) => found.set(index, [bytes.slice(), gaps]))
    for (const index of batch) {
      const frame = found.get(index)
      if (frame) {
        writer.take(index, ...frame)
        options.saved.learn(toRecordFrame(list, index, ...frame))
      }
      if (lastFrames.get(list.connection(index)) === index) writer.close(list.connections[list.connection(index)]!)
    }
    flush()
  }
  for (const connection of failures) writer.attempt(connection)
  writer.end()
  flush()
  return new Blob(parts)
}
