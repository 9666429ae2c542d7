/**
 * Gives the rows of a sequence their titles and labels. Only this step reads bytes, so the page runs it just for the
 * rows in view.
 */
import { bisect } from '../../bytes/bisect.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { maskFrame } from '../../conversation/frame-secrets.ts'
import { specOf } from '../../conversation/listed-spec.ts'
import { findField } from '../../layout/find-field.ts'
import { formatCount, formatDuration } from '../../bytes/quantities.ts'
import { decodeAs, decodePlain } from '../../frame/decode.ts'
import { openedAs } from '../../frame/choose-format.ts'
import type { Layout } from '../../layout/layout.ts'
import { KNOWN_TOPICS } from '../../nested/field-formats.ts'
import type { ConversationAnalysis } from '../analysis.ts'
import { isFirst } from '../exchanges.ts'
import { METADATA_TOPIC } from '../facts/topic-index.ts'
import { hasFailed, lacksResponse, OUTCOME_LABELS, outcomeOf } from '../outcome.ts'
import { isRoutineError } from '../usual-errors.ts'
import { picksOf } from './api-fields.ts'
import { CHANGED, foldKindOf, QUIET } from '../changes/changes.ts'
import { endTimeOf, endTitle, failureOf, isClosedWhileWaiting } from './connection-ends.ts'
import {
  type ArrowLabel,
  type ArrowRow,
  type FoldRow,
  type FrameRange,
  isLongPause,
  type LabelPart,
  type SequenceRow,
} from './diagram.ts'
import { PROXIES } from './lanes.ts'
import { fieldsAt, partitionsIn } from './partition-picks.ts'
import { join, type PickContext, text } from './picks.ts'
import { MIN_HELD_MICROS, type Sequence } from './sequence.ts'
import { traitsOf } from '../api-traits.ts'

/** Undefined for a frame that was not read. Its arrow then has only what the analysis knows. */
export type BytesOf = (frame: number) => Uint8Array | undefined

/** In larger frames, the records of Kafka's own topics are only counted. */
const MAX_OPENED_BYTES = 1 << 16
const MAX_FOLDED_APIS = 3

/** The frames whose bytes `describeRows` needs. */
export function framesOfRows({ rows, list }: Sequence, from: number, to: number): number[] {
  const frames: number[] = []
  for (let row = from; row < Math.min(to, rows.length); row++) {
    const [kind, frame] = [rows.kindOf(row), rows.frames.at(row)]
    if (frame < list.first) continue
    if (kind === 'exchange' || kind === 'request' || kind === 'response') frames.push(frame)
    if (kind === 'exchange' && list.partner(frame) >= 0) frames.push(list.partner(frame))
  }
  return frames
}

/** The rows from `from` to before `to`. */
export function describeRows(sequence: Sequence, from: number, to: number, bytesOf: BytesOf): SequenceRow[] {
  const { rows, list } = sequence
  return rows.barsOf(from, Math.min(to, rows.length)).map((bars, i): SequenceRow => {
    const index = from + i
    const [kind, frame, last] = [rows.kindOf(index), rows.frames.at(index), rows.lasts.at(index)]
    const [time] = timesOf(sequence, index)
    const previous = index > 0 ? timesOf(sequence, index - 1)[1] : time
    // Between chosen frames, only the chooser knows whether something is left out.
    const isPause = isLongPause(time - previous) && !sequence.options.only && rows.frames.at(index - 1) >= list.first
    const range = sequence.rangeOf(index)
    const base = {
      index,
      bars,
      range,
      folded: rows.folded.at(index),
      time: list.hasTimes ? time : undefined,
      ...(isPause && { pause: time - previous }),
    }
    if (kind === 'close') return { ...base, ...describeClose(sequence, index) }
    // Live traffic drops its oldest frames.
    if (kind === 'fold' || kind === 'open-fold' || frame < list.first)
      return { ...base, range: [frame, last], ...describeFold(sequence, [frame, last], kind === 'open-fold') }
    return { ...base, ...describeArrow(sequence, index, kind, bytesOf) }
  })
}

