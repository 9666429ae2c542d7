/** An exchange, and what is between exchanges, in the words of the list. */
import { numberText } from '../../ui/number-text.ts'
import {
  getApi,
  latencyOf,
  usualError,
  waitOf,
  type Exchange,
  type FrameFacts,
  type FrameList,
  type Layout,
  type NoteKind,
  type Rebalance,
} from '../../../codec/index.ts'
import type { BetweenRow, ExchangeRow, StripPart } from './types.ts'

const KINDS: Readonly<Partial<Record<ReturnType<FrameList['kind']>, string>>> = {
  'sasl-token': 'SASL token',
  'record-batch': 'Batch',
  'offset-index': 'Offset index',
  'time-index': 'Time index',
  'transaction-index': 'Transaction index',
  'producer-snapshot': 'Producers',
  'text-file': 'Text',
}

/** Rebalances have a row of their own, and fetch sessions are nothing unusual. */
const MARKS: Readonly<Partial<Record<NoteKind, string>>> = {
  retry: 'again',
  leader: 'new leader',
  coordinator: 'new coordinator',
  transaction: 'open transaction',
}

const LEAVE_GROUP = 13

/** Names that are listed before it says how many more there are. */
const MOST_NAMES = 2

/** All that the list itself knows, and the facts so far. */
export function exchangeRow(
  exchange: Exchange,
  strips: ExchangeRow['strips'],
  pictured: Pick<ExchangeRow, 'client' | 'server' | 'awaited' | 'answers' | 'isLate' | 'isRebalance'>,
): ExchangeRow {
  const { list, request, response } = exchange
  const frame = request >= 0 ? request : response
  const facts = exchange.facts()
  const errors = facts.flatMap((one) => one.errors)
  const kind = list.kind(frame)
  const apiKey = list.apiKey(frame)
  return {
    ...pictured,
    ...{ kind: 'exchange', frame, strips },
    time: !list.hasTimes ? undefined : list.time(frame),
    name: KINDS[kind] ?? (apiKey < 0 ? 'Unknown answer' : (getApi(apiKey)?.name ?? `API ${String(apiKey)}`)),
    version: kind === 'message' ? list.version(frame) : -1,
    // A member that leaves has its reason as a mark.
    about: aboutOf(facts, apiKey !== LEAVE_GROUP),
    errors,
    isUsual: errors.length > 0 && errors.every(({ code }) => usualError(apiKey, code) !== undefined),
    notes: notesOf(exchange),
    marks: [
      // Why a member leaves is often what somebody looks for.
      ...(apiKey === LEAVE_GROUP ? facts.flatMap(({ reasons }) => reasons) : []),
      ...exchange.notes().flatMap((note) => MARKS[note.kind] ?? []),
      ...(facts.some(({ throttle }) => throttle > 0) ? ['throttled'] : []),
    ],
    told: facts.flatMap(toldOf),
    answer:
      kind !== 'message'
        ? 'alone'
        : request < 0
          ? 'alone'
          : response >= 0
            ? 'answered'
            : facts.some(({ isOneWay }) => isOneWay)
              ? 'one-way'
              : exchange.isAwaited?.() === true
                ? 'awaited'
                : 'unanswered',
    latency: !list.hasTimes ? undefined : latencyOf(exchange),
    wait: !list.hasTimes ? undefined : waitOf(exchange),
    sizes: [request < 0 ? 0 : list.size(request), response < 0 ? 0 : list.size(response)],
  }
}

function aboutOf(facts: readonly FrameFacts[], hasReasons: boolean): string {
  const records = facts.reduce((sum, one) => sum + one.records, 0)
  const names = [...new Set(facts.flatMap(({ topics, groups }) => [...topics, ...groups]))]
  const contents = facts.flatMap((one) => one.contents)
  const more = names.length - MOST_NAMES
  return [
    records > 0 ? `${numberText(records)} record${records === 1 ? '' : 's'}` : '',
    (hasReasons ? facts.flatMap(({ reasons }) => reasons)[0] : undefined) ?? '',
    names.slice(0, MOST_NAMES).join(', ') + (more > 0 ? ` and ${String(more)} more` : ''),
    contents[0] ?? '',
  ]
    .filter((part) => part !== '')
    .join(' · ')
}

/** What is worth a look, a sentence each. */
function notesOf(exchange: Exchange): string[] {
  const facts = exchange.facts()
  const throttle = Math.max(0, ...facts.map((one) => one.throttle))
  const apiKey = exchange.list.apiKey(Math.max(exchange.request, exchange.response))
  return [
    ...facts.flatMap(({ errors }) => errors.flatMap(({ code }) => usualError(apiKey, code) ?? [])),
    ...exchange.notes().map(({ text }) => text),
    ...(throttle > 0 ? [`Throttled: the client has to wait ${String(throttle)} ms`] : []),
  ]
}

function toldOf({ clientId, brokers, reasons, maxWait, isReadCommitted }: FrameFacts): string[] {
  return [
    clientId === undefined ? '' : `client ${clientId}`,
    maxWait > 0 ? `lets the broker wait up to ${timeText(maxWait * 1000)}` : '',
    isReadCommitted ? 'asks only for records of finished transactions' : '',
    reasons.length > 0 ? `reason: ${reasons.join(', ')}` : '',
    brokers.length > 0 ? `names ${brokers.length === 1 ? 'broker' : 'the brokers'} ${brokers.join(', ')}` : '',
  ].filter((text) => text !== '')
}

/** Bytes by region, in the order in which these begin. */
export function stripOf(layout: Layout): StripPart[] {
  const sizes = new Map<StripPart[0], number>()
  for (let row = 0; row < layout.rowCount; row++) {
    if (!layout.isLeaf(row)) continue
    const { region } = layout.shape(row)
    sizes.set(region, (sizes.get(region) ?? 0) + layout.end(row) - layout.start(row))
  }
  return [...sizes]
}

/** `40 ms`, `3.00 s`, `2 min`. */
export const timeText = (micros: number): string =>
  micros < 1e6
    ? `${(micros / 1e3).toFixed(micros < 1e4 ? 1 : 0)} ms`
    : micros < 60e6
      ? `${(micros / 1e6).toFixed(2)} s`
      : `${(micros / 60e6).toFixed(1)} min`

/** A rebalance in one sentence. */
export function rebalanceWords(list: FrameList, one: Rebalance): Pick<BetweenRow, 'title' | 'text'> {
  const { group, members, reason, isFinished, first, last } = one
  const length = !list.hasTimes ? '' : `, ${timeText(list.time(last) - list.time(first))}`
  const parts = [
    isFinished ? '' : 'not finished',
    reason?.replace(/\.$/, '') ?? '',
    `${String(members.size)} member${members.size === 1 ? '' : 's'}`,
  ]
  return { title: `Rebalance of ${group}${length}`, text: parts.filter((part) => part !== '').join(', ') }
}
