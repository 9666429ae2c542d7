/** Reduces a logged message to the fields of its frame's version. */
import { MISSING_REST } from '../../message/missing.ts'
import type { ResolvedStruct, ResolvedType, Value } from '../../schema/types.ts'

/** A message as it was read, with the fields of all versions. */
export type LoggedFields = Record<string, Value>

/** The fields of this version. Those after a truncation are marked as missing; other absent ones get their default. */
export function atVersion(struct: ResolvedStruct, fields: LoggedFields, open?: ReadonlySet<LoggedFields>): Value {
  const value: LoggedFields = {}
  for (const field of [...struct.fields, ...struct.tagged]) {
    const { key, type, default: other } = field
    // kafka-python prints None for a tagged field that was not sent.
    const given = fields[key] === null && struct.tagged.includes(field) && !field.nullable ? other : fields[key]
    value[key] = given === undefined ? (open?.has(fields) ? MISSING_REST : other) : inType(type, given, open)
  }
  return value
}

function inType(type: ResolvedType, value: Value, open?: ReadonlySet<LoggedFields>): Value {
  if (type.kind === 'array' && Array.isArray(value)) return value.map((one: Value) => inType(type.element, one, open))
  const isStruct = type.kind === 'struct' && value !== null && value !== MISSING_REST
  return isStruct ? atVersion(type.struct, value as LoggedFields, open) : value
}
