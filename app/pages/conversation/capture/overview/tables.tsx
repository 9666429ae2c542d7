/** The tables of the overview: traffic, which can be sorted and filters the list, and the assignments of groups. */
import { Fragment, useState, type ReactNode } from 'react'
import {
  formatNumber,
  FIGURE_COLUMNS,
  formatAssignment,
  formatCount,
  formatFigure,
  narrowFilter,
  quoteFilterValue,
  visibleText,
} from '../../../../../codec/index.ts'
import type { GroupHistory, LabelledRow, LabelledTable, TimeScale, TrafficFigures } from '../../../../../codec/index.ts'
import { useConversation } from '../../../../features/conversation/conversation-store.ts'
import { Button } from '../../../../ui/button.tsx'
import { Twist } from '../../../../ui/icons.tsx'
import { Phrase } from '../../../../ui/phrase.tsx'
import { formatCaptureTime } from '../format-time.ts'

const PAGE_SIZE = 100

/** Returns the first items of a list, and a button that shows more. The button counts the errors that it hides. */
export function useFirstRows<Item>(
  items: readonly Item[],
  first = PAGE_SIZE,
  isError?: (item: Item) => boolean,
): readonly [readonly Item[], ReactNode] {
  const [limit, setLimit] = useState(first)
  const errors = isError ? items.slice(limit).filter(isError).length : 0
  const including = errors > 0 ? `, including ${formatCount(errors, 'error')}` : ''
  const more = items.length > limit && (
    <Button
      variant="line"
      className="overview-more"
      onClick={() => setLimit(limit + PAGE_SIZE)}
    >{`Show more (${formatNumber(items.length - limit)} left${including})`}</Button>
  )
  return [items.slice(0, limit), more]
}

export function useNarrowing(): (term: string) => void {
  const conversation = useConversation()
  return (term) => conversation.showList(narrowFilter(conversation.store.getState().filter, term))
}

interface Order {
  readonly by: keyof TrafficFigures | 'name'
  readonly isAscending: boolean
}

const collator = new Intl.Collator('en', { numeric: true })

/** Rows without a value come last in both directions. */
function compareRows(a: LabelledRow, b: LabelledRow, { by, isAscending }: Order): number {
  const sign = isAscending ? 1 : -1
  if (by === 'name') return sign * collator.compare(a.name, b.name)
  const [x, y] = [a.figures[by], b.figures[by]]
  return x === null || y === null ? Number(x === null) - Number(y === null) : sign * (x - y)
}

interface TrafficTableProps extends LabelledTable {
  /** Returns what a row unfolds, or undefined if it has nothing. */
  readonly renderDetails?: ((row: LabelledRow) => ReactNode) | undefined
}

const keyOf = ({ filter, detail }: LabelledRow): string => filter + detail

