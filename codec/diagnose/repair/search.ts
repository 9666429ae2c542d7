/** Searches for one mistake, or two, with which bytes fit their schema. */
import { type FrameSpec, headerStart } from '../../frame/frame-spec.ts'
import { hasSwappedSize } from '../identify/possible-specs.ts'
import { grammarOf, type GrammarSlot } from './grammar.ts'
import { type EncoderMistake, mistakesIn, SYSTEMATIC } from './mistakes.ts'
import { type Correction, type WalkContext, Walk } from './walk.ts'
import { MAX_COMMON_COST, MAX_COST_AFTER_TEXT, MAX_PAIRED_COST, PAIR_COST, PENALTY_MARGIN } from '../weights.ts'

export interface SearchLimits {
  readonly maxSteps: number
  readonly maxMistakes: 1 | 2
  /** Mistakes that cost more are not tried. */
  readonly maxCost: number
  readonly maxPenalty: number
}

/** A second mistake is looked for in this many slots before the one that does not fit. */
const LOOK_BACK_SLOTS = 40

export const netScore = ({ score, cost }: Walk): number => score - cost

/** The corrections of a walk, in the order of the bytes. */
export function correctionsOf({ corrections }: Walk): Correction[] {
  const all: Correction[] = []
  for (let one = corrections; one; one = one.previous) all.push(one)
  return all.reverse().sort((a, b) => a.start - b.start)
}

/** The walks that reach the last byte, best first, and the steps that the search took. */
export function searchRepairs(
  bytes: Uint8Array,
  spec: FrameSpec,
  limits: SearchLimits,
): { walks: Walk[]; steps: number } {
  const first = grammarOf(spec)
  if (!first) return { walks: [], steps: 0 }
  const search = new Search({ bytes, spec, maxPenalty: limits.maxPenalty, steps: 0 }, first, limits)
  search.trySingles()
  const isExplained = search.complete.some(({ penalty, cost }) => penalty === 0 && cost <= MAX_COMMON_COST)
  if (limits.maxMistakes > 1 && !isExplained) search.tryPairs()
  return {
    walks: search.complete.sort((a, b) => netScore(b) - netScore(a) || b.corrections!.start - a.corrections!.start),
    steps: search.context.steps,
  }
}

/** A walk with one mistake, before and after it ran. */
interface Lead {
  readonly start: Walk
  readonly end: Walk
}

/** How far a walk got with plausible values. */
const progressOf = ({ end }: Lead): number => end.score + end.penalty / 2 - end.cost

/** Whether the walk's mistake is a wrong value in the length of a string. */
const correctsText = ({ corrections }: Walk): boolean =>
  corrections?.slot.kind === 'string' && corrections.mistake?.intended !== undefined

class Search {
  readonly complete: Walk[] = []
  readonly #leads: Lead[] = []

  constructor(
    readonly context: WalkContext,
    readonly first: GrammarSlot,
    readonly limits: SearchLimits,
  ) {}

  trySingles(): void {
    const tryLead = (start: Walk): void => {
      const end = this.#run(start.fork())
      if (start.cost <= MAX_PAIRED_COST) this.#leads.push({ start, end })
    }
    for (const mistake of SYSTEMATIC)
      if (this.context.steps < this.limits.maxSteps / 2 && mistake.cost <= this.limits.maxCost)
        tryLead(this.#begin([mistake]))
    this.#branch(this.#begin([]), Infinity, this.limits.maxCost, tryLead)
  }

  tryPairs(): void {
    const tryPair = (walk: Walk): void => {
      walk.cost += PAIR_COST
      if (this.#hasSteps) this.#run(walk)
    }
    for (const { start, end } of this.#leads.sort((a, b) => progressOf(b) - progressOf(a))) {
      const [mistake] = start.systematic
      if (mistake && end.corrections)
        for (const other of SYSTEMATIC) if (other.code !== mistake.code) tryPair(this.#begin([mistake, other]))
      this.#branch(start, LOOK_BACK_SLOTS, correctsText(start) ? MAX_COST_AFTER_TEXT : MAX_PAIRED_COST, tryPair)
    }
  }

  get #hasSteps(): boolean {
    return this.context.steps < this.limits.maxSteps
  }

  #begin(systematic: readonly EncoderMistake[]): Walk {
    const cost = systematic.reduce((sum, mistake) => sum + mistake.cost, 0)
    return new Walk(this.context, systematic, this.first, headerStart(this.context.spec), cost)
  }

  #run(walk: Walk): Walk {
    if (walk.finish() && walk.systematic.every((mistake) => isShownBy(walk, mistake))) {
      this.complete.push(walk)
      this.context.maxPenalty = Math.min(this.context.maxPenalty, walk.penalty + PENALTY_MARGIN)
    }
    return walk
  }

  /** Visits the walk with each local mistake in each of the slots before it goes wrong. */
  #branch(walk: Walk, slots: number, maxCost: number, visit: (branch: Walk) => void): void {
    const trail: Walk[] = []
    if (this.#hasSteps) walk.finish(trail)
    for (const point of bySuspicion(trail, slots))
      for (const mistake of mistakesIn(point.slot!)) {
        if (!this.#hasSteps) return
        if (mistake.cost > maxCost) continue
        for (const branch of point.branches(mistake)) {
          visit(branch)
          if (this.context.steps >= this.limits.maxSteps) return
        }
      }
  }
}

/**
 * Whether the walk really shows a systematic mistake; in a single slot it would be a local one. Integers decode in
 * either byte order, so they count only together with the size, a length or the API.
 */
function isShownBy({ corrections, context }: Walk, mistake: EncoderMistake): boolean {
  let structural = Number(mistake.code.includes('little-endian') && hasSwappedSize(context.bytes))
  let values = 0
  for (let one = corrections; one; one = one.previous) {
    if (one.mistake !== mistake) continue
    if (one.slot.path === 'header.apiVersion') return true
    if (one.slot.kind === 'integer' && one.slot.path !== 'header.apiKey') values++
    else structural++
  }
  return structural > 0 && structural + values >= 2
}

/**
 * A misaligned walk can go on for long, so the slots where its values stop being plausible come before its last ones. A wrong
 * count shows only after all elements, so those of the outermost arrays come early too.
 */
function bySuspicion(trail: readonly Walk[], slots: number): Set<Walk> {
  const peak = trail.reduce((best, { score }, i) => (score >= trail[best]!.score ? i : best), 0)
  const beforePeak = trail.slice(Math.max(0, peak - LOOK_BACK_SLOTS / 2), peak + 1)
  return new Set([
    ...trail.slice(-LOOK_BACK_SLOTS / 4).reverse(),
    ...beforePeak.reverse(),
    ...trail.filter(({ slot, loop }) => slot!.kind === 'array' && !loop),
    ...trail.slice(-slots).reverse(),
  ])
}