/** When a row begins and ends. */
function timesOf(sequence: Sequence, row: number): [start: number, end: number] {
  const { rows, list } = sequence
  const [kind, frame, last] = [rows.kindOf(row), rows.frames.at(row), rows.lasts.at(row)]
  const start = kind === 'close' ? endTimeOf(list.connections[last]!)! : list.time(frame)
  if (kind === 'close' || kind === 'open-fold') return [start, start]
  // A fold can begin with a frame that was listed late.
  const earliest = kind === 'fold' && row > 0 && rows.kindOf(row - 1) !== 'fold' ? timesOf(sequence, row - 1)[0] : start
  return [Math.max(start, earliest), Math.max(start, earliest, list.time(last))]
}

type Own<Row> = Omit<Row, 'index' | 'bars' | 'range' | 'folded' | 'time'>

function describeFold(sequence: Sequence, range: FrameRange, isOpen: boolean): Own<FoldRow> {
  const { list, lanes, analysis } = sequence
  const counts = lanes.shown.map(() => 0)
  /** By API key, times 2, plus 1 for an empty poll. */
  const byApi = new Map<number, number>()
  sequence.forEachIn(range, 'folded', (frame) => {
    counts[lanes.clientOf(lanes.linkOf(frame))]!++
    const apiKey = list.apiKey(frame)
    const response = list.partner(frame)
    const isEmpty = foldKindOf(apiKey) === 'polls' && (response < 0 || analysis.changes.has(response, QUIET))
    byApi.set(2 * apiKey + Number(isEmpty), (byApi.get(2 * apiKey + Number(isEmpty)) ?? 0) + 1)
  })
  const apis = [...byApi].sort((a, b) => b[1] - a[1])
  const texts = apis
    .slice(0, MAX_FOLDED_APIS)
    .map(([key, count]) => `${formatCount(count, '', '')}${key & 1 ? 'empty ' : ''}${apiName(key >> 1)}`)
  const others = apis.slice(MAX_FOLDED_APIS).reduce((sum, [, count]) => sum + count, 0)
  if (others > 0) texts.push(formatCount(others, 'other'))
  const span = list.time(range[1]) - list.time(range[0])
  const title = [span > 0 ? formatDuration(span) : '', texts.join(', ')].filter(Boolean).join(': ')
  return { kind: 'fold', isOpen, title, counts, stateFrame: isOpen ? range[0] - 1 : range[1] }
}

/** The row of a close stands at the next frame that is drawn, which can be much later. */
export function lastFrameBy(list: FrameList, time: number, end: number): number {
  return bisect(Math.min(list.first, end), end, (frame) => list.time(frame) <= time) - 1
}

/** Nodes find the leader of the KRaft quorum by trial, and learn of a new epoch by being refused (KIP-595). */
function isRoutine(analysis: ConversationAnalysis, response: number, code: number): boolean {
  const { list, notes } = analysis
  if (isRoutineError(list.apiKey(response), code)) return true
  if (code !== ERROR.NOT_LEADER_OR_FOLLOWER && code !== ERROR.FENCED_LEADER_EPOCH) return false
  const topics = analysis.factsOf(list.partner(response))?.topics ?? []
  return (
    traitsOf(list.apiKey(response)).concerns === 'quorum' ||
    (topics.length === 1 && notes.topicName(topics[0]!) === METADATA_TOPIC)
  )
}

/** The request that the end of a connection leaves without a response, or -1. */
export const pendingRequestOf = ({ notes: { model } }: Sequence['analysis'], connection: number): number =>
  model.parties.oldestPending(model.parties.sessionOf(connection))

function describeClose({ rows, list, lanes, analysis }: Sequence, row: number): Own<ArrowRow> {
  const connection = list.connections[rows.lasts.at(row)]!
  const { index, closed, tls } = connection
  const failure = failureOf(connection)
  const [client, broker] = [lanes.clientOf(index), lanes.brokerOf(index)]
  const isByBroker = (failure === undefined ? closed : tls?.failure)?.by === 'broker'
  const pending = pendingRequestOf(analysis, index)
  const isOwed = pending >= 0 && (isByBroker || isClosedWhileWaiting(analysis, connection))
  return {
    kind: 'close',
    exchange: -1,
    stateFrame: lastFrameBy(list, endTimeOf(connection)!, rows.frames.at(row)),
    from: isByBroker ? broker : client,
    to: isByBroker ? client : broker,
    title: endTitle(connection).replace('broker', lanes.shown[broker]!.section === PROXIES ? 'proxy' : 'broker'),
    count: rows.counts.at(row),
    client: lanes.sharedName(index),
    request: isOwed ? { frame: -1, parts: [text(`${apiName(list.apiKey(pending))} gets no response`)] } : undefined,
    response: undefined,
    isFailed: isOwed || isByBroker || failure !== undefined,
  }
}

