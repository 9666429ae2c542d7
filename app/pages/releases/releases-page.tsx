/** The matrix of APIs against Kafka releases. */
import { useEffect } from 'react'
import { formatRange, listApis, listReleases, type Release } from '../../../codec/index.ts'
import { apiExampleHref } from '../../routing/router.ts'
import { pageTitle } from '../../text/page-title.ts'
import './releases-page.css'

const rangeOf = (ranges: Release['apis'] | undefined, key: number): string => {
  const range = ranges?.find(({ apiKey }) => apiKey === key)
  return range ? formatRange(range) : ''
}

export function ReleasesPage() {
  useEffect(() => {
    document.title = pageTitle({ page: 'releases' })
  }, [])
  const releases = listReleases()
    .filter(({ release, apis }, i, all) => release.endsWith('.0') || apis !== all[i - 1]?.apis)
    .reverse()
  return (
    <main id="main" className="releases" tabIndex={-1}>
      <h1 tabIndex={-1}>API versions by Kafka release</h1>
      <p>
        The versions that each release supports were read from its kafka-clients jar. A <b>bold</b> range differs from
        the release before, and versions in parentheses are unstable. A patch release has a column only if it changed
        something. To see which clients an upgrade would break, open a capture and choose Upgrade.
      </p>
      <div className="releases-matrix" role="group" aria-label="APIs against releases" tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">API</th>
              {releases.map(({ release }) => (
                <th key={release} scope="col">
                  {release}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {listApis().map(({ apiKey, name }) => (
              <tr key={apiKey}>
                <th scope="row">
                  <span>{apiKey}</span>{' '}
                  <a translate="no" href={apiExampleHref(name)}>
                    {name}
                  </a>
                </th>
                {releases.map(({ release, apis, unstable }, i) => {
                  const [stable, preview] = [rangeOf(apis, apiKey), rangeOf(unstable, apiKey)]
                  const isChanged = stable !== rangeOf(releases[i + 1]?.apis ?? apis, apiKey)
                  return (
                    <td key={release}>
                      {isChanged ? <b>{stable || 'removed'}</b> : stable}
                      {preview && ` (${preview})`}
                    </td>
                  )
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </main>
  )
}
