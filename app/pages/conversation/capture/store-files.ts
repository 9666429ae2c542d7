/** Stores the files of a conversation, so that Recent documents and a reload can open them again. */
import { createStore } from 'zustand/vanilla'
import { beginsWithBatch, captureForm, formatQuantity, storedKind, sumOf } from '../../../../codec/index.ts'
import { documentOf, keyOf, newId, type WriteFailure } from '../../../document/stored-documents.ts'
import { captureHref } from '../../../features/conversation/samples.ts'
import { bundledFiles, openedFiles, readFromStore } from '../../../features/conversation/stored-files.ts'
import { storedDocuments } from '../../../features/recent/site-storage.ts'
import { type ConversationState, MAX_STORED_FILE_BYTES } from '../../../workers/conversation/types.ts'

const keptTexts = new WeakSet<readonly File[]>()

interface StoredFiles {
  readonly files?: readonly File[]
  readonly failure?: WriteFailure | undefined
  /** Set for text files, whose words are not stored. `keep` stores them, and is absent if they hold a secret. */
  readonly words?: { readonly hasFrames: boolean; readonly keep?: (() => void) | undefined } | undefined
}

/** What became of the files of the last attempt. */
export const storedFiles = createStore<StoredFiles>()(() => ({}))

const HEAD_BYTES = 1 << 12

async function isTextFile(file: File): Promise<boolean> {
  const head = new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer())
  return storedKind(file.name) === undefined && captureForm(head) === undefined && !beginsWithBatch(head)
}

/**
 * Stores the files of a document once all are read and analysed. Captures and segments are stored whole, unless they hold
 * passwords, tokens or TLS keys. Of text files, only the frames are stored, with their secrets masked.
 */
export async function storeFiles(
  document: string,
  state: ConversationState,
  exportFrames: () => Promise<Blob>,
): Promise<void> {
  const { name, hasSecrets, hasKeys, phase, log, coverage } = state
  const files = openedFiles.get(document)
  const isWhole = phase === 'done' && !('unreadable-file' in coverage.skipped)
  if (!files || !isWhole || hasKeys === true || bundledFiles.has(files) || readFromStore.has(files)) return
  const add = async (stored: readonly File[], words?: StoredFiles['words']): Promise<void> =>
    storedFiles.setState({ files, words, failure: await addRecord(document, state, stored) }, true)
  const hasText = !log && (await Promise.all(files.map((file) => isTextFile(file).catch(() => true)))).includes(true)
  if (!hasText && !hasSecrets) await add(files)
  if (!hasText || keptTexts.has(files)) return
  const keepText = (): void => {
    keptTexts.add(files)
    void add(files)
  }
  const keep = hasSecrets ? undefined : keepText
  const isTooLarge = state.size > MAX_STORED_FILE_BYTES
  const frames = isTooLarge ? undefined : await exportFrames().catch(() => undefined)
  if (isTooLarge) storedFiles.setState({ files, failure: 'too-large' }, true)
  else if (frames) await add([new File([frames], name)], { hasFrames: true, keep })
  else storedFiles.setState({ files, words: { hasFrames: false, keep } }, true)
}

async function addRecord(
  document: string,
  { name, exchanges, log }: ConversationState,
  files: readonly File[],
): Promise<WriteFailure | undefined> {
  const size = sumOf(files, (file) => file.size)
  if (size > MAX_STORED_FILE_BYTES) return 'too-large'
  const known = await storedDocuments.find(document)
  const isStored = known?.title === name && known.size === size
  // `wirescope serve` can have served a text, now edited, at this URL.
  if (isStored || known?.kind === 'edited') return undefined
  const about = log ? 'Log files' : formatQuantity(exchanges, 'exchange')
  const info = { id: newId(), href: captureHref(name), title: name, about, size, kind: 'file' } as const
  const place = known ? { document: documentOf(known), continues: [keyOf(known)] } : { document, continues: [] }
  const result = await storedDocuments.add({ ...info, ...place, changedAt: Date.now() }, { files })
  return result === 'stored' ? undefined : result
}