function describeArrow(sequence: Sequence, row: number, kind: ArrowRow['kind'], bytesOf: BytesOf): Own<ArrowRow> {
  const { rows, list, lanes, analysis } = sequence
  const [frame, last, count] = [rows.frames.at(row), rows.lasts.at(row), rows.counts.at(row)]
  const first = isFirst(list, frame) ? frame : list.partner(frame)
  const exchange = analysis.exchangeAt(first)
  const { request, response } = exchange
  const connection = lanes.linkOf(frame)
  const [client, broker] = [lanes.clientOf(connection), lanes.brokerOf(connection)]
  const latency = request < 0 || response < 0 ? 0 : list.time(response) - list.time(request)
  const requestLabel = kind === 'response' ? undefined : labelOf(sequence, request, bytesOf(request))
  const responseLabel =
    kind === 'request' || response < 0 ? undefined : labelOf(sequence, response, bytesOf(response), requestLabel?.only)
  const remarks = [
    kind !== 'response' && exchange.notes().some((note) => note.kind === 'retry') ? [text('retry')] : [],
    kind === 'request' && rows.hasBar(row) && latency > MIN_HELD_MICROS
      ? [text(`${isMostlyQueued(list, request, response) ? 'queued' : 'held'} for ${formatDuration(latency)}`)]
      : [],
  ]
  const isMissing = lacksResponse(exchange)
  const outcome = OUTCOME_LABELS[outcomeOf(exchange)]
  const errors = analysis.factsOf(response)?.errors ?? []
  const isExcused = errors.length > 0 && errors.every(({ code }) => isRoutine(analysis, response, code))
  const isFailed = kind !== 'request' && (isMissing || (hasFailed(exchange) && !isExcused))
  const missing: ArrowLabel = { frame: -1, parts: [{ kind: isFailed ? 'error' : 'text', text: outcome }] }
  const total = count > 1 ? totalOf(sequence, [frame, last]) : undefined
  const isToken = list.kind(frame) === 'sasl-token'
  return {
    kind,
    exchange: first,
    stateFrame: kind === 'exchange' ? Math.max(last, list.partner(last)) : frame,
    from: kind === 'response' ? broker : client,
    to: kind === 'response' ? client : broker,
    title: isToken
      ? 'SASL token'
      : list.apiKey(frame) < 0
        ? 'Unknown'
        : apiName(list.apiKey(frame), list.version(frame)),
    count,
    client: lanes.sharedName(connection),
    request: requestLabel && { frame: request, parts: join([total ?? requestLabel.parts, ...remarks]) },
    response:
      kind !== 'request' && outcome !== '' && outcome !== OUTCOME_LABELS['one-way']
        ? missing
        : responseLabel && {
            frame: response,
            parts: total ? responseLabel.errors : orNoError(responseLabel.parts, kind),
          },
    isFailed,
  }
}

/** A response with an arrow of its own needs a label. */
const orNoError = (parts: LabelPart[], kind: ArrowRow['kind']): LabelPart[] =>
  parts.length === 0 && kind === 'response' ? [text('no error')] : parts

/** For repeated Produce requests: `stock-1, 6000 records`. */
function totalOf(sequence: Sequence, range: FrameRange): LabelPart[] | undefined {
  const { analysis } = sequence
  const partitions = new Set<object | string>()
  let records = 0
  sequence.forEachIn(range, 'whole', (frame) => {
    records += analysis.factsOf(frame)?.records ?? 0
    analysis.changes.forEachMention(frame, (subject) => partitions.add(subject))
  })
  if (records === 0) return undefined
  let name = analysis.factsOf(range[0])?.topics.map(analysis.notes.topicName).join(', ') ?? ''
  if (partitions.size === 1)
    analysis.changes.forEachMention(range[0], (one) => (name = typeof one === 'string' ? one : one.name))
  return [text(`${visibleText(name)}, `), { kind: 'value', text: String(records) }, text(' records')]
}

interface FrameLabel {
  readonly parts: LabelPart[]
  readonly errors: LabelPart[]
  /** Its partition, if it has only one. */
  readonly only?: string | undefined
}

