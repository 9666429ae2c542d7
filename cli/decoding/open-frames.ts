/** Opens the input of `decode`. A capture is read as by `wirescope frames`, and any other input as a paste. */
import {
  captureForm,
  checkWholeSize,
  findFramesInFile,
  type FindOptions,
  type FoundSection,
  FrameFinder,
  FrameList,
  hasUnreadableInput,
} from '../../codec/index.ts'
import { fileArgument } from '../process/arguments.ts'
import type { Inputs } from '../input/read-inputs.ts'
import { openInput, SECTION_LENGTH } from '../input/open-file.ts'
import type { Io } from '../process/io.ts'
import type { ProgressLine } from '../process/progress.ts'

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
  if (!captureForm(input.head) && (inputs.keyLogs.size === 0 || isRaw)) {
    // Only text is read in sections.
    if (!input.text) checkWholeSize((file === undefined || file === '-' ? io.sizeOfStdin?.() : io.sizeOf?.(file)) ?? 0)
    return {
      sections: findFramesInFile(input, { ...options, explainsErrors: true }, SECTION_LENGTH),
      isCapture: false,
      isDamaged: input.isDamaged,
    }
  }
  // Most inputs are texts, which start sooner without the readers of captures.
  const { findInCapture } = await import('./find-in-capture.ts')
  const list = new FrameList()
  const opened = [{ name: file ?? '-', chunks: input.chunks }]
  return {
    sections: findInCapture({ ...inputs, opened }, list, new FrameFinder(options), io, progress),
    isCapture: true,
    isDamaged: () => input.isDamaged() || hasUnreadableInput(list.skipped),
  }
}
