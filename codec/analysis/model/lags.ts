/** Keeps the lag of each client on each topic, from its fetches or from its commits. */
import type { FieldRef } from './observed.ts'
import type { Client } from './parties.ts'
import type { Topic } from './partitions.ts'
import { LagShare, LagTrend, type Reader } from './readers.ts'

export class Lags {
  readonly #trends = new Map<Topic, Map<Client, LagTrend>>()
  /** The trends that the current response has changed. */
  readonly #changed = new Map<LagTrend, FieldRef>()

  constructor(private readonly kind: 'fetchLag' | 'commitLag') {}

  *[Symbol.iterator](): Generator<LagTrend> {
    for (const own of this.#trends.values()) yield* own.values()
  }

  /** The reader is at `offset`, and could read up to `end`. */
  update(reader: Reader, source: FieldRef, offset: number, end: number, delivered = 0): void {
    const share = (reader[this.kind] ??= new LagShare(this.#trendOf(reader)))
    const lag = Math.max(0, end - offset)
    share.trend.update(share, lag, end, Math.min(lag, delivered))
    this.#changed.set(share.trend, source)
  }

  /** Call it after each response, to record one sample for each changed trend. */
  flush(time: number): void {
    if (this.#changed.size === 0) return
    for (const [trend, source] of this.#changed) trend.record(time, source)
    this.#changed.clear()
  }

  #trendOf(reader: Reader): LagTrend {
    const { client, partition } = reader
    const own = this.#trends.get(partition.topic) ?? new Map<Client, LagTrend>()
    this.#trends.set(partition.topic, own)
    if (!own.has(client)) own.set(client, new LagTrend(reader))
    return own.get(client)!
  }
}
