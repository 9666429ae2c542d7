/** An exchange, and how it ended: its latency, why it has no response, and whether it failed. */
import { type FrameFacts, isTlsAlert, lacksMaxWait } from './facts/frame-facts.ts'
import type { FrameList } from '../conversation/frame-list.ts'
import type { Note } from './notes.ts'
import type { ListedRecord } from './records/listed-record.ts'
import { isRoutineError } from './usual-errors.ts'
import { API } from '../catalog/api-keys.ts'
import { keptAllOn } from './model/sight.ts'
import { isLongPoll } from './api-traits.ts'
import { endOfWait } from '../conversation/unseen.ts'

/** A request with its response, or one of them. */
export interface Exchange {
  readonly list: FrameList
  /** The indices of its frames; -1 for one that is missing. */
  readonly request: number
  readonly response: number
  /** The facts of its frames, the request's first. */
  readonly facts: () => readonly FrameFacts[]
  /** Retries, leader changes and the like. */
  readonly notes: () => readonly Note[]
  /** Whether the response can still come. */
  readonly isAwaited?: () => boolean
  /** Whether it is a Produce request with acks=0 after which the broker closed the connection. */
  readonly isLost?: () => boolean
  readonly bytes: () => readonly Uint8Array[]
  /** Searches its records with schemas and topic names. `decodes` says whether the test looks at keys or values. */
  readonly someRecord?: (test: (record: ListedRecord) => boolean, decodes: boolean) => boolean
  /** In a list of records: the one that is being filtered. */
  readonly record?: ListedRecord
}

type Frames = Pick<Exchange, 'list' | 'request' | 'response'>

/** The frame that identifies an exchange. */
export const firstFrameOf = ({ request, response }: Frames): number => (request >= 0 ? request : response)

/** Microseconds between request and response; undefined without one of them. */
export const latencyOf = ({ list, request, response }: Frames): number | undefined =>
  request < 0 || response < 0 || list.untimed.has(response) ? undefined : list.time(response) - list.time(request)

// Times are in microseconds.
const MIN_LATE_MICROS = 10_000
const MIN_SLOW_MICROS = 100_000
/** How far a long poll can overrun its maximum wait before it is slow. */
const POLL_GRACE_MICROS = 500_000
/** The default of request.timeout.ms. */
const REQUEST_TIMEOUT_MICROS = 30e6
/** A client that closes sooner has not given up on the response, but is shutting down. */
const MIN_TIMEOUT_MICROS = 5e6

/**
 * Classifies the latency: `waits` is a long poll within its allowed time. Undefined for a quick response, and without
 * one.
 */
export function waitOf(exchange: Frames & Partial<Pick<Exchange, 'facts'>>): 'waits' | 'late' | 'slow' | undefined {
  const latency = latencyOf(exchange) ?? 0
  if (latency < MIN_LATE_MICROS) return undefined
  if (!isLongPoll(exchange.list.apiKey(exchange.request))) return latency < MIN_SLOW_MICROS ? 'late' : 'slow'
  const allowed = exchange.facts?.()[0]?.maxWait ?? 0
  return allowed > 0 && latency > allowed * 1000 + POLL_GRACE_MICROS ? 'slow' : 'waits'
}

/** What is shown in place of a latency. */
export const OUTCOME_LABELS = {
  answered: '',
  alone: '',
  'one-way': 'acks=0',
  awaited: 'pending',
  'tls-alert': 'TLS alert',
  'broker-closed': 'broker closed',
  'client-closed': 'client closed',
  'capture-ended': 'capture ended',
  unanswered: 'no response',
} as const
export type ExchangeOutcome = keyof typeof OUTCOME_LABELS

export function outcomeOf(exchange: Exchange): ExchangeOutcome {
  const { list, request, response } = exchange
  if (response >= 0 && isTlsAlert(list, response)) return 'tls-alert'
  if (request < 0 || list.kind(request) !== 'message') return 'alone'
  if (response >= 0) return 'answered'
  const [facts] = exchange.facts()
  if (facts?.isOneWay === true) return exchange.isLost?.() === true ? 'broker-closed' : 'one-way'
  if (list.loggedAlone.has(request)) return 'alone'
  if (exchange.isAwaited?.() === true) return 'awaited'
  const { closed } = list.connections[list.connection(request)]!
  if (closed?.by === 'broker') return 'broker-closed'
  const allowed = lacksMaxWait(list, request, facts) ? Infinity : (facts?.maxWait ?? 0) * 1000
  const overdue = endOfWait(list, request) - list.time(request) - allowed
  if (closed) return overdue < MIN_TIMEOUT_MICROS ? 'client-closed' : 'unanswered'
  return list.hasTimes && overdue < REQUEST_TIMEOUT_MICROS ? 'capture-ended' : 'unanswered'
}

/** A later close is an idle timeout or a restart. */
const MAX_CLOSE_DELAY_MICROS = 10e6

/** Whether a broker's close at this time is its answer to the latest Produce request with acks=0, which nothing has confirmed. */
export function isRefusedByClose(list: FrameList, request: number, time: number): boolean {
  if (request < list.first || time - list.time(request) > MAX_CLOSE_DELAY_MICROS) return false
  // The response to a later request would confirm it.
  const connection = list.connections[list.connection(request)]!
  return keptAllOn({ connection }, list.time(request), time, (apiKey) => apiKey !== API.Produce)
}

/** Whether it has an error code that is not routine, or the broker refused it without one. */
export function hasFailed(exchange: Exchange): boolean {
  const outcome = outcomeOf(exchange)
  if (outcome === 'broker-closed' || outcome === 'tls-alert') return true
  const errors = exchange.response < 0 ? undefined : exchange.facts().at(-1)?.errors
  return errors?.some(({ code }) => !isRoutineError(exchange.list.apiKey(exchange.response), code)) === true
}

export const hasMalformedFrame = (exchange: Pick<Exchange, 'facts'>): boolean =>
  exchange.facts().some(({ isMalformed }) => isMalformed)

/** Whether a response was due and did not come. */
export const lacksResponse = (exchange: Exchange): boolean =>
  exchange.response < 0 &&
  exchange.facts()[0]?.isOneWay !== true &&
  ['unanswered', 'broker-closed'].includes(outcomeOf(exchange))
