/**
 * Chooses the page for the URL: the capture page for captures and live traffic, and the paste page for anything else.
 */
import { useEffect, useState } from 'react'
import { CapturePage } from './capture/capture-page.tsx'
import { currentUrl } from '../../routing/browser-history.ts'
import { openServedFiles, type ServedView } from '../../features/conversation/served-files.ts'
import type { Visit } from '../../routing/router.ts'
import { PastePage } from './paste/paste-page.tsx'
import '../../features/paste/paste-box.css'
import '../../viewer/diagnosis/diagnosis-panel.css'
import './conversation-page.css'

export default function ConversationPage(props: { readonly visit: Visit }) {
  const [isCapture] = useState(() => /[?&](capture|live)\b/.test(currentUrl().search))
  const [isServed] = useState(() => /[?&]serve\b/.test(currentUrl().search))
  if (isServed) return <ServedPage {...props} />
  return isCapture ? <CapturePage {...props} /> : <PastePage {...props} />
}

/** The files of `wirescope serve`. The URL stays `?serve`, so a reload fetches them again. */
function ServedPage({ visit }: { readonly visit: Visit }) {
  const [view, setView] = useState<ServedView>()
  const [error, setError] = useState<Error>()
  useEffect(() => {
    const stop = new AbortController()
    openServedFiles(visit, stop.signal).then(setView, (reason: unknown) => {
      if (!stop.signal.aborted) setError(reason as Error)
    })
    return () => stop.abort()
  }, [visit])
  if (view) return view.kind === 'capture' ? <CapturePage visit={view.visit} /> : <PastePage visit={view.visit} />
  return (
    <main id="main" className="paste-page is-empty" tabIndex={-1} data-page="serve">
      <h1 tabIndex={-1}>{error ? 'The files cannot be opened' : 'Opening files…'}</h1>
      {error && (
        <p className="paste-lead" role="alert">
          {error.message}
        </p>
      )}
    </main>
  )
}
