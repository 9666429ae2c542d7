/** Which rows of a tree are open, stored by key so that it outlives edits, as paths do and rows do not. */
import type { Layout, NodeShape } from '../../../codec/index.ts'
import { isHeaderGroup } from './compact-rules.ts'

export interface Expansion {
  /** The default for rows that the user has not toggled. Undefined leaves it to the tree. */
  readonly open: boolean | undefined
  /** The rows that were opened or closed, by key. */
  readonly chosen: ReadonlyMap<string, boolean>
}

/** The key of the group around the size. In the compact tree it stands for the header too. */
const FRAME_KEY = '/Frame'

export const UNTOUCHED: Expansion = { open: undefined, chosen: new Map() }
export const ALL_OPEN: Expansion = { open: true, chosen: new Map() }
export const HEADER_OPEN: Expansion = { open: undefined, chosen: new Map([[FRAME_KEY, true]]) }
/** Only the root is open. */
export const ALL_CLOSED: Expansion = { open: false, chosen: new Map([['', true]]) }

/** The key of a row is its path. A nameless group shares its parent's path, so its label is appended. */
export const rowKey = ({ name, role, label = '' }: NodeShape, path: string): string =>
  name === '' && role === 'group' ? `${path}/${label}` : path

/** Returns the expansion with the rows of `keys` opened or closed, or the same object if they already are. */
export function withOpen(expansion: Expansion, keys: readonly string[], open: boolean): Expansion {
  const changed = keys.filter((key) => (expansion.chosen.get(key) ?? expansion.open) !== open)
  if (changed.length === 0) return expansion
  return { ...expansion, chosen: new Map([...expansion.chosen, ...changed.map((key) => [key, open] as const)]) }
}

/**
 * Returns a function that says whether a row was opened or closed. It maps the keys to rows once, so that walking the
 * tape needs no paths.
 */
export function openTest({ open, chosen }: Expansion): (layout: Layout, row: number) => boolean | undefined {
  const chosenRows = new Map<Layout, ReadonlyMap<number, boolean>>()
  return (layout, row) => {
    let rows = chosenRows.get(layout)
    if (!rows) chosenRows.set(layout, (rows = new Map([...chosen].map(([key, on]) => [rowOfKey(layout, key), on]))))
    return rows.get(row) ?? open
  }
}

/** Keys of the rows that must be open for `row` to be listed. */
export function ancestorKeys(layout: Layout, row: number, isCompact: boolean): string[] {
  const line = layout.lineage(row)
  const keys = line.slice(0, -1).flatMap((at, i): string[] => {
    const [shape, path] = [layout.shape(at), layout.path(at)]
    const below = layout.shape(line[i + 1]!).role
    if (!isCompact) return [rowKey(shape, path)]
    // Records are beside their batch, and headers below their count.
    if (below === 'record' || (shape.role === 'batch' && below === 'opaque')) return []
    if (below === 'recordHeader') return [path, `${path}.headerCount`]
    return isHeaderGroup(shape) ? [FRAME_KEY, path] : [rowKey(shape, path)]
  })
  const { origin } = layout
  return origin
    ? [...ancestorKeys(origin.layout, origin.row, isCompact), origin.layout.path(origin.row), ...keys]
    : keys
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
