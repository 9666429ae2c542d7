/**
 * Connects the models of the editor, Decode and Compare with the stored documents. A model only says which of its
 * documents it shows, and what that holds. Nothing here guesses whether a change continues a document.
 *
 *     a visit -> OpenPages.find(): the model as this tab left it, or a new one -> OpenPage.open(): read the store
 *     a change -> PageModel.draft() -> the Autosave of PageModel.document()
 */
import { shallow } from 'zustand/shallow'
import { createStore } from 'zustand/vanilla'
import { viewStore } from '../ui/view-store.ts'
import { Autosave, type Draft, type StateName } from './autosave.ts'
import { type DocumentToken, isBefore } from './document-token.ts'
import type { UndoHistory } from './history.ts'
import {
  documentOf,
  keyOf,
  newId,
  type StoredDocument,
  type StoredDocuments,
  type WriteFailure,
} from './stored-documents.ts'

export interface PageModel {
  readonly history: UndoHistory
  readonly document: () => DocumentToken
  /** The listener may also be called without a change. */
  readonly subscribe: (listener: () => void) => void
  /** Undefined while the state is not known, as while a text is read. */
  readonly draft: () => Draft | undefined
  /** Shows a record in place of what it has, without undo steps. The document's token is in place when it returns. */
  readonly show: (stored: StoredDocument, isFirst: boolean) => Shown | Promise<Shown>
  /** Whether a record has values that no URL holds. */
  readonly hidesValues?: (stored: StoredDocument) => boolean
  /** Whether it has nothing that its URL would not bring back. */
  readonly isBlank?: () => boolean
}

/**
 * `changed`: the user has gone on from the record while it was shown. `apart`: the next record would lack a part of this
 * one, and so must not continue it.
 */
export type Shown = 'whole' | 'changed' | 'apart' | 'failed'

/** What a visit knows of its document. */
export interface Arrival extends StateName {
  /** Whether the document existed before. */
  readonly isReturn: boolean
  /** Whether `document` is all that is known. It can then be the key of a state too. */
  readonly isLink: boolean
  /** Whether the model has got that state's frames from the URL. */
  readonly isInUrl?: boolean
  /** Whether the site was loaded for this visit. Only then can a write have been lost with the page. */
  readonly isLoad?: boolean
}

export interface StorageStatus {
  /** Whether a record has the shown state. It is undefined while a write is due. */
  readonly isStored: boolean | undefined
  /** Why the last write of the shown document, or of one that it has replaced, has failed. */
  readonly failure?: WriteFailure | undefined
  readonly isMasked?: boolean
  /** What a link to the document names: its last record, if it has one. */
  readonly name?: string
}

export class OpenPage {
  readonly status = createStore<StorageStatus>()(() => ({ isStored: undefined }))
  readonly #autosaves = new Map<DocumentToken, Autosave>()
  #token: DocumentToken
  /** The parts of the last state that was saved or opened. */
  #parts: Draft['parts'] | undefined
  #opening: Promise<void> | undefined
  /** Undefined once the page has a record or a change of its own. Until then, its entry must keep this name. */
  #arrival: Arrival | undefined
  #isFollowing = false

  constructor(
    private readonly documents: StoredDocuments,
    readonly model: PageModel,
    private readonly first: Arrival,
  ) {
    this.#token = model.document()
    this.#arrival = first
    this.#begin(newId())
    const follow = (): void => this.#follow()
    model.subscribe(() => model.history.afterStep(follow))
  }

