/**
 * A sequence diagram as plain data. The page, pictures and text all draw these lanes and rows.
 *
 *     frames --FrameChanges--> what each one changes --+--> Sequence: lanes, and rows as numbers --describeRows--> SequenceRow
 *     filter and Follow ------> exchanges -------------+
 *
 * Names and values in it are escaped by `visibleText`, and secrets are masked. They are still untrusted text.
 */
import type { FrameIndex, Micros } from '../../conversation/units.ts'

export interface Lane {
  /** Stays the same when the scope changes. */
  readonly id: string
  readonly name: string
  readonly kind: 'client' | 'broker'
  /** The heading that it shares with its neighbours: `producers`, `group billing`, `brokers`. */
  readonly section: string
  /** Its addresses, member ids or clients. */
  readonly detail: string
  /** More than 1 if clients share it. */
  readonly parties: number
}

/** `routine` is an error code that healthy clients get too. */
export interface LabelPart {
  readonly kind: 'text' | 'value' | 'routine' | 'error'
  readonly text: string
  /** The field that it is from. */
  readonly path?: string
}

/** The deciding values of a frame. The texts of its parts, joined, are the whole label. */
export interface ArrowLabel {
  /** -1 if there is no such frame, as for `no response`. */
  readonly frame: FrameIndex
  readonly parts: readonly LabelPart[]
}

/** The part of a held request's bar in one row. */
export interface Bar {
  readonly lane: number
  /** Bars that overlap stand side by side. */
  readonly slot: number
  readonly part: 'start' | 'middle' | 'end'
}

/** Both ends are included. */
export type FrameRange = readonly [first: number, last: number]

interface RowBase {
  readonly index: number
  /** Microseconds since the start of the list; undefined without times. */
  readonly time: Micros | undefined
  /** The time since the row before, if that is seconds in which nothing is drawn or folded. */
  readonly pause?: Micros | undefined
  /** The state after this row is the model's after this frame. -1 before the first frame. */
  readonly stateFrame: FrameIndex
  readonly bars: readonly Bar[]
  /** Exchanges that were folded since the row before, if too little time has passed for a row of their own. */
  readonly folded: number
  /** The frames that this row can unfold; for an open fold, those that it has unfolded. */
  readonly range: FrameRange | undefined
}

export interface ArrowRow extends RowBase {
  /** An `exchange` is a request with its response. A `close` is also a connection that failed. */
  readonly kind: 'exchange' | 'request' | 'response' | 'close'
  /** The first frame of its exchange; -1 for a close. */
  readonly exchange: FrameIndex
  /** Indices of lanes. They are equal if a broker calls itself. */
  readonly from: number
  readonly to: number
  /** The API, or what happened to the connection. */
  readonly title: string
  /** The number of similar exchanges or closes that it stands for. */
  readonly count: number
  /** The client, if its lane is shared. */
  readonly client: string | undefined
  readonly request: ArrowLabel | undefined
  readonly response: ArrowLabel | undefined
  readonly isFailed: boolean
}

export interface FoldRow extends RowBase {
  readonly kind: 'fold'
  /** An open fold is the heading of its rows. */
  readonly isOpen: boolean
  /** `2.5 s: 54 empty Fetch, 21 Heartbeat`. */
  readonly title: string
  /** Folded requests, by the lane that sent them. */
  readonly counts: readonly number[]
}

export type SequenceRow = ArrowRow | FoldRow

const MIN_PAUSE_MICROS = 2e6

/** Whether this much time between two rows is marked as a `pause`. */
export const isLongPause = (micros: number): boolean => micros >= MIN_PAUSE_MICROS

export const labelText = (label: ArrowLabel | undefined): string => label?.parts.map(({ text }) => text).join('') ?? ''

