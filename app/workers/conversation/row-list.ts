/** The rows of a list in order: exchanges, and between them idle gaps, rebalances, closes and failed connections. */
import { type Connection, type FrameList, Ints, isFirst, latencyOf, sidesOf } from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import type { FoundRow } from './types.ts'

const ROW_KINDS = ['exchange', 'idle', 'rebalance', 'failure', 'close'] as const
export type ListRowKind = (typeof ROW_KINDS)[number]

/** Failed connections to lower ports get no row: those belong to other services, which a capture can contain too. */
const MIN_BROKER_PORT = 1024

function isListedFailure({ failure, names }: Connection): boolean {
  return failure !== undefined && Number(/\d+$/.exec(names[1])) >= MIN_BROKER_PORT
}

/** A gap between frames that is shorter than this gets no row. Consumers send a heartbeat every three seconds. */
const MIN_IDLE_MICROS = 4e6

/** The long gaps between an exchange and the one before it, in microseconds. */
export function idleBefore(list: FrameList, frame: number): number {
  let idle = 0
  for (let at = frame; at > list.first && (at === frame || !isFirst(list, at)); at--) {
    const gap = list.time(at) - list.time(at - 1)
    if (gap >= MIN_IDLE_MICROS && !isAfterLaterFrame(list, at - 1)) idle += gap
  }
  return idle
}

const MAX_LATE_FRAMES = 1000

/** A broker logs a request when it is complete, so a slow one can be listed after frames that came later. */
function isAfterLaterFrame(list: FrameList, frame: number): boolean {
  for (let at = frame - 1; at >= Math.max(list.first, frame - MAX_LATE_FRAMES); at--)
    if (list.time(at) - list.time(frame) >= MIN_IDLE_MICROS) return true
  return false
}

export class RowList {
  /** The connections of its exchanges. */
  connections = new Set<number>()
  /** The number of exchanges, not counting the rows between them. */
  exchanges = 0
  /** The number of failed connections, of which several can share a row. */
  failures = 0
  /** The first frame of the newest exchange; -1 if there is none. */
  lastFrame = -1
  readonly #list: FrameList
  readonly #analysis: ListAnalysis
  readonly #between: readonly ListRowKind[]
  /** What each row is about: a frame or a connection. A gap or rebalance has the frame after it. */
  readonly #subjects = new Ints()
  readonly #kinds = new Ints()
  #closes = 0
  #failures = 0

  /**
   * `between` lists the other kinds of rows to show. Without `close`, only closes by the broker of the listed
   * connections are shown.
   */
  constructor(analysis: ListAnalysis, between: readonly ListRowKind[]) {
    this.#list = analysis.list
    this.#analysis = analysis
    this.#between = between
  }

