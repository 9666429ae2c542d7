/**
 * Searches for the schema that an encoder used: Kafka's, with one or two edits (`schema-edits.ts`).
 *
 * Each edit is tried from the first place of its field on. A walk with one edit then stops where the bytes no longer fit,
 * and the second edit must lie on its way there. The walks that have read the most get their second edit first.
 */
import { EDIT_COSTS, MAX_EDITED_PENALTY, PAIR_COST } from '../weights.ts'
import type { GrammarSlot } from './grammar.ts'
import { editsAt, isUnnamed, type SchemaEdit } from './schema-edits.ts'
import { listFirstVisits, MAX_RECORDED_SLOTS, PREVIEW_SLOTS, progressOf, type Walk } from './walk.ts'

export interface EditLimits {
  /** A third edit would explain nearly any bytes. */
  readonly maxEdits: 1 | 2
  /** An edit that costs more is not tried alone. */
  readonly maxCost: number
  /** The search ends when the walks' context has counted so many steps. */
  readonly lastStep: number
}

/** A walk with one edit, before and after its first slots. */
interface Lead {
  readonly edit: SchemaEdit
  readonly start: Walk
  readonly end: Walk
  /** The slots that it passed before its edit. Another edit there would have come first. */
  readonly passed: readonly (GrammarSlot | undefined)[]
}

/**
 * The walks with edits that reach the last byte. `points` are the states of the walk without a mistake, where it first
 * comes to each slot. A single edit is among them only if it adds a field: the others are mistakes of one slot.
 */
export function searchEdits(points: readonly Walk[], { maxEdits, maxCost, lastStep }: EditLimits): Walk[] {
  const hasSteps = ({ context }: Walk): boolean => context.steps < lastStep
  const complete: Walk[] = []
  const leads: Lead[] = []
  for (const [i, point] of points.entries()) {
    const passed = points.slice(0, i).map(({ slot }) => slot)
    for (const edit of editsAt(point.slot!)) {
      const mayBeAlone = edit.extra !== undefined && edit.cost <= maxCost
      const mayBePaired = maxEdits > 1 && !isUnnamed(edit) && isPlausible(point)
      if (!(mayBeAlone || mayBePaired) || !hasSteps(point)) continue
      const start = point.making(edit)
      const end = start.fork()
      const fitsSoFar = end.advance(PREVIEW_SLOTS)
      if (mayBePaired && end.corrections) leads.push({ edit, start, end: end.fork(), passed })
      if (mayBeAlone && fitsSoFar && end.finish()) complete.push(end)
    }
  }
  for (const lead of leads.sort((a, b) => progressOf(b.end) - progressOf(a.end)))
    for (const walk of withSecondEdit(lead)) {
      if (!hasSteps(walk)) return complete
      if (finishPlausibly(walk) && showsEveryEdit(walk)) complete.push(walk)
    }
  return complete
}

/** The walks that make one more edit, in a field that the lead comes to. */
function* withSecondEdit({ edit: first, start, passed }: Lead): Iterable<Walk> {
  const trail: Walk[] = []
  finishPlausibly(start.fork(), trail)
  for (const point of listFirstVisits(trail, new Set(passed))) {
    const slot = point.slot!
    for (const edit of slot === start.slot ? editsAfter(first, slot) : editsAt(slot)) {
      if (isUnnamed(edit)) continue
      const walk = point.making(edit)
      walk.cost = costOfPair(first, edit)
      yield walk
    }
  }
}

/** An added field can be followed by another one or by a change of the slot, but a slot is changed only once. */
function editsAfter(first: SchemaEdit, slot: GrammarSlot): readonly SchemaEdit[] {
  const edits = editsAt(slot)
  return first.extra ? edits.slice(edits.indexOf(first) + 1) : []
}

/** Two edits are less unlikely if they have one reason. */
function costOfPair(first: SchemaEdit, second: SchemaEdit): number {
  const lackOnlyConditions = first.ignoresVersion && second.ignoresVersion
  const secondCost = first.change === second.change ? EDIT_COSTS.repeated : second.cost
  return first.cost + secondCost + (lackOnlyConditions ? 0 : PAIR_COST)
}

const isPlausible = ({ penalty, score }: Walk): boolean =>
  penalty <= MAX_EDITED_PENALTY.points + Math.max(0, score) * MAX_EDITED_PENALTY.shareOfScore

/** Like `Walk.finish`, but gives up as soon as the values are too implausible. */
function finishPlausibly(walk: Walk, trail?: Walk[]): boolean {
  for (let count = 0; walk.slot; count++) {
    if (count >= MAX_RECORDED_SLOTS) return false
    trail?.push(walk.fork())
    if (!walk.step() || !isPlausible(walk)) return false
  }
  return walk.finish()
}

/** Another encoding of a length can have the same bytes, and then changes nothing. */
function showsEveryEdit({ systematic, corrections }: Walk): boolean {
  const unseen = new Set(systematic)
  for (let one = corrections; one && unseen.size > 0; one = one.previous) unseen.delete(one.mistake!)
  return unseen.size === 0
}