/** A frame with the records of Kafka's own topics opened. */
export function decodeListed({ list, notes }: ConversationAnalysis, frame: number, captured: Uint8Array): Layout {
  const bytes = list.beforeGap(frame, captured)
  const spec = specOf(list, frame, bytes)
  if (bytes.length > MAX_OPENED_BYTES && foldKindOf(list.apiKey(frame)) === 'polls') return decodePlain(bytes, spec)
  const layout = decodeAs(bytes, spec)
  if (list.apiKey(frame) !== API.Fetch) return layout
  // Only the conversation knows that a topic id is that of one of Kafka's own topics.
  const own = partitionsIn({ layout, row: 0, topicName: notes.topicName, rank: () => 0 })
    .filter(({ topic }) => KNOWN_TOPICS.includes(topic))
    .map(({ row, topic }) => [layout.path(row), `topic:${topic}`] as const)
  return own.length === 0 ? layout : openedAs(layout, new Map(own))
}

function labelOf(
  { list, analysis, scope, options }: Sequence,
  frame: number,
  bytes: Uint8Array | undefined,
  known?: string,
): FrameLabel {
  const apiKey = list.apiKey(frame)
  const isResponse = list.isResponse(frame)
  if (apiKey < 0 && isResponse && list.kind(frame) === 'message')
    return { parts: [text('its request was not captured')], errors: [] }
  const isReadable = bytes !== undefined && apiKey >= 0 && list.kind(frame) === 'message'
  const layout = isReadable ? decodeListed(analysis, frame, maskFrame(list, frame, bytes)) : undefined
  const row = layout?.row('body') ?? -1
  const facts = analysis.factsOf(frame)
  const isMalformed =
    facts?.isMalformed ?? (list.isComplete(frame) && layout?.tape.problems.some(({ severity }) => severity === 'error'))
  const errors = join(
    (facts?.errors ?? []).map(({ code, name }): LabelPart[] => {
      const at = layout ? findField(layout, /errorcode$/i, (value) => value === code) : -1
      return [
        {
          kind: isRoutine(analysis, frame, code) ? 'routine' : 'error',
          text: name,
          ...(at >= 0 && { path: layout!.path(at) }),
        },
      ]
    }),
  )
  // The field values of a malformed frame cannot be trusted.
  if (isMalformed) return { parts: join([[{ kind: 'error', text: 'malformed' }], errors]), errors }
  const lacksRecords = list.withoutRecords.has(frame)
  const truncated = list.isTruncated(frame) && !lacksRecords ? [text('truncated')] : []
  if (!layout || row < 0) {
    const topics = facts?.topics.map((topic) => [text(visibleText(analysis.notes.topicName(topic)))]) ?? []
    return { parts: join([errors, ...topics.slice(0, 2), truncated]), errors }
  }
  const changed = new Set<string>()
  analysis.changes.forEachMention(frame, (subject, how) => {
    if (how === CHANGED && typeof subject !== 'string') changed.add(subject.name)
  })
  const isPreferred = (name: string): boolean => scope?.prefers?.(name) ?? name === options.partitionOf?.(frame)
  const rank = (name: string): number => 2 * Number(isPreferred(name)) + Number(changed.has(name))
  const context: PickContext = { layout, row, topicName: analysis.notes.topicName, rank, known, lacksRecords }
  const proving = fieldsAt(options.pathsOf?.(frame) ?? [])(context)
  const picked = proving.length > 0 ? [proving] : picksOf(apiName(apiKey), isResponse).map((pick) => pick(context))
  const named = isResponse ? [] : partitionsIn(context)
  const best = named.reduce((max, { name }) => Math.max(max, rank(name)), 0)
  const shown = named.filter(({ name }) => rank(name) === best)
  return { parts: join([errors, ...picked, truncated]), errors, only: shown.length === 1 ? shown[0]!.name : undefined }
}

/** A broker serves one request of a connection at a time, so a request can spend its latency behind an earlier one. */
function isMostlyQueued(list: FrameList, request: number, response: number): boolean {
  const halfway = (list.time(request) + list.time(response)) / 2
  for (let frame = response - 1; frame > request && list.time(frame) > halfway; frame--)
    if (list.connection(frame) === list.connection(request) && list.isResponse(frame)) return true
  return false
}
