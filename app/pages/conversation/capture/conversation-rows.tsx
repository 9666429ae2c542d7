/** The list of exchanges: only the rows in view are drawn, however many there are. One tab stop; arrows go from one to the next. */
import { memo, useEffect, useEffectEvent, useLayoutEffect, useRef, type KeyboardEvent } from 'react'
import { visibleText } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../shell/conversation/conversation-store.ts'
import type { ConversationRow, ExchangeRow, StripPart, TapState } from '../../../workers/conversation/types.ts'
import { NewRows } from '../live/new-rows.tsx'
import { useFollowing } from '../live/use-following.ts'
import type { LanePlaces } from './lane-places.ts'
import { RowPicture } from './row-picture.tsx'
import { latencyText, timeText } from './row-words.ts'
import { useRowScroller } from './use-row-scroller.ts'

export const ROW_HEIGHT = 26
/** Rows above and below the visible ones that are there already. */
const AROUND = 9

interface ConversationRowsProps {
  /** With another one the list begins at its top. */
  readonly filter: string
  readonly count: number
  /** How many rows came before those in view. */
  readonly moved: number
  readonly places: LanePlaces
  /** Where live traffic comes from. */
  readonly tap: TapState | undefined
  /** Where the list of rows is told when it scrolls. */
  readonly onScroll: (first: number, visible: number) => void
  /** Opens the exchange itself, where the list covers it. */
  readonly onOpen: () => void
}

/** The list. */
export function ConversationRows({ filter, count, moved, places, tap, onScroll, onOpen }: ConversationRowsProps) {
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
              {...{ row, places, count }}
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
export const focusList = (): void => document.querySelector<HTMLElement>('.exchange-rows')?.focus()

const idOf = (frame: number): string => `exchange-${String(frame)}`

interface RowProps {
  readonly row: ConversationRow
  readonly index: number
  readonly count: number
  readonly top: number
  readonly places: LanePlaces
  readonly isSelected: boolean
  readonly onOpen: () => void
}

const Row = memo(function Row({ row, index, count, top, places, isSelected, onOpen }: RowProps) {
  const conversation = useConversation()
  const classes = ['exchange-row', `is-${row.kind}`, row.isRebalance && 'in-rebalance'].filter(Boolean).join(' ')
  const common = { className: classes, style: { transform: `translateY(${String(top)}px)` } }
  const position = { 'aria-posinset': index + 1, 'aria-setsize': count }
  if (row.kind !== 'exchange')
    return (
      <div {...common} {...position} role="option" aria-disabled="true" aria-selected="false">
        <span className="exchange-time">{timeText(row.time)}</span>
        <RowPicture row={row} places={places} />
        <span className="exchange-between" title={row.text}>
          <b>{visibleText(row.title)}</b> {visibleText(row.text)}
        </span>
      </div>
    )
  const { frame, version, about, errors, notes, marks, sizes, strips } = row
  const [error] = errors
  const isWide = errors.length + marks.length > 0
  return (
    <div
      {...common}
      {...position}
      id={idOf(frame)}
      role="option"
      aria-selected={isSelected}
      title={[whoOf(row, places), ...errors.map(({ name }) => name), ...notes].filter(Boolean).join('\n')}
      onClick={() => {
        void conversation.select(frame)
        onOpen()
      }}
    >
      <span className="exchange-time">{timeText(row.time)}</span>
      <RowPicture row={row} places={places} />
      <span className={isWide ? 'exchange-name is-wide' : 'exchange-name'}>
        <b>{row.name}</b>
        {version >= 0 && <small>v{version}</small>}
        {error && (
          <em className={row.isUsual ? 'is-usual' : undefined}>
            error {error.code} <small>{error.name}</small>
          </em>
        )}
        {marks.length > 0 && <strong>{marks.join(', ')}</strong>}
        {!error && <span>{visibleText(about)}</span>}
      </span>
      {!isWide && (
        <span className="exchange-strips" aria-hidden="true">
          {sizes.map((size, side) => (
            <Strip key={side} size={size} parts={strips[side] ?? []} />
          ))}
        </span>
      )}
      <Latency {...row} />
    </div>
  )
})

const whoOf = ({ client, server }: ExchangeRow, { names }: LanePlaces): string => {
  const [from, to] = [names.clients[client], names.servers[server]]
  return from === undefined || to === undefined ? '' : visibleText(`${from} to ${to}`)
}

/** Its length grows with the logarithm of the bytes. */
function Strip({ size, parts }: { readonly size: number; readonly parts: readonly StripPart[] }) {
  if (size === 0) return <span />
  return (
    <span style={{ width: Math.min(60, 9 * Math.log2(size / 8 + 1)) }}>
      {parts.length === 0 && <i />}
      {parts.map(([region, bytes]) => (
        <i key={region} data-region={region} style={{ flexGrow: bytes }} />
      ))}
    </span>
  )
}

function Latency({ answer, latency, wait }: Pick<ExchangeRow, 'answer' | 'latency' | 'wait'>) {
  if (answer === 'unanswered') return <span className="exchange-latency is-slow">no answer</span>
  if (answer === 'one-way') return <span className="exchange-latency is-wait">no answer wanted</span>
  if (answer === 'awaited') return <span className="exchange-latency is-wait">waits</span>
  return (
    <span className={`exchange-latency${wait === 'slow' ? ' is-slow' : wait === 'waits' ? ' is-wait' : ''}`}>
      {latency === undefined ? '' : wait === 'waits' ? `waits ${latencyText(latency)}` : latencyText(latency)}
    </span>
  )
}
