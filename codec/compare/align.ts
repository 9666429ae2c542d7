/** Lines up the rows of two frames, and says how each pair differs. */
import { sameBytes } from '../bytes/byte-arrays.ts'
import type { Layout } from '../layout/layout.ts'
import { isIndexed } from '../layout/path.ts'
import { isBroken } from '../layout/problem.ts'
import { matchSiblings } from './match.ts'
import { bytesOf, FrameTree, isComputed, type Node } from './nodes.ts'

/** `reencoded`: the same value in other bytes. `missing`: one input lacks it, so nothing is known of a difference. */
export type DifferenceKind = 'changed' | 'added' | 'removed' | 'reencoded' | 'missing'

export interface Pair {
  readonly a: Node | undefined
  readonly b: Node | undefined
  readonly depth: number
  /** Undefined for equal rows, for rows whose differences are all below them, and inside what was added or removed. */
  kind: DifferenceKind | undefined
  incidental: boolean
}

/**
 * The pairs in tree order. Each side is a frame followed by its decompressed content. Unless `listsAll`, only differences and
 * their ancestors are listed. The field at `causePath`, which breaks a frame, is never incidental.
 */
export function alignFrames(a: readonly Layout[], b: readonly Layout[], listsAll = false, causePath?: string): Pair[] {
  const [treeA, treeB] = [new FrameTree(a), new FrameTree(b)]
  const { subject } = treeA.root.layout
  const other = treeB.root.layout.subject
  const skipsEqualBytes = !listsAll && subject.schema === other.schema && subject.version === other.version
  const pairs: Pair[] = []
  let differences = 0

  const report = (pair: Pair, kind: DifferenceKind): void => {
    const isIncidental = (tree: FrameTree, node: Node | undefined): boolean =>
      !node ||
      (tree.isIncidental(node) &&
        !isWrong(node) &&
        (causePath === undefined || node.layout.path(node.row) !== causePath))
    pair.kind = kind
    pair.incidental =
      kind !== 'missing' && !changesEncoding(pair) && isIncidental(treeA, pair.a) && isIncidental(treeB, pair.b)
    differences++
  }
  const listOneSide = (side: 'a' | 'b', node: Node | undefined, depth: number): void => {
    for (const child of listsAll && node ? (side === 'a' ? treeA : treeB).children(node) : []) {
      pairs.push({ a: undefined, b: undefined, [side]: child, depth, kind: undefined, incidental: false })
      listOneSide(side, child, depth + 1)
    }
  }

  /** `mayBeMissing`: a side without the row could have it among the bytes that its input lacks. */
  const visit = (left: Node | undefined, right: Node | undefined, depth: number, mayBeMissing = false): void => {
    const areWhole = isWhole(left) && isWhole(right)
    const isSame = areWhole && left && right && haveSameBytes(left, right)
    if (isSame && skipsEqualBytes && left.shape.type === right.shape.type) return
    const pair: Pair = { a: left, b: right, depth, kind: undefined, incidental: false }
    const [length, before] = [pairs.push(pair) - 1, differences]
    if (left && right && !isLeaf(left) && !isLeaf(right) && hasParts(left) === hasParts(right)) {
      const isReordered = visitChildren(left, right, depth + 1)
      // The bytes can differ although no child does, as with the whitespace of JSON.
      if (isReordered) report(pair, 'reencoded')
      else if (!isSame && differences === before) report(pair, areWhole ? 'reencoded' : 'missing')
    } else {
      if (isMissing(left, right, mayBeMissing)) report(pair, 'missing')
      else if (!left || !right) report(pair, left ? 'removed' : 'added')
      else if (!haveSameValue(left, right)) report(pair, 'changed')
      else if (!isSame) report(pair, 'reencoded')
      listOneSide('a', left, depth + 1)
      listOneSide('b', right, depth + 1)
    }
    if (!listsAll && differences === before) pairs.length = length
  }

  /** In B's order, with what was removed before what was added. Returns whether matching children are in another order. */
  const visitChildren = (left: Node, right: Node, depth: number): boolean => {
    const [nodesA, nodesB] = [treeA.children(left), treeB.children(right)]
    if (haveSameFields(nodesA, nodesB)) {
      nodesA.forEach((node, i) => visit(node, nodesB[i], depth))
      return false
    }
    const matches = matchSiblings({ tree: treeA, nodes: nodesA }, { tree: treeB, nodes: nodesB })
    const matched = new Set(matches.values())
    const [lacksA, lacksB] = [mayLackFields(left), mayLackFields(right)]
    let [next, isReordered] = [0, false]
    const visitRemoved = (): void => {
      while (next < nodesA.length && !matched.has(nodesA[next]!)) visit(nodesA[next++], undefined, depth, lacksB)
    }
    for (const node of nodesB) {
      visitRemoved()
      const partner = matches.get(node)
      if (partner && partner !== nodesA[next++]) isReordered = true
      visit(partner, node, depth, lacksA)
    }
    visitRemoved()
    return isReordered
  }

  visit(treeA.root, treeB.root, 0)
  return pairs
}

