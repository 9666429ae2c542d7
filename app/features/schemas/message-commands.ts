/** What the user does with message schemas: add, edit, go back to Kafka's, and remove. */
import {
  formatQuantity,
  getApi,
  inRange,
  type MessageCompiler,
  type SchemaFile,
  type SchemaProblem,
  type Side,
  withCatalog,
} from '../../../codec/index.ts'
import { currentEntry, currentUrl } from '../../routing/browser-history.ts'
import { navigate } from '../../routing/router.ts'
import { flushWrites } from '../../ui/flush-writes.ts'
import { offer } from '../../ui/messages.ts'
import { storedDocumentHref } from '../recent/open-documents.ts'
import {
  hasApi,
  hasOwnFiles,
  isEdit,
  isSameFile,
  type Layers,
  listFilesInUse,
  nameEdit,
  type StoredFile,
  storeFirst,
} from './message-layers.ts'
import { changeLayers, loadCompiler, messageSchemas, readLayers } from './message-library.ts'

const getCompiler = (): MessageCompiler => messageSchemas.getState().compiler!

const keyOf = (file: SchemaFile): number | undefined => getCompiler().findSubject(file)?.apiKey

const withoutApi = (files: readonly SchemaFile[], apiKey: number): SchemaFile[] =>
  files.filter((file) => keyOf(file) !== apiKey)

export const isKafkaApi = (apiKey: number): boolean => withCatalog(undefined, () => getApi(apiKey)) !== undefined

const switchOff = (files: readonly StoredFile[], apiKey: number): StoredFile[] =>
  files.map((file) => (keyOf(file) === apiKey ? { ...file, isOff: true } : file))

/** Makes the document's files for an API the user's own. Those that the user had stay, switched off. */
function adoptFiles(apiKey: number): Layers {
  const layers = readLayers()
  const adopted = layers.kept.filter((file) => keyOf(file) === apiKey)
  return {
    ...layers,
    ...(hasOwnFiles(getCompiler(), layers, apiKey) && {
      stored: storeFirst(adopted, switchOff(layers.stored, apiKey)),
    }),
    kept: withoutApi(layers.kept, apiKey),
    setAside: layers.setAside.filter((key) => key !== apiKey),
  }
}

export const keepFilesOf = (file: SchemaFile): void => changeLayers(adoptFiles(keyOf(file)!))

/** Makes a change, and offers to take it back. */
function changeUndoably(change: Partial<Layers>, text: string): void {
  const { stored, kept, setAside } = readLayers()
  void flushWrites()
  const [{ pathname, search }, earlier] = [currentUrl(), currentEntry()?.shown]
  changeLayers(change)
  const undo = (): void => {
    changeLayers({ stored, kept, setAside })
    // Edits that the other schema could not show were left in a document of their own.
    const isLeft = earlier?.edited?.length && currentEntry()?.shown?.document !== earlier.document
    if (isLeft && currentUrl().pathname === pathname) navigate(storedDocumentHref(pathname + search, earlier.document))
  }
  offer(text, { label: 'Undo', run: undo })
}

export interface Report {
  readonly text: string
  readonly problems: readonly SchemaProblem[]
}

/** Stores the files that decide a version. One replaces a file of its name, and puts an edit of its message out of use. */
export async function addMessageFiles(given: readonly SchemaFile[]): Promise<Report> {
  const compiler = await loadCompiler()
  const files = given.map(({ name, text }) => ({ name, text }))
  const alone = compiler.compileMessages(files)
  const sound = files.filter((file) => compiler.findSubject(file) || alone.unused.includes(file))
  const added = sound.filter((file) => !alone.unused.includes(file))
  const { stored, kept, setAside } = readLayers()
  const isOutdated = (file: SchemaFile): boolean => {
    const { apiKey, side } = compiler.findSubject(file) ?? {}
    return added.map(compiler.findSubject).some((other) => other?.apiKey === apiKey && other?.side === side)
  }
  const others = stored
    .filter(({ name }) => !sound.some((file) => file.name === name))
    .map((file): StoredFile => (isOutdated(file) ? { ...file, isOff: true } : file))
  const isUntouched = (apiKey: number | undefined): boolean => !hasApi(compiler, added, apiKey)
  // A link's API can need its other file.
  const isNeeded = (file: SchemaFile): boolean =>
    !isUntouched(keyOf(file)) && !isOutdated(file) && !isKafkaApi(keyOf(file)!)
  const lent = kept.filter((file) => isNeeded(file) && !hasApi(compiler, others, keyOf(file)))
  if (sound.length > 0)
    changeLayers({
      stored: [...added, ...lent, ...others],
      kept: kept.filter((file) => isUntouched(keyOf(file))),
      setAside: setAside.filter(isUntouched),
    })
  const { used = [], problems = [] } = messageSchemas.getState().compiled ?? {}
  const isOf = (some: readonly SchemaFile[]) => (problem: SchemaProblem) =>
    some.some(({ name }) => name === problem.file)
  const refused = alone.problems.filter((problem) => !isOf(sound)(problem))
  const now = used.filter(({ source }) => added.some(({ name }) => name === source.name))
  const uses = now.length > 2 ? formatQuantity(now.length, 'message') : now.map(compiler.describeUse).join(' and the ')
  return {
    text: [
      now.length > 0 && `Your schemas now decide the ${uses}.`,
      compiler.describeUnmasked(now),
      compiler.describeUnused(alone),
    ]
      .filter(Boolean)
      .join(' '),
    problems: [...refused, ...problems.filter(isOf(added))],
  }
}

