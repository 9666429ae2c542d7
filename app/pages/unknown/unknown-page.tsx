/** The page for a URL that matches nothing. It suggests similar API names. */
import { useEffect } from 'react'
import { listApis, visibleText } from '../../../codec/index.ts'
import { searchApis } from '../../features/search/search-apis.ts'
import { apiExampleHref, FRONT_HREF, type Visit } from '../../routing/router.ts'
import { pageTitle } from '../../text/page-title.ts'
import './unknown-page.css'

export function UnknownPage({ visit: { route } }: { readonly visit: Visit }) {
  const wanted = route.page === 'unknown' ? route.wanted : ''
  useEffect(() => {
    document.title = pageTitle({ page: 'unknown' })
  }, [])
  const isPath = wanted.includes('/')
  const near = nearest(wanted)
  return (
    <main id="main" className="unknown" tabIndex={-1}>
      <h1
        tabIndex={-1}
      >{`${isPath ? 'This site has no page' : 'Kafka has no API'} called “${visibleText(wanted)}”`}</h1>
      <p>
        The names of APIs are written as in Kafka’s own schemas, such as OffsetDelete. Press <kbd translate="no">/</kbd>{' '}
        or use the field above to search by name, by initials or by API key.
      </p>
      {near.length > 0 && (
        <>
          <h2>Did you mean</h2>
          <ul>
            {near.map((api) => (
              <li key={api.apiKey}>
                <a translate="no" href={apiExampleHref(api.name)}>
                  {api.name}
                </a>
              </li>
            ))}
          </ul>
        </>
      )}
      <p>
        <a href={FRONT_HREF}>All APIs</a>
      </p>
    </main>
  )
}

/** Up to five APIs that the user may have meant: the matches for the name, or for its longest prefix that has any. */
function nearest(wanted: string) {
  const name = wanted.replace(/^api\//, '').replace(/(Request|Response)?\/?$/, '')
  for (let length = Math.min(name.length, 40); length >= 3; length--) {
    const found = searchApis(name.slice(0, length), listApis())
    if (found.length > 0) return found.slice(0, 5).map(({ api }) => api)
  }
  return []
}
