/** The request and the response of an API in the frame pane, and what only this page does with them. */
import { Suspense, useCallback, useMemo, useState } from 'react'
import { namesAt, sameBytes, SIDES, type Side } from '../../../codec/index.ts'
import { brokerStore } from '../../document/broker-store.ts'
import { selectionStore } from '../../document/selection.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { NO_FORMATS, sourceOfResponse } from '../../document/source.ts'
import { isWholeFrame, openExchange } from '../../features/share/open-exchange.ts'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { useIsBoth } from '../../features/pane/pane-view.ts'
import { sendRequest } from '../../features/send/broker-client.ts'
import { ResponseOrigin } from '../../features/send/response-origin.tsx'
import {
  useVerdicts,
  type JudgedFrame,
  type PaneFrame,
  type ResponseCheck,
} from '../../viewer/diagnosis/use-verdicts.ts'
import type { NextStep } from '../../viewer/diagnosis/verdict.ts'
import { FramePane } from '../../features/pane/frame-pane.tsx'
import { useExchange, useExchangeState, useVersion, type EditorExchange } from './exchange.ts'
import type { MenuItem } from '../../ui/menu-content.tsx'
import { createPresentItem } from '../../features/pane/pane-tools.tsx'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { loadCode } from '../../ui/load-code.ts'
import { useValueItems, ValuesMenu } from './values-menu.tsx'

const SchemaPanel = lazyPart(async () => (await import('./schema/schema-panel.tsx')).SchemaPanel, 'The schema')

function usePageItems(isPhone: boolean): readonly MenuItem[] {
  const isResponse = useExchangeState(({ shownSide }) => shownSide === 'response')
  return [...useValueItems(isPhone), createPresentItem(Number(isResponse))]
}

/** The name of a side, as headings and tabs write it. */
const SIDE_LABELS: Readonly<Record<Side, string>> = { request: 'Request', response: 'Response' }

const SPLIT = { name: 'request', label: 'Request width' }

/** One side of the exchange, in the form that the viewer's components take. */
export const shownSide = (exchange: EditorExchange, side: Side): ShownBytes => ({
  document: exchange[side],
  title: SIDE_LABELS[side],
})

/** Sends the request, and puts the broker's response in place of the shown one, as a step that can be undone. */
async function sendExchange(exchange: EditorExchange): Promise<void> {
  const version = exchange.version()
  const { bytes } = exchange.request.store.getState()
  const { response } = (await sendRequest(exchange.request)) ?? {}
  // If the version has changed meanwhile, the response no longer fits the page. It is still in the conversation.
  if (!response || exchange.version() !== version) return
  exchange.response.replace(sourceOfResponse(bytes, response))
  exchange.view.resetTree()
  // Outside Both the request is hidden next, and must keep neither the focus nor the selection.
  const tab = document.querySelector<HTMLElement>('.frame-pane:not([data-both]) [role="tab"]:nth-child(2)')
  if (document.activeElement?.closest('.pane[data-side="request"]')) tab?.focus()
  if (tab) selectionStore.getState().clear()
  exchange.store.setState({ shownSide: 'response' })
  await exchange.response.openSmall()
}

/**
 * Applies a fix or an explanation. Bytes of this API and side continue the document; others open on the page that can
 * show them.
 */
function followStep(next: NextStep, exchange: EditorExchange, side: Side): void {
  const frame = { ...next, formats: NO_FORMATS }
  if (!isWholeFrame(frame))
    void loadCode(() => import('../../features/paste/active-paste.ts'), 'The decoder').then(
      ({ openBytes }) => openBytes(next),
      () => undefined,
    )
  else if (frame.spec.apiKey !== exchange.api.apiKey || frame.spec.side !== side) openExchange(frame)
  else exchange.fix(side, next.bytes, frame.spec.version)
}

/** Editing the request must not blame a response that the visitor has left alone. */
function isResponseChecked(exchange: EditorExchange): boolean {
  const has = (side: Side, bytes: Uint8Array | undefined): boolean =>
    bytes !== undefined && sameBytes(exchange[side].store.getState().bytes, bytes)
  if (exchange.isSample('response')) return false
  // A received or imported response belongs to the request that it came with.
  const attempt = brokerStore.getState().attempts.get(exchange.request)
  if (has('response', attempt?.result?.response?.bytes)) return has('request', attempt?.bytes)
  if (!has('response', exchange.original('response').bytes)) return true
  return exchange.hasOwnBytes('request') && has('request', exchange.original('request').bytes)
}

/** A sample that the visitor has neither touched, sent nor in view says nothing about the response that they build. */
function chooseCheck(exchange: EditorExchange, isRequestShown: boolean): ResponseCheck {
  if (!isResponseChecked(exchange)) return 'none'
  const isOpened = exchange.store.getState().opened?.request !== undefined
  const isSent = brokerStore.getState().attempts.has(exchange.request)
  return isRequestShown || isOpened || isSent || !exchange.isSample('request') ? 'request' : 'itself'
}

function useIsRequestShown(): boolean {
  const isBoth = useIsBoth(useExchange().view, SIDES.length)
  return useExchangeState((state) => state.shownSide === 'request') || isBoth
}

function useSide(side: Side): PaneFrame {
  const exchange = useExchange()
  const stepOf = useExchangeState((state) => state.steps[side])
  const isRequestShown = useIsRequestShown()
  // Prerendered rows have been painted, and must not move.
  const [unfoldsHeader] = useState(useIsHydrated())
  const shown = useMemo(
    () => ({ ...shownSide(exchange, side), stepOf, unfoldsHeader }),
    [exchange, side, stepOf, unfoldsHeader],
  )
  const message = namesAt(exchange.api, useVersion())[side]
  return useMemo(
    () => ({
      shown,
      name: SIDE_LABELS[side],
      heading: <code className="pane-message">{message}</code>,
      badge: side === 'response' && <ResponseOrigin request={exchange.request} />,
      partner: exchange[side === 'request' ? 'response' : 'request'],
      getCheck: () => chooseCheck(exchange, isRequestShown),
      onStep: (next) => followStep(next, exchange, side),
      findOriginal: () => exchange.original(side),
    }),
    [exchange, side, shown, isRequestShown, message],
  )
}

/** Both sides with their verdicts. */
export const useSides = (): readonly JudgedFrame[] => useVerdicts([useSide('request'), useSide('response')])

export function ExchangePane({ frames }: { readonly frames: readonly JudgedFrame[] }) {
  const exchange = useExchange()
  const current = useExchangeState((state) => SIDES.indexOf(state.shownSide))
  const onCurrent = useCallback((index: number) => exchange.store.setState({ shownSide: SIDES[index] }), [exchange])
  return (
    <FramePane
      isSubject
      frames={frames}
      current={current}
      onCurrent={onCurrent}
      view={exchange.view}
      split={SPLIT}
      send={{ request: exchange.request, onSend: () => void sendExchange(exchange) }}
      tools={<ValuesMenu />}
      usePageItems={usePageItems}
      renderSchema={(index) => (
        <Suspense>
          <SchemaPanel side={SIDES[index]!} />
        </Suspense>
      )}
    />
  )
}
