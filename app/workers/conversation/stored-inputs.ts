/** A browser's files as the inputs of a conversation. */
import {
  areOfBroker,
  makeSkippable,
  type StoredInput,
  storedKind,
  capitalise,
  describeUnreadable,
  type FrameList,
  nameUnreadable,
  UnreadableFile,
} from '../../../codec/index.ts'
import { CHANGED_FILE, isInFolder, isStandIn, isReadError } from '../unreadable-file.ts'
import { pauseIfDue, readInTimeSlices } from './time-slices.ts'

/** A log directory has thousands of small files. Each read of one takes milliseconds, so they are read only once. */
const MAX_HELD_BYTES = 1 << 14

class ChangedFile extends Error {}

const readBlob = (blob: Blob): Promise<ArrayBuffer> =>
  blob.arrayBuffer().catch((error: unknown) => {
    throw isReadError(error) ? new ChangedFile(`${CHANGED_FILE}.`) : error
  })

export function storedFile(file: File): StoredInput {
  const { size } = file
  const name = file.webkitRelativePath || file.name
  const read: StoredInput['read'] = async (start, end) => new Uint8Array(await readBlob(file.slice(start, end)))
  // A stream is several times as fast as reading one slice after another.
  if (size > MAX_HELD_BYTES || !storedKind(name))
    return { name, size, read, chunks: () => readInTimeSlices(file.stream()) }
  let held: Promise<ArrayBuffer> | undefined
  const readHeld: StoredInput['read'] = async (start, end) =>
    new Uint8Array((await (held ??= readBlob(file))).slice(start, end))
  async function* chunks(): AsyncGenerator<Uint8Array> {
    await pauseIfDue()
    const bytes = await readHeld(0, size)
    if (size > 0) yield bytes
  }
  return { name, size, read: readHeld, chunks }
}

/** The files of a folder, and several files of a broker, are skipped if they cannot be read. */
export function storedFiles(files: readonly File[]): StoredInput[] {
  const isOfBroker = areOfBroker(files)
  return files.map((file) => {
    if (isStandIn(file)) return makeSkippable(failingInput(file))
    return isOfBroker || isInFolder(file) ? makeSkippable(storedFile(file), CHANGED_FILE) : storedFile(file)
  })
}

function failingInput(standIn: File): StoredInput {
  const read = async (): Promise<never> => {
    throw new Error(await standIn.text())
  }
  return { name: standIn.name, size: 0, read, chunks: () => ({ [Symbol.asyncIterator]: () => ({ next: read }) }) }
}

/** The remedy comes before the names, which can fill a small screen. */
export const describeSkipped = ({ unreadableFiles }: FrameList): string[] =>
  [...unreadableFiles].some(({ message }) => message === CHANGED_FILE)
    ? [`${capitalise(CHANGED_FILE)}. Could not read ${nameUnreadable(unreadableFiles)}.`]
    : describeUnreadable(unreadableFiles)

/** For a file that cannot be skipped. In Chromium, the stream of a changed file fails with a "network error". */
export function describeReadError(error: unknown): string {
  if (error instanceof UnreadableFile)
    return `The search ended early, because ${error.file} cannot be read any more: ${error.message}.`
  if (error instanceof ChangedFile || isReadError(error)) return `${capitalise(CHANGED_FILE)}.`
  const reason = error instanceof Error ? error.message : String(error)
  return `The file cannot be read any more (${reason}). If it has changed since it was chosen, open a copy, or use wirescope serve.`
}
