/** The page of a capture, of another file with many frames, or of live traffic: its tabs, and the selected exchange. */
import { type ReactNode, Suspense, useEffect, useMemo, useRef, useState } from 'react'
import { visibleText } from '../../../../codec/index.ts'
import { currentEntry, currentUrl, goBack, pushUrl } from '../../../routing/browser-history.ts'
import {
  CAPTURE_TABS,
  captureConversation,
  type CaptureTab,
  useConversation,
  useConversationState,
} from '../../../features/conversation/conversation-store.ts'
import { PANE_MENUS } from '../../../features/pane/pane-tools.tsx'
import type { OpenConversation } from '../../../features/conversation/open-conversation.ts'
import { storeFiles } from './store-files.ts'
import { awaitLinkedFile, openFiles } from '../../../features/conversation/open-files.ts'
import { isServedByCli } from '../../../routing/cli-assets.ts'
import { usePageCommands } from '../../../routing/page-commands.ts'
import { findBytesInUrl } from '../../../routing/bytes-in-url.ts'
import type { Visit } from '../../../routing/router.ts'
import { ShareUrl } from '../../../features/share/share-dialog.tsx'
import { closeShare, useShare } from '../../../features/share/use-share.ts'
import type { ShowSource } from '../../../features/state/state-value.tsx'
import { Splitter } from '../../../ui/splitter.tsx'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { syncUrl } from './capture-url.ts'
import { Chips, ConversationList, SearchNotes, type TabProps } from './conversation-list.tsx'
import { focusList } from './conversation-rows.tsx'
import { ExchangeView } from './exchange-view.tsx'
import { openFromUrl } from './open-from-url.ts'
import { acceptInput } from '../../../features/paste/accept-input.ts'
import { FileButton } from '../../../ui/file-button.tsx'
import { FileHead } from './file-head.tsx'
import { StoredCopies } from './stored-copies.tsx'
import { FILTER_FIELD } from './filter-field.tsx'
import { PartitionLog } from './overview/lazy-logs.ts'
import { Overview } from './overview/overview.tsx'
import { RecordsView } from '../../../features/records/records-view.tsx'
import type { RecordRow } from '../../../workers/conversation/record-list.ts'
import { Tabs } from '../../../ui/tabs.tsx'
import { isForControl, usePageKeys } from '../../../ui/use-page-keys.ts'
import { FindingStory } from '../finding/lazy-finding.ts'
import { LiveHead } from '../live/live-head.tsx'
import { NoTap } from '../live/live-notices.tsx'
import { lazyPart } from '../../../ui/lazy-part.tsx'
import { ContextMenu, MenuContent } from '../../../ui/menu.tsx'
import { SequenceMenus, SequenceTab } from '../sequence/lazy-sequence.ts'
import { pageTitle } from '../../../text/page-title.ts'
import './capture-page.css'
import './list-controls.css'
import './capture-responsive.css'
import './exchange-table.css'
import '../live/live-page.css'

const LogView = lazyPart(async () => (await import('../log/log-view.tsx')).LogView, 'The view of the log')

/** Under the CLI these load at once: it can stop before all assets are cached, and a browser's cache can be off. */
const ESSENTIAL_PARTS = [
  ...PANE_MENUS,
  MenuContent,
  ContextMenu,
  SequenceTab,
  SequenceMenus,
  FindingStory,
  PartitionLog,
]

/** The Records tab of a capture. A row opens its exchange at the bytes of the record. */
function RecordsTab({ onOpen }: TabProps) {
  const conversation = useConversation()
  const hasSelection = useConversationState(({ selected }) => selected !== null)
  const select = (record: RecordRow): void => void conversation.selectRecord(record)
  return (
    <RecordsView
      onPreview={hasSelection ? select : undefined}
      onOpen={(row) => {
        select(row)
        onOpen()
      }}
    />
  )
}

/** Shown if the URL names a capture that this browser does not have. Files never leave the machine that opened them. */
function MissingFile() {
  useEffect(awaitLinkedFile, [])
  const name = visibleText(new URLSearchParams(currentUrl().search).get('capture') ?? '')
  // The URL of a dropped folder has the path of its first file.
  const folder = /^([^/]+)\//.exec(name)?.[1]
  const wanted = folder === undefined ? name || 'a capture' : `the folder ${folder}`
  const remedy = folder === undefined ? 'Choose the file again, or drop it here.' : 'Drop the whole folder here.'
  return (
    <main id="main" className="missing-file" tabIndex={-1} data-page="conversation">
      <h1 tabIndex={-1}>{`Open ${wanted} to continue`}</h1>
      <p>
        {`The URL has the filter and the selection, but not the data: files stay on the machine where they are opened. ${remedy}`}
      </p>
      <FileButton
        variant={folder === undefined ? 'solid' : 'line'}
        label="The file of this link"
        onFiles={(files) => void acceptInput(files, () => openFiles(files))}
      >
        {folder === undefined ? 'Choose the file' : 'Choose single files instead'}
      </FileButton>
      <StoredCopies />
    </main>
  )
}

