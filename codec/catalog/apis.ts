/** The index of Kafka's APIs: keys, names, versions and header versions. */
import type { OwnVersion, VersionRange } from '../schema/types.ts'
import { inRange, parseVersions } from '../schema/versions.ts'
import { APIS } from './generated/apis.ts'
import { RELEASE_CHANGES } from './release-data.ts'
import { getOwnCatalog, perCatalog } from './own-catalog.ts'

type Versions = NonNullable<VersionRange>

/** One API: a request and its response under one key. */
export interface ApiInfo {
  readonly apiKey: number
  /** As in Kafka's `ApiKeys`: `OffsetDelete`. */
  readonly name: string
  /** The id of one of `GROUPS`. */
  readonly group: string
  /** The names of the two messages. */
  readonly request: string
  readonly response: string
  /** Every version that ever existed, including those that brokers no longer support. */
  readonly versions: Versions
  readonly flexible: VersionRange
  /** The versions that a current broker supports; null if the API was removed. */
  readonly brokerVersions: VersionRange
  /** Whether the newest version can still change. */
  readonly latestVersionUnstable: boolean
  /** The nodes that accept it: `broker`, `controller`, `zkBroker`. */
  readonly listeners: readonly string[]
  /** Its former names, newest first. */
  readonly formerNames: readonly string[]
  /**
   * The version of the RequestHeader for a request of this version. For an unknown version, that of the nearest known
   * one.
   */
  readonly requestHeaderVersion: (version: number) => number
  /**
   * The version of the ResponseHeader for a response of this version. For an unknown version, that of the nearest known
   * one.
   */
  readonly responseHeaderVersion: (version: number) => number
  /**
   * The user's files that decide some of its versions.
   * @internal
   */
  readonly files?: OwnVersion['files']
  /**
   * Set if those files give one of Kafka's keys another name.
   * @internal
   */
  readonly draft?: DraftNames | undefined
}

export interface DraftNames extends Pick<ApiInfo, 'name' | 'request' | 'response'> {
  readonly versions: readonly number[]
}

/** The names to show for a version. */
export const namesAt = (api: ApiInfo, version = -1): DraftNames | ApiInfo =>
  api.draft?.versions.includes(version) ? api.draft : api

let apis: readonly ApiInfo[] | undefined
let found: Map<number | string, ApiInfo> | undefined

/** All APIs by ascending key. */
export function listApis(): readonly ApiInfo[] {
  apis ??= APIS.split('\n').map(readApi)
  return apis
}

/** The same as `getApi` gives them: with the user's own APIs and versions. */
export const listKnownApis = perCatalog((): readonly ApiInfo[] => [
  ...new Set([...listApis(), ...(getOwnCatalog()?.apis ?? [])].map(({ apiKey }) => getApi(apiKey)!)),
])

let newestReleased: Map<number, number> | undefined

/** By API key. An API that was removed keeps its last version. */
function findNewestReleased(): Map<number, number> {
  const changes = Object.values(RELEASE_CHANGES).flatMap((release) => Object.entries(release))
  return new Map(changes.filter(([, [min, max]]) => max >= min).map(([key, [, max]]) => [Number(key), max]))
}

/**
 * The newest version that can no longer change, because a release has it as stable. The catalog can be ahead of the
 * releases: an API that is in none has the newest version that is not marked unstable, or its only one.
 */
export function stableVersion({
  apiKey,
  versions,
  latestVersionUnstable,
}: Pick<ApiInfo, 'apiKey' | 'versions' | 'latestVersionUnstable'>): number {
  newestReleased ??= findNewestReleased()
  const newest = latestVersionUnstable && versions.hi > versions.lo ? versions.hi - 1 : versions.hi
  return Math.min(newest, newestReleased.get(apiKey) ?? newest)
}

/** The API of a key, or of a name in any case; former names and the names of the two messages work too. */
export function getApi(keyOrName: number | string): ApiInfo | undefined {
  if (!found) {
    found = new Map<number | string, ApiInfo>()
    for (const api of listApis())
      for (const name of [api.apiKey, ...api.formerNames, api.request, api.response, api.name])
        found.set(typeof name === 'string' ? name.toLowerCase() : name, api)
  }
  const key = typeof keyOrName === 'string' ? keyOrName.toLowerCase() : keyOrName
  return getOwnCatalog()?.apisByName.get(key) ?? found.get(key)
}

function readApi(line: string): ApiInfo {
  const cells = line.split('\t')
  const cell = (i: number) => cells[i] ?? ''
  const versions = parseVersions(cell(5))
  const flexible = parseVersions(cell(6))
  const name = cell(1)
  if (versions === null) throw new Error(`${name} has no version`)
  return {
    apiKey: Number(cell(0)),
    name,
    request: cell(2) || `${name}Request`,
    response: cell(3) || `${name}Response`,
    group: cell(4),
    versions,
    flexible,
    requestHeaderVersion: headerVersion(cell(7), versions, flexible, 1),
    responseHeaderVersion: headerVersion(cell(8), versions, flexible, 0),
    brokerVersions: parseVersions(cell(9)),
    listeners: list(cell(10)),
    latestVersionUnstable: cell(11) === '!',
    formerNames: list(cell(12)),
  }
}

const list = (text: string): string[] => (text === '' ? [] : text.split(','))

/**
 * `0:0-2`: header 0 for versions 0 to 2. All others have header version `usual`, or `usual` + 1 if they are flexible.
 */
function headerVersion(
  text: string,
  versions: Versions,
  flexible: VersionRange,
  usual: number,
): (version: number) => number {
  const unusual = list(text).map((entry) => {
    const [header = '', range = ''] = entry.split(':')
    return { header: Number(header), range: parseVersions(range) }
  })
  return (version) => {
    const nearest = Math.min(Math.max(version, versions.lo), versions.hi)
    const found = unusual.find(({ range }) => inRange(range, nearest))
    return found ? found.header : usual + Number(inRange(flexible, nearest))
  }
}
