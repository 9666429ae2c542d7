/** Preserves a paste and its edits: in memory while the user visits other pages, and in the browser's storage. */
import { formatNumber, plural, specLabel, sumOf, visibleText } from '../../../../codec/index.ts'
import { createAutosave, type DocumentSnapshot } from '../../../document/autosave.ts'
import type { UndoHistory } from '../../../document/history.ts'
import { documentHasSecrets } from '../../../document/secret-content.ts'
import { selectionStore } from '../../../document/selection.ts'
import { claimDocument, storedDocuments } from '../../../features/recent/site-storage.ts'
import { renameDocument } from '../../../features/recent/open-documents.ts'
import { EMPTY_PASTE, findSelectedItem, pasteStore, type Pasted } from '../../../features/paste/paste-store.ts'
import { reloadSample } from '../../../features/paste/samples.ts'
import { isRetyped } from '../../../features/paste/text-change.ts'
import { PASTE_HREF, type Visit } from '../../../routing/router.ts'
import { foreignProtocolName } from '../../../text/foreign-protocol.ts'
import { flushWrites } from '../../../ui/flush-writes.ts'
import { countRecords, type FoundFrame, type InputResult } from '../../../workers/paste-types.ts'
import { documentOf, knownDocument, onFrameEdit } from '../frame-documents.ts'
import { dropLinkOnChange, findUrlBytes, showLink } from './linked-paste.ts'
import { createPasteHistory, pasteHistory, recordIn } from './paste-history.ts'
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
  pasted: Pasted
  /** The path of the selected field of the selected frame. */
  field?: string | undefined
  readonly history: UndoHistory
  readonly autosave: () => void
}

/** The pastes of this tab, by document id. */
const open = new Map<string, OpenPaste>()
let shown: OpenPaste | undefined

onFrameEdit((edited) => {
  for (const { pasted, autosave } of open.values())
    if (pasted.found?.frames.some((frame) => knownDocument(frame) === edited)) autosave()
})

/**
 * Shows the paste of a visit, and stores it after each change. `onReady` is called once it is known what to show,
 * and `onRead` once that is read and has its edits. Returns a cleanup function.
 */
export function syncPaste(
  { document, isReturn, handover }: Visit,
  onReady: () => void,
  onRead: () => void,
): () => void {
  const known = open.get(document)
  const history = known?.history ?? createPasteHistory()
  const visiting = new AbortController()
  const { signal } = visiting
  const stops = [recordIn(history)]
  const autosave = (readAt?: number): void => {
    if (signal.aborted) return
    stops.push(autosaveShownPaste(document, readAt), dropLinkOnChange(history))
    const { text, settled } = pasteStore.getState()
    if (isReturn) reloadSample(text)
    void settled().then(() => signal.aborted || onRead())
  }
  if (known || !isReturn) {
    if (known) pasteStore.getState().restore(known.pasted)
    else if (!handover.hasPaste) showLink(signal)
    selectField(known?.field)
    autosave()
    onReady()
  } else void restorePaste(document, onReady, signal).then(autosave)
  return () => {
    visiting.abort()
    for (const stop of stops) stop()
  }
}

/** Whether the visit shows what the prerendered page does. */
export const startsEmpty = ({ id, isReturn, handover }: Visit): boolean =>
  id === 0 && !isReturn && !handover.hasPaste && !findUrlBytes()

function autosaveShownPaste(document: string, readAt: number | undefined): () => void {
  const known = open.get(document)
  const one = known ?? createOpenPaste(document, readAt)
  shown = one
  if (!known && readAt === undefined) one.autosave()
  const save = (): void => {
    const [now, before, field] = [pasteStore.getState(), one.pasted, findSelectedField()]
    // Until a text is read, its secrets are not known.
    if (now.status !== 'read' && now.status !== 'empty') return
    if (field === one.field && STORED_KEYS.every((key) => now[key] === before[key])) return
    Object.assign(one, { pasted: now, field })
    one.autosave()
    // A reload can come at once, and browsers do not wait for a write that begins then.
    if (!isRetyped(before.text, now.text) || before.found === null) setTimeout(() => void flushWrites())
  }
  const stops = [pasteStore.subscribe(save), selectionStore.subscribe(save)]
  return () => {
    for (const stop of stops) stop()
  }
}

const STORED_KEYS = ['found', 'selected', 'selectedError'] as const

function findSelectedFrame(): FoundFrame | undefined {
  const { found, selected } = pasteStore.getState()
  return found?.frames[selected]
}

