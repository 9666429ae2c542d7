/** Saves one document of one tab while it changes. Each state that is saved, or named in a history entry, gets a key. */
import { onFlushWrites } from '../ui/flush-writes.ts'
import { newId, type SaveResult, type StoredDocuments, type StoredInfo } from './stored-documents.ts'
import type { SchemaFile } from '../../codec/index.ts'
import { toKeptSchemas } from './own-files.ts'

/** How long a document has to stay unchanged before it is written. */
const DEBOUNCE_MS = 500
/** A history entry that names an older state opens the document's newest record. */
const MAX_CONTINUED = 100

/** A state of a document, as it is to be stored. */
export interface DocumentSnapshot extends Omit<StoredInfo, 'id' | 'changedAt' | 'document' | 'continues'> {
  readonly content: unknown
}

/** A state of a document. It is made after each keystroke, so it leaves the work to `snapshot`. */
export interface Draft {
  /** The same parts mean the same state. What the user only looks at is not among them. */
  readonly parts: readonly unknown[]
  /** Whether it needs a record. If not, it is saved only to continue an earlier record. */
  readonly isNeeded: boolean
  /** The user's message schemas that decide its frames. They are among the parts too. */
  readonly files?: readonly SchemaFile[]
  readonly snapshot: () => DocumentSnapshot
}

/** How a history entry names a state. Its property names must not change. */
export interface StateName {
  readonly document: string
  /** The key of the last state that the tab has stored or opened. */
  readonly record?: string | undefined
  /** The key that the shown state will have as a record. */
  readonly unsaved?: string | undefined
}

interface Unsaved {
  readonly draft: Draft
  name?: Required<Pick<StoredInfo, 'id' | 'continues'>>
  writing?: Promise<void> | undefined
}

export class Autosave {
  /** That of the last write, until the next one ends. */
  result: SaveResult | undefined
  /** Whether the last write has masked a secret that this tab has. */
  isMasked = false
  #record: string | undefined
  /** The oldest first. */
  #keys: string[]
  #unsaved: Unsaved | undefined
  #timer: ReturnType<typeof setTimeout> | undefined
  #stopFlushing: (() => void) | undefined

  /** `keys` are the states that it continues, with `record` among them. */
  constructor(
    private readonly documents: StoredDocuments,
    readonly document: string,
    private readonly onChange: () => void,
    { record, keys = [] }: { readonly record?: string | undefined; readonly keys?: readonly string[] } = {},
  ) {
    this.#record = record
    this.#keys = [...keys]
  }

  get record(): string | undefined {
    return this.#record
  }

  get isUnsaved(): boolean {
    return this.#unsaved !== undefined
  }

  /** Whether this is its document, or the key of one of its states. */
  has(name: string): boolean {
    return name === this.document || this.#keys.includes(name)
  }

  /** Whether a history entry that names this state, or none, leads to its newest record. */
  continues(key: string | undefined): boolean {
    return key === undefined ? !this.#unsaved && this.#record === undefined : this.#keys.includes(key)
  }

  name(): StateName {
    return { document: this.document, record: this.#record, unsaved: this.#unsaved && this.#name(this.#unsaved).id }
  }

  update(draft: Draft): void {
    if (!draft.isNeeded && this.#keys.length === 0) return this.#settle()
    this.#unsaved = { draft }
    // A write that has failed is tried again there too.
    this.#stopFlushing ??= onFlushWrites(() => this.flush())
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void this.flush(), DEBOUNCE_MS)
  }

  /** Begins the write before it returns, because the page may be closing. */
  async flush(): Promise<void> {
    clearTimeout(this.#timer)
    const unsaved = this.#unsaved
    if (unsaved) await (unsaved.writing ??= this.#write(unsaved))
  }

  /** Lets the next record continue those of a document whose beginning was undone. */
  absorb(undone: Autosave): void {
    this.#keys = [...new Set([...this.#keys, ...undone.#listContinued()])]
    undone.#settle()
  }

  #listContinued(): string[] {
    // Many failed writes must not push out the last record.
    return [...new Set([...(this.#record === undefined ? [] : [this.#record]), ...this.#keys.slice(-MAX_CONTINUED)])]
  }

  #name(unsaved: Unsaved): NonNullable<Unsaved['name']> {
    if (!unsaved.name) {
      unsaved.name = { id: newId(), continues: this.#listContinued() }
      this.#keys.push(unsaved.name.id)
    }
    return unsaved.name
  }

  async #write(unsaved: Unsaved): Promise<void> {
    const { content, ...info } = unsaved.draft.snapshot()
    const [name, schemas] = [this.#name(unsaved), toKeptSchemas(unsaved.draft.files ?? [])]
    const result = await this.documents.add(
      { ...info, ...name, ...(schemas && { schemas }), document: this.document, changedAt: Date.now() },
      content,
    )
    unsaved.writing = undefined
    const isNewest = this.#keys.indexOf(name.id) > this.#keys.indexOf(this.#record ?? '')
    if (result === 'stored' && isNewest)
      [this.#record, this.isMasked] = [name.id, info.isMasked === true && !info.isUnlisted]
    if (this.#unsaved === unsaved) {
      if (result === 'stored') this.#settle()
      this.result = result
    }
    this.onChange()
  }

  #settle(): void {
    clearTimeout(this.#timer)
    this.#stopFlushing?.()
    this.#unsaved = this.#stopFlushing = this.result = undefined
  }
}
