/** Builds the list's row for an exchange, and the text for a rebalance. */
import type { Exchange, FrameFacts, FrameList, Inspection, NoteKind, Rebalance } from '../../../codec/index.ts'
import {
  API,
  apiName,
  clientIdOf,
  capitalise,
  describeMalformed,
  describeRecords,
  endpointsOf,
  formatDuration,
  formatNames,
  formatNumber,
  formatQuantity,
  hostOf,
  isRoutineError,
  latencyOf,
  outcomeOf,
  quotedText,
  usualError,
  waitOf,
} from '../../../codec/index.ts'
import type { BetweenRow, ExchangeRow } from './types.ts'

const KIND_LABELS: Readonly<Partial<Record<ReturnType<FrameList['kind']>, string>>> = {
  'sasl-token': 'SASL token',
  'record-batch': 'Batch',
  'offset-index': 'Offset index',
  'time-index': 'Time index',
  'transaction-index': 'Transaction index',
  'producer-snapshot': 'Producers',
  'text-file': 'Text',
  'printed-record': 'Record',
  'other-bytes': 'Bytes',
}

/**
 * The marks that notes give a row. Rebalances get none because they have their own row, nor do fetch sessions, which
 * are routine.
 */
const NOTE_MARKS: Readonly<Partial<Record<NoteKind, string>>> = {
  retry: 'retry',
  leader: 'new leader',
  coordinator: 'new coordinator',
  transaction: 'open transaction',
}

/** Builds an exchange's row from the frame list and from the facts that are known so far. `label` is that of its request. */
export function exchangeRow(exchange: Exchange, inspection: Inspection, label: string): ExchangeRow {
  const { list, request, response } = exchange
  const frame = request >= 0 ? request : response
  const facts = exchange.facts()
  const errors = facts.flatMap((one) => one.errors)
  const malformed = describeMalformed(facts[0], facts[1])
  const kind = list.kind(frame)
  const apiKey = list.apiKey(frame)
  const { client, broker } = endpointsOf(list.connections[list.connection(frame)]!)
  const outcome = outcomeOf(exchange)
  const { parties, brokers } = inspection.model
  const queued = inspection.queued.get(request)
  const wait = list.hasTimes ? waitOf(exchange) : undefined
  return {
    kind: 'exchange',
    frame,
    broker,
    outcome,
    brokerName: broker && capitalise(brokers.nameOf(parties.sessionOf(list.connection(frame)).listener)),
    client: clientIdOf(exchange) || hostOf(client) || client,
    isRebalance: exchange.notes().some((note) => note.kind === 'rebalance'),
    time: !list.hasTimes ? undefined : list.time(frame),
    name: KIND_LABELS[kind] ?? (apiKey < 0 ? 'Unpaired response' : apiName(apiKey, list.version(frame))),
    version: kind === 'message' ? list.version(frame) : -1,
    // The reason of a LeaveGroup is shown as a mark instead.
    about: aboutOf(facts, apiKey !== API.LeaveGroup, inspection.notes.topicName),
    summary: apiKey === API.LeaveGroup ? undefined : summaryOf(label, facts, inspection.notes.topicName),
    errors,
    malformed: malformed === '' ? undefined : { label: malformed, isResponse: request < 0 || !facts[0]!.isMalformed },
    isUsual: errors.length > 0 && errors.every(({ code }) => isRoutineError(apiKey, code)),
    notes: notesOf(exchange).concat(
      queued === undefined ? [] : `Queued for ${formatDuration(queued)} behind a long poll on this connection`,
    ),
    marks: [
      // Users often want to know why a member left.
      ...(apiKey === API.LeaveGroup ? facts.flatMap(({ reasons }) => reasons) : []),
      ...exchange.notes().flatMap((note) => NOTE_MARKS[note.kind] ?? []),
      ...(facts.some(({ throttle }) => throttle > 0) ? ['throttled'] : []),
    ],
    details: facts.flatMap(detailsOf),
    latency: !list.hasTimes ? undefined : latencyOf(exchange),
    wait: wait && wait !== 'waits' && queued !== undefined ? 'queued' : wait,
    sizes: [request < 0 ? 0 : list.size(request), response < 0 || outcome === 'tls-alert' ? 0 : list.size(response)],
  }
}

