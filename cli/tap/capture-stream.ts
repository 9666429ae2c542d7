/** Streams the tap's buffered and future frames as an endless pcapng capture. */
import { ConversationWriter } from '../../codec/index.ts'
import { type BufferEntry, type FrameBuffer, readBuffer } from './frame-buffer.ts'

/** With `skipsCleared`, it leaves out the frames that were cleared in a page. */
export async function* captureStream(buffer: FrameBuffer, skipsCleared = false): AsyncGenerator<Uint8Array> {
  const { list } = buffer
  // The buffer's frames are masked already.
  const writer = new ConversationWriter(list, { format: 'pcapng', showSecrets: true })
  /** The time of the last frame or close. */
  let time = 0
  const write = (entry: BufferEntry): void => {
    if ('bytes' in entry) {
      time = list.time(entry.index)
      writer.take(entry.index, entry.bytes, [])
    } else if ('lost' in entry) writer.remark(describeLostFrames(entry.lost), time)
    else if (entry.closed) {
      // A reader must also learn of a connection that the tap itself has ended.
      const { closed = { by: 'client', reset: false, time } } = entry.closed
      time = closed.time
      writer.close({ ...entry.closed, closed })
    } else writer.remark(entry.remark ?? '', time)
  }
  yield writer.output()
  for await (const entries of readBuffer(buffer, skipsCleared)) {
    for (const entry of entries) write(entry)
    yield writer.output()
  }
}

export const describeLostFrames = (count: number): string =>
  count === 1
    ? '1 frame is missing here: the output could not keep up with the traffic.'
    : `${String(count)} frames are missing here: the output could not keep up with the traffic.`
