/**
 * The outline of a Protobuf value: its field numbers and wire types, without content. It decides whether the value fits
 * a message, and many values share one outline.
 */
import { isUtf8 } from '../../bytes/utf8.ts'
import type { ProtobufField, ProtobufMessage } from './field-names.ts'
import { hasWireType, isPacked, partsAt, wireTypeOf } from './wire-format.ts'
import type { FieldOutline, ProtobufOutline } from '../values/types.ts'

/** Fields beyond these limits are assumed to fit, and are checked when the value is decoded. */
const MAX_FIELDS = 64
const MAX_DEPTH = 4

const UNCHECKED: ProtobufOutline = { key: '?', fields: [] }

/** Undefined if the bytes are no message. */
export function readOutline(bytes: Uint8Array, start: number, end: number, depth = 0): ProtobufOutline | undefined {
  if (depth === MAX_DEPTH) return UNCHECKED
  const fields = new Map<string, FieldOutline>()
  for (let at = start, count = 0; at < end; count++) {
    const parts = partsAt(bytes, at, end)
    if ('code' in parts) return undefined
    at = parts.end
    if (count >= MAX_FIELDS) continue
    const { number, wireType, content, contentEnd } = parts
    const hasLength = wireType === 2
    const isText = !hasLength || isUtf8(bytes, content, contentEnd)
    const endsVarint = !hasLength || content === contentEnd || bytes[contentEnd - 1]! < 0x80
    const inner = hasLength ? readOutline(bytes, content, contentEnd, depth + 1) : UNCHECKED
    const key = `${number}:${wireType}${isText ? '' : 'b'}${endsVarint ? '' : 'v'}${inner ? `(${inner.key})` : ''}`
    fields.set(key, { number, wireType, isText, endsVarint, inner })
  }
  return { key: [...fields.keys()].join(), fields: [...fields.values()] }
}

/** The fields that the message lacks, counted up to `maxCount`; Infinity if decoding would fail. */
export function countUnknown(message: ProtobufMessage, { fields }: ProtobufOutline, maxCount: number): number {
  let count = 0
  for (const outline of fields) {
    const field = message[outline.number]
    // The type of a missing import can be a message or an enum.
    if (field?.kind === 'message' && !field.fields) continue
    if (!field || !hasWireType(field, outline.wireType)) count++
    else if (!fields.some((other) => other !== outline && canReplace(message[other.number], field)))
      count += countInside(field, outline, maxCount - count)
    if (count >= maxCount) break
  }
  return count
}

/** For a non-repeated field or a oneof, only the last occurrence is decoded. */
const canReplace = (other: ProtobufField | undefined, field: ProtobufField): boolean =>
  other === field ? !field.repeated : field.oneof !== undefined && other?.oneof === field.oneof

function countInside(
  field: ProtobufField,
  { wireType, isText, endsVarint, inner }: FieldOutline,
  maxCount: number,
): number {
  if (field.kind === 'message') return inner ? countUnknown(field.fields!()!, inner, maxCount) : Infinity
  if (field.kind === 'string') return isText ? 0 : Infinity
  return isPacked(field, wireType) && wireTypeOf(field.kind) === 0 && !endsVarint ? Infinity : 0
}