function aboutOf(facts: readonly FrameFacts[], hasReasons: boolean, topicName: (id: string) => string): string {
  const names = [...new Set(facts.flatMap(({ topics, groups }) => [...topics.map(topicName), ...groups]))]
  const contents = facts.flatMap((one) => one.contents)
  return [
    formatNames(names),
    describeRecords(facts, formatNumber),
    (hasReasons ? facts.flatMap(({ reasons }) => reasons)[0] : undefined) ?? '',
    contents[0] ?? '',
  ]
    .filter((part) => part !== '')
    .join(' · ')
}

/** The label, and then what the facts add to it. Undefined without a label. */
function summaryOf(label: string, facts: readonly FrameFacts[], topicName: (id: string) => string): string | undefined {
  if (label === '') return undefined
  const words = new Set(label.split(/[\s,;]+/).flatMap((word) => [word, word.replace(/-\d+$/, '')]))
  const others = facts.map((one, i): FrameFacts => ({
    ...one,
    topics: one.topics.filter((topic) => !words.has(topicName(topic))),
    groups: one.groups.filter((group) => !words.has(group)),
    // The label of a request counts its records.
    ...(i === 0 && words.has(one.records === 1 ? 'record' : 'records') && { records: 0 }),
  }))
  return [label, aboutOf(others, true, topicName)].filter((part) => part !== '').join(' · ')
}

/** The notes of an exchange, a sentence each: routine errors, the analysis' notes, and throttling. */
function notesOf(exchange: Exchange): string[] {
  const facts = exchange.facts()
  const throttle = Math.max(0, ...facts.map((one) => one.throttle))
  const apiKey = exchange.list.apiKey(Math.max(exchange.request, exchange.response))
  return [
    ...facts.flatMap(({ errors }) => errors.flatMap(({ code }) => usualError(apiKey, code) ?? [])),
    ...exchange.notes().map(({ text }) => text),
    ...(throttle > 0 ? [`Throttled for ${String(throttle)} ms`] : []),
  ]
}

/**
 * Longer names are truncated: Chromium takes seconds to wrap a word of 30,000 characters. The frame's fields have the
 * whole text.
 */
const MAX_NAME_LENGTH = 255
const shortName = (name: string): string => (name.length > MAX_NAME_LENGTH ? quotedText(name, MAX_NAME_LENGTH) : name)

function detailsOf({ clientId, brokers, reasons, maxWait, isReadCommitted }: FrameFacts): string[] {
  return [
    clientId === undefined ? '' : `client ${shortName(clientId)}`,
    maxWait > 0 ? `maximum wait ${formatDuration(maxWait * 1000)}` : '',
    isReadCommitted ? 'read_committed' : '',
    reasons.length > 0 ? `reason: ${reasons.map(shortName).join(', ')}` : '',
    brokers.length > 0
      ? `advertises ${brokers.length === 1 ? 'broker' : 'brokers'} ${brokers.map(shortName).join(', ')}`
      : '',
  ].filter((text) => text !== '')
}

/** A rebalance in one sentence. */
export function describeRebalanceRow(list: FrameList, one: Rebalance): Pick<BetweenRow, 'title' | 'text'> {
  const { group, members, reason, isFinished, first, last } = one
  const length = !list.hasTimes ? '' : `, ${formatDuration(list.time(last) - list.time(first))}`
  const parts = [
    isFinished ? '' : 'not finished',
    reason?.replace(/\.$/, '') ?? '',
    formatQuantity(members.size, 'member'),
  ]
  return { title: `Rebalance of ${group}${length}`, text: parts.filter((part) => part !== '').join(', ') }
}
