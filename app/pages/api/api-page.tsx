/** The page of one API: a low heading, the frame pane that fills the window, and the inspector at the foot. */
import { type ReactNode, Suspense, useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { setAttempt } from '../../document/broker-store.ts'
import { usePageCommands } from '../../routing/page-commands.ts'
import { Sidebar } from '../../features/apis/sidebar.tsx'
import type { Visit } from '../../routing/router.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { announce } from '../../ui/messages.ts'
import { Notice } from '../../ui/notice.tsx'
import { PendingOverlay } from '../../ui/overlay.ts'
import { useView, viewStore } from '../../ui/view-store.ts'
import { InspectorSlot } from '../../viewer/inspector/inspector-slot.tsx'
import { findNotice, listSteppedFrames } from './notice.ts'
import { ExchangeProvider, useDerived, useExchange, useExchangeState, useVersion } from './exchange.ts'
import { followForCompare } from './compare-handover.ts'
import { StorageNotice } from '../../features/recent/storage-notice.tsx'
import { followVersion } from './follow-version.ts'
import { beginExchange, openExchanges, syncUrl } from './sync-url.ts'
import { ExchangePane, useSides } from './pane.tsx'
import { TitleBlock } from './title-block.tsx'
import { pageTitle } from '../../text/page-title.ts'
import { defaultVersion } from '../../routing/route-of.ts'
import './api-page.css'

/** A notice about something that the page could not do, such as opening a truncated link. */
function PageNotice() {
  const exchange = useExchange()
  const documents = useMemo(() => [exchange.request, exchange.response], [exchange])
  const dismiss = (): void =>
    exchange.store.setState({
      dismissed: listSteppedFrames(exchange).map(({ step }) => step?.to),
      linkNotice: undefined,
    })
  return (
    <>
      <StorageNotice
        page={openExchanges.pageOf(exchange)}
        documents={documents}
        remedy="To keep your edits, choose Share."
      />
      <Notice text={useDerived(findNotice)} onDismiss={dismiss} />
    </>
  )
}

const ShareDialog = lazyPart(async () => (await import('./share-page.tsx')).SharePage, 'The link', 'message')

const closeDialog = (): void => viewStore.getState().openDialog(null)

/** The page is mounted anew for each visit. */
export function ApiPage({ visit }: { readonly visit: Visit }) {
  const [exchange] = useState(() => beginExchange(visit))
  const { api } = exchange
  // Apply the URL before the first paint, so that a link never shows other bytes first.
  useLayoutEffect(() => syncUrl(exchange, visit), [exchange, visit])
  useLayoutEffect(() => followVersion(exchange), [exchange])
  useEffect(() => followForCompare(exchange), [exchange])
  useEffect(() => {
    const { attempt } = visit.handover
    if (attempt) setAttempt(exchange.request, attempt)
  }, [exchange, visit])
  usePageCommands(
    useMemo(
      () => ({
        undo: (redo) => (redo ? exchange.history.redo() : exchange.history.undo()),
        stepVersion: (by) => exchange.stepVersion(by),
      }),
      [exchange],
    ),
  )
  const isSharing = useView((view) => view.dialog === 'share')
  const heading = (
    <>
      <TitleBlock api={api} />
    </>
  )
  return (
    <ExchangeProvider value={exchange}>
      <VersionTitle />
      <div className="shell is-fixed">
        <Sidebar current={api.name} />
        <Editor heading={heading} />
      </div>
      <Suspense fallback={<PendingOverlay onLeave={closeDialog} />}>
        {isSharing && <ShareDialog onClose={closeDialog} />}
      </Suspense>
    </ExchangeProvider>
  )
}

/** The pane and the inspector, which share the verdicts. */
function Editor({ heading }: { readonly heading: ReactNode }) {
  const { view } = useExchange()
  const frames = useSides()
  const isResponse = useExchangeState(({ shownSide }) => shownSide === 'response')
  const inspected = useMemo(
    () => (isResponse ? frames.toReversed() : frames).map(({ shown }) => shown),
    [frames, isResponse],
  )
  return (
    <div className="column">
      <main id="main" className="api-editor" tabIndex={-1} data-page="api">
        {heading}
        <ExchangePane frames={frames} />
        <PageNotice />
      </main>
      <InspectorSlot shown={inspected} view={view} />
    </div>
  )
}

/** Puts the version into the window's title, and announces it to screen readers when it changes. */
function VersionTitle() {
  const { api } = useExchange()
  const version = useVersion()
  useEffect(() => {
    document.title = pageTitle({
      page: 'api',
      name: api.name,
      version: version === defaultVersion(api) ? undefined : version,
    })
    announce(`Version ${version}`)
  }, [api, version])
  return null
}