  get #autosave(): Autosave {
    return this.#autosaves.get(this.#token)!
  }

  /** Whether a visit asks for the shown document, at a state that this page has had. */
  has({ document, record, unsaved }: StateName): boolean {
    const name = unsaved ?? record ?? document
    const { first } = this
    const isFirstDocument = this.#autosaves.size === 1
    return this.#autosave.has(name) || (isFirstDocument && name === (first.unsaved ?? first.record ?? first.document))
  }

  /** Whether a reload of a history entry with this name would find the shown document. */
  isFoundBy(name: StateName | undefined): boolean {
    return this.#arrival !== undefined || this.#autosave.continues(name?.unsaved ?? name?.record)
  }

  /** For the history entry. */
  name(): StateName {
    const { document, record, unsaved } = this.#arrival ?? this.#autosave.name()
    return { document, record, unsaved }
  }

  /** Call it at each visit, once the model shows what the URL has. Resolves when it shows what the store has. */
  open(): Promise<void> {
    return (this.#opening = this.#opening ? this.#opening.then(() => this.#reopen()) : this.#open())
  }

  async #open(): Promise<void> {
    const { isReturn, isLink, isInUrl = false, isLoad = false, document, record, unsaved } = this.first
    // This also opens the storage, so that the first edit can be written even when the page is closed right after it.
    if (!isReturn) void this.documents.list()
    if (!isReturn || (!isLink && (unsaved ?? record) === undefined)) {
      this.#begin(document)
      this.#startFollowing(undefined)
      return
    }
    const linked = this.model.draft()?.parts
    const stored = await this.documents.open(unsaved, record, document)
    const keys = stored ? [...(stored.info.continues ?? []), keyOf(stored.info)] : []
    // Without any record, the user may have removed the document since this entry was left.
    const isUrlAhead = unsaved !== undefined && (stored ? !keys.includes(unsaved) : isLoad)
    if (isInUrl && (isUrlAhead || !shallow(linked, this.model.draft()?.parts))) {
      // The URL lacks what version steps have hidden, so such a record stays as a document of its own.
      const isContinued = stored !== undefined && this.model.hidesValues?.(stored) !== true
      if (isContinued) this.#begin(document, { record, keys: [record, unsaved].filter((key) => key !== undefined) })
      this.#startFollowing(undefined)
      return
    }
    // A later load of this entry must not take the removal for a lost write.
    if (!stored && this.#arrival) this.#arrival = { ...this.#arrival, record: unsaved ?? record, unsaved: undefined }
    if (!stored || !(await this.#show(stored))) this.#startFollowing(linked)
  }

  /** Another tab may have continued the document. */
  async #reopen(): Promise<void> {
    const autosave = this.#autosave
    const { record, document } = autosave
    if (record === undefined) return
    const stored = await this.documents.open(record, document)
    const isUnchanged = autosave === this.#autosave && autosave.record === record && !autosave.isUnsaved
    if (stored && isUnchanged && keyOf(stored.info) !== record) await this.#show(stored)
  }

  async #show(stored: StoredDocument): Promise<boolean> {
    const wasFollowing = this.#isFollowing
    this.#isFollowing = false
    const showing = this.model.show(stored, !wasFollowing)
    const token = this.model.document()
    // An await would let a keystroke pass as a part of the record.
    const shown = showing instanceof Promise ? await showing : showing
    if (shown === 'failed') {
      if (wasFollowing) this.#startFollowing(this.#parts)
      return false
    }
    const record = keyOf(stored.info)
    this.#token = token
    if (shown === 'apart') this.#begin(newId())
    else {
      this.#arrival = undefined
      this.#begin(documentOf(stored.info), { record, keys: [...(stored.info.continues ?? []), record] })
    }
    this.#startFollowing(shown === 'changed' ? undefined : this.model.draft()?.parts)
    return true
  }

  /** A state with other parts than these is saved. */
  #startFollowing(parts: Draft['parts'] | undefined): void {
    this.#parts = parts
    this.#isFollowing = true
    this.#follow()
    this.#publish()
  }

  #begin(document: string, continued?: ConstructorParameters<typeof Autosave>[3]): void {
    this.#autosaves.set(this.#token, new Autosave(this.documents, document, () => this.#publish(), continued))
  }

  #follow(): void {
    const draft = this.#isFollowing ? this.model.draft() : undefined
    const [left, token] = [this.#token, this.model.document()]
    if (!draft || (token === left && shallow(draft.parts, this.#parts))) return
    this.#parts = draft.parts
    this.#arrival = undefined
    if (token !== left) {
      const before = this.#autosave
      this.#token = token
      viewStore.getState().showSecrets(false)
      if (!this.#autosaves.has(token)) this.#begin(newId())
      if (isBefore(token, left)) this.#autosave.absorb(before)
      else void before.flush()
    }
    this.#autosave.update(draft)
    this.#publish()
  }

  #publish(): void {
    const { document, record, isUnsaved, isMasked, result } = this.#autosave
    const results = [result, ...[...this.#autosaves.values()].map((one) => one.result)]
    const failure = results.find((one): one is WriteFailure => one !== undefined && one !== 'stored')
    const isDue = isUnsaved && (result ?? 'stored') === 'stored'
    const isStored = isDue ? undefined : !isUnsaved && record !== undefined
    this.status.setState({ isStored, failure, isMasked, name: record ?? document })
  }
}

const MAX_BLANK_PAGES = 20

/** The models of one kind of page in one tab. Going back to one shows it as it was left, with its undo. */
export class OpenPages<Model> {
  readonly #pages = new Map<Model, OpenPage>()

  constructor(
    private readonly documents: StoredDocuments,
    private readonly describe: (model: Model, documents: StoredDocuments) => PageModel,
  ) {}

  /** The newest last. */
  get models(): Model[] {
    return [...this.#pages.keys()]
  }

  find(name: StateName): Model | undefined {
    return this.models.findLast((model) => this.pageOf(model).has(name))
  }

  /** A model that is new belongs to `arrival`. */
  add(model: Model, arrival: Arrival): OpenPage {
    const blank = [...this.#pages].filter(([, page]) => page.model.isBlank?.())
    for (const [one] of blank.slice(0, -MAX_BLANK_PAGES)) this.#pages.delete(one)
    if (!this.#pages.has(model))
      this.#pages.set(model, new OpenPage(this.documents, this.describe(model, this.documents), arrival))
    return this.pageOf(model)
  }

  pageOf(model: Model): OpenPage {
    return this.#pages.get(model)!
  }
}
