/** Makes the rows that the page shows: an exchange, or an event between two. */
import { endpointsOf, formatCount, formatDuration } from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import { exchangeRow, describeRebalanceRow } from './exchange-row.ts'
import type { BatchRows } from './log/batch-rows.ts'
import type { RequestLabels } from './request-labels.ts'
import { idleBefore, type ListRowKind, type RowList } from './row-list.ts'
import { MINIMAP_MARKS, type BetweenRow, type ConversationRow, type ExchangeRow } from './types.ts'

const MARKS_BETWEEN: Readonly<Record<Exclude<ListRowKind, 'exchange'>, number>> = {
  idle: 0,
  close: 0,
  rebalance: MINIMAP_MARKS.indexOf('rebalance'),
  failure: MINIMAP_MARKS.indexOf('unanswered'),
}

export class VisibleRows {
  constructor(
    readonly analysis: ListAnalysis,
    readonly batches: BatchRows,
    readonly labels: RequestLabels,
  ) {}

  exchangeRow(first: number): ExchangeRow {
    const row = exchangeRow(this.analysis.exchangeAt(first), this.analysis.inspection, this.labels.of(first))
    return this.analysis.log.isLog ? { ...row, stored: this.batches.rowOf(first) } : row
  }

  between(rows: RowList, from: number, to: number): ConversationRow[] {
    return Array.from({ length: Math.max(0, to - from) }, (_, i) => {
      const [kind, subject] = [rows.kindOf(from + i), rows.subjectOf(from + i)]
      return kind === 'exchange' ? this.exchangeRow(subject) : this.#event(kind, subject)
    })
  }

  /** The minimap: the list scaled to `lines` lines, each with the most severe mark of its rows. */
  map(rows: RowList, lines: number): Uint8Array {
    const map = new Uint8Array(lines)
    // Only traffic has marks.
    if (this.analysis.log.isLog) return map
    for (let row = 0; row < rows.length && lines > 0; row++) {
      const kind = rows.kindOf(row)
      const mark = kind === 'exchange' ? this.analysis.markOf(rows.subjectOf(row)) : MARKS_BETWEEN[kind]
      const line = Math.floor((row * lines) / rows.length)
      if (mark > map[line]!) map[line] = mark
    }
    return map
  }

  #event(kind: Exclude<ListRowKind, 'exchange'>, subject: number): BetweenRow {
    const { list, notes } = this.analysis
    if (kind === 'idle') return { kind, title: '', text: `Idle for ${formatDuration(idleBefore(list, subject))}` }
    if (kind === 'rebalance') return { kind, ...describeRebalanceRow(list, notes.rebalances.startingAt(subject)!) }
    const connection = list.connections[subject]!
    const { failure, time, closed, clientId = '', protocol } = connection
    const { client, broker } = endpointsOf(connection)
    if (kind === 'close') {
      const action = `${closed!.reset ? 'reset' : 'closed'} connection ${String(subject)}`
      const who = clientId || client
      const texts =
        closed!.by === 'broker'
          ? {
              title: `The broker ${action}`,
              text: `of ${who}${protocol === 'tls' ? ' after its TLS ClientHello' : ''}`,
            }
          : { title: '', text: `${who} ${action}` }
      return { kind, time: list.hasTimes ? closed!.time : undefined, ...texts }
    }
    const attempts = list.connections.filter((one) => one.failure === failure && one.names[1] === broker).length
    const title = `${broker} ${failure === 'refused' ? 'refused the connection' : 'did not respond'}`
    return { kind, time, title, text: `${formatCount(attempts, 'attempt')} in total` }
  }
}
