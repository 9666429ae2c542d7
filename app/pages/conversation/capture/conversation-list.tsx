/** The list with its head: what was read, the filter, and the exchanges. */
import { numberText } from '../../../ui/number-text.ts'
import { useCallback, useMemo, useState } from 'react'
import { visibleText } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../shell/conversation/conversation-store.ts'
import { Button } from '../../../ui/button.tsx'
import { Menu } from '../../../ui/menu.tsx'
import { NARROW, useMedia } from '../../../ui/use-media.ts'
import type { ConversationState, Counted } from '../../../workers/conversation/types.ts'
import { LiveHead } from '../live/live-head.tsx'
import { FirstFrames } from '../live/first-frames.tsx'
import { ConversationRows, focusList } from './conversation-rows.tsx'
import { FileHead } from './file-head.tsx'
import { FilterMenu } from './filter-menu.tsx'
import { lanePlaces } from './lane-places.ts'
import { ListMap } from './list-map.tsx'
import { plural } from './row-words.ts'

/** The field of the filter. */
export const FILTER_FIELD = 'exchange-filter'

/** Windows that show the list or the exchange. */
export const ONE_PART = '(max-width: 1023px)'

/** Lanes that take more pixels leave no room for the sizes of frames. */
const MANY = 130

interface ConversationListProps {
  readonly state: ConversationState
  readonly onOpen: () => void
}

/** The list. */
export function ConversationList({ state, onOpen }: ConversationListProps) {
  const conversation = useConversation()
  const { clients, servers, rows, tap } = state
  const isNarrow = useMedia(NARROW)
  const places = useMemo(() => lanePlaces(clients, servers, isNarrow), [clients, servers, isNarrow])
  const [view, setView] = useState({ first: 0, visible: 0 })
  const onScroll = useCallback((first: number, visible: number) => setView({ first, visible }), [])
  return (
    <section
      className={`conversation-list ${places.width > MANY ? 'has-many-lanes' : ''}`}
      aria-label="Exchanges"
      style={{ '--lanes': `${String(places.width)}px` } as React.CSSProperties}
    >
      {state.tap ? <LiveHead state={state} tap={state.tap} /> : <FileHead state={state} />}
      <FilterField state={state} />
      <Chips state={state} />
      <div className="exchange-heads" aria-hidden="true">
        <span>time</span>
        <span className="lane-heads">
          {places.heads.map(({ x, text, title }) => (
            <span key={text} style={{ left: x }} title={title}>
              {visibleText(text)}
            </span>
          ))}
        </span>
        <span>exchange</span>
        <span>bytes</span>
        <span>answer</span>
      </div>
      <div className="exchange-body" data-filter={state.filter}>
        <ConversationRows
          filter={state.filter}
          moved={state.moved}
          count={rows}
          {...{ places, onScroll, onOpen, tap }}
        />
        <ListMap count={rows} {...view} onGo={(row) => conversation.store.setState({ wanted: { row, frame: -1 } })} />
        {rows === 0 && <Nothing state={state} />}
      </div>
    </section>
  )
}

export function FilterField({ state }: { readonly state: ConversationState }) {
  const conversation = useConversation()
  const text = useConversationState(({ filter }) => filter)
  const words =
    state.problem ??
    (state.filter === ''
      ? ''
      : `${plural(state.matches, 'exchange')}${state.failures === 0 ? '' : `, ${plural(state.failures, 'failed connection')}`}${state.isFiltering ? ` so far, ${(state.filtered * 100).toFixed(0)} % searched` : ''}`)
  return (
    <div className="list-filter">
      <input
        id={FILTER_FIELD}
        type="search"
        aria-label="Filter exchanges"
        aria-describedby="filter-result"
        aria-keyshortcuts="f"
        aria-invalid={state.problem !== undefined}
        placeholder={'Fetch error >100ms topic:orders "kettle"'}
        spellCheck={false}
        autoComplete="off"
        value={text}
        onChange={(event) => conversation.filter(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Escape' && text !== '') {
            event.preventDefault()
            conversation.filter('')
          } else if (event.key === 'Enter' || event.key === 'ArrowDown') {
            event.preventDefault()
            focusList()
          }
        }}
      />
      <kbd aria-hidden="true">F</kbd>
      <span id="filter-result" className={state.problem === undefined ? '' : 'is-bad'} aria-live="polite">
        {words}
      </span>
    </div>
  )
}

const CHIPS: readonly { readonly filter: Counted; readonly label: string }[] = [
  { filter: 'error', label: 'Errors' },
  { filter: 'unanswered', label: 'No answer' },
  { filter: 'rebalance', label: 'Rebalances' },
  { filter: 'records', label: 'Records' },
]

export function Chips({ state }: { readonly state: ConversationState }) {
  const conversation = useConversation()
  const { filter, counts, exchanges, searched, phase } = state
  const isSearching = phase === 'reading' || searched < 1
  return (
    <div className="list-chips" role="group" aria-label="Common filters">
      <div>
        <button type="button" aria-pressed={filter === ''} onClick={() => conversation.filter('')}>
          All <b>{numberText(exchanges)}</b>
        </button>
        {CHIPS.map(({ filter: word, label }) => (
          <button
            key={word}
            type="button"
            aria-pressed={filter === word}
            onClick={() => conversation.filter(filter === word ? '' : word)}
          >
            {label} <b>{numberText(counts[word])}</b>
          </button>
        ))}
        {isSearching && (
          <span className="list-searching">
            {phase === 'reading' ? '' : `${(searched * 100).toFixed(0)} % searched`}
          </span>
        )}
      </div>
      <Menu label="More" name="More filters" Open={FilterMenu} />
    </div>
  )
}

/** What the list says when it has no row. */
function Nothing({ state }: { readonly state: ConversationState }) {
  const conversation = useConversation()
  const { phase, filter, isFiltering, tap } = state
  const isOnePart = useMedia(ONE_PART)
  if (phase === 'reading' || isFiltering) return null
  // Beside the list there is room for it, except on a phone.
  if (filter === '' && tap) return isOnePart && tap.status === 'open' ? <FirstFrames tap={tap} /> : null
  return (
    <div className="list-nothing">
      {filter === '' ? (
        <p>There is no frame of Kafka in this file. Was the traffic of a broker captured, and without TLS?</p>
      ) : (
        <>
          <p>No exchange matches this filter.</p>
          <Button
            look="line"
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
