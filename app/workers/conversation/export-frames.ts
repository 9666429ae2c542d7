/** Frames of a conversation as a file for other programs. */
import {
  frameLine,
  PcapngWriter,
  specOf,
  utf8Encode,
  type Connection,
  type StoredConversation,
} from '../../../codec/index.ts'
import type { ExportForm } from './types.ts'

/** Frames that are read before their bytes go to the file. */
const TOGETHER = 2000

/** Frames are written in the order of the list. Attempts to connect are only in captures. */
export async function exportFrames(
  stored: StoredConversation,
  form: ExportForm,
  frames: readonly number[],
  failures: readonly Connection[] = [],
): Promise<Blob> {
  const { list } = stored
  const writer = new PcapngWriter(list)
  const parts: Blob[] = form === 'pcapng' ? [new Blob([new Uint8Array(writer.head)])] : []
  // Frames with missing bytes would lead readers of raw frames to a wrong place.
  const wanted = Int32Array.from(form === 'raw' ? frames.filter((frame) => list.isComplete(frame)) : frames).sort()
  const lastFrames = new Map<number, number>()
  for (const index of wanted) lastFrames.set(list.connection(index), index)
  for (let at = 0; at < wanted.length; at += TOGETHER) {
    const some = [...wanted.subarray(at, at + TOGETHER)]
    const found = new Map<number, Uint8Array<ArrayBuffer>[]>()
    // Frames are read in the order of the file, so the last one of a connection can come early.
    const closes: (() => void)[] = []
    await stored.readFrames(some, (index, bytes, gaps) => {
      const { side = 'request', version = -1 } = specOf(list, index, bytes)
      const connection = list.connections[list.connection(index)]!
      const block =
        form === 'raw'
          ? bytes
          : form === 'jsonl'
            ? utf8Encode(`${frameLine({ side, apiKey: list.apiKey(index), version, bytes })}\n`)
            : writer.frame(connection, list.isResponse(index), list.start + list.time(index), bytes, gaps)
      const closed = form === 'pcapng' && lastFrames.get(connection.index) === index ? connection.closed : undefined
      found.set(index, [new Uint8Array(block)])
      if (closed)
        closes.push(() => found.get(index)!.push(new Uint8Array(writer.close(connection, list.start + closed.time))))
    })
    for (const close of closes) close()
    // Frames of a tap can be dropped meanwhile. The browser can keep a blob outside the memory.
    parts.push(new Blob(some.flatMap((index) => found.get(index) ?? [])))
  }
  if (form === 'pcapng')
    parts.push(new Blob(failures.map((one) => new Uint8Array(writer.attempt(one, list.start + (one.time ?? 0))))))
  return new Blob(parts)
}
