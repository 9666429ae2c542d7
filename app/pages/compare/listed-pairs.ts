/** Which pairs the aligned tree lists, and how deep. By default it leaves out what the compact tree leaves out. */
import type { ComparedNode, Pair } from '../../../codec/index.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { isOmitted, isUnwrapped } from '../../viewer/tree/compact-rules.ts'
import type { Slot } from './comparison.ts'

export interface ListedPairs {
  readonly pairs: readonly Pair[]
  /** The level of each pair, from 1. */
  readonly levels: readonly number[]
  /** The pair that stands for size and header, and whether rows below it are left out. */
  readonly header?: { readonly pair: Pair; readonly isFolded: boolean } | undefined
}

/** The pairs that pass a test, and those above them. */
export function withAncestors(pairs: readonly Pair[], isListed: (pair: Pair) => boolean): Pair[] {
  let depth = 0
  const listed: Pair[] = []
  for (const pair of pairs.toReversed()) {
    // The root says nothing that the pane's head does not.
    if (!isListed(pair) && (pair.depth >= depth || pair.depth === 0)) continue
    depth = pair.depth
    listed.push(pair)
  }
  return listed.reverse()
}

export const listEveryField = (pairs: readonly Pair[]): ListedPairs => ({
  pairs,
  levels: pairs.map(({ depth }) => Math.max(depth, 1)),
})

const pathOf = (pair: Pair): string => {
  const { layout, row } = (pair.a ?? pair.b)!
  return layout.path(row)
}

/** Moves the size below the header. If `isFolded`, only the rows that are `isNeeded` stay there. */
export function foldHeader(listed: ListedPairs, isFolded: boolean, isNeeded: (pair: Pair) => boolean): ListedPairs {
  const { pairs, levels } = listed
  const [size, header] = pairs
  if (!size || !header || pathOf(size) !== 'size' || pathOf(header) !== 'header') return listed
  const next = levels.indexOf(1, 2)
  const end = next < 0 ? pairs.length : next
  const inside = [size, ...pairs.slice(2, end)]
  const kept = isFolded ? withAncestors(inside, isNeeded).filter((pair) => pair !== size || isNeeded(size)) : inside
  return {
    pairs: [header, ...kept, ...pairs.slice(end)],
    levels: [1, ...kept.map((pair) => Math.max(2, levels[pairs.indexOf(pair)]!)), ...levels.slice(end)],
    header: { pair: header, isFolded },
  }
}

const isLeftOut = ({ layout, row }: ComparedNode): boolean =>
  isUnwrapped(layout, row) || (row > 0 && isOmitted(layout, row, layout.shape(layout.parent(row))))

/** Leaves out lengths, counts and wrappers, except those that are `isNeeded`: differences and the selection. */
export function listCompactly(all: readonly Pair[], isNeeded: (pair: Pair) => boolean): ListedPairs {
  const pairs: Pair[] = []
  const levels: number[] = []
  /** The depths of the listed pairs above the current one. */
  const above: number[] = []
  for (const pair of all) {
    while ((above.at(-1) ?? -1) >= pair.depth) above.pop()
    if (isLeftOut((pair.a ?? pair.b)!) && !isNeeded(pair)) continue
    pairs.push(pair)
    levels.push(above.push(pair.depth))
  }
  return { pairs, levels }
}

/** Tests whether a row of one side is among the pairs. It goes by path, because a pair can have the repaired frame's row. */
export function createListedTest(listPairs: () => readonly Pair[], slot: Slot): NonNullable<ShownBytes['isListed']> {
  // Only Find asks, so an edit does not pay for the paths.
  let paths: Set<string | undefined> | undefined
  return (layout, row) => {
    paths ??= new Set(listPairs().map(({ [slot]: node }) => node?.layout.path(node.row)))
    // The root of decompressed content has the path of its batch.
    return row > 0 && paths.has(layout.path(row))
  }
}
