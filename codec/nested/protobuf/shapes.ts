/** The shapes of Protocol Buffers rows: tags, lengths, and values of every kind with their encoders. */
import { concat } from '../../bytes/byte-arrays.ts'
import { EncodeError } from '../../bytes/encode-error.ts'
import { describe, encodeScalar } from '../../bytes/scalars.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { zigzag64 } from '../../bytes/varint.ts'
import type { NodeShape, Region, ValueCode } from '../../layout/shape.ts'
import type { Value } from '../../schema/types.ts'
import { byRegion, undecodedShape } from '../row-helpers.ts'

/** Kinds of values, with the names used in .proto files. */
const KINDS = {
  bool: 'bool',
  int32: 'signedVarlong',
  uint32: 'uvarint',
  sint32: 'varint',
  sfixed32: 'sfixed32',
  uint64: 'uvarlong',
  int64: 'signedVarlong',
  sint64: 'varlong',
  fixed32: 'fixed32',
  float: 'float',
  fixed64: 'fixed64',
  sfixed64: 'sfixed64',
  double: 'double',
  string: 'rawText',
  bytes: 'rawBytes',
} as const satisfies Record<string, ValueCode>

export type ScalarKind = keyof typeof KINDS

const NAMES = Object.keys(KINDS) as ScalarKind[]

export const isScalarKind = (name: string): name is ScalarKind => Object.hasOwn(KINDS, name)

/** Indexes in the table of a region. */
export const FIELD_TAG = 0
export const FIELD_LENGTH = 1
export const UNDECODED = 2
export const END_TAG = 3
export const valueShape = (kind: ScalarKind): number => 4 + NAMES.indexOf(kind)
export const elementShape = (kind: ScalarKind): number => 4 + NAMES.length + NAMES.indexOf(kind)

export const protobufTable = byRegion((region: Region): readonly NodeShape[] => [
  tagRow(region, 'tag'),
  { name: 'length', type: 'uvarint', region, role: 'measure', code: 'uvarint', words: 'protobuf.length' },
  undecodedShape(region),
  tagRow(region, 'endTag'),
  ...NAMES.map((kind) => valueRow(region, kind, 'value', 'field')),
  ...NAMES.map((kind) => valueRow(region, kind, '', 'element')),
])

const WIRE_TYPE_NAMES = ['VARINT', 'I64', 'LEN', 'SGROUP', 'EGROUP', 'I32']

const tagRow = (region: Region, name: string): NodeShape => ({
  name,
  type: 'uvarint',
  region,
  role: 'tagNumber',
  code: 'uvarint',
  words: 'protobuf.tag',
  meaning: (tag) => `field ${Number(tag) >>> 3}, ${WIRE_TYPE_NAMES[Number(tag) & 7] ?? ''}`,
})

const valueRow = (region: Region, kind: ScalarKind, name: string, role: 'field' | 'element'): NodeShape => ({
  name,
  type: kind,
  region,
  role,
  code: KINDS[kind],
  words: 'protobuf.value',
  // Packed numbers follow each other, so several can take the place of one.
  encode: (value) =>
    role === 'element' && Array.isArray(value)
      ? concat(value.map((one: Value) => encodeKind(kind, one)))
      : encodeKind(kind, value),
})

/** Encodes one value, without its tag and length. Throws EncodeError. */
export function encodeKind(kind: ScalarKind, value: Value): Uint8Array {
  switch (kind) {
    case 'string':
      if (typeof value !== 'string') throw new EncodeError('value', 'text', describe(value))
      return utf8Encode(value)
    case 'bytes':
      if (!(value instanceof Uint8Array)) throw new EncodeError('value', 'bytes', describe(value))
      return value
    case 'bool':
      return encodeScalar('bool', value, 'value')
    case 'float':
    case 'double':
      if (typeof value !== 'number') throw new EncodeError('value', kind, describe(value))
      return littleEndian(kind === 'float' ? 4 : 8, (view) =>
        kind === 'float' ? view.setFloat32(0, value, true) : view.setFloat64(0, value, true),
      )
    case 'uint32':
    case 'sint32':
      return encodeScalar(KINDS[kind], value, 'value')
    case 'int32':
    case 'sfixed32': {
      const number = checkInteger(kind, value, -(2n ** 31n), 2n ** 31n - 1n)
      // A negative int32 is sign-extended to ten bytes.
      if (kind === 'int32') return varint(BigInt.asUintN(64, number))
      return littleEndian(4, (view) => view.setInt32(0, Number(number), true))
    }
    case 'fixed32':
      return littleEndian(4, (view) => view.setUint32(0, Number(checkInteger(kind, value, 0n, 2n ** 32n - 1n)), true))
    case 'fixed64':
    case 'uint64': {
      const number = checkInteger(kind, value, 0n, 2n ** 64n - 1n)
      return kind === 'uint64' ? varint(number) : littleEndian(8, (view) => view.setBigUint64(0, number, true))
    }
    default: {
      const number = checkInteger(kind, value, -(2n ** 63n), 2n ** 63n - 1n)
      if (kind === 'sfixed64') return littleEndian(8, (view) => view.setBigInt64(0, number, true))
      return varint(kind === 'sint64' ? zigzag64(number) : BigInt.asUintN(64, number))
    }
  }
}

function checkInteger(kind: ScalarKind, value: Value, lowest: bigint, highest: bigint): bigint {
  const number = typeof value === 'number' && Number.isSafeInteger(value) ? BigInt(value) : value
  if (typeof number !== 'bigint' || number < lowest || number > highest)
    throw new EncodeError('value', `${kind}, ${String(lowest)} to ${String(highest)}`, describe(value))
  return number
}

function littleEndian(size: number, write: (view: DataView) => void): Uint8Array {
  const bytes = new Uint8Array(size)
  write(new DataView(bytes.buffer))
  return bytes
}

function varint(value: bigint): Uint8Array {
  const bytes: number[] = []
  let rest = value
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80)
  bytes.push(Number(rest))
  return Uint8Array.from(bytes)
}