/** Removes the middle of a long name: names differ at their ends, where a partition has its number too. */
export function shortenMiddle(name: string, maxLetters: number): string {
  if (name.length <= maxLetters) return name
  const [head, tail] = [name.slice(0, maxLetters / 2), name.slice(1 - maxLetters / 2)]
  return `${head.replace(/[\ud800-\udbff]$/, '')}…${tail.replace(/^[\udc00-\udfff]/, '')}`
}

/** `Produce ×12`. */
export const arrowTitle = ({ title, count }: ArrowRow): string => (count > 1 ? `${title} ×${count}` : title)

/** A row as one line: `checkout to Broker 1: Produce orders-2, 1 record; response BaseOffset 1`. */
export function rowText(row: SequenceRow, lanes: readonly Lane[]): string {
  if (row.kind === 'fold') return `${row.isOpen ? 'Unfolded' : 'Folded'} ${row.title}`
  const [from, to] = [row.from, row.to].map((lane) => {
    const { name, kind } = lanes[lane]!
    return kind === 'client' ? (row.client ?? name) : name
  })
  const [request, response] = [labelText(row.request), labelText(row.response)]
  const description =
    row.kind === 'close'
      ? [arrowTitle(row), request].filter(Boolean).join(', ')
      : row.kind === 'response'
        ? `${arrowTitle(row)} response ${[response, request].filter(Boolean).join(', ')}`
        : `${arrowTitle(row)} ${request}`.trimEnd() +
          (response && `; ${row.response!.frame < 0 ? '' : 'response '}${response}`)
  return `${from!} to ${to!}: ${description.trimEnd()}`
}

export const FOLLOW_KINDS = ['group', 'transaction', 'partition', 'finding'] as const

export interface Followed {
  readonly kind: (typeof FOLLOW_KINDS)[number]
  /** A group id, a transactional id, `orders-2`, or the id of a finding. */
  readonly name: string
}

/** `group:shop`, for URLs. */
export const formatFollowed = ({ kind, name }: Followed): string => `${kind}:${name}`

export function parseFollowed(text: string): Followed | undefined {
  const kind = FOLLOW_KINDS.find((one) => text.startsWith(`${one}:`))
  return kind && { kind, name: text.slice(kind.length + 1) }
}

/**
 * The kinds of exchanges that are folded if they change nothing. `brokers` folds all that brokers send, whatever it
 * changes.
 */
export type FoldKind = 'heartbeats' | 'polls' | 'handshakes' | 'repeats' | 'brokers'

export const DEFAULT_FOLDS: readonly FoldKind[] = ['heartbeats', 'polls', 'handshakes', 'repeats']

/** All that a picture or a text shows. */
export interface Diagram {
  /** Whether each lane's `detail` is its role in a story, which a picture shows below the name. */
  readonly hasRoles?: boolean
  readonly lanes: readonly Lane[]
  readonly rows: readonly SequenceRow[]
}

/** Nobody reads a longer picture. */
export const MAX_EXPORTED_ROWS = 200

/** Without the lanes that none of its rows uses. Exports have no headings of sections, so a shared lane is named after its own. */
export function withUsedLanes({ lanes, rows }: Diagram): Diagram {
  const used = new Set(
    rows.flatMap((row) =>
      row.kind === 'fold' ? row.counts.flatMap((count, lane) => (count > 0 ? lane : [])) : [row.from, row.to],
    ),
  )
  const retained = [...lanes.keys()].filter((lane) => used.has(lane))
  const indexOf = (lane: number): number => retained.indexOf(lane)
  return {
    lanes: retained
      .map((lane) => lanes[lane]!)
      .map((lane) => (lane.parties > 1 && lane.section !== 'more' ? { ...lane, name: lane.section } : lane)),
    rows: rows.map((row) => {
      const bars = row.bars.flatMap((bar) => (used.has(bar.lane) ? { ...bar, lane: indexOf(bar.lane) } : []))
      return row.kind === 'fold'
        ? { ...row, bars, counts: retained.map((lane) => row.counts[lane] ?? 0) }
        : { ...row, bars, from: indexOf(row.from), to: indexOf(row.to) }
    }),
  }
}
