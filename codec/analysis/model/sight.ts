/** What the capture can vouch for. A finding that rests on something not being there asks here first. */
import type { ConnectionGap, ExchangeGap } from '../../net/byte-stream.ts'
import type { ClusterModel } from './model.ts'
import type { Client, Session } from './parties.ts'
import { listTruncatedFrames, type TruncatedFrames } from './truncated-frames.ts'

/** The APIs whose absence matters, by key or by a test; undefined for all. */
type Apis = readonly number[] | ((apiKey: number) => boolean) | undefined

const UNKNOWN_API = -1

const overlaps = (gap: Pick<ConnectionGap, 'from' | 'to'>, from: number, to: number): boolean =>
  gap.from <= to && gap.to >= from

const matters = (apiKey: number, apis: Apis): boolean =>
  !apis || apiKey === UNKNOWN_API || (typeof apis === 'function' ? apis(apiKey) : apis.includes(apiKey))

const hides = (gaps: readonly ExchangeGap[] | undefined, from: number, to: number, apis: Apis): boolean =>
  gaps?.some((gap) => overlaps(gap, from, to) && gap.apiKeys.some((key) => matters(key, apis))) === true

/** The times between the end of a tap and the first frame of the next. */
function listTapPauses({ list, parties }: ClusterModel): ExchangeGap[] {
  return list.tapEnds.flatMap((from) => {
    const firsts = parties.sessions.flatMap(({ first }) =>
      first >= list.first && list.time(first) > from ? list.time(first) : [],
    )
    const to = firsts.reduce((min, time) => Math.min(min, time), Infinity)
    // Both ends were seen.
    return to < Infinity ? { from: from + 1, to: to - 1, apiKeys: [UNKNOWN_API] } : []
  })
}

/** The times that an unreadable file of the capture can have covered. */
const listSkippedTimes = ({ list }: ClusterModel): ExchangeGap[] =>
  list.mayLackCapture ? list.seams.map((seam) => ({ ...seam, apiKeys: [UNKNOWN_API] })) : []

/** It describes the model at the time of its construction. Times are in microseconds. */
export class Sight {
  /** By client; undefined for connections that never showed whose they are. */
  readonly #gaps = new Map<Client | undefined, ConnectionGap[]>()
  /** By client; undefined for those of all clients. */
  readonly #omitted = new Map<Client | undefined, ExchangeGap[]>()
  readonly #pauses: readonly ExchangeGap[]
  readonly #truncated: ReadonlyMap<Client | undefined, TruncatedFrames>
  #nodesByHost: Map<string, Set<number | undefined>> | undefined

