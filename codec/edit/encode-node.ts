/** Writes one row of a layout, or one new element below it, by the row's shape. */
import { EncodeError } from '../bytes/encode-error.ts'
import { encodeScalar } from '../bytes/scalars.ts'
import { utf8Encode } from '../bytes/utf8.ts'
import type { Layout } from '../layout/layout.ts'
import type { NodeShape } from '../layout/shape.ts'
import { encodeBody, encodeElement, encodeField } from '../message/encode.ts'
import { encodeHeader, encodeNullable, encodeRecord } from '../records/encode.ts'
import { encodeInt32Bytes } from '../records/encode-message.ts'
import type { RecordHeader, RecordValue } from '../records/value.ts'
import { zeroOf } from '../schema/resolve.ts'
import type { ResolvedMessage, Value } from '../schema/types.ts'

/** The encoding of a whole row, with the length before it. Throws EncodeError with the path of a value that does not fit. */
export function encodeNode(layout: Layout, row: number, value: Value, path: string): Uint8Array {
  const shape = layout.shape(row)
  const { role, field, struct } = shape
  const around = role === 'element' ? layout.shape(layout.parent(row)).element : undefined
  if (shape.startOf) throw new EncodeError(layout.fieldPath(row), 'a whole value', 'one that is truncated')
  return atPath(path, () => {
    if (shape.encode) return shape.encode(value)
    if (shape.joinElements && Array.isArray(value)) return shape.joinElements(value.map(shape.encodeElement!))
    if (role === 'record') return encodeRecord(value as unknown as RecordValue)
    if (role === 'recordHeader') return encodeHeader(value as unknown as RecordHeader)
    if (role === 'field' && field) return encodeField(field, value)
    if (around && field) return encodeElement(around, field, value)
    // A key or value with a nested format has a struct too.
    if (shape.lengthCode) return encodeContent(shape, value)
    if (struct) return encodeBody(struct as ResolvedMessage, value)
    if (role === 'message' && value instanceof Uint8Array) return value
    return encodeOther(shape, value)
  })
}

/** Whether a row of this shape can get new elements, except batches in records. */
export const hasElements = ({ role, element, encodeElement }: NodeShape): boolean =>
  role === 'batch' || role === 'record' || element !== undefined || encodeElement !== undefined

/** The encoding of a new element of an array, a batch or a record; an empty one if there is no value. Throws EncodeError. */
export function encodeNewElement(shape: NodeShape, value: Value | undefined, path: string): Uint8Array {
  const { role, field, element } = shape
  return atPath(path, () => {
    if (role === 'batch')
      return encodeRecord((value ?? { key: null, value: new Uint8Array(0) }) as unknown as RecordValue)
    if (role === 'record') return encodeHeader((value ?? { key: '', value: null }) as unknown as RecordHeader)
    if (element && field) return encodeElement(element, field, value ?? zeroOf(element))
    return shape.encodeElement!(value ?? shape.newElement!())
  })
}

/** A key, value or name with its length before it, -1 for null. */
function encodeContent({ name, nullable, lengthCode }: NodeShape, value: Value): Uint8Array {
  if (value === null && !nullable) throw new EncodeError(name, 'a string, which cannot be null here', 'null')
  const bytes = typeof value === 'string' ? utf8Encode(value) : value
  if (bytes !== null && !(bytes instanceof Uint8Array)) throw new EncodeError(name, 'bytes, text or null', typeof value)
  return lengthCode === 'int32' ? encodeInt32Bytes(bytes) : encodeNullable(bytes)
}

/** Rows that are neither a field nor content: numbers, and undecoded bytes. */
function encodeOther({ name, type, role, code }: NodeShape, value: Value): Uint8Array {
  switch (code) {
    case 'rawBytes':
      if (value instanceof Uint8Array) return value
      throw new EncodeError(name, 'bytes', typeof value)
    case 'int8':
    case 'int16':
    case 'int32':
    case 'uint32':
    case 'int64':
    case 'uvarint':
    case 'varint':
    case 'varlong': {
      const isCompact = role === 'compactCount' || role === 'compactMeasure'
      return encodeScalar(code, typeof value === 'number' && isCompact ? value + 1 : value, name)
    }
    default:
      throw new EncodeError(name, 'a field that can be edited', type)
  }
}

/** Encoders know only the name of their own field; errors need the whole path. */
function atPath<T>(path: string, encode: () => T): T {
  try {
    return encode()
  } catch (error) {
    if (!(error instanceof EncodeError)) throw error
    const inner = error.path.replace(/^[^.[]*(\[\])?/, '')
    throw new EncodeError(path + inner, error.expected, error.actual)
  }
}
