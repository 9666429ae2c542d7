/**
 * Bounded maps and lists for the state of requests, clients and sessions, so that endless input needs limited memory.
 */
const MAX_ENTRIES = 10_000

/** Adds to the map, and evicts its oldest entries when it is full. */
export function setBounded<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.set(key, value)
  if (map.size <= MAX_ENTRIES) return
  // Several at once, because finding the first key passes over all that were deleted before it.
  for (const oldest of map.keys()) if (map.delete(oldest) && map.size <= MAX_ENTRIES * 0.9) return
}

/** Adds to the list, and evicts its oldest items when it is full. Returns how many it has evicted. */
export function pushBounded<Item>(items: Item[], item: Item): number {
  return items.push(item) > MAX_ENTRIES ? items.splice(0, MAX_ENTRIES * 0.1).length : 0
}

const SLOTS = 1 << 10

/** A bounded map for entries that live briefly, by int32. A Map reallocates its table after every few deletions. */
export class ShortLivedMap<Value> {
  readonly #keys = new Int32Array(SLOTS)
  readonly #values = new Array<Value | undefined>(SLOTS)
  /** Entries whose slot a newer one has taken. */
  readonly #older = new Map<number, Value>()

  /** Without `isBounded`, nothing is forgotten, and the caller limits the entries. */
  constructor(private readonly isBounded = true) {}

  get(key: number): Value | undefined {
    const slot = key & (SLOTS - 1)
    return this.#keys[slot] === key ? this.#values[slot] : this.#older.get(key)
  }

  set(key: number, value: Value): void {
    const slot = key & (SLOTS - 1)
    const other = this.#values[slot]
    if (this.#keys[slot] !== key) {
      if (this.#older.size > 0) this.#older.delete(key)
      if (other !== undefined && this.isBounded) setBounded(this.#older, this.#keys[slot]!, other)
      else if (other !== undefined) this.#older.set(this.#keys[slot]!, other)
    }
    this.#keys[slot] = key
    this.#values[slot] = value
  }

  delete(key: number): void {
    const slot = key & (SLOTS - 1)
    if (this.#keys[slot] === key) this.#values[slot] = undefined
    else this.#older.delete(key)
  }

  /** In ascending order. */
  listKeys(): number[] {
    const keys = [...this.#older.keys()]
    for (let slot = 0; slot < SLOTS; slot++) if (this.#values[slot] !== undefined) keys.push(this.#keys[slot]!)
    return keys.sort((a, b) => a - b)
  }
}
