/** Streams the tap's buffered and future frames as an endless pcapng capture. */
import { ConversationWriter, formatQuantity } from '../../codec/index.ts'
import type { Io, OutputFile } from '../process/io.ts'
import { type BufferEntry, type FrameBuffer, readBuffer } from './frame-buffer.ts'

/** Without traffic, the stream says this often that the tap is running. In a long silence, it says so ever more rarely. */
const MIN_TICK_MS = 250
const TICK_SHARE = 0.01

/** Resolves to undefined after the timeout. */
async function within<Result>(timeoutMs: number, promise: Promise<Result>): Promise<Result | undefined> {
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise<undefined>((resolve) => (timer = setTimeout(() => resolve(undefined), timeoutMs).unref()))
  return Promise.race([promise, timeout]).finally(() => clearTimeout(timer))
}

interface CaptureOptions {
  readonly skipsCleared?: boolean
  /** Gets the number of frames that the buffer has dropped before they were written. */
  readonly onLost?: (count: number) => void
}

/** With `skipsCleared`, it leaves out the frames that were cleared in a page. */
export async function* captureStream(
  buffer: FrameBuffer,
  { skipsCleared = false, onLost }: CaptureOptions = {},
): AsyncGenerator<Uint8Array> {
  const { list } = buffer
  // The buffer's frames are masked already.
  const writer = new ConversationWriter(list, { format: 'pcapng', showSecrets: true })
  /** The time of the last frame or close. */
  let time = 0
  const write = (entry: BufferEntry): void => {
    if ('bytes' in entry) {
      time = list.time(entry.index)
      writer.take(entry.index, entry.bytes, [])
    } else if ('lost' in entry) {
      writer.remark(describeLostFrames(entry.lost), time)
      onLost?.(entry.lost)
    } else if (entry.closed) {
      // A reader must also learn of a connection that the tap itself has ended.
      const { closed = { by: 'client', reset: false, time } } = entry.closed
      time = closed.time
      writer.close({ ...entry.closed, closed })
    } else writer.remark(entry.remark ?? '', time)
  }
  yield writer.output()
  const slices = readBuffer(buffer, skipsCleared)
  let next = slices.next()
  while (true) {
    const silenceMs = (buffer.now() - time) / 1000
    const slice = await within(Math.max(MIN_TICK_MS, TICK_SHARE * silenceMs), next)
    if (slice?.done === true) break
    if (slice) for (const entry of slice.value) write(entry)
    else writer.tick(buffer.now())
    yield writer.output()
    if (slice) next = slices.next()
  }
  writer.end()
  yield writer.output()
}

export const describeLostFrames = (count: number): string =>
  count === 1
    ? '1 frame is missing here: the output could not keep up with the traffic.'
    : `${String(count)} frames are missing here: the output could not keep up with the traffic.`

/** Resolves to false if the buffer ends without such a frame. */
async function waitForFrame(buffer: FrameBuffer, awaited: AwaitedFrame): Promise<boolean> {
  const { list } = buffer
  let next = 0
  while (true) {
    for (; next < list.length; next++) if (awaited === 'frame' || list.isResponse(next)) return true
    if (buffer.isEnded) return false
    await buffer.waitForMore()
  }
}

/** What is worth more than an earlier capture. The requests of `check` are its own, so they are not. */
type AwaitedFrame = 'frame' | 'response'

/**
 * Writes the buffer into a file, until it ends. A file with content is replaced only once the awaited frame has come. A
 * full disk ends only the file. False if the file lacks frames that it should have.
 */
export async function recordCapture(
  buffer: FrameBuffer,
  file: OutputFile,
  awaited: AwaitedFrame,
  io: Io,
): Promise<boolean> {
  let lost = 0
  const onLost = (count: number): void => void (lost += count)
  try {
    try {
      if (file.hasContent === true && !(await waitForFrame(buffer, awaited)))
        io.note(`No ${awaited} came, so the existing file was not replaced.`)
      else for await (const bytes of captureStream(buffer, { onLost })) await file.write(bytes)
    } finally {
      await file.close()
    }
  } catch (error) {
    io.note(`The capture is truncated, because writing failed: ${(error as Error).message}`)
    return false
  }
  if (lost > 0) io.note(`The capture lacks ${formatQuantity(lost, 'frame')}: writing was too slow. Raise --keep.`)
  return lost === 0
}
