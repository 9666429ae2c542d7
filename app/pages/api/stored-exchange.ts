/** The editor's exchange as a stored document. */
import { type ApiInfo, getApi, type Side, SIDES, sumOf } from '../../../codec/index.ts'
import type { DocumentSnapshot, Draft } from '../../document/autosave.ts'
import type { Filling } from '../../document/examples.ts'
import { MAX_URL_BYTES } from '../../document/link-fragment.ts'
import type { PageModel, Shown } from '../../document/open-pages.ts'
import { hidesValues } from '../../document/source.ts'
import type { StoredDocument, StoredDocuments, StoredInfo } from '../../document/stored-documents.ts'
import { FrameWriter, isStoredFrame, listParts, readFrame, type StoredFrame } from '../../document/stored-frames.ts'
import type { ShownFrame } from '../../document/stored-secrets.ts'
import { addTopicNames, readTopicNames, type StoredTopicNames, writeTopicNames } from '../../document/topic-names.ts'
import { loadSetAsideCodecs } from '../../features/compare/convert-frame.ts'
import { loadCode } from '../../ui/load-code.ts'
import { say } from '../../ui/messages.ts'
import { loadApiErrors } from '../../viewer/editors/named-values.ts'
import { type EditorExchange, mapSides } from './exchange.ts'
import type { OldExchange } from './old-exchange.ts'
import { listOwnFiles } from '../../document/own-files.ts'

const FORMAT_VERSION = 2

type Sides<Frame> = Partial<Readonly<Record<Side, Frame | undefined>>>

/** Its property names must not change. A side that is left out shows the filling. */
export interface StoredExchange<Frame = StoredFrame> extends Sides<Frame> {
  readonly formatVersion: typeof FORMAT_VERSION
  readonly version: number
  readonly filling: Filling
  /** The frames that were opened in the editor. */
  readonly opened?: (Sides<StoredFrame> & { readonly version: number }) | undefined
  readonly topicNames?: StoredTopicNames | undefined
  /** Whether the response is the one that Error has made. */
  readonly isError?: true | undefined
}

/** Whether the exchange holds more than a plain link to its page shows. */
export const hasOwnContent = (exchange: EditorExchange): boolean =>
  SIDES.some(exchange.hasOwnBytes) || exchange.hasEdits()

/** `urlRevision` is that of a history entry of a release up to 2.0.0. */
export const describeExchange = (exchange: EditorExchange, documents: StoredDocuments, urlRevision = 0): PageModel => ({
  history: exchange.history,
  document: exchange.document,
  subscribe(listener) {
    for (const { store } of [exchange, exchange.request, exchange.response]) store.subscribe(listener)
  },
  draft: () => createDraft(exchange),
  show: (stored) => showStored(exchange, stored, documents, urlRevision),
  hidesValues({ content }) {
    const { basis, ...frames } = content as OldExchange & Sides<StoredFrame>
    return basis !== undefined || SIDES.some((side) => hidesValues(frames[side] ?? {}))
  },
  isBlank: () => !exchange.history.store.getState().canUndo && !hasOwnContent(exchange),
})

function createDraft(exchange: EditorExchange): Draft {
  const { filling, opened } = exchange.store.getState()
  const states = mapSides((side) => exchange[side].store.getState())
  const frames = mapSides((side) => {
    const { unedited, steps } = states[side]
    return unedited || steps || states[side].formats.size > 0 || exchange.hasOwnBytes(side) ? states[side] : undefined
  })
  const held = { formatVersion: FORMAT_VERSION, version: exchange.version(), filling, opened, ...frames } as const
  const isError = exchange.isError() || undefined
  const isTooLargeForUrl = sumOf(SIDES, (side) => frames[side]?.bytes.length ?? 0) > MAX_URL_BYTES
  const files = listOwnFiles([states.request, states.response])
  return {
    parts: [held.version, filling, opened, ...files, ...SIDES.flatMap((side) => listParts(states[side]))],
    files,
    isNeeded: isTooLargeForUrl || SIDES.some((side) => states[side].unedited),
    snapshot: () =>
      writeExchange(exchange.api, { ...held, isError, ...writeTopicNames(exchange.request.topics?.names) }),
  }
}

