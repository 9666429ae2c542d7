/** The table of exchanges, and the common filters. */
import { type ReactNode, useCallback, useState } from 'react'
import { formatNumber } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { Button } from '../../../ui/button.tsx'
import { Menu, MenuContent, type MenuLabels } from '../../../ui/menu.tsx'
import { Phrase } from '../../../ui/phrase.tsx'
import type { ConversationState, Counted } from '../../../workers/conversation/types.ts'
import { FirstFrames } from '../live/live-notices.tsx'
import { ConversationRows, focusList } from './conversation-rows.tsx'
import { Minimap } from './minimap.tsx'

const FILTERS: readonly { readonly filter: Counted; readonly label: string; readonly hint?: string }[] = [
  { filter: 'retry', label: 'Retries', hint: 'after an error or no response' },
  { filter: 'slow', label: 'Slow responses', hint: 'latency over 100 ms, except long polls' },
  { filter: 'error', label: 'All error codes', hint: 'including routine ones' },
  { filter: 'throttled', label: 'Throttled', hint: 'the client exceeds a quota' },
  { filter: 'transaction', label: 'Open transactions', hint: 'records held back from read_committed consumers' },
  { filter: 'leader', label: 'Leader changes' },
  { filter: 'coordinator', label: 'Coordinator changes' },
  { filter: 'session', label: 'Fetch sessions' },
]

const EXAMPLES: readonly (readonly [string, string])[] = [
  ['Fetch v11', 'an API, a version'],
  ['topic:orders', 'also group: client: broker: error: connection: id:'],
  ['latency>100ms', 'also size>1MB and time>2s'],
  ['Acks=0 || MaxWaitMs>500', 'any protocol field; either of two filters'],
  ['"kettle"', 'a string in the bytes; -"kettle" excludes it'],
]

/** Filters that do not fit beside the field, and what can be written in it. */
function FilterMenu(labels: MenuLabels) {
  const conversation = useConversation()
  const counts = useConversationState((state) => state.state?.counts)
  return (
    <MenuContent
      {...labels}
      groups={[
        {
          items: FILTERS.map(({ filter, label, hint }) => ({
            label: `${label} ${formatNumber(counts?.[filter] ?? 0)}`,
            ...(hint !== undefined && { hint }),
            onSelect: () => conversation.filter(filter),
          })),
        },
        {
          title: 'Examples',
          items: EXAMPLES.map(([label, hint]) => ({ label, hint, onSelect: () => conversation.filter(label) })),
        },
      ]}
    />
  )
}

/** The props of each tab of a capture. */
export interface TabProps {
  readonly state: ConversationState
  /** Reveals the selected exchange. In a narrow window, it then covers the tab. */
  readonly onOpen: () => void
  /** The error messages of a pasted text, for the overview. */
  readonly errors?: ReactNode
}

export function ConversationList({ state, onOpen }: TabProps) {
  const conversation = useConversation()
  const { rows, tap } = state
  const [view, setView] = useState({ first: 0, visible: 0 })
  const onScroll = useCallback((first: number, visible: number) => setView({ first, visible }), [])
  return (
    <section className="conversation-list" aria-label="Exchanges">
      <div className="exchange-heads">
        <span aria-hidden="true" className="exchange-time">
          Time (s)
        </span>
        <span aria-hidden="true">Client</span>
        <span aria-hidden="true" className="exchange-broker">
          Broker
        </span>
        <span aria-hidden="true">API</span>
        <span aria-hidden="true">Summary</span>
        <span aria-hidden="true" className="exchange-bytes">
          Request
        </span>
        <span aria-hidden="true" className="exchange-bytes">
          Response
        </span>
        <button
          type="button"
          className="exchange-latency"
          title="Go to the slowest exchange"
          onClick={() => conversation.selectSlowest()}
        >
          Latency
        </button>
        <span aria-hidden="true" className="exchange-error">
          Error
        </span>
      </div>
      <div className="exchange-body" data-filter={state.filter}>
        <ConversationRows
          filter={state.filter}
          moved={state.moved}
          count={rows}
          onScroll={onScroll}
          onOpen={onOpen}
          tap={tap}
        />
        <Minimap count={rows} {...view} onGo={(row) => conversation.store.setState({ wanted: { row, frame: -1 } })} />
        {rows === 0 && <EmptyListNote state={state} />}
      </div>
    </section>
  )
}

const CHIPS: readonly { readonly filter: Counted; readonly label: string }[] = [
  { filter: 'is:failed', label: 'Errors' },
  { filter: 'is:no-response', label: 'No response' },
  { filter: 'rebalance', label: 'Rebalances' },
  { filter: 'records', label: 'With records' },
]

export function Chips({ state }: { readonly state: ConversationState }) {
  const conversation = useConversation()
  const { filter, counts, exchanges, searched, phase } = state
  // They count exchanges, which would be misread above a list of records.
  const hasCounts = useConversationState((open) => open.tab !== 'records')
  const isSearching = phase === 'reading' || searched < 1
  const chips = CHIPS.filter((chip) => counts[chip.filter] > 0 || chip.filter === filter)
  return (
    <div className="list-chips" role="group" aria-label="Common filters">
      <div>
        <button type="button" aria-pressed={filter === ''} onClick={() => conversation.filter('')}>
          All {hasCounts && <b>{formatNumber(exchanges)}</b>}
        </button>
        {chips.map(({ filter: word, label }) => (
          <button
            key={word}
            type="button"
            aria-pressed={filter === word}
            onClick={() => {
              conversation.filter(filter === word ? '' : word)
              conversation.showList()
            }}
          >
            {label} {hasCounts && <b>{formatNumber(counts[word])}</b>}
          </button>
        ))}
        {isSearching && (
          <span className="list-searching">
            {phase === 'reading' ? '' : `${(searched * 100).toFixed(0)}% analysed`}
          </span>
        )}
      </div>
      <Menu label="More" name="More filters" Open={FilterMenu} />
    </div>
  )
}

/** What the list says when it has no row. */
export function EmptyListNote({ state }: { readonly state: ConversationState }) {
  const conversation = useConversation()
  const { phase, filter, isFiltering, tap } = state
  if (phase === 'reading' || isFiltering) return null
  if (filter === '' && tap) return tap.status === 'open' ? <FirstFrames tap={tap} /> : null
  return (
    <div className="list-empty">
      {filter === '' && state.log ? (
        <p>These files have no readable batch.</p>
      ) : filter === '' ? (
        <Phrase as="p">
          This file has no readable Kafka frame.{' '}
          {state.withoutKey
            ? 'Add the key log to decrypt its TLS connections.'
            : Object.keys(state.coverage.encrypted).length === 0 && 'Check that it has the traffic of a broker port.'}
        </Phrase>
      ) : (
        <>
          <p>{`No ${state.log ? 'batch' : 'exchange'} matches this filter.`}</p>
          {'unreadable-file' in state.coverage.skipped && <p>Files that could not be read were not searched.</p>}
          <Button
            variant="line"
            onClick={() => {
              conversation.filter('')
              focusList()
            }}
          >
            Show all
          </Button>
        </>
      )}
    </div>
  )
}

/** What the filter could not search. */
export const SearchNotes = ({ notes }: { readonly notes: readonly string[] }) =>
  notes.map((note) => (
    <p key={note} className="list-note">
      {note}
    </p>
  ))
