/** Makes the rows that the page shows: an exchange or what is between two, with the lanes beside it. */
import type { Contents } from './contents.ts'
import { exchangeRow, rebalanceWords, timeText } from './exchange-row.ts'
import { Participants, type Lanes } from './participants.ts'
import { awaitedIn, silenceBefore } from './awaited.ts'
import type { RowKind, RowList } from './row-list.ts'
import { MARKS, type BetweenRow, type ConversationRow, type ExchangeRow } from './types.ts'

type Pictured = Parameters<typeof exchangeRow>[2]

const MARKS_BETWEEN: Readonly<Record<Exclude<RowKind, 'exchange'>, number>> = {
  idle: 0,
  rebalance: MARKS.indexOf('rebalance'),
  failure: MARKS.indexOf('unanswered'),
}

/** Beside an exchange that is shown by itself. */
const ALONE: Pictured = { client: 0, server: 0, awaited: [], answers: [], isLate: false, isRebalance: false }

export class VisibleRows {
  readonly participants: Participants
  readonly #contents: Contents
  #lanes: (Lanes & { readonly of: ReadonlySet<number>; readonly size: number }) | undefined

  constructor(contents: Contents) {
    this.#contents = contents
    this.participants = new Participants(contents.list)
  }

  /** The lanes for those who take part in a list. */
  lanesOf({ connections }: RowList): Lanes {
    const { size } = connections
    if (this.#lanes?.of !== connections || this.#lanes.size !== size)
      this.#lanes = { ...this.participants.lanesOf(connections), of: connections, size }
    return this.#lanes
  }

  exchangeRow(first: number, pictured = ALONE): ExchangeRow {
    return exchangeRow(this.#contents.exchangeAt(first), this.#contents.stripsOf(first), pictured)
  }

  between(rows: RowList, from: number, to: number): ConversationRow[] {
    const { list, notes } = this.#contents
    const awaited = !list.hasTimes ? [] : awaitedIn(list, rows, from, to, this.#contents.isAwaited)
    const { clientLane, serverLane } = this.lanesOf(rows)
    const laneOf = (connection: number): { client: number; server: number } => ({
      client: clientLane.get(this.participants.clientOf(connection)) ?? -1,
      server: serverLane.get(this.participants.serverOf(connection)) ?? -1,
    })
    const { all } = notes.rebalances
    return Array.from({ length: Math.max(0, to - from) }, (_, i): ConversationRow => {
      const row = from + i
      const subject = rows.subjectOf(row)
      const kind = rows.kindOf(row)
      const passing = awaited.filter(({ start, end }) => start <= row && row <= end)
      const lanes = passing.map(({ frame }) => laneOf(list.connection(frame)))
      const next = kind === 'rebalance' ? all[subject]!.first : subject
      // The silence before the first request is not part of it.
      const least = kind === 'idle' ? 1 : 0
      const pictured = {
        awaited: [...new Set(lanes.map(({ server }) => server))],
        answers: lanes.flatMap(({ client, server }, n) => (passing[n]!.end === row ? [[client, server] as const] : [])),
        isLate: kind === 'exchange' && passing.some(({ frame }) => frame === subject),
        isRebalance: kind !== 'failure' && all.some(({ first, last }) => first + least <= next && next <= last),
      }
      if (kind === 'exchange') return this.exchangeRow(subject, { ...pictured, ...laneOf(list.connection(subject)) })
      const ends = kind === 'failure' ? laneOf(subject) : { client: -1, server: -1 }
      return { ...pictured, ...ends, ...this.#wordsBetween(kind, subject) }
    })
  }

  /** The list in so many lines, each with the gravest mark of its rows. */
  map(rows: RowList, lines: number): Uint8Array {
    const map = new Uint8Array(lines)
    for (let row = 0; row < rows.length && lines > 0; row++) {
      const kind = rows.kindOf(row)
      const mark = kind === 'exchange' ? this.#contents.markOf(rows.subjectOf(row)) : MARKS_BETWEEN[kind]
      const line = Math.floor((row * lines) / rows.length)
      if (mark > map[line]!) map[line] = mark
    }
    return map
  }

  #wordsBetween(
    kind: Exclude<RowKind, 'exchange'>,
    subject: number,
  ): Pick<BetweenRow, 'kind' | 'title' | 'text' | 'time'> {
    const { list, notes } = this.#contents
    if (kind === 'idle')
      return { kind, time: undefined, title: timeText(silenceBefore(list, subject).length), text: 'without a frame' }
    if (kind === 'rebalance') return { kind, time: undefined, ...rebalanceWords(list, notes.rebalances.all[subject]!) }
    const { failure, names, time } = list.connections[subject]!
    const attempts = list.connections.filter((one) => one.failure === failure && one.names[1] === names[1]).length
    return {
      ...{ kind, time, title: `${names[1]} ${failure === 'refused' ? 'refused the connection' : 'did not answer'}` },
      text: `${String(attempts)} attempt${attempts === 1 ? '' : 's'} in all`,
    }
  }
}