const isWhole = (node: Node | undefined): boolean => !node || node.layout.isWhole(node.row)

/** Bytes that are not recognised can be the rest of a frame. */
const mayLackFields = (node: Node): boolean =>
  !isWhole(node) || node.layout.problems.some(({ code }) => code === 'not-recognised')

const isNull = ({ layout, row }: Node): boolean => layout.value(row) === null

/** Only its length or marker shows that a value is not null. */
function hasStart({ layout, row }: Node): boolean {
  const { role, startOf } = layout.shape(layout.isLeaf(row) ? row : row + 1)
  return layout.end(row) > layout.start(row) && (role !== 'undecoded' || startOf !== undefined)
}

/** Whether the input lacks what would show a difference. Null differs from any value, also from the start of one. */
function isMissing(a: Node | undefined, b: Node | undefined, mayBeMissing: boolean): boolean {
  if (!a || !b) return mayBeMissing || !isWhole(a ?? b)
  return !(isWhole(a) && isWhole(b)) && !([a, b].some(isNull) && [a, b].every(hasStart))
}

/** A count, length or tag buffer that only one side has, or that is written in another way. Its author must know. */
const changesEncoding = ({ a, b, kind }: Pair): boolean =>
  isComputed((a ?? b)!.shape) && (kind === 'reencoded' || a?.shape.type !== b?.shape.type)

/** The usual case, which needs no matching. */
const haveSameFields = (a: readonly Node[], b: readonly Node[]): boolean =>
  a.length === b.length &&
  a.every(({ shape }, i) => shape === b[i]!.shape && !isIndexed(shape) && shape.words !== 'json.value')

/** Without subarrays, which would cost more than comparing a short field. */
function haveSameBytes({ layout: a, row: rowA }: Node, { layout: b, row: rowB }: Node): boolean {
  const [start, end, shift] = [a.start(rowA), a.end(rowA), b.start(rowB) - a.start(rowA)]
  if (b.end(rowB) !== end + shift) return false
  const [left, right] = [a.bytes, b.bytes]
  for (let at = start; at < end; at++) if (left[at] !== right[at + shift]) return false
  return true
}

const isLeaf = ({ layout, row }: Node): boolean => layout.isLeaf(row)

/** A null array has a row for its length, but is one value. */
export const hasParts = ({ layout, row }: Node): boolean =>
  !layout.isLeaf(row) && (layout.content(row) ?? layout.value(row)) !== null

function haveSameValue(a: Node, b: Node): boolean {
  const [left, right] = [a, b].map(({ layout, row }) => layout.content(row) ?? layout.value(row))
  // The JSON string "1" is not the number 1.
  if (a.shape.words === 'json.value' && a.shape.type !== b.shape.type) return false
  if (left instanceof Uint8Array && right instanceof Uint8Array) return sameBytes(left, right)
  if (left === undefined || right === undefined) return sameBytes(bytesOf(a), bytesOf(b))
  return Object.is(widen(left), widen(right))
}

const widen = (value: unknown): unknown =>
  typeof value === 'number' && Number.isInteger(value) ? BigInt(value) : value

/** A wrong size or CRC is the real difference. */
const isWrong = ({ layout, row }: Node): boolean =>
  layout.problems.some(({ severity, start }) => start === layout.start(row) && isBroken(severity))
