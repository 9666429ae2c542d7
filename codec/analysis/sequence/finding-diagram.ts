/**
 * Draws the evidence of a finding: the arrows of its steps in the order of time, the other side of their exchanges, the
 * last good exchange before them, and folds for the rest.
 */
import { formatCount, formatDuration } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { ConversationAnalysis } from '../analysis.ts'
import { framesOf, isFirst } from '../exchanges.ts'
import type { ConnectionEvent, EvidenceStep } from '../findings/evidence.ts'
import { hasFailed, lacksResponse, OUTCOME_LABELS, outcomeOf } from '../outcome.ts'
import { describeRows, lastFrameBy, pendingRequestOf } from './describe-rows.ts'
import { type ArrowRow, type Diagram, type FrameRange, isLongPause, type Lane, type SequenceRow } from './diagram.ts'
import { withRoles } from './lane-roles.ts'
import { buildSequence, type Sequence } from './sequence.ts'

type Evidence = readonly EvidenceStep[]

/** Gives the bytes of these frames, to label their arrows. A frame may be missing. */
type ReadFrames = (frames: readonly number[]) => Promise<ReadonlyMap<number, Uint8Array>>

export interface EvidenceRow {
  readonly row: SequenceRow
  /** The steps that it proves, counted from 1. None for a fold, or for an arrow that is only context. */
  readonly steps: readonly number[]
}

export interface FindingDiagram {
  readonly lanes: readonly Lane[]
  /** Empty for a log, which has no parties. */
  readonly rows: readonly EvidenceRow[]
}

/** How far to look back for the last good exchange. */
const MAX_LOOKBACK_FRAMES = 10_000

const EVENT_TITLES: Readonly<Record<ConnectionEvent['kind'], string>> = {
  opened: 'Connection opened',
  refused: 'Connection refused',
  unanswered: 'Connection attempt unanswered',
  closed: 'Connection closed',
  reset: 'Connection reset',
}

/** `unfolded` are the frames that the user has asked for in addition. */
export async function drawFinding(
  read: ReadFrames,
  analysis: ConversationAnalysis,
  evidence: Evidence,
  unfolded: readonly FrameRange[],
): Promise<FindingDiagram> {
  const { list } = analysis
  const isTraffic = (frame: number): boolean =>
    frame >= list.first && frame < analysis.searched && list.kind(frame) !== 'record-batch'
  const proofs = evidence.flatMap(({ frames }) => frames.map(({ frame }) => frame)).filter(isTraffic)
  const foreign = [...new Set(proofs)].filter((frame) => list.kind(frame) === 'other-bytes')
  const ends = new Set([
    ...evidence.flatMap(({ events }) => events.map(({ connection }) => connection)),
    ...foreign.map((frame) => list.connection(frame)),
  ])
  const frames = new Set(
    [
      ...[...proofs, ...lastGoodExchange(analysis, Math.min(...proofs))].flatMap((one) => [one, list.partner(one)]),
      ...[...ends].filter((one) => list.connections[one]?.closed).map((one) => pendingRequestOf(analysis, one)),
      ...unfolded.flatMap(([first, last]) => Array.from({ length: last + 1 - first }, (_, i) => first + i)),
    ].filter(isTraffic),
  )
  const bytes = await read([...frames].sort((a, b) => a - b))
  const exchanges = new Set([...frames].map((frame) => (isFirst(list, frame) ? frame : list.partner(frame))))
  const pathsOf = (frame: number): string[] =>
    evidence.flatMap((step) => step.frames.find((one) => one.frame === frame)?.paths ?? [])
  const sequence = buildSequence(
    analysis,
    { only: { frames, ends }, folds: [], pathsOf },
    [...exchanges].sort((a, b) => a - b),
  )
  const stepsWith = (test: (step: EvidenceStep) => boolean): number[] =>
    evidence.flatMap((step, i) => (test(step) ? i + 1 : []))
  const stepsOfFrame = (frame: number): number[] => stepsWith((step) => step.frames.some((one) => one.frame === frame))
  const stepsOfEvent = (connection: number, isOpening: boolean): number[] =>
    stepsWith(({ events }) =>
      events.some((one) => one.connection === connection && (one.kind === 'opened') === isOpening),
    )

  const drawnEnds = new Set<number>()
  const rows = describeRows(sequence, 0, Infinity, (frame) => bytes.get(frame)).map((row): EvidenceRow => {
    if (row.kind !== 'close') return { row: withOutcome(analysis, row), steps: stepsOfFrame(row.stateFrame) }
    const connection = sequence.rows.lasts.at(row.index)
    drawnEnds.add(connection)
    return { row, steps: stepsOfEvent(connection, false) }
  })
  for (const frame of foreign) insert(rows, { row: foreignRow(sequence, frame), steps: stepsOfFrame(frame) })
  const events = new Map(evidence.flatMap((step) => step.events.map((one) => [`${one.connection} ${one.kind}`, one])))
  for (const event of events.values()) {
    const isOpening = event.kind === 'opened'
    if (isOpening || !drawnEnds.has(event.connection))
      insert(rows, { row: eventRow(sequence, event), steps: stepsOfEvent(event.connection, isOpening) })
  }
  return {
    lanes: withRoles(sequence, evidence, proofs, [...frames], [...ends]),
    rows: withFolds(list, rows, frames, analysis.searched),
  }
}

