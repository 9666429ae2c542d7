/** Everything that a person can paste: dumps, logs of clients and brokers, frames as JSON Lines. */
import { concat } from '../../bytes/byte-arrays.ts'
import { findFrames } from '../../find-frames/find-frames.ts'
import { formatInputProblem } from '../../input/format-input.ts'
import { isInputProblem } from '../../input/parsed-input.ts'
import { readDumpedCapture } from '../capture/capture.ts'
import type { FileSource } from '../source.ts'
import { FrameLister } from './frame-lister.ts'

/** The last source of the table: it accepts what no other does. */
export const TEXT: FileSource = {
  name: 'text',
  buffersFrames: true,
  reread({ buffered }, _, frames, sink) {
    for (const frame of frames) sink(frame, buffered.get(frame)!.bytes, buffered.get(frame)!.gaps)
  },
  accepts: () => true,
  async read(input, list, options) {
    const { signal, onRemark } = options
    const chunks: Uint8Array[] = []
    for await (const chunk of input.chunks) chunks.push(chunk.slice())
    const { input: found, frames, refused, count } = await findFrames(concat(chunks), signal ? { signal } : {})
    if (isInputProblem(found)) {
      onRemark?.(formatInputProblem(found))
      return
    }
    for (const { line, reason } of refused) onRemark?.(`Line ${String(line)} cannot be encoded: ${reason}`)
    if (found.capture && readDumpedCapture(found.capture, list, options)) return
    if (refused.length === 0 && count === 0) return
    const lister = new FrameLister(list, options)
    if (count === 0) lister.connect()
    for await (const frame of frames) lister.add(frame)
  },
}
