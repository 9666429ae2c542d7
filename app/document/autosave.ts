/** Saves one document to browser storage while it changes. */
import { onFlushWrites } from '../ui/flush-writes.ts'
import type { StoredDocuments, StoredInfo, WriteFailure } from './stored-documents.ts'

/** How long a document has to stay unchanged before it is written. */
const DEBOUNCE_MS = 500

/** The current state of a document, as it is to be stored. */
export interface DocumentSnapshot extends Omit<StoredInfo, 'id' | 'changedAt'> {
  readonly content: unknown
}

/** `skipped`: there is nothing to store, or it has a secret. `removed`: a secret has also cost it its stored version. */
export type SaveResult = 'stored' | 'skipped' | 'removed' | WriteFailure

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
  /** Called after each write that no newer change has followed. */
  readonly onWritten?: (result: SaveResult) => void
}

/** Saves the document under `id`. Call the returned function after each change. */
export function createAutosave(
  id: string,
  { documents, readAt, claim, draft, rename, onWritten }: AutosaveOptions,
): () => void {
  let changedAt = readAt ?? 0
  let timer: ReturnType<typeof setTimeout> | undefined
  let claimed: Promise<string | undefined> | undefined
  let writing = Promise.resolve()
  let writes = 0
  let isLocked: Promise<boolean> | undefined
  /** The writes that have succeeded, or still may. */
  let storedCount = 0
  /** Unsubscribes from `flushWrites`; undefined while nothing is unsaved. */
  let stop: (() => void) | undefined

  /** The id to write to. Undefined if the storage cannot say whether `id` has another tab's work. */
  const claimOne = async (): Promise<string | undefined> => {
    if (await (isLocked ??= claim(id))) {
      const known = await documents.find(id)
      if (known === 'unavailable') return (claimed = undefined)
      if (known === undefined || known.changedAt === readAt) return id
    }
    // Another tab has written the document, or may do so, so this tab saves a copy.
    const copy = rename()
    await claim(copy)
    return copy
  }
  const save = async (): Promise<SaveResult> => {
    const own = await (claimed ??= claimOne())
    const now = await draft()
    if (now === null || now === 'secret') {
      // What this page wrote can hold the start of the secret, so it is removed. A version stored before this page
      // stays: an earlier release may not have recognised its secret.
      if (own === undefined || (now === 'secret' && storedCount === 0)) return 'skipped'
      await documents.remove([own])
      return now === 'secret' ? 'removed' : 'skipped'
    }
    if (own === undefined) return 'unavailable'
    const { content, ...info } = now
    storedCount++
    const result = await documents.write({ ...info, id: own, changedAt }, content)
    if (result !== 'stored') storedCount--
    return result
  }
  const write = async (): Promise<void> => {
    const number = ++writes
    const result = await save()
    if (timer !== undefined || number !== writes) return
    onWritten?.(result)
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
    // Other tabs tell versions apart by their time, and a clock can be set back.
    changedAt = Math.max(Date.now(), changedAt + 1)
    clearTimeout(timer)
    timer = setTimeout(writeNow, DEBOUNCE_MS)
    claimed ??= claimOne()
  }
}
