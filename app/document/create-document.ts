/**
 * Makes a `ByteDocument`.
 *
 *   edit() -> queue -> applyEdit -> new bytes -> history.record -> show(): decode, mark, reopen compressed rows
 *                          `-> the value does not fit: `refusal` is set, and the bytes stay
 *
 * Edits are asynchronous, because one inside a compressed batch may have to load a codec, so a queue keeps them in
 * order. Undo, redo, `write` and whole new frames act at once: they clear the queue and raise `epoch`, which discards the edit
 * in flight.
 *
 * Every keystroke in a field is applied to the rows from before the first one, and is compared with them. So no text on
 * the way to the value can lose anything.
 */
import { createStore } from 'zustand/vanilla'
import {
  type Edit,
  editAndReport,
  followElements,
  type FrameSpec,
  type Layout,
  getOwnCatalog,
  type PrintedPart,
  sameBytes,
  sameSpec,
} from '../../codec/index.ts'
import { loadCode } from '../ui/load-code.ts'
import { describeChanges, describeDropped } from '../text/version-step.ts'
import { say, sayUndoable } from '../ui/messages.ts'
import type { KnownTopics } from '../workers/paste-types.ts'
import type { ByteDocument, DocumentState, Edits } from './byte-document.ts'
import { fixedRanges, KnownSteps, previousValue, restoredRanges } from './change-marks.ts'
import { changedRanges } from './changed-ranges.ts'
import { createEditQueue } from './edit-queue.ts'
import { followRows, followTyped, withTyped } from './edited-values.ts'
import { hold, releaseAll } from './held-reading.ts'
import { createHistory, type UndoHistory } from './history.ts'
import { createRowOpener, type OpenedRow } from './opened-rows.ts'
import { schemaStore } from './schema-store.ts'
import { markSelectionIncidental } from './selection.ts'
import {
  isSameSource,
  layoutOf,
  markEdited,
  NO_FORMATS,
  type DocumentSource,
  type Formats,
  toSource,
} from './source.ts'
import { noteSecrets } from './stored-secrets.ts'

/** The initial content of a document. */
export type NewDocument = Omit<DocumentSource, 'formats'> &
  Partial<Pick<DocumentSource, 'formats'>> & {
    readonly id: string
    readonly topics?: KnownTopics | undefined
    /** The record that a tool printed around a key or value. */
    readonly printed?: PrintedPart | undefined
  }

interface DocumentParts {
  /** A history to share. The default is a new one. */
  readonly history?: UndoHistory
  /** Compressed rows that are open from the start, so that prerendered HTML has their content. */
  readonly opened?: readonly OpenedRow[]
  /** Gives the spec of edited bytes. By default it stays. */
  readonly specAfter?: (before: DocumentSource, bytes: Uint8Array) => FrameSpec
  /** Replaces the codec's function in tests. */
  readonly editAndReport?: typeof editAndReport
  /** Given by a page that stores edits. It is called in the undo step that replaces an edited frame. */
  readonly beginDocument?: (() => void) | undefined
  /** Called when a field was set or reverted, with the layout from before its first keystroke. */
  readonly onSet?: (path: string, before: Layout) => void
}

/** Above this size, the page gets a chance to paint and handle input between an edit and its display. */
const LARGE_DOCUMENT_BYTES = 1 << 21

const editBytes: typeof editAndReport = async (layout, edit) => {
  const result = await loadCode(() => editAndReport(layout, edit), 'The compression codec')
  if (result.bytes.length > LARGE_DOCUMENT_BYTES) await new Promise((resolve) => setTimeout(resolve))
  return result
}

type Decoded = DocumentSource & { readonly layout: Layout }

/** What a document shows of its last change. */
type Marks = Pick<DocumentState, 'changed' | 'was' | 'lastEdit' | 'isTyping'>

/** The field being typed in. */
interface Typing {
  readonly path: string
  /** The document before the first keystroke. */
  readonly before: DocumentState
  /** Removes the undo steps since. */
  readonly forget: () => void
  /** Whether the last value came from an input, which needs its row to stay. */
  holds: boolean
  /** The last value, if it would remove the field. */
  waiting?: Edit | undefined
}

const NO_MARKS: Marks = { changed: [], was: null, lastEdit: null, isTyping: false }

/** Typing that is taken back was no change, so the marks from before it return. */
const marksBefore = ({ changed, was }: DocumentState): Marks => ({ ...NO_MARKS, changed, was })

