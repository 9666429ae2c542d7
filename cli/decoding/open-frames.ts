/** Opens the input of `decode`. A capture is read as by `wirescope frames`, and any other input as a paste. */
import { PassThrough } from 'node:stream'
import {
  captureForm,
  type FindOptions,
  findFramesInFile,
  type FoundSection,
  FrameFinder,
  FrameList,
  hasUnreadableInput,
  InputError,
  ListedChunks,
} from '../../codec/index.ts'
import { fileArgument } from '../process/arguments.ts'
import { noteCoverage } from '../input/coverage.ts'
import { type Inputs, readInputs } from '../input/read-inputs.ts'
import { type Input, openInput, SECTION_LENGTH } from '../input/open-file.ts'
import type { Io } from '../process/io.ts'
import type { ProgressLine } from '../process/progress.ts'
import type { InputFrame } from './decode-frames.ts'

/** A capture with up to this many bytes of frames is read at once, so its frames are counted before the first is printed. */
const SECTION_BYTES = SECTION_LENGTH / 2

export interface OpenedFrames {
  /** The frames of each must be read before the next. */
  readonly sections: AsyncGenerator<FoundSection, undefined>
  readonly isCapture: boolean
  readonly isDamaged: () => boolean
}

/** `content` is that of the file, if it was read already. Throws InputError and UsageError. */
export async function openFrames(
  inputs: Inputs,
  content: Uint8Array | undefined,
  options: FindOptions,
  io: Io,
  progress: ProgressLine,
): Promise<OpenedFrames> {
  const file = fileArgument({ positionals: inputs.names })
  const isRaw = options.form === 'binary'
  const input = await openInput(content ?? file, io, progress, isRaw)
  // A dump such as that of `tcpdump -X` can be decrypted too.
  if (!captureForm(input.head) && (inputs.keyLogs.size === 0 || isRaw))
    return {
      sections: findFramesInFile(input, { ...options, explainsErrors: true }, SECTION_LENGTH),
      isCapture: false,
      isDamaged: input.isDamaged,
    }
  const list = new FrameList()
  const opened = [{ name: file ?? '-', chunks: input.chunks }]
  return {
    sections: findInCapture({ ...inputs, opened }, list, new FrameFinder(options), io, progress),
    isCapture: true,
    isDamaged: () => input.isDamaged() || hasUnreadableInput(list.skipped),
  }
}

async function* findInCapture(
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
