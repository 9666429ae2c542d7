/**
 * A paste as a stored document. Its frames are stored as they were found, with their edits, and with secrets masked. Its
 * text is:
 *
 *     typed, approved, or only bytes  ->  in the record; masked, unless it is approved
 *     pasted                          ->  in this tab only (tab-texts.ts), masked
 */
import { crc32c, sumOf } from '../../../../codec/index.ts'
import type { DocumentSnapshot, Draft } from '../../../document/autosave.ts'
import type { DocumentToken } from '../../../document/document-token.ts'
import type { PageModel, Shown } from '../../../document/open-pages.ts'
import { listOwnFiles } from '../../../document/own-files.ts'
import { selectionStore } from '../../../document/selection.ts'
import { formatsOf } from '../../../document/source.ts'
import type { StoredDocument } from '../../../document/stored-documents.ts'
import { FrameWriter, listParts } from '../../../document/stored-frames.ts'
import { allowUnvetted } from '../../../document/stored-secrets.ts'
import { toKnown } from '../../../features/paste/box-masks.ts'
import { mayKeepText } from '../../../features/paste/keeping.ts'
import { findSelectedItem } from '../../../features/paste/paste-items.ts'
import type { Paste, Pasted } from '../../../features/paste/paste.ts'
import { nameBorrowedSample, reloadSample } from '../../../features/paste/samples.ts'
import { listAllMasks } from '../../../features/paste/shown-text.ts'
import { PASTE_HREF } from '../../../routing/router.ts'
import { withFills } from '../../../workers/masked-text.ts'
import { type FoundFrame, MAX_MARKED_TEXT, type TextMask } from '../../../workers/paste-types.ts'
import { describeContent, describeFrames, type Frame } from './describe-stored.ts'
import { applyEdits, type EditedFrame, isChanged, rescueEdits } from './stored-edits.ts'
import {
  createPlacer,
  type KeptFrame,
  placeInHex,
  readFrames,
  type StoredReading,
  writeReading,
} from './stored-reading.ts'
import { MAX_TAB_TEXT_LENGTH, TabText } from './tab-texts.ts'

/** Version 3 has the `reading`. Before version 2, a text was a Blob, which WebKit's private windows do not store. */
const VERSION = 3

export interface PasteView extends Pick<Pasted, 'selected'> {
  readonly selectedError?: Pasted['selectedError']
  /** The path of the selected field of the selected frame. */
  readonly field?: string | undefined
}

/** Its property names must not change. The optional ones are absent in what earlier releases stored. */
interface StoredPaste extends Pick<Pasted, 'form'>, PasteView {
  readonly version?: number
  /** The text or the file that was pasted; or one frame, which comes from another page. */
  readonly input: string | Blob | FoundFrame
  readonly edited: readonly EditedFrame[]
  readonly part?: Pasted['part']
  readonly linkedForm?: Pasted['linkedForm']
  /** Set if it has only the frames of what was pasted. With a `reading`, `input` is then empty. */
  readonly derived?: {
    readonly tabText?: string | undefined
    readonly isFile?: boolean
    readonly sample?: string | undefined
  }
  readonly reading?: StoredReading
  readonly masks?: readonly TextMask[]
  readonly keeping?: Pasted['keeping']
}

/** A state of a paste, as it is to be stored. */
interface PasteDraft extends Pasted, PasteView {
  readonly frames: readonly Frame[]
  readonly selectedError: Pasted['selectedError']
}

const tabTexts = new WeakMap<DocumentToken, TabText<StoredPaste>>()

function tabTextOf(document: DocumentToken): TabText<StoredPaste> {
  if (!tabTexts.has(document)) tabTexts.set(document, new TabText())
  return tabTexts.get(document)!
}

export const describePaste = (paste: Paste): PageModel => ({
  history: paste.history,
  document: () => paste.state.document,
  subscribe: (listener) => paste.store.subscribe(listener),
  draft: () => createDraft(paste),
  show: (stored, isFirst) => showStored(paste, stored, isFirst),
})

