/** The entry point: hydrates the prerendered HTML, or renders from scratch if the URL asks for other content. */
import { StrictMode, type ReactNode } from 'react'
import { createRoot, hydrateRoot } from 'react-dom/client'
import { getOwnCatalog } from '../codec/index.ts'
import { startSchemas } from './features/schemas/start-schemas.ts'
import { startBroker } from './features/send/broker-client.ts'
import { providePageDescriptions, type PageDescriptions } from './text/use-descriptions.ts'
import { ErrorBoundary } from './ui/error-boundary.tsx'
import { rememberFields, replayEarlyInput } from './ui/input-buffer.ts'
import { flushWrites } from './ui/flush-writes.ts'
import { LoadFailure } from './ui/load-code.ts'
import { App } from './app.tsx'
import { Embed, PAGES } from './page-table.tsx'
import { holdUrlWhileLeaving } from './routing/browser-history.ts'
import { cacheCliAssets } from './routing/cli-assets.ts'
import { hasManifest, rootUrl } from './routing/root-url.ts'
import { beginVisits, FRONT_HREF } from './routing/router.ts'
import { preparePasteWorker } from './workers/run-job.ts'
import './theme/fonts.css'
import './theme/tokens.css'
import './theme/base.css'

/** The service worker is registered this long after the page has loaded, so that lazy chunks download first. */
const SERVICE_WORKER_DELAY_MS = 4000

// 404.html names this script at several depths. With two slashes in the path, more than one of them exists.
if (!('hasStarted' in document)) start()

function start(): void {
  Object.assign(document, { hasStarted: true })
  // The user has already seen and closed the message about a LoadFailure.
  addEventListener('unhandledrejection', (event) => {
    if (event.reason instanceof LoadFailure) event.preventDefault()
  })

  holdUrlWhileLeaving()
  // The user may close the tab, or not return to it.
  const onLeave = (): void => void flushWrites()
  // A write that begins only when the page is hidden can be lost with it.
  window.addEventListener('beforeunload', onLeave)
  window.addEventListener('pagehide', onLeave)
  document.addEventListener('visibilitychange', onLeave)

  const container = document.getElementById('root')
  if (!container) throw new Error('The page has no element to draw into.')

  // All links are relative to the site's root. 404.html has no <base>, because it does not know its own depth.
  if (!document.querySelector('base')) {
    const base = document.createElement('base')
    base.href = rootUrl.href
    document.head.append(base)
  }

  startBroker()
  const schemas = startSchemas()
  const { route } = beginVisits()
  providePageDescriptions(
    JSON.parse(document.querySelector('template')?.dataset['descriptions'] ?? 'null') as PageDescriptions | null,
  )

  // The service worker caches the site for offline use. The CLI serves its pages without a manifest, because what it shows
  // must never come from an older release.
  if (import.meta.env.PROD && hasManifest())
    addEventListener('load', () => setTimeout(() => void registerServiceWorker(), SERVICE_WORKER_DELAY_MS))
  cacheCliAssets()

  const site = (
    <StrictMode>
      <ErrorBoundary home={FRONT_HREF}>
        {'embed' in document.documentElement.dataset ? (
          <Embed onInteractive={replayEarlyInput} />
        ) : (
          <App onInteractive={replayEarlyInput} />
        )}
      </ErrorBoundary>
    </StrictMode>
  )
  const isPrerendered = container.firstElementChild !== null && !('other' in document.documentElement.dataset)
  // The decoder's HTML names the worker's scripts too, so the worker can start while the page is hydrated.
  if (isPrerendered && route.page === 'paste') preparePasteWorker()
  const render = (): void => createRoot(container).render(site)
  if (!isPrerendered && !schemas) return render()
  // A link can select a field that only its schema gives, and the HTML has Kafka's messages.
  void Promise.allSettled([schemas, isPrerendered && PAGES[route.page].preload?.()]).then(() =>
    isPrerendered && !getOwnCatalog() ? hydrate(container, site) : render(),
  )
}

/** Chrome's translator wraps texts in `font` elements. Others only change the language. */
const isTranslated = (): boolean =>
  document.querySelector('#root font') !== null || document.documentElement.lang !== 'en'

/** Translated HTML cannot match. React then renders it again, which is no error. */
function hydrate(container: Element, site: ReactNode): void {
  const wasTranslated = isTranslated()
  const restoreFields = rememberFields(container)
  hydrateRoot(container, site, {
    onRecoverableError(error) {
      if (!wasTranslated && !isTranslated()) reportError(error)
      restoreFields()
    },
  })
}

async function registerServiceWorker(): Promise<void> {
  try {
    await navigator.serviceWorker.register('offline.js')
  } catch {
    // Private windows, sandboxed frames and plain HTTP have none. The site then needs the network.
  }
}
