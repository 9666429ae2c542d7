/** The elements of a JSON array as values that can be put into an array, a batch or a record. */
import { EncodeError } from '../bytes/encode-error.ts'
import { utf8Encode } from '../bytes/utf8.ts'
import type { Layout } from '../layout/layout.ts'
import { parseExactJson } from '../message/exact-json.ts'
import { elementFromKafkaJson } from '../message/kafka-json.ts'
import type { RecordHeader, RecordValue } from '../records/value.ts'
import type { Value } from '../schema/types.ts'

type JsonObject = Readonly<Record<string, unknown>>

/**
 * `path` is that of the array, as for an insert. Elements of messages are in the form of Kafka's JSON; omitted fields
 * get their defaults. A record has a key, a value and headers; JSON that is not a string is serialised. Throws
 * EncodeError.
 */
export function elementsFromJson(layout: Layout, path: string, text: string): Value[] {
  const found = layout.row(path)
  const { role, field } = layout.shape(
    Math.max(0, found < 0 ? layout.row(path.replace(/\.(records|headers)$/, '')) : found),
  )
  const json = parseExactJson(text, path)
  if (!Array.isArray(json)) throw new EncodeError(path, 'a JSON array', 'other JSON')
  return json.map((element: unknown, i) => {
    const at = `${path}[${String(i)}]`
    if (role === 'batch') return recordFrom(element, at) as unknown as Value
    if (role === 'record') return headerFrom(element, at) as unknown as Value
    if (field?.type.kind === 'array') return elementFromKafkaJson(field.type.element, element, at)
    throw new EncodeError(path, 'an array of a message, or records', 'another row')
  })
}

const isObject = (json: unknown): json is JsonObject =>
  typeof json === 'object' && json !== null && !Array.isArray(json)

const bytesFrom = (json: unknown): Uint8Array | null =>
  json === null || json === undefined ? null : utf8Encode(typeof json === 'string' ? json : JSON.stringify(json))

/** A misspelt `value` must not make a tombstone. */
function refuseOtherMembers(json: JsonObject, known: readonly string[], path: string): void {
  const other = Object.keys(json).find((name) => !known.includes(name))
  if (other !== undefined) throw new EncodeError(path, `only ${known.join(', ')}`, JSON.stringify(other))
}

/** An object without a key and a value is itself the value. */
function recordFrom(json: unknown, path: string): RecordValue {
  if (!isObject(json) || !('key' in json || 'value' in json)) return { key: null, value: bytesFrom(json) }
  refuseOtherMembers(json, ['key', 'value', 'headers'], path)
  return { key: bytesFrom(json.key), value: bytesFrom(json.value), headers: headersFrom(json.headers ?? [], path) }
}

function headersFrom(json: unknown, record: string): RecordHeader[] {
  const path = `${record}.headers`
  if (Array.isArray(json)) return json.map((header, i) => headerFrom(header, `${path}[${String(i)}]`))
  if (isObject(json)) return Object.entries(json).map(([key, value]) => ({ key, value: bytesFrom(value) }))
  throw new EncodeError(path, 'an array or an object', 'other JSON')
}

function headerFrom(json: unknown, path: string): RecordHeader {
  if (!isObject(json) || typeof json.key !== 'string') throw new EncodeError(path, 'a header with a key', 'other JSON')
  refuseOtherMembers(json, ['key', 'value'], path)
  return { key: json.key, value: bytesFrom(json.value) }
}
