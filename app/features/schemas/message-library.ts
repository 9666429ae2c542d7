/**
 * Puts the user's message schemas into use, on the pages that show the user's frames. The course and the reference
 * always have Kafka's. The catalog changes only between two visits, and a model adopts it when it is shown:
 *
 *     a visit -> prepareVisit(): the files of its record or link -> install() -> the page
 *     a change by the user -> changeLayers() -> install() -> the same page, as a new visit
 */
import { createStore } from 'zustand/vanilla'
import {
  type CompiledMessages,
  getApi,
  isMessageSchema,
  loadMessageCompiler,
  type MessageCompiler,
  getOwnCatalog,
  parseSchemaSources,
  type SchemaFile,
  setOwnCatalog,
} from '../../../codec/index.ts'
import { type KeptSchemas, toKeptSchemas } from '../../document/own-files.ts'
import { currentEntry, currentUrl, replaceUrl } from '../../routing/browser-history.ts'
import { rootUrl } from '../../routing/root-url.ts'
import { routeOf } from '../../routing/route-of.ts'
import { apiHref, type Arrival, currentVisit, startVisit } from '../../routing/router.ts'
import { flushWrites } from '../../ui/flush-writes.ts'
import { loadCode } from '../../ui/load-code.ts'
import { warn } from '../../ui/messages.ts'
import { storedDocuments } from '../recent/site-storage.ts'
import { hasApi, isSameFile, type Layers, listFilesInUse, type StoredFile } from './message-layers.ts'
import { hasEntry, MESSAGE_SCHEMAS_KEY } from './schema-keys.ts'
import { readSchemaSet } from './stored-schemas.ts'

interface MessageState extends Layers {
  /** Undefined until there is a file. */
  readonly compiler?: MessageCompiler
  /** Of the files in use, also while the page has Kafka's catalog. */
  readonly compiled?: CompiledMessages | undefined
  /** Whether the user has changed the schemas since the document was opened. */
  readonly isChosen: boolean
}

export const messageSchemas = createStore<MessageState>()(() => ({
  stored: [],
  ofCli: [],
  kept: [],
  setAside: [],
  isChosen: false,
}))

/** Storage and history can contain anything. */
const toFiles = (set: unknown): readonly StoredFile[] => parseSchemaSources(JSON.stringify(set ?? null))?.files ?? []

function readStored(): readonly StoredFile[] {
  try {
    return parseSchemaSources(localStorage.getItem(MESSAGE_SCHEMAS_KEY) ?? '')?.files ?? []
  } catch {
    return []
  }
}

let isStorageBehind = false

/** The entry is there even without files: it tells each page that documents may have some. */
function writeStored(files: readonly StoredFile[]): void {
  try {
    localStorage.setItem(MESSAGE_SCHEMAS_KEY, JSON.stringify({ files }))
    isStorageBehind = false
  } catch {
    isStorageBehind = files.length > 0
    if (isStorageBehind)
      warn('The browser cannot store these schemas, so they last only until the page is closed. Remove some of them.')
  }
}

/** With what other tabs have added or removed. */
export const readLayers = (): Layers => ({
  ...messageSchemas.getState(),
  ...(!isStorageBehind && { stored: readStored() }),
})

export async function loadCompiler(): Promise<MessageCompiler> {
  const compiler = await loadCode(loadMessageCompiler, 'The schema reader')
  if (!messageSchemas.getState().compiler) messageSchemas.setState({ compiler })
  return compiler
}

const showsUsersFrames = (): boolean => ['api', 'paste', 'compare'].includes(routeOf(new URL(currentUrl().href)).page)

function install(change: Partial<MessageState>): void {
  const state = { ...messageSchemas.getState(), ...change }
  const compiled = state.compiler?.compileMessages(listFilesInUse(state.compiler, state))
  setOwnCatalog(showsUsersFrames() ? compiled?.catalog : undefined)
  messageSchemas.setState({ ...state, compiled })
}

