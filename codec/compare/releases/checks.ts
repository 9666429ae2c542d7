/** Traffic against the releases: which one a broker resembles, and which clients one would refuse. */
import { formatQuantity } from '../../bytes/quantities.ts'
import { getApi } from '../../catalog/apis.ts'
import { API, apiName, vendorOfKey } from '../../catalog/api-keys.ts'
import type { ClientProfile } from '../../analysis/summary/client-profiles.ts'
import { UNPRINTED_CORRELATION_ID } from '../../frame/header.ts'
import { partOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { formatRange, hasVersion, listReleases, type ApiRange, type Release } from './releases.ts'

type Announced = Omit<ApiRange, 'apiName'>

export interface ReleaseGuess {
  /** `Looks like Kafka 3.9`. */
  readonly title: string
  /** The release that `differences` refer to. */
  readonly release: string
  readonly differences: readonly string[]
}

/** A response that lists fewer APIs is an error response or an excerpt, so no release is guessed from it. */
const MIN_ANNOUNCED = 10
/** A listener omits APIs for many reasons, so that says less than another range. */
const MISSING_API_WEIGHT = 0.2

/** For an ApiVersions response. A broker announces less than its jar has, depending on listener and config. */
export function guessRelease(layout: Layout): ReleaseGuess | undefined {
  if (layout.subject.kind !== 'frame' || layout.subject.schema?.name !== 'ApiVersionsResponse') return undefined
  const { apiKeys = [] } = (partOf(layout, 'body') ?? {}) as { readonly apiKeys?: readonly Announced[] }
  const announced = [...new Map(apiKeys.map((api) => [api.apiKey, api])).values()]
  if (announced.length < MIN_ANNOUNCED) return undefined
  // A list that a tool printed is often cut, so it says nothing of the APIs that it lacks.
  const idRow = layout.row('header.correlationId')
  const isExcerpt = idRow >= 0 && layout.value(idRow) === UNPRINTED_CORRELATION_ID
  // A vendor's own APIs say nothing of the release that it builds on.
  const ofKafka = announced.filter(({ apiKey }) => vendorOfKey(apiKey) === undefined)
  const scored = listReleases().map((release) => compareWithRelease(ofKafka, release, isExcerpt))
  const minDistance = Math.min(...scored.map(({ distance }) => distance))
  const best = scored.filter(({ distance }) => distance === minDistance)
  const minors = [...new Set(best.map(({ release }) => release.replace(/\.\d+$/, '')))].join(' or ')
  const { release, differences } = best.at(-1)!
  const title =
    minDistance > announced.length / 3
      ? `Unlike any Kafka release; the closest is ${minors}`
      : `Looks like Kafka ${minors}`
  return { title, release, differences: [...differences, ...describeVendorKeys(announced)] }
}

function describeVendorKeys(announced: readonly Announced[]): string[] {
  const vendors = announced.flatMap(({ apiKey }) => vendorOfKey(apiKey) ?? [])
  return [...new Set(vendors)].map((vendor) => {
    const count = vendors.filter((one) => one === vendor).length
    return `${formatQuantity(count, 'API')} outside Apache Kafka, probably ${vendor}`
  })
}

function compareWithRelease(
  announced: readonly Announced[],
  { release, apis }: Release,
  isExcerpt: boolean,
): Omit<ReleaseGuess, 'title'> & { distance: number } {
  // Kafka 4 still announces Produce from v0, for older librdkafka releases (KAFKA-18659).
  const remaining = new Map(
    apis.map((api) => [api.apiKey, api.apiKey === API.Produce ? { ...api, minVersion: 0 } : api]),
  )
  const differences = announced.flatMap((api) => {
    const [own, expected] = [formatRange(api), formatRange(remaining.get(api.apiKey))]
    remaining.delete(api.apiKey)
    return own === expected ? [] : [`${apiName(api.apiKey)}: ${own} announced, ${expected} in ${release}`]
  })
  const missing = [...remaining.values()].filter(
    ({ apiKey }) => !isExcerpt && getApi(apiKey)?.listeners.includes('broker'),
  )
  const distance = differences.length + MISSING_API_WEIGHT * missing.length
  if (missing.length > 0) differences.push(`Not announced: ${missing.map((api) => api.apiName).join(', ')}`)
  return { release, differences, distance }
}

export interface Refusal {
  readonly apiKey: number
  readonly apiName: string
  readonly version: number
  readonly requests: number
  /** Null if the release lacks the API. */
  readonly minVersion: number | null
  readonly maxVersion: number | null
}

export interface RefusedClient extends Pick<ClientProfile, 'id' | 'software'> {
  readonly refused: readonly Refusal[]
}

export const NEGOTIATION_NOTE =
  'A capture shows only the versions that clients chose. A client that negotiates with ApiVersions may choose another version.'

/** The clients that use versions which a release does not support. */
export function findRefusals(clients: readonly ClientProfile[], { apis }: Release): RefusedClient[] {
  return clients.flatMap(({ id, software, requests }) => {
    const refused = requests
      // A broker responds to any version of ApiVersions, and the client falls back (KIP-511).
      .filter(({ apiKey, version }) => apiKey !== API.ApiVersions && !hasVersion(apis, apiKey, version))
      .map(({ apiKey, version, count }) => {
        const { minVersion = null, maxVersion = null } = apis.find((api) => api.apiKey === apiKey) ?? {}
        return { apiKey, apiName: apiName(apiKey, version), version, requests: count, minVersion, maxVersion }
      })
    return refused.length === 0 ? [] : [{ id, software, refused }]
  })
}

/** `JoinGroup v1 (supported: 2-9)`. */
export const formatRefusal = ({ apiName: name, version, minVersion, maxVersion }: Refusal): string =>
  `${name} v${version} (supported: ${minVersion === null || maxVersion === null ? 'none' : formatRange({ minVersion, maxVersion })})`
