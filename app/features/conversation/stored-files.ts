/** Remembers the files of each conversation: as references in this tab, and small ones as stored documents too. */
import { createStore } from 'zustand/vanilla'
import { formatNumber } from '../../../codec/index.ts'
import type { WriteFailure } from '../../document/stored-documents.ts'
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

/** Why files could not be stored, for those of the last attempt. */
export const storeFailure = createStore<{ readonly files?: readonly File[]; readonly cause?: WriteFailure }>()(
  () => ({}),
)

/** Stores the files of a document once all are read and analysed, unless they hold passwords, tokens or TLS keys. */
export async function storeFiles(
  document: string,
  { name, size, exchanges, hasSecrets, hasKeys, phase, log, coverage }: ConversationState,
): Promise<void> {
  const files = opened.get(document)
  const isWhole = phase === 'done' && !('unreadable-file' in coverage.skipped)
  if (!files || !isWhole || hasSecrets || hasKeys === true || bundledFiles.has(files)) return
  if (size > MAX_STORED_FILE_BYTES) {
    storeFailure.setState({ files, cause: 'too-large' })
    return
  }
  const known = await storedDocuments.find(document)
  // A second copy would need room again. And `wirescope serve` can have served a text, now edited, at this URL.
  if (typeof known === 'object' && (known.kind === 'edited' || (known.title === name && known.size === size))) return
  const about = log ? 'Log files' : `${formatNumber(exchanges)} exchanges`
  const info = { id: document, href: captureHref(name), title: name, about, size, kind: 'file' } as const
  const result = await storedDocuments.write({ ...info, changedAt: Date.now() }, { files })
  storeFailure.setState(result === 'stored' ? {} : { files, cause: result }, true)
}
