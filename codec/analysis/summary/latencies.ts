/** Percentiles in bounded memory: exact for few values, and within half a per cent for many. */

const MAX_EXACT = 2048
/** Each bucket is 1 % wider than the one before. The last begins at seven hours. */
const BUCKETS_PER_E = 100
const BUCKETS = 2400

const bucketOf = (micros: number): number => Math.min(BUCKETS - 1, Math.round(Math.log(micros + 1) * BUCKETS_PER_E))

export class Latencies {
  #count = 0
  readonly #values: number[] = []
  #buckets: Uint32Array | undefined

  add(micros: number): void {
    this.#count++
    if (this.#buckets) this.#buckets[bucketOf(micros)]!++
    else if (this.#values.push(micros) > MAX_EXACT) {
      this.#buckets = new Uint32Array(BUCKETS)
      for (const value of this.#values.splice(0)) this.#buckets[bucketOf(value)]!++
    }
  }

  /** By the nearest-rank method, in milliseconds; null without values. */
  percentile(percent: number): number | null {
    if (this.#count === 0) return null
    let rank = Math.ceil((this.#count * percent) / 100)
    const micros = this.#buckets
      ? Math.exp(this.#buckets.findIndex((count) => (rank -= count) <= 0) / BUCKETS_PER_E) - 1
      : Float64Array.from(this.#values).sort()[rank - 1]!
    return Math.round(micros) / 1000
  }
}