function writeExchange({ name }: ApiInfo, exchange: StoredExchange<ShownFrame>): DocumentSnapshot {
  const { version, filling, opened } = exchange
  const writer = new FrameWriter()
  const frames = mapSides((side) => exchange[side] && writer.write(exchange[side]))
  const start = opened && {
    version: opened.version,
    ...mapSides((side) => opened[side] && writer.write(opened[side], exchange[side])),
  }
  const content: StoredExchange = { ...exchange, ...frames, opened: start }
  const edited = SIDES.filter((side) => exchange[side]?.unedited)
  const values = filling === 'example' ? '&values=example' : opened ? '&values=imported' : ''
  return {
    href: `api/${name}/?v=${version}${values}`,
    title: `${name} v${version}`,
    about: edited.length > 0 ? `${edited.join(' and ')} edited` : '',
    ...writer.describe(edited.length > 0),
    content,
  }
}

function showStored(
  exchange: EditorExchange,
  { info, content }: StoredDocument,
  documents: StoredDocuments,
  urlRevision: number,
): Shown | Promise<Shown> {
  const { api } = exchange
  const { formatVersion, version = NaN, ...rest } = (content ?? {}) as Partial<StoredExchange>
  const isWhole =
    version >= api.versions.lo && version <= api.versions.hi && SIDES.every((side) => isStoredFrame(rest[side]))
  if (!isWhole || getApi(info.href.split('/')[1] ?? '')?.apiKey !== api.apiKey) return 'failed'
  if (formatVersion !== undefined)
    return (formatVersion as number) > FORMAT_VERSION ? 'failed' : load(exchange, content as StoredExchange)
  const old = content as OldExchange
  return urlRevision > (old.revision ?? Infinity) ? 'failed' : showOld(exchange, info, old, documents)
}

async function showOld(
  exchange: EditorExchange,
  info: StoredInfo,
  old: OldExchange,
  documents: StoredDocuments,
): Promise<Shown> {
  const { api } = exchange
  const reader = await loadCode(() => import('./old-exchange.ts'), 'The stored document').catch(() => undefined)
  if (!reader) return 'failed'
  const { exchange: upgraded, stranded } = reader.upgradeExchange(old, api, info.href.includes('values=imported'))
  // Until they are safe, no edit may take the place of this record.
  const adding = stranded.map(async (one, i) => {
    const id = `${info.id}-${i}`
    if (await documents.find(id)) return 'stored'
    const { content, ...about } = writeExchange(api, one)
    return documents.add({ ...about, id, document: id, continues: [], changedAt: info.changedAt }, content)
  })
  const results = await Promise.all(adding)
  load(exchange, upgraded)
  if (results.some((result) => result !== 'stored')) return 'apart'
  if (results.length > 0)
    say('The frame that a version step could not convert is in Recent documents, as a document of its own.')
  return 'whole'
}

function load(exchange: EditorExchange, stored: StoredExchange): 'whole' {
  const { version, filling, opened } = stored
  const read = (frames: Sides<StoredFrame>) => mapSides((side) => frames[side] && readFrame(frames[side]))
  exchange.load({ version, filling, opened: opened && { version: opened.version, ...read(opened) }, ...read(stored) })
  for (const side of SIDES) {
    addTopicNames(exchange[side], readTopicNames(stored.topicNames))
    void exchange[side].openSmall()
    void loadSetAsideCodecs(exchange[side].source())
  }
  if (stored.isError) void markError(exchange)
  return 'whole'
}

/** Notes that the response is Error's, so that a version step makes it anew. */
export async function markError(exchange: EditorExchange): Promise<void> {
  const responses = new Map([[exchange.version(), exchange.response.source().bytes]])
  const { remakeFailure: fail } = await loadApiErrors()
  exchange.store.setState(({ error }) => ({
    error: { fail, responses: new Map([...responses, ...(error?.responses ?? [])]) },
  }))
}