const SHARED_VIEW =
  'The link opens this tab with its filter. It does not contain the file, so the recipient is asked for the file unless it is a sample.'
const describeSharedPaste = (): string =>
  findBytesInUrl(currentUrl().hash)
    ? 'The link opens this tab with its filter, and contains the bytes.'
    : 'The link opens this tab with its filter. It does not contain the frames, so also send the file that Save gives.'

/** Windows that show either the list or the exchange. */
const ONE_PART = '(max-width: 1023px)'

interface Tab {
  readonly title: string
  readonly count?: (state: ConversationState, records: number | undefined) => number | undefined
  readonly Panel: (props: TabProps) => ReactNode
}

const TABS: Readonly<Record<CaptureTab, Tab>> = {
  overview: { title: 'Overview', Panel: Overview },
  sequence: { title: 'Sequence', Panel: CaptureSequence },
  exchanges: { title: 'Exchanges', count: ({ matches }) => matches, Panel: ConversationList },
  records: { title: 'Records', count: (_, records) => records, Panel: RecordsTab },
}

/** A tab with nothing in it is left out, unless it is the open one. */
const listTabs = ({ counts }: ConversationState, open: CaptureTab): CaptureTab[] =>
  CAPTURE_TABS.filter((id) => id !== 'records' || id === open || counts.records > 0)

function countRecords({ records, state }: OpenConversation): number | undefined {
  // Live traffic is listed without end, so its 0 is a result.
  const isPending = records?.status === 'listing' && records.count === 0 && !state?.tap
  return isPending ? undefined : records?.counted
}

interface CapturePageProps {
  readonly visit: Visit
  /** For a paste, which is open already: where its frames come from, and the error messages of its text. */
  readonly paste?: Readonly<Record<'source' | 'errors', ReactNode>>
}

