/** The capture page when its files are a broker's log: Overview, Batches and Records, and the selected batch below them. */
import { type CSSProperties, type ReactNode, useEffect, useEffectEvent, useState } from 'react'
import { sumOf, visibleText } from '../../../../codec/index.ts'
import {
  type CaptureTab,
  useConversation,
  useConversationState,
} from '../../../features/conversation/conversation-store.ts'
import { LOG_URL_NAMES, selectedIn } from '../../../features/conversation/open-files.ts'
import { currentUrl } from '../../../routing/browser-history.ts'
import { replacePageUrl, type Visit } from '../../../routing/router.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { Splitter } from '../../../ui/splitter.tsx'
import { Tabs } from '../../../ui/tabs.tsx'
import type { LogState } from '../../../workers/conversation/log/stored-log.ts'
import type { ExchangeRow } from '../../../workers/conversation/types.ts'
import { SearchNotes, type TabProps } from '../capture/conversation-list.tsx'
import { ExchangeView } from '../capture/exchange-view.tsx'
import { Overview } from '../capture/overview/overview.tsx'
import { BatchList, LogStrip } from './batch-list.tsx'
import { nameRow } from './describe-log.ts'
import { chosenPartitions, LogChips, LogHead } from './log-head.tsx'
import { LogTable } from './log-table.tsx'
import './log-view.css'

interface LogViewProps extends TabProps {
  readonly log: LogState
  readonly visit: Visit
  readonly Records: (props: TabProps) => ReactNode
  readonly onBack: () => void
}

/** Batches has the id of Exchanges, so that earlier URLs and shortcuts mean the same in both. */
const TITLES = { overview: 'Overview', exchanges: 'Batches', records: 'Records' }

export function LogView({ state, log, visit, Records, onOpen, onBack }: LogViewProps) {
  const conversation = useConversation()
  const tab = useConversationState((open) => (open.tab === 'sequence' ? 'exchanges' : open.tab))
  const selected = useConversationState((open) => (open.tab === 'overview' ? null : open.exchange))
  const listed = useConversationState(({ records: all }) =>
    all?.status === 'listing' && all.count === 0 ? undefined : all?.counted,
  )
  useFirstTab(log, visit)
  const chosen = chosenPartitions(log, state.filter)
  // A long log's records are listed only on their tab, but the batches declare how many there are.
  const isWhole = log.isFinal && state.filter === '' && sumOf(chosen, (one) => one.batches) === log.batches
  const records = listed ?? (isWhole ? sumOf(chosen, (one) => one.records) : undefined)
  const hasSelection = selected !== null
  const listSize = useListSize(state, hasSelection ? tab : undefined)
  // The selected batch takes its height from the list, which can hide its row.
  useEffect(() => {
    if (hasSelection) conversation.showSelected(true)
  }, [conversation, hasSelection])
  return (
    <>
      <div className="capture-top log-top">
        <LogHead state={state} log={log} />
        <div className="capture-bar">
          <Tabs
            className="capture-tabs"
            label="Views"
            panel="capture-panel"
            value={tab}
            onChange={(next) => conversation.showTab(next)}
            tabs={[
              { id: 'overview', title: TITLES.overview },
              { id: 'exchanges', title: TITLES.exchanges, count: log.batches },
              { id: 'records', title: TITLES.records, count: records },
            ]}
          />
          <LogChips state={state} log={log} />
        </div>
      </div>
      <div className="capture-body log-body">
        <div
          id="capture-panel"
          className="capture-panel"
          role="tabpanel"
          aria-label={TITLES[tab]}
          data-list={tab}
          style={listSize}
        >
          {tab !== 'records' && <SearchNotes notes={state.searchNotes} />}
          {tab === 'overview' && chosen.length === 1 && <LogStrip log={log} partitions={chosen} onOpen={onOpen} />}
          {tab === 'overview' && (
            <Overview state={state} onOpen={onOpen}>
              <LogTable partitions={chosen.filter(({ name }) => log.matching.has(name))} />
            </Overview>
          )}
          {tab === 'exchanges' && <BatchList state={state} log={log} partitions={chosen} onOpen={onOpen} />}
          {tab === 'records' && <Records state={state} onOpen={onOpen} />}
        </div>
        {selected && (
          <>
            <Splitter name="log" label="Height of the list" orientation="horizontal" />
            <section className="conversation-exchange" aria-label="Selected bytes">
              <ExchangeView exchange={selected} onBack={onBack} heading={headingOf(selected.row)} />
            </section>
          </>
        )}
      </div>
    </>
  )
}

/** More rows than any window shows. */
const MANY_ROWS = 1000

/**
 * The rows and notes of a tab's list at the time when a batch opens below it, for the style sheet. Later rows and
 * filters do not move the batch.
 */
function useListSize(state: TabProps['state'], openTab: CaptureTab | undefined): CSSProperties {
  const records = useConversationState((open) => open.records)
  // Records that are listed but not counted have a note too.
  const recordNotes = records ? records.notes.length + Number(records.count > records.counted) : 0
  const { rows, notes, isComplete } =
    openTab === 'records'
      ? { rows: records?.count ?? 0, notes: recordNotes, isComplete: records?.status === 'done' }
      : { rows: state.rows, notes: state.searchNotes.length, isComplete: state.phase === 'done' }
  const size = { '--rows': isComplete ? rows : MANY_ROWS, '--notes': notes } as CSSProperties
  const [held, setHeld] = useState<{ readonly tab?: CaptureTab; readonly size: CSSProperties }>({ size })
  if (held.tab === openTab) return held.size
  // After a reload, the batch can be there before its list.
  const isKnown = rows > 0 || isComplete
  if (isKnown || openTab === undefined) setHeld({ tab: openTab, size })
  return size
}

const CONTROL_TYPE = 'records.batch[0].records[0].key.Type'

function headingOf(row: ExchangeRow) {
  const { file = '', position = 0, isBatch = false } = row.stored ?? {}
  const about = (
    <Phrase>
      {isBatch && `at byte ${position} of `}
      <code>{visibleText(file)}</code>
    </Phrase>
  )
  const path = row.stored?.batch?.control === undefined ? undefined : CONTROL_TYPE
  return { title: nameRow(row), about, noun: isBatch ? 'batch' : 'file', path }
}

/** By the files of a log: whether its first tab is still to be chosen. */
const isUndecided = new WeakMap<readonly File[], boolean>()

/** A log opens on Batches, or on Overview if it has findings. That is known last, so any choice before it stays. */
function useFirstTab({ isFinal, hasFindings }: LogState, visit: Visit): void {
  const conversation = useConversation()
  const choose = useEffectEvent(() => {
    const { files, tab, filter, selected, from } = conversation.store.getState()
    const search = new URLSearchParams(currentUrl().search)
    // The URL comes first, so that the change is no entry of the history.
    const replaceTab = (next: CaptureTab): void => {
      if (next === tab) return
      search.set('tab', next === 'exchanges' ? LOG_URL_NAMES.tab : next)
      replacePageUrl(visit, search.toString(), currentUrl().hash)
      conversation.showTab(next)
    }
    const isNew = !isUndecided.has(files) && !visit.isReturn && !search.has('tab') && selectedIn(search) === null
    const isWaiting = isUndecided.get(files) === true && tab === 'exchanges'
    const isFree = (isNew || isWaiting) && filter === '' && selected === null && from === 0
    isUndecided.set(files, isFree && !isFinal)
    if (isFree) replaceTab(hasFindings ? 'overview' : 'exchanges')
    else if (tab === 'sequence') replaceTab('exchanges')
  })
  useEffect(() => choose(), [isFinal, visit])
}
