/**
 * Preserves the editor's edits: in memory while the user visits other pages, and in the browser's storage. On a reload
 * it decides whether the stored exchange or the URL is newer. Several history entries can share one document, each with
 * the bytes that it was left with, so every copy has a revision and this tab's highest wins.
 */
import { type ApiInfo, ASTERISK, crc32c, sameBytes, type Side, SIDES, utf8Encode } from '../../../codec/index.ts'
import { createAutosave, type DocumentSnapshot } from '../../document/autosave.ts'
import { mayBeStored } from '../../document/secret-content.ts'
import { addTopicNames, readTopicNames, type StoredTopicNames, writeTopicNames } from '../../document/topic-names.ts'
import { claimDocument, storedDocuments } from '../../features/recent/site-storage.ts'
import { noteEdited, renameDocument } from '../../features/recent/open-documents.ts'
import { apiHref, type Visit } from '../../routing/router.ts'
import { loadApiErrors } from '../../viewer/editors/named-values.ts'
import { type EditorExchange, type ExchangeContent, mapSides } from './exchange.ts'
import type { Filling } from '../../document/examples.ts'
import { MAX_DOCUMENT_BYTES } from '../../document/stored-documents.ts'
import {
  isStoredSide,
  readBasis,
  type StoredBasis,
  type StoredSide,
  toSource,
  wasSecret,
  writeBasis,
} from './stored-basis.ts'
import { noteTabRevision, readTabRevision } from './tab-revisions.ts'

/**
 * The stored form of an exchange: its version, its filling, and the sides that differ from it. Its property names must
 * not change.
 */
export interface StoredExchange extends Partial<Readonly<Record<Side, StoredSide>>> {
  readonly version: number
  /** Left out for the smallest instance. */
  readonly filling?: Filling
  readonly revision?: number
  /** In place of a revision, releases up to 1.3.0 stored the checksum that the URL's fragment had then. */
  readonly addressed?: number
  /** Releases up to 1.2.0 neither write nor read it. */
  readonly basis?: StoredBasis
  /** Releases up to 1.4.0 neither write nor read it. */
  readonly topicNames?: StoredTopicNames
  /** Whether one undo has taken all this back, so that the page shows its start. Releases up to 1.7.0 do not read it. */
  readonly isUndone?: true
  /** Whether the response is the one that Error has made. Releases up to 1.7.0 neither write nor read it. */
  readonly isError?: true
}

/** The checksum of the bytes in a URL; 0 where it has none. */
export const fragmentChecksum = (hash: string): number => (hash.length <= 1 ? 0 : crc32c(utf8Encode(hash)))

/** Whether the stored exchange is at least as new as a history entry with this fragment and revision. */
export function isUpToDate({ revision, addressed }: StoredExchange, hash: string, urlRevision = 0): boolean {
  if (revision !== undefined) return revision >= urlRevision
  return hash.length <= 1 || fragmentChecksum(hash) === addressed
}

/** Validates stored content; undefined if it is not an exchange of this API. */
export function parseStoredExchange(
  content: unknown,
  { versions }: Pick<ApiInfo, 'versions'>,
): StoredExchange | undefined {
  const stored = content as Partial<StoredExchange> | null
  const version = Number(stored?.version)
  const isWhole =
    version >= versions.lo && version <= versions.hi && SIDES.every((side) => isStoredSide(stored?.[side]))
  return isWhole ? (stored as StoredExchange) : undefined
}

/** The exchanges of this tab by document. Going back to one shows it as it was left, with its undo. */
export const openExchanges = new Map<string, EditorExchange>()

const MAX_UNEDITED_EXCHANGES = 20

/** The stored document that an exchange continues. */
interface Restored {
  readonly changedAt: number
  /** Whether the URL has a later revision, which is yet to be stored. */
  readonly isBehind: boolean
}

/**
 * Restores the stored exchange on a return visit, unless the URL is newer. Resolves to undefined if there is none, or
 * if both must be kept: their order is unknown, or another tab has changed the stored one.
 */