function findSelectedField(): string | undefined {
  const [frame, field] = [findSelectedFrame(), selectionStore.getState().selected]
  return frame && field?.document === knownDocument(frame)?.id ? field?.path : undefined
}

function selectField(path: string | undefined): void {
  const frame = findSelectedFrame()
  if (frame && path !== undefined) selectionStore.getState().select(documentOf(frame).id, path, 'page')
}

function createOpenPaste(first: string, readAt: number | undefined): OpenPaste {
  const one: OpenPaste = {
    pasted: pasteStore.getState(),
    field: findSelectedField(),
    history: pasteHistory(),
    autosave: createAutosave(first, {
      documents: storedDocuments,
      ...(readAt !== undefined && { readAt }),
      claim: claimDocument,
      draft: () => createSnapshot(one),
      rename() {
        const document = renameDocument(first)
        open.set(document, one)
        return document
      },
    }),
  }
  open.set(first, one)
  return one
}

/** The snapshot to store: null if nothing was read, `secret` if it must not be stored. */
function createSnapshot(one: OpenPaste): DocumentSnapshot | null | 'secret' {
  const { text, file, form, linkedForm, part, found, selected, selectedError, status } = one.pasted
  const frames = found?.frames ?? []
  const states = frames.map((frame) => knownDocument(frame)?.store.getState())
  const hasSecrets = found?.hasSecrets === true || states.some((state) => state && documentHasSecrets(state))
  if (one === shown) pasteStore.setState({ hasSecrets })
  if (hasSecrets) return 'secret'
  if (!found || status !== 'read') return null
  const edited = listEdits(frames)
  const input = file ?? (text === '' ? frames[0]! : text)
  const content: StoredPaste = {
    version: VERSION,
    input,
    form,
    linkedForm,
    part,
    selected,
    selectedError,
    field: one.field,
    edited,
  }
  return {
    href: PASTE_HREF,
    title: frames.length > 0 ? 'Pasted bytes' : 'Pasted text',
    about: describeContent(found),
    size: measureInput(input) + sumOf(edited, ({ bytes }) => bytes.length),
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
    plural(countRecords(frames.filter(({ printed }) => printed)), 'record') + (topic ? ` of ${visibleText(topic)}` : '')
  )
}

/** Restores the stored paste on a return visit. Resolves to the time of its last change. */
async function restorePaste(document: string, onReady: () => void, signal: AbortSignal): Promise<number | undefined> {
  const { restore, show, settled } = pasteStore.getState()
  restore(EMPTY_PASTE)
  const stored = await storedDocuments.read(document)
  const hasLeft = (): boolean => signal.aborted
  if (hasLeft()) return undefined
  const content = stored && parseStoredPaste(stored.content)
  // Meanwhile the user may have pasted something else.
  if (!content || pasteStore.getState().status !== 'empty') {
    if (pasteStore.getState().status === 'empty') showLink(signal)
    onReady()
    return undefined
  }
  const { input, form, linkedForm = null, part = null } = content
  const restoreText = (text: string): void =>
    restore({ ...EMPTY_PASTE, status: 'reading', form, linkedForm, part, text })
  if (typeof input === 'string') restoreText(input)
  else if (!(input instanceof Blob)) show(input)
  else if (input instanceof File) restore({ ...EMPTY_PASTE, status: 'reading', form, file: input })
  else restoreText(await input.text())
  onReady()
  const { text } = pasteStore.getState()
  await settled()
  if (!hasLeft()) restoreView(content, text)
  return stored.info.changedAt
}

/** Gives the frames of a stored `text` their edits and the selection, once it is read. */
function restoreView({ edited, selectedError = null, field, ...stored }: StoredPaste, text: string): void {
  const { found, text: now } = pasteStore.getState()
  if (!found) return
  const places = applyEdits(edited, found.frames)
  // What was pasted meanwhile stays selected.
  if (now !== text) return
  const selection = { selected: places.get(stored.selected) ?? stored.selected, selectedError }
  if (findSelectedItem(found.items, selection)) pasteStore.setState(selection)
  selectField(field)
  const unplaced = edited.filter(({ index }) => !places.has(index))
  rescueEdits(unplaced, found.frames)
}

/** Validates stored content; undefined if it has another shape, as from another release. */
function parseStoredPaste(content: unknown): StoredPaste | undefined {
  const { version = 1, input, edited, selected } = content as Partial<StoredPaste>
  if (version > VERSION) return undefined
  const isInput = typeof input === 'string' || input instanceof Blob || input?.bytes instanceof Uint8Array
  return isInput && Array.isArray(edited) && typeof selected === 'number' ? (content as StoredPaste) : undefined
}