/** Where a text that is read can be kept. */
export function placeText(paste: Paste, { text, keeping, found }: Pasted = paste.state): 'record' | 'tab' | 'none' {
  if (!found) return 'none'
  // Only a text can be masked.
  const isUnmasked = text === '' && keeping !== 'approved' && paste.documents.secrecyOf(found) !== undefined
  if (mayKeepText(keeping, found) && !paste.documents.hasSecretEdits(found) && !isUnmasked) return 'record'
  return text === '' || text.length > MAX_TAB_TEXT_LENGTH ? 'none' : 'tab'
}

function createDraft(paste: Paste): Draft | undefined {
  const pasted = paste.source()
  const { text, file, form, part, keeping, found, status, document } = pasted
  // Until a text is read, its secrets are not known.
  if (status !== 'read' && status !== 'empty') return undefined
  // While a byte is half typed, the edits of its frame are only in the last record.
  const { lastRead } = paste.state
  const awaitsFrames = found?.items.length === 0 && lastRead?.document === document && paste.hasEdits(lastRead)
  if (awaitsFrames && (placeText(paste) !== 'record' || paste.showText(lastRead).outdated.length > 0)) return undefined
  const frames = (found?.frames ?? []).map((frame): Frame => [frame, paste.documents.find(frame)?.store.getState()])
  const changed = frames.flatMap(([frame, state]) => (state && isChanged(frame, state) ? listParts(state) : []))
  const hasEdits = paste.hasEdits(pasted)
  const files = listOwnFiles(frames.map(([frame, state]) => state ?? frame))
  const [place, masks] = [placeText(paste, pasted), listAllMasks(pasted, paste.documents)]
  return {
    parts: [text, file, form, part, keeping, ...files, ...changed],
    files,
    isNeeded: found !== null,
    snapshot() {
      const view = paste.state.found === found ? readView(paste) : pasted
      return writePaste({ ...pasted, ...view, masks, frames }, place, hasEdits)
    },
  }
}

export function readView({ state, documents }: Paste): PasteView {
  const { found, selected, selectedError } = state
  const [frame, field] = [found?.frames[selected], selectionStore.getState().selected]
  const isOwn = frame && field?.document === documents.find(frame)?.id
  return { selected, selectedError, field: isOwn ? field?.path : undefined }
}

export function showView(paste: Paste, { selected, selectedError = null, field }: PasteView): void {
  const { found } = paste.state
  if (!found) return
  if (findSelectedItem(found.items, { selected, selectedError })) paste.select(selected, selectedError)
  const frame = found.frames[paste.state.selected]
  if (frame && field !== undefined) selectionStore.getState().select(paste.documents.of(frame).id, field, 'page')
}

function writePaste(draft: PasteDraft, place: ReturnType<typeof placeText>, hasEdits: boolean): DocumentSnapshot {
  const { file, found, frames, document } = draft
  const writer = new FrameWriter()
  if (place !== 'tab') tabTextOf(document).remove()
  const tabText = place === 'tab' ? tabTextOf(document).write(writeWhole(draft, new FrameWriter(), place)) : undefined
  const kept = place === 'record' ? frames : listKept(frames)
  const content = place === 'record' ? writeWhole(draft, writer, place) : writeDerived(draft, kept, writer, tabText)
  const { size, values, isMasked } = writer.describe(hasEdits)
  const isUnlisted = place !== 'record' && kept.length === 0
  const uneditedKind = file ? 'file' : 'paste'
  const sizeOfFrames = sumOf(kept, ([{ bytes }]) => bytes.length)
  return {
    href: PASTE_HREF,
    title: place !== 'record' || frames.length > 0 ? 'Pasted bytes' : 'Pasted text',
    about: place === 'record' ? describeContent(found!, frames) : describeFrames(kept),
    size: Math.max(measureInput(content.input), sizeOfFrames) + size,
    kind: hasEdits && !isUnlisted ? 'edited' : uneditedKind,
    values,
    isMasked,
    isUnlisted,
    content,
  }
}

