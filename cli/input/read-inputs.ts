/** Reads the inputs of a command into a list of frames: files, folders and standard input, decompressed where they are compressed. */
import { resolve } from 'node:path'
import type { Decryption, FrameList, InputForm, LookAhead, ReadOptions, SourceInput } from '../../codec/index.ts'
import {
  createLookAhead,
  formatNames,
  captureForm,
  decompressFile,
  describeUnsupported,
  peek,
  InputSequence,
  isInPartitionFolder,
  orderInputs,
  selectLiveFiles,
  storedKind,
  topicIndexOf,
  visibleText,
  describeUnreadable,
  ignoreUnreadable,
  readOrSkip,
} from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import type { ProgressLine } from '../process/progress.ts'
import { UsageError } from '../process/command.ts'
import { canReadTwice, readListed } from './listed-files.ts'
import { createLocator, findRealPath } from './locate-file.ts'
import { describeWrongNames } from './topic-names.ts'

/** The first packet of a capture is within these bytes. */
const HEAD_BYTES = 1 << 20
/** Enough for copies of several brokers, such as `broker-1/var/lib/kafka/data/orders-0`. */
const MAX_DEPTH = 6
const MAX_NAMED = 5
/** Such a file is opened even if it does not start like a capture, so that the user learns what is wrong with it. */
const CAPTURE_NAME = /\.(pcap|pcapng|cap)\d*(\.gz|\.zst)?$/

/** The files and folders of a command, and the keys for them. */
export interface Inputs {
  readonly names: readonly string[]
  /** Files that were read as key logs. A folder is listed without them. */
  readonly keyLogs: ReadonlySet<string>
  readonly tls: Decryption
  /** By topic id, as the user gave them. */
  readonly topicNames: ReadonlyMap<string, string>
  /** The form of the texts among them, if the user chose one. */
  readonly form?: InputForm | undefined
  /** Read in place of the files, by a command that has opened and decompressed them already. */
  readonly opened?: readonly Pick<SourceInput, 'name' | 'chunks'>[]
}

interface OpenInputsOptions {
  readonly note: Io['note']
  /** Counts the files that are damaged or left out. */
  readonly list?: FrameList
}

/** All passes over the inputs share one listing. Otherwise a later pass would not notice a file that has gone. */
const listings = new WeakMap<Inputs, { readonly files: ListedFile[]; readonly notes: string[] }>()

async function listOnce(inputs: Inputs, io: Io, note: Io['note']): Promise<ListedFile[]> {
  const { names, keyLogs } = inputs
  const known = listings.get(inputs)
  const notes = known?.notes ?? []
  try {
    const files =
      known?.files ?? (await listInputs(names.length === 0 ? ['-'] : names, io, keyLogs, (text) => notes.push(text)))
    listings.set(inputs, { files, notes })
    return files
  } finally {
    for (const text of notes) note(text)
  }
}

/** One input for each file; folders give their files. Without names it is standard input. */
async function* openInputs(inputs: Inputs, io: Io, { note, list }: OpenInputsOptions): AsyncGenerator<SourceInput> {
  const { names, keyLogs, opened } = inputs
  const follow = (name: string, chunks: SourceInput['chunks']) =>
    keyLogs.size === 0 || io.isFile?.(name) === true ? chunks : followKeyLogs(chunks, inputs, io)
  for (const { name, chunks } of opened ?? []) yield { name, chunks: follow(name, chunks), isNamed: opened!.length > 1 }
  if (opened) return
  const files = await listOnce(inputs, io, note)
  const open = (file: ListedFile) => (isPipe(file.name, io) ? undefined : decompressFile(readListed(file, io)))
  for (const { name, folder, path, isInPartition } of await selectLiveFiles(files, { list, onRemark: note, open })) {
    const isNamed = names.length > 1 || name !== (names[0] ?? '-')
    const chunks = decompressFile(readListed({ name, folder }, io), (text) => {
      list?.skip('damaged-file')
      note(isNamed ? `${name}: ${text}` : text)
    })
    yield {
      name,
      path: isInPartition ? path : undefined,
      size: io.sizeOf?.(name),
      chunks: follow(name, chunks),
      isNamed,
    }
  }
}

