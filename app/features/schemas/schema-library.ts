/**
 * Adds, chooses and removes schemas. The user's own are remembered by the browser. Those of a link, a sample or the CLI
 * are borrowed: they last as long as the tab, and never replace what is remembered.
 */
import { createElement } from 'react'
import { isMessageSchema, loadSchemas, type SchemaBinding, type SchemaFile, utf8Decode } from '../../../codec/index.ts'
import { schemaStore } from '../../document/schema-store.ts'
import { loadCode } from '../../ui/load-code.ts'
import { warn } from '../../ui/messages.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { fetchFromCli } from '../conversation/tap-token.ts'
import { activePaste } from '../paste/active-paste.ts'
import { decodeFragment } from '../../document/link-fragment.ts'
import { areGivenFor, markGivenFor } from './given-for-paste.ts'
import { EMPTY_SET, parseSchemaSet, readSchemaSet, type SchemaSet, writeSchemaSet } from './stored-schemas.ts'
import { currentVisit, resolveRouteAgain } from '../../routing/router.ts'
import { followReplacedText } from './message-commands.ts'
import { forgetIfUnused, keepLinked, prepareVisit } from './message-library.ts'
import { CaptureSchemaLine, OwnSchemaLine } from './own-schema-line.tsx'
import { SCHEMAS_KEY } from './schema-keys.ts'

export { prepareVisit }

/** How often a tap is polled for new schemas from its registry. */
const POLL_MS = 2000

let own = readSchemaSet('localStorage')
let borrowed = { ...readSchemaSet('sessionStorage') }
let compiling = Promise.resolve()

schemaStore.setState({
  ownSchemaLine: (partner) => createElement(OwnSchemaLine, { partner }),
  renderCaptureLine: (apis) => createElement(CaptureSchemaLine, { apis }),
})

activePaste.subscribe((now, before) => {
  if (now.text === before.text) return
  if (areGivenFor(now.text) !== areGivenFor(before.text)) void compile()
  const isNew = now.paste?.state.isNew === true
  // The paste is in the middle of its change.
  if (now.paste === before.paste) queueMicrotask(() => followReplacedText(now.text, before.text, isNew))
})

addEventListener('storage', ({ key }) => {
  if (key !== SCHEMAS_KEY) return
  own = readSchemaSet('localStorage')
  void compile()
})

const has = ({ files }: SchemaSet, file: string): boolean => files.some(({ name }) => isOfFile(file, name))

/** Whether a schema comes from a file. The schemas in one response of a registry are named `file#1`, `file#2`. */
export const isOfFile = (schema: string, file: string): boolean => schema === file || schema.startsWith(`${file}#`)

export const originOf = (file: string): SchemaSet['origin'] => (has(borrowed, file) ? borrowed.origin : undefined)

/** Prepares the first visit. `borrowing` brings the schemas of its link or of the CLI. */
export async function start(borrowing = compile()): Promise<void> {
  await borrowing
  await prepareVisit(currentVisit())
  resolveRouteAgain()
  void forgetIfUnused()
}

export function compile(): Promise<void> {
  const work = async (): Promise<void> => {
    const ofValues = borrowed.files.filter(({ text }) => !isMessageSchema(text))
    const files = [...ofValues, ...own.files.filter(({ name }) => !has(borrowed, name))]
    const sources = {
      files,
      bindings: [...own.bindings, ...borrowed.bindings],
      areRemembered: ofValues.length === 0 && !areGivenFor(activePaste.getState().text),
    }
    if (files.length + schemaStore.getState().sources.files.length === 0) return
    schemaStore.setState({ sources, schemas: await loadCode(() => loadSchemas(sources), 'The schema reader') })
  }
  return (compiling = compiling.then(work, work))
}

function change(transform: (set: SchemaSet) => SchemaSet): Promise<void> {
  own = transform(own)
  if (!writeSchemaSet('localStorage', own))
    warn('The browser cannot store these schemas, so they last only until the page is closed. Remove some of them.')
  return borrow(transform(borrowed))
}

export function borrow(set: SchemaSet): Promise<void> {
  // A copy, because `change` tells the two sets apart by identity.
  borrowed = { ...set }
  writeSchemaSet('sessionStorage', borrowed)
  return compile()
}

export const returnBorrowed = async (): Promise<void> =>
  borrowed.origin === 'CLI' || borrowed.files.length === 0 ? undefined : borrow(EMPTY_SET)

