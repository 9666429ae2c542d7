/** Lists every message in Kafka's schemas. */
import type { VersionRange } from '../schema/types.ts'
import { getApi } from './apis.ts'
import { listSchemaLines } from './message-schemas.ts'
import { readHead } from './read-schema-line.ts'
import { withCatalog } from './own-catalog.ts'

/** An entry of the list of messages. */
export interface MessageInfo {
  readonly name: string
  /** `request`, `response`, `header`, `data`, `metadata`, `coordinator-key`, `coordinator-value`. */
  readonly type: string
  /** The API key of a request or response, or the record type id of a coordinator or metadata record. */
  readonly apiKey?: number
  readonly validVersions: NonNullable<VersionRange>
  readonly flexibleVersions: VersionRange
  /** For a request or response: the header version of each version. */
  readonly headerVersions?: readonly number[]
}

let infos: readonly MessageInfo[] | undefined

/** All messages, by name. */
export function listMessages(): readonly MessageInfo[] {
  infos ??= withCatalog(undefined, () => listSchemaLines().map(infoOf))
  return infos
}

function infoOf(line: string): MessageInfo {
  const { name, type, apiKey, validVersions, flexibleVersions } = readHead(line)
  if (validVersions === null) throw new Error(`${name} has no version`)
  const headers = headerVersionsOf(type, apiKey, validVersions.hi)
  return {
    name,
    type,
    ...(apiKey === undefined ? {} : { apiKey }),
    validVersions,
    flexibleVersions,
    ...(headers ? { headerVersions: headers } : {}),
  }
}

function headerVersionsOf(type: string, apiKey: number | undefined, last: number): number[] | undefined {
  if (apiKey === undefined || (type !== 'request' && type !== 'response')) return undefined
  const api = getApi(apiKey)
  if (!api) return undefined
  return Array.from({ length: last + 1 }, (_, version) =>
    type === 'request' ? api.requestHeaderVersion(version) : api.responseHeaderVersion(version),
  )
}
