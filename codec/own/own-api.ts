/**
 * Lays a user's files over one API. A file decides a version only if Kafka's catalog lacks that version, or has another
 * layout or name for it. Call these functions while no own catalog is in use.
 */
import { visibleText } from '../bytes/visible-text.ts'
import { type ApiInfo, type DraftNames, getApi } from '../catalog/apis.ts'
import { headerVersionOf, messageOf, SIDES, type Side } from '../frame/header.ts'
import { Skimmer } from '../message/skim.ts'
import { formatSchemaProblem } from '../nested/registry/schema-sources.ts'
import { resolveMessage } from '../schema/resolve.ts'
import { SchemaError } from '../schema/schema-error.ts'
import type { FieldSchema, MessageSchema, OwnVersion, VersionRange } from '../schema/types.ts'
import { formatVersions, inRange, OPEN, versionsOf } from '../schema/versions.ts'
import { checkFields, checkStructure } from './check-schema.ts'
import { findConfigValues } from './config-pairs.ts'
import { apiNameOf, findDraftNames, isRenamed } from './draft-names.ts'
import { hasKafkaLayout, listFields } from './layouts.ts'
import { blame, type MessageFile } from './message-file.ts'
import { findLosses, type Losses } from './needed-fields.ts'
import { canHoldText, markOwnFields } from './own-fields.ts'
import { checkSecretFields, isSecretField } from './secret-guard.ts'

type Versions = NonNullable<VersionRange>

/** A sound file, with the versions that it decides and what each lacks of Kafka's fields. */
export interface DecidingFile extends MessageFile {
  readonly decided: ReadonlyMap<number, Losses>
  readonly configValues: ReadonlySet<FieldSchema>
  /** The names of the string and bytes fields that it adds in those versions, and that nothing masks. */
  readonly addedTexts: readonly string[]
}

const NO_LOSSES: Losses = { hasLostFields: false, paths: [], missedBy: [] }

const clamp = ({ lo, hi }: Versions, version: number): number => Math.min(Math.max(version, lo), hi)

/** Throws InvalidSchema. */
export const decideVersions = (file: MessageFile): DecidingFile =>
  blame(file.source, () => {
    const { side, versions } = file
    const api = getApi(file.apiKey)
    const isKafkaMessage = api !== undefined && !isRenamed(file)
    const schema = markOwnFields(file.schema, isKafkaMessage ? messageOf(api, side) : undefined)
    const configValues = findConfigValues(schema)
    const addedTexts = new Set<string>()
    const decided = new Map<number, Losses>()
    for (const version of versions) {
      checkStructure(schema, version)
      const own = resolveMessage(schema, version)
      const kafka = api && resolveMessage(messageOf(api, side), clamp(api.versions, version))
      const hasKafkaHeader =
        api && findHeaderVersion(file, side, schema, version) === headerVersionOf(api, side, version)
      if (isKafkaMessage && kafka?.version === version && hasKafkaHeader && hasKafkaLayout(own, kafka)) continue
      checkFields(schema, version)
      if (api && kafka) checkSecretFields(api, own, kafka)
      decided.set(version, kafka ? findLosses(own, kafka) : NO_LOSSES)
      for (const placed of listFields(own)) {
        const { schema: field } = placed.field
        const isMasked = configValues.has(field) || (api && kafka && isSecretField(api, kafka, placed))
        if (field.isOwn && canHoldText(field) && !isMasked) addedTexts.add(field.name)
      }
    }
    const [first = 0] = versions
    if (api && first > api.versions.hi + 1) {
      const reason = `begins at ${first}, but Kafka's ${api.name} ends at ${api.versions.hi}`
      throw new SchemaError(`${schema.name}.validVersions`, `${reason}: begin at ${api.versions.hi + 1} or before`)
    }
    return { ...file, schema, decided, configValues, addedTexts: [...addedTexts] }
  })

/** What the file says; else what Kafka has for this API; else Kafka's usual rule. */
function findHeaderVersion(file: MessageFile | undefined, side: Side, schema: MessageSchema, version: number): number {
  const api = getApi(schema.apiKey!)
  const isFlexible = inRange(schema.flexibleVersions, version)
  const like = api && versionsOf(api.versions).filter((one) => inRange(api.flexible, one) === isFlexible)
  const nearest = like?.findLast((one) => one <= version) ?? like?.[0]
  const usual = Number(side === 'request') + Number(isFlexible)
  return file?.headerVersion(version) ?? (nearest === undefined ? usual : headerVersionOf(api!, side, nearest))
}

export interface OwnApi {
  readonly api: ApiInfo
  readonly messages: readonly MessageSchema[]
  readonly files: FilesOfApi
  readonly hasFreeName: boolean
}

export type FilesOfApi = Partial<Readonly<Record<Side, DecidingFile>>>

