/** Preserves a paste and its edits: in memory while the user visits other pages, and in the browser's storage. */
import { useStore } from 'zustand'
import { formatNumber, formatQuantity, specLabel, sumOf, visibleText } from '../../../../codec/index.ts'
import { createAutosave, type DocumentSnapshot } from '../../../document/autosave.ts'
import { selectionStore } from '../../../document/selection.ts'
import { claimDocument, storedDocuments } from '../../../features/recent/site-storage.ts'
import { renameDocument } from '../../../features/recent/open-documents.ts'
import { describeUnstored } from '../../../features/recent/storage-note.ts'
import { activate } from '../../../features/paste/active-paste.ts'
import { findSelectedItem } from '../../../features/paste/paste-items.ts'
import { Paste, type Pasted, usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { reloadSample } from '../../../features/paste/samples.ts'
import { isRetyped } from '../../../features/paste/text-change.ts'
import { PASTE_HREF, type Visit } from '../../../routing/router.ts'
import { foreignProtocolName } from '../../../text/foreign-protocol.ts'
import { flushWrites } from '../../../ui/flush-writes.ts'
import { countRecords, type FoundFrame, type InputResult } from '../../../workers/paste-types.ts'
import { dropLinkOnChange, findUrlBytes, showLink } from './linked-paste.ts'
import { applyEdits, type EditedFrame, listEdits, rescueEdits } from './stored-edits.ts'

/** Since version 2, a text is a string. Before, it was a Blob, which WebKit's private windows do not store. */
const VERSION = 2

interface StoredPaste extends Pick<Pasted, 'form' | 'selected'> {
  /** Absent up to release 1.4.0. */
  readonly version?: number
  /** The text or the file that was pasted; or one frame, which comes from the page of an API. */
  readonly input: string | Blob | FoundFrame
  readonly edited: readonly EditedFrame[]
  /** Absent in what earlier releases stored. */
  readonly part?: Pasted['part']
  readonly linkedForm?: Pasted['linkedForm']
  readonly selectedError?: Pasted['selectedError']
  readonly field?: OpenPaste['field']
}

interface OpenPaste {
  readonly paste: Paste
  /** The path of the selected field of the selected frame. */
  field?: string | undefined
  readonly autosave: () => void
}

/** The pastes of this tab, by document id. */
const open = new Map<string, OpenPaste>()

export const pasteOf = ({ document, handover }: Visit): Paste =>
  open.get(document)?.paste ?? (handover.paste instanceof Paste ? handover.paste : new Paste())

/**
 * Opens the paste of a visit, and stores it after each change. `onReady` is called once it is known what to show,
 * and `onRead` once that is read and has its edits. Returns a cleanup function.
 */
export function syncPaste(paste: Paste, visit: Visit, onReady: () => void, onRead: () => void): () => void {
  const { document, isReturn, handover } = visit
  const known = open.get(document)
  const visiting = new AbortController()
  const { signal } = visiting
  const stops: (() => void)[] = []
  const autosave = (readAt?: number): void => {
    if (signal.aborted) return
    stops.push(saveSelectedField(known ?? createOpenPaste(paste, document, readAt)), dropLinkOnChange(paste))
    if (isReturn) reloadSample(paste.state.text)
    void paste.settled().then(() => signal.aborted || onRead())
  }
  if (known && isReturn) paste.reopen()
  if (!known && !isReturn && !handover.paste) showLink(paste)
  activate(paste)
  if (known || !isReturn) {
    selectField(paste, known?.field)
    autosave()
    onReady()
  } else void restorePaste(paste, document, onReady, signal).then(autosave)
  return () => {
    visiting.abort()
    for (const stop of stops) stop()
  }
}

/** What the page says if the paste is not stored; otherwise empty. */
export function useUnstoredNote(): string {
  const paste = usePaste()
  const hasSecrets = usePasteState(({ found }) => paste.documents.secrecyOf(found) === 'secret')
  const remedy = usePasteState(({ text }) =>
    text === '' ? 'To keep it, choose Share.' : 'To keep it, copy the text, or choose Share for a frame.',
  )
  return describeUnstored(useStore(paste.saved), hasSecrets, remedy)
}

/** Whether the visit shows what the prerendered page does. */
export const startsEmpty = ({ id, isReturn, handover }: Visit): boolean =>
  id === 0 && !isReturn && !handover.paste && !findUrlBytes()

/** The selection belongs to the page, so it is followed only during a visit. Returns a cleanup function. */
function saveSelectedField(one: OpenPaste): () => void {
  const { paste } = one
  const save = (): void => {
    const field = findSelectedField(paste)
    if (field === one.field || !isSettled(paste.state)) return
    one.field = field
    one.autosave()
  }
  const stops = [paste.store.subscribe(save), selectionStore.subscribe(save)]
  return () => stops.forEach((stop) => stop())
}

/** Until a text is read, its secrets are not known. */
const isSettled = ({ status }: Pasted): boolean => status === 'read' || status === 'empty'

const STORED_KEYS = ['found', 'selected', 'selectedError', 'revision'] as const

function findSelectedField({ state, documents }: Paste): string | undefined {
  const [frame, field] = [state.found?.frames[state.selected], selectionStore.getState().selected]
  return frame && field?.document === documents.find(frame)?.id ? field?.path : undefined
}

function selectField({ state, documents }: Paste, path: string | undefined): void {
  const frame = state.found?.frames[state.selected]
  if (frame && path !== undefined) selectionStore.getState().select(documents.of(frame).id, path, 'page')
}

function createOpenPaste(paste: Paste, first: string, readAt: number | undefined): OpenPaste {
  let settled = paste.state
  const one: OpenPaste = {
    paste,
    field: findSelectedField(paste),
    autosave: createAutosave(first, {
      documents: storedDocuments,
      ...(readAt !== undefined && { readAt }),
      claim: claimDocument,
      draft: () => createSnapshot(one, settled),
      rename() {
        const document = renameDocument(first)
        open.set(document, one)
        return document
      },
      onWritten: (result) => paste.saved.setState(result),
    }),
  }
  paste.store.subscribe((now) => {
    if (!isSettled(now) || STORED_KEYS.every((key) => now[key] === settled[key])) return
    const isPasted = settled.found === null || (settled.text !== now.text && !isRetyped(settled.text, now.text))
    settled = now
    one.autosave()
    // A reload can come at once, and browsers do not wait for a write that begins then.
    if (isPasted) setTimeout(() => void flushWrites())
  })
  open.set(first, one)
  if (readAt === undefined) one.autosave()
  return one
}

/** The snapshot to store: null if nothing was read, `secret` if it must not be stored. */
function createSnapshot({ paste, field }: OpenPaste, pasted: Pasted): DocumentSnapshot | null | 'secret' {
  const { text, file, form, linkedForm, part, found, selected, selectedError, status } = pasted
  if (!paste.documents.mayBeStored(found)) return 'secret'
  if (!found || status !== 'read') return null
  const { frames } = found
  const edited = listEdits(paste, frames)
  const input = file ?? (text === '' ? frames[0]! : text)
  const content: StoredPaste = {
    version: VERSION,
    input,
    form,
    linkedForm,
    part,
    selected,
    selectedError,
    field,
    edited,
  }
  return {
    href: PASTE_HREF,
    title: frames.length > 0 ? 'Pasted bytes' : 'Pasted text',
    about: describeContent(found),
    size: measureInput(input) + sumOf(edited, ({ bytes }) => bytes.length),
    kind: paste.hasEdits(pasted) ? 'edited' : file ? 'file' : 'paste',
    content,
  }
}

function measureInput(input: StoredPaste['input']): number {
  if (typeof input === 'string') return new Blob([input]).size
  return input instanceof Blob ? input.size : input.bytes.length
}

function describeContent({ frames, items, explanation }: InputResult): string {
  const [first] = frames
  if (first?.printed) return describeRecords(frames)
  const name = first ? nameFrame(first) : (explanation?.answers[0]?.name ?? 'No bytes')
  const others = (frames.length || items.length) - 1
  return others > 0 ? `${name} and ${formatNumber(others)} more` : name
}

const nameFrame = ({ foreign, spec }: FoundFrame): string => (foreign ? foreignProtocolName(foreign) : specLabel(spec))

function describeRecords(frames: readonly FoundFrame[]): string {
  const topic = frames[0]!.printed?.record.topic
  return (
    formatQuantity(countRecords(frames.filter(({ printed }) => printed)), 'record') +
    (topic ? ` of ${visibleText(topic)}` : '')
  )
}

/** Restores the stored paste on a return visit. Resolves to the time of its last change. */
async function restorePaste(
  paste: Paste,
  document: string,
  onReady: () => void,
  signal: AbortSignal,
): Promise<number | undefined> {
  const stored = await storedDocuments.read(document)
  const hasLeft = (): boolean => signal.aborted
  if (hasLeft()) return undefined
  const content = stored && parseStoredPaste(stored.content)
  // Meanwhile the user may have pasted something else.
  if (!content || paste.state.status !== 'empty') {
    if (paste.state.status === 'empty') showLink(paste)
    onReady()
    return undefined
  }
  const { input, form, linkedForm = null, part = null } = content
  const start = { status: 'reading', form, isEdited: stored.info.kind === 'edited' } as const
  const restoreText = (text: string): void => paste.restore({ ...start, linkedForm, part, text })
  if (typeof input === 'string') restoreText(input)
  else if (!(input instanceof Blob)) paste.restoreFrame(input, start.isEdited)
  else if (input instanceof File) paste.restore({ ...start, file: input })
  else restoreText(await input.text())
  onReady()
  const { text } = paste.state
  await paste.settled()
  if (!hasLeft()) restoreView(paste, content, text)
  return stored.info.changedAt
}

/** Gives the frames of a stored `text` their edits and the selection, once it is read. */
function restoreView(
  paste: Paste,
  { edited, selectedError = null, field, ...stored }: StoredPaste,
  text: string,
): void {
  const { found, text: now } = paste.state
  if (!found) return
  const places = applyEdits(paste, edited, found.frames)
  // What was pasted meanwhile stays selected.
  if (now !== text) return
  const selection = { selected: places.get(stored.selected) ?? stored.selected, selectedError }
  if (findSelectedItem(found.items, selection)) paste.select(selection.selected, selectedError)
  selectField(paste, field)
  const unplaced = edited.filter(({ index }) => !places.has(index))
  rescueEdits(paste, unplaced, found.frames)
}

/** Validates stored content; undefined if it has another shape, as from another release. */
function parseStoredPaste(content: unknown): StoredPaste | undefined {
  const { version = 1, input, edited, selected } = content as Partial<StoredPaste>
  if (version > VERSION) return undefined
  const isInput = typeof input === 'string' || input instanceof Blob || input?.bytes instanceof Uint8Array
  return isInput && Array.isArray(edited) && typeof selected === 'number' ? (content as StoredPaste) : undefined
}
