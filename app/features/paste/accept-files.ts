/** Sorts dropped or chosen files into key logs, schemas, conversations and pastes. Loaded with the first file. */
import {
  beginsWithBatch,
  captureForm,
  decompressedName,
  detectCompression,
  formatQuantity,
  hexText,
  InputError,
  isKeyLog,
  KEY_LOG_LINE,
  openContent,
  readAllBytes,
  storedKind,
  textInBytes,
} from '../../../codec/index.ts'
import { say, showProgress } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { decompressFileInWorker } from '../../workers/run-job.ts'
import { Stopped } from '../../workers/worker-client.ts'
import { captureConversation, keyLogStore } from '../conversation/conversation-store.ts'
import { warnOfFiles } from '../conversation/file-warnings.ts'
import { openFiles } from '../conversation/open-files.ts'
import { acceptSchemaFiles } from '../schemas/accept-schema-files.ts'
import { CHANGED_FILE, createStandIn, isInFolder, isReadError, isStandIn } from '../../workers/unreadable-file.ts'

/** Larger files are refused, except those that are streamed as conversations. */
const MAX_FILE_BYTES = 64 << 20
/** How many bytes at the start of a file are used to recognise it. */
const HEAD_BYTES = 1 << 16
/** Longer logs, traces, packet dumps, JSON Lines and hex lines are streamed into the list, not put into the box. */
const MAX_BOX_LOG_BYTES = 1 << 20
const LINE_BASED =
  /"(?:requestHeader|hex|payload)"\s*:|RequestHeader\(|^\s+0x0000: |\b(?:read|write|recv|send)\w*\(\d+[,<]|(?:^00 ?00 ?[\da-f]{2} ?[\da-f]{2}[\da-f ]+\r?\n){16}/im
const TOOL_OUTPUT = /^\{"topic":|ConsumerRecord\(topic|^(?:CreateTime|LogAppendTime|Partition|Offset):\d+\t/m

interface FileTarget {
  readonly accept: (input: string | File) => void
  /** A binary file up to this size is put into the box as hex. A larger one stays a file. */
  readonly maxAsText: number
}

/** Its name says what it is. Looking into thousands of them would take many seconds. */
const isInLogDirectory = ({ name }: File): boolean => name.includes('/') && storedKind(name) !== undefined

/** Starts the reader of captures while files are still being dragged. */
export const prepareForFiles = (): void => void captureConversation.prepare()

/** Opens each file according to its kind. */
export async function acceptFiles(from: readonly File[], box: FileTarget, open = openFiles): Promise<void> {
  try {
    const files: File[] = []
    for (const file of from.filter((one) => !isInLogDirectory(one)))
      try {
        const content = await decompress(file)
        if (content && !(await acceptKeyLog(content))) files.push(content)
      } catch (error) {
        if (!(error instanceof DOMException && isInFolder(file))) throw error
        files.push(createStandIn(file.name))
      }
    const others = await acceptSchemaFiles(files)
    const rest = [...from.filter(isInLogDirectory), ...others]
    // Other files in a folder of schemas, such as a README, must not replace what is open.
    const isSchemaFolder = others.length < files.length && rest.every(({ name }) => name.includes('/'))
    if (!isSchemaFolder || (await Promise.all(rest.map(isConversation))).includes(true))
      await openOrPaste(rest, open, box)
    else if (rest.length > 0) say(`Added the schemas, and skipped ${formatQuantity(rest.length, 'other file')}`)
  } catch (error) {
    if (isReadError(error)) warnOfFiles(`${from[0]!.name}: ${CHANGED_FILE}.`)
    else if (error instanceof InputError || error instanceof DOMException)
      warnOfFiles(`${from[0]!.name}: ${error.message}`)
    else if (!(error instanceof Stopped)) throw error
  }
}

/** Adds a TLS key log to this tab. Resolves to false if the file is not a key log. */
async function acceptKeyLog(file: File): Promise<boolean> {
  const head = await readHead(file)
  const text = textInBytes(head) ?? ''
  if (captureForm(head) || storedKind(file.name) || !isKeyLog(text)) return false
  if (!KEY_LOG_LINE.test(text))
    warnOfFiles(`${file.name} has no secrets yet. Add it again after the client has connected.`)
  else if (file.size > MAX_FILE_BYTES) warnOfFiles(`${file.name} is larger than 64 MiB, the limit for a key log.`)
  else {
    // Copy the log: a running client appends to it, and browsers refuse to read a file that has changed.
    const copy = new File([await file.arrayBuffer()], file.name)
    keyLogStore.setState(({ keyLogs }) => ({ keyLogs: [...keyLogs, copy] }))
    say(`Added the key log ${file.name}. Its keys are tried on the captures in this tab.`)
  }
  return true
}

async function openOrPaste(files: readonly File[], open: typeof openFiles, box: FileTarget): Promise<void> {
  const [file] = files
  if (!file) return
  if (files.every(({ size }) => size === 0)) warnOfFiles(`${file.name} is empty.`)
  else if (files.length > 1 || isStandIn(file) || (await isConversation(file))) {
    viewStore.getState().openDialog(null)
    // The reader reports a file that cannot be read.
    const text = await readHead(file).then(textInBytes, () => undefined)
    open(files, TOOL_OUTPUT.test(text ?? '') ? 'records' : undefined)
  } else if (file.size > MAX_FILE_BYTES)
    warnOfFiles(`${file.name} is larger than 64 MiB, the limit for this kind of file.`)
  else box.accept(await readForBox(file, box.maxAsText))
}

async function readForBox(file: File, maxAsText: number): Promise<string | File> {
  const { text, chunks } = await openContent(readWhole(file), (note) => warnOfFiles(`${file.name}: ${note}`))
  if (!text) return file.size <= maxAsText ? hexText(await readAllBytes(chunks)) : file
  let all = ''
  for await (const part of text) all += part
  return all
}

async function* readWhole(file: File): AsyncGenerator<Uint8Array> {
  yield new Uint8Array(await file.arrayBuffer())
}

const readHead = async (file: Blob): Promise<Uint8Array> =>
  new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer())

async function isConversation(file: File): Promise<boolean> {
  if (storedKind(file.name) !== undefined) return true
  const head = await readHead(file)
  // A second download or a copy has a name such as `00000000000000000000 (1).log`.
  const isRenamedSegment = /\.log$/i.test(file.name) && beginsWithBatch(head)
  if (captureForm(head) !== undefined || isRenamedSegment) return true
  if (file.size <= MAX_BOX_LOG_BYTES) return false
  const mayBeRotatedLog = head.every((byte) => byte === 0)
  const text = textInBytes(mayBeRotatedLog ? await readHead(file.slice(-HEAD_BYTES)) : head)
  return text !== undefined && (file.size > MAX_FILE_BYTES || LINE_BASED.test(text) || TOOL_OUTPUT.test(text))
}

/**
 * Decompresses a file, or returns it unchanged if it is not compressed. Undefined after a warning; rejects with Stopped
 * if the user cancels.
 */
async function decompress(file: File): Promise<File | undefined> {
  if (detectCompression(await readHead(file)) === undefined) return file
  const controller = new AbortController()
  const { update, close } = showProgress(`Decompressing ${file.name}`, () => controller.abort())
  const { content, problem } = await decompressFileInWorker(file, controller.signal, update).finally(close)
  if (problem !== undefined) warnOfFiles(`${file.name}: ${problem}`)
  if (!content || (content.size === 0 && problem !== undefined)) return undefined
  return new File([content], decompressedName(file.name))
}
