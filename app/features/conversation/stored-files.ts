/** Remembers the files of each conversation, and finds those that were stored. */
import { storedDocuments } from '../recent/site-storage.ts'

export const openedFiles = new Map<string, readonly File[]>()

/** The captures that came with the site. They are not stored, unlike a user's file of the same name. */
export const bundledFiles = new WeakSet<readonly File[]>()

export const readFromStore = new WeakSet<readonly File[]>()

/** The files of a document: those that this tab remembers, or the stored ones. */
export const findDocumentFiles = async (document: string): Promise<readonly File[] | undefined> =>
  openedFiles.get(document) ?? readStoredFiles(document)

async function readStoredFiles(document: string): Promise<readonly File[] | undefined> {
  const { files } = ((await storedDocuments.open(document))?.content ?? {}) as { readonly files?: readonly File[] }
  if (!Array.isArray(files) || !files.every((file) => file instanceof File)) return undefined
  readFromStore.add(files)
  return files
}

export const rememberFiles = (document: string, files: readonly File[]): void => void openedFiles.set(document, files)