export function CapturePage({ visit, paste }: CapturePageProps) {
  const isPaste = paste !== undefined
  const state = useConversationState((open) => open.state)
  const failure = useConversationState((open) => open.failure)
  const records = useConversationState(countRecords)
  const tab = useConversationState((open) => open.tab)
  const hasFinding = useConversationState(({ finding }) => finding !== '')
  const exchange = useConversationState((open) =>
    open.tab === 'overview' || open.tab === 'sequence' || hasFinding ? null : open.exchange,
  )
  const [isMissing, setMissing] = useState(false)
  /** The visit whose files are open. A small file can be fully read before this is set. */
  const [opened, setOpened] = useState<Visit>()
  /** On a phone the exchange covers the list. */
  const [isOpen, setOpen] = useState(false)
  const page = useRef<HTMLElement>(null)
  // In a narrow window, the browser's Back button also returns to the list.
  const open = (): void => {
    if (!isOpen && matchMedia(ONE_PART).matches) pushUrl(currentUrl().href, currentEntry())
    setOpen(true)
  }
  const close = (): void => {
    if (matchMedia(ONE_PART).matches) goBack()
    else {
      captureConversation.deselect()
      focusList()
    }
  }
  // A click in the overview switches the tab and unmounts the focused element, so the list takes the focus.
  useEffect(() => {
    if (document.activeElement === document.body) focusList()
  }, [tab])
  const hadFinding = useRef(false)
  useEffect(() => {
    if (hadFinding.current && !hasFinding && document.activeElement === document.body) page.current?.focus()
    hadFinding.current = hasFinding
  }, [hasFinding])
  useEffect(() => {
    if (isPaste) return undefined
    const stop = new AbortController()
    void openFromUrl(visit, stop.signal).then((hasFiles) => {
      setMissing(!hasFiles)
      if (hasFiles) setOpened(visit)
    })
    return () => stop.abort()
  }, [visit, isPaste])
  useEffect(() => {
    if (isServedByCli()) for (const part of ESSENTIAL_PARTS) void part.preload()
  }, [])
  useEffect(() => syncUrl(visit, isPaste), [visit, isPaste])
  const closeIfShown = (): boolean => {
    const isShown = exchange !== null && (isOpen || !matchMedia(ONE_PART).matches)
    if (isShown) close()
    return isShown
  }
  usePageKeys((event) => handleKey(event, closeIfShown), isForWidget)
  const isLog = state?.log !== undefined
  usePageCommands(useMemo(() => ({ isLog }), [isLog]))
  const isDone = state?.phase === 'done'
  useEffect(() => {
    const { state: now } = captureConversation.store.getState()
    if (opened === visit && isDone && now)
      void storeFiles(visit.document, now, () => captureConversation.export('jsonl', 'messages'))
  }, [visit, opened, isDone])
  const name = state?.name
  useEffect(() => {
    document.title = pageTitle({ page: 'capture', name: name && visibleText(name) })
  }, [name])
  const hasExchange = exchange !== null
  // An exchange, a finding and the diagram have Share dialogs of their own. Live traffic has no URL that others could open.
  const isSharing = useShare(state !== null && !state.tap && !hasExchange && !hasFinding && tab !== 'sequence')
  const wasOpen = useRef(false)
  // The focus moves to the exchange while it covers the list.
  useEffect(() => {
    if (isOpen && matchMedia(ONE_PART).matches)
      page.current?.querySelector<HTMLElement>('.exchange-head h2')?.focus({ preventScroll: true })
    else if (wasOpen.current && !isOpen) focusList()
    wasOpen.current = isOpen
  }, [isOpen, hasExchange])
  if (isMissing) return <MissingFile />
  const tap = state?.tap
  const isEmpty = state?.exchanges === 0 && tap?.waiting === 0
  if (tap && isEmpty && (tap.status === 'refused' || tap.status === 'unreachable')) return <NoTap status={tap.status} />
  if (state && hasFinding)
    return (
      <main id="main" tabIndex={-1} data-page="conversation">
        <Suspense>
          <FindingStory state={state} onOpenFrame={showInList(open)} />
        </Suspense>
      </main>
    )
  const { title, Panel } = TABS[tab]
  return (
    <div className="column is-fixed">
      <main
        ref={page}
        id="main"
        className="conversation"
        tabIndex={-1}
        data-page="conversation"
        data-tab={tab}
        data-view={isOpen && exchange ? 'exchange' : 'list'}
      >
        {failure !== '' && !state && <p className="error-note">{failure}</p>}
        {state?.log && (
          <Suspense>
            <LogView state={state} log={state.log} visit={visit} Records={RecordsTab} onOpen={open} onBack={close} />
          </Suspense>
        )}
        {state && !state.log && (
          <>
            <div className="capture-top">
              {state.tap ? (
                <LiveHead state={state} tap={state.tap} />
              ) : (
                <FileHead state={state} source={paste?.source} />
              )}
              <div className="capture-bar">
                <Tabs
                  className="capture-tabs"
                  label="Views"
                  panel="capture-panel"
                  value={tab}
                  onChange={(next) => captureConversation.showTab(next)}
                  tabs={listTabs(state, tab).map((id) => ({
                    id,
                    title: TABS[id].title,
                    count: TABS[id].count?.(state, records),
                  }))}
                />
                {tab === 'sequence' ? (
                  <Suspense>
                    <SequenceMenus />
                  </Suspense>
                ) : (
                  <Chips state={state} />
                )}
              </div>
            </div>
            <div className="capture-body">
              <div id="capture-panel" className="capture-panel" role="tabpanel" aria-label={title}>
                {tab !== 'records' && <SearchNotes notes={state.searchNotes} />}
                <Panel state={state} onOpen={open} errors={paste?.errors} />
              </div>
              {exchange && (
                <>
                  <Splitter name="list" label="Width of the list" orientation="vertical" />
                  <section className="conversation-exchange" aria-label="Selected exchange">
                    <ExchangeView exchange={exchange} storesEdits={isPaste} onBack={close} />
                  </section>
                </>
              )}
            </div>
          </>
        )}
      </main>
      {isSharing && <ShareUrl what={isPaste ? describeSharedPaste() : SHARED_VIEW} onClose={closeShare} />}
    </div>
  )
}

/** Opens a frame on the Exchanges tab. */
const showInList =
  (onOpen: () => void): ShowSource =>
  (frame, path, record) => {
    captureConversation.showTab('exchanges')
    captureConversation.showField(frame, path, record)
    onOpen()
  }

function CaptureSequence({ state, onOpen }: TabProps) {
  return (
    <Suspense>
      <SequenceTab state={state} onOpenFrame={showInList(onOpen)} />
    </Suspense>
  )
}

/** In a tree or a grid, the page's keys need Alt. */
const isForWidget = (event: KeyboardEvent): boolean =>
  isForControl(event) ||
  (!event.altKey && event.target instanceof Element && event.target.closest('[role=tree], [role=grid]') !== null)

/** J and K step, F focuses the filter, and P pauses live traffic. Escape closes the exchange, or else clears the filter. */
function handleKey(event: KeyboardEvent, closeExchange: () => boolean): void {
  const { key } = event
  // A finding has keys of its own.
  if (captureConversation.store.getState().finding !== '') return
  if (key === 'Escape' && (event.repeat || closeExchange())) return event.preventDefault()
  const tap = captureConversation.store.getState().state?.tap
  if (key === 'j' || key === 'k') captureConversation.showList()
  if (key === 'j') captureConversation.step(1)
  else if (key === 'k') captureConversation.step(-1)
  else if (key === 'f') document.getElementById(FILTER_FIELD)?.focus()
  else if (key === 'p' && tap) captureConversation.pause(!tap.isPaused)
  else if (key === 'Escape' && captureConversation.store.getState().filter !== '') captureConversation.filter('')
  else return
  event.preventDefault()
}
