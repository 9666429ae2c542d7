/**
 * Lays exchanges out as the rows of a sequence diagram. It reads no bytes and stores 20 bytes for a row, so that
 * millions fit; `describe-rows.ts` adds the labels later. `build` first chooses the exchanges and their lanes. Then it
 * marks each frame, and a last pass turns the marks into rows, in the order of the list:
 *
 *     LEFT_OUT   not selected, or covered by another frame   no row
 *     FOLDED     an exchange that changes nothing            neighbours share a fold row; a short fold is only counted
 *     WHOLE      a quick exchange                            one arrow; three or more alike become one, "Produce ×12"
 *     ALONE      one side of a slow exchange                 an arrow of its own; a bar joins request and response
 *
 * During that pass, `#fold` and `#run` collect the folded and the similar exchanges that have no row yet. Connections
 * that closed or failed are inserted by their time, and so are frames that were listed late, such as the first of a
 * connection that was not recognised at once.
 */
import { API } from '../../catalog/api-keys.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import type { ConversationAnalysis } from '../analysis.ts'
import { isFirst } from '../exchanges.ts'
import type { TimeRange } from '../filter/filter-text.ts'
import { lacksResponse } from '../outcome.ts'
import { foldKindOf, QUIET, SAME } from '../changes/changes.ts'
import { endTimeOf, endTitle, withoutRoutineCloses } from './connection-ends.ts'
import { DEFAULT_FOLDS, type FoldKind, type Followed, type FrameRange } from './diagram.ts'
import { type FollowScope, scopeOf } from './follow.ts'
import { createOverdueTest, sharePartition } from './held-requests.ts'
import { type LaneOptions, Lanes } from './lanes.ts'
import { ALONE, findLateFrames, FOLDED, LEFT_OUT, WHOLE } from './marks.ts'
import { type SequenceRowKind, RowTable } from './row-table.ts'

export interface SequenceOptions extends LaneOptions {
  readonly follow?: Followed | undefined
  readonly folds?: readonly FoldKind[]
  /** The ranges in which nothing is folded. They do not overlap. */
  readonly unfolded?: readonly FrameRange[]
  /** Whether a quick exchange has two arrows too. */
  readonly splitsAll?: boolean
  /** Draws only these frames, each as an arrow of its own, and only the ends of these connections if any are given. */
  readonly only?: { readonly frames: ReadonlySet<number>; readonly ends?: ReadonlySet<number> }
  /** The requests that get a bar, in place of those that take long. */
  readonly held?: ReadonlySet<number>
  /** For a frame with several partitions: the one that its label is about. */
  readonly partitionOf?: (frame: number) => string | undefined
  /** The fields that a frame's label is about. */
  readonly pathsOf?: (frame: number) => readonly string[]
  /** If the exchanges are those of a filter: whether it has more than a time range, and that range. */
  readonly isFiltered?: boolean
  readonly timeRange?: TimeRange | undefined
}

/** A request that takes longer is held: it gets two arrows and a bar. */
export const MIN_HELD_MICROS = 20_000
/** A shorter fold has no row: the next row counts it. */
const MIN_FOLD_MICROS = 500_000
/** A later close has nothing to do with the exchanges of a filter. */
const MAX_CLOSE_DELAY_MICROS = 5e6
const MIN_REPEATS = 3
/** In a conversation this short, the handshakes are what one came to see. */
const MAX_SHORT_EXCHANGES = 12
/** How far to look for followers that fetch while a Produce request waits. */
const MAX_LOOKAHEAD_FRAMES = 64
const FRAMES_PER_SLICE = 4096

/** Consecutive similar exchanges, which may become one row. */
interface Run {
  /** The first `MIN_REPEATS` of them, which get their own rows if the run stays short. */
  readonly rows: [frame: number, folded: number][]
  count: number
  last: number
  folded: number
}

