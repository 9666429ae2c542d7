/** What a tap keeps, and then what comes, as a capture that never ends. */
import { PcapngWriter } from '../../codec/index.ts'
import type { KeptFrames } from './kept-frames.ts'
import { readKept, type Step } from './read-kept.ts'

/** `skipsCleared`: without the frames that somebody cleared in a page. */
export async function* captureStream(kept: KeptFrames, skipsCleared = false): AsyncGenerator<Uint8Array> {
  const { list } = kept
  const writer = new PcapngWriter()
  /** Microseconds since 1970, of the last frame. */
  let time = list.start
  const write = (step: Step): Uint8Array => {
    if ('bytes' in step) {
      const { index, bytes } = step
      time = list.start + list.time(index)
      return writer.frame(list.connections[list.connection(index)]!, list.isResponse(index), time, bytes)
    }
    if ('lost' in step) return writer.remark(lostText(step.lost), time)
    if (step.closed?.closed) time = list.start + step.closed.closed.time
    return step.closed ? writer.close(step.closed, time) : writer.remark(step.remark ?? '', time)
  }
  yield writer.head
  for await (const steps of readKept(kept, skipsCleared)) yield Buffer.concat(steps.map(write))
}

export const lostText = (count: number): string =>
  count === 1
    ? '1 frame is missing here: it came faster than it could be read.'
    : `${String(count)} frames are missing here: they came faster than they could be read.`
