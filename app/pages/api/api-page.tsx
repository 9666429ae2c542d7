/** The page of one API: a low head, request and response in panes that fill the window, and the readout at the foot. */
import { SIDES } from '../../../codec/index.ts'
import { Suspense, useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { setAttempt } from '../../document/broker-store.ts'
import { selectionStore } from '../../document/selection.ts'
import { usePageCommands } from '../../shell/page-commands.ts'
import { Rail } from '../../shell/apis/rail.tsx'
import type { Visit } from '../../shell/router.ts'
import { BrokerBar } from '../../shell/send/broker-bar.tsx'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { announce } from '../../ui/messages.ts'
import { Awaited } from '../../ui/overlay.ts'
import { useView, viewStore } from '../../ui/view-store.ts'
import { ReadoutSlot } from '../../viewer/readout-slot.tsx'
import { ExchangeProvider, useExchange, useVersion } from './exchange.ts'
import { Facts } from './facts.tsx'
import { followVersion } from './follow-version.ts'
import { Notice } from './notice.tsx'
import { beginExchange, followAddress } from './follow-address.ts'
import { sendExchange, shownSide } from './pane.tsx'
import { Panes } from './panes.tsx'
import { TitleBlock } from './title-block.tsx'
import './api-page.css'

const ShareDialog = lazyPart(async () => (await import('./share-page.tsx')).SharePage, 'The link', 'away')

const closeDialog = (): void => viewStore.getState().openDialog(null)

/** Opens what the address says and shows it. Each visit has its own instance. */
export function ApiPage({ visit }: { readonly visit: Visit }) {
  const [exchange] = useState(() => beginExchange(visit))
  const { api } = exchange
  // Before the first paint, so that a link never shows other bytes first.
  useLayoutEffect(() => followAddress(exchange, visit), [exchange, visit])
  useLayoutEffect(() => followVersion(exchange), [exchange])
  useLayoutEffect(
    () =>
      selectionStore.subscribe(({ selected }, before) => {
        const shownSide = SIDES.find((side) => exchange[side].id === selected?.document)
        if (shownSide && selected !== before.selected) exchange.store.setState({ shownSide })
      }),
    [exchange],
  )
  useEffect(() => {
    const { attempt } = visit.handover
    if (attempt) setAttempt(exchange.request, attempt)
  }, [exchange, visit])
  usePageCommands(
    useMemo(
      () => ({
        undo: (redo) => (redo ? exchange.history.redo() : exchange.history.undo()),
        stepVersion: (by) => exchange.stepVersion(by),
        showOneSide: (alone) => exchange.store.setState(({ isAlone }) => ({ isAlone: alone ?? !isAlone })),
      }),
      [exchange],
    ),
  )
  const isSharing = useView((view) => view.dialog === 'share')
  const shown = useMemo(() => SIDES.map((side) => shownSide(exchange, side)), [exchange])
  return (
    <ExchangeProvider value={exchange}>
      <VersionTitle />
      <div className="shell is-fixed">
        <Rail current={api.name} />
        <div className="column">
          <main id="main" className="workbench" tabIndex={-1} data-page="api">
            <TitleBlock api={api} />
            <Facts api={api} />
            <BrokerBar request={exchange.request} onSend={() => void sendExchange(exchange)} />
            <Panes api={api} />
            <Notice />
          </main>
          <ReadoutSlot shown={shown} />
        </div>
      </div>
      <Suspense fallback={<Awaited onLeave={closeDialog} />}>
        {isSharing && <ShareDialog onClose={closeDialog} />}
      </Suspense>
    </ExchangeProvider>
  )
}

/** Names the version in the window's title, and says it when it changes. */
function VersionTitle() {
  const { api } = useExchange()
  const version = useVersion()
  useEffect(() => {
    document.title = `${api.name} v${version} · Wirescope`
    announce(`Version ${version}`)
  }, [api, version])
  return null
}