/** An API that Kafka lacks needs both files. `hasFreeName`: no other API has the name of its draft. */
export function createOwnApi(files: FilesOfApi, hasFreeName: boolean): OwnApi {
  const given = SIDES.flatMap((side) => files[side] ?? [])
  const { apiKey } = given[0]!
  const kafka = getApi(apiKey)
  const all = [...given.flatMap(({ versions }) => versions), ...versionsOf(kafka?.versions ?? null)]
  const versions = { lo: Math.min(...all), hi: Math.max(...all) }
  const draft = findDraftNames(files)
  const [request, response] = SIDES.map((side) => createMessage(files, side, kafka, versions, draft)) as [
    MessageSchema,
    MessageSchema,
  ]
  const listHeaders = (side: Side, message: MessageSchema) => {
    const headers = versionsOf(versions).map((version) => {
      const schema = message.at!(version)
      return schema.own ? findHeaderVersion(files[side], side, schema, version) : headerVersionOf(kafka!, side, version)
    })
    return (version: number): number => headers[clamp(versions, version) - versions.lo]!
  }
  const flexible = versionsOf(versions).filter((version) => resolveMessage(request, version).flexible)
  const api: ApiInfo = {
    apiKey,
    name: apiNameOf(request.name),
    group: 'own',
    request: request.name,
    response: response.name,
    brokerVersions: versions,
    latestVersionUnstable: false,
    listeners: [],
    formerNames: [],
    ...kafka,
    // Where some versions are still Kafka's, the API as a whole keeps Kafka's name.
    ...(hasFreeName && draft?.versions.length === versionsOf(versions).length && { name: draft.name, group: 'own' }),
    draft,
    versions,
    flexible:
      flexible.length === 0 ? null : { lo: flexible[0]!, hi: flexible.includes(versions.hi) ? OPEN : flexible.at(-1)! },
    requestHeaderVersion: listHeaders('request', request),
    responseHeaderVersion: listHeaders('response', response),
    files: given.map(({ source }) => source),
  }
  return { api, messages: [request, response], files, hasFreeName }
}

const skimmer = new Skimmer<never>()

function createMessage(
  files: FilesOfApi,
  side: Side,
  api: ApiInfo | undefined,
  versions: Versions,
  draft: DraftNames | undefined,
): MessageSchema {
  const [file, other] = [files[side], files[side === 'request' ? 'response' : 'request']]
  const kafka = api && messageOf(api, side)
  // Masking, rules and findings know a message of Kafka's by its name.
  const name = kafka?.name ?? file!.schema.name
  const sources = SIDES.flatMap((one) => files[one]?.source ?? [])
  const mark = (schema: MessageSchema, by: DecidingFile, version: number, losses = NO_LOSSES): MessageSchema => {
    const ofKafka = kafka && inRange(kafka.validVersions, version) ? resolveMessage(kafka, version) : undefined
    const own: OwnVersion = {
      ...losses,
      file: visibleText(by.source.name),
      files: sources,
      isOfKafka: kafka !== undefined,
      fitsKafka: (bytes, start, end) => ofKafka !== undefined && skimmer.scan(ofKafka, bytes, start, end, end) === end,
    }
    return { ...schema, name, own, draftName: draft?.versions.includes(version) ? draft[side] : undefined }
  }
  const schemas: MessageSchema[] = []
  const known = [...(file?.versions ?? []), ...versionsOf(api?.versions ?? null)]
  const range = { lo: Math.min(...known), hi: Math.max(...known) }
  for (const version of versionsOf(range))
    if (file?.decided.has(version)) schemas[version] = mark(file.schema, file, version, file.decided.get(version))
    else schemas[version] = draft?.versions.includes(version) ? mark(kafka!, other!, version) : kafka!
  // A version that only the other side has gets the nearest layout.
  for (const version of versionsOf(versions).filter((one) => !inRange(range, one))) {
    const nearest = clamp(range, version)
    const { own, ...schema } = schemas[nearest]!
    schemas[version] = mark(
      copyVersion(schema, nearest, version),
      own ? file! : (other ?? file!),
      version,
      file?.decided.get(nearest),
    )
  }
  const [buildProblem] = file?.findBuildProblems(files.request?.schema.name) ?? []
  return {
    ...(file?.schema ?? kafka!),
    name,
    draftName: draft?.[side],
    buildWarning: buildProblem && formatSchemaProblem(buildProblem),
    validVersions: versions,
    source: file?.source.text,
    at: (version) => schemas[version]!,
  }
}

/** The schema in which version `to` is as version `from`. All between them are too. */
function copyVersion(schema: MessageSchema, from: number, to: number): MessageSchema {
  const widen = (range: VersionRange): VersionRange => {
    if (range === null) return null
    if (inRange(range, from)) return { lo: Math.min(range.lo, to), hi: Math.max(range.hi, to) }
    return inRange(range, to) ? null : range
  }
  const widenFields = (fields: readonly FieldSchema[]): FieldSchema[] =>
    fields.map((field) => ({
      ...field,
      versions: widen(field.versions),
      nullableVersions: widen(field.nullableVersions),
      taggedVersions: widen(field.taggedVersions),
      ...(field.flexibleVersions && { flexibleVersions: widen(field.flexibleVersions) }),
      ...(field.fields && { fields: widenFields(field.fields) }),
    }))
  return {
    ...schema,
    validVersions: widen(schema.validVersions),
    flexibleVersions: widen(schema.flexibleVersions),
    fields: widenFields(schema.fields),
    commonStructs: schema.commonStructs.map((struct) => ({ ...struct, fields: widenFields(struct.fields) })),
  }
}

/** `v4`, `v0-2, v5`. */
export function formatVersionList(versions: readonly number[]): string {
  const runs: { lo: number; hi: number }[] = []
  for (const version of versions)
    if (runs.at(-1)?.hi === version - 1) runs.at(-1)!.hi = version
    else runs.push({ lo: version, hi: version })
  return runs.map((run) => `v${formatVersions(run)}`).join(', ')
}
