/** The files of a drop. A folder, such as a broker's log directory, gives the files in it. */

/** Must be called during the drop event: the browser empties `transfer` afterwards. */
export async function listDroppedFiles(transfer: DataTransfer): Promise<File[]> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  return entries.some(({ isDirectory }) => isDirectory) ? listFiles(entries) : [...transfer.files]
}

async function listFiles(entries: readonly FileSystemEntry[]): Promise<File[]> {
  const lists = entries.map(async (entry) =>
    entry.isDirectory
      ? listFiles(await readFolder(entry as FileSystemDirectoryEntry))
      : [await openFile(entry as FileSystemFileEntry)],
  )
  return (await Promise.all(lists)).flat()
}

/** Without hidden files such as `.lock`, which the user does not see in the folder either. */
async function readFolder(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader()
  const next = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject))
  const entries: FileSystemEntry[] = []
  // Chromium gives 100 at a time.
  for (let batch = await next(); batch.length > 0; batch = await next()) entries.push(...batch)
  return entries.filter(({ name }) => !name.startsWith('.'))
}

/** It is named by its path, because only the folder tells the partition of a segment. */
async function openFile(entry: FileSystemFileEntry): Promise<File> {
  const file = await new Promise<File>((resolve, reject) => entry.file(resolve, reject))
  return new File([file], entry.fullPath.slice(1))
}