export interface Edited {
  readonly apiKey: number
  readonly side: Side
}

const isFileOf = ({ apiKey, side }: Edited, file: SchemaFile): boolean => {
  const subject = getCompiler().findSubject(file)
  return subject?.apiKey === apiKey && subject.side === side
}

/** Changes the files of an API where they come from: those of a link stay with its document. */
function changeFilesOf(apiKey: number, change: (files: readonly StoredFile[]) => StoredFile[]): Layers {
  const layers = readLayers()
  const setAside = layers.setAside.filter((key) => key !== apiKey)
  return hasOwnFiles(getCompiler(), layers, apiKey)
    ? { ...layers, setAside, kept: change(layers.kept) }
    : { ...layers, setAside, stored: change(layers.stored), kept: withoutApi(layers.kept, apiKey) }
}

export type EditResult =
  | { readonly error: SchemaProblem }
  /** Without `apply`, the text decides no version, and none did before. */
  | {
      readonly apply?: () => void
      readonly versions: readonly number[]
      readonly hasNewLayout: boolean
      readonly warnings: readonly string[]
    }

/** What the text would do as the schema of a message. Nothing has changed yet. */
export async function tryEdit(edited: Edited, text: string): Promise<EditResult> {
  const compiler = await loadCompiler()
  const { apiKey, side } = edited
  const api = getApi(apiKey)!
  const file = { name: nameEdit((api.draft ?? api)[side]), text }
  const alone = compiler.compileMessages([file])
  const refuse = (message: string): EditResult => ({ error: { file: file.name, severity: 'error', message } })
  if (!compiler.findSubject(file) && alone.problems[0]) return { error: alone.problems[0] }
  if (!isFileOf(edited, file))
    return refuse(
      `Here "apiKey" must stay ${apiKey}, and "type" "${side}". To add another API, drop or paste its two schemas.`,
    )
  const adopted = adoptFiles(apiKey)
  const isReplaced = (one: StoredFile): boolean => !one.isOff && isEdit(one) && isFileOf(edited, one)
  const layers = {
    ...adopted,
    stored: storeFirst(
      [file],
      adopted.stored.filter((one) => !isReplaced(one)),
    ),
  }
  const { catalog, used, problems } = compiler.compileMessages(listFilesInUse(compiler, layers))
  const own = problems.filter((problem) => problem.file === file.name)
  const error = own.find(({ severity }) => severity === 'error')
  if (error) return { error }
  const now = used.filter(({ source }) => source.name === file.name)
  const versions = now[0]?.versions ?? []
  if (versions.length === 0 && !isKafkaApi(apiKey)) return refuse('"validVersions" must have a version.')
  const hasNewLayout = !compiler.hasSameLayouts(edited, catalog)
  const apply = (): void => changeLayers(layers)
  return {
    ...((versions.length > 0 || hasNewLayout) && { apply }),
    versions,
    hasNewLayout,
    // The Schema view itself shows the one that has a line.
    warnings: [
      ...own.flatMap(({ line, message }) => (line === undefined ? message : [])),
      compiler.describeUnmasked(now) ?? [],
    ].flat(),
  }
}

/** What discarding the applied edit of a message would do. */
export interface Discard {
  readonly edit: SchemaFile
  /** The file that then decides the message; undefined for Kafka's schema. */
  readonly earlier: SchemaFile | undefined
  readonly hasVersion: (version: number) => boolean
  readonly run: () => void
}

