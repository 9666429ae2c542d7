/**
 * Reads an input only as fast as its frames are used. A source pulls chunks and pushes frames into a sink; here it is
 * suspended between two chunks, until the caller asks for the next step.
 *
 *     caller:  next() ............. uses the frames   next() ........
 *     source:        reads chunk 1 | waits ..........|      chunk 2 |
 */
import type { FrameList } from '../conversation/frame-list.ts'
import { markIdle } from './live-chunks.ts'
import { selectLiveFiles } from './log/live-files.ts'
import { decompressFile } from './read-file.ts'
import type { ReadOptions, SourceInput } from './source.ts'
import { InputSequence } from './sources.ts'

/** The frames of one step are in memory together. */
const STEP_BYTES = 1 << 16

/** After `idle`, live input has nothing more for now. */
export type ReadStep = 'chunk' | 'idle'

/** The input can be compressed. It is closed when the generator ends, also early. Needs `loadCodecs`. */
export async function* readInSteps(
  input: SourceInput,
  list: FrameList,
  options: ReadOptions,
): AsyncGenerator<ReadStep, void> {
  const source = input.chunks[Symbol.asyncIterator]()
  let pendingReads = 0
  const next = (): Promise<IteratorResult<Uint8Array>> => {
    pendingReads++
    return Promise.resolve(source.next()).finally(() => pendingReads--)
  }

  let report: (step: ReadStep | 'end') => void
  let resume = (): void => undefined
  const nextReport = (): Promise<ReadStep | 'end'> => new Promise((resolve) => (report = resolve))
  const pause = (step: ReadStep): Promise<void> =>
    new Promise((resolve) => {
      resume = resolve
      report(step)
    })
  async function* withPauses(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      let at = 0
      do {
        yield chunk.subarray(at, (at += STEP_BYTES))
        await pause(chunk.length === 0 ? 'idle' : 'chunk')
      } while (at < chunk.length)
    }
  }

  await selectLiveFiles([input], { list, onRemark: options.onRemark })
  const sequence = new InputSequence(list, options)
  const chunks = decompressFile(markIdle({ next }), sequence.reportersOf(input).onDamage)
  let reported = nextReport()
  const reading = sequence.read({ ...input, chunks: withPauses(chunks) }).then(() => sequence.end())
  const reportEnd = (): void => report('end')
  reading.then(reportEnd, reportEnd)
  try {
    for (let step = await reported; step !== 'end'; step = await reported) {
      yield step
      reported = nextReport()
      resume()
    }
    await reading
  } finally {
    const closing = Promise.resolve(source.return?.())
    // A generator closes only after its pending read, which live input may never finish.
    if (pendingReads === 0) await closing
    else closing.catch(() => undefined)
  }
}
