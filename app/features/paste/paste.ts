/**
 * One paste: its input, what was found in it, the selection, the frames' documents, and their one undo history. It touches
 * no DOM, URL or storage.
 *
 *     change() -> history.record -> #read(), in the worker -> #publish(): carry the documents over, set the state
 *     undo, redo, a link, the storage -> restore() ---------------^
 *
 * A step of the text restores the frames that were found in it, and with them the documents of the earlier steps. A
 * change that would cost the stored document an edit, or its words, begins a new one.
 */
import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import { createStore, type StoreApi } from 'zustand/vanilla'
import { type InputForm, getOwnCatalog, type Range } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import type { DocumentToken } from '../../document/document-token.ts'
import { createHistory, type UndoHistory } from '../../document/history.ts'
import { schemaStore } from '../../document/schema-store.ts'
import type { FoundFrame, InputResult, PasteItem } from '../../workers/paste-types.ts'
import { readInWorker } from '../../workers/run-job.ts'
import { carryOver, updateTopics } from './carry-over.ts'
import { FrameDocuments } from './frame-documents.ts'
import {
  countFound,
  countMessages,
  findMostImportant,
  listAdded,
  type PasteSelection,
  selectionOf,
} from './paste-items.ts'
import type { Keeping } from './keeping.ts'
import { applyChange, bindText, judgeWords, type PasteChange } from './paste-change.ts'
import { type ReadText, type ShownText, writeEdits } from './shown-text.ts'

/** How long a long text must stay unchanged before it is read. A short one is read after each keystroke. */
const DEBOUNCE_MS = 250
const MAX_SHORT_TEXT_LENGTH = 20_000

/** What an undo step restores: the input, the result of reading it, and the selection. */
export interface Pasted extends PasteSelection, ReadText {
  /** As it was typed or pasted. The page writes the frames' edits into what it shows of it. */
  readonly text: string
  /** Binary data that is too large to be shown as text, in place of a text. */
  readonly file: File | null
  /** The input format that the user chose; null to detect it. */
  readonly form: InputForm | null
  /** The input format that a link states. It holds until the text changes. */
  readonly linkedForm: InputForm | null
  /** The characters that the user chose to decode; null for the whole text. */
  readonly part: Range | null
  /** Whether the text was pasted in place of another, whose edits then do not apply to it. */
  readonly isNew: boolean
  /** Whether the input has changes by the user, and so exists nowhere else. The frames' documents can have more. */
  readonly isEdited: boolean
  readonly document: DocumentToken
  readonly keeping: Keeping
  /** What was pasted or dropped into the text. Reading it shows whether it has words. */
  readonly unjudged: Range | 'all' | null
  /** Whether only keystrokes have changed the text since something was last found in it. */
  readonly isRetyped: boolean
  readonly status: 'empty' | 'reading' | 'read' | 'stopped' | 'failed'
  /** Why reading failed, as a sentence. */
  readonly failure: string
  /** The result for the current text; while that is being read, the result for the previous text. */
  readonly found: InputResult | null
}

export interface PasteState extends Pasted {
  /** The progress message while the input is being read. */
  readonly step: string
  /** The last text in which something was found. It stays on screen while a byte is half typed. */
  readonly lastRead: Pasted | null
  /** Whether `lastRead` came from editing the text before it, and not from pasting frames. */
  readonly isTyped: boolean
  /** How many requests and responses the last change has pasted; 0 if it was typed. */
  readonly pastedFrames: number
  /** The last edited frame that a change of the text has removed, until that is undone. */
  readonly discarded: ByteDocument | undefined
  /** Grows with each edit of a frame. */
  readonly revision: number
}

const EMPTY: Omit<Pasted, 'document'> = {
  text: '',
  masks: [],
  known: null,
  file: null,
  form: null,
  linkedForm: null,
  part: null,
  isNew: false,
  isEdited: false,
  keeping: 'typed',
  unjudged: null,
  isRetyped: true,
  status: 'empty',
  failure: '',
  found: null,
  selected: 0,
  selectedError: null,
}

