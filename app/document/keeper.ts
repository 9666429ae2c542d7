/** Keeps one document up to date in the storage while it changes. */
import { onKeepNow } from '../ui/keep-now.ts'
import type { KeptDocuments, KeptInfo } from './kept-documents.ts'

/** How long a document has to rest before it is written, in milliseconds. */
const REST = 500

/** What to write of a document now. */
export interface Draft extends Omit<KeptInfo, 'id' | 'changedAt'> {
  readonly content: unknown
}

export interface KeeperParts {
  readonly documents: KeptDocuments
  /** When the document was last changed as it was read from there; undefined where it was not. */
  readonly readAt?: number
  /** Resolves to whether only this tab can write the document from now on. */
  readonly claim: (id: string) => Promise<boolean>
  /** What there is to keep; null where there is nothing, `secret` where it may not be kept. */
  readonly draft: () => Draft | null | 'secret' | Promise<Draft | null>
  /** Gives the document another id, because this tab may not write the one that it began with. Returns the id. */
  readonly rename: () => string
  /** Called with whether the storage has the document, after each write that no other change has followed yet. */
  readonly onWritten?: (isKept: boolean) => void
}

/** Follows the document that the storage knows as `id`. Call the function that it returns after each change. */
export function createKeeper(
  id: string,
  { documents, readAt, claim, draft, rename, onWritten }: KeeperParts,
): () => void {
  let changedAt = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  let claimed: Promise<string> | undefined
  let writing = Promise.resolve()
  let writes = 0
  let hasWritten = false
  /** Ends the calls at `keepNow`; undefined while the storage has everything. */
  let stop: (() => void) | undefined

  const claimOne = async (): Promise<string> => {
    if (await claim(id)) {
      const known = (await documents.list()).find((info) => info.id === id)
      if (known === undefined || known.changedAt === readAt) return id
    }
    // Another tab has written it, or may do so.
    const copy = rename()
    await claim(copy)
    return copy
  }
  const write = async (): Promise<void> => {
    const number = ++writes
    const own = await (claimed ??= claimOne())
    const now = await draft()
    let isKept = false
    if (now === null || now === 'secret') {
      // What this page wrote can hold the start of the secret. What was stored before stays: an earlier release may not have known it for one.
      if (now === null || hasWritten) await documents.remove([own])
    } else {
      hasWritten = true
      const { content, ...info } = now
      isKept = await documents.write({ ...info, id: own, changedAt }, content)
    }
    if (timer !== undefined || number !== writes) return
    onWritten?.(isKept)
    stop?.()
    stop = undefined
  }
  const writeNow = (): void => {
    clearTimeout(timer)
    timer = undefined
    writing = write()
  }
  return () => {
    stop ??= onKeepNow(() => {
      if (timer !== undefined) writeNow()
      return writing
    })
    changedAt = Date.now()
    clearTimeout(timer)
    timer = setTimeout(writeNow, REST)
    claimed ??= claimOne()
  }
}
