/** Converts a frame to another version for a program: unlike in the editor, no value is set aside and none is made up. */
import { getApi } from '../../catalog/apis.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { headerVersionOf, messageOf, resolveHeader } from '../../frame/header.ts'
import { valueOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedField, ResolvedStruct, ResolvedType, StructValue, Value } from '../../schema/types.ts'
import { isArrayValue, isSameValue, isStructValue, type MemberValue } from './carry-over.ts'
import { convertBody } from './conversions.ts'
import { convertRecords, mapRecordSets } from './record-versions.ts'

export type FrameValues = { readonly header: StructValue; readonly body: StructValue }

/** The frame with the names of the new fields, which have their defaults; or what the version cannot carry. */
type ExactConversion = { readonly bytes: Uint8Array; readonly added: readonly string[] } | { readonly lost: string }

/** The fields that got their defaults, by path without indexes, such as `body.Brokers[].Rack`. */
export type AddedFields = Map<string, ResolvedField>

/** For a well-formed frame with its header. Needs `loadCodecs`. Throws EncodeError for a value that does not fit. */
export function convertExactly(layout: Layout, to: number): ExactConversion {
  const [api, side, from] = [getApi(layout.subject.apiKey!)!, layout.subject.side!, layout.subject.version!]
  const added: AddedFields = new Map()
  const original = convertValues(layout, valueOf(layout) as FrameValues, from, from)
  const converted = convertValues(layout, original, from, to, added)
  // A value is lost if the way back does not restore it.
  const lost = findDifference(original, convertValues(layout, converted, to, from), '')
  if (lost !== undefined) return { lost }
  const dropped = new Set<string>()
  const body = mapRecordSets(converted.body, (records) => {
    const inFormat = convertRecords(records, { message: api[side], from, to }, dropped)
    if (!inFormat) dropped.add('its records')
    return inFormat ?? records
  })
  if (dropped.size > 0) return { lost: [...dropped].join(', ') }
  return {
    bytes: encodeFrame({ side, apiKey: api.apiKey, version: to, header: converted.header, body }),
    added: [...new Set(Array.from(added.values(), ({ name }) => name))],
  }
}

/** Values of the layout's API and side in another version. What does not fit is dropped, and records keep their bytes. */
export function convertValues(
  { subject }: Layout,
  { header, body }: FrameValues,
  from: number,
  to: number,
  added: AddedFields = new Map(),
): FrameValues {
  const [api, side] = [getApi(subject.apiKey!)!, subject.side!]
  const message = messageOf(api, side)
  const headerStruct = resolveHeader(side, headerVersionOf(api, side, to))
  return {
    header: fitStruct(headerStruct, { ...header, requestApiVersion: to }, 'header', new Map()),
    body: fitStruct(resolveMessage(message, to), convertBody(message.name, body, from, to), 'body', added),
  }
}

function fitStruct(struct: ResolvedStruct, old: StructValue, path: string, added: AddedFields): StructValue {
  const fitted: Record<string, MemberValue> = {}
  for (const field of [...struct.fields, ...struct.tagged]) {
    const [value, fieldPath] = [old[field.key] as Value | undefined, `${path}.${field.name}`]
    if (value === undefined && field.tag < 0) added.set(fieldPath, field)
    fitted[field.key] = fitValue(field.type, value === undefined ? field.default : value, fieldPath, added)
  }
  if (struct.flexible && old._unknownTaggedFields) fitted._unknownTaggedFields = old._unknownTaggedFields
  return fitted as StructValue
}

function fitValue(type: ResolvedType, value: Value, path: string, added: AddedFields): Value {
  if (type.kind === 'struct' && isStructValue(value)) return fitStruct(type.struct, value, path, added)
  if (type.kind !== 'array' || !isArrayValue(value)) return value
  return value.map((one) => fitValue(type.element, one, `${path}[]`, added))
}

/** The path of the first value that differs, as jq writes it. */
export function findDifference(a: MemberValue, b: MemberValue, path: string): string | undefined {
  if (isSameValue(a, b)) return undefined
  if (isArrayValue(a) && isArrayValue(b)) {
    const index = a.findIndex((one, i) => !isSameValue(one, b[i]))
    return index < 0 ? path : findDifference(a[index], b[index], `${path}[${index}]`)
  }
  if (!isStructValue(a) || !isStructValue(b)) return path
  const key = Object.keys(a).find((one) => !isSameValue(a[one], b[one]))
  return key === undefined ? path : findDifference(a[key], b[key], `${path}.${key}`)
}
