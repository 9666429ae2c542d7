/** Times between the rows of a list: silence, and answers that come after other exchanges began. */
import { isFirst, waitOf, type FrameList } from '../../../codec/index.ts'
import type { RowList } from './row-list.ts'

/** A time without any frame gets a row from here on, in microseconds. */
const IDLE = 30_000
/** Exchanges before a row that can still wait for their answer at it. */
const MOST_BEFORE = 5000

/** When nothing was sent between two exchanges, in microseconds; short times do not count. */
export function silenceBefore(
  list: FrameList,
  frame: number,
  since = lastFirst(list, frame),
): { readonly start: number; readonly length: number } {
  let [start, length] = [0, 0]
  for (let next = since + 1; next <= frame && list.hasTimes; next++) {
    const pause = list.time(next) - list.time(next - 1)
    if (pause < IDLE) continue
    if (length === 0) start = list.time(next - 1) + 1
    length += pause
  }
  return { start, length }
}

function lastFirst(list: FrameList, frame: number): number {
  let last = frame - 1
  while (last > 0 && !isFirst(list, last)) last--
  return Math.max(0, last)
}

/** When a row begins, if it has a time of its own. */
function timeOf(list: FrameList, rows: RowList, row: number): number | undefined {
  const kind = rows.kindOf(row)
  if (kind === 'exchange') return list.time(rows.subjectOf(row))
  if (kind === 'idle') return silenceBefore(list, rows.subjectOf(row)).start
  return kind === 'failure' ? list.connections[rows.subjectOf(row)]!.time : undefined
}

/** An exchange whose answer comes after others began: the row where it begins, and that in which the answer comes. */
export interface Awaited {
  readonly frame: number
  readonly start: number
  readonly end: number
}

/** Those that pass the rows from `from` to before `to`. An answer that is still to come ends behind them. */
export function awaitedIn(
  list: FrameList,
  rows: RowList,
  from: number,
  to: number,
  isAwaited: (frame: number) => boolean,
): Awaited[] {
  const found: Awaited[] = []
  /** When each row begins, and the one after them. What is between exchanges begins with the one before. */
  const times: number[] = []
  for (let row = from; row <= to; row++) {
    times.push(row >= rows.length ? Infinity : (timeOf(list, rows, row) ?? times.at(-1) ?? -Infinity))
  }
  for (let row = Math.max(0, from - MOST_BEFORE); row < to; row++) {
    const frame = rows.frameOf(row)
    if (frame < 0 || list.isResponse(frame)) continue
    const response = list.partner(frame)
    const isOpen = response < 0 && isAwaited(frame)
    if (!isOpen && waitOf({ list, request: frame, response }) === undefined) continue
    const time = isOpen ? Infinity : list.time(response)
    if (row < from && times[0]! > time) continue
    let end = Math.max(row, from)
    while (end < to && times[end + 1 - from]! <= time) end++
    if (end > row) found.push({ frame, start: row, end })
  }
  return found
}