/** Before each chunk of a pipe, reads the lines that running programs have added to their key logs. */
async function* followKeyLogs(chunks: SourceInput['chunks'], { keyLogs, tls }: Inputs, io: Io): SourceInput['chunks'] {
  const known = new Map<string, Buffer>()
  for await (const chunk of chunks) {
    for (const name of keyLogs) {
      const before = known.get(name) ?? Buffer.alloc(0)
      if ((io.sizeOf?.(name) ?? before.length) === before.length) continue
      const now = Buffer.from(await io.read(name))
      // A restarted client may have replaced its log, and the last line may have been incomplete.
      const start = before.equals(now.subarray(0, before.length)) ? before.lastIndexOf('\n') + 1 : 0
      tls.keys.addLines(now.toString('latin1', start, now.lastIndexOf('\n') + 1))
      known.set(name, now)
    }
    yield chunk
  }
}

interface ReadInputsOptions extends Pick<ReadOptions, 'sink' | 'skipsIndexes' | 'onClose'> {
  readonly progress: ProgressLine
  /** Prints no notes, because a later pass will. */
  readonly isQuiet?: boolean
  /** Wraps the chunks of each input, to print between them. */
  readonly follow?: (chunks: SourceInput['chunks']) => SourceInput['chunks']
}

/** Reads all inputs into a list, with progress and remarks on standard error. */
export async function readInputs(
  inputs: Inputs,
  list: FrameList,
  io: Io,
  { progress, follow, isQuiet = false, ...options }: ReadInputsOptions,
): Promise<void> {
  const note = (text: string): void => {
    if (isQuiet) return
    progress.clear()
    io.note(text)
  }
  const topics = topicIndexOf(list)
  for (const [id, name] of inputs.topicNames) if (!topics.names.has(id)) topics.name(id, name)
  const sequence = new InputSequence(list, {
    ...options,
    tls: inputs.tls,
    form: inputs.form,
    onRemark: note,
    onProgress: (bytes) => progress.step(`Reading: ${(bytes / 2 ** 20).toFixed(0)} MiB, ${String(list.length)} frames`),
  })
  try {
    for await (const input of openInputs(inputs, io, { note, list })) {
      let atLastChunk = { ...list.skipped }
      const chunks = afterEach(() => void (atLastChunk = { ...list.skipped }))(input.chunks)
      await readOrSkip(list, input, () => sequence.read({ ...input, chunks: follow?.(chunks) ?? chunks }))
      if (input.size === undefined && io.isFile?.(input.name) !== true) await excuseTruncation(list, atLastChunk, io)
    }
  } finally {
    for (const text of describeUnreadable(list.unreadableFiles)) note(text)
  }
  sequence.end()
  progress.clear()
  for (const text of describeWrongNames(inputs.topicNames, topics)) note(text)
}

/** Ctrl+C can stop the writer inside a packet or line, which is no damage. A compressed stream breaks off too. */
async function excuseTruncation(list: FrameList, before: FrameList['skipped'], io: Io): Promise<void> {
  const { skipped } = list
  const reasons = (['damaged-file', 'damaged-line', 'unparsed-line'] as const).filter(
    (reason) => (skipped[reason] ?? 0) > (before[reason] ?? 0),
  )
  if (reasons.length === 0 || (await io.isInterrupted?.()) !== true) return
  for (const reason of reasons)
    skipped[reason] = reason === 'damaged-file' ? (before[reason] ?? 0) : skipped[reason]! - 1
  for (const reason of reasons) if (skipped[reason] === 0) Reflect.deleteProperty(skipped, reason)
  list.addCaveat('interrupted')
}

export interface ListedFile {
  /** As it was typed, or found in a folder that was typed. */
  readonly name: string
  readonly folder: string | undefined
  /** Absolute. */
  readonly path: string
  readonly isInPartition: boolean
}

function toListedFile(name: string, located: string | undefined, folder?: string): ListedFile {
  return { name, folder, path: located ?? resolve(name), isInPartition: isInPartitionFolder(located ?? name) }
}

const isPipe = (name: string, io: Io): boolean => name === '-' || io.isFile?.(name) === false

