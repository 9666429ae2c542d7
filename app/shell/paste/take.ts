/** Gives what was pasted, dropped or chosen to the paste box. */
import {
  captureForm,
  decompressedName,
  detectCompression,
  hexText,
  InputError,
  looksLikeSchema,
  openContent,
  plural,
  readBytes,
  storedKind,
  textInBytes,
} from '../../../codec/index.ts'
import { say, showProgress, warn } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { decompressFileInWorker } from '../../workers/run-job.ts'
import { Stopped } from '../../workers/worker-client.ts'
import { openFiles } from '../conversation/open-files.ts'
import { addPastedSchema, takeSchemaFiles } from '../schemas/take-schemas.ts'
import { pasteStore } from './paste-store.ts'

/** Larger files are refused, except those that are read where they are. */
const MOST_BYTES = 64 << 20
/** Bytes by which a file is recognised. */
const HEAD = 1 << 16
/** Binary data up to this is put into the box as hexadecimal, where it can be changed. */
const MOST_AS_TEXT = 1 << 20
/** Longer logs, traces, packet dumps, JSON Lines and hex lines are streamed into the list, not put into the box. */
const MAX_LOG_IN_BOX = 1 << 20
const LINE_BASED =
  /"(?:requestHeader|hex|payload)"\s*:|RequestHeader\(|^\s+0x0000: |\b(?:read|write|recv|send)\w*\(\d+[,<]|(?:^00 ?00 ?[\da-f]{2} ?[\da-f]{2}[\da-f ]+\r?\n){16}/im

type PasteTarget = Pick<ReturnType<typeof pasteStore.getState>, 'setText' | 'setFile'>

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
export async function take(
  from: string | readonly File[],
  open = openFiles,
  box: PasteTarget = pasteStore.getState(),
): Promise<boolean> {
  if (typeof from === 'string' && looksLikeSchema(from)) {
    const refusal = await addPastedSchema(from)
    if (refusal !== undefined) warn(refusal)
    return false
  }
  if (typeof from === 'string') {
    box.setText(withLineFeeds(from), true)
    return true
  }
  try {
    const files: File[] = []
    for (const file of from) {
      const content = await decompress(file)
      if (content) files.push(content)
    }
    const rest = await takeSchemaFiles(files)
    // What else lies in a folder of schemas, such as a README, must not replace what is open.
    const isInFolder = rest.length < files.length && rest.every(({ name }) => name.includes('/'))
    if (!isInFolder || (await Promise.all(rest.map(isConversation))).includes(true))
      return await takeFiles(rest, open, box)
    if (rest.length > 0) say(`Added the schemas, and skipped ${plural(rest.length, 'other file')}`)
    return false
  } catch (error) {
    if (error instanceof InputError || error instanceof DOMException) warn(`${from[0]!.name}: ${error.message}`)
    else if (!(error instanceof Stopped)) throw error
    return false
  }
}

async function takeFiles(
  files: readonly File[],
  open: typeof openFiles,
  { setText, setFile }: PasteTarget,
): Promise<boolean> {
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
    warn(`${file.name} is larger than 64 MiB, the limit for this kind of file.`)
    return false
  }
  const { text, chunks } = await openContent(readWhole(file), (note) => warn(`${file.name}: ${note}`))
  if (text) {
    let all = ''
    for await (const part of text) all += part
    setText(withLineFeeds(all), true)
  } else if (file.size <= MOST_AS_TEXT) setText(hexText(await readBytes(chunks)), true)
  else setFile(file)
  return true
}

/** A text box does the same, and offsets in its text must match those in the store. */
const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, '\n')

async function* readWhole(file: File): AsyncGenerator<Uint8Array> {
  yield new Uint8Array(await file.arrayBuffer())
}

const readHead = async (file: File): Promise<Uint8Array> => new Uint8Array(await file.slice(0, HEAD).arrayBuffer())

async function isConversation(file: File): Promise<boolean> {
  const head = await readHead(file)
  if (captureForm(head) !== undefined || storedKind(file.name) !== undefined) return true
  const text = file.size > MAX_LOG_IN_BOX ? textInBytes(head) : undefined
  return text !== undefined && (file.size > MOST_BYTES || LINE_BASED.test(text))
}

/** The file itself unless it is compressed. Undefined after a warning. Rejects with Stopped if the user cancels. */
async function decompress(file: File): Promise<File | undefined> {
  if (detectCompression(await readHead(file)) === undefined) return file
  const controller = new AbortController()
  const { update, close } = showProgress(`Decompressing ${file.name}`, () => controller.abort())
  const { content, problem } = await decompressFileInWorker(file, controller.signal, update).finally(close)
  if (problem !== undefined) warn(`${file.name}: ${problem}`)
  if (!content || (content.size === 0 && problem !== undefined)) return undefined
  return new File([content], decompressedName(file.name))
}
