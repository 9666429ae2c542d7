/**
 * A paste as a stored document. Its frames and their edits are always stored, with secrets masked. Its text is:
 *
 *     typed, approved, or only bytes  ->  in the record
 *     pasted                          ->  in this tab only (tab-texts.ts); the record has the frames as its text
 *     hidden, as it has a secret      ->  nowhere
 */
import { crc32c, formatNumber, formatQuantity, specLabel, sumOf, visibleText } from '../../../../codec/index.ts'
import type { DocumentSnapshot, Draft } from '../../../document/autosave.ts'
import type { DocumentState } from '../../../document/byte-document.ts'
import type { DocumentToken } from '../../../document/document-token.ts'
import type { PageModel, Shown } from '../../../document/open-pages.ts'
import { selectionStore } from '../../../document/selection.ts'
import { formatsOf } from '../../../document/source.ts'
import type { StoredDocument } from '../../../document/stored-documents.ts'
import { FrameWriter, listParts } from '../../../document/stored-frames.ts'
import { findSelectedItem } from '../../../features/paste/paste-items.ts'
import type { Paste, Pasted } from '../../../features/paste/paste.ts'
import { mayKeepText } from '../../../features/paste/keeping.ts'
import { PASTE_HREF } from '../../../routing/router.ts'
import { foreignProtocolName } from '../../../text/foreign-protocol.ts'
import { countRecords, type FoundFrame, type InputResult } from '../../../workers/paste-types.ts'
import { writeFrames } from './frames-as-text.ts'
import { applyEdits, type EditedFrame, isChanged, rescueEdits } from './stored-edits.ts'
import { MAX_TAB_TEXT_LENGTH, TabText } from './tab-texts.ts'
import { listOwnFiles } from '../../../document/own-files.ts'

/** Since version 2, a text is a string. Before, it was a Blob, which WebKit's private windows do not store. */
const VERSION = 2

export interface PasteView extends Pick<Pasted, 'selected'> {
  readonly selectedError?: Pasted['selectedError']
  /** The path of the selected field of the selected frame. */
  readonly field?: string | undefined
}

/** Its property names must not change. The optional ones are absent in what earlier releases stored. */
interface StoredPaste extends Pick<Pasted, 'form'>, PasteView {
  readonly version?: number
  /** The text or the file that was pasted; or one frame, which comes from the page of an API. */
  readonly input: string | Blob | FoundFrame
  readonly edited: readonly EditedFrame[]
  readonly part?: Pasted['part']
  readonly linkedForm?: Pasted['linkedForm']
  /** Set if `input` has only the frames of what was pasted. */
  readonly derived?: { readonly tabText?: string | undefined }
}

