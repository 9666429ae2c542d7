/**
 * Collects the exchanges that a writer leaves out, as gaps for the marks of its file.
 *
 *     connection 1 of A    K o o . . K        K is kept, o is left out
 *     connection 2 of A    . . . o . .
 *     connection 3 of B    . . . . o .
 *                            |-|              the gap of connection 1,
 *                            |---|            of client A,
 *                            |-----|          and of all
 *
 * A gap lasts until the next kept exchange of its scope, which carries it. So the marks grow with the file and not with
 * the input, and they name no connection or client that the file lacks.
 */
import { type Exchange, firstFrameOf } from '../../analysis/outcome.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import { endOfWait } from '../../conversation/unseen.ts'
import type { Omission, UnseenMark } from '../../conversation/unseen-mark.ts'
import { endpointsOf, type ExchangeGap, hostOf } from '../../net/byte-stream.ts'

export type OmittedExchange = Pick<Exchange, 'list' | 'request' | 'response' | 'facts'>

interface OpenGap {
  from: number
  to: number
  readonly apiKeys: number[]
}

/** The gaps of one scope that are not written yet. */
class Scope {
  /** The connection and time of its latest kept exchange. */
  connection = -1
  keptAt = -Infinity
  readonly finished: ExchangeGap[] = []
  #open: OpenGap | undefined

  constructor(readonly name: Omission['scope']) {}

  get hasGaps(): boolean {
    return this.#open !== undefined || this.finished.length > 0
  }

  add(from: number, to: number, apiKey: number): void {
    // A request without a response is judged late. It must not stretch the gap over what was kept meanwhile.
    if (to < this.keptAt) return void this.finished.push({ from, to, apiKeys: [apiKey] })
    const gap = (this.#open ??= { from, to, apiKeys: [] })
    gap.from = Math.min(gap.from, from)
    gap.to = Math.max(gap.to, to)
    if (!gap.apiKeys.includes(apiKey)) gap.apiKeys.push(apiKey)
  }

  drain(): Omission[] {
    const gaps = this.finished.splice(0).concat(this.#open ?? [])
    this.#open = undefined
    return gaps.map((gap) => ({ ...gap, scope: this.name, connection: this.name === 'all' ? -1 : this.connection }))
  }
}

export class OmissionLog {
  readonly #list: FrameList
  readonly #all = new Scope('all')
  readonly #clients = new Map<string, Scope>()
  /** By connection: its own scope, its client's, and that of all. */
  readonly #byConnection = new WeakMap<Connection, { clientId: string | undefined; scopes: readonly Scope[] }>()
  /** The scopes that have gaps, and a connection in the file by which to name them. */
  readonly #due = new Set<Scope>()
  #exchanges = 0
  /** How much of what the list itself lacks has been taken over. */
  #inheritedGaps = 0
  #inheritedExchanges = 0

  constructor(list: FrameList) {
    this.#list = list
  }

  omit(exchange: OmittedExchange): void {
    const list = this.#list
    const { response } = exchange
    const first = firstFrameOf(exchange)
    const [from, to, apiKey] = [list.time(first), list.time(Math.max(first, response)), list.apiKey(first)]
    for (const scope of this.#scopesOf(list.connection(first))) {
      scope.add(from, scope.name === 'connection' ? this.#busyUntil(exchange) : to, apiKey)
      if (scope.connection >= 0) this.#due.add(scope)
    }
    this.#exchanges++
  }

  /** Call it for the first frame of each exchange that is written. Returns the mark of that frame. */
  keep(frame: number): UnseenMark | undefined {
    const [connection, time] = [this.#list.connection(frame), this.#list.time(frame)]
    const scopes = this.#scopesOf(connection)
    for (const scope of scopes) {
      scope.connection = connection
      scope.keptAt = Math.max(scope.keptAt, time)
    }
    this.#inherit(time)
    return this.#exchanges > 0 || scopes.some((scope) => scope.hasGaps) ? this.#mark(scopes) : undefined
  }

  /** The mark of what no kept exchange has followed so far. */
  drain(): UnseenMark | undefined {
    this.#inherit(Infinity)
    return this.#mark([...this.#due])
  }

  /** A broker serves the next request of a connection after this one, and after its throttle time (KIP-219). */
  #busyUntil({ request, response, facts }: OmittedExchange): number {
    const list = this.#list
    if (response >= 0) return list.time(response) + 1000 * Math.max(0, facts().at(-1)?.throttle ?? 0)
    const isAwaited = list.kind(request) === 'message' && facts()[0]?.isOneWay !== true
    return isAwaited ? endOfWait(list, request) : list.time(request)
  }

  /** A part that is saved again keeps its gaps. */
  #inherit(until: number): void {
    const { omitted, caveats } = this.#list
    while (this.#inheritedGaps < omitted.length && omitted[this.#inheritedGaps]!.from <= until) {
      const gap = omitted[this.#inheritedGaps++]!
      const scope =
        gap.scope === 'all' ? this.#all : this.#scopesOf(gap.connection).find(({ name }) => name === gap.scope)!
      scope.finished.push(gap)
      if (scope.connection >= 0) this.#due.add(scope)
    }
    const count = caveats['omitted-exchange'] ?? 0
    this.#exchanges += count - this.#inheritedExchanges
    this.#inheritedExchanges = count
  }

  #mark(scopes: readonly Scope[]): UnseenMark | undefined {
    const mark = { exchanges: this.#exchanges, gaps: scopes.flatMap((scope) => scope.drain()) }
    for (const scope of scopes) this.#due.delete(scope)
    this.#exchanges = 0
    return mark.exchanges > 0 || mark.gaps.length > 0 ? mark : undefined
  }

  #scopesOf(index: number): readonly Scope[] {
    const connection = this.#list.connections[index]!
    const { clientId } = connection
    const known = this.#byConnection.get(connection)
    // A connection learns its client id from its first request.
    if (known && known.clientId === clientId) return known.scopes
    const key = `${hostOf(endpointsOf(connection).client)} ${clientId ?? ''}`
    if (!this.#clients.has(key)) this.#clients.set(key, new Scope('client'))
    const scopes = [known?.scopes[0] ?? new Scope('connection'), this.#clients.get(key)!, this.#all]
    this.#byConnection.set(connection, { clientId, scopes })
    return scopes
  }
}
