/** Connects the codec's file reader to files and standard input. */
import {
  decompressFile,
  describeUnsupported,
  InputError,
  openContent,
  plainBytes,
  readAllBytes,
  textInBytes,
  type FileContent,
} from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import type { ProgressLine } from '../process/progress.ts'

/** Text up to this length is read at once, so its frames are counted before the first is printed. */
export const SECTION_LENGTH = 8 << 20

export interface Input extends FileContent {
  /** Whether decompression has stopped early. A note has said why. */
  readonly isDamaged: () => boolean
}

/** Opens a file, standard input, or bytes that were read already. With `isRaw`, the bytes are neither decompressed nor taken for text. `onInvalid` replaces the note on a line that is not UTF-8. Throws InputError and UsageError. */
export async function openInput(
  file: string | Uint8Array | undefined,
  io: Io,
  progress: ProgressLine,
  isRaw = false,
  onInvalid?: (line: number) => void,
): Promise<Input> {
  let isDamaged = false
  const note = (text: string): void => {
    progress.clear()
    io.note(text)
  }
  async function* read(): AsyncGenerator<Uint8Array> {
    let bytes = 0
    for await (const chunk of file instanceof Uint8Array ? [file] : io.chunks(file)) {
      progress.step(`Reading: ${((bytes += chunk.length) / 2 ** 20).toFixed(1)} MiB`)
      yield chunk
    }
  }
  if (isRaw) return { head: new Uint8Array(0), chunks: read(), text: undefined, isDamaged: () => false }
  const chunks = decompressFile(read(), (text) => {
    isDamaged = true
    note(text)
  })
  return { ...(await openContent(chunks, note, { onInvalid })), isDamaged: () => isDamaged }
}

const MAX_SETTINGS_BYTES = 4 << 20

/** Throws InputError as soon as the limit is exceeded. */
export async function readAtMost(
  chunks: AsyncIterable<Uint8Array>,
  maxBytes: number,
  name: string,
): Promise<Uint8Array> {
  async function* limited(): AsyncGenerator<Uint8Array> {
    let length = 0
    for await (const chunk of chunks) {
      if ((length += chunk.length) > maxBytes)
        throw new InputError(`${name} exceeds the limit of ${Math.round(maxBytes / 2 ** 20)} MiB.`)
      yield plainBytes(chunk)
    }
  }
  return readAllBytes(limited())
}

/** The text of a small file, such as properties or PEM, with U+FFFD for invalid UTF-8. Undefined if it is binary. Throws InputError. */
export async function readSettingsFile(file: string, io: Io): Promise<string | undefined> {
  const bytes = await readAtMost(io.chunks(file), MAX_SETTINGS_BYTES, file)
  const refusal = describeUnsupported(bytes)
  if (refusal !== undefined) throw new InputError(`${file}: ${refusal}`)
  return bytes.length === 0 ? '' : textInBytes(bytes)?.replace(/\r\n?/g, '\n')
}