/** A frame, and its document's state if it has one. */
type Frame = readonly [FoundFrame, DocumentState | undefined]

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
  if (mayKeepText(keeping, found) && !paste.documents.hasSecretEdits(found)) return 'record'
  return text === '' || text.length > MAX_TAB_TEXT_LENGTH || paste.documents.secrecyOf(found) ? 'none' : 'tab'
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
  return {
    parts: [text, file, form, part, keeping, ...files, ...changed],
    files,
    isNeeded: found !== null,
    snapshot() {
      const view = paste.state.found === found ? readView(paste) : pasted
      return writePaste({ ...pasted, ...view }, frames, placeText(paste, pasted), hasEdits)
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

function writePaste(
  pasted: Pasted & PasteView,
  frames: readonly Frame[],
  place: ReturnType<typeof placeText>,
  hasEdits: boolean,
): DocumentSnapshot {
  const { text, file, form, linkedForm, part, found, selected, selectedError, field, document } = pasted
  const writer = new FrameWriter()
  const writeWhole = (into: FrameWriter): StoredPaste => {
    const edited = frames.flatMap(([frame, state], index) =>
      state && isChanged(frame, state) ? { ...into.write(state), index, found: crc32c(frame.bytes) } : [],
    )
    const input = file ?? (text === '' ? frames[0]![0] : text)
    return { version: VERSION, input, form, linkedForm, part, selected, selectedError, field, edited }
  }
  if (place !== 'tab') tabTextOf(document).remove()
  const tabText = place === 'tab' ? tabTextOf(document).write(writeWhole(new FrameWriter())) : undefined
  const kept = place === 'record' ? [] : listKept(frames)
  const content =
    place === 'record' ? writeWhole(writer) : { ...writeDerived(kept, writer, pasted), derived: { tabText } }
  const { size, values, isMasked } = writer.describe(hasEdits)
  const isUnlisted = place !== 'record' && kept.length === 0
  const uneditedKind = file ? 'file' : 'paste'
  const about = place === 'record' ? describeContent(found!, frames) : describeFrames(kept)
  return {
    href: PASTE_HREF,
    title: place !== 'record' || frames.length > 0 ? 'Pasted bytes' : 'Pasted text',
    about,
    size:
      measureInput(content.input) + (place === 'record' ? size : sumOf(content.edited, ({ bytes }) => bytes.length)),
    kind: hasEdits && !isUnlisted ? 'edited' : uneditedKind,
    values,
    isMasked,
    isUnlisted,
    content,
  }
}

/** What counts as words is stored once it is edited, and a record then with both its key and its value. */
function listKept(frames: readonly Frame[]): Frame[] {
  const isEdited = ([frame, state]: Frame): boolean =>
    state !== undefined && (state.unedited !== undefined || state.bytes !== frame.bytes)
  const editedRecords = new Set(frames.filter(isEdited).map(([frame]) => frame.printed?.record ?? frame))
  return frames.filter(
    ([frame, state]) =>
      (state ?? frame).bytes.length > 0 && (editedRecords.has(frame.printed?.record ?? frame) || !frame.isWords),
  )
}

/** The text has the edits, so that they cannot be lost if a later release finds other frames in it. */
function writeDerived(frames: readonly Frame[], writer: FrameWriter, pasted: Pasted & PasteView): StoredPaste {
  const kept = frames.map(([frame, state]) => {
    const source = { bytes: frame.bytes, spec: frame.spec, formats: formatsOf(frame) }
    // A long log has many frames, and the worker has judged them.
    const isPlain = !frame.hasSecrets && (!state || !isChanged(frame, state))
    // The user may have edited a password out of words.
    const own =
      state?.unedited && frame.isWords ? { ...state, unedited: { ...state.unedited, bytes: new Uint8Array() } } : state
    return { frame, source: isPlain ? source : writer.write(own ?? source), isPlain }
  })
  const isFile = pasted.file !== null
  const input = isFile
    ? new File(
        kept.map(({ source }) => new Uint8Array(source.bytes)),
        'Masked bytes',
      )
    : writeFrames(kept)
  const isJson = typeof input === 'string' && input.startsWith('{')
  // Hex does not say of which API a response is.
  const isNamedByText = ({ spec, partner }: FoundFrame): boolean =>
    isJson || spec.side === 'request' || partner !== undefined
  // The checksum is that of masked bytes, or it would confirm a guess.
  const edited = kept.flatMap(({ frame, source, isPlain }, index) =>
    isPlain && isNamedByText(frame) ? [] : { ...source, index, found: crc32c(source.bytes) },
  )
  const selected = kept.findIndex(({ frame }) => frame === pasted.found?.frames[pasted.selected])
  return {
    version: VERSION,
    input,
    form: null,
    edited,
    selected: Math.max(0, selected),
    field: selected < 0 ? undefined : pasted.field,
  }
}

function measureInput(input: StoredPaste['input']): number {
  if (typeof input === 'string') return new Blob([input]).size
  return input instanceof Blob ? input.size : input.bytes.length
}

function describeContent({ frames, items, explanation }: InputResult, [shown]: readonly Frame[]): string {
  const [first] = frames
  if (first?.printed) {
    const { topic } = first.printed.record
    const count = formatQuantity(countRecords(frames.filter(({ printed }) => printed)), 'record')
    return topic ? `${count} of ${visibleText(topic)}` : count
  }
  const name = shown ? nameFrame(shown) : (explanation?.answers[0]?.name ?? 'No bytes')
  return withOthers(name, (frames.length || items.length) - 1)
}

/** A record's topic is a word of the text. */
function describeFrames(kept: readonly Frame[]): string {
  const frames = kept.map(([frame]) => frame)
  if (!frames[0]) return ''
  return frames[0].printed
    ? formatQuantity(countRecords(frames), 'record')
    : withOthers(nameFrame(kept[0]!), frames.length - 1)
}

const withOthers = (name: string, count: number): string =>
  count > 0 ? `${name} and ${formatNumber(count)} more` : name

/** As it is decoded now: the user may have named its API. */
function nameFrame([{ foreign, spec: found }, state]: Frame): string {
  const spec = state?.spec ?? found
  return foreign && spec === found ? foreignProtocolName(foreign) : specLabel(spec)
}

async function showStored(paste: Paste, { info, content }: StoredDocument, isFirst: boolean): Promise<Shown> {
  const record = parseStoredPaste(content)
  // While the storage was read, the user may have pasted something else.
  if (!record || (isFirst && paste.state.status !== 'empty')) return 'failed'
  const { document } = paste.state
  const id = record.derived?.tabText
  const inTab = id === undefined ? undefined : tabTextOf(document).read(id)
  const stored = inTab?.content ?? record
  const { input, form, linkedForm = null, part = null, edited } = stored
  // Whatever is in a record was allowed there, whatever it looks like.
  const keeping = inTab ? 'no' : 'approved'
  const start = { status: input === '' ? 'empty' : 'reading', form, keeping, isEdited: info.kind === 'edited' } as const
  if (typeof input === 'string') paste.load({ ...start, linkedForm, part, text: input })
  else if (!(input instanceof Blob)) paste.restoreFrame(input, start.isEdited)
  else if (input instanceof File) paste.load({ ...start, file: input })
  else paste.load({ ...start, linkedForm, part, text: await input.text() })
  const { text } = paste.state
  await paste.settled()
  const { found } = paste.state
  if (paste.state.document !== document) return 'whole'
  if (!found) return input === '' ? 'whole' : 'failed'
  const places = applyEdits(paste, edited, found.frames)
  // What was pasted meanwhile stays selected.
  if (paste.state.text !== text) return 'changed'
  paste.history.clear()
  if (paste.state.keeping === 'approved' && mayKeepText('typed', found)) paste.keepText()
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
