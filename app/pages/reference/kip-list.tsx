/** The KIPs that added an API or changed a message, each with all the versions that it brought. */
import { Fragment } from 'react'
import { listApis } from '../../../codec/index.ts'
import { exampleHref } from '../../features/search/concepts.ts'
import { type Kip, KIPS } from '../../features/search/kips.ts'
import type { SearchIndex } from '../../features/search/search-index.ts'
import { apiExampleHref } from '../../routing/router.ts'
import { linkKips } from '../../text/kip-links.tsx'
import { apiReferenceHref } from '../../text/reference/articles.ts'
import { listVersionsOfKip } from '../../text/reference/version-notes.ts'
import { Table } from './entry.tsx'

/** All versions that cite the KIP, except that of its example. */
const listOtherVersions = ({ kip, api: exampleApi, version: exampleVersion }: Kip) =>
  listApis().flatMap((api) =>
    listVersionsOfKip(kip, api)
      .filter((version) => api.name !== exampleApi || version !== exampleVersion)
      .map((version) => ({ label: `${api.name} v${version}`, href: apiReferenceHref(api.name, `v${version}`) })),
  )

export function KipList({ descriptions }: SearchIndex) {
  const added = listApis().flatMap(({ name }) => {
    const { kip, summary = '' } = descriptions.api(name)
    return kip === undefined
      ? []
      : [{ kip, name, href: apiExampleHref(name), about: `New API. ${summary}`, others: [] }]
  })
  const changed = KIPS.map((kip) => ({
    ...kip,
    name: `${kip.api} v${kip.version}`,
    href: exampleHref(kip),
    others: listOtherVersions(kip),
  }))
  const rows = [...added, ...changed]
    .sort((a, b) => a.kip - b.kip)
    .map(({ kip, name, href, about, others }) => [
      linkKips(`KIP-${kip}`),
      <a key="api" translate="no" href={href}>
        {name}
      </a>,
      <Fragment key="about">
        {about}
        {others.length > 0 && (
          <span className="reference-links">
            Also:
            {others.map((other) => (
              <a key={other.label} href={other.href}>
                {other.label}
              </a>
            ))}
          </span>
        )}
      </Fragment>,
    ])
  return (
    <div className="reference-kips">
      <Table columns={['KIP', 'API', 'Change']} rows={rows} />
    </div>
  )
}