/** The frames of the exchange of the same connection and API before this frame's, if it went well. */
function lastGoodExchange(analysis: ConversationAnalysis, proof: number): readonly number[] {
  const { list } = analysis
  if (!Number.isFinite(proof) || list.kind(proof) !== 'message') return []
  const start = isFirst(list, proof) ? proof : list.partner(proof)
  for (let frame = start - 1; frame >= Math.max(list.first, start - MAX_LOOKBACK_FRAMES); frame--) {
    const isAlike = list.connection(frame) === list.connection(start) && list.apiKey(frame) === list.apiKey(start)
    if (!isAlike || !list.isResponse(frame) || list.partner(frame) < list.first) continue
    return hasFailed(analysis.exchangeAt(list.partner(frame))) ? [] : framesOf(list, list.partner(frame))
  }
  return []
}

/** A request that gets no response says so, since no arrow will. */
function withOutcome(analysis: ConversationAnalysis, row: SequenceRow): SequenceRow {
  const exchange = row.kind === 'request' ? analysis.exchangeAt(row.exchange) : undefined
  if (row.kind !== 'request' || !exchange || !lacksResponse(exchange)) return row
  return { ...row, response: { frame: -1, parts: [{ kind: 'error', text: OUTCOME_LABELS[outcomeOf(exchange)] }] } }
}

const PLAIN_ROW = { index: -1, bars: [], folded: 0, range: undefined } as const

function plainArrow({ list, lanes }: Sequence, connection: number, isFromBroker: boolean, time: number) {
  const [client, broker] = [lanes.clientOf(connection), lanes.brokerOf(connection)]
  return {
    ...PLAIN_ROW,
    time: list.hasTimes ? time : undefined,
    exchange: -1,
    from: isFromBroker ? broker : client,
    to: isFromBroker ? client : broker,
    count: 1,
    client: lanes.sharedName(connection),
    request: undefined,
    response: undefined,
  }
}

function foreignRow(sequence: Sequence, frame: number): ArrowRow {
  const { list } = sequence
  const isResponse = list.isResponse(frame)
  return {
    ...plainArrow(sequence, list.connection(frame), isResponse, list.time(frame)),
    kind: isResponse ? 'response' : 'request',
    title: 'Bytes that are not a Kafka frame',
    stateFrame: frame,
    isFailed: true,
  }
}

function eventRow(sequence: Sequence, { connection, kind, by, time }: ConnectionEvent): ArrowRow {
  const isFromBroker = by === 'broker' && (kind === 'closed' || kind === 'reset')
  return {
    ...plainArrow(sequence, connection, isFromBroker, time),
    kind: kind === 'opened' ? 'request' : 'close',
    title: EVENT_TITLES[kind],
    // A connection opens before the frames that have the same time.
    stateFrame: lastFrameBy(sequence.list, kind === 'opened' ? time - 1 : time, sequence.analysis.searched),
    isFailed: by === 'broker',
  }
}

