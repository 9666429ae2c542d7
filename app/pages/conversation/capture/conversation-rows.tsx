/** The list of exchanges: only the rows in view are drawn, however many there are. One tab stop; arrows go from one to the next. */
import { type ComponentType, memo, useEffect, useRef } from 'react'
import { formatDuration, formatSize, OUTCOME_LABELS, visibleText } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { VirtualList } from '../../../ui/virtual-list.tsx'
import type { ConversationRow, ExchangeRow, TapState } from '../../../workers/conversation/types.ts'
import { NewRows } from '../live/new-rows.tsx'
import { formatCaptureTime } from './format-time.ts'

const ROW_HEIGHT = 26
/** Rows loaded above and below the visible ones. */
const OVERSCAN_ROWS = 9

interface ConversationRowsProps {
  /** When it changes, the list scrolls to the top. */
  readonly filter: string
  readonly count: number
  /** Rows inserted above the view, less those removed there. */
  readonly moved: number
  /** The state of the tap; set only for live traffic. */
  readonly tap?: TapState | undefined
  readonly onScroll?: (first: number, visible: number) => void
  /** Reveals the selected exchange. In a narrow window, it then covers the list. */
  readonly onOpen: () => void
  /** For a list of something else than exchanges. */
  readonly items?: { readonly label: string; readonly Row: ComponentType<RowProps> }
}

export function ConversationRows({ filter, count, moved, tap, onScroll, onOpen, items }: ConversationRowsProps) {
  const Item = items?.Row ?? Row
  const conversation = useConversation()
  const from = useConversationState((state) => state.from)
  const rows = useConversationState((state) => state.rows)
  const selected = useConversationState((state) => state.selected)
  const wanted = useConversationState((state) => state.wanted)
  const requested = useRef({ from: 0, to: 0, isEnd: false })
  const onView = (first: number, visible: number, isEnd: boolean): void => {
    onScroll?.(first, visible)
    const { from: start, to: end } = requested.current
    const isLoaded = start <= Math.max(0, first - OVERSCAN_ROWS / 3) && end >= first + visible + OVERSCAN_ROWS / 3
    if (isEnd === requested.current.isEnd && (isEnd ? end >= visible : isLoaded)) return
    requested.current = isEnd
      ? { from: 0, to: Math.ceil(visible) + OVERSCAN_ROWS, isEnd }
      : { from: Math.max(0, Math.floor(first) - OVERSCAN_ROWS), to: Math.ceil(first + visible) + OVERSCAN_ROWS, isEnd }
    conversation.watchRows(requested.current.from, requested.current.to, isEnd)
  }
  useEffect(() => {
    // When the effect runs again, `onView` still takes these rows for loaded, and would not ask for them.
    const { from: start, to: end, isEnd } = requested.current
    if (end > start) conversation.watchRows(start, end, isEnd)
    return () => conversation.watchRows(0, 0)
  }, [conversation])
  const isDrawn = rows.some((row) => row.kind === 'exchange' && row.frame === selected)
  return (
    <VirtualList
      count={count}
      moved={moved}
      selected={selected}
      wanted={wanted}
      filter={filter}
      onView={onView}
      onOpen={onOpen}
      className="exchange-rows"
      role="listbox"
      aria-label={items?.label ?? 'Exchanges'}
      aria-activedescendant={isDrawn ? idOf(selected!) : undefined}
      rowHeight={ROW_HEIGHT}
      isLive={tap !== undefined}
      onStep={(by) => conversation.step(by)}
      NewRows={NewRows}
    >
      {(topOf) =>
        rows.map((row, i) => (
          <Item
            key={from + i}
            row={row}
            count={count}
            index={from + i}
            top={topOf(from + i)}
            isSelected={row.kind === 'exchange' && row.frame === selected}
            onOpen={onOpen}
          />
        ))
      }
    </VirtualList>
  )
}

export const focusList = (): void =>
  document.querySelector<HTMLElement>('.exchange-rows, .record-table, .sequence-rows')?.focus()

export const idOf = (frame: number): string => `exchange-${String(frame)}`

