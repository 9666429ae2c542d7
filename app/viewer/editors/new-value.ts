/** Initial values for a field that stops being null, and for a tagged field that is added. */
import {
  type Edit,
  type Layout,
  type NodeShape,
  type ResolvedField,
  type ResolvedStruct,
  startValue,
  type Value,
  zeroOf,
} from '../../../codec/index.ts'

/** The edit that sets a field to null, or from null to its smallest value. */
export function nullEdit(layout: Layout, row: number, isNull: boolean): Edit {
  const path = layout.path(row)
  if (isNull) return { op: 'null', path }
  return { op: 'set', path, value: startValue(layout, row) ?? emptyValue(layout.shape(row)), follow: true }
}

function emptyValue(shape: NodeShape): Value {
  const type = shape.field?.type
  if (type === undefined) return shape.code === 'rawBytes' ? new Uint8Array(0) : ''
  return zeroOf(shape.role === 'element' && type.kind === 'array' ? type.element : type)
}

/** The edit that adds an absent tagged field. An array gets its first element as any other array does. */
export const addTagged = (path: string, field: ResolvedField): Edit =>
  field.type.kind === 'array'
    ? { op: 'insert', path, follow: true }
    : { op: 'set', path, value: nonDefaultValue(field) }

/**
 * The initial value of an added tagged field. It differs from the default, since a field at its default is not written.
 */
function nonDefaultValue(field: ResolvedField): Value {
  const { type, default: standard } = field
  const zero = zeroOf(type)
  switch (type.kind) {
    case 'array':
      return [zeroOf(type.element)]
    case 'struct':
      return standard === null ? zero : { ...(zero as object), ...firstOf(type.struct) }
    case 'bool':
      return standard !== true
    case 'string':
      return standard === null ? zero : 'text'
    case 'bytes':
    case 'records':
      return standard === null ? zero : new Uint8Array(1)
    case 'uuid':
      return `${'A'.repeat(20)}AQ`
    case 'int64':
      return typeof standard === 'bigint' && standard !== 0n ? 0n : 1n
    default:
      return standard === 0 ? 1 : 0
  }
}

/** Values for a struct that set its first field to something other than its default. */
function firstOf(struct: ResolvedStruct): { [key: string]: Value } {
  const field = struct.fields[0] ?? struct.tagged[0]
  return field === undefined ? {} : { [field.key]: nonDefaultValue(field) }
}
