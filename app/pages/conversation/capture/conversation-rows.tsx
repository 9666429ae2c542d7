/** The list of exchanges: only the rows in view are drawn, however many there are. One tab stop; arrows go from one to the next. */
import { memo, useEffect, useEffectEvent, useLayoutEffect, useRef, type KeyboardEvent } from 'react'
import { formatDuration, formatSize, OUTCOME_LABELS, visibleText } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../shell/conversation/conversation-store.ts'
import { useRowScroller } from '../../../ui/use-row-scroller.ts'
import type { ConversationRow, ExchangeRow, TapState } from '../../../workers/conversation/types.ts'
import { NewRows } from '../live/new-rows.tsx'
import { useFollowing } from '../live/use-following.ts'
import { timeText } from './row-words.ts'

export const ROW_HEIGHT = 26
/** Rows above and below the visible ones that are there already. */
const AROUND = 9

interface ConversationRowsProps {
  /** With another one the list begins at its top. */
  readonly filter: string
  readonly count: number
  /** How many rows came before those in view. */
  readonly moved: number
  /** Where live traffic comes from. */
  readonly tap: TapState | undefined
  /** Where the list of rows is told when it scrolls. */
  readonly onScroll: (first: number, visible: number) => void
  /** Opens the exchange itself, where the list covers it. */
  readonly onOpen: () => void
}

/** The list. */
export function ConversationRows({ filter, count, moved, tap, onScroll, onOpen }: ConversationRowsProps) {
  const conversation = useConversation()
  const from = useConversationState((state) => state.from)
  const rows = useConversationState((state) => state.rows)
  const selected = useConversationState((state) => state.selected)
  const wanted = useConversationState((state) => state.wanted)
  const scroller = useRef<HTMLDivElement>(null)
  const looked = useRef({ from: 0, to: 0, isEnd: false })
  const { isFollowing, newRows, follow, onReach } = useFollowing(tap !== undefined, count, moved, selected)
  const onView = (first: number, visible: number, isScrolled: boolean): void => {
    onScroll(first, visible)
    const isEnd = isScrolled ? onReach(first + visible) : isFollowing()
    const { from: start, to: end } = looked.current
    const isThere = start <= Math.max(0, first - AROUND / 3) && end >= first + visible + AROUND / 3
    if (isEnd === looked.current.isEnd && (isEnd ? end >= visible : isThere)) return
    looked.current = isEnd
      ? { from: 0, to: Math.ceil(visible) + AROUND, isEnd }
      : { from: Math.max(0, Math.floor(first) - AROUND), to: Math.ceil(first + visible) + AROUND, isEnd }
    conversation.look(looked.current.from, looked.current.to, isEnd)
  }
  const { height, shift, show, moveBy } = useRowScroller(scroller, count, ROW_HEIGHT, onView)
  const before = useRef(moved)
  const keepPlace = useEffectEvent(() => {
    if (moved !== before.current) moveBy(moved - before.current)
    before.current = moved
  })
  useLayoutEffect(() => keepPlace(), [moved])
  const showEnd = useEffectEvent(() => {
    if (isFollowing()) show(count - 1)
  })
  useLayoutEffect(() => showEnd(), [count, newRows])
  const goToEnd = (): void => {
    follow()
    scroller.current?.focus()
  }
  const showTop = useEffectEvent(() => {
    if (!isFollowing()) show(0)
  })
  useLayoutEffect(() => showTop(), [filter])
  const showWanted = useEffectEvent(() => {
    if (wanted) show(wanted.row)
  })
  useLayoutEffect(() => showWanted(), [wanted])
  useEffect(() => () => conversation.look(0, 0), [conversation])
  const isDrawn = rows.some((row) => row.kind === 'exchange' && row.frame === selected)
  const page = (): number => Math.max(1, Math.floor((scroller.current?.clientHeight ?? 0) / ROW_HEIGHT) - 1)
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const by = { ArrowDown: 1, ArrowUp: -1, PageDown: page(), PageUp: -page(), Home: -count, End: count }[event.key]
    if (by !== undefined) conversation.step(by)
    else if (event.key === 'Enter') onOpen()
    else return
    event.preventDefault()
  }
  return (
    <>
      <div
        ref={scroller}
        className="exchange-rows"
        role="listbox"
        aria-label="Exchanges"
        tabIndex={0}
        aria-activedescendant={isDrawn ? idOf(selected!) : undefined}
        onKeyDown={onKeyDown}
      >
        <div className="exchange-space" style={{ height }}>
          {rows.map((row, i) => (
            <Row
              key={from + i}
              {...{ row, count }}
              index={from + i}
              top={(from + i) * ROW_HEIGHT + shift}
              isSelected={row.kind === 'exchange' && row.frame === selected}
              onOpen={onOpen}
            />
          ))}
        </div>
      </div>
      {tap && <NewRows tap={tap} count={newRows} onFollow={goToEnd} />}
    </>
  )
}

/** Gives the keyboard to the list. */
export const focusList = (): void => document.querySelector<HTMLElement>('.exchange-rows, .record-table')?.focus()

const idOf = (frame: number): string => `exchange-${String(frame)}`

/** These outcomes are shown as errors, the others in place of the latency. */
const FAILURES: readonly ExchangeRow['answer'][] = ['broker-closed', 'tls-alert', 'unanswered']

interface RowProps {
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
        <span className="exchange-time">{timeText(row.time)}</span>
        <span className="exchange-between" title={row.text}>
          <b>{visibleText(row.title)}</b> {visibleText(row.text)}
        </span>
      </div>
    )
  const { frame, client, broker, version, about, errors, notes, marks, sizes, answer } = row
  const error = FAILURES.includes(answer) ? OUTCOME_LABELS[answer] : errors.map(({ name }) => name).join(', ')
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
      <span className="exchange-time">{timeText(row.time)}</span>
      <span>{visibleText(client)}</span>
      <span className="exchange-broker">{visibleText(broker)}</span>
      <span className="exchange-api">
        <b>{row.name}</b> {version >= 0 && <small>v{version}</small>}
      </span>
      <span className="exchange-subject">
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
          <em className={row.isUsual ? 'is-usual' : undefined}>
            {error}
            {row.isUsual && ' (routine)'}
          </em>
        )}
      </span>
    </div>
  )
})

function Latency({ answer, latency, wait }: Pick<ExchangeRow, 'answer' | 'latency' | 'wait'>) {
  if (answer !== 'answered' || latency === undefined)
    return <span className="exchange-latency is-wait">{!FAILURES.includes(answer) && OUTCOME_LABELS[answer]}</span>
  if (wait === 'waits' || wait === 'queued')
    return (
      <span className="exchange-latency is-wait">
        {wait === 'waits' ? 'waited' : 'queued'} {formatDuration(latency)}
      </span>
    )
  return <span className={`exchange-latency${wait === 'slow' ? ' is-slow' : ''}`}>{formatDuration(latency)}</span>
}
