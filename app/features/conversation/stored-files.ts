/** Remembers the files of each conversation: as references in this tab, and small ones as stored documents too. */
import { formatNumber } from '../../../codec/index.ts'
import { type ConversationState, MAX_STORED_FILE_BYTES } from '../../workers/conversation/types.ts'
import { storedDocuments } from '../recent/site-storage.ts'
import { captureHref } from './samples.ts'

const opened = new Map<string, readonly File[]>()

/** The captures that came with the site. They are not stored, unlike a user's file of the same name. */
export const bundledFiles = new WeakSet<readonly File[]>()

/** The files of a document: those that this tab remembers, or the stored ones. */
export const findDocumentFiles = async (document: string): Promise<readonly File[] | undefined> =>
  opened.get(document) ?? readStoredFiles(document)

async function readStoredFiles(document: string): Promise<readonly File[] | undefined> {
  const { files } = ((await storedDocuments.read(document))?.content ?? {}) as { readonly files?: readonly File[] }
  return Array.isArray(files) && files.every((file) => file instanceof File) ? files : undefined
}

export const rememberFiles = (document: string, files: readonly File[]): void => void opened.set(document, files)

/** Stores the files of a document once all are read and analysed, unless they hold passwords, tokens or TLS keys. */
export function storeFiles(
  document: string,
  { name, size, exchanges, hasSecrets, hasKeys, phase, log, coverage }: ConversationState,
): void {
  const files = opened.get(document)
  if (
    !files ||
    phase !== 'done' ||
    hasSecrets ||
    'unreadable-file' in coverage.skipped ||
    hasKeys === true ||
    size > MAX_STORED_FILE_BYTES ||
    bundledFiles.has(files)
  )
    return
  const about = log ? 'Log files' : `${formatNumber(exchanges)} exchanges`
  const info = { id: document, href: captureHref(name), title: name, about }
  void storedDocuments.write({ ...info, size, changedAt: Date.now() }, { files })
}
