/** The order in which several files are read: captures one after another in time, and files of a broker as it wrote them. */
import { FrameList, inStoredOrder, readConversation, storedKind } from '../../../codec/index.ts'
import { storedFile } from './turns.ts'

/** Bytes in which the first packet is. */
const START = 1 << 16

export async function inOrderOfTime(files: readonly File[]): Promise<readonly File[]> {
  if (files.length < 2) return files
  const names = files.map((file) => storedFile(file).name)
  if (names.every((name) => storedKind(name) !== undefined))
    // Segments of different partitions can have the same name.
    return inStoredOrder([...new Set(names)]).flatMap((name) => files.filter((_, i) => names[i] === name))
  const starts = new Map<File, number>()
  for (const file of files) starts.set(file, await startOf(file))
  return files.toSorted((a, b) => starts.get(a)! - starts.get(b)!)
}

/** When the first packet was captured. */
async function startOf(file: File): Promise<number> {
  const list = new FrameList()
  const head = new Uint8Array(await file.slice(0, START).arrayBuffer())
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield await Promise.resolve(head)
  }
  await readConversation({ name: file.name, chunks: chunks() }, list)
  return list.start
}
