/**
 * The rule that pairs responses with requests, for captures, text and the tap.
 *
 * A response belongs to the oldest pending request of its connection that has its correlation id. Brokers respond in order, so
 * a request that a later one has overtaken (acks=0, or a response that was not captured) matches only if no other does.
 */

/** A request stays pending for at least this many later requests of its connection. */
const MAX_PENDING = 100_000

/** The correlation id, or a string that combines it with whatever else both frames must share. */
type Key = number | string

interface Entry<Request> {
  readonly key: Key
  readonly request: Request
  readonly order: number
}

/** The requests of one connection that have no response yet. */
export class PendingRequests<Request> {
  /** The only pending request. Many connections never have two, and need no map. */
  #single: Entry<Request> | undefined
  #entries: Map<Key, Entry<Request>[]> | undefined
  #count = 0
  /** The order of the newest request that has a response. */
  #lastResponded = 0

  add(key: Key, request: Request): void {
    const entry = { key, request, order: ++this.#count }
    if (!this.#single && !this.#entries?.size) {
      this.#single = entry
      return
    }
    const entries = (this.#entries ??= new Map<Key, Entry<Request>[]>())
    if (this.#single) entries.set(this.#single.key, [this.#single])
    this.#single = undefined
    const same = entries.get(key)
    if (same) same.push(entry)
    else entries.set(key, [entry])
    if (this.#count % MAX_PENDING === 0) this.#evict(entries)
  }

  /** The request that a response with this key would match. */
  peek(key: Key): Request | undefined {
    const same = this.#withKey(key)
    return same?.[this.#match(same)]!.request
  }

  /** The requests with this key in the order in which they would match: up to `limit` waiting ones, and as many overtaken. */
  list(key: Key, limit: number): Request[] {
    const same = this.#withKey(key) ?? []
    const first = this.#match(same)
    const overtaken = same.slice(Math.max(0, first - limit), first).reverse()
    return [...same.slice(first, first + limit), ...overtaken].map(({ request }) => request)
  }

  /** Removes and returns the request of a response. `isOwn` is for a caller that knows which it is. */
  take(key: Key, isOwn?: (request: Request) => boolean): Request | undefined {
    const same = this.#withKey(key)
    if (!same) return undefined
    const match = this.#match(same)
    const isOther = isOwn && !isOwn(same[match]!.request)
    const other = isOther ? same.findLastIndex(({ request }) => isOwn(request)) : -1
    const { request, order } = this.#remove(key, same, other < 0 ? match : other)
    this.#lastResponded = Math.max(this.#lastResponded, order)
    return request
  }

  /** Forgets a request that is known to get no response. */
  cancel(key: Key, request: Request): void {
    const same = this.#withKey(key) ?? []
    const index = same.findLastIndex((entry) => entry.request === request)
    if (index >= 0) this.#remove(key, same, index)
  }

  #withKey(key: Key): Entry<Request>[] | undefined {
    return this.#single?.key === key ? [this.#single] : this.#entries?.get(key)
  }

  /** The first entry that was not overtaken, or else the last. */
  #match(same: readonly Entry<Request>[]): number {
    let low = 0
    for (let high = same.length - 1; low < high;) {
      const middle = (low + high) >> 1
      if (same[middle]!.order > this.#lastResponded) high = middle
      else low = middle + 1
    }
    return low
  }

  #remove(key: Key, same: Entry<Request>[], index: number): Entry<Request> {
    const entry = same[index]!
    if (entry === this.#single) this.#single = undefined
    else if (same.length === 1) this.#entries!.delete(key)
    else same.splice(index, 1)
    return entry
  }

  #evict(entries: Map<Key, Entry<Request>[]>): void {
    for (const [key, same] of entries) {
      const recent = same.filter(({ order }) => order > this.#count - MAX_PENDING)
      if (recent.length === 0) entries.delete(key)
      else entries.set(key, recent)
    }
  }
}

/** The pending requests of several connections. Frames whose connection is unknown share one. */
export class PendingByConnection<Request> {
  readonly #connections = new Map<number | undefined, PendingRequests<Request>>()

  of(connection: number | undefined): PendingRequests<Request> {
    let pending = this.#connections.get(connection)
    if (!pending) this.#connections.set(connection, (pending = new PendingRequests()))
    return pending
  }
}
