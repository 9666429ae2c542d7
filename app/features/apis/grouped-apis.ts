/** The APIs grouped by purpose, in the catalog's order of groups, and by API key inside a group. */
import { getApi, GROUPS, listApis, type ApiInfo, getOwnCatalog, perCatalog } from '../../../codec/index.ts'

export interface ListedApiGroup {
  readonly id: string
  readonly title: string
  readonly apis: readonly ApiInfo[]
}

/**
 * The APIs that every client sends first. They get a group of their own only here, because `group` in the catalog is
 * published.
 */
const CONNECTING = ['ApiVersions', 'Metadata', 'SaslHandshake', 'SaslAuthenticate']

/** All groups that hold an API. */
export const groupedApis = perCatalog((): readonly ListedApiGroup[] =>
  [
    { id: 'own', title: 'Your schemas', apis: getOwnCatalog()?.apis.filter(({ group }) => group === 'own') ?? [] },
    { id: 'connecting', title: 'Connecting', apis: CONNECTING.map((name) => getApi(name)!) },
    ...GROUPS.map(({ id, title }) => ({
      id,
      title,
      apis: listApis()
        .filter((api) => api.group === id && !CONNECTING.includes(api.name))
        .sort((a, b) => a.apiKey - b.apiKey),
    })),
  ].filter(({ apis }) => apis.length > 0),
)
