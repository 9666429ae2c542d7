/** What the compact tree leaves out, which row stands for it, and what starts folded. All of it depends only on the frame. */
import type { Layout, NodeShape, Role } from '../../../codec/index.ts'

/** How many struct elements at the start of an array are open by default. */
const MAX_OPEN_ELEMENTS = 3
/** An array of scalars with more elements than this starts folded. */
const MAX_OPEN_SCALARS = 4

const COMPUTED = new Set<Role>(['count', 'compactCount', 'measure', 'compactMeasure', 'prefix', 'marker', 'tagCount'])
/** Computed rows that are listed anyway. The header count is the row `headers`. */
const LISTED = new Set(['frame.size', 'batch.batchLength', 'batch.recordCount', 'record.headerCount'])

export const isFrameGroup = ({ role, words }: NodeShape): boolean => role === 'group' && words === 'frame'
export const isHeaderGroup = ({ role, name }: NodeShape): boolean => role === 'group' && name === 'header'
export const isHeaderCount = ({ words }: NodeShape): boolean => words === 'record.headerCount'
export const isArray = ({ code }: NodeShape): boolean => code === 'array' || code === 'compactArray'
export const isRecords = ({ code }: NodeShape): boolean => code === 'records' || code === 'compactRecords'

/** Whether the row and everything below it is left out. */
export function isOmitted(layout: Layout, row: number, parent: NodeShape): boolean {
  const { role, words = '' } = layout.shape(row)
  if (role === 'tagCount') return !listsTagCount(parent)
  if (role === 'tagNumber') return knownTagField(layout, row - 1) >= 0
  if (words === 'record.attributes') return layout.value(row) === 0
  return COMPUTED.has(role) && !LISTED.has(words)
}

/**
 * Whether the compact tree lists a struct's tag count: it does for the header, and for a body whose schema has no
 * tagged fields.
 */
const listsTagCount = (parent: NodeShape): boolean =>
  isHeaderGroup(parent) || ((parent.words === 'body' || parent.role === 'root') && !parent.struct?.tagged.length)

/** Whether the row is left out, and its children take its place. */
export function isUnwrapped(layout: Layout, row: number): boolean {
  const { role, code, words } = layout.shape(row)
  if (role === 'tag') return knownTagField(layout, row) >= 0
  return words === 'body' || (role === 'root' && code === 'none' && !layout.isLeaf(row))
}

/** The row of the field inside a tag's row, after its number and size; -1 if the schema does not know the tag. */
export function knownTagField(layout: Layout, tag: number): number {
  return tag + 3 < layout.subtreeEnd(tag) && layout.shape(tag + 3).role === 'field' ? tag + 3 : -1
}

/** The row that stands for one that is left out; any other row stands for itself. */
export function ownerRow(layout: Layout, row: number): number {
  const shape = layout.shape(row)
  if (row === 0) return row
  if (isHeaderGroup(shape) && layout.parent(row) === 0 && isFrameGroup(layout.shape(1))) return 1
  const parent = layout.parent(row)
  const isOwned = isOmitted(layout, row, layout.shape(parent))
  const tag = shape.role === 'tag' ? row : isOwned && layout.shape(parent).role === 'tag' ? parent : -1
  if (tag >= 0) return Math.max(knownTagField(layout, tag), tag)
  if (!isOwned) return row
  return shape.role === 'prefix' && row + 1 < layout.subtreeEnd(parent) ? row + 1 : parent
}

/**
 * Whether a row of the compact tree is open until the user folds it. `isFirst`: no sibling of its kind is listed before
 * it.
 */
export function startsOpen(layout: Layout, row: number, ordinal: number, isFirst: boolean): boolean {
  const shape = layout.shape(row)
  switch (shape.role) {
    case 'batch':
    case 'recordHeader':
      return false
    case 'record':
    case 'message':
      return isFirst
    case 'element':
    case 'entry':
      return ordinal < MAX_OPEN_ELEMENTS
    default:
      if (isFrameGroup(shape) || isHeaderGroup(shape) || isHeaderCount(shape)) return false
      return !holdsScalars(layout, row) || Number(layout.value(row)) <= MAX_OPEN_SCALARS
  }
}

/** Whether the row is an array of numbers, strings or the like. */
export function holdsScalars(layout: Layout, row: number): boolean {
  const shape = layout.shape(row)
  return isArray(shape) && shape.element !== undefined && shape.element.kind !== 'struct'
}
