/** Hypothesis: the fields of a struct are in the wrong order. `repair/order-search.ts` finds it, and this file describes it. */
import { concat, sameBytes, type Splice } from '../../bytes/byte-arrays.ts'
import { headerStart, isFrame } from '../../frame/frame-spec.ts'
import type { Cause } from '../diagnosis.ts'
import { grammarOf } from '../repair/grammar.ts'
import { searchOrders, type Swap, type SwappedRuns } from '../repair/order-search.ts'
import { withIndexes } from '../repair/walk.ts'
import { originOfValue } from './encoding.ts'
import { resolvedSpec } from './header.ts'
import type { FixAttempt, Hypothesis, Probe } from './probe.ts'

/** This many of the best orders are verified and scored by the decoder. */
const MAX_VERIFIED = 4

/** So few bytes can read in another order by chance, as when a null string reads as the number -1. */
const MAX_CHANCE_BYTES = 8

const THROTTLE_TIME = 'ThrottleTimeMs'

/** It is the first field of most responses and the last of a few, so this is by far the most common wrong order. */
const movesThrottleTime = ({ path, first, second, isWholeStruct }: Swap): boolean =>
  path === 'body' && isWholeStruct && [first, second].some((run) => run.join() === THROTTLE_TIME)

export const wrongFieldOrder: Hypothesis = (probe) => tryOrders(probe, () => true)

/** For a spec that is only a guess: in some other order, many wrong ones would fit too. */
export const misplacedThrottleTime: Hypothesis = (probe) => tryOrders(probe, movesThrottleTime)

function* tryOrders(probe: Probe, isWanted: (swap: Swap) => boolean): Iterable<FixAttempt> {
  const { bytes, meter } = probe
  const spec = { ...resolvedSpec(probe), headerVersion: undefined }
  const origin = isFrame(spec) ? { slot: grammarOf(spec), offset: headerStart(spec) } : originOfValue(probe)
  if (!origin) return
  const context = { bytes, spec, maxPenalty: Infinity, steps: 0 }
  const { orders, isComplete } = searchOrders(context, origin, meter.searchSteps(bytes.length), isWanted)
  meter.countSearch(context.steps, isComplete)
  for (const { swap, places: all } of orders.slice(0, MAX_VERIFIED)) {
    const places = all.filter((place) => changesBytes(bytes, place))
    if (places.length === 0) continue
    const changes = places.flatMap((place) => moveShorterRun(bytes, place))
    const cause = describe(swap, places)
    const isRare = cause.code === 'field-order'
    const evidence = isRare && countBytes(places) <= MAX_CHANCE_BYTES ? 'ambiguous' : 'fit'
    yield { ...cause, spec: isFrame(spec) ? spec : probe.spec, changes, evidence, isRare }
  }
}

const countBytes = (places: readonly SwappedRuns[]): number =>
  places.reduce((sum, { offsets: [start, , end] }) => sum + end - start, 0)

const changesBytes = (bytes: Uint8Array, { offsets: [start, middle, end] }: SwappedRuns): boolean =>
  !sameBytes(concat([bytes.subarray(middle, end), bytes.subarray(start, middle)]), bytes.subarray(start, end))

function moveShorterRun(bytes: Uint8Array, { offsets: [start, middle, end] }: SwappedRuns): Splice[] {
  const remove = (from: number, to: number): Splice => ({ start: from, end: to, bytes: new Uint8Array(0) })
  const insert = (at: number, from: number, to: number): Splice => ({
    start: at,
    end: at,
    bytes: bytes.slice(from, to),
  })
  return end - middle <= middle - start
    ? [insert(start, middle, end), remove(middle, end)]
    : [remove(start, middle), insert(end, start, middle)]
}

/** The cause is at the run that is a single field. Of two neighbours, that is the one which was written too late. */
function describe(swap: Swap, places: readonly SwappedRuns[]): Cause {
  const { path, first, second } = swap
  const { offsets, loop } = places[0]!
  const isLate = first.length === 1 && !(movesThrottleTime(swap) && second[0] === THROTTLE_TIME)
  const [name, neighbour] = isLate ? [first[0]!, second[0]!] : [second[0]!, first.at(-1)!]
  const [offset, end] = isLate ? [offsets[1], offsets[2]] : [offsets[0], offsets[1]]
  const at = { offset, end, path: withIndexes(`${path}.${name}`, loop) }
  const facts = { belongs: isLate ? 'start' : 'end', neighbour }
  if (movesThrottleTime(swap)) return { code: 'throttle-time-misplaced', at, facts }
  const areNeighbours = first.length + second.length === 2
  return { code: 'field-order', at, facts: { ...(areNeighbours ? { neighbour } : facts), places: places.length } }
}