/** The files in the order in which they are read, with each folder replaced by its captures or its files of a broker. */
export async function listInputs(
  names: readonly string[],
  io: Io,
  keyLogs: Inputs['keyLogs'],
  note: Io['note'] = (text) => io.note(text),
): Promise<ListedFile[]> {
  const files: ListedFile[] = []
  const folders: string[] = []
  const locate = createLocator(io)
  for (const name of names) {
    const tooDeep: string[] = []
    const inside = name === '-' ? undefined : await listFolder(name, io, tooDeep)
    if (tooDeep.length > 0)
      note(`Not searched, because more than ${MAX_DEPTH} folders deep: ${formatNames(tooDeep.map(visibleText))}.`)
    if (inside) folders.push(name)
    else files.push(toListedFile(name, locate(name)))
    for (const path of inside ?? []) if (!keyLogs.has(path)) files.push(toListedFile(path, locate(path), name))
  }
  if (files.length === 1 && folders.length === 0) return files
  const { captures, stored, others } = await orderInputs(files, (file) =>
    isPipe(file.name, io) ? undefined : decompressFile(headOf(readListed(file, io))),
  )
  const isWanted = ({ name, folder }: ListedFile): boolean => folder === undefined || CAPTURE_NAME.test(name)
  const wanted = [...captures, ...stored, ...others.filter(isWanted)]
  const skipped: string[] = []
  // Such as the folder of a deleted partition. They stay in the list, to be counted like a file that goes later.
  const unreadable: ListedFile[] = []
  for (const file of others.filter((one) => !isWanted(one))) {
    const { name } = file
    const refusal = isPipe(name, io) ? undefined : await findRefusal(readListed(file, io)).catch(ignoreUnreadable)
    if (io.isReadable?.(name) === false) unreadable.push(file)
    else if (refusal === undefined) skipped.push(visibleText(name))
    else note(`Skipped ${visibleText(name)}: ${refusal}`)
  }
  const filled = new Set(wanted.map(({ folder }) => folder))
  const empty = folders.find((name) => !filled.has(name))
  if (empty !== undefined) throw new UsageError(`${empty} has neither log segments nor captures`)
  if (skipped.length > MAX_NAMED) skipped.push(`and ${String(skipped.splice(MAX_NAMED).length)} more`)
  if (skipped.length > 0) note(`Skipped, neither a capture nor a log segment or index: ${skipped.join(', ')}.`)
  return [...wanted, ...unreadable]
}

/** The paths in a folder. Subfolders with files of a broker are replaced by their paths. Undefined for a file. */
async function listFolder(
  folder: string,
  io: Io,
  tooDeep: string[] = [],
  depth = 0,
  visited = new Set<string>(),
): Promise<string[] | undefined> {
  const entries = await io.filesIn(folder)
  if (!entries) return undefined
  // A link, such as `current`, can lead to a folder a second time.
  const realPath = findRealPath(folder, io) ?? folder
  if (depth > MAX_DEPTH && entries.length > 0) tooDeep.push(folder)
  if (depth > MAX_DEPTH || visited.has(realPath)) return []
  visited.add(realPath)
  const isOfBroker = (path: string): boolean => storedKind(path) !== undefined
  const paths: string[][] = []
  for (const entry of entries) {
    const inside = await listFolder(entry, io, tooDeep, depth + 1, visited)
    // A folder with a name such as `last-checkpoint` must not be opened as a file.
    paths.push(inside && (inside.some(isOfBroker) || isOfBroker(entry)) ? inside : [entry])
  }
  return paths.flat().sort()
}

/** Says what to do with an archive, or another file that cannot be read as it is. */
export async function findRefusal(chunks: SourceInput['chunks']): Promise<string | undefined> {
  const { head } = await peek(decompressFile(headOf(chunks)), HEAD_BYTES)
  return captureForm(head) ? undefined : describeUnsupported(head)
}

/** The start of a file, which is closed before anything is decompressed. */
async function* headOf(chunks: SourceInput['chunks']): AsyncGenerator<Uint8Array> {
  const head: Uint8Array[] = []
  let length = 0
  for await (const chunk of chunks) {
    head.push(chunk.slice())
    if ((length += chunk.length) >= HEAD_BYTES) break
  }
  yield* head
}

/** For `follow`: does some work after each chunk was read. */
export const afterEach = (work: (chunk: Uint8Array) => Promise<void> | void) =>
  async function* (chunks: SourceInput['chunks']): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      yield chunk
      await work(chunk)
    }
  }

/** Undefined for pipes. */
export async function openLookAhead(inputs: Inputs, io: Io, progress: ProgressLine): Promise<LookAhead | undefined> {
  if (!(await canReadTwice(inputs.names, io))) return undefined
  return createLookAhead(() => openInputs(inputs, io, { note: () => undefined }), {
    tls: inputs.tls,
    form: inputs.form,
    onProgress: (frames) => progress.step(`Indexing: ${String(frames)} frames`),
  })
}