/** What counts as words is stored once it is edited, and a record then with both its key and its value. */
export function listKept(frames: readonly Frame[]): Frame[] {
  const isEdited = ([frame, state]: Frame): boolean =>
    state !== undefined && (state.unedited !== undefined || state.bytes !== frame.bytes)
  const editedRecords = new Set(frames.filter(isEdited).map(([frame]) => frame.printed?.record ?? frame))
  return frames.filter(([frame]) => editedRecords.has(frame.printed?.record ?? frame) || !frame.isWords)
}

/** The masked bytes of frames as they were found, and what their documents add. */
function writeFrames(
  frames: readonly Frame[],
  writer: FrameWriter,
  placeOf: (frame: FoundFrame) => KeptFrame['place'],
) {
  const edited: EditedFrame[] = []
  const kept = frames.map(([frame, state], index): KeptFrame => {
    // A long log has many frames, and the worker has judged them.
    if (!frame.hasSecrets && (!state || !isChanged(frame, state)))
      return { frame, bytes: frame.bytes, place: placeOf(frame) }
    const found = { bytes: frame.bytes, spec: frame.spec, formats: formatsOf(frame) }
    const stored = writer.write(state ?? found)
    const { bytes } = !state || state.bytes === frame.bytes ? stored : writer.write(found, state)
    // The checksum is that of masked bytes, or it would confirm a guess.
    edited.push({ ...stored, index, found: crc32c(bytes) })
    return { frame, bytes, place: placeOf(frame) }
  })
  return { kept, edited }
}

const indexFrames = (frames: readonly Frame[]) => new Map(frames.map(([frame], index) => [frame, index]))

function writeWhole(draft: PasteDraft, writer: FrameWriter, place: 'record' | 'tab'): StoredPaste {
  const { text, file, form, linkedForm, part, keeping, found, frames, selected, selectedError, field } = draft
  const isApproved = place === 'record' && keeping === 'approved'
  if (isApproved) for (const [{ bytes }, state] of frames) allowUnvetted(state?.unedited?.bytes ?? bytes)
  const masks = draft.masks.map(({ kind: _, ...mask }) => mask)
  const [placer, indexes] = [createPlacer(text, found!, masks.length > 0), indexFrames(frames)]
  const { kept, edited } = writeFrames(frames, writer, (frame) => placer(frame, indexes.get(frame)!))
  const input = file ?? (text === '' ? frames[0]![0] : isApproved ? text : withFills(text, masks))
  // The storage of a tab is small, and the same release reads it.
  const isPartial = place === 'tab' && text.length > MAX_MARKED_TEXT
  const chunks = new Set(frames.flatMap(([{ hasSecrets, place, chunk }]) => (hasSecrets || place ? chunk : [])))
  const stored = writeReading(isPartial ? kept.filter(({ frame }) => chunks.has(frame.chunk)) : kept, true)
  const reading = { ...stored, isPartial: isPartial || undefined }
  return {
    version: VERSION,
    input,
    form,
    linkedForm,
    part,
    keeping,
    masks,
    reading,
    edited,
    selected,
    selectedError,
    field,
  }
}

function writeDerived(draft: PasteDraft, frames: readonly Frame[], writer: FrameWriter, tabText?: string): StoredPaste {
  const withoutOriginals = frames.map(([frame, state]): Frame => {
    if (!frame.isWords || !state?.unedited) return [frame, state]
    // The user may have edited a password out of words.
    const unedited = { ...state.unedited, bytes: new Uint8Array() }
    return [
      { ...frame, bytes: state.bytes },
      { ...state, unedited },
    ]
  })
  const [all, nowhere] = [indexFrames(draft.frames), { start: 0, end: 0 }]
  const indexes = new Map(withoutOriginals.map(([frame], i) => [frame, all.get(frames[i]![0])!]))
  const placeOf = (frame: FoundFrame) =>
    ({ index: indexes.get(frame)!, form: 'binary', range: nowhere, block: nowhere }) as const
  const { kept, edited } = writeFrames(withoutOriginals, writer, placeOf)
  const selected = kept.findIndex(({ place }) => place.index === draft.selected)
  return {
    version: VERSION,
    input: '',
    form: null,
    keeping: 'typed',
    derived: { tabText, isFile: draft.file !== null, sample: nameBorrowedSample() },
    reading: writeReading(kept, false),
    edited,
    selected: Math.max(0, selected),
    field: selected < 0 ? undefined : draft.field,
  }
}