/** The files of the history entry can have more than the record: what an edit of the schema began from. */
function mergeKept(compiler: MessageCompiler, ofRecord: readonly SchemaFile[], ofEntry: readonly SchemaFile[]) {
  const newer = ofRecord.filter((file) => !ofEntry.some((other) => isSameFile(file, other)))
  const isNewer = (file: SchemaFile): boolean => hasApi(compiler, newer, compiler.findSubject(file)?.apiKey)
  return [...ofRecord.filter(isNewer), ...ofEntry.filter((file) => !isNewer(file))]
}

let isRevisiting = false
let preparedCount = 0

/** Sets the catalog for the visit that the URL names. It returns a promise only if it has to wait. */
export function prepareVisit({ document, isReturn, handover }: Arrival): Promise<void> | undefined {
  if (isRevisiting) return undefined
  const count = ++preparedCount
  // What the last page has yet to store needs its catalog.
  if (getOwnCatalog()) void flushWrites()
  const before = messageSchemas.getState()
  const hasFrames = (['request', 'response', 'a', 'b'] as const).some((name) => handover[name])
  if (hasFrames) replaceUrl({}, { schemas: toKeptSchemas(before.kept) })
  const { schemas, shown } = currentEntry() ?? {}
  const { stored } = readLayers()
  const ofCli = readSchemaSet('sessionStorage').files.filter(({ text }) => isMessageSchema(text))
  const [ofEntry, setAside] = [toFiles(schemas), hasFrames ? before.setAside : []]
  const layers = { stored, ofCli, kept: ofEntry, setAside, isChosen: hasFrames && before.isChosen }
  const mayHaveRecord = isReturn && showsUsersFrames() && hasEntry(MESSAGE_SCHEMAS_KEY) !== false
  const needsCompiler = !before.compiler && stored.length + ofCli.length + ofEntry.length > 0
  if (ofEntry.length + ofCli.length > 0) writeStored(stored)
  if (!mayHaveRecord && !needsCompiler) {
    install(layers)
    return undefined
  }
  const finish = async (): Promise<void> => {
    const names = [shown?.unsaved, shown?.record, shown?.document ?? document]
    const ofRecord = toFiles(mayHaveRecord ? (await storedDocuments.find(...names))?.schemas : undefined)
    const compiler = needsCompiler || ofRecord.length > 0 ? await loadCompiler() : undefined
    if (count === preparedCount)
      install({ ...layers, kept: compiler ? mergeKept(compiler, ofRecord, ofEntry) : ofEntry })
  }
  return finish()
}

/** Once nothing has a message schema any more, later visits need not load this code. */
export async function forgetIfUnused(): Promise<void> {
  if (!hasEntry(MESSAGE_SCHEMAS_KEY) || messageSchemas.getState().compiler) return
  const isUsed = (await storedDocuments.list()).some(({ schemas }) => schemas) || readStored().length > 0
  try {
    if (!isUsed) localStorage.removeItem(MESSAGE_SCHEMAS_KEY)
  } catch {
    // Without storage, there is no entry.
  }
}

/** Gives the files of a link to the history entry that it has opened. */
export function keepLinked(files: readonly SchemaFile[]): void {
  const schemas: KeptSchemas | undefined = toKeptSchemas(files.map(({ name, text }) => ({ name, text })))
  if (schemas) replaceUrl({}, { schemas })
}

/** Changes the files, and shows the page with them. Call `loadCompiler` first. */
export function changeLayers(change: Partial<Layers>, isChosen = true): void {
  const [before, { route }] = [getOwnCatalog(), currentVisit()]
  const layers = { ...readLayers(), ...change }
  void flushWrites()
  writeStored(layers.stored)
  if (change.kept) replaceUrl({}, { schemas: toKeptSchemas(change.kept) })
  install({ ...layers, isChosen })
  if (getOwnCatalog() === before) return
  const name = route.page === 'api' && getApi(route.api.apiKey)?.name
  if (name) replaceUrl({ pathname: rootUrl.pathname + apiHref(name) })
  // The document's record still has the earlier files.
  isRevisiting = true
  startVisit()
  isRevisiting = false
}
