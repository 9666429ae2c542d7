/**
 * The mark by which a saved file says what it lacks: exchanges that were left out, and the time after a tap ended.
 * docs/json-output.md describes its JSON. Here, times are in microseconds.
 */
import type { ExchangeGap } from '../net/byte-stream.ts'
import type { ConnectionFacts } from './connection-facts.ts'

const VERSION = 1
const SCOPES = ['connection', 'client', 'all'] as const

/** A time in which exchanges were left out. Each such exchange is in one omission of each scope that the file has. */
export interface Omission extends ExchangeGap {
  /** Whose exchanges: those of `connection`, of any connection of its client, or of anyone. */
  readonly scope: (typeof SCOPES)[number]
  /** -1 in the scope `all`. */
  readonly connection: number
}

export interface UnseenMark {
  /** The number of exchanges that were left out since the previous mark. */
  readonly exchanges?: number
  readonly gaps?: readonly Omission[]
  readonly tapEnds?: readonly number[]
  /** The tap was still running at this time. If it is killed, it cannot say when it ended. */
  readonly tapTime?: number
  /** The packet is the last of a frame whose size is too large: the rest was never sent. */
  readonly endsFrame?: boolean
  readonly facts?: ConnectionFacts
}

export function joinMarks(first: UnseenMark | undefined, second: UnseenMark | undefined): UnseenMark | undefined {
  if (!first || !second) return first ?? second
  const exchanges = (first.exchanges ?? 0) + (second.exchanges ?? 0)
  return { ...first, ...second, exchanges, gaps: [...(first.gaps ?? []), ...(second.gaps ?? [])] }
}

/** `origin` is added to all times. `numberOf` gives the number by which the file knows a connection. */
export function markToJson(
  { exchanges = 0, gaps = [], tapEnds = [], tapTime, endsFrame, facts }: UnseenMark,
  origin = 0,
  numberOf = (connection: number): number => connection,
): string {
  const toSeconds = (time: number): number => Math.round(origin + time) / 1e6
  const toJson = ({ scope, connection, from, to, apiKeys }: Omission): object => ({
    scope,
    ...(scope !== 'all' && { connection: numberOf(connection) }),
    from: toSeconds(from),
    to: toSeconds(to),
    apiKeys,
  })
  return JSON.stringify({
    version: VERSION,
    ...(exchanges > 0 && { exchanges }),
    ...(gaps.length > 0 && { gaps: gaps.map(toJson) }),
    ...(tapEnds.length > 0 && { tapEnds: tapEnds.map(toSeconds) }),
    ...(tapTime !== undefined && { tapTime: toSeconds(tapTime) }),
    ...(endsFrame && { endsFrame }),
    facts: facts && {
      ...facts,
      connection: numberOf(facts.connection),
      lost: facts.lost && { from: toSeconds(facts.lost.from), to: toSeconds(facts.lost.to) },
    },
  })
}

type Json = Readonly<Record<string, unknown>>

const isNumber = (value: unknown): value is number => typeof value === 'number' && Math.abs(value) < 2 ** 32
const areNumbers = (value: unknown): value is number[] => Array.isArray(value) && value.every(isNumber)

/** Undefined if the mark is damaged, or of a later version. `origin` is subtracted from all times. */
export function markFromJson(json: unknown, origin = 0): UnseenMark | undefined {
  const { version, exchanges = 0, gaps = [], tapEnds = [], tapTime, endsFrame, facts } = Object(json) as Json
  if (version !== VERSION || !isNumber(exchanges) || !Array.isArray(gaps) || !areNumbers(tapEnds)) return undefined
  const toMicros = (seconds: number): number => Math.round(seconds * 1e6) - origin
  const omissions = gaps.flatMap((gap): Omission | [] => {
    const { scope: name, connection = -1, from, to, apiKeys } = Object(gap) as Json
    const scope = SCOPES.find((one) => one === name)
    if (!scope || !isNumber(connection) || !isNumber(from) || !isNumber(to) || !areNumbers(apiKeys)) return []
    return { scope, connection, from: toMicros(from), to: toMicros(to), apiKeys }
  })
  if (omissions.length < gaps.length) return undefined
  return {
    exchanges,
    gaps: omissions,
    tapEnds: tapEnds.map(toMicros),
    ...(isNumber(tapTime) && { tapTime: toMicros(tapTime) }),
    ...(endsFrame === true && { endsFrame }),
    ...(isNumber((Object(facts) as Json).connection) && { facts: factsFromJson(facts as Json, toMicros) }),
  }
}

function factsFromJson(json: Json, toMicros: (seconds: number) => number): ConnectionFacts {
  const { connection, isOlder, lost, protocol, isSilent, tlsFailure } = json
  const { from, to } = Object(lost) as Json
  const { by, alert, hasAlert } = Object(tlsFailure) as Json
  return {
    connection: connection as number,
    isOlder: isOlder === true,
    isSilent: isSilent === true,
    ...(isNumber(from) && isNumber(to) && { lost: { from: toMicros(from), to: toMicros(to) } }),
    ...((protocol === 'tls' || protocol === 'other') && { protocol }),
    ...((by === 'client' || by === 'broker') && {
      tlsFailure: { by, hasAlert: hasAlert === true, ...(isNumber(alert) && { alert }) },
    }),
  }
}
