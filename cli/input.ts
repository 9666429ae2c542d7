/** Connects the codec's file reader to files and standard input. */
import { decompressFile, type FileContent, openContent } from '../codec/index.ts'
import type { Io } from './io.ts'
import type { Progress } from './progress.ts'

/** Text up to this length is read at once, so its frames are counted before the first is printed. */
export const SECTION_LENGTH = 8 << 20

export interface Input extends FileContent {
  /** Whether decompression has stopped early. A note has said why. */
  readonly isDamaged: () => boolean
}

/** With `isRaw`, the bytes are neither decompressed nor taken for text. Throws InputError and UsageError. */
export async function openInput(file: string | undefined, io: Io, progress: Progress, isRaw = false): Promise<Input> {
  let isDamaged = false
  const note = (text: string): void => {
    progress.clear()
    io.note(text)
  }
  async function* read(): AsyncGenerator<Uint8Array> {
    let bytes = 0
    for await (const chunk of io.chunks(file)) {
      progress.step(`Reading: ${((bytes += chunk.length) / 2 ** 20).toFixed(1)} MiB`)
      yield chunk
    }
  }
  if (isRaw) return { head: new Uint8Array(0), chunks: read(), text: undefined, isDamaged: () => false }
  const chunks = decompressFile(read(), (text) => {
    isDamaged = true
    note(text)
  })
  return { ...(await openContent(chunks, note)), isDamaged: () => isDamaged }
}