export interface Displaced {
  /** The stored files that had the name of a new one and other content. */
  readonly names: readonly string[]
  /** The folder that they were moved to; undefined if they were replaced. */
  readonly folder?: string
}

const topOf = (name: string): string => name.split('/')[0]!

/**
 * Adds the user's files. A file replaces one of the same name, unless that has a schema id: an id never changes its
 * schema, so it is not an older copy. It moves to a folder of its own, with the files that were dropped with it, and
 * the two are then reported as ambiguous.
 */
export async function addFiles(added: readonly SchemaFile[]): Promise<Displaced> {
  const texts = new Map(added.map(({ name, text }) => [name, text]))
  const names = own.files.filter(({ name, text }) => (texts.get(name) ?? text) !== text).map(({ name }) => name)
  const { all, unbound, problems } = await loadSchemas({ files: names.length > 0 ? own.files : [] })
  const isSound = (name: string): boolean =>
    !problems.some(({ file, severity }) => severity === 'error' && isOfFile(file, name))
  const withId = all.filter((schema) => !unbound.includes(schema)).map(({ file }) => file)
  const hasId = (name: string): boolean =>
    /(?:^|\/)ids\.json$/.test(name) || withId.some((file) => isOfFile(file, name))
  const tops = new Set(names.some((name) => hasId(name) && isSound(name)) ? names.map(topOf) : [])
  let folder = 'earlier'
  for (let n = 2; [...own.files, ...added].some(({ name }) => topOf(name) === folder); n++) folder = `earlier-${n}`
  const move = (name: string): string => (tops.has(topOf(name)) ? `${folder}/${name}` : name)
  markGivenFor(activePaste.getState().text)
  await change((set) => {
    const rename = set === own ? move : (name: string) => name
    const others = set.files
      .map((file) => ({ ...file, name: rename(file.name) }))
      .filter(({ name }) => !texts.has(name))
    const bindings = set.bindings.map((one) => (texts.has(one.file) ? one : { ...one, file: rename(one.file) }))
    return { ...set, files: [...(set === own ? added : []), ...others], bindings }
  })
  return tops.size > 0 ? { names, folder } : { names }
}

/** Removes files by name. If a borrowed file hides one of the user's own, only the borrowed one is removed. */
export const removeFiles = (names: readonly string[]): Promise<void> =>
  change((set) => {
    const removed = names.filter((name) => set !== own || !has(borrowed, name))
    return {
      ...set,
      files: set.files.filter(({ name }) => !removed.includes(name)),
      bindings: set.bindings.filter(({ file }) => !removed.some((name) => isOfFile(file, name))),
    }
  })

/** Chooses the schema for a target, such as `id:12` or `value:orders`. Without a schema, it removes the choice. */
export function chooseSchema(target: string, schema?: Omit<SchemaBinding, 'target'>): Promise<void> {
  const holder = schema && (has(borrowed, schema.file) ? borrowed : own)
  return change((set) => {
    const others = set.bindings.filter((binding) => binding.target !== target)
    return { ...set, bindings: schema && set === holder ? [...others, { ...schema, target }] : others }
  })
}

export function borrowFromLink(fragment: string): Promise<void> {
  const blocks = decodeFragment(fragment)
  const set = typeof blocks !== 'string' && blocks.request ? parseSchemaSet(utf8Decode(blocks.request)) : undefined
  if (!set) warn('The schemas in this link are truncated or corrupt, so its frames are shown without them.')
  const { files, bindings } = set ?? EMPTY_SET
  keepLinked(files.filter(({ text }) => isMessageSchema(text)))
  return borrow({ files: files.filter(({ text }) => !isMessageSchema(text)), bindings, origin: 'link' })
}

/** Borrows the schemas of `wirescope serve` or `tap`. If that is not running, the request for frames reports it. */
export async function borrowFromCli(previous = ''): Promise<void> {
  const json = await fetchFromCli('schemas')
    .then((response) => response.text())
    .catch(() => previous)
  const set = parseSchemaSet(json)
  if (!set) return compile()
  const canGrow = (JSON.parse(json) as { canGrow?: boolean }).canGrow === true && /[?&]live\b/.test(currentUrl().search)
  if (canGrow) setTimeout(() => void borrowFromCli(json), POLL_MS)
  const bindings = borrowed.origin === 'CLI' ? borrowed.bindings.filter(({ file }) => has(set, file)) : []
  if (json !== previous) await borrow({ ...set, bindings, origin: 'CLI' })
}
