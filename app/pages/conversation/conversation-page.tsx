/**
 * Chooses the page for the URL: the capture page for captures and live traffic, and the paste page for anything else.
 * Files that were given to `wirescope serve` are fetched first, and opened as dropped files are.
 */
import { useEffect, useState } from 'react'
import { currentUrl } from '../../routing/browser-history.ts'
import { storedDocuments } from '../../features/recent/site-storage.ts'
import { readArrival } from '../../features/recent/open-documents.ts'
import { startPaste } from '../../features/paste/active-paste.ts'
import { Paste } from '../../features/paste/paste.ts'
import { acceptInput } from '../../features/paste/accept-input.ts'
import type { Visit } from '../../routing/router.ts'
import { keepFileWarnings } from '../../features/conversation/file-warnings.ts'
import { rememberFiles } from '../../features/conversation/stored-files.ts'
import { CapturePage, CheckPage, namesCapture } from './lazy-parts.ts'
import { PastePage } from './paste/paste-page.tsx'
import { fetchFiles } from './served-files.ts'
import '../../features/paste/paste-box.css'
import '../../viewer/diagnosis/diagnosis-panel.css'
import './conversation-page.css'

/** The page that shows the served files, capture or paste, and the visit to pass to that page. */
interface ServedView {
  readonly kind: 'capture' | 'paste'
  readonly visit: Visit
}

const NO_FILE = 'The file is empty or too large for the page. Try wirescope frames.'

/** The kind of page that each document was opened in, so that Back and Forward do not fetch the files again. */
const opened = new Map<string, ServedView['kind']>()

/** Fetches and opens the files of a visit. Rejects with a message for the user. */
async function openServedFiles(visit: Visit, signal: AbortSignal): Promise<ServedView> {
  const { document } = visit
  const known = opened.get(document)
  if (known) return { kind: known, visit }
  const paste = new Paste()
  await acceptInput(
    await fetchFiles(signal),
    (input) => startPaste(input, paste),
    (files) => {
      keepFileWarnings(files)
      rememberFiles(document, files)
      opened.set(document, 'capture')
    },
  )
  if (opened.has(document)) return { kind: 'capture', visit }
  if (paste.state.status === 'empty') throw new Error(NO_FILE)
  await paste.settled()
  // A reload restores the stored document with its edits. Without edits, the whole file is better than its record.
  const { unsaved, record, document: shown } = readArrival(visit)
  const isReturn = visit.isReturn && (await storedDocuments.find(unsaved, record, shown))?.kind === 'edited'
  signal.throwIfAborted()
  opened.set(document, 'paste')
  return { kind: 'paste', visit: { ...visit, isReturn, handover: isReturn ? {} : { paste } } }
}

export default function ConversationPage(props: { readonly visit: Visit }) {
  const [isCapture] = useState(namesCapture)
  const [isServed] = useState(() => /[?&]serve\b/.test(currentUrl().search))
  const [isCheck] = useState(() => /[?&]serve=check\b/.test(currentUrl().search))
  if (isCheck) return <CheckPage />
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
