/** Which rows of a tree are open, kept by key so that it outlives edits, as paths do and rows do not. */
import type { Layout } from '../../../codec/index.ts'
import { FRAME_KEY, keyOf } from './flatten.ts'

export interface Expansion {
  /** Whether rows are open that nobody has touched. */
  readonly open: boolean
  /** Keys of the rows that are otherwise. */
  readonly flipped: ReadonlySet<string>
}

export const ALL_OPEN: Expansion = { open: true, flipped: new Set() }
/** Only the root is open. */
export const ALL_CLOSED: Expansion = { open: false, flipped: new Set(['']) }

export const isOpen = (expansion: Expansion, key: string): boolean => expansion.open !== expansion.flipped.has(key)

/** The same with the rows of `keys` opened or closed; itself where they already are. */
export function withOpen(expansion: Expansion, keys: Iterable<string>, open: boolean): Expansion {
  const flipped = new Set(expansion.flipped)
  let touched = false
  for (const key of keys) {
    if (isOpen(expansion, key) === open) continue
    touched = true
    if (open === expansion.open) flipped.delete(key)
    else flipped.add(key)
  }
  return touched ? { open: expansion.open, flipped } : expansion
}

/** Tests by row, so that walking the tape needs no paths. */
export function openTest({ open, flipped }: Expansion): (row: number, layout: Layout) => boolean {
  const flippedRows = new Map<Layout, ReadonlySet<number>>()
  return (row, layout) => {
    let rows = flippedRows.get(layout)
    if (!rows) flippedRows.set(layout, (rows = new Set([...flipped].map((key) => rowOfKey(layout, key)))))
    return open !== rows.has(row)
  }
}

/** Keys of the rows that must be open for `row` to be listed. */
export function ancestorKeys(layout: Layout, row: number): string[] {
  const keys = layout.lineage(row).map((at) => keyOf(layout.shape(at), layout.path(at), at === 0))
  const { origin } = layout
  const outer = origin ? [...ancestorKeys(origin.layout, origin.row), origin.layout.path(origin.row)] : []
  return [...outer, ...(keys[1] === 'header' ? [FRAME_KEY] : []), ...keys.slice(0, -1)]
}

function rowOfKey(layout: Layout, key: string): number {
  const slash = key.lastIndexOf('/')
  if (slash < 0) return layout.row(key)
  const parent = layout.row(key.slice(0, slash))
  if (parent < 0) return -1
  const label = key.slice(slash + 1)
  return (
    layout.children(parent).find((child) => {
      const shape = layout.shape(child)
      return shape.name === '' && (shape.label ?? '') === label
    }) ?? -1
  )
}
