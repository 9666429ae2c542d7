/** Compiles users' files with message schemas to a catalog. A bad file becomes a problem, and the others are still used. */
import { listMessages } from '../catalog/all-messages.ts'
import { type ApiInfo, getApi } from '../catalog/apis.ts'
import { type OwnCatalog, withCatalog } from '../catalog/own-catalog.ts'
import { headerVersionOf, messageOf, SIDES, type Side } from '../frame/header.ts'
import { InvalidSchema } from '../nested/registry/document.ts'
import type { SchemaFile, SchemaProblem } from '../nested/values/types.ts'
import { readMessageFile } from './message-file.ts'
import { findSecretValues } from './config-pairs.ts'
import { apiNameOf, findDraftNames, listNames } from './draft-names.ts'
import { listWarnings } from './notes.ts'
import { createOwnApi, type DecidingFile, decideVersions, type OwnApi } from './own-api.ts'
import { hasKafkaLayout } from './layouts.ts'
import { resolveMessage } from '../schema/resolve.ts'
import { versionsOf } from '../schema/versions.ts'

export { describeUnmasked, describeUnused, describeUse, describeUsed, limitProblems } from './notes.ts'
export { formatVersionList } from './own-api.ts'

/** What a file is the schema of, whether it is used or not. */
export interface FileSubject {
  readonly apiKey: number
  readonly side: Side
}

export interface UsedFile extends FileSubject, Pick<DecidingFile, 'addedTexts'> {
  readonly source: SchemaFile
  readonly api: ApiInfo
  /** Those that it decides. */
  readonly versions: readonly number[]
  /** Whether it adds pairs of a name and a value. */
  readonly hasConfigs: boolean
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
    // An API that Kafka lacks cannot do without its name, so it claims it before any draft.
    const isOfKafka = ([apiKey]: readonly [number, unknown]): number => Number(getApi(apiKey) !== undefined)
    for (const [apiKey, pair] of [...byKey].sort((a, b) => isOfKafka(a) - isOfKafka(b))) {
      const sides = SIDES.flatMap((side) => pair[side] ?? [])
      const refusal = getApi(apiKey) ? undefined : admitNewApi(sides, names)
      for (const file of refusal === undefined ? [] : sides) refuse(file, refusal!)
      if (refusal !== undefined) continue
      const draft = findDraftNames(pair)
      const clash = draft && claimNames(listNames(draft), sides[0]!.source, names)
      const key = [...sides.map(({ source }) => source), { name: '', text: clash ?? '' }]
      const own = recall(ownApis, key, () => createOwnApi(pair, clash === undefined))
      apis.push(own)
      for (const { side, source, decided, addedTexts, configValues } of sides) {
        const versions = [...decided.keys()]
        used.push({ apiKey, side, source, api: own.api, versions, addedTexts, hasConfigs: configValues.size > 0 })
      }
      problems.push(...recall(warnings, key, () => listWarnings(sides, own.api, clash)))
    }
    const sources = used.map(({ source }) => source)
    const catalog = apis.length === 0 ? undefined : recall(catalogs, sources, () => createCatalog(apis))
    return { catalog, used, unused, problems }
  })

/** The site compiles the same files at each visit. It then gets the same objects, by which it knows that nothing has changed. */
const readFiles = new Map<string, DecidingFile | InvalidSchema | undefined>()
const ownApis = new Map<string, OwnApi>()
const warnings = new Map<string, SchemaProblem[]>()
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

/** Adds the names to those that are taken; or else says who has one of them. */
function claimNames(names: readonly string[], source: SchemaFile, taken: Map<string, string>): string | undefined {
  for (const name of names) {
    const owner = getApi(name) ? 'Kafka' : taken.get(name.toLowerCase())
    if (owner !== undefined) return `${owner} has the name ${name} already`
  }
  for (const name of names) taken.set(name.toLowerCase(), source.name)
  return undefined
}

/** For an API that Kafka lacks. Returns why it cannot be added; or else claims its names. */
function admitNewApi([request, response]: readonly DecidingFile[], taken: Map<string, string>): string | undefined {
  const { apiKey, side, schema, source } = request!
  if (!response)
    return `API key ${apiKey} is not one of Kafka's, so it needs a sound schema of its ${side === 'request' ? 'response' : 'request'} too.`
  if (schema.name.toLowerCase() === response.schema.name.toLowerCase())
    return 'A request and its response need different names.'
  const clash = claimNames([schema.name, response.schema.name, apiNameOf(schema.name)], source, taken)
  return clash && `${clash}. Give API key ${apiKey} another name.`
}

/** Call it while no own catalog is in use. */
function createCatalog(own: readonly OwnApi[]): OwnCatalog {
  const listKeys = ({ api, hasFreeName }: OwnApi): (number | string)[] => {
    const names = [getApi(api.apiKey) ?? api, ...(hasFreeName && api.draft ? [api.draft] : [])].flatMap(listNames)
    return [api.apiKey, ...[...names, ...api.formerNames].map((name) => name.toLowerCase())]
  }
  const withConfigs = own.flatMap(({ api, files }) =>
    SIDES.flatMap((side) => (files[side]?.configValues.size ? api[side] : [])),
  )
  return {
    apis: own.map(({ api }) => api).sort((a, b) => a.apiKey - b.apiKey),
    apisByName: new Map(own.flatMap((one) => listKeys(one).map((key) => [key, one.api] as const))),
    messages: new Map(own.flatMap(({ messages }) => messages.map((message) => [message.name, message] as const))),
    withConfigs: new Set(withConfigs),
    findSecretValues,
  }
}