export class Sequence {
  readonly list: FrameList
  readonly rows = new RowTable()
  readonly scope: FollowScope | undefined
  /** Both are set by `build`. */
  lanes!: Lanes
  exchanges = 0
  /** The frames that it covers; a live list goes on. */
  readonly #first: FrameIndex
  readonly #end: FrameIndex
  readonly #marks: Uint8Array
  readonly #folds: ReadonlySet<FoldKind>
  readonly #isOverdue: ReturnType<typeof createOverdueTest>
  /** By held request: the slot of its bar. */
  readonly #slots = new Map<number, number>()
  #fold: { readonly first: number; last: number; count: number } | undefined
  #run: Run | undefined

  constructor(
    readonly analysis: ConversationAnalysis,
    readonly options: SequenceOptions = {},
  ) {
    this.list = analysis.list
    this.#first = this.list.first
    this.#end = Math.max(this.#first, analysis.searched)
    this.#marks = new Uint8Array(this.#end - this.#first)
    this.#folds = new Set(options.folds ?? DEFAULT_FOLDS)
    this.#isOverdue = createOverdueTest(analysis)
    this.scope = options.follow && scopeOf(analysis, options.follow)
  }

  /** `exchanges` are first frames, in order; by default all. It yields often, so that a worker can do other things. */
  *build(exchanges: Iterable<number> = this.#allExchanges()): Generator<void> {
    const { list, scope, analysis } = this
    const chosen: number[] = []
    const unnamed: number[] = []
    /** By connection: its latest exchange. */
    const used = new Map<number, number>()
    let count = 0
    for (const first of exchanges) {
      if (++count % FRAMES_PER_SLICE === 0) yield
      const kind = first >= list.first && first < this.#end ? list.kind(first) : undefined
      if ((kind !== 'message' && kind !== 'sasl-token') || scope?.includes(first) === false) continue
      chosen.push(first)
      if (list.connections[list.connection(first)]!.clientId === undefined) unnamed.push(first)
      used.set(list.connection(first), first)
    }
    const ends = list.connections.filter((connection) => this.#includesEnd(connection, used.get(connection.index)))
    for (const { index } of ends) used.set(index, -1)
    yield
    this.lanes = new Lanes(analysis, used.keys(), unnamed, this.options)
    for (const first of chosen) {
      if (++count % FRAMES_PER_SLICE === 0) yield
      if (first >= list.first && this.#isShown(this.lanes.linkOf(first)))
        this.#mark(first, chosen.length <= MAX_SHORT_EXCHANGES)
    }
    const shown = ends.filter((end) => this.#isShown(end.index) && endTimeOf(end) !== undefined)
    const retained = this.#folds.has('handshakes') ? withoutRoutineCloses(analysis, this.lanes, shown) : shown
    yield* this.#addRows(retained.sort((a, b) => endTimeOf(b)! - endTimeOf(a)!))
  }

  /** The row of a frame's exchange; if that is folded, the row that unfolds it. Undefined if it is left out. */
  find(frame: number): { readonly row: number; readonly isFolded: boolean } | undefined {
    const { list, rows } = this
    if (frame < list.first || frame >= this.#end) return undefined
    const sides = [frame, list.partner(frame)]
    const own = sides.find((one) => this.#markOf(one) !== LEFT_OUT)
    if (own === undefined) return undefined
    const row = rows.rowAt(own)
    const kind = row < 0 ? undefined : rows.kindOf(row)
    if (this.#markOf(own) !== FOLDED) return { row, isFolded: rows.frames.at(row) !== own }
    const isInside = (kind === 'fold' || kind === 'exchange') && own <= rows.lasts.at(row)
    return { row: isInside ? row : row + 1, isFolded: true }
  }

  /** Visits the first frames of the exchanges in a range that are folded, or of those that are one arrow. */
  forEachIn([first, last]: FrameRange, what: 'folded' | 'whole', visit: (frame: number) => void): void {
    const mark = what === 'folded' ? FOLDED : WHOLE
    for (let frame = Math.max(first, this.list.first); frame <= last; frame++)
      if (this.#markOf(frame) === mark) visit(frame)
  }

  /** The frames that a row can unfold, or has unfolded. */
  rangeOf(row: number): FrameRange | undefined {
    const { rows } = this
    const [kind, frame] = [rows.kindOf(row), rows.positionOf(row)]
    const isFold = kind === 'fold' || kind === 'open-fold'
    const isRepeat = kind === 'exchange' && rows.counts.at(row) > 1
    if (!isFold && !isRepeat && rows.folded.at(row) === 0) return undefined
    const last = isFold || isRepeat ? rows.lasts.at(row) : frame - 1
    let first = frame
    let left = rows.folded.at(row)
    if (isRepeat) this.forEachIn([frame, last], 'folded', () => left--)
    while (left > 0 && first > this.#first) if (this.#markOf(--first) === FOLDED) left--
    return [first, last]
  }

  *#allExchanges(): Generator<number> {
    for (let frame = this.#first; frame < this.#end; frame++) if (isFirst(this.list, frame)) yield frame
  }

  #markOf(frame: number): number {
    return this.#marks[frame - this.#first] ?? LEFT_OUT
  }

  #isShown(connection: number): boolean {
    return this.lanes.clientOf(connection) >= 0 && this.lanes.brokerOf(connection) >= 0
  }

  #includesEnd(connection: Connection, latest: number | undefined): boolean {
    const { list, scope, options } = this
    if (options.only?.ends) return options.only.ends.has(connection.index)
    const time = endTimeOf(connection)
    const [from, to] = options.timeRange ?? [-Infinity, Infinity]
    const isDropped = this.#first > 0 && (this.#first === list.length || (time ?? 0) < list.time(this.#first))
    if (time === undefined || time < from || time > to || isDropped) return false
    // A file is listed before it is searched.
    if (this.#end < list.length && time > list.time(this.#end)) return false
    const isUsed =
      latest !== undefined && (list.partner(latest) < 0 || time - list.time(latest) < MAX_CLOSE_DELAY_MICROS)
    return scope?.includesEnd?.(connection, time, isUsed) ?? (isUsed || (!scope && options.isFiltered !== true))
  }

  #mayFold(frame: number): boolean {
    if (this.scope?.pinned?.has(frame) === true) return false
    return this.options.unfolded?.some(([first, last]) => frame >= first && frame <= last) !== true
  }

  #isQuiet(frame: number, isPoll: boolean): boolean {
    const { analysis, scope, list } = this
    if (analysis.changes.has(frame, QUIET)) return true
    const facts = analysis.factsOf(frame)
    const isSound = list.isComplete(frame) && facts?.errors.length === 0 && !facts.isMalformed
    return isPoll && isSound && scope?.isChangedBy?.(frame) === false
  }

  #mark(first: number, isShort: boolean): void {
    const { list, options } = this
    const marks = this.#marks
    const partner = list.isResponse(first) ? -1 : list.partner(first)
    const response = partner < this.#end ? partner : -1
    const kind = foldKindOf(list.apiKey(first))
    const isPoll = kind === 'polls'
    const isFree = this.#mayFold(first)
    const isFoldedKind = kind !== undefined && this.#folds.has(kind) && !(isShort && kind === 'handshakes')
    const mayFold = isFoldedKind && isFree && !this.#isOverdue(first, response)
    const isQuietRequest = mayFold && this.#isQuiet(first, isPoll)
    const isQuietResponse =
      mayFold && (response < 0 ? !lacksResponse(this.analysis.exchangeAt(first)) : this.#isQuiet(response, isPoll))
    const isInternal = isFree && this.#folds.has('brokers') && this.lanes.isFromBroker(this.lanes.linkOf(first))
    this.exchanges++
    if (options.only) {
      for (const frame of [first, response]) if (options.only.frames.has(frame)) marks[frame - this.#first] = ALONE
    } else if ((isQuietRequest && isQuietResponse) || isInternal) marks[first - this.#first] = FOLDED
    else if (response < 0 || (options.splitsAll !== true && !this.#isHeld(first, response)))
      marks[first - this.#first] = list.isResponse(first) ? ALONE : WHOLE
    else {
      // A long poll is two events, and often only one of them is news.
      if (!(isPoll && isQuietRequest)) marks[first - this.#first] = ALONE
      if (!(isPoll && isQuietResponse)) marks[response - this.#first] = ALONE
    }
  }

  /** With acks=all, the point is what followers do meanwhile, however quick they are. */
  #isHeld(request: number, response: number): boolean {
    const { list, lanes, options } = this
    if (options.held) return options.held.has(request)
    if (list.time(response) - list.time(request) > MIN_HELD_MICROS) return true
    const isFetch = list.apiKey(request) === API.Fetch
    if (!isFetch && list.apiKey(request) !== API.Produce) return false
    for (let frame = request + 1; frame < Math.min(response, request + MAX_LOOKAHEAD_FRAMES); frame++) {
      const connection = this.lanes.linkOf(frame)
      const isFollower = list.apiKey(frame) === API.Fetch && lanes.isFromBroker(connection)
      const isCause = isFetch ? list.apiKey(frame) === API.Produce : isFollower
      const isSameBroker = lanes.brokerOf(connection) === lanes.brokerOf(this.lanes.linkOf(request))
      if (isCause && isSameBroker && !list.isResponse(frame) && sharePartition(this.analysis, response, frame))
        return true
    }
    return false
  }

  /** `ends` are the connections that closed or failed, sorted with the earliest last. */
  *#addRows(ends: Connection[]): Generator<void> {
    const { list, rows } = this
    const headings = new Map(this.options.unfolded)
    let heading: FrameRange | undefined
    const late = findLateFrames(list, this.#first, this.#end, (frame) => this.#markOf(frame))
    const moved = new Set(late)
    for (let frame = this.#first; frame < this.#end; frame++) {
      if (frame % FRAMES_PER_SLICE === 0) yield
      const last = headings.size > 0 ? headings.get(frame) : undefined
      if (last !== undefined) heading = [frame, last]
      const isMoved = moved.size > 0 && moved.has(frame)
      const mark = frame < list.first || isMoved ? LEFT_OUT : this.#markOf(frame)
      if (mark === LEFT_OUT && !heading) continue
      while (late.length > 0 && list.time(late.at(-1)!) < list.time(frame)) this.#addLate(late.pop()!, frame, ends)
      if (ends.length > 0 && endTimeOf(ends.at(-1)!)! < list.time(frame)) this.#addEnds(ends, frame, list.time(frame))
      if (heading) this.#add('open-fold', ...heading)
      heading = undefined
      if (mark === FOLDED) {
        this.#fold ??= { first: frame, last: frame, count: 0 }
        this.#fold.last = frame
        this.#fold.count++
      } else if (mark === WHOLE) this.#repeat(frame)
      else if (mark === ALONE) this.#addArrow(frame)
    }
    this.#addEnds(ends, this.#end, Infinity)
    this.#endRun()
    if (this.#fold) rows.add('fold', this.#fold.first, this.#fold.last, this.#fold.count, 0)
  }

  #addLate(frame: number, position: number, ends: Connection[]): void {
    if (frame < this.list.first) return
    this.#addEnds(ends, position, this.list.time(frame))
    if (this.#markOf(frame) === WHOLE) this.#add('exchange', frame, frame)
    else this.#addArrow(frame)
    this.rows.moveLatestBefore(position)
  }

  /**
   * Adds rows for the connections that ended before a frame. A client that tries several brokers in turn gets one row
   * for each.
   */
  #addEnds(ends: Connection[], frame: number, time: number): void {
    const { lanes } = this
    const alike = new Map<string | number, { readonly index: number; count: number }>()
    while (ends.length > 0 && endTimeOf(ends.at(-1)!)! < time) {
      const end = ends.pop()!
      const { index } = end
      const key = this.#folds.has('repeats')
        ? [lanes.partyOf(index), lanes.brokerOf(index), endTitle(end)].join()
        : index
      const known = alike.get(key)
      if (known) known.count++
      else alike.set(key, { index, count: 1 })
    }
    for (const { index, count } of alike.values()) this.#add('close', frame, index, -1, count)
  }

  #addArrow(frame: number): void {
    const { list, rows } = this
    const partner = list.partner(frame)
    if (list.isResponse(frame)) {
      this.#add('response', frame, frame, this.#slots.get(partner))
      this.#slots.delete(partner)
    } else if (this.#markOf(partner) === ALONE && this.#isHeld(frame, partner)) {
      const slot = rows.freeSlot(this.lanes.brokerOf(this.lanes.linkOf(frame)))
      this.#slots.set(frame, slot)
      this.#add('request', frame, frame, slot)
    } else this.#add('request', frame, frame)
  }

  #add(kind: SequenceRowKind, frame: number, last: number, slot?: number, count = 1): void {
    const folded = this.#flushFold(frame)
    this.#endRun()
    this.rows.add(kind, frame, last, count, folded, slot)
  }

  /** Gives the pending fold a row, or returns its count. */
  #flushFold(next: number): number {
    const { list, rows } = this
    const fold = this.#fold
    if (!fold) return 0
    this.#fold = undefined
    const isLong = fold.count > 1 && list.time(Math.min(next, this.#end - 1)) - list.time(fold.first) >= MIN_FOLD_MICROS
    if (!isLong && list.hasTimes) return fold.count
    this.#endRun()
    rows.add('fold', fold.first, fold.last, fold.count, 0)
    return 0
  }

  #repeat(frame: number): void {
    const folded = this.#flushFold(frame)
    const run = this.#run
    if (run && this.#folds.has('repeats') && this.#isAlike(run.last, frame)) {
      if (run.count++ < MIN_REPEATS) run.rows.push([frame, folded])
      run.last = frame
      run.folded += folded
    } else {
      this.#endRun()
      this.#run = { rows: [[frame, folded]], count: 1, last: frame, folded }
    }
  }

  #endRun(): void {
    if (!this.#run) return
    const { rows, count, last, folded } = this.#run
    this.#run = undefined
    if (count >= MIN_REPEATS) this.rows.add('exchange', rows[0]![0], last, count, folded)
    else for (const [frame, before] of rows) this.rows.add('exchange', frame, frame, 1, before)
  }

  #isAlike(a: number, b: number): boolean {
    const { list, lanes, analysis } = this
    const [one, other] = [this.lanes.linkOf(a), this.lanes.linkOf(b)]
    if (lanes.partyOf(one) !== lanes.partyOf(other) || lanes.brokerOf(one) !== lanes.brokerOf(other)) return false
    const apiKey = list.apiKey(b)
    if (apiKey !== list.apiKey(a) || !this.#mayFold(a) || !this.#mayFold(b)) return false
    const [first, second] = [list.partner(a), list.partner(b)]
    const facts = analysis.factsOf(second)
    if (analysis.factsOf(first) !== facts || (!facts && analysis.factsOf(b)?.isOneWay !== true)) return false
    const hasErrors = facts !== undefined && facts.errors.length > 0
    if (foldKindOf(apiKey) !== undefined && !hasErrors) return false
    if (apiKey !== API.Produce)
      return hasErrors || (analysis.changes.has(b, SAME) && analysis.changes.has(second, SAME))
    const isPlain = (frame: number): boolean =>
      analysis.notes.of(frame).length === 0 && !analysis.inspection.lost.has(frame)
    return (
      hasErrors ||
      (isPlain(a) && isPlain(b) && String(analysis.factsOf(a)?.topics) === String(analysis.factsOf(b)?.topics))
    )
  }
}

/** Builds a sequence without yielding, for callers that need not share their thread. */
export function buildSequence(
  analysis: ConversationAnalysis,
  options?: SequenceOptions,
  exchanges?: Iterable<number>,
): Sequence {
  const sequence = new Sequence(analysis, options)
  Array.from(sequence.build(exchanges))
  return sequence
}