export async function restoreExchange(
  exchange: EditorExchange,
  visit: Visit,
  hash: string,
): Promise<Restored | undefined> {
  if (!visit.isReturn) return undefined
  const linked = mapSides((side) => (exchange.hasOwnBytes(side) ? exchange[side].source() : undefined))
  const inUrl = { version: exchange.version(), filling: exchange.store.getState().filling, ...linked }
  const found = await storedDocuments.read(visit.document)
  const stored = found && parseStoredExchange(found.content, exchange.api)
  if (!stored) return undefined
  for (const side of SIDES) addTopicNames(exchange[side], readTopicNames(stored.topicNames))
  const isInUrl = isSame(inUrl, stored)
  const { revision } = exchange.store.getState()
  const isFromOtherTab = (stored.revision ?? 0) > Math.max(revision, readTabRevision(visit.document))
  if (isFromOtherTab && hash.length > 1 && !isInUrl) return undefined
  // An earlier release can have stored what is now masked in the URL.
  const isNewest = isInUrl || isUpToDate(stored, hash, revision) || isSame(inUrl, stored, isMaskedCopy)
  if (isNewest && !isInUrl) showStored(exchange, stored)
  else if (stored.basis) addBasis(exchange, stored.basis)
  if (isNewest && stored.isError) void markError(exchange)
  if (isNewest && stored.isUndone) exchange.history.undo()
  exchange.store.setState({ revision: Math.max(revision, stored.revision ?? 0) })
  const isOrderKnown = isNewest || stored.revision !== undefined
  return isOrderKnown ? { changedAt: found.info.changedAt, isBehind: !isNewest } : undefined
}

/** Notes that the response is Error's, so that a version step makes it anew. */
async function markError(exchange: EditorExchange): Promise<void> {
  const responses = new Map([[exchange.version(), exchange.response.source().bytes]])
  const { remakeFailure: fail } = await loadApiErrors()
  exchange.store.setState(({ error = { responses, fail } }) => ({ error }))
}

function showStored(exchange: EditorExchange, stored: StoredExchange): void {
  const { version, filling = 'smallest' } = stored
  const shown = { version, ...mapSides((side) => toSource(stored[side], exchange.api, side, version)) }
  const { opened, conversions } = readBasis(stored.basis, exchange.api, shown)
  // Imported frames that were stored without their start are their own.
  const isImported = filling === 'smallest' && exchange.store.getState().opened !== undefined
  exchange.load({ ...shown, filling, opened: opened ?? (isImported ? shown : undefined), conversions })
}

/** The page keeps the frames of its URL, which has no room for their basis. */
function addBasis(exchange: EditorExchange, basis: StoredBasis): void {
  const { filling, opened: linked } = exchange.store.getState()
  const shown = { version: exchange.version(), ...mapSides((side) => exchange[side].source()) }
  const { opened = linked, conversions } = readBasis(basis, exchange.api, shown)
  exchange.load({ ...shown, filling, opened: linked && opened, conversions })
}

const isMaskedCopy = (original: Uint8Array, copy: Uint8Array): boolean =>
  original.length === copy.length && copy.every((byte, i) => byte === original[i] || byte === ASTERISK)

const isSame = (inUrl: StoredExchange, stored: StoredExchange, matches = sameBytes): boolean =>
  inUrl.version === stored.version &&
  inUrl.filling === (stored.filling ?? 'smallest') &&
  SIDES.every((side) => {
    const [original, copy] = [stored[side], inUrl[side]]
    return original && copy ? matches(original.bytes, copy.bytes) : original === copy
  })

/** Whether the exchange holds more than a plain link to its page shows. */
const hasOwnContent = (exchange: EditorExchange): boolean => SIDES.some(exchange.hasOwnBytes) || exchange.hasEdits()

/**
 * Stores the exchange after each change, also one that finishes after its page was left. `isNew` means that it may
 * already have edits that neither the URL nor the storage has.
 */
