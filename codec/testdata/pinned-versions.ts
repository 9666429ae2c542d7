/** Tests assert the bytes and rows of one release's versions, so that a newer Kafka breaks none of them. For tests only. */
import { type ApiInfo, getApi, stableVersion } from '../catalog/apis.ts'
import { findRelease } from '../compare/releases/releases.ts'

const PINNED_RELEASE = findRelease('4.4.0')!

/** The API's newest version in the pinned release. An API that it lacks has its default version. */
export const pinnedVersion = (api: ApiInfo): number =>
  PINNED_RELEASE.apis.find(({ apiKey }) => apiKey === api.apiKey)?.maxVersion ?? stableVersion(api)

/** Adds the pinned version to the URL of an API's page that would open on a newer one. Other URLs stay as they are. */
export function pinVersion(url: string, versionOf = pinnedVersion): string {
  const [, name = '', query = '', fragment = ''] = /^api\/(\w+)\/\??([^#]*)(.*)$/.exec(url) ?? []
  const api = getApi(name)
  if (!api || new URLSearchParams(query).has('v') || versionOf(api) === stableVersion(api)) return url
  return `api/${name}/?v=${versionOf(api)}${query && `&${query}`}${fragment}`
}