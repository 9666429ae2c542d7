/** For two frames A and B that are compared, decides which child of a row in A corresponds to which child in B. */
import diffSequencesModule from 'diff-sequences'
import { crc32c } from '../bytes/crc32c.ts'
import { utf8Decode } from '../bytes/utf8.ts'
import { keyFieldsOf } from '../edit/element-keys.ts'
import { isIndexed, numberedAs } from '../layout/path.ts'
import { bytesOf, nodeAt, type FrameTree, type Node } from './nodes.ts'

// A CommonJS module: depending on the bundler, the default import is the function or the exports object.
const diffSequences = (diffSequencesModule as { default?: typeof diffSequencesModule }).default ?? diffSequencesModule

/** The sequence diff is quadratic for unrelated arrays. After this many comparisons, elements pair by position. */
const MAX_DIFF_STEPS = 2_000_000

/** From each child of B to its counterpart in A. */
type Matches = Map<Node, Node>

export interface Siblings {
  readonly tree: FrameTree
  readonly nodes: readonly Node[]
}

/** Fields match by name. Elements match by mapKey, else by topic and partition, else by sequence diff. */
export function matchSiblings(a: Siblings, b: Siblings): Matches {
  const matches: Matches = new Map()
  const groupsOfA = Map.groupBy(a.nodes, siblingKey)
  for (const [name, right] of Map.groupBy(b.nodes, siblingKey)) {
    const left = groupsOfA.get(name)
    if (!left) continue
    // A lone element with another key is more usefully shown as changed than as removed and added.
    if (left.length === 1 && right.length === 1) matches.set(right[0]!, left[0]!)
    else matchElements({ tree: a.tree, nodes: left }, { tree: b.tree, nodes: right }, matches)
  }
  return matches
}

/** Equal for the elements of one array, and otherwise unique among siblings. */
function siblingKey({ layout, row, shape: own }: Node): string {
  const shape = own.startOf ?? own
  if (shape.role === 'tag' && !layout.isLeaf(row)) return `[tag ${Number(layout.value(row + 1))}]`
  // A JSON member whose name cannot be a path segment has it in the row before.
  if (shape.name.startsWith('member#'))
    return utf8Decode(bytesOf(nodeAt(layout, row - 1))).replace(/^"?\s*[{,]\s*|\s*:\s*"?$/g, '')
  return isIndexed(shape) ? `[${numberedAs(shape)}]` : shape.name
}

function matchElements(a: Siblings, b: Siblings, matches: Matches): void {
  const keys = findKeyFields(a.nodes[0]!, b.nodes[0]!)
  if (keys.length === 0) return matchSequences(a, b, matches)
  const groupsOfA = Map.groupBy(a.nodes, (node) => readKey(node, keys))
  for (const [key, right] of Map.groupBy(b.nodes, (node) => readKey(node, keys))) {
    const left = groupsOfA.get(key) ?? []
    if (left.length === 1 && right.length === 1) matches.set(right[0]!, left[0]!)
    else if (left.length > 0) matchSequences({ tree: a.tree, nodes: left }, { tree: b.tree, nodes: right }, matches)
  }
}

/** The identifying fields that both versions of an element have. */
export function findKeyFields(a: Node, b: Node): string[] {
  const common = (a.shape.struct?.fields ?? []).filter(({ name }) =>
    b.shape.struct?.fields.some((field) => field.name === name),
  )
  return keyFieldsOf(common).map(({ name }) => name)
}

function readKey({ layout, row }: Node, names: readonly string[]): string {
  let key = ''
  for (let at = row + 1; at < layout.subtreeEnd(row); at = layout.subtreeEnd(at))
    if (names.includes(layout.shape(at).name)) key += `${valueText(layout.value(at))}\0`
  return key
}

const valueText = (value: unknown): string => (value instanceof Uint8Array ? `#${crc32c(value)}` : String(value))

/** Equal for elements with equal content. A collision would only pair two elements that then show as changed. */
function fingerprint(tree: FrameTree, node: Node): string {
  const { layout, row, shape } = node
  if (tree.isIncidental(node)) return ''
  if (layout.isLeaf(row) || shape.carries !== undefined)
    return `${valueText(layout.content(row) ?? layout.value(row))},`
  return tree.children(node).reduce((text, child) => text + fingerprint(tree, child), '')
}

/** Between the runs of equal elements, the others pair by position. */
function matchSequences(a: Siblings, b: Siblings, matches: Matches): void {
  const [left, right] = [a, b].map(({ tree, nodes }) => nodes.map((node) => fingerprint(tree, node))) as [
    string[],
    string[],
  ]
  let [nextA, nextB, steps] = [0, 0, 0]
  const pairUpTo = (endA: number, endB: number): void => {
    while (nextA < endA && nextB < endB) matches.set(b.nodes[nextB++]!, a.nodes[nextA++]!)
    ;[nextA, nextB] = [endA, endB]
  }
  const isCommon = (i: number, j: number): boolean => {
    if (++steps > MAX_DIFF_STEPS) throw new RangeError('The arrays are unrelated')
    return left[i] === right[j]
  }
  try {
    diffSequences(left.length, right.length, isCommon, (length, startA, startB) => {
      pairUpTo(startA, startB)
      pairUpTo(startA + length, startB + length)
    })
  } catch (error) {
    if (steps <= MAX_DIFF_STEPS) throw error
  }
  pairUpTo(left.length, right.length)
}