const NO_LAST_CHANGE = { lastRead: null, isTyped: false, pastedFrames: 0, discarded: undefined }

function toPasted(state: PasteState): Pasted {
  const { step: _, revision: _r, lastRead: _l, isTyped: _t, pastedFrames: _p, discarded: _d, ...pasted } = state
  return pasted
}

export class Paste {
  readonly #store = createStore<PasteState>()(() => ({
    ...EMPTY,
    ...NO_LAST_CHANGE,
    document: {},
    step: '',
    revision: 0,
  }))
  readonly #steps = createHistory()
  #catalog = getOwnCatalog()
  /** Without `setState`: only the methods write. */
  readonly store: Omit<StoreApi<PasteState>, 'setState'> = this.#store
  readonly history: UndoHistory = {
    ...this.#steps,
    undo: () => this.#takeStep(this.#steps.undo),
    redo: () => this.#takeStep(this.#steps.redo),
  }
  readonly documents = new FrameDocuments(
    this.history,
    (document) => this.#onEdit(document),
    () => {
      const { document } = this.history.record(this, this.source())
      this.#store.setState({ document: { previous: document } })
    },
  )
  readonly #shownTexts = new WeakMap<InputResult, { readonly revision: number; readonly shown: ShownText }>()
  #timer: ReturnType<typeof setTimeout> | undefined
  /** A brief read is not aborted by a keystroke, because it ends sooner than a new worker would start. */
  #running: { readonly stop: AbortController; readonly done: Promise<void>; readonly isBrief: boolean } | undefined
  /** What was pasted, and has not been read yet. */
  #pasted: PasteChange['pasted']
  /** `countFound` of the last text that had something. */
  #counts = ''
  #isStepping = false

  get state(): PasteState {
    return this.#store.getState()
  }

  /** The text as the box shows it. */
  showText(pasted: Pasted = this.state): ShownText {
    const { found, status } = pasted
    // While a text is read, `found` is that of the one before.
    if (!found || status !== 'read') return writeEdits({ ...pasted, found: null }, this.documents)
    const { revision } = this.state
    if (this.#shownTexts.get(found)?.revision !== revision)
      this.#shownTexts.set(found, { revision, shown: writeEdits(pasted, this.documents) })
    return this.#shownTexts.get(found)!.shown
  }

  /** Changes the input, or how it is read, as an undo step, and reads it. */
  change(change: PasteChange): void {
    const { input, pasted, isKeystroke = false } = change
    this.history.record(this, this.source(), isKeystroke ? 'typed' : undefined)
    const changed = applyChange(this.state, this.showText(), change)
    const isEmpty = changed.file === null && changed.text.trim() === ''
    const replaces = pasted === 'all' || (isEmpty && input !== undefined && !isKeystroke)
    const { document } = this.state
    const next = { ...changed, document: replaces && this.hasEdits() ? { previous: document } : document }
    // A frame from another page has no text to read again.
    if (isEmpty && input === undefined) return this.#store.setState({ form: next.form })
    if (isEmpty) return this.restore({ text: next.text, document: next.document })
    const isTextEdit = typeof input === 'string' && pasted === undefined
    if (isTextEdit && this.#running?.isBrief) return this.#store.setState({ ...next, isNew: this.state.isNew })
    const choosesPart = input === undefined && change.part !== undefined
    if (next.isNew || choosesPart) this.#counts = ''
    if (input !== undefined) this.#pasted = pasted
    this.#halt()
    this.#store.setState({ ...next, status: 'reading', step: 'Reading' })
    if (isTextEdit && next.text.length > MAX_SHORT_TEXT_LENGTH)
      this.#timer = setTimeout(() => this.#read(), DEBOUNCE_MS)
    else this.#read()
  }

  hasEdits({ isEdited, found }: Pasted = this.state): boolean {
    return isEdited || found?.frames.some(this.documents.isEdited) === true
  }

  /** Lets the text be stored, until more words are pasted into it. */
  keepText(): void {
    const { masks, found, lastRead } = this.state
    const keeping = masks.length > 0 || this.documents.secrecyOf(found) ? 'approved' : 'typed'
    this.#store.setState({ keeping, lastRead: lastRead && { ...lastRead, keeping } })
  }

  /** Shows a stored paste in place of this one, with no undo steps. */
  load(stored: Partial<Pasted>): void {
    this.history.clear()
    this.#store.setState(NO_LAST_CHANGE)
    this.restore(stored)
  }

  source(): Pasted {
    return toPasted(this.state)
  }

  /**
   * Shows an earlier state, or starts with an input, without an undo step. With the status `reading`, it is read, and
   * `onRead` gets its frames before the page can draw them.
   */
  restore(earlier: Partial<Pasted>, onRead?: (frames: readonly FoundFrame[]) => void): void {
    const unread =
      earlier.status === 'reading' ? [{ start: 0, end: earlier.text?.length ?? 0, kind: 'unread' as const }] : []
    const pasted = { ...EMPTY, masks: unread, document: this.state.document, ...earlier }
    this.#halt()
    this.#counts = countFound(pasted.found)
    this.#pasted = undefined
    this.#publish(pasted)
    if (pasted.status === 'reading') this.#read(onRead)
  }

  /** Starts with one frame that comes from elsewhere in the page, with no text. */
  restoreFrame(frame: FoundFrame, isEdited = false): void {
    const parsed = { form: 'hex', chunks: [], skipped: [], alternatives: [] } as const
    const items = [{ kind: 'frame', index: 0, count: 1, ranges: [], rank: 0 }] as const
    this.restore({
      status: 'read',
      isEdited,
      found: { parsed, frames: [frame], items, refused: [], hasSecrets: false, hasSecretBytes: false },
    })
  }

  /** For a return to the paste: forgets what its last change did. */
  reopen(): void {
    this.#store.setState(NO_LAST_CHANGE)
    this.restore(this.source())
  }

  /** Undoes steps until the discarded edits are back. */
  undoDiscarding(): void {
    while (this.state.discarded) if (!this.history.undo()) this.#store.setState({ discarded: undefined })
  }

  /** Reads the text again, if its bytes were not recognised: they may be a value of a new schema. */
  applySchemas(): void {
    const { found, text } = this.state
    const isOpen = (frame: FoundFrame): boolean => (!frame.sure || !!frame.foreign) && !this.documents.isEdited(frame)
    if (text !== '' && found?.frames.every(isOpen)) this.#read()
  }

  /** Reads the text again if the user's message schemas have changed. Edited frames are only decoded again. */
  followCatalog(): void {
    const { found, text, file } = this.state
    if (this.#catalog === getOwnCatalog()) return
    this.#catalog = getOwnCatalog()
    const documents = found?.frames.flatMap((frame) => this.documents.find(frame) ?? []) ?? []
    for (const document of documents) document.applySchemas()
    const hasEdits = found?.frames.some((frame) => this.documents.isEdited(frame))
    if ((text !== '' || file) && !hasEdits) this.#read()
  }

  /** Shows another frame, or the error message with the index `selectedError` in its place. */
  select(selected: number, selectedError: number | null = null): void {
    this.#store.setState({ selected, selectedError })
  }

  selectItem(item: PasteItem): void {
    this.#store.setState(selectionOf(item, this.state.found?.frames ?? []))
  }

  cancel(): void {
    this.#halt()
    this.#store.setState({ status: 'stopped', found: null })
  }

  /** Skips the debounce, and resolves when reading has ended. */
  async settled(): Promise<void> {
    if (this.#timer !== undefined) this.#read()
    while (this.#running) await this.#running.done
  }

  #halt(): void {
    clearTimeout(this.#timer)
    this.#running?.stop.abort()
    this.#timer = this.#running = undefined
  }

  #read(onRead?: (frames: readonly FoundFrame[]) => void): void {
    this.#halt()
    const { text, file, form, linkedForm, part, unjudged, known, masks } = this.state
    const stop = new AbortController()
    const finish = (found: InputResult): void => {
      if (stop.signal.aborted) return
      this.#running = undefined
      if (this.state.text !== text) return this.#read()
      this.#showResult(found)
      onRead?.(found.frames)
    }
    const fail = (error: unknown): void => {
      if (stop.signal.aborted) return
      this.#running = undefined
      const failure = error instanceof Error ? error.message : String(error)
      this.#store.setState({ status: 'failed', failure, found: null })
    }
    const done = readInWorker(file ?? text, form ?? linkedForm ?? undefined, {
      signal: stop.signal,
      part: part ?? undefined,
      known: known ?? undefined,
      masks: masks.filter(({ kind, secrecy }) => kind === 'lasting' && secrecy),
      pasted: unjudged === 'all' ? undefined : (unjudged ?? undefined),
      schemas: schemaStore.getState().sources,
      onStep: (step) => this.#store.setState({ step }),
    })
      .then(finish)
      .catch(fail)
    this.#running = { stop, done, isBrief: !file && text.length <= MAX_SHORT_TEXT_LENGTH }
    this.#store.setState({ status: 'reading', step: 'Reading', failure: '' })
  }

  #showResult(found: InputResult): void {
    const { frames, items } = found
    const added = this.#pasted === 'all' ? items : listAdded(found, this.#pasted ?? { start: 0, end: 0 })
    const next = findMostImportant(added.length > 0 || this.#counts === countFound(found) ? added : items)
    if (items.length > 0) this.#counts = countFound(found)
    this.#pasted = undefined
    const pasted: Pasted = {
      ...this.source(),
      status: 'read',
      found,
      ...(next && selectionOf(next, frames)),
      ...bindText(this.state, found),
      ...judgeWords(this.state, found),
    }
    this.#publish(pasted, countMessages({ frames, items: added }))
  }

  /** Sets the state. Frames that replace those on screen get their documents first. */
  #publish(read: Pasted, pastedFrames = 0): void {
    let now = read
    const { lastRead, discarded } = this.state
    const { frames = [], items = [] } = now.found ?? {}
    const hasOtherItems = now.status === 'read' && items.length > 0 && now.found !== lastRead?.found
    const isCleared = now.status === 'empty' && lastRead !== null
    if (!hasOtherItems && !isCleared) return this.#store.setState({ ...now, pastedFrames })
    const losses = lastRead && carryOver(this.documents, lastRead, { frames, isNew: now.isNew, isTyped: now.isRetyped })
    const lost = losses?.discarded ?? discarded
    const isReplaced = losses?.hasEdits === true && now.document === lastRead?.document
    now = { ...now, isRetyped: true, document: isReplaced ? { previous: now.document } : now.document }
    for (const frame of frames) updateTopics(this.documents.find(frame), frame.topics)
    const isBack = frames.some((frame) => this.documents.find(frame) === lost)
    this.#store.setState({
      ...now,
      pastedFrames,
      lastRead: isCleared ? null : now,
      discarded: isBack ? undefined : lost,
      isTyped: lastRead !== null && lastRead.text !== now.text && pastedFrames === 0,
    })
  }

  #takeStep(step: () => boolean): boolean {
    this.#isStepping = true
    const isDone = step()
    this.#isStepping = false
    return isDone
  }

  /** Undo and redo select the frame that they change, so that nothing changes out of sight. */
  #onEdit(edited: ByteDocument): void {
    const { found, revision } = this.state
    const frames = this.#isStepping && found ? found.frames : []
    const selected = frames.findIndex((frame) => this.documents.find(frame) === edited)
    this.#store.setState({ revision: revision + 1, ...(selected >= 0 && { selected, selectedError: null }) })
  }
}

const Context = createContext<Paste | undefined>(undefined)

export const PasteProvider = Context.Provider

/** The paste around the calling component. */
export const usePaste = (): Paste => useContext(Context)!

/** For a part that a capture shows too. */
export const useOptionalPaste = (): Paste | undefined => useContext(Context)

export const usePasteState = <T>(pick: (state: PasteState) => T): T => useStore(usePaste().store, pick)
