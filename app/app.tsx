/** The shell around every page: skip link, top bar, the page for the current URL, dialogs, and the live region. */
import { Suspense, useEffect, useLayoutEffect } from 'react'
import { loadDescriptions } from '../codec/index.ts'
import { focusOnArrival } from './ui/focus-on-arrival.ts'
import { lazyPart } from './ui/lazy-part.tsx'
import { MessageArea } from './ui/message-area.tsx'
import { PendingOverlay } from './ui/overlay.ts'
import { useView, viewStore } from './ui/view-store.ts'
import { PAGES } from './page-table.tsx'
import { CapturePage } from './pages/conversation/lazy-parts.ts'
import { currentUrl } from './routing/browser-history.ts'
import { listenForNavigation, readPresent, restoreScrollAfterLoad, useVisit } from './routing/router.ts'
import { listenForShortcuts } from './shell/shortcuts.ts'
import { TopBar } from './shell/top-bar.tsx'
import { preparePasteWorker } from './workers/run-job.ts'
import './shell/app.css'

const SiteDialog = lazyPart(async () => (await import('./shell/site-dialog.tsx')).SiteDialog, 'The dialog', 'message')

const closeDialog = (): void => viewStore.getState().openDialog(null)

/** Safari has no `requestIdleCallback`. */
const PRELOAD_DELAY_MS = 200

/** Loads what a paste needs, once the page has loaded or a text box gets the focus. Returns a cleanup function. */
function preparePaste(): () => void {
  const stop = new AbortController()
  const { signal } = stop
  const load = (): void => {
    if (signal.aborted) return
    stop.abort()
    void PAGES.paste.preload?.()
    loadDescriptions().catch(() => undefined)
    preparePasteWorker()
  }
  const wait = (): void => void setTimeout(load, PRELOAD_DELAY_MS)
  if (document.readyState === 'complete') wait()
  else addEventListener('load', wait, { signal })
  document.addEventListener('focusin', ({ target }) => target instanceof HTMLTextAreaElement && load(), { signal })
  return () => stop.abort()
}

interface AppProps {
  /** Called once the page is interactive. */
  readonly onInteractive?: () => void
}

export function App({ onInteractive }: AppProps) {
  const visit = useVisit()
  const dialog = useView((view) => view.dialog)
  useEffect(() => listenForNavigation(), [])
  useLayoutEffect(() => {
    document.documentElement.removeAttribute('data-other')
    return listenForShortcuts()
  }, [])
  useEffect(() => {
    // A drag probably brings a file, so load the page that will show it.
    const preload = (): void => void Promise.all([PAGES.paste.preload?.(), CapturePage.preload()])
    document.addEventListener('dragenter', preload, { once: true })
  }, [])
  useEffect(() => {
    // Present is a mode of the page's share dialog, except in a story.
    if (readPresent() !== null && visit.route.page !== 'story') viewStore.getState().openDialog('share')
    else if (viewStore.getState().dialog === 'share') closeDialog()
  }, [visit])
  const hasPasteBox = visit.route.page === 'front' || (visit.route.page === 'paste' && currentUrl().search === '')
  useEffect(() => (hasPasteBox ? preparePaste() : undefined), [hasPasteBox])
  const Page = PAGES[visit.route.page]
  const current = visit.route.page === 'api' ? visit.route.api.name : ''
  return (
    <>
      <a
        className="skip-link"
        href="#main"
        onClick={(event) => {
          // Following the link would replace the document that the fragment carries.
          event.preventDefault()
          document.getElementById('main')?.focus()
        }}
      >
        Skip to content
      </a>
      <TopBar hasShare={visit.route.page === 'api' || visit.route.page === 'story'} />
      <MessageArea />
      <Suspense fallback={<main id="main" className="page-empty" />}>
        <Page key={visit.id} visit={visit} />
        <ReportInteractive onInteractive={onInteractive} />
        {visit.id > 0 ? <FocusHeading key={`arrival ${visit.id}`} /> : <RestoreScroll />}
      </Suspense>
      <Suspense fallback={<PendingOverlay onLeave={closeDialog} />}>
        {dialog !== null && dialog !== 'share' && <SiteDialog name={dialog} current={current} onClose={closeDialog} />}
      </Suspense>
    </>
  )
}

/** Reports that the page is interactive. React hydrates the page inside Suspense later than the shell around it. */
function ReportInteractive({ onInteractive }: AppProps) {
  useLayoutEffect(() => onInteractive?.(), [onInteractive])
  return null
}

function RestoreScroll() {
  useEffect(restoreScrollAfterLoad, [])
  return null
}

/** Moves the focus to the heading of the new page when that page is drawn, so that screen readers start there. */
function FocusHeading() {
  useLayoutEffect(() => focusOnArrival(document.querySelector('main h1')), [])
  return null
}