/** These outcomes are shown as errors, the others in place of the latency. */
const FAILURES: readonly ExchangeRow['outcome'][] = ['broker-closed', 'tls-alert', 'unanswered']

export interface RowProps {
  readonly row: ConversationRow
  readonly index: number
  readonly count: number
  readonly top: number
  readonly isSelected: boolean
  readonly onOpen: () => void
}

const Row = memo(function Row({ row, index, count, top, isSelected, onOpen }: RowProps) {
  const conversation = useConversation()
  const classes = ['exchange-row', `is-${row.kind}`, row.kind === 'exchange' && row.isRebalance && 'in-rebalance']
    .filter(Boolean)
    .join(' ')
  const common = { className: classes, style: { transform: `translateY(${String(top)}px)` } }
  const position = { 'aria-posinset': index + 1, 'aria-setsize': count }
  if (row.kind !== 'exchange')
    return (
      <div {...common} {...position} role="option" aria-disabled="true" aria-selected="false">
        <span className="exchange-time">{formatCaptureTime(row.time)}</span>
        <Phrase as="span" className="exchange-between" title={row.text}>
          <b>{visibleText(row.title)}</b> {visibleText(row.text)}
        </Phrase>
      </div>
    )
  const { frame, client, broker, version, errors, notes, marks, sizes, outcome, isUsual } = row
  const about = row.summary ?? row.about
  const failures = FAILURES.includes(outcome) ? [OUTCOME_LABELS[outcome]] : errors.map(({ name }) => name)
  const error = [...(row.malformed ? [row.malformed.label] : []), ...failures].join(', ')
  return (
    <div
      {...common}
      {...position}
      id={idOf(frame)}
      role="option"
      aria-selected={isSelected}
      title={[broker === '' ? client : `${client} to ${broker}`, about, error, ...notes]
        .filter(Boolean)
        .map(visibleText)
        .join('\n')}
      onClick={() => {
        void conversation.select(frame)
        onOpen()
      }}
    >
      <span className="exchange-time">{formatCaptureTime(row.time)}</span>
      <ClientName name={client} />
      <span className="exchange-broker" translate="no">
        {visibleText(row.brokerName)}
      </span>
      <span className="exchange-api" translate="no">
        <b>{row.name}</b> {version >= 0 && <small>{`v${version}`}</small>}
      </span>
      <span className="exchange-subject" translate="no">
        {marks.length > 0 && <strong>{visibleText(marks.join(', '))} </strong>}
        {visibleText(about)}
      </span>
      {sizes.map((size, side) => (
        <span key={side} className="exchange-bytes">
          {size > 0 && formatSize(size)}
        </span>
      ))}
      <Latency {...row} />
      <span className="exchange-error">
        {error !== '' && (
          <em className={isUsual && !row.malformed ? 'is-usual' : undefined} translate="no">
            {error}
            {isUsual && ' (routine)'}
          </em>
        )}
      </span>
    </div>
  )
})

function Latency({ outcome, latency, wait }: Pick<ExchangeRow, 'outcome' | 'latency' | 'wait'>) {
  if (outcome !== 'answered' || latency === undefined)
    return <span className="exchange-latency is-wait">{!FAILURES.includes(outcome) && OUTCOME_LABELS[outcome]}</span>
  if (wait === 'waits' || wait === 'queued')
    return (
      <span className="exchange-latency is-wait">{`${wait === 'waits' ? 'waited' : 'queued'} ${formatDuration(latency)}`}</span>
    )
  return <span className={`exchange-latency${wait === 'slow' ? ' is-slow' : ''}`}>{formatDuration(latency)}</span>
}

const NAME_TAIL_LENGTH = 8

/** A client's name, truncated in the middle, because the ids of one application differ at their end. */
function ClientName({ name }: { readonly name: string }) {
  const letters = Array.from(visibleText(name))
  if (letters.length <= NAME_TAIL_LENGTH + 6)
    return (
      <span className="exchange-client" translate="no">
        {letters.join('')}
      </span>
    )
  return (
    <span className="exchange-client is-long" translate="no">
      <span>{letters.slice(0, -NAME_TAIL_LENGTH).join('')}</span>
      {letters.slice(-NAME_TAIL_LENGTH).join('')}
    </span>
  )
}
