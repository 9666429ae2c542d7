/** Saves one document to browser storage while it changes. */
import { onFlushWrites } from '../ui/flush-writes.ts'
import type { StoredDocuments, StoredInfo } from './stored-documents.ts'

/** How long a document has to stay unchanged before it is written. */
const DEBOUNCE_MS = 500

/** The current state of a document, as it is to be stored. */
export interface DocumentSnapshot extends Omit<StoredInfo, 'id' | 'changedAt'> {
  readonly content: unknown
}

export interface AutosaveOptions {
  readonly documents: StoredDocuments
  /** The `changedAt` of the stored document when it was loaded; undefined if it did not come from storage. */
  readonly readAt?: number
  /** Resolves to whether only this tab can write the document from now on. */
  readonly claim: (id: string) => Promise<boolean>
  /** What to store: null for nothing, `secret` if it must not be stored. */
  readonly draft: () => DocumentSnapshot | null | 'secret' | Promise<DocumentSnapshot | null>
  /** Gives the document another id, because this tab may not write the one that it began with. Returns the id. */
  readonly rename: () => string
  /** Called with whether the document is stored, after each write that no newer change has followed. */
  readonly onWritten?: (isStored: boolean) => void
}

/** Saves the document under `id`. Call the returned function after each change. */
export function createAutosave(
  id: string,
  { documents, readAt, claim, draft, rename, onWritten }: AutosaveOptions,
): () => void {
  let changedAt = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  let claimed: Promise<string> | undefined
  let writing = Promise.resolve()
  let writes = 0
  let hasWritten = false
  /** Unsubscribes from `flushWrites`; undefined while nothing is unsaved. */
  let stop: (() => void) | undefined

  const claimOne = async (): Promise<string> => {
    if (await claim(id)) {
      const known = (await documents.list()).find((info) => info.id === id)
      if (known === undefined || known.changedAt === readAt) return id
    }
    // Another tab has written the document, or may do so, so this tab saves a copy.
    const copy = rename()
    await claim(copy)
    return copy
  }
  const write = async (): Promise<void> => {
    const number = ++writes
    const own = await (claimed ??= claimOne())
    const now = await draft()
    let isStored = false
    if (now === null || now === 'secret') {
      // What this page wrote can hold the start of the secret, so it is removed. A version stored before this page
      // stays: an earlier release may not have recognised its secret.
      if (now === null || hasWritten) await documents.remove([own])
    } else {
      hasWritten = true
      const { content, ...info } = now
      isStored = await documents.write({ ...info, id: own, changedAt }, content)
    }
    if (timer !== undefined || number !== writes) return
    onWritten?.(isStored)
    stop?.()
    stop = undefined
  }
  const writeNow = (): void => {
    clearTimeout(timer)
    timer = undefined
    writing = write()
  }
  return () => {
    stop ??= onFlushWrites(() => {
      if (timer !== undefined) writeNow()
      return writing
    })
    changedAt = Date.now()
    clearTimeout(timer)
    timer = setTimeout(writeNow, DEBOUNCE_MS)
    claimed ??= claimOne()
  }
}
