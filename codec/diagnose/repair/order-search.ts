/**
 * Searches for the order in which an encoder wrote the fields of a struct. Two neighbours can be swapped, or the first or
 * last field can be at the other end. In each case two runs of fields have changed places:
 *
 *     Kafka's order   ... | first run | second run | ...
 *     as written      ... | second run | first run | ...
 */
import type { GrammarSlot } from './grammar.ts'
import type { Origin } from './search.ts'
import { type Loop, Walk, type WalkContext } from './walk.ts'
import { PENALTY_MARGIN } from '../weights.ts'

/** Two adjacent runs of fields in the struct at `path`, in Kafka's order. */
export interface Swap {
  readonly path: string
  readonly first: readonly string[]
  readonly second: readonly string[]
  /** Whether they are all fields of the struct. */
  readonly isWholeStruct: boolean
  /** The first slot of each run, and the slot after both. */
  readonly slots: readonly [GrammarSlot, GrammarSlot, GrammarSlot]
}

/** Where the second run was written, where the first follows it, and where that ends. */
export interface SwappedRuns {
  readonly offsets: readonly [number, number, number]
  readonly loop: Loop | undefined
}

export interface Reordering {
  readonly swap: Swap
  readonly places: readonly SwappedRuns[]
  /** The plausibility of the values. */
  readonly score: number
}

/** For each struct, by path: the first slot of each field, and then the slot after the last field. */
function listFieldStarts(
  slot: GrammarSlot | undefined,
  structs = new Map<string, GrammarSlot[]>(),
  seen = new Set<GrammarSlot>(),
): Map<string, GrammarSlot[]> {
  if (!slot || seen.has(slot)) return structs
  seen.add(slot)
  for (const { path } of slot.boundaries) structs.set(path, [...(structs.get(path) ?? []), slot])
  for (const next of [...slot.inner, slot.next]) listFieldStarts(next, structs, seen)
  return structs
}

const FIXED_KINDS: ReadonlySet<GrammarSlot['kind']> = new Set(['integer', 'bool', 'float64', 'uuid'])

function listSwaps(path: string, starts: readonly GrammarSlot[]): Swap[] {
  const count = starts.length - 1
  const names = starts.map((slot) => /\w*/.exec(slot.path.slice(path.length + 1))![0])
  const neighbours = starts.slice(2).map((_, i) => [i, i + 1, i + 2] as const)
  const ends =
    count > 2
      ? ([
          [0, 1, count],
          [0, count - 1, count],
        ] as const)
      : []
  // Numbers alone take the same bytes in any order, so their order cannot be why decoding fails.
  const movesLength = (from: number, to: number): boolean =>
    starts.slice(from, to).some((slot, i) => !FIXED_KINDS.has(slot.kind) || slot.next !== starts[from + i + 1])
  return [...neighbours, ...ends]
    .filter(([from, , to]) => movesLength(from, to))
    .map(([from, middle, to]) => ({
      path,
      first: names.slice(from, middle),
      second: names.slice(middle, to),
      isWholeStruct: to - from === count,
      slots: [starts[from]!, starts[middle]!, starts[to]!],
    }))
}

const swapsByGrammar = new WeakMap<GrammarSlot, readonly Swap[]>()

function swapsIn(grammar: GrammarSlot): readonly Swap[] {
  if (!swapsByGrammar.has(grammar))
    swapsByGrammar.set(
      grammar,
      [...listFieldStarts(grammar)].flatMap(([path, starts]) => listSwaps(path, starts)),
    )
  return swapsByGrammar.get(grammar)!
}

/** Reads from one slot up to another. False if the bytes do not fit. */
function readRun(walk: Walk, from: GrammarSlot, to: GrammarSlot): boolean {
  walk.slot = from
  while (walk.slot !== to) if (!walk.step()) return false
  return true
}

/** Undefined unless the walk then ends with the bytes. */
function finishSwapped(walk: Walk, swap: Swap): Reordering | undefined {
  const [first, second, after] = swap.slots
  const places: SwappedRuns[] = []
  while (walk.slot) {
    if (walk.slot === first) {
      const { offset: start, loop } = walk
      if (!readRun(walk, second, after)) return undefined
      const middle = walk.offset
      if (!readRun(walk, first, second)) return undefined
      places.push({ offsets: [start, middle, walk.offset], loop })
      walk.slot = after
    }
    if (!walk.step()) return undefined
  }
  return walk.finish() ? { swap, places, score: walk.score } : undefined
}

/**
 * The orders in which the bytes fit, best first, and whether all were tried within `maxSteps`. There are none if the
 * bytes fit in Kafka's order.
 */
export function searchOrders(
  context: WalkContext,
  { slot: grammar, offset }: Origin,
  maxSteps: number,
  isWanted: (swap: Swap) => boolean,
): { orders: Reordering[]; isComplete: boolean } {
  const swaps = grammar ? swapsIn(grammar).filter(isWanted) : []
  const unseen = new Set(swaps.map(({ slots }) => slots[0]))
  const starts = new Map<GrammarSlot, Walk>()
  const plain = new Walk(context, [], grammar, offset, 0)
  let fits = swaps.length > 0
  while (fits && plain.slot) {
    if (unseen.delete(plain.slot)) starts.set(plain.slot, plain.fork())
    fits = plain.step()
  }
  const orders: Reordering[] = []
  const reached = fits && plain.finish() ? [] : swaps.filter(({ slots }) => starts.has(slots[0]))
  const lastStep = context.steps + maxSteps
  const isComplete = reached.every((swap) => {
    if (context.steps >= lastStep) return false
    const walk = starts.get(swap.slots[0])!.fork()
    const order = finishSwapped(walk, swap)
    if (order) {
      orders.push(order)
      context.maxPenalty = Math.min(context.maxPenalty, walk.penalty + PENALTY_MARGIN)
    }
    return true
  })
  return { orders: orders.sort((a, b) => b.score - a.score), isComplete }
}
