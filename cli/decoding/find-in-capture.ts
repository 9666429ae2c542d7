/** The frames of a capture, in the sections in which `decode` prints them. */
import { PassThrough } from 'node:stream'
import { type FoundSection, type FrameFinder, type FrameList, InputError, ListedChunks } from '../../codec/index.ts'
import { noteCoverage } from '../input/coverage.ts'
import { type Inputs, readInputs } from '../input/read-inputs.ts'
import { type Input, SECTION_LENGTH } from '../input/open-file.ts'
import type { Io } from '../process/io.ts'
import type { ProgressLine } from '../process/progress.ts'
import type { InputFrame } from './decode-frames.ts'

/** A capture with up to this many bytes of frames is read at once, so its frames are counted before the first is printed. */
const SECTION_BYTES = SECTION_LENGTH / 2

export async function* findInCapture(
  inputs: Inputs,
  list: FrameList,
  finder: FrameFinder,
  io: Io,
  progress: ProgressLine,
): AsyncGenerator<FoundSection, undefined> {
  const listed = new ListedChunks(list)
  // Reading pauses until the section has been consumed.
  const sections = new PassThrough({ objectMode: true, highWaterMark: 1 })
  async function* follow(chunks: Input['chunks']): Input['chunks'] {
    for await (const chunk of chunks) {
      // An empty chunk says that live input is idle.
      const isIdle = chunk.length === 0
      yield chunk
      if (listed.size > (isIdle ? 0 : SECTION_BYTES))
        await new Promise((resolve) => sections.write(listed.drain(), resolve))
    }
  }
  readInputs(inputs, list, io, { sink: listed.add, onClose: listed.close, progress, follow }).then(
    () => sections.end(),
    (error: unknown) => sections.destroy(error as Error),
  )
  const find = async (
    { chunks, leftOut, misordered }: ReturnType<ListedChunks['drain']>,
    isLast: boolean,
  ): Promise<FoundSection> => {
    const firstChunk = finder.chunkCount
    const found = await finder.find({ form: 'frame-lines', chunks, skipped: [], alternatives: [] })
    async function* frames(): AsyncGenerator<InputFrame> {
      for await (const frame of found.frames) {
        const outOfTurn = misordered.get(frame.chunk - firstChunk)
        yield outOfTurn ? { ...frame, outOfTurn } : frame
      }
    }
    return { ...found, frames: frames(), isLast, skippedLines: leftOut, damagedLines: [] }
  }
  for await (const section of sections) yield await find(section as ReturnType<ListedChunks['drain']>, false)
  noteCoverage(io, list)
  if (list.length === 0) throw new InputError('The input has no Kafka frame.')
  yield await find(listed.drain(true), true)
}
