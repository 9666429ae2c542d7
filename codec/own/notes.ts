/** What the user is told about compiled files: their use, their warnings, and what is not masked. */
import { joinWithAnd, unique } from '../bytes/lists.ts'
import { formatQuantity } from '../bytes/quantities.ts'
import { visibleText } from '../bytes/visible-text.ts'
import { apiName } from '../catalog/api-keys.ts'
import { type ApiInfo, getApi } from '../catalog/apis.ts'
import { withCatalog } from '../catalog/own-catalog.ts'
import type { SchemaProblem } from '../nested/values/types.ts'
import type { FieldReader, FieldSchema } from '../schema/types.ts'
import type { CompiledMessages, UsedFile } from './compile-messages.ts'
import { isRenamed } from './draft-names.ts'
import { type DecidingFile, formatVersionList } from './own-api.ts'

/** More files, warnings or fields than this are counted. */
const MAX_LISTED = 12

const CONSEQUENCES: Readonly<Record<FieldReader, string>> = {
  tap: 'the tap may not follow such a connection',
  records: 'lists of records leave out what such a frame says',
  findings: 'findings leave out its content',
}

function describeLosses({ decided }: DecidingFile): string | undefined {
  const losses = [...decided].filter(([, { paths }]) => paths.length > 0)
  if (losses.length === 0) return undefined
  const paths = unique(losses.flatMap(([, lost]) => lost.paths))
  const readers = unique(losses.flatMap(([, { missedBy }]) => missedBy))
  const versions = formatVersionList(losses.map(([version]) => version))
  return `In ${versions}, Kafka's ${joinWithAnd(paths)} ${paths.length === 1 ? 'is' : 'are'} renamed, removed or of another type. So ${joinWithAnd(readers.map((reader) => CONSEQUENCES[reader]))}.`
}

function describeTakenKey({ apiKey, draft }: ApiInfo, clash: string | undefined): string | undefined {
  if (!draft) return undefined
  const shown = `In ${formatVersionList(draft.versions)}, it is shown as ${draft.name}.`
  const taken = `API key ${apiKey} is Kafka's ${apiName(apiKey)}, so Kafka would build this draft only with a free key. ${shown}`
  return clash === undefined ? taken : `${taken} ${clash}, so name this API by its key.`
}

function describeOctalDefault({ schema }: DecidingFile): string | undefined {
  const isOctal = ({ type, default: text = '' }: FieldSchema): boolean =>
    type.includes('int') && /^-?0+[1-7][0-7]+$/.test(text)
  const findIn = (fields: readonly FieldSchema[] = []): FieldSchema[] =>
    fields.flatMap((field) => (isOctal(field) ? field : findIn(field.fields)))
  const [field] = [schema, ...schema.commonStructs].flatMap(({ fields }) => findIn(fields))
  return field && `The default of ${field.name} is decimal here, but octal in Kafka's Java. Remove its leading zero.`
}

/** Call it while no own catalog is in use. `clash` says who else has a draft's name. */
export function listWarnings(files: readonly DecidingFile[], api: ApiInfo, clash?: string): SchemaProblem[] {
  const firstRenamed = files.find(isRenamed)
  return files.flatMap((file) => {
    const messages = [
      describeLosses(file),
      describeOctalDefault(file),
      file === firstRenamed ? describeTakenKey(api, clash) : undefined,
    ]
    return [
      ...messages.flatMap((message): SchemaProblem[] =>
        message === undefined ? [] : [{ file: file.source.name, severity: 'warning', message }],
      ),
      ...file.findBuildProblems(files.find(({ side }) => side === 'request')?.schema.name),
    ]
  })
}

/** Every error, then the first warnings. */
export function limitProblems(problems: readonly SchemaProblem[]): SchemaProblem[] {
  const warnings = problems.filter(({ severity }) => severity === 'warning')
  const errors = problems.filter(({ severity }) => severity !== 'warning')
  const rest = warnings.slice(MAX_LISTED)
  if (rest.length < 2) return [...errors, ...warnings]
  const files = unique(rest.map(({ file }) => file))
  const file = files.length === 1 ? files[0]! : `${files[0]!} and ${formatQuantity(files.length - 1, 'other file')}`
  const message = `${formatQuantity(rest.length, 'more warning')}. To read them, use fewer files at a time.`
  return [...errors, ...warnings.slice(0, MAX_LISTED), { file, severity: 'warning', message }]
}

const nameOf = ({ api }: UsedFile): string => (api.draft ?? api).name

/** `Heartbeat v4-5 request`. */
export const describeUse = (file: UsedFile): string =>
  `${nameOf(file)} ${formatVersionList(file.versions)} ${file.side}`

/** One sentence for each file that is used, or one for many. */
export function describeUsed({ used }: CompiledMessages): string[] {
  if (used.length <= MAX_LISTED)
    return used.map((file) => `${visibleText(file.source.name)} decides ${describeUse(file)}s.`)
  const apis = formatQuantity(unique(used.map(({ apiKey }) => apiKey)).length, 'API')
  return [`${formatQuantity(used.length, 'message schema')} decide versions of ${apis}. "wirescope schema" lists them.`]
}

const joinSome = (names: readonly string[]): string =>
  joinWithAnd(names.length > MAX_LISTED ? [...names.slice(0, MAX_LISTED), `${names.length - MAX_LISTED} more`] : names)

/** Undefined if these files add nothing to Kafka's schemas that could hold a secret. */
export function describeUnmasked(used: readonly UsedFile[]): string | undefined {
  const isOfKafka = ({ apiKey }: UsedFile): boolean => withCatalog(undefined, () => getApi(apiKey)) !== undefined
  const apis = unique(used.filter((file) => !isOfKafka(file)).map(nameOf))
  const fields = unique(
    used.filter(isOfKafka).flatMap((file) => file.addedTexts.map((name) => `${nameOf(file)}.${name}`)),
  )
  if (apis.length + fields.length === 0) return undefined
  const areShown = 'are never masked, even if they hold a password'
  return [
    apis.length > 0 && `The fields of ${joinSome(apis)} ${areShown}.`,
    fields.length > 0 && `Added fields ${areShown}: ${joinSome(fields)}.`,
    used.some(({ hasConfigs }) => hasConfigs) && 'The exception is a value beside the name of a secret config.',
  ]
    .filter(Boolean)
    .join(' ')
}

/** Undefined if all files are used. */
export const describeUnused = ({ unused: { length } }: CompiledMessages): string | undefined =>
  length === 0
    ? undefined
    : `${formatQuantity(length, 'message schema')} ${length === 1 ? 'is unused: it has' : 'are unused: each has'} only Kafka's layouts, or is no request or response.`
