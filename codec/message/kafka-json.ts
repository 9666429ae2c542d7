/** Values to JSON and back, in the form of Kafka's generated JsonConverter classes and of broker request logs. */
import { base64Decode, base64Encode } from '../bytes/base64.ts'
import { EncodeError } from '../bytes/encode-error.ts'
import { uuidBytes, uuidText } from '../bytes/uuid.ts'
import { quotedText } from '../bytes/visible-text.ts'
import type { Layout } from '../layout/layout.ts'
import { findPartialContent } from '../layout/partial-content.ts'
import { isBroken } from '../layout/problem.ts'
import { readContent } from '../layout/read-value.ts'
import { copyDefault, resolveMessage } from '../schema/resolve.ts'
import type { MessageSchema, ResolvedField, ResolvedStruct, ResolvedType, Value } from '../schema/types.ts'
import { isDefault } from './equal.ts'
import { parseExactJson } from './exact-json.ts'
import { childRows, hasValue, structValue, valueOfRow } from './value.ts'

const INTEGERS: Readonly<Record<string, readonly [bigint, bigint]>> = {
  int8: [-0x80n, 0x7fn],
  int16: [-0x8000n, 0x7fffn],
  uint16: [0n, 0xffffn],
  int32: [-0x8000_0000n, 0x7fff_ffffn],
  uint32: [0n, 0xffff_ffffn],
  int64: [-(1n << 63n), (1n << 63n) - 1n],
}

type JsonObject = Readonly<Record<string, unknown>>

/**
 * Bytes and records become base64, a UUID becomes Kafka's text, an int64 becomes a number, or a decimal string if a
 * double cannot hold it. Tagged fields at their default and unknown tagged fields are left out. A missing key means the
 * default. Throws EncodeError if the value does not belong to this message.
 */
export function toKafkaJson(schema: MessageSchema, version: number, value: Value): unknown {
  return writeStruct(resolveMessage(schema, version), value, '')
}

/**
 * The same for one row of a layout and all below it: a frame gives its body. Undefined for rows that are not part of a
 * message, such as records, and for those that are not whole or have an error.
 */
export const rowToKafkaJson = (layout: Layout, row: number): unknown =>
  hasValue(layout, row) ? writeRow(layout, row) : undefined

/** The same for a header or body. If a log omits some of its fields, the JSON has the others. */
export function knownFieldsToKafkaJson(layout: Layout, row: number): unknown {
  const { problems } = layout.tape
  const hasOnlyOmissions =
    problems.length > 0 &&
    problems.every(({ code, child, severity }) => code === 'left-out' || (!child && !isBroken(severity)))
  return hasOnlyOmissions ? dropOmitted(layout, row, writeRow(layout, row)) : rowToKafkaJson(layout, row)
}

/** Deletes the defaults and the empty content that stand for omitted fields. */
function dropOmitted(layout: Layout, row: number, json: unknown): unknown {
  const children = childRows(layout.tape, row)
  const { struct } = layout.shape(row)
  if (Array.isArray(json)) {
    const elements = children.filter((child) => layout.shape(child).role === 'element')
    return json.map((element, i) => dropOmitted(layout, elements[i]!, element))
  }
  if (!struct || !isObject(json)) return json
  const rowOfKey = new Map(children.map((child) => [layout.shape(child).field?.key, child]))
  const isTagged = (key: string): boolean => struct.tagged.some((field) => field.key === key)
  const known = Object.entries(json).flatMap(([key, value]) => {
    const child = rowOfKey.get(key)
    if (child === undefined) return isTagged(key) ? [[key, value]] : []
    return findPartialContent(layout.tape, child) ? [] : [[key, dropOmitted(layout, child, value)]]
  })
  return Object.fromEntries(known)
}

function writeRow(layout: Layout, row: number): unknown {
  const { tape } = layout
  const { role, field, struct, within } = tape.shape(row)
  if (within) return layout.children(row).map((element) => writeRow(layout, element))
  if (struct && (role === 'group' || role === 'root')) return writeStruct(struct, structValue(tape, row), '')
  if (!field || (role !== 'field' && role !== 'element')) return undefined
  const type = role === 'element' && field.type.kind === 'array' ? field.type.element : field.type
  const value = type.kind === 'records' ? (readContent(tape, row) ?? null) : valueOfRow(tape, row)
  return value === null ? null : writeType(type, value, field.name)
}

/**
 * Takes a parsed object or JSON text; in text, whole numbers of any length are read exactly. A missing field gets its
 * default if it is tagged or ignorable. Missing records become null or empty, because brokers leave them out of their
 * logs. Any other mistake throws EncodeError with the path.
 */
export function fromKafkaJson(schema: MessageSchema, version: number, json: unknown): Value {
  return readStruct(resolveMessage(schema, version), typeof json === 'string' ? parseExactJson(json) : json, '')
}

/** One element of an array. Fields that are left out get their defaults. Throws EncodeError. */
export const elementFromKafkaJson = (type: ResolvedType, json: unknown, path: string): Value =>
  readType(type, json, path, copyDefault)

function writeStruct(struct: ResolvedStruct, value: Value, path: string): JsonObject {
  if (!isObject(value)) throw new EncodeError(path, `a struct ${struct.name}`, describe(value))
  const json: Record<string, unknown> = {}
  for (const field of [...struct.fields, ...struct.tagged]) {
    const given = value[field.key] as Value | undefined
    const inner = given === undefined ? field.default : given
    const at = join(path, field.name)
    if (field.tag >= 0 && isDefault(field, inner)) continue
    if (inner === null && !field.nullable) throw new EncodeError(at, expectation(field), 'null')
    json[field.key] = inner === null ? null : writeType(field.type, inner, at)
  }
  return json
}