  constructor(private readonly model: ClusterModel) {
    for (const { gaps, index, clientId, protocol } of model.list.connections) {
      if (!gaps || protocol === 'other') continue
      const client = clientId === undefined ? undefined : model.parties.sessionOf(index).party
      if (!this.#gaps.has(client)) this.#gaps.set(client, [])
      this.#gaps.get(client)!.push(...gaps)
    }
    for (const gap of model.list.omitted) {
      if (gap.scope === 'connection') continue
      const client = gap.scope === 'client' ? model.parties.sessionOf(gap.connection).party : undefined
      if (!this.#omitted.has(client)) this.#omitted.set(client, [])
      this.#omitted.get(client)!.push(gap)
    }
    this.#pauses = [...listTapPauses(model), ...listSkippedTimes(model)]
    this.#truncated = listTruncatedFrames(model)
  }

  /**
   * Whether no exchange of the client in this time was left out of a saved file, or passed while nothing was captured.
   * With `apis`, their frames must not be truncated either.
   */
  keptAllOf(client: Client, from: number, to: number, apis?: Apis): boolean {
    // The request that had its client id can be among those that were left out (KIP-1313).
    if (client.id === '') return this.keptAll(from, to, apis)
    return !hides(this.#omitted.get(client), from, to, apis) && this.#capturedAll(client, from, to, apis)
  }

  /** The same for the clients that the file has. Without the others, it is like a capture on these clients' hosts. */
  keptAllOfPresent(from: number, to: number, apis?: Apis): boolean {
    const hasGap = [...this.#omitted].some(([client, gaps]) => client && hides(gaps, from, to, apis))
    return !hasGap && this.#capturedAll(undefined, from, to, apis)
  }

  /** The same for all clients. */
  keptAll(from: number, to: number, apis?: Apis): boolean {
    return !hides(this.#omitted.get(undefined), from, to, apis) && this.#capturedAll(undefined, from, to, apis)
  }

  #capturedAll(client: Client | undefined, from: number, to: number, apis: Apis): boolean {
    return !hides(this.#pauses, from, to, apis) && this.readAll(from, to, apis, client)
  }

  /** Whether no frame of these APIs in this time is truncated. Without APIs only times matter, and such a frame has its time. */
  readAll(from: number, to: number, apis: Apis, client?: Client): boolean {
    return !apis || this.#truncated.get(client)?.hasAny(from, to, (apiKey) => matters(apiKey, apis)) !== true
  }

  /** Whether, in addition, no packet of the client's connections was lost in this time. */
  sawAllOf(client: Client, from: number, to: number, apis?: Apis): boolean {
    if (!this.keptAllOf(client, from, to, apis)) return false
    return ![client, undefined].some((one) => this.#gaps.get(one)?.some((gap) => overlaps(gap, from, to)))
  }

  /** The same for all connections. */
  sawAll(from: number, to: number, apis?: Apis): boolean {
    return this.keptAll(from, to, apis) && this.lostNoPacket(from, to)
  }

  lostNoPacket(from: number, to: number): boolean {
    return ![...this.#gaps.values()].some((gaps) => gaps.some((gap) => overlaps(gap, from, to)))
  }

  /** Whether the capture has the traffic between the client's host and a broker. One on another broker's host does not. */
  seesBroker({ host }: Client, node: number): boolean {
    this.#nodesByHost ??= this.#listNodes()
    return this.#nodesByHost.get(host)?.has(node) === true
  }

  #listNodes(): Map<string, Set<number | undefined>> {
    const nodes = new Map<string, Set<number | undefined>>()
    for (const { party, listener, lastResponse } of this.model.parties.sessions)
      if (lastResponse > -Infinity && party.node === undefined)
        nodes.set(party.host, (nodes.get(party.host) ?? new Set()).add(this.model.brokers.nodeAt(listener)))
    return nodes
  }
}

/** Whether no exchange of the connection in this time was left out of a saved file. */
export const keptAllOn = (
  { connection }: Pick<Session, 'connection'>,
  from: number,
  to: number,
  apis?: Apis,
): boolean => !hides(connection.omitted, from, to, apis)

/** Follows the gaps of one connection through time. */
export class GapCursor {
  #next = 0

  constructor(private readonly session: Session) {}

  /** Whether an exchange of this API was left out between the previous call and this time. */
  advance(time: number, apiKey: number): boolean {
    const { omitted } = this.session.connection
    if (!omitted) return false
    const first = this.#next
    while (this.#next < omitted.length && omitted[this.#next]!.from <= time) this.#next++
    return hides(omitted.slice(first, this.#next), -Infinity, time, [apiKey])
  }
}

/** Until when the exchanges that were left out before this time have kept the connection busy; -Infinity without any. */
export const endOfOmitted = ({ connection: { omitted = [] } }: Session, time: number): number =>
  omitted.reduce((end, { from, to }) => (from <= time ? Math.max(end, to) : end), -Infinity)

/** Whether no frame of the connection was lost in this time. Some may be truncated. A filter loses no response to a request that it keeps. */
export const sawFramesOn = ({ connection }: Session, from: number, to: number): boolean =>
  !connection.gaps?.some((gap) => gap.hidesFrames && overlaps(gap, from, to))
