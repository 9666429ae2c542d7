/** Limits the cost of a diagnosis: how many times the bytes are decoded ("reads"), and how many bytes in all. */
import type { Layout } from '../layout/layout.ts'

export interface Budget {
  readonly reads: number
  /** Bytes in all reads. */
  readonly bytes: number
}

/** For one frame: every API at every version, in each format. */
const FRAME_BUDGET: Budget = { reads: 3000, bytes: 4_000_000 }
/** This many reads are allowed even when the budget is used up. */
const MIN_READS = 8
/** The fixed cost of a read, in bytes. */
const READ_OVERHEAD_BYTES = 64

/** A search for repairs counts as one read for this many of its steps. */
const STEPS_PER_READ = 1000
const MAX_SEARCH_STEPS = 60_000
const MAX_SEARCH_BYTES = 1 << 17

export class Meter {
  steps = 0
  tried = 0
  /** Whether something was left untried for lack of budget. */
  hasRunOut = false
  #used = 0
  #bytes = 0

  constructor(readonly budget: Budget = FRAME_BUDGET) {}

  /** A meter for a part of the work, which has its own limit: `reads`, but not more than is left here. */
  part(reads = FRAME_BUDGET.reads): Meter {
    const { budget } = this
    return new Meter({
      reads: Math.min(reads, budget.reads - this.#used),
      bytes: Math.min(FRAME_BUDGET.bytes, budget.bytes - this.#bytes),
    })
  }

  /** Ask only for work that is waiting: a refusal sets `hasRunOut`. */
  get mayTry(): boolean {
    const hasBudget = this.#used < MIN_READS || (this.#used < this.budget.reads && this.#bytes < this.budget.bytes)
    this.hasRunOut ||= !hasBudget
    return hasBudget
  }

  /** The steps that a search for repairs may take in a frame of this length. */
  searchSteps(length: number): number {
    const share = ((this.budget.reads - this.#used) * STEPS_PER_READ) / 8
    return Math.max(STEPS_PER_READ, Math.min(MAX_SEARCH_STEPS, share)) + 8 * Math.min(length, MAX_SEARCH_BYTES)
  }

  countSearch(steps: number, isComplete = true): void {
    this.hasRunOut ||= !isComplete
    this.#used += Math.floor(Math.min(steps, MAX_SEARCH_STEPS) / STEPS_PER_READ)
    this.spend(0)
  }

  /** Counts one read without a layout. */
  spend(steps: number): void {
    this.#used++
    this.tried++
    this.steps += steps
    this.#bytes += steps
  }

  /** Adds a part's cost to the totals. `use` also charges it to the remaining budget. */
  add({ steps, tried }: Pick<Meter, 'steps' | 'tried'>): void {
    this.steps += steps
    this.tried += tried
  }

  use(part: Meter): void {
    this.add(part)
    this.#used += part.#used
    this.#bytes += part.#bytes
  }

  count(layout: Layout): Layout {
    this.#used++
    this.tried++
    this.skim(layout)
    return layout
  }

  /** Counts a read of only the first bytes, which is not one of `tried`. */
  skim({ steps, bytes }: Layout): void {
    this.steps += steps
    this.#bytes += bytes.length + READ_OVERHEAD_BYTES
  }
}
