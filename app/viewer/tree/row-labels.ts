/** The name and the type that a row shows, and how wide their columns must be. */
import { formatQuantity, labelType, type Layout, type NodeShape } from '../../../codec/index.ts'
import { fieldStart } from '../grid/leaves.ts'
import { isArray, isFrameGroup, isHeaderCount, isHeaderGroup } from './compact-rules.ts'
import type { FlatTree } from './flat-tree.ts'

/** Bytes of a record batch before its records. */
const BATCH_HEADER_SIZE = 61

/** The name of a row without its index. It is the same for all rows of a shape. */
export function baseName(layout: Layout, row: number, isCompact: boolean): string {
  const shape = layout.shape(row)
  if (shape.startOf) return shape.startOf.role === 'element' ? `[${layout.indexOf(row)}]` : layout.name(row)
  if (isCompact && isFrameGroup(shape) && layout.row('header') >= 0) return 'Size and header'
  if (shape.role === 'element') return ''
  return isCompact && isHeaderCount(shape) ? 'headers' : (shape.label ?? shape.name)
}

/** The name that a row shows. An element has only its index, because its type is beside it. */
export function rowName(flat: FlatTree, entry: number): string {
  const shape = flat.shape(entry)
  const label = baseName(flat.layoutOf(entry), flat.row(entry), flat.isCompact)
  const absent = flat.absent(entry)
  if (absent) return absent.name
  switch (shape.role) {
    case 'element':
    case 'batch':
    case 'message':
    case 'record':
    case 'recordHeader':
    case 'tag':
      return `${label}[${flat.ordinal(entry)}]`
    default:
      return label
  }
}

/** The number of bytes that the row stands for. As in the inspector, a key or value includes its length. */
export function rowSize(flat: FlatTree, entry: number): number {
  const [layout, row] = [flat.layoutOf(entry), flat.row(entry)]
  return layout.end(flat.isSizeAndHeader(entry) ? layout.row('header') : row) - fieldStart(layout, row)
}

/** The type of an array or struct field on the wire, without the name of its struct; undefined for other rows. */
export function fieldWireType(shape: NodeShape): string | undefined {
  const { role, code, nullable } = shape
  if (shape.field && isArray(shape)) return labelType({ type: code === 'array' ? code : 'compact_array', nullable })
  return role === 'field' && code === 'struct' ? labelType({ type: 'struct', nullable }) : undefined
}

/** The text in a row's type column: its wire type, or for a group of the compact tree its size. */
export function rowType(flat: FlatTree, entry: number): string {
  const shape = flat.shape(entry)
  const { role } = shape
  const absent = flat.absent(entry)
  if (absent) return `tag ${absent.tag}`
  const wireType = fieldWireType(shape)
  if (wireType !== undefined) return wireType
  if (!flat.isCompact) return isFrameGroup(shape) ? 'size prefix' : labelType(shape)
  if (isHeaderCount(shape)) return formatQuantity(Number(flat.layoutOf(entry).value(flat.row(entry))), 'header')
  if (role === 'batch' && rowSize(flat, entry) >= BATCH_HEADER_SIZE) return `${BATCH_HEADER_SIZE}-byte header`
  const isSized = isFrameGroup(shape) || isHeaderGroup(shape) || ['record', 'recordHeader', 'message'].includes(role)
  if (!isSized && (role !== 'element' || flat.expanded(entry) !== false)) return labelType(shape)
  return flat.layoutOf(entry).isWhole(flat.row(entry)) ? formatQuantity(rowSize(flat, entry), 'byte') : 'incomplete'
}

/** Whether the row has no value, so that its type can be as long as the name of a struct. */
export function hasWideType(flat: FlatTree, entry: number): boolean {
  const { role, code } = flat.shape(entry)
  const isGroup = role === 'element' ? code === 'struct' : role === 'root' || role === 'group' || role === 'tag'
  return isGroup && !flat.absent(entry) && (!flat.isCompact || flat.expanded(entry) !== false)
}

/** The widths that tree-widths.css has rules for, in characters. */
const NAME_WIDTHS = [14, 17, 20, 23, 26, 29, 32, 35, 38, 42, 46]
const TYPE_WIDTHS = [8, 12, 16]
/** A level's indentation, in characters. */
const INDENT = 1.6
/** How many lines are measured for the column widths. Later ones mostly repeat their names. */
const MAX_MEASURED = 400

/** The widths of the columns for names and types, in characters. */
export function measureColumns(flat: FlatTree, lines: readonly number[]): { name: number; type: number } {
  let [name, type] = [0, 0]
  for (const entry of lines.filter((line) => !flat.table(line)).slice(0, MAX_MEASURED)) {
    name = Math.max(name, (flat.level(entry) - 1) * INDENT + rowName(flat, entry).length)
    if (!hasWideType(flat, entry)) type = Math.max(type, rowType(flat, entry).length)
  }
  const roundUp = (widths: readonly number[], minWidth: number): number =>
    widths.find((one) => one >= minWidth) ?? widths.at(-1)!
  // The compact tree's type column shows sizes, which grow during typing, so it starts wider.
  return { name: roundUp(NAME_WIDTHS, name), type: roundUp(TYPE_WIDTHS, flat.isCompact ? Math.max(type, 12) : type) }
}
