/** The page of a capture, of another file with many frames, or of live traffic: the list of exchanges, and the one that is selected. */
import { useEffect, useRef, useState } from 'react'
import { visibleText } from '../../../../codec/index.ts'
import { captureConversation, useConversationState } from '../../../shell/conversation/conversation-store.ts'
import { keepFiles } from '../../../shell/conversation/kept-files.ts'
import { replaceAddress, type Visit } from '../../../shell/router.ts'
import { isOverlayOpen } from '../../../ui/overlay.ts'
import { ConversationList, FILTER_FIELD, ONE_PART } from './conversation-list.tsx'
import { focusList } from './conversation-rows.tsx'
import { ExchangeView } from './exchange-view.tsx'
import { openAddressed } from './open-addressed.ts'
import { MissingFile } from './missing-file.tsx'
import { FirstFrames } from '../live/first-frames.tsx'
import { NoTap } from '../live/no-tap.tsx'
import './capture-page.css'
import '../live/live-page.css'

export function CapturePage({ visit }: { readonly visit: Visit }) {
  const state = useConversationState((open) => open.state)
  const failure = useConversationState((open) => open.failure)
  const exchange = useConversationState((open) => open.exchange)
  const [isMissing, setMissing] = useState(false)
  /** On a phone the exchange covers the list. */
  const [isOpen, setOpen] = useState(false)
  const page = useRef<HTMLElement>(null)
  // There the browser's own way back leads to the list, too.
  const open = (): void => {
    if (!isOpen && matchMedia(ONE_PART).matches) history.pushState(history.state, '')
    setOpen(true)
  }
  const close = (): void => (matchMedia(ONE_PART).matches ? history.back() : setOpen(false))
  useEffect(() => {
    void openAddressed(visit).then((isThere) => setMissing(!isThere))
  }, [visit])
  useEffect(() => followAddress(visit), [visit])
  useEffect(() => listenForKeys(), [])
  const isDone = state?.phase === 'done'
  useEffect(() => {
    const { state: now } = captureConversation.store.getState()
    if (isDone && now) keepFiles(visit.document, now)
  }, [visit, isDone])
  const name = state?.name
  useEffect(() => {
    document.title = `${name === undefined ? 'Conversation' : visibleText(name)} · Wirescope`
  }, [name])
  const hasExchange = exchange !== null
  const wasOpen = useRef(false)
  // The keyboard goes to what covers the rest.
  useEffect(() => {
    if (isOpen && matchMedia(ONE_PART).matches)
      page.current?.querySelector<HTMLElement>('.exchange-head h2')?.focus({ preventScroll: true })
    else if (wasOpen.current && !isOpen) focusList()
    wasOpen.current = isOpen
  }, [isOpen, hasExchange])
  if (isMissing) return <MissingFile />
  const tap = state?.tap
  const isEmpty = state?.exchanges === 0 && tap?.waiting === 0
  if (tap && isEmpty && (tap.status === 'refused' || tap.status === 'away')) return <NoTap status={tap.status} />
  return (
    <div className="column is-fixed">
      <main
        ref={page}
        id="main"
        className="conversation"
        tabIndex={-1}
        data-page="conversation"
        data-view={isOpen ? 'exchange' : 'list'}
      >
        {failure !== '' && !state && <p className="bad-news">{failure}</p>}
        {state && <ConversationList state={state} onOpen={open} />}
        <section className="conversation-exchange" aria-label="Selected exchange">
          {exchange ? (
            <ExchangeView exchange={exchange} onBack={close} />
          ) : tap && isEmpty ? (
            tap.status === 'open' && <FirstFrames tap={tap} />
          ) : (
            state && <Hint isLive={tap !== undefined} />
          )}
        </section>
      </main>
    </div>
  )
}

function Hint({ isLive }: { readonly isLive: boolean }) {
  return (
    <div className="conversation-hint">
      <p>Select an exchange to see its bytes and fields.</p>
      <p>
        <kbd>J</kbd> and <kbd>K</kbd> go to the next one and back, <kbd>F</kbd> filters
        {isLive && (
          <>
            , <kbd>P</kbd> pauses
          </>
        )}
        . {isLive ? 'The frames stay' : 'The file stays'} on this machine: nothing is uploaded.
      </p>
    </div>
  )
}

/** Writes filter and selection into the address. */
function followAddress(visit: Visit): () => void {
  return captureConversation.store.subscribe(({ files, isLive, filter, state, selected }, before) => {
    if ((files.length > 0 || isLive) && (filter !== before.filter || selected !== before.selected)) {
      const search = new URLSearchParams(location.search)
      const set = (name: string, value: string): void => (value === '' ? search.delete(name) : search.set(name, value))
      set('filter', filter)
      // The frames of live traffic have other numbers after a reload.
      set('exchange', selected === null || isLive ? '' : String(selected))
      replaceAddress(visit, search.toString().replace(/\b(live|serve)=/, '$1'), location.hash)
    }
    if (state && before.state && state.filter !== before.state.filter) captureConversation.showSelected()
  })
}

/** J, K, F and P, wherever the focus is except in a field or a tree, whose keys are their own. */
function listenForKeys(): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const { target, key } = event
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || isOverlayOpen() || !(target instanceof HTMLElement))
      return
    if (target.matches('input, textarea, select, [contenteditable]')) return
    if (!event.altKey && target.closest('[role=tree], [role=grid]')) return
    const tap = captureConversation.store.getState().state?.tap
    if (key === 'j') captureConversation.step(1)
    else if (key === 'k') captureConversation.step(-1)
    else if (key === 'f') document.getElementById(FILTER_FIELD)?.focus()
    else if (key === 'p' && tap) captureConversation.pause(!tap.isPaused)
    else if (key === 'Escape' && captureConversation.store.getState().filter !== '') captureConversation.filter('')
    else return
    event.preventDefault()
  }
  document.addEventListener('keydown', onKey)
  return () => document.removeEventListener('keydown', onKey)
}
