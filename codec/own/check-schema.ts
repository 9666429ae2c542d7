/**
 * What a user's schema needs beyond `parseSchema` to have one meaning on the wire, and its limits. Each check throws
 * SchemaError, whose path leads to the place in the file.
 */
import { formatNumber } from '../bytes/quantities.ts'
import { visibleText } from '../bytes/visible-text.ts'
import { isScalar, resolveMessage } from '../schema/resolve.ts'
import { SchemaError } from '../schema/schema-error.ts'
import type { FieldSchema, MessageSchema } from '../schema/types.ts'
import { inRange } from '../schema/versions.ts'

/** Kafka's messages have up to 5 levels, and about 60 fields. */
const MAX_DEPTH = 8
const MAX_FIELDS = 500
const MAX_TAG = 0x7fffffff

/** So a name is safe in a path, a URL, a file's name and source code. */
const NAME = /^[A-Za-z]\w{0,99}$/
const NAME_RULE = 'must be a letter, then up to 99 letters, digits or underscores'

const INTEGER_BITS: Readonly<Record<string, number>> = {
  int8: 8,
  int16: 16,
  uint16: 16,
  int32: 32,
  uint32: 32,
  int64: 64,
}

const TOO_DEEP = `is nested more than ${MAX_DEPTH} levels deep`

/** For the JSON of a file, before anything else walks it. */
export function checkSize(json: unknown, path: readonly string[] = []): void {
  const { name, type, fields, commonStructs } = Object(json) as Record<string, unknown>
  const own = [...path, typeof name === 'string' ? name : '']
  // One level is the message, and one can be a common struct.
  if (own.length > MAX_DEPTH + 2) throw new SchemaError(own.join('.'), TOO_DEEP)
  // Outputs also name the fields of versions that are not checked.
  for (const [key, text] of Object.entries({ name, type }))
    if (typeof text === 'string' && visibleText(text) !== text)
      throw new SchemaError(`${own.join('.')}.${key}`, NAME_RULE)
  for (const inner of [fields, commonStructs]) if (Array.isArray(inner)) for (const one of inner) checkSize(one, own)
}

/** What every version needs, before it is resolved: declared types, and a size within the limits. */
export function checkStructure(schema: MessageSchema, version: number): void {
  if (!NAME.test(schema.name)) throw new SchemaError(`${schema.name}.name`, NAME_RULE)
  let count = 0
  walk(schema, version, (field, path, depth) => {
    if (depth > MAX_DEPTH) throw new SchemaError(path, `${TOO_DEEP}, or contains itself`)
    if (++count > MAX_FIELDS) throw new SchemaError(path, `exceeds the limit of ${formatNumber(MAX_FIELDS)} fields`)
    if (field.type.startsWith('[][]'))
      throw new SchemaError(`${path}.type`, 'an array of arrays needs a struct between')
    checkDefault(schema, field, path, version)
  })
  resolveMessage(schema, version)
}

/** What a version needs if the file decides it. */
export function checkFields(schema: MessageSchema, version: number): void {
  const isFlexible = inRange(schema.flexibleVersions, version)
  const tagOf = ({ tag, taggedVersions }: FieldSchema): number | undefined =>
    inRange(taggedVersions, version) ? tag : undefined
  walk(schema, version, (field, path, _, earlier) => {
    const refuse = (property: string, reason: string): never => {
      throw new SchemaError(`${path}.${property}`, reason)
    }
    const tag = tagOf(field)
    if (!NAME.test(field.name)) refuse('name', NAME_RULE)
    if (!NAME.test(elementOf(field))) refuse('type', NAME_RULE)
    if (keyOf(field) in Object.prototype) refuse('name', 'is reserved')
    if (earlier.some((other) => keyOf(other) === keyOf(field))) refuse('name', `occurs twice in version ${version}`)
    if (tag !== undefined && !isFlexible)
      refuse('taggedVersions', `has version ${version}, which is not among the flexibleVersions`)
    if (tag !== undefined && tag > MAX_TAG) refuse('tag', `is greater than ${formatNumber(MAX_TAG)}`)
    const rival = earlier.find((other) => tag !== undefined && tagOf(other) === tag)
    if (rival) refuse('tag', `${rival.name} has this tag already`)
    if (inRange(field.nullableVersions, version) && !canBeNull(field))
      refuse('nullableVersions', `${field.type} cannot be null`)
    if (field.fields && isScalar(elementOf(field))) refuse('fields', `${elementOf(field)} has no fields`)
    const inner = field.fields ?? schema.commonStructs.find(({ name }) => name === elementOf(field))?.fields
    if (!isFlexible && inner?.every(({ versions }) => !inRange(versions, version)))
      refuse('type', `${elementOf(field)} has no field in version ${version}, and so no bytes`)
    if (!fitsType(field)) refuse('default', `"${field.default!}" is not a value of ${field.type}`)
  })
}

export const elementOf = ({ type }: FieldSchema): string => type.replace(/^\[\]/, '')

export const keyOf = ({ name }: FieldSchema): string => name.charAt(0).toLowerCase() + name.slice(1)

export const canBeNull = ({ type }: FieldSchema): boolean =>
  !isScalar(type) || ['string', 'bytes', 'records'].includes(type)

type Visit = (field: FieldSchema, path: string, depth: number, earlier: readonly FieldSchema[]) => void

/** Visits the fields of a version as `resolveMessage` does. A path is that of the field's declaration. */
function walk(schema: MessageSchema, version: number, visit: Visit): void {
  const structs = new Map(
    schema.commonStructs.map(({ name, fields }) => [name, { fields, path: `${schema.name}.${name}` }]),
  )
  const visitAll = (all: readonly FieldSchema[], parent: string, depth: number): void => {
    const earlier: FieldSchema[] = []
    for (const field of all.filter(({ versions }) => inRange(versions, version))) {
      const [path, type] = [`${parent}.${field.name}`, elementOf(field)]
      visit(field, path, depth, earlier)
      earlier.push(field)
      if (isScalar(type)) continue
      if (field.fields) structs.set(type, { fields: field.fields, path })
      const struct = structs.get(type)
      if (!struct) throw new SchemaError(`${path}.type`, `${type} is neither a type of Kafka nor a declared struct`)
      visitAll(struct.fields, struct.path, depth + 1)
    }
  }
  visitAll(schema.fields, schema.name, 1)
}

/** The resolver refuses a default that it cannot read, but does not know its place. */
function checkDefault(schema: MessageSchema, field: FieldSchema, path: string, version: number): void {
  if (field.default === undefined || !isScalar(field.type)) return
  try {
    resolveMessage({ ...schema, fields: [field] }, version)
  } catch {
    throw new SchemaError(`${path}.default`, `"${field.default}" is not a value of ${field.type}`)
  }
}

export function fitsType({ type, default: text = '' }: FieldSchema): boolean {
  const bits = INTEGER_BITS[type]
  if (text === '') return true
  if (type === 'bool') return text === 'true' || text === 'false'
  if (typeof bits !== 'number') return true
  if (!/^-?(?:\d+|0x[\da-f]+)$/i.test(text)) return false
  const value = text.startsWith('-') ? -BigInt(text.slice(1)) : BigInt(text)
  return value === (type.startsWith('u') ? BigInt.asUintN(bits, value) : BigInt.asIntN(bits, value))
}