/** Undefined if the message has no edit, or nothing to go back to. */
export function findDiscard(edited: Edited): Discard | undefined {
  const { compiler } = messageSchemas.getState()
  const { apiKey } = edited
  const edit = compiler && listFilesInUse(compiler, readLayers()).find((file) => isEdit(file) && isFileOf(edited, file))
  if (!edit) return undefined
  const layers = changeFilesOf(apiKey, (files) => files.filter(({ name }) => name !== edit.name))
  const files = listFilesInUse(compiler, layers)
  const earlier = files.find((file) => isFileOf(edited, file))
  if (!earlier && !isKafkaApi(apiKey)) return undefined
  const hasVersion = (version: number): boolean =>
    withCatalog(compiler.compileMessages(files).catalog, () => inRange(getApi(apiKey)?.versions ?? null, version))
  return { edit, earlier, hasVersion, run: () => changeUndoably(layers, `Discarded ${edit.name}`) }
}

export const HIDDEN_VALUES_LOSS =
  'The values that version steps have hidden will stay only in Recent documents, and Undo will start anew.'

/** The files stay in the schema dialog, switched off, also a link's. The CLI's are only left out for this document. */
export function returnToKafka(apiKey: number): void {
  const layers = readLayers()
  const isBorrowed = hasOwnFiles(getCompiler(), layers, apiKey) || hasApi(getCompiler(), layers.ofCli, apiKey)
  const isListed = (file: SchemaFile): boolean =>
    [...layers.stored, ...layers.ofCli].some((other) => isSameFile(file, other))
  const ofLink = layers.kept.filter((file) => keyOf(file) === apiKey && !isListed(file))
  const change = isBorrowed
    ? { setAside: [...layers.setAside, apiKey], stored: storeFirst(layers.stored, switchOff(ofLink, apiKey)) }
    : { stored: switchOff(layers.stored, apiKey) }
  const { name } = withCatalog(undefined, () => getApi(apiKey)!)
  changeUndoably({ ...change, kept: withoutApi(layers.kept, apiKey) }, `${name} has Kafka’s schema again.`)
}

/** For a document whose bytes fit only Kafka's schema. */
export const setAside = (apiKey: number): void => changeLayers({ setAside: [...readLayers().setAside, apiKey] }, false)

/** Lets the files that any other document would get decide an API. */
export function returnToUsualFiles(apiKey: number): void {
  const { kept, setAside: keys } = readLayers()
  changeLayers({ kept: withoutApi(kept, apiKey), setAside: keys.filter((key) => key !== apiKey) })
}

let left: (Pick<Layers, 'kept' | 'setAside'> & { readonly text: string }) | undefined

/**
 * A text in place of a paste's whole text is another document, and Undo leads back. The files of a link stay only for an
 * API that nothing else knows.
 */
export function followReplacedText(text: string, earlier: string, isNew: boolean): void {
  const { compiler, kept, setAside: keys, stored } = messageSchemas.getState()
  if (left?.text === text) {
    changeLayers({ kept: left.kept, setAside: left.setAside }, false)
    left = undefined
  } else if (compiler && isNew && earlier !== '') {
    const usual = stored.filter(({ isOff }) => !isOff)
    const needed = kept.filter((file) => !isKafkaApi(keyOf(file)!) && !hasApi(compiler, usual, keyOf(file)))
    if (needed.length === kept.length && keys.length === 0) return messageSchemas.setState({ isChosen: false })
    left = { text: earlier, kept, setAside: keys }
    changeLayers({ kept: needed, setAside: [] }, false)
  }
}

/** Puts a stored file into use again, in place of any other for its message. */
export function switchOn(file: SchemaFile): void {
  const subject = getCompiler().findSubject(file)!
  const { stored, kept, setAside: keys } = readLayers()
  const switched = stored.map((one): StoredFile => {
    if (one.name === file.name) return { ...one, isOff: undefined }
    // An edit lies over the file that it began from.
    const isBase = isEdit(file) && !isEdit(one)
    return isFileOf(subject, one) && !isBase ? { ...one, isOff: true } : one
  })
  changeLayers({
    stored: switched,
    kept: withoutApi(kept, subject.apiKey),
    setAside: keys.filter((key) => key !== subject.apiKey),
  })
}

export function removeMessageFiles(removed: readonly SchemaFile[]): void {
  const { stored, kept } = readLayers()
  const stays = (file: SchemaFile): boolean =>
    !removed.some(({ name, text }) => file.name === name && file.text === text)
  const what = removed.length === 1 ? removed[0]!.name : formatQuantity(removed.length, 'message schema')
  changeUndoably({ stored: stored.filter(stays), kept: kept.filter(stays) }, `Removed ${what}`)
}
