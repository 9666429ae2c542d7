/** Ready-made values of any message: the smallest legal instance, Kafka's defaults, and nulls. */
import { copyDefault, structDefaults } from '../schema/resolve.ts'
import type {
  ResolvedField,
  ResolvedMessage,
  ResolvedStruct,
  ResolvedType,
  StructValue,
  Value,
} from '../schema/types.ts'

export type SampleKind = PlainSampleKind | Fullness

export type PlainSampleKind = 'smallest' | 'defaults' | 'nulls'

/** `example` fills the fields that an ordinary message fills, `populated` all that the version has. */
export type Fullness = 'example' | 'populated'

/**
 * `smallest`: zeros, empty strings and bytes, one element in each array, one empty batch, a struct is null only if that
 * is its default, tagged fields at their defaults. `nulls`: null wherever it is legal, empty arrays, otherwise like
 * `smallest`. `defaults`: the values of a new object of Kafka's generated class. The caller provides the empty batch,
 * because this layer does not know batches.
 */
export function plainSample(message: ResolvedMessage, kind: PlainSampleKind, emptyBatch: Uint8Array): StructValue {
  return kind === 'defaults' ? structDefaults(message) : plainStruct(message, kind === 'nulls', emptyBatch)
}

function plainStruct(struct: ResolvedStruct, nulls: boolean, records: Uint8Array): StructValue {
  const value: Record<string, Value> = {}
  for (const field of struct.fields) {
    const isNull = field.nullable && (nulls || (field.type.kind === 'struct' && field.default === null))
    value[field.key] = isNull ? null : plainType(field.type, nulls, records)
  }
  for (const field of struct.tagged) value[field.key] = nulls ? nullTagged(field, records) : copyDefault(field)
  return value
}

/** A tagged field that cannot be null keeps its default, except a struct: its fields are treated like plain fields. */
function nullTagged(field: ResolvedField, records: Uint8Array): Value {
  if (field.nullable) return null
  return field.type.kind === 'struct' ? plainStruct(field.type.struct, true, records) : copyDefault(field)
}

function plainType(type: ResolvedType, nulls: boolean, records: Uint8Array): Value {
  if (type.kind === 'struct') return plainStruct(type.struct, nulls, records)
  if (type.kind === 'array') return nulls ? [] : [plainType(type.element, nulls, records)]
  return zero(type, records)
}

function zero(type: Exclude<ResolvedType, { kind: 'struct' | 'array' }>, records: Uint8Array): Value {
  switch (type.kind) {
    case 'bool':
      return false
    case 'int64':
      return 0n
    case 'uuid':
      return 'AAAAAAAAAAAAAAAAAAAAAA'
    case 'string':
      return ''
    case 'bytes':
      return new Uint8Array(0)
    case 'records':
      return records.slice()
    default:
      return 0
  }
}

/** Kafka's defaults, but null for bytes that can be: empty bytes are not a value of any nested format. */
export const emptyStruct = (struct: ResolvedStruct): StructValue => ({
  ...structDefaults(struct),
  ...Object.fromEntries(
    struct.fields.filter(({ type, nullable }) => type.kind === 'bytes' && nullable).map(({ key }) => [key, null]),
  ),
})
