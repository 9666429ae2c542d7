/** A part of a frame that can be copied or shared, and the structures around a selection that are such parts. */
import type { Layout, Range } from '../../../codec/index.ts'

/** Bytes of a layout, and the row that they stand for, or -1 if there is none. */
export interface SelectedPart extends Range {
  readonly row: number
  readonly name: string
}

export type StructureKind = 'element' | 'batch' | 'record' | 'nested'

export interface Structure {
  readonly kind: StructureKind
  readonly layout: Layout
  readonly part: SelectedPart
}

export const partOfBytes = ({ start, end }: Range): SelectedPart => ({ start, end, row: -1, name: '' })

/** All bytes of a row, with its length. */
export function partOfRow(layout: Layout, row: number): SelectedPart {
  return { start: layout.start(row), end: layout.end(row), row, name: layout.name(row) }
}

/** A row's bytes. A field that holds a nested structure or records gives only those, as their decoder expects them. */
export function partOfContent(layout: Layout, row: number): SelectedPart {
  const whole = partOfRow(layout, row)
  const size = layout.isLeaf(row) ? 0 : (layout.content(row)?.length ?? 0)
  return size === 0 ? whole : { ...whole, start: whole.end - size }
}

export const contains = (outer: Range, inner: Range): boolean => outer.start <= inner.start && inner.end <= outer.end

function kindOf(layout: Layout, row: number): StructureKind | undefined {
  const { role, carries } = layout.shape(row)
  if (layout.isLeaf(row)) return undefined
  if (carries !== undefined) return 'nested'
  // An entry of a message set has its own offset and checksum, as a batch does.
  if (role === 'message') return 'batch'
  return role === 'element' || role === 'batch' || role === 'record' ? role : undefined
}

/** The structures that have all these bytes of a row, from the outermost. Decompressed bytes are inside their batch. */
function listStructures(layout: Layout, row: number, bytes: Range): Structure[] {
  const { origin } = layout
  const outer = origin ? listStructures(origin.layout, origin.row, partOfRow(origin.layout, origin.row)) : []
  const own = layout.lineage(row).flatMap((one): Structure[] => {
    const kind = kindOf(layout, one)
    return kind && contains(partOfRow(layout, one), bytes) ? [{ kind, layout, part: partOfContent(layout, one) }] : []
  })
  return [...outer, ...own]
}

/** The nearest structure of each kind around a part, from the outermost. The part can be one of them. */
export function findStructuresAround(layout: Layout, part: SelectedPart): Structure[] {
  const row = part.row >= 0 ? part.row : layout.at(part.start)
  const all = row < 0 ? [] : listStructures(layout, row, part)
  return all.filter((one) => one === all.findLast(({ kind }) => kind === one.kind))
}
