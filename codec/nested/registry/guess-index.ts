/**
 * Narrows many schemas down to the few that a value can fit, at about the cost of trying one. It keeps no state that
 * changes a result: a schema that fits is never left out, whatever values came before.
 *
 * Avro schemas are sequences of steps, merged into a tree, so that a common start is read once and a failure rules out a
 * whole branch. A Protobuf value is reduced to its outline, and the schemas are ranked once for each outline.
 */
import { findFieldsEnd, findSuffix } from '../values/damage.ts'
import { type Framing, listFaultyPrefixes, listMessagePrefixes, type MessagePrefix } from './framing.ts'
import { readOutline } from '../protobuf/outline.ts'
import type { SkipField, ValueSchema } from '../values/types.ts'

/** Outlines whose ranking is stored. Others are ranked again. */
const MAX_OUTLINES = 2000

interface StepNode {
  readonly skip: SkipField
  readonly byKey: Map<string, StepNode>
  readonly children: StepNode[]
  /** The positions of the schemas that end here. */
  readonly ending: number[]
  /** The minimum and maximum number of bytes from the start of this step to the end of a schema. */
  min: number
  max: number
}

interface Ranking {
  /** The positions of the schemas that know every field. */
  readonly fitting: readonly number[]
  /** The first of those that know the most fields. */
  readonly nearest: readonly number[]
}

const createNode = (skip: SkipField): StepNode => ({
  skip,
  byKey: new Map(),
  children: [],
  ending: [],
  min: Infinity,
  max: 0,
})

type OnEnd = (ending: readonly number[], end: number) => void

/** Reports where schemas end. With `isWhole`, it leaves out branches that cannot use all bytes. */
function walk(from: StepNode, bytes: Uint8Array, start: number, isWhole: boolean, onEnd: OnEnd): void {
  // The last child continues the loop, so that a long schema needs no deep recursion.
  for (let node: StepNode | undefined = from, at = start; node;) {
    if (node.ending.length > 0) onEnd(node.ending, at)
    const children: readonly StepNode[] = node.children
    const left = bytes.length - at
    const offset = at
    node = undefined
    for (const child of children) {
      const end = left < child.min || (isWhole && left > child.max) ? -1 : child.skip(bytes, offset, 0)
      if (end < 0) continue
      if (node) walk(node, bytes, at, isWhole, onEnd)
      node = child
      at = end
    }
  }
}

class GuessIndex {
  readonly #root = createNode((_, at) => at)
  readonly #protobuf: number[] = []
  readonly #rankings = new Map<string, Ranking>()

  constructor(readonly schemas: readonly ValueSchema[]) {
    for (const [position, { kind, steps }] of schemas.entries()) {
      if (kind === 'protobuf') this.#protobuf.push(position)
      if (!steps) continue
      const all = steps()
      const path = [this.#root]
      for (const { key, skip } of all) {
        const { byKey, children } = path.at(-1)!
        if (!byKey.has(key)) children.push(byKey.set(key, createNode(skip)).get(key)!)
        path.push(byKey.get(key)!)
      }
      path.at(-1)!.ending.push(position)
      let [min, max] = [0, 0]
      for (const { sizes } of all.toReversed()) {
        const node = path.pop()!
        node.min = Math.min(node.min, (min += sizes[0]))
        node.max = Math.max(node.max, (max += sizes[1]))
      }
    }
  }

  /** The schemas that may consume all bytes, in their original order. */
  listFitting(bytes: Uint8Array, start: number, framing?: Framing): ValueSchema[] {
    const found: number[] = []
    walk(this.#root, bytes, start, true, (ending, end) => {
      if (end === bytes.length) found.push(...ending)
    })
    for (const prefix of this.#listPrefixes(bytes, start, framing))
      found.push(...(this.#rank(bytes, prefix)?.fitting ?? []))
    return this.#select(found)
  }

  /** The schemas that may get furthest without an error, in their original order. */
  listNearest(bytes: Uint8Array, start: number, framing?: Framing): ValueSchema[] {
    const firstByEnd = new Map<number, number>()
    walk(this.#root, bytes, start, false, ([first], end) => {
      firstByEnd.set(end, Math.min(first!, firstByEnd.get(end) ?? Infinity))
    })
    const furthest = Math.max(...firstByEnd.keys())
    const found: number[] = []
    for (const [end, position] of firstByEnd) if (end === furthest || findSuffix(bytes, end)) found.push(position)
    for (const prefix of this.#listPrefixes(bytes, start, framing)) {
      const end = findFieldsEnd(bytes, prefix.end, bytes.length)
      if (end === bytes.length || findSuffix(bytes, end))
        found.push(...(this.#rank(bytes.subarray(0, end), prefix)?.nearest ?? []))
    }
    return this.#select(found)
  }

  #select(positions: number[]): ValueSchema[] {
    return positions.length === 0 ? [] : [...new Set(positions)].sort((a, b) => a - b).map((at) => this.schemas[at]!)
  }

  #listPrefixes(bytes: Uint8Array, start: number, framing?: Framing): MessagePrefix[] {
    if (this.#protobuf.length === 0) return []
    return [...listMessagePrefixes(bytes, start, framing), ...listFaultyPrefixes(bytes, start, framing)]
  }

  /** Undefined if the bytes after the prefix are no message. */
  #rank(bytes: Uint8Array, prefix: MessagePrefix): Ranking | undefined {
    const outline = readOutline(bytes, prefix.end, bytes.length)
    if (!outline) return undefined
    const key = `${prefix.indexes?.join() ?? ''} ${prefix.name ?? ''} ${prefix.sortedIndex ?? ''} ${outline.key}`
    const stored = this.#rankings.get(key)
    if (stored) return stored
    const fitting: number[] = []
    let [nearest, fewest] = [-1, Infinity]
    for (const position of this.#protobuf)
      for (const type of this.schemas[position]!.select(prefix)) {
        const unknown = type.countUnknown!(outline, Math.max(1, fewest))
        if (unknown < fewest) [nearest, fewest] = [position, unknown]
        if (unknown === 0) fitting.push(position)
      }
    if (this.#rankings.size >= MAX_OUTLINES) this.#rankings.clear()
    const ranking = { fitting, nearest: nearest < 0 ? [] : [nearest] }
    this.#rankings.set(key, ranking)
    return ranking
  }
}

const INDEXES = new WeakMap<readonly ValueSchema[], GuessIndex>()

export function indexOf(schemas: readonly ValueSchema[]): GuessIndex {
  if (!INDEXES.has(schemas)) INDEXES.set(schemas, new GuessIndex(schemas))
  return INDEXES.get(schemas)!
}
