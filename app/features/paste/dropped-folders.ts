/** Lists the files of dropped folders. A broker's log directory has thousands, so it shows progress. */
import { isInPartitionFolder } from '../../../codec/index.ts'
import { showProgress } from '../../ui/messages.ts'
import { createStandIn } from '../../workers/unreadable-file.ts'

/** More at once would keep the page from drawing. */
const ENTRIES_AT_ONCE = 100

/** Undefined if the user cancels. */
export async function listFolders(dropped: readonly FileSystemEntry[]): Promise<File[] | undefined> {
  const stop = new AbortController()
  const entries = [...dropped]
  const files: File[] = []
  let progress: ReturnType<typeof showProgress> | undefined
  const listOrSkip = (folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> =>
    readFolder(folder).catch((error: unknown) => {
      if (dropped.includes(folder)) throw error
      files.push(createStandIn(folder.fullPath.slice(1)))
      return []
    })
  try {
    for (let done = 0; done < entries.length && !stop.signal.aborted;) {
      if (entries.length > ENTRIES_AT_ONCE) progress ??= showProgress(`Listing ${dropped[0]!.name}`, () => stop.abort())
      progress?.update(files.length / entries.length)
      const next = entries.slice(done, done + ENTRIES_AT_ONCE)
      const folders = next.filter((entry): entry is FileSystemDirectoryEntry => entry.isDirectory)
      const others = next.filter((entry): entry is FileSystemFileEntry => !entry.isDirectory)
      for (const entry of (await Promise.all(folders.map(listOrSkip))).flat()) entries.push(entry)
      files.push(...(await Promise.all(others.map(openFile))))
      done += next.length
    }
    return stop.signal.aborted ? undefined : files
  } finally {
    progress?.close()
  }
}

/** Such as `.lock` or `.git`. A topic's name can begin with a dot too, but its partitions are wanted. */
const isHidden = ({ name, isDirectory }: FileSystemEntry): boolean =>
  name.startsWith('.') && !(isDirectory && isInPartitionFolder(`${name}/0.log`))

/** Lists a folder without its hidden entries, which the user does not see there either. */
async function readFolder(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader()
  const next = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject))
  const entries: FileSystemEntry[] = []
  // Chromium returns at most 100 entries for each call.
  for (let batch = await next(); batch.length > 0; batch = await next()) entries.push(...batch)
  return entries.filter((entry) => !isHidden(entry))
}

/**
 * Opens a file of a dropped folder. It is named by its path, because only the folder's name gives a segment's
 * partition.
 */
async function openFile(entry: FileSystemFileEntry): Promise<File> {
  const path = entry.fullPath.slice(1)
  try {
    const file = await new Promise<File>((resolve, reject) => entry.file(resolve, reject))
    // A file that has gone has the size 0, and under its new name it would pass for empty.
    if (file.size === 0) await file.arrayBuffer()
    return new File([file], path)
  } catch {
    return createStandIn(path)
  }
}