export function createByteDocument(first: NewDocument, parts: DocumentParts = {}): ByteDocument {
  const { history = createHistory(), editAndReport: splice = editBytes, onSet, beginDocument } = parts
  const specAfter = parts.specAfter ?? (({ spec }: DocumentSource) => spec)
  const original = toSource({ ...first, formats: first.formats ?? NO_FORMATS, unedited: undefined })
  const store = createStore<DocumentState>()(() => ({
    ...original,
    layout: layoutOf(original, first.topics, first.printed),
    ...NO_MARKS,
    refusal: null,
    opened: parts.opened ?? [],
  }))
  let typing: Typing | undefined
  const rows = createRowOpener(store, (path, content) => {
    const before = typing?.holds ? typing.before.opened.find((row) => row.path === path)?.layout : undefined
    return before ? hold(before, typing!.path, content) : content
  })
  let { schemas } = schemaStore.getState()
  let catalog = getOwnCatalog()
  /** Increases when the bytes are replaced, so that edits that were started before are dropped. */
  let epoch = 0
  const knownSteps = new KnownSteps()
  /** Closes the message about what the last edit dropped. It is only true of the bytes that this edit left. */
  let retractDropped: (() => void) | undefined
  /** The document before the current run of keystrokes in the grid. */
  let beforeWrite:
    | { readonly source: DocumentSource; readonly rows: Pick<DocumentState, 'layout' | 'opened'> }
    | undefined

  const decoded = (next: DocumentSource): Decoded => ({
    ...toSource(next),
    layout: layoutOf(next, document.topics, first.printed),
  })
  const source = (): DocumentSource => toSource(store.getState())

  /** Without an `edit`, nothing says where elements have moved. */
  const decodeEdited = (
    before: Decoded,
    next: Pick<DocumentSource, 'bytes' | 'spec' | 'formats' | 'typed'>,
    edit?: Edit,
  ): Decoded => {
    const after = decoded({ ...before, ...next })
    const steps = before.steps && followElements(before.steps, before.layout, after.layout, edit)
    return { ...after, ...markEdited(before, { ...after, steps }) }
  }

  const show = (next: Decoded, marks: Marks): void => {
    store.setState({ ...next, ...marks, refusal: null })
    markSelectionIncidental()
    retractDropped?.()
    retractDropped = undefined
    rows.refresh()
  }

  /** The bytes after an edit; undefined if it was refused, or if the bytes were replaced meanwhile. */
  const tryEdit = async (before: Decoded, { also = [], ...edit }: Edits) => {
    const started = epoch
    const { lockReason } = store.getState()
    try {
      if (lockReason) throw new Error(lockReason)
      let result = await splice(before.layout, edit)
      for (const next of also) result = await splice(decoded({ ...before, bytes: result.bytes }).layout, next)
      return started === epoch ? result : undefined
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error)
      if (started === epoch) store.setState({ refusal: { path: edit.path, message } })
      return undefined
    }
  }

  const performEdit = async (edit: Edits, { isTyped = false, formats }: { isTyped?: boolean; formats?: Formats }) => {
    const { op, path } = edit
    const now = store.getState()
    const continued = op === 'set' && typing?.path === path ? typing : undefined
    const before = continued?.before ?? now
    const result = await tryEdit(before, edit)
    if (!result) return
    const isFromInput = isTyped || edit === continued?.waiting
    if (continued) continued.waiting = undefined
    const spec = specAfter(before, result.bytes)
    let after = decodeEdited(
      before,
      { bytes: result.bytes, spec, formats: formats ?? now.formats, typed: followTyped(before.typed, edit) },
      edit.also ? undefined : edit,
    )
    const next = toSource(after)
    if (isSameSource(next, now)) {
      if (now.refusal !== null) store.setState({ refusal: null })
      return
    }
    typing = op === 'set' ? (continued ?? { path, before, forget: history.mark(document), holds: false }) : undefined
    if (typing) {
      const isGone = (): boolean => before.layout.row(path) >= 0 && after.layout.row(path) < 0
      // Content that follows a version is meant to be read differently.
      typing.holds = isTyped && (edit.follow !== true || isGone())
      if (typing.holds) after = { ...after, layout: hold(before.layout, path, after.layout) }
      if (isTyped && isGone()) {
        typing.waiting = edit
        return
      }
    }
    const from = history.record(document, source(), typing?.path, isFromInput ? Infinity : undefined)
    if (isSameSource(next, from)) {
      history.drop()
      after = { ...after, bytes: from.bytes }
    }
    const lastEdit = { layout: before.layout, opened: before.opened, op, path }
    if (isSameSource(next, before)) show(after, marksBefore(before))
    else
      show(after, {
        changed: changedRanges(before.layout, after.layout),
        was: previousValue(before, edit),
        lastEdit,
        isTyping: isTyped,
      })
    const losses = describeDropped('The new content', result).map((text) => `${text} Undo restores the values.`)
    const remarks = [...losses, ...describeChanges('new content', result)]
    if (remarks.length > 0) retractDropped = sayUndoable(remarks.join(' '))
    if (op === 'set') onSet?.(path, before.layout)
  }
  const queue = createEditQueue()

  const restore = (next: DocumentSource, after = decoded(next)): void => {
    epoch++
    queue.clear()
    typing = undefined
    const before = store.getState()
    show(after, { ...NO_MARKS, changed: knownSteps.find(before.bytes, after.bytes) ?? restoredRanges(before, after) })
  }

  /** Shows a whole new source as one undo step. */
  const step = (after: Decoded, isNewDocument = false): void => {
    const { lockReason } = store.getState()
    const before = source()
    if (lockReason && after.bytes !== before.bytes) return say(lockReason)
    if (isSameSource(before, after)) return store.setState(NO_MARKS)
    history.group(() => {
      if (isNewDocument) beginDocument?.()
      history.record(document, before)
      knownSteps.add(before.bytes, after.bytes, [])
      restore(after, after)
    })
  }

  /** The parts of a source that a command has left out stay, but the spec follows the bytes. */
  const complete = (next: Partial<DocumentSource>): Pick<DocumentSource, 'bytes' | 'spec' | 'formats'> => {
    const before = source()
    const { bytes, spec, formats } = { ...before, ...next }
    return { bytes, formats, spec: sameSpec(spec, before.spec) ? specAfter({ ...before, spec }, bytes) : spec }
  }

  const leaveField = async (next?: string): Promise<void> => {
    if (typing?.waiting) await performEdit(typing.waiting, {})
    typing = undefined
    history.endRun()
    const real = releaseAll(store.getState(), next)
    const { refusal, isTyping } = store.getState()
    if (real || refusal !== null || isTyping) store.setState({ ...real, refusal: null, isTyping: false })
  }

  const revertTyping = (path: string): Promise<void> => {
    if (typing?.path === path) {
      const { before, forget } = typing
      typing = undefined
      forget()
      show(decoded(before), marksBefore(before))
      onSet?.(path, before.layout)
    }
    return leaveField()
  }

  const document: ByteDocument = {
    id: first.id,
    original,
    topics: first.topics,
    isStored: beginDocument !== undefined,
    store,
    history,
    source,
    restore,
    async edit(edit, formats) {
      const { lockReason } = store.getState()
      if (lockReason) say(lockReason)
      const following = edit.op === 'set' ? edit : { follow: true, ...edit }
      await queue.add(() => performEdit(following, { formats }), edit.op === 'set' ? edit.path : undefined)
      await rows.settled()
    },
    async type(path, value, follow, also) {
      await queue.add(() => performEdit({ op: 'set', path, value, follow, also }, { isTyped: true }), path)
      await rows.settled()
    },
    settle(next) {
      void queue.add(() => leaveField(next))
    },
    flush: () => queue.add(() => undefined),
    async cancel(path) {
      await queue.add(() => revertTyping(path))
      await rows.settled()
    },
    replace(next) {
      const { steps, maskedLengths } = next
      step(decoded({ ...complete(next), steps, maskedLengths }), source().unedited !== undefined)
    },
    amend(next) {
      const after = decodeEdited(store.getState(), complete(next))
      if (next.bytes || !isSameSource(source(), after)) step(after)
    },
    continueWith: (next) => step(decoded(next)),
    markFix(before, splices) {
      const { bytes, layout } = store.getState()
      const changed = fixedRanges(before, layout, splices)
      knownSteps.add(before.bytes, bytes, changed)
      store.setState({ changed })
    },
    write(bytes, run, path) {
      const before = store.getState()
      if (sameBytes(bytes, before.bytes)) return
      epoch++
      queue.clear()
      typing = undefined
      const from = history.record(document, source(), run, Infinity)
      if (beforeWrite?.source !== from)
        beforeWrite = { source: from, rows: { layout: before.layout, opened: before.opened } }
      const base = beforeWrite.rows
      const isBack = sameBytes(bytes, from.bytes)
      if (isBack) history.drop()
      const edit =
        isBack || path === undefined
          ? null
          : { was: previousValue(base, { op: 'null', path }), lastEdit: { ...base, op: 'write' as const, path } }
      const typed = path === undefined ? before.typed : withTyped(before.typed, path)
      const next = { bytes: isBack ? from.bytes : bytes, spec: specAfter(from, bytes), formats: before.formats, typed }
      show(decodeEdited({ ...from, layout: base.layout }, next), { ...NO_MARKS, ...edit })
    },
    follow(bytes) {
      history.join(document, source())
      restore({ ...source(), bytes })
    },
    applySchemas(topics = document.topics) {
      if (schemas === schemaStore.getState().schemas && topics === document.topics && catalog === getOwnCatalog())
        return
      Object.assign(document, { topics })
      schemas = schemaStore.getState().schemas
      catalog = getOwnCatalog()
      store.setState({ layout: decoded(source()).layout })
      rows.refresh()
    },
    open: rows.open,
    openSmall: rows.openSmall,
    close: rows.close,
    undo: () => history.undo(),
    redo: () => history.redo(),
  }
  if (document.isStored) {
    store.subscribe(noteSecrets)
    followRows(store)
  }
  return document
}