function writeType(type: ResolvedType, value: Value, path: string): unknown {
  if (type.kind === 'struct') return writeStruct(type.struct, value, path)
  if (type.kind === 'array') {
    if (!Array.isArray(value)) throw new EncodeError(path, 'an array', describe(value))
    // map() would leave out missing elements.
    return Array.from(value as readonly Value[], (element, i) =>
      writeType(type.element, element, `${path}[${String(i)}]`),
    )
  }
  if (value instanceof Uint8Array && (type.kind === 'bytes' || type.kind === 'records')) return base64Encode(value)
  if (typeof value === 'bigint' && type.kind === 'int64') {
    const number = Number(value)
    return Number.isSafeInteger(number) ? number : value.toString()
  }
  // JSON cannot hold these numbers; Kafka's JSON library writes their names as text.
  if (typeof value === 'number' && type.kind === 'float64' && !Number.isFinite(value)) return String(value)
  const expected =
    type.kind === 'bool' ? 'boolean' : type.kind === 'string' || type.kind === 'uuid' ? 'string' : 'number'
  if (typeof value !== expected || type.kind === 'int64' || type.kind === 'bytes' || type.kind === 'records')
    throw new EncodeError(path, describeType(type), describe(value))
  return value
}

/** Gives the value of a field that is left out. */
type OnMissing = (field: ResolvedField, path: string) => Value

function readStruct(struct: ResolvedStruct, json: unknown, path: string, missing: OnMissing = absent): Value {
  if (!isObject(json)) throw new EncodeError(path, 'an object', describe(json))
  const value: Record<string, Value> = {}
  const known = new Set<string>()
  for (const field of [...struct.fields, ...struct.tagged]) {
    known.add(field.key)
    if (field.type.kind === 'records') known.add(`${field.key}SizeInBytes`)
    const at = join(path, field.name)
    const inner = Object.hasOwn(json, field.key) ? json[field.key] : undefined
    if (inner === undefined) value[field.key] = missing(field, at)
    else if (inner !== null) value[field.key] = readType(field.type, inner, at, missing)
    else if (field.nullable) value[field.key] = null
    else throw new EncodeError(at, expectation(field), 'null')
  }
  for (const key of Object.keys(json))
    if (!known.has(key))
      throw new EncodeError(join(path, key), 'a field that this version has', `the unknown key ${quotedText(key, 40)}`)
  return value
}

function absent(field: ResolvedField, path: string): Value {
  if (field.tag >= 0 || field.schema.ignorable) return copyDefault(field)
  if (field.type.kind === 'records') return field.nullable ? null : new Uint8Array(0)
  throw new EncodeError(path, expectation(field), 'nothing')
}

function readType(type: ResolvedType, json: unknown, path: string, missing: OnMissing = absent): Value {
  const refuse = (): never => {
    throw new EncodeError(path, describeType(type), describe(json))
  }
  switch (type.kind) {
    case 'struct':
      return readStruct(type.struct, json, path, missing)
    case 'array':
      return Array.isArray(json)
        ? Array.from(json, (element: unknown, i) => readType(type.element, element, `${path}[${String(i)}]`, missing))
        : refuse()
    case 'bool':
      return typeof json === 'boolean' ? json : refuse()
    case 'string':
      return typeof json === 'string' ? json : refuse()
    case 'uuid': {
      const bytes = typeof json === 'string' ? uuidBytes(json) : null
      return bytes ? uuidText(bytes) : refuse()
    }
    case 'bytes':
    case 'records':
      return (json instanceof Uint8Array ? json : typeof json === 'string' ? base64Decode(json) : null) ?? refuse()
    case 'float64':
      return readFloat(json) ?? refuse()
    default:
      return readInteger(type.kind, json) ?? refuse()
  }
}

function readFloat(json: unknown): number | null {
  if (typeof json === 'number') return json
  if (typeof json === 'bigint') return Number(json)
  return typeof json === 'string' && /^(NaN|-?Infinity)$/.test(json) ? Number(json) : null
}

function readInteger(kind: string, json: unknown): number | bigint | null {
  let integer: bigint
  if (typeof json === 'bigint') integer = json
  else if (typeof json === 'number' && Number.isInteger(json)) integer = BigInt(json)
  else if (typeof json === 'string' && kind === 'int64' && /^-?\d{1,19}$/.test(json)) integer = BigInt(json)
  else return null
  const [min, max] = INTEGERS[kind] ?? [0n, 0n]
  if (integer < min || integer > max) return null
  return kind === 'int64' ? integer : Number(integer)
}

const join = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`)

const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array)

const expectation = (field: ResolvedField): string => describeType(field.type) + (field.nullable ? ' or null' : '')

function describeType(type: ResolvedType): string {
  const range = INTEGERS[type.kind]
  if (range) return `an integer from ${String(range[0])} to ${String(range[1])}`
  switch (type.kind) {
    case 'struct':
      return `an object for ${type.struct.name}`
    case 'array':
      return 'an array'
    case 'bool':
      return 'true or false'
    case 'float64':
      return 'a number'
    case 'uuid':
      return 'a UUID of 22 base64 characters'
    case 'string':
      return 'a string'
    default:
      return `${type.kind} in base64`
  }
}

/** The given value, short enough for a sentence. */
function describe(value: unknown): string {
  if (value === undefined) return 'nothing'
  if (Array.isArray(value)) return `an array of ${String(value.length)}`
  if (value instanceof Uint8Array) return `${String(value.length)} bytes`
  if (typeof value === 'string') return `the text ${quotedText(value, 40)}`
  if (value === null || typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
    return String(value)
  return 'an object'
}