export function autosaveExchange(
  exchange: EditorExchange,
  first: string,
  restored: Restored | undefined,
  isNew: boolean,
): void {
  let document = first
  const note = (): void => {
    noteEdited(apiHref(exchange.api.name), document, hasOwnContent(exchange))
    noteTabRevision(document, exchange.store.getState().revision)
  }
  const changed = createAutosave(document, {
    documents: storedDocuments,
    ...(restored && { readAt: restored.changedAt }),
    claim: claimDocument,
    draft: () => createSnapshot(exchange),
    rename() {
      document = renameDocument(document)
      openExchanges.set(document, exchange)
      note()
      return document
    },
    onWritten: (saved) => exchange.store.setState({ saved, isStored: saved === 'stored' }),
  })
  if (restored) exchange.store.setState({ isStored: true })
  const onChange = (): void => {
    // A plain count could repeat a revision that only another history entry has.
    exchange.store.setState(({ revision }) => ({ isStored: undefined, revision: Math.max(revision + 1, Date.now()) }))
    note()
    changed()
  }
  for (const side of SIDES)
    exchange[side].store.subscribe((now, before) => {
      if (now.bytes !== before.bytes || now.formats !== before.formats) onChange()
    })
  exchange.store.subscribe((now, before) => {
    if (now.conversions !== before.conversions || now.opened !== before.opened) onChange()
  })
  note()
  const unchanged = [...openExchanges].filter(([, one]) => !one.history.store.getState().canUndo && !hasOwnContent(one))
  for (const [id] of unchanged.slice(0, -MAX_UNEDITED_EXCHANGES)) openExchanges.delete(id)
  // Opens the storage, so that the first edit can be written even when the page is closed right after it.
  void storedDocuments.list()
  const isUnsaved = restored ? restored.isBehind : isNew && hasOwnContent(exchange)
  if (isUnsaved) changed()
}

/** The snapshot to store: null if there is nothing, `secret` if it must not be stored. */
export function createSnapshot(exchange: EditorExchange): DocumentSnapshot | null | 'secret' {
  const undone = exchange.findUndoneEdits()
  const isUndone = undone !== undefined && !SIDES.some((side) => undone[side] && wasSecret(undone[side].bytes))
  const shown = mapSides((side) => (exchange.hasOwnBytes(side) ? exchange[side].source() : undefined))
  const held: ExchangeContent = isUndone
    ? undone
    : { ...exchange.store.getState(), ...shown, version: exchange.version() }
  const { filling, opened, version } = held
  const own = SIDES.filter((side) => held[side])
  const size = own.reduce((sum, side) => sum + held[side]!.bytes.length, 0)
  const basis = writeBasis(held, MAX_DOCUMENT_BYTES - size)
  const edited = SIDES.filter((side) => own.includes(side) || basis.sides.includes(side))
  const hasSecrets =
    SIDES.some((side) => shown[side] && !mayBeStored(exchange[side].store.getState())) ||
    (edited.length === 0 && basis.hasSecrets)
  exchange.store.setState({ hasSecrets })
  if (hasSecrets) return 'secret'
  if (edited.length === 0) return null
  const { name } = exchange.api
  const sides = own.map((side) => [side, { bytes: held[side]!.bytes, formats: held[side]!.formats }] as const)
  const values = filling === 'example' ? '&values=example' : opened ? '&values=imported' : ''
  const content: StoredExchange = {
    version,
    filling,
    revision: exchange.store.getState().revision,
    ...(isUndone && { isUndone }),
    ...(exchange.isError() && { isError: true }),
    ...Object.fromEntries(sides),
    ...writeTopicNames(exchange.request.topics?.names),
    ...(basis.sides.length > 0 && { basis: basis.content }),
  }
  return {
    href: `api/${name}/?v=${version}${values}`,
    title: `${name} v${version}`,
    about: `${edited.join(' and ')} edited`,
    size: size + basis.size,
    kind: 'edited',
    content,
  }
}