export function TrafficTable({ title, rows, renderDetails }: TrafficTableProps) {
  const narrow = useNarrowing()
  const [order, setOrder] = useState<Order>({ by: 'requests', isAscending: false })
  const [chosen, open] = useState<string>()
  // A single row has nothing below it that its details would push away.
  const opened = chosen ?? (rows.length === 1 ? keyOf(rows[0]!) : '')
  const [shown, more] = useFirstRows(rows.toSorted((a, b) => compareRows(a, b, order)))
  const lines = shown.map((row) => ({ ...row, key: keyOf(row), details: renderDetails?.(row) }))
  const hasDetails = lines.some(({ details }) => details !== undefined)
  const head = (by: Order['by'], text: string, about?: string) => (
    <th key={by} scope="col" aria-sort={order.by !== by ? undefined : order.isAscending ? 'ascending' : 'descending'}>
      <button
        translate="no"
        type="button"
        title={about}
        onClick={() => setOrder({ by, isAscending: order.by === by ? !order.isAscending : by === 'name' })}
      >
        {text}
      </button>
    </th>
  )
  return (
    <>
      <table className="traffic-table">
        <thead>
          <tr>
            {head('name', title)}
            {FIGURE_COLUMNS.map((column) => head(column.key, column.title, column.about))}
          </tr>
        </thead>
        <tbody>
          {lines.map(({ key, name, detail, filter, figures, details }) => (
            <Fragment key={key}>
              {/* A click on the name's button bubbles up to this handler. */}
              <tr onClick={() => narrow(filter)}>
                <th scope="row" title={visibleText(`${name} ${detail}`)}>
                  {hasDetails && (
                    <button
                      type="button"
                      className="traffic-twist"
                      aria-label="Settings and activity"
                      aria-expanded={opened === key && details !== undefined}
                      disabled={details === undefined}
                      onClick={(event) => {
                        event.stopPropagation()
                        open(opened === key ? '' : key)
                      }}
                    >
                      <Twist />
                    </button>
                  )}
                  <button translate="no" type="button">
                    {visibleText(name)}
                  </button>{' '}
                  <small translate="no">{visibleText(detail)}</small>
                </th>
                {FIGURE_COLUMNS.map((column) => (
                  <td
                    key={column.key}
                    className={
                      (figures[column.key] ?? 0) === 0 ? 'is-zero' : column.key === 'errors' ? 'is-error' : undefined
                    }
                  >
                    {formatFigure(figures, column)}
                  </td>
                ))}
              </tr>
              {opened === key && details !== undefined && (
                <tr className="traffic-lines">
                  <td colSpan={FIGURE_COLUMNS.length + 1}>{details}</td>
                </tr>
              )}
            </Fragment>
          ))}
        </tbody>
      </table>
      {more}
    </>
  )
}

interface GroupTableProps {
  readonly groups: readonly GroupHistory[]
  readonly scale: TimeScale | undefined
  readonly onShow: (frame: number, path?: string) => void
}

export function GroupTable({ groups, scale, onShow }: GroupTableProps) {
  const narrow = useNarrowing()
  const [shown, more] = useFirstRows(
    groups.flatMap((history) => history.assignments.map((one, i) => ({ ...one, history, isFirst: i === 0 }))),
  )
  const percent = (time: number): number =>
    scale ? Math.max(0, Math.min(100, (100 * (time - scale.start)) / (scale.step * scale.count))) : 0
  return (
    <>
      <table className="group-table">
        <thead>
          <tr>
            {['Group', 'Member', 'Partitions', 'From (s)', 'To (s)', 'Period'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map(
            (
              { history: { cluster, group, protocol, omitted }, isFirst, member, client, topics, frame, from, to },
              i,
            ) => (
              <tr key={i}>
                <td>
                  {isFirst && (
                    <>
                      <button translate="no" type="button" onClick={() => narrow(`group=${quoteFilterValue(group)}`)}>
                        {visibleText(group)}
                      </button>{' '}
                      <Phrase as="small">
                        {protocol} protocol{omitted > 0 && `, without ${formatCount(omitted, 'older assignment')}`}
                      </Phrase>
                      {cluster !== undefined && <small translate="no"> cluster {visibleText(cluster)}</small>}
                    </>
                  )}
                </td>
                <th translate="no" scope="row" title={visibleText(member)}>
                  {visibleText(client)} <small>…{visibleText(member.slice(-6))}</small>
                </th>
                <td>
                  <button
                    translate="no"
                    type="button"
                    title="Show the assignment"
                    onClick={() => onShow(frame, 'body.Assignment')}
                  >
                    {visibleText(formatAssignment(topics))}
                  </button>
                </td>
                <td>{formatCaptureTime(from)}</td>
                <td>{to === null ? 'end' : formatCaptureTime(to)}</td>
                <td className="group-period">
                  <i
                    className={topics.length === 0 ? 'is-empty' : undefined}
                    style={{
                      marginLeft: `${String(percent(from))}%`,
                      marginRight: `${String(100 - percent(to ?? Infinity))}%`,
                    }}
                  />
                </td>
              </tr>
            ),
          )}
        </tbody>
      </table>
      {more}
      <p className="overview-more">
        <small>Only groups with an assignment in the capture are listed.</small>
      </p>
    </>
  )
}
