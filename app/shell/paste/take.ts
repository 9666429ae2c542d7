/** Gives what was pasted, dropped or chosen to the paste box. */
import { captureForm, hexText, storedKind, textInBytes } from '../../../codec/index.ts'
import { warn } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { openFiles } from '../conversation/open-files.ts'
import { pasteStore } from './paste-store.ts'

/** Larger files are refused, except those that are read where they are. */
const MOST_BYTES = 64 << 20
/** Bytes by which a file is recognised. */
const HEAD = 24
/** Binary data up to this is put into the box as hexadecimal, where it can be changed. */
const MOST_AS_TEXT = 1 << 20

/** Has the bytes of frames read in place of the text that they came from: one line of hexadecimal for each. */
export function takeFrames(frames: readonly Uint8Array[]): void {
  const { setText, setFile } = pasteStore.getState()
  const size = frames.reduce((sum, bytes) => sum + bytes.length, 0)
  if (size <= MOST_AS_TEXT) setText(frames.map((bytes) => hexText(bytes)).join('\n'), true)
  else
    setFile(
      new File(
        frames.map((bytes) => new Uint8Array(bytes)),
        'Edited bytes',
      ),
    )
}

/**
 * Has a text, or the content of files, read at once. Captures, files of a broker, and several files at once are opened on the
 * page of conversations, by `open`. False if they were; otherwise the paste box has them.
 */
export async function take(from: string | readonly File[], open = openFiles): Promise<boolean> {
  const { setText, setFile } = pasteStore.getState()
  if (typeof from === 'string') {
    setText(from, true)
    return true
  }
  const files = await Promise.all(from.map(unpacked))
  const [file] = files
  if (!file) return false
  if (files.every(({ size }) => size === 0)) {
    warn(`${file.name} is empty.`)
    return false
  }
  if (files.length > 1 || (await isConversation(file))) {
    viewStore.getState().openDialog(null)
    open(files)
    return false
  }
  if (file.size > MOST_BYTES) {
    warn(`${file.name} is larger than 64 MiB, the most that this page reads of such a file.`)
    return false
  }
  const bytes = new Uint8Array(await file.arrayBuffer())
  const text = textInBytes(bytes) ?? (bytes.length <= MOST_AS_TEXT ? hexText(bytes) : undefined)
  if (text === undefined) setFile(file)
  else setText(text, true)
  return true
}

async function isConversation(file: File): Promise<boolean> {
  const head = new Uint8Array(await file.slice(0, HEAD).arrayBuffer())
  return captureForm(head) !== undefined || storedKind(file.name) !== undefined
}

/** The content of a file that gzip has packed, as far as it can be unpacked. */
async function unpacked(file: File): Promise<File> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer())
  if (first !== 0x1f || second !== 0x8b) return file
  const parts: Uint8Array<ArrayBuffer>[] = []
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader()
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) parts.push(next.value)
  } catch {
    warn(`${file.name} cannot be unpacked to its end.`)
  }
  return new File(parts, file.name.replace(/\.(gz|gzip)$/i, ''))
}