/** The bars of held requests that reach a row also run through one that is put above it. */
const barsAbove = (next: SequenceRow | undefined): SequenceRow['bars'] =>
  next?.bars.flatMap((bar) => (bar.part === 'start' ? [] : { ...bar, part: 'middle' })) ?? []

function insert(rows: EvidenceRow[], { row, steps }: EvidenceRow): void {
  const isLater = (other: SequenceRow): boolean =>
    other.time === row.time ? other.stateFrame > row.stateFrame || other.kind === 'close' : other.time! > row.time!
  const found = rows.findIndex((one) => isLater(one.row))
  const at = found < 0 ? rows.length : found
  rows.splice(at, 0, { row: { ...row, bars: barsAbove(rows[at]?.row) }, steps })
}

/** Puts a fold wherever exchanges begin that are not drawn, except between arrows that are close in time. */
function withFolds(list: FrameList, rows: readonly EvidenceRow[], drawn: ReadonlySet<number>, end: number) {
  const all: EvidenceRow[] = []
  let from = list.first
  /** Undefined if nothing is left out. */
  const foldUpTo = (last: number) => {
    let [first, count] = [-1, 0]
    for (; from <= last; from++) {
      if (!isFirst(list, from) || drawn.has(from) || list.kind(from) !== 'message') continue
      if (count++ === 0) first = from
    }
    const range: FrameRange = [first, drawn.has(last) ? last - 1 : last]
    return count === 0 ? undefined : { count, range }
  }
  const addFold = (title: string, range: FrameRange, next?: SequenceRow): void => {
    const fold = { kind: 'fold', isOpen: false, counts: [], time: undefined, stateFrame: range[1] } as const
    all.push({ row: { ...PLAIN_ROW, ...fold, title, range, bars: barsAbove(next) }, steps: [] })
  }
  for (const [i, { row, steps }] of rows.entries()) {
    const fold = foldUpTo(row.stateFrame)
    const span = (row.time ?? 0) - (rows[i - 1]?.row.time ?? 0)
    const isShort = i > 0 && list.hasTimes && !isLongPause(span)
    const during = span > 0 ? ` in ${formatDuration(span)}` : ''
    if (fold && i === 0) addFold(formatCount(fold.count, 'earlier exchange'), fold.range, row)
    else if (fold && !isShort) addFold(formatCount(fold.count, 'exchange') + during, fold.range, row)
    if (!fold && i > 0 && isLongPause(span)) all.push({ row: { ...row, pause: span }, steps })
    else all.push({ row, steps })
  }
  const rest = rows.length > 0 ? foldUpTo(end - 1) : undefined
  if (rest) addFold(formatCount(rest.count, 'later exchange'), rest.range)
  return all
}

/** Puts the text of each step above its first arrow. */
export function withStepTexts(
  { lanes, rows }: FindingDiagram,
  evidence: readonly Pick<EvidenceStep, 'text'>[],
): Diagram {
  const noteAbove = (row: SequenceRow, step: number): SequenceRow => ({
    ...row,
    kind: 'fold',
    isOpen: false,
    counts: [],
    time: undefined,
    title: `${step}. ${visibleText(evidence[step - 1]?.text ?? '')}`,
    bars: barsAbove(row),
  })
  const isFirstOf = (step: number, index: number): boolean =>
    rows.findIndex(({ steps }) => steps.includes(step)) === index
  return {
    lanes,
    rows: rows.flatMap(({ row, steps }, index) => {
      const notes = steps.filter((step) => isFirstOf(step, index)).map((step) => noteAbove(row, step))
      // A pause comes before the notes.
      return [...notes, row].map((one, i) => (i === 0 ? one : { ...one, pause: undefined }))
    }),
  }
}