function measureInput(input: StoredPaste['input']): number {
  if (typeof input === 'string') return new Blob([input]).size
  return input instanceof Blob ? input.size : input.bytes.length
}

/** Without a `reading`, the frames are searched for. */
function readInput({ reading, derived, masks, part }: StoredPaste, input: string | File): Partial<Pasted> {
  const frames = reading ? readFrames(reading) : []
  const known = toKnown(frames, reading?.isPartial || part ? null : [])
  if (derived?.isFile && known) {
    const parts = frames.map(({ bytes }) => new Uint8Array(bytes))
    return { file: new File(parts, 'Masked bytes'), known }
  }
  if (derived && known) {
    const inHex = placeInHex(frames, 3 * sumOf(frames, ({ bytes }) => bytes.length) <= MAX_MARKED_TEXT)
    return { text: inHex.text, known: toKnown(inHex.frames, []) }
  }
  if (input instanceof File) return { file: input, known }
  return { text: input, known, ...(masks && { masks: masks.map((mask) => ({ ...mask, kind: 'lasting' })) }) }
}

async function showStored(paste: Paste, { info, content }: StoredDocument, isFirst: boolean): Promise<Shown> {
  const record = parseStoredPaste(content)
  // While the storage was read, the user may have pasted something else.
  if (!record || (isFirst && paste.state.status !== 'empty')) return 'failed'
  const { document } = paste.state
  const id = record.derived?.tabText
  const inTab = id === undefined ? undefined : tabTextOf(document).read(id)
  const stored = inTab?.content ?? record
  // Whatever an earlier release has in a record was allowed there, whatever it looks like.
  const { input, form, linkedForm = null, part = null, edited, keeping = inTab ? 'no' : 'approved' } = stored
  const isEdited = info.kind === 'edited'
  const isEmpty = input === '' && !stored.reading?.frames.length
  const start = { status: isEmpty ? 'empty' : 'reading', form, linkedForm, part, keeping, isEdited } as const
  if (typeof input === 'string' || input instanceof File) paste.load({ ...start, ...readInput(stored, input) })
  else if (input instanceof Blob) paste.load({ ...start, text: await input.text() })
  else paste.restoreFrame(input, isEdited)
  const { text } = paste.state
  if (stored.derived?.sample !== undefined) reloadSample(text, stored.derived.sample)
  await paste.settled()
  const { found } = paste.state
  if (paste.state.document !== document) return 'whole'
  if (!found) return isEmpty ? 'whole' : 'failed'
  for (const { bytes } of found.frames) allowUnvetted(bytes)
  const places = applyEdits(paste, edited, found.frames)
  // What was pasted meanwhile stays selected.
  if (paste.state.text !== text) return 'changed'
  paste.history.clear()
  if (paste.state.keeping === 'approved') paste.keepText()
  showView(paste, { ...stored, selected: places.get(stored.selected) ?? stored.selected })
  if (!stored.derived)
    rescueEdits(
      paste,
      edited.filter(({ index }) => !places.has(index)),
      found.frames,
    )
  if (!record.derived && placeText(paste) !== 'record') return 'apart'
  return inTab?.isAhead ? 'changed' : 'whole'
}

/** Validates stored content; undefined if it has another shape, as from another release. */
function parseStoredPaste(content: unknown): StoredPaste | undefined {
  const { version = 1, input, edited, selected } = content as Partial<StoredPaste>
  if (version > VERSION) return undefined
  const isInput = typeof input === 'string' || input instanceof Blob || input?.bytes instanceof Uint8Array
  return isInput && Array.isArray(edited) && typeof selected === 'number' ? (content as StoredPaste) : undefined
}