  get length(): number {
    return this.#subjects.length
  }
  kindOf(row: number): ListRowKind {
    return ROW_KINDS[this.#kinds.at(row)]!
  }
  subjectOf(row: number): number {
    return this.#subjects.at(row)
  }
  /** The first frame of the exchange in a row, or -1. */
  frameOf(row: number): number {
    return this.#kinds.at(row) === 0 ? this.#subjects.at(row) : -1
  }

  /** The first frames of the exchanges in a part of the rows. */
  firstFrames(from = 0, to = this.length): number[] {
    const frames: number[] = []
    for (let row = from; row < Math.min(to, this.length); row++)
      if (this.frameOf(row) >= 0) frames.push(this.frameOf(row))
    return frames
  }

  /** Adds the next exchange by its first frame, and what comes before it. */
  add(frame: number): void {
    const list = this.#list
    // Batches of a log segment were not sent, so there is no idle time between them.
    if (list.kind(frame) !== 'record-batch' && this.#between.includes('idle') && idleBefore(list, frame) > 0) {
      this.addCloses(list.time(frame) - MIN_IDLE_MICROS / 2)
      this.#push('idle', frame)
    }
    this.lastFrame = frame
    this.addCloses(list.time(frame))
    this.#addFailures(list.time(frame))
    if (this.#between.includes('rebalance') && this.#analysis.notes.rebalances.startingAt(frame))
      this.#push('rebalance', frame)
    this.#push('exchange', frame)
    this.exchanges++
    this.connections.add(list.connection(frame))
  }

  /** Adds or removes an exchange anywhere in the list. */
  set(frame: number, isListed: boolean): void {
    const next = frame > this.lastFrame ? -1 : this.rowOf(frame)
    if (next < 0) {
      if (isListed) this.add(frame)
      return
    }
    const wasListed = this.frameOf(next) === frame
    if (wasListed === isListed) return
    if (wasListed) {
      this.#subjects.remove(next)
      this.#kinds.remove(next)
      this.exchanges--
      return
    }
    // Event rows, such as idle gaps, belong to the exchange after them, so insert above those.
    let row = next
    while (row > 0 && this.frameOf(row - 1) < 0) row--
    this.#subjects.insert(row, frame)
    this.#kinds.insert(row, ROW_KINDS.indexOf('exchange'))
    this.exchanges++
    this.connections.add(this.#list.connection(frame))
  }

  /** Drops all rows before an exchange, or before the next one in the list. */
  dropBefore(frame: number): void {
    const next = this.rowOf(frame)
    const count = next < 0 ? this.length : next
    if (count === 0) return
    this.#subjects.drop(count)
    this.#kinds.drop(count)
    if (this.lastFrame < frame) this.lastFrame = -1
    this.connections = new Set()
    this.exchanges = this.failures = 0
    for (let row = 0; row < this.length; row++) {
      const [kind, subject] = [this.kindOf(row), this.subjectOf(row)]
      if (kind === 'exchange') this.exchanges++
      if (kind === 'failure' && this.failures === 0)
        this.failures = this.#list.connections.slice(subject, this.#failures).filter(isListedFailure).length
      if (kind === 'exchange') this.connections.add(this.#list.connection(subject))
    }
  }

  /** Adds the closes and failed connections that come after the last exchange. */
  end(): void {
    this.addCloses(Infinity)
    this.#addFailures(Infinity)
  }

  addCloses(until: number): void {
    const { closes } = this.#analysis
    for (; this.#closes < closes.length; this.#closes++) {
      const { index, closed } = closes[this.#closes]!
      if (closed!.time >= until) return
      if (this.#between.includes('close') || (closed!.by === 'broker' && this.connections.has(index)))
        this.#push('close', index)
    }
  }

  /** The row of an exchange, or of the next one in the list; -1 if none follows. */
  rowOf(frame: number): number {
    let [low, high] = [0, this.length]
    while (low < high) {
      const middle = (low + high) >> 1
      // A row between exchanges sorts with the next exchange.
      let next = middle
      while (next < high && this.frameOf(next) < 0) next++
      if (next < high && this.frameOf(next) < frame) low = next + 1
      else high = middle
    }
    while (low < this.length && this.frameOf(low) < 0) low++
    return low < this.length ? low : -1
  }

  /** The row of an exchange, or of the next one in the list. */
  find(frame: number): FoundRow | null {
    const row = this.rowOf(frame)
    return row < 0 ? null : { row, frame: this.frameOf(row) }
  }

  /** The exchange with the highest latency; null if none has one. */
  slowest(): FoundRow | null {
    const list = this.#list
    if (!list.hasTimes) return null
    let found: FoundRow | null = null
    let highest = -Infinity
    for (let row = 0; row < this.length; row++) {
      const frame = this.frameOf(row)
      if (frame < 0) continue
      const latency = latencyOf({ list, ...sidesOf(list, frame) }) ?? -Infinity
      if (latency > highest) [found, highest] = [{ row, frame }, latency]
    }
    return found
  }

  /** The exchange `by` exchanges after `frame`; before it if `by` is negative. */
  step(frame: number, by: number): FoundRow | null {
    const start = this.rowOf(frame)
    // The filter may exclude the starting exchange.
    const isListed = start >= 0 && this.frameOf(start) === frame
    let [row, left] = [(start < 0 ? this.length : start) - (isListed || by < 0 ? 0 : 1), Math.abs(by)]
    let last: FoundRow | null = null
    while (left > 0) {
      row += Math.sign(by)
      if (row < 0 || row >= this.length) return last
      if (this.frameOf(row) < 0) continue
      last = { row, frame: this.frameOf(row) }
      left--
    }
    return last
  }

  /** Adds the failed connections before `until`. Consecutive attempts to reach one broker share a row. */
  #addFailures(until: number): void {
    const { connections } = this.#list
    for (; this.#failures < connections.length; this.#failures++) {
      const connection = connections[this.#failures]!
      // In live traffic, the response to an attempt can still be on its way.
      if ((connection.time ?? 0) >= until) return
      if (!isListedFailure(connection) || !this.#between.includes('failure')) continue
      const { names } = connection
      const last = this.length - 1
      const isSame =
        last >= 0 && this.kindOf(last) === 'failure' && connections[this.subjectOf(last)]!.names[1] === names[1]
      if (!isSame) this.#push('failure', this.#failures)
      this.failures++
    }
  }

  #push(kind: ListRowKind, subject: number): void {
    this.#kinds.push(ROW_KINDS.indexOf(kind))
    this.#subjects.push(subject)
  }
}
