/** Which Kafka release supports which versions of each API. */
import { getApi } from '../../catalog/apis.ts'
import { RELEASE_CHANGES, type VersionBounds } from '../../catalog/release-data.ts'

export interface ApiRange {
  readonly apiKey: number
  /** Today's name: some APIs were renamed. */
  readonly apiName: string
  readonly minVersion: number
  readonly maxVersion: number
}

/** docs/json-output.md describes these. Programs depend on the names. */
export interface Release {
  readonly release: string
  readonly apis: readonly ApiRange[]
  /** Versions that need unstable.api.versions.enable, and whose format may still have changed. */
  readonly unstable: readonly ApiRange[]
}

let releases: readonly Release[] | undefined

/** Oldest first. A release that changes nothing has the same `apis` object as the one before. */
export function listReleases(): readonly Release[] {
  const bounds: Record<number, VersionBounds> = {}
  const listRanges = (pick: (bounds: VersionBounds) => readonly [number, number]): ApiRange[] =>
    Object.entries(bounds).flatMap(([key, own]) => {
      const [apiKey, [minVersion, maxVersion]] = [Number(key), pick(own)]
      return minVersion > maxVersion ? [] : [{ apiKey, apiName: getApi(apiKey)?.name ?? key, minVersion, maxVersion }]
    })
  let ranges: Omit<Release, 'release'>
  return (releases ??= Object.entries(RELEASE_CHANGES).map(([release, changes]) => {
    Object.assign(bounds, changes)
    if (Object.keys(changes).length > 0)
      ranges = {
        apis: listRanges(([min, max]) => [min, max]),
        unstable: listRanges(([min, max, unstable = -1]) => [Math.max(min, max + 1), unstable]),
      }
    return { release, ...ranges }
  }))
}

/** `4.0` means its last patch. A leading `v` is ignored. */
export const findRelease = (name: string): Release | undefined =>
  listReleases().findLast(({ release }) => `${release}.`.startsWith(`${name.replace(/^v/, '')}.`))

/** `0-9`, `3`, `none`. */
export const formatRange = (range: Pick<ApiRange, 'minVersion' | 'maxVersion'> | undefined): string =>
  !range
    ? 'none'
    : range.minVersion === range.maxVersion
      ? String(range.minVersion)
      : `${range.minVersion}-${range.maxVersion}`

export const hasVersion = (ranges: readonly ApiRange[], key: number, version: number): boolean =>
  ranges.some(({ apiKey, minVersion, maxVersion }) => apiKey === key && minVersion <= version && version <= maxVersion)

/** `since 0.11.0.0, removed in 4.0.0, back in 4.0.1`. */
export function describeLifetime(apiKey: number, version: number): string {
  const events: string[] = []
  for (const [i, { release, apis }] of listReleases().entries()) {
    const wasSupported = events.length % 2 === 1
    if (hasVersion(apis, apiKey, version) === wasSupported) continue
    if (i === 0) events.push(`${release.replace(/\.0$/, '')} or earlier`)
    else events.push(`${wasSupported ? 'removed in' : events.length === 0 ? 'since' : 'back in'} ${release}`)
  }
  const preview = listReleases().find(({ unstable }) => hasVersion(unstable, apiKey, version))
  return events.join(', ') || (preview ? `unstable only, from ${preview.release}` : 'in no release')
}
