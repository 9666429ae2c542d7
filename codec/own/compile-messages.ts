/** Compiles users' files with message schemas to a catalog. A bad file becomes a problem, and the others are still used. */
import { joinWithAnd, unique } from '../bytes/lists.ts'
import { formatQuantity } from '../bytes/quantities.ts'
import { visibleText } from '../bytes/visible-text.ts'
import { listMessages } from '../catalog/all-messages.ts'
import { type ApiInfo, getApi } from '../catalog/apis.ts'
import { type OwnCatalog, withCatalog } from '../catalog/own-catalog.ts'
import { headerVersionOf, messageOf, SIDES, type Side } from '../frame/header.ts'
import { InvalidSchema } from '../nested/registry/document.ts'
import type { SchemaFile, SchemaProblem } from '../nested/values/types.ts'
import type { FieldReader } from '../schema/types.ts'
import { readMessageFile } from './message-file.ts'
import {
  apiNameOf,
  createOwnApi,
  type DecidingFile,
  decideVersions,
  formatVersionList,
  type OwnApi,
} from './own-api.ts'
import { hasKafkaLayout } from './layouts.ts'
import { resolveMessage } from '../schema/resolve.ts'
import { versionsOf } from '../schema/versions.ts'

export { formatVersionList }

/** What a file is the schema of, whether it is used or not. */
export interface FileSubject {
  readonly apiKey: number
  readonly side: Side
}

export interface UsedFile extends FileSubject {
  readonly source: SchemaFile
  readonly api: ApiInfo
  /** Those that it decides. */
  readonly versions: readonly number[]
}

export interface CompiledMessages {
  /** Undefined if no file decides a version. */
  readonly catalog: OwnCatalog | undefined
  readonly used: readonly UsedFile[]
  /** Sound files that decide nothing: they have Kafka's layouts, or are the schemas of headers or records. */
  readonly unused: readonly SchemaFile[]
  readonly problems: readonly SchemaProblem[]
}

/** Of two files for one message, the first is used. */
export const compileMessages = (files: readonly SchemaFile[]): CompiledMessages =>
  withCatalog(undefined, () => {
    const problems: SchemaProblem[] = []
    const unused: SchemaFile[] = []
    const byKey = new Map<number, Partial<Record<Side, DecidingFile>>>()
    const refuse = ({ source }: DecidingFile, message: string): void =>
      void problems.push({ file: source.name, severity: 'error', message })
    for (const source of files) {
      const file = readFile(source)
      if (file instanceof InvalidSchema) problems.push(file.problem)
      else if (!file?.decided.size) unused.push(source)
      else {
        const rival = byKey.get(file.apiKey)?.[file.side]
        if (!rival) byKey.set(file.apiKey, { ...byKey.get(file.apiKey), [file.side]: file })
        else if (rival.source.text === source.text) unused.push(source)
        else
          refuse(file, `${rival.source.name} is the ${file.side} of API key ${file.apiKey} too. Keep only one of them.`)
      }
    }
    const names = new Map<string, string>(listMessages().map(({ name }) => [name.toLowerCase(), 'Kafka']))
    const apis: OwnApi[] = []
    const used: UsedFile[] = []
    for (const [apiKey, pair] of byKey) {
      const sides = SIDES.flatMap((side) => pair[side] ?? [])
      const refusal = getApi(apiKey) ? undefined : claimNames(sides, names)
      for (const file of refusal === undefined ? [] : sides) refuse(file, refusal!)
      if (refusal !== undefined) continue
      const own = recall(
        ownApis,
        sides.map(({ source }) => source),
        () => createOwnApi(pair),
      )
      apis.push(own)
      for (const file of sides) {
        used.push({ apiKey, side: file.side, source: file.source, api: own.api, versions: [...file.decided.keys()] })
        for (const message of listWarnings(file, own.api))
          problems.push({ file: file.source.name, severity: 'warning', message })
      }
    }
    const sources = used.map(({ source }) => source)
    const catalog = apis.length === 0 ? undefined : recall(catalogs, sources, () => createCatalog(apis))
    return { catalog, used, unused, problems }
  })

/** The site compiles the same files at each visit. It then gets the same objects, by which it knows that nothing has changed. */
const readFiles = new Map<string, DecidingFile | InvalidSchema | undefined>()
const ownApis = new Map<string, OwnApi>()
const catalogs = new Map<string, OwnCatalog>()

const keyOf = ({ name, text }: SchemaFile): string => `${name}\0${text}`

function recall<T>(known: Map<string, T>, files: readonly SchemaFile[], create: () => T): T {
  const key = files.map(keyOf).sort().join('\0')
  if (!known.has(key)) known.set(key, create())
  return known.get(key)!
}

const readFile = ({ name, text }: SchemaFile): DecidingFile | InvalidSchema | undefined =>
  recall(readFiles, [{ name, text }], () => {
    try {
      const file = readMessageFile({ name, text })
      return file && decideVersions(file)
    } catch (error) {
      if (error instanceof InvalidSchema) return error
      throw error
    }
  })

const subjects = new WeakMap<SchemaFile, DecidingFile | undefined>()

/** Undefined for a bad file, and for the schema of a header or a record. */
export function findSubject(source: SchemaFile): (FileSubject & Pick<DecidingFile, 'schema'>) | undefined {
  if (!subjects.has(source)) {
    const file = withCatalog(undefined, () => readFile(source))
    subjects.set(source, file instanceof InvalidSchema ? undefined : file)
  }
  return subjects.get(source)
}

/** Whether a message has the same versions and layouts in another catalog as in the one in use. */
export function hasSameLayouts({ apiKey, side }: FileSubject, other: OwnCatalog | undefined): boolean {
  const listLayouts = () => {
    const api = getApi(apiKey)!
    return versionsOf(api.versions).map((version) => ({
      message: resolveMessage(messageOf(api, side), version),
      header: headerVersionOf(api, side, version),
    }))
  }
  const [before, after] = [listLayouts(), withCatalog(other, listLayouts)]
  return (
    before.length === after.length &&
    before.every(({ message, header }, at) => {
      const now = after[at]!
      const isAlike = hasKafkaLayout(message, now.message) && hasKafkaLayout(now.message, message)
      return isAlike && message.version === now.message.version && header === now.header
    })
  )
}

/** For an API that Kafka lacks. Returns why it cannot be added; or else adds its names to those that are taken. */
function claimNames([request, response]: readonly DecidingFile[], taken: Map<string, string>): string | undefined {
  const { apiKey, side, schema, source } = request!
  if (!response)
    return `API key ${apiKey} is not one of Kafka's, so it needs a sound schema of its ${side === 'request' ? 'response' : 'request'} too.`
  if (schema.name.toLowerCase() === response.schema.name.toLowerCase())
    return 'A request and its response need different names.'
  const names = [schema.name, response.schema.name, apiNameOf(schema)]
  for (const name of names) {
    const owner = getApi(name) ? 'Kafka' : taken.get(name.toLowerCase())
    if (owner !== undefined) return `${owner} has the name ${name} already. Give API key ${apiKey} another name.`
  }
  for (const name of names) taken.set(name.toLowerCase(), source.name)
  return undefined
}

const CONSEQUENCES: Readonly<Record<FieldReader, string>> = {
  tap: 'the tap may not follow such a connection',
  records: 'lists of records leave out what such a frame says',
  findings: 'findings leave out its content',
}

function listWarnings({ schema, side, decided, listUnknownKeys }: DecidingFile, api: ApiInfo): string[] {
  const losses = [...decided].filter(([, { paths }]) => paths.length > 0)
  const paths = [...new Set(losses.flatMap(([, lost]) => lost.paths))]
  const readers = [...new Set(losses.flatMap(([, { missedBy }]) => missedBy))]
  const versions = formatVersionList(losses.map(([version]) => version))
  const unknown = listUnknownKeys()
  return [
    paths.length > 0 &&
      `In ${versions}, Kafka's ${joinWithAnd(paths)} ${paths.length === 1 ? 'is' : 'are'} renamed, removed or of another type. So ${joinWithAnd(readers.map((reader) => CONSEQUENCES[reader]))}.`,
    schema.name !== api[side] &&
      `API key ${api.apiKey} is Kafka's ${api.name}, so ${schema.name} is called ${api[side]}.`,
    unknown.length > 0 &&
      `The schema language has no ${joinWithAnd(unknown.map((key) => `"${key}"`))}, so that is ignored.`,
  ].filter((text) => text !== false)
}

function createCatalog(own: readonly OwnApi[]): OwnCatalog {
  const apis = own.map(({ api }) => api).sort((a, b) => a.apiKey - b.apiKey)
  const listNames = (api: ApiInfo): (number | string)[] => [
    api.apiKey,
    ...[api.name, api.request, api.response, ...api.formerNames].map((name) => name.toLowerCase()),
  ]
  return {
    apis,
    apisByName: new Map(apis.flatMap((api) => listNames(api).map((name) => [name, api] as const))),
    messages: new Map(own.flatMap(({ messages }) => messages.map((message) => [message.name, message] as const))),
  }
}

/** `Heartbeat v4-5 request`. */
export const describeUse = ({ api, side, versions }: UsedFile): string =>
  `${api.name} ${formatVersionList(versions)} ${side}`

/** One sentence for each file that is used. */
export const describeUsed = ({ used }: CompiledMessages): string[] =>
  used.map((file) => `${visibleText(file.source.name)} decides ${describeUse(file)}s.`)

/** Undefined if all these files are for Kafka's APIs, whose secrets are known. */
export function describeUnmasked(used: readonly UsedFile[]): string | undefined {
  const unknown = withCatalog(undefined, () => used.filter(({ apiKey }) => !getApi(apiKey)))
  if (unknown.length === 0) return undefined
  const names = joinWithAnd(unique(unknown.map(({ api }) => api.name)))
  return `The fields of ${names} are never masked, even if they hold a password.`
}

/** Undefined if all files are used. */
export const describeUnused = ({ unused: { length } }: CompiledMessages): string | undefined =>
  length === 0
    ? undefined
    : `${formatQuantity(length, 'message schema')} ${length === 1 ? 'is unused: it has' : 'are unused: each has'} only Kafka's layouts, or is no request or response.`
