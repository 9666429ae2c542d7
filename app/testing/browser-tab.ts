/** A tab for tests: the real models of the editor, Compare and Decode, with its own history and a slow storage. */
import { getApi, SIDES } from '../../codec/index.ts'
import type { ByteDocument } from '../document/byte-document.ts'
import type { UndoHistory } from '../document/history.ts'
import { type Arrival, type OpenPage, OpenPages } from '../document/open-pages.ts'
import { sharedBytes } from '../document/secret-content.ts'
import type { DocumentSource } from '../document/source.ts'
import {
  createStoredDocuments,
  type DocumentStorage,
  keyOf,
  newId,
  type StoredInfo,
} from '../document/stored-documents.ts'
import { markLinked } from '../document/stored-frames.ts'
import { Paste } from '../features/paste/paste.ts'
import { createExchange, type EditorExchange, mapSides } from '../pages/api/exchange.ts'
import { describeExchange } from '../pages/api/stored-exchange.ts'
import { ComparisonModel, SLOTS } from '../pages/compare/comparison.ts'
import { describeComparison } from '../pages/compare/stored-comparison.ts'
import { describePaste } from '../pages/conversation/paste/stored-paste.ts'
import { flushWrites } from '../ui/flush-writes.ts'

export type Model = EditorExchange | ComparisonModel | Paste

export interface Entry {
  /** As in Recent documents. */
  readonly href: string
  readonly arrival: Arrival
  /** What the editor's URL holds. */
  readonly frames?: readonly DocumentSource[]
}

export function listDocuments(model: Model): ByteDocument[] {
  if (model instanceof Paste) return (model.state.found?.frames ?? []).map((frame) => model.documents.of(frame))
  if (model instanceof ComparisonModel) return SLOTS.flatMap((slot) => model.store.getState()[slot] ?? [])
  return [model.request, model.response]
}

/** One load of the site. */
class Session {
  /** With `waits`, requests reach the storage only at `serve`. Once it is closed, none does. */
  mode: 'works' | 'waits' | 'fails' | 'closed' = 'works'
  readonly #waiting: (() => void)[] = []
  readonly documents
  readonly pages

  constructor(storage: DocumentStorage) {
    const write = async (request: () => Promise<void>): Promise<void> => {
      if (this.mode === 'waits') await new Promise<void>((resolve) => this.#waiting.push(resolve))
      if (this.mode === 'fails') throw new DOMException('No room', 'QuotaExceededError')
      if (this.mode !== 'closed') await request()
    }
    this.documents = createStoredDocuments({
      ...storage,
      add: (info, content) => write(() => storage.add(info, content)),
      remove: (...request) =>
        this.mode === 'closed' || this.mode === 'fails' ? Promise.resolve() : storage.remove(...request),
    })
    this.pages = {
      editor: new OpenPages<EditorExchange>(this.documents, describeExchange),
      compare: new OpenPages(this.documents, describeComparison),
      decode: new OpenPages(this.documents, describePaste),
    }
  }

  /** The newest request goes first. */
  serve(mode: Session['mode']): void {
    this.mode = mode
    for (const resolve of this.#waiting.splice(0).reverse()) resolve()
  }
}

export class BrowserTab {
  session: Session
  model!: Model
  page!: OpenPage
  #entries: Entry[] = []
  #index = -1

  constructor(private readonly storage: DocumentStorage) {
    this.session = new Session(storage)
  }

  get history(): UndoHistory {
    return this.model.history
  }

  /** Follows a link to a new document, such as `api/Heartbeat/?v=4`, `compare/` or `decode/`. */
  go(href: string): Promise<Model> {
    return this.#push({ href, arrival: { document: newId(), isReturn: false, isLink: true } })
  }

  openRecent(info: StoredInfo): Promise<Model> {
    return this.#push({ href: info.href, arrival: { document: keyOf(info), isReturn: true, isLink: true } })
  }

  /** Back or Forward, if there is an entry. */
  async move(by: number): Promise<void> {
    if (!this.#entries[this.#index + by]) return
    this.#leave()
    this.#index += by
    await this.#arrive()
  }

  /** What has not reached the storage by now never does. */
  async reload(): Promise<Model> {
    this.#leave()
    this.session.serve('closed')
    this.session = new Session(this.storage)
    return this.#arrive(true)
  }

  async duplicate(): Promise<BrowserTab> {
    this.#writeEntry()
    const copy = new BrowserTab(this.storage)
    ;[copy.#entries, copy.#index] = [[...this.#entries], this.#index]
    await copy.#arrive(true)
    return copy
  }

  #push(entry: Entry): Promise<Model> {
    if (this.#index >= 0) this.#leave()
    this.#entries = [...this.#entries.slice(0, ++this.#index), entry]
    return this.#arrive()
  }

  #leave(): void {
    this.#writeEntry()
    void flushWrites()
  }

  #writeEntry(): void {
    const isInUrl = 'api' in this.model
    const frames = listDocuments(this.model).map((one) => ({
      ...one.source(),
      bytes: sharedBytes(one.store.getState(), false),
    }))
    const arrival = { ...this.page.name(), isReturn: true, isLink: false, isInUrl }
    this.#entries[this.#index] = { href: this.#entries[this.#index]!.href, arrival, ...(isInUrl && { frames }) }
  }

  async #arrive(isLoad = false): Promise<Model> {
    const entry = this.#entries[this.#index]!
    const { editor, compare, decode } = this.session.pages
    const open = <One extends Model>(pages: OpenPages<One>, create: () => One): void => {
      const model = pages.find(entry.arrival) ?? create()
      ;[this.model, this.page] = [model, pages.add(model, { ...entry.arrival, isLoad })]
    }
    if (entry.href === 'decode/') open(decode, () => new Paste())
    else if (entry.href === 'compare/') open(compare, () => new ComparisonModel({}, { search: '', hash: '' }))
    else open(editor, () => openUrl(entry))
    await this.page.open()
    return this.model
  }
}

function openUrl({ href, frames }: Entry): EditorExchange {
  const { pathname, searchParams } = new URL(href, 'http://localhost/')
  const version = frames?.[0]?.spec.version ?? Number(searchParams.get('v'))
  const filling = searchParams.get('values') === 'example' ? 'example' : 'smallest'
  const exchange = createExchange(getApi(pathname.split('/')[2]!)!, version, { filling })
  if (!frames) return exchange
  const linked = mapSides((side) => {
    const { bytes, spec, formats, unedited } = frames[SIDES.indexOf(side)]!
    return markLinked({ bytes, spec, formats }, exchange[side].source(), unedited !== undefined)
  })
  exchange.load({ version, filling, opened: undefined, ...linked })
  return exchange
}

/** All strings and bytes of a value as one text, with the bytes both as characters and as hex. */
export const spellOut = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) => {
    if (ArrayBuffer.isView(part))
      return [new TextDecoder('latin1').decode(part), Buffer.from(part as Uint8Array).toString('hex')]
    return part instanceof Map ? [...part] : typeof part === 'bigint' ? String(part) : part
  })
