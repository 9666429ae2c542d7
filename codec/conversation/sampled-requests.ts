/** Keeps the bytes of requests until their responses come: of all in light traffic, and of a sample in heavy traffic. */
import type { FrameList } from './frame-list.ts'

/**
 * Copying and checking an exchange takes many times as long as the rest of its analysis. The budget is a number of
 * exchanges, and refills with time. Those that are left out spend it too, so it stays empty until traffic slows down.
 */
const MAX_BUDGET = 5000
const REFILL_PER_SECOND = 50
/** Without a budget, one in this many requests of each API is kept. */
const SAMPLE_INTERVAL = 500
/** Requests that never get a response, as with acks=0, must not pile up. */
const MAX_PENDING_BYTES = 16 << 20

export class SampledRequests {
  readonly #requests = new Map<number, Uint8Array>()
  /** By API key. */
  readonly #overBudget: number[] = []
  #pendingBytes = 0
  #budget = MAX_BUDGET
  #refilledAt = 0

  constructor(private readonly list: FrameList) {}

  /** Call it with the complete requests of known APIs, in order. */
  offer(request: number, bytes: Uint8Array): void {
    if (this.#spend(this.list.time(request))) return this.#store(request, bytes)
    const apiKey = this.list.apiKey(request)
    const count = this.#overBudget[apiKey] ?? 0
    this.#overBudget[apiKey] = count + 1
    if (count % SAMPLE_INTERVAL === 0) this.#store(request, bytes)
  }

  /** Undefined if the request was not kept. */
  remove(request: number): Uint8Array | undefined {
    const bytes = this.#requests.get(request)
    if (bytes) this.#requests.delete(request)
    this.#pendingBytes -= bytes?.length ?? 0
    return bytes
  }

  /** For an exchange that cost as much as several. */
  charge(exchanges: number): void {
    if (this.#budget > 0) this.#budget -= exchanges
  }

  /** Spends one exchange, and returns whether the budget had it. Those that are left out owe at most one second. */
  #spend(time: number): boolean {
    if (time > this.#refilledAt) {
      this.#budget = Math.min(MAX_BUDGET, this.#budget + ((time - this.#refilledAt) / 1e6) * REFILL_PER_SECOND)
      this.#refilledAt = time
    }
    if (this.#budget > -REFILL_PER_SECOND) this.#budget--
    return this.#budget >= 0
  }

  #store(request: number, bytes: Uint8Array): void {
    for (const oldest of this.#requests.keys()) {
      if (this.#pendingBytes <= MAX_PENDING_BYTES && this.#requests.size < MAX_BUDGET) break
      this.remove(oldest)
    }
    this.#requests.set(request, new Uint8Array(bytes))
    this.#pendingBytes += bytes.length
  }
}
