/** Streams the tap's buffered and future frames as an endless pcapng capture. */
import { ConversationWriter } from '../../codec/index.ts'
import type { KeptFrames } from './kept-frames.ts'
import { readKept, type Step } from './read-kept.ts'

/** With `skipsCleared`, it leaves out the frames that were cleared in a page. */
export async function* captureStream(kept: KeptFrames, skipsCleared = false): AsyncGenerator<Uint8Array> {
  const { list } = kept
  // The buffer's frames are masked already.
  const writer = new ConversationWriter(list, { format: 'pcapng', showSecrets: true })
  /** The time of the last frame or close. */
  let time = 0
  const write = (step: Step): void => {
    if ('bytes' in step) {
      time = list.time(step.index)
      writer.take(step.index, step.bytes, [])
    } else if ('lost' in step) writer.remark(lostText(step.lost), time)
    else if (step.closed) {
      // A reader must also learn of a connection that the tap itself has ended.
      const { closed = { by: 'client', reset: false, time } } = step.closed
      time = closed.time
      writer.close({ ...step.closed, closed })
    } else writer.remark(step.remark ?? '', time)
  }
  yield writer.output()
  for await (const steps of readKept(kept, skipsCleared)) {
    for (const step of steps) write(step)
    yield writer.output()
  }
}

export const lostText = (count: number): string =>
  count === 1
    ? '1 frame is missing here: the output could not keep up with the traffic.'
    : `${String(count)} frames are missing here: the output could not keep up with the traffic.`
