/** Makes a source of a capture format, which only has to find the packets of a file. */
import { concat } from '../../bytes/byte-arrays.ts'
import type { FileSource, PacketFormat, StoredInput } from '../source.ts'
import { CaptureReader } from './capture.ts'
import { FrameCollector } from './frame-collector.ts'

/** The first chunk is small, because most frames end in it. */
const MIN_CHUNK_BYTES = 1 << 16
const MAX_CHUNK_BYTES = 1 << 20

export const captureSource = (format: PacketFormat): FileSource => ({
  ...format,
  async read(input, list, options) {
    const capture = new CaptureReader(list, options)
    await format.readPackets(input, list, options, capture)
    capture.end()
  },
  async reread({ files, tls }, list, frames, sink) {
    const collector = new FrameCollector(list, frames, tls)
    const capture = new CaptureReader(list, { segments: collector })
    capture.hasStart = true
    const frameOffset = list.place(frames[0]!)
    // A frame can continue in the next file.
    for (const { input, source, heads, offset } of files.slice(
      files.findLastIndex((file) => file.offset <= frameOffset),
    )) {
      const start = Math.max(0, frameOffset - offset)
      const before = heads.filter((one) => one.place < start)
      const head = concat(before.slice(before.findLastIndex(({ isFirst }) => isFirst)).map(({ bytes }) => bytes))
      capture.startFile(offset + start - head.length)
      await source.readPackets!(
        { name: input.name, chunks: readFrom(input, head, start, collector) },
        list,
        {},
        capture,
      )
      if (collector.isDone) break
    }
    collector.emit(sink)
  },
})

async function* readFrom(
  { size, read }: StoredInput,
  head: Uint8Array,
  start: number,
  collector: FrameCollector,
): AsyncGenerator<Uint8Array> {
  yield head
  for (
    let at = start, length = MIN_CHUNK_BYTES;
    at < size && !collector.isDone;
    length = Math.min(MAX_CHUNK_BYTES, length * 2)
  ) {
    const end = Math.min(size, at + length)
    yield await read(at, end)
    at = end
  }
}

export const damagedAt = (offset: number): string =>
  `The file is damaged at offset ${String(offset)}; reading continues after the damage.`

export const truncatedAt = (offset: number, part: string): string =>
  `The capture is truncated: it ends inside the ${part} at offset ${String(offset)}. Everything before that was read.`
