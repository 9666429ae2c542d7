import { expect, it } from 'vitest'
import { getApi, listApis, loadDescriptions } from '../../../codec/index.ts'
import { KIPS } from '../../features/search/kips.ts'
import { listVersionsOfKip, versionNote } from './version-notes.ts'

const VERSIONS = listApis().flatMap((api) =>
  Array.from({ length: api.versions.hi - api.versions.lo }, (_, i) => ({ api, version: api.versions.lo + i + 1 })),
)

it('says what every version after the first changes', () => {
  const without = VERSIONS.filter(({ api, version }) => !/^[A-Z].+\.$/.test(versionNote(api, version)))
  expect(without.map(({ api, version }) => `${api.name} v${version}`)).toEqual([])
})

it.each([
  ['Produce', 7, /zstd \(KIP-110\)/],
  ['Produce', 12, /adds the partition to the transaction.*KIP-890/],
  ['JoinGroup', 4, /MEMBER_ID_REQUIRED.*KIP-394/],
  ['ListOffsets', 7, /-3.*KIP-734/],
  ['Fetch', 12, /KIP-595.*KIP-482/],
  ['Vote', 0, /^$/],
])('explains %s v%i', (api, version, pattern) => {
  expect(versionNote(getApi(api)!, version)).toMatch(pattern)
})

it('cites only KIPs that the list of KIPs has', async () => {
  const words = await loadDescriptions()
  const listed = new Set([...KIPS.map(({ kip }) => kip), ...listApis().map(({ name }) => words.api(name).kip)])
  const cited = VERSIONS.flatMap(({ api, version }) => versionNote(api, version).match(/(?<=KIP-)\d+/g) ?? [])
  const unlisted = [...new Set(cited)].filter((kip) => !listed.has(Number(kip)))
  expect(unlisted, 'KIPs without a row in app/features/search/kips.ts').toEqual([])
})

it('cites each KIP of the list at the version of its example', () => {
  const uncited = KIPS.filter(
    ({ kip, api, version }) => version > 0 && !listVersionsOfKip(kip, getApi(api)!).includes(version),
  )
  expect(uncited.map(({ kip }) => kip)).toEqual([])
})
