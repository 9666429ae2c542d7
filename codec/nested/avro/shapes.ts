/** The shapes of Avro rows, with the encoders that make them editable. */
import { concat } from '../../bytes/byte-arrays.ts'
import { EncodeError } from '../../bytes/encode-error.ts'
import { describe, encodeScalar } from '../../bytes/scalars.ts'
import type { NodeShape } from '../../layout/shape.ts'
import { encodeKind } from '../protobuf/shapes.ts'
import type { Value } from '../../schema/types.ts'
import { MAX_VALUE_DEPTH } from '../values/types.ts'
import type { AvroType } from './types.ts'

export type AvroShape = Omit<NodeShape, 'region'>

const MAX_ZERO_BYTES = 1 << 20
/** A length of 1, the unscaled value, and the scale. */
const BIG_DECIMAL_ZERO = new Uint8Array([2, 0, 0])

const encodeInt = (value: Value): Uint8Array => encodeScalar('varint', value, 'value')
const withLength = (bytes: Uint8Array): Uint8Array => concat([encodeInt(bytes.length), bytes])

/** The encoding of a type's empty value, for a new item or another branch. */
export function encodeZero(root: AvroType): Uint8Array {
  const parts: Uint8Array[] = []
  let cost = 0
  const add = (type: AvroType, depth: number): void => {
    const size = type.kind === 'fixed' ? type.size : (SIZES[type.kind] ?? 1)
    if (depth > MAX_VALUE_DEPTH || (cost += size + 1) > MAX_ZERO_BYTES)
      throw new EncodeError('value', 'a type whose empty value is small', root.name)
    if (type.kind === 'record') for (const field of type.fields) add(field.type, depth + 1)
    else if (type.kind === 'union') {
      // A record could contain this union again.
      const index = Math.max(
        0,
        type.branches.findIndex(({ kind }) => kind !== 'record'),
      )
      parts.push(encodeInt(index))
      if (type.branches[index]) add(type.branches[index], depth + 1)
    } else if (type.kind === 'bytes' && type.logical) {
      // Empty bytes are no decimal.
      const zero = type.logical.name === 'big-decimal' ? BIG_DECIMAL_ZERO : new Uint8Array(1)
      parts.push(withLength(zero))
    } else parts.push(new Uint8Array(size))
  }
  add(root, 0)
  return concat(parts)
}

const SIZES: Partial<Record<AvroType['kind'], number>> = { null: 0, float: 4, double: 8 }

/** An index, given as a number or by its name. */
function toIndex(value: Value, names: readonly string[]): number {
  const index = typeof value === 'string' ? names.indexOf(value) : value
  if (typeof index === 'number' && names[index] !== undefined) return index
  throw new EncodeError('value', `an index from 0 to ${names.length - 1}`, describe(value))
}

export function createBranchShape(branches: readonly AvroType[]): AvroShape {
  const names = branches.map(({ name }) => name)
  return {
    name: 'branch',
    type: 'union index',
    role: 'field',
    code: 'varint',
    words: 'avro.branch',
    names,
    encodesParent: true,
    encode: (value) => {
      const index = toIndex(value, names)
      return concat([encodeInt(index), encodeZero(branches[index]!)])
    },
  }
}

/** All of a row's shape that follows from its type. */
export function describeAvroType(type: AvroType): Omit<AvroShape, 'name' | 'role'> {
  const { logical, kind } = type
  return {
    type: logical?.name ?? type.name.slice(type.name.lastIndexOf('.') + 1),
    words: `avro.${kind}`,
    ...(logical && { meaning: (value: Value) => logical.format(value as number | bigint | Uint8Array) }),
    ...(logical?.notation && { notation: logical.notation }),
    ...describeEncoding(type),
  }
}

function describeEncoding(type: AvroType): Pick<AvroShape, 'code'> & Partial<AvroShape> {
  switch (type.kind) {
    case 'int':
      return { code: 'varint' }
    case 'long':
      return { code: 'varlong' }
    case 'boolean':
      return { code: 'bool', encode: (value) => encodeKind('bool', value) }
    case 'float':
    case 'double': {
      const { kind } = type
      return { code: kind, encode: (value) => encodeKind(kind, value) }
    }
    case 'string':
      return { code: 'rawText', encode: (value) => withLength(encodeKind('string', value)) }
    case 'bytes':
      return { code: 'rawBytes', encode: (value) => withLength(encodeKind('bytes', value)) }
    case 'fixed':
      return {
        code: 'rawBytes',
        encode: (value) => {
          if (value instanceof Uint8Array && value.length === type.size) return value
          throw new EncodeError('value', `${type.size} bytes`, describe(value))
        },
      }
    case 'enum':
      return { code: 'varint', names: type.symbols, encode: (value) => encodeInt(toIndex(value, type.symbols)) }
    case 'array':
    case 'map':
      return {
        code: 'array',
        newElement: () => concat([new Uint8Array(type.kind === 'map' ? 1 : 0), encodeZero(type.items)]),
        encodeElement: (value) => encodeKind('bytes', value),
        joinElements: (items) =>
          concat([...(items.length > 0 ? [encodeInt(items.length)] : []), ...items, encodeInt(0)]),
      }
    default:
      return { code: 'none' }
  }
}
