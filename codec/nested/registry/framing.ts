/** Recognises how a key or value names its schema: the prefixes and headers of Confluent, Apicurio, AWS Glue and Avro. */
import { hexEncode } from '../../bytes/hex.ts'
import { parseTypedHex } from '../../bytes/typed-hex.ts'
import { int32At, int64At } from '../../bytes/numbers.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { unzigzag32, uvarintAt, varintEnd } from '../../bytes/varint.ts'
import { indexEnds } from './prefix-format.ts'
import type { Notation } from '../../layout/notation.ts'
import type { RecordHeader } from '../../records/value.ts'
import { isJsonDocument } from '../values/json.ts'
import type { MessageSelector, RecordPart, Schemas } from '../values/types.ts'

export const FRAMING_NAMES = {
  // Their bytes differ only for Protobuf.
  confluent: 'Confluent or Apicurio 3',
  'confluent-guid': 'Confluent GUID',
  'confluent-header': 'Confluent header',
  'apicurio-2': 'Apicurio 2',
  'apicurio-3': 'Apicurio 3',
  'apicurio-header': 'Apicurio header',
  glue: 'AWS Glue',
  'avro-single-object': 'Avro single object',
} as const

export interface Framing {
  readonly name: keyof typeof FRAMING_NAMES
  /** A number, a GUID with dashes, or the bytes of a fingerprint in hex. */
  readonly id: number | string
  /** Apicurio's id of a version. Its content ids, which Confluent's API serves, are other numbers. */
  readonly isGlobalId?: boolean
  /** Bytes up to the end of the id; 0 if a header holds it. */
  readonly length: number
  /** The Protobuf message, if a header names it. */
  readonly selector?: MessageSelector
  /** Whether zlib data follows. */
  readonly isCompressed?: boolean
}

export const formatGuid = (bytes: Uint8Array): string =>
  hexEncode(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')

export const GUID_NOTATION: Notation = {
  name: 'uuid',
  parse: (text) => {
    const value = parseTypedHex(text.replaceAll('-', ' '))
    return value?.length === 16 ? { value } : { message: 'a uuid is 32 hexadecimal digits, with or without dashes' }
  },
}

/** The prefix that the first bytes would be, plausible or not. */
export function readPrefix(bytes: Uint8Array): Framing | undefined {
  const { length } = bytes
  const magic = bytes[0]
  if (magic === 0 && length >= 5) {
    const id = int32At(bytes, 1)
    // Ids start at 1, so four zeros are the upper half of an 8-byte id.
    if (id === 0 && length >= 9) return { name: 'apicurio-2', id: int64At(bytes, 1), isGlobalId: true, length: 9 }
    return { name: 'confluent', id, length: 5 }
  }
  if (magic === 1 && length >= 17) return { name: 'confluent-guid', id: formatGuid(bytes.subarray(1, 17)), length: 17 }
  if (magic === 3 && length >= 18 && (bytes[1] === 0 || bytes[1] === 5))
    return { name: 'glue', id: formatGuid(bytes.subarray(2, 18)), length: 18, isCompressed: bytes[1] === 5 }
  if (magic === 0xc3 && bytes[1] === 1 && length >= 10)
    return { name: 'avro-single-object', id: hexEncode(bytes.subarray(2, 10)), length: 10 }
  return undefined
}

/** The prefix of a key or value, unless its bytes more likely are something else. */
export function detectPrefix(bytes: Uint8Array, { bound }: Schemas): Framing | undefined {
  const prefix = readPrefix(bytes)
  if (!prefix || bound.has(`id:${prefix.id}`)) return prefix
  if (bytes[0] === 0 && bound.size > 0) {
    if (prefix.length === 9 && bound.has('id:0')) return { name: 'confluent', id: 0, length: 5 }
    const id = bytes.length >= 9 ? int64At(bytes, 1) : -1
    if (bound.has(`id:${id}`)) return { name: 'apicurio-2', id, isGlobalId: true, length: 9 }
  }
  return isPlausible(prefix, bytes) ? prefix : undefined
}

/** Timestamps in ms since October 2024 read as this id or more. Confluent Cloud's ids start just below, at 100,001. */
const RECENT_TIMESTAMP_ID = 103_000

function isPlausible({ name, id, length }: Framing, bytes: Uint8Array): boolean {
  if (name === 'confluent-guid') return looksLikeGuid(bytes.subarray(1, 17))
  if (typeof id === 'string') return true
  if (id >= 2 ** 16 && name === 'confluent' && isJsonDocument(bytes.subarray(8))) return false
  // An int64 such as a timestamp starts with 00 too.
  if (bytes.length === 8 && id >= 2 ** 16)
    return id < RECENT_TIMESTAMP_ID && (varintEnd(bytes, 5, 8, 3) === 8 || bytes[5] === 4)
  // Registries count up from small numbers, whereas other binary data gives any id.
  return id > 0 && (id < 2 ** 24 || isJsonDocument(bytes.subarray(length)))
}

/** A UUID with its version and variant bits, or a hash, which has neither many zeros nor mostly letters. */
function looksLikeGuid(bytes: Uint8Array): boolean {
  if (bytes[6]! >> 4 === 4 && bytes[8]! >> 6 === 2) return true
  return bytes.filter((byte) => byte === 0).length < 4 && !/[\w .-]{11}/.test(utf8Decode(bytes))
}

export const isSchemaHeader = (key: string): boolean => key === '__key_schema_id' || key === '__value_schema_id'

/** Whether the header key at this offset begins like those that `detectHeader` reads: with `__` or `apic`. */
export const mayBeSchemaHeader = (bytes: Uint8Array, at: number): boolean =>
  (bytes[at] === 0x5f && bytes[at + 1] === 0x5f) || int32At(bytes, at) === 0x61706963

/** The last header with a schema id wins, also over a prefix. */
export function detectHeader(headers: readonly RecordHeader[], part: RecordPart): Framing | undefined {
  if (headers.length === 0 || !headers.some(({ key }) => isSchemaHeader(key) || key.startsWith('apicurio.')))
    return undefined
  const find = (name: string) => headers.findLast(({ key }) => key === name)?.value
  const confluent = find(`__${part}_schema_id`)
  const prefix = confluent && confluent[0]! <= 1 ? readPrefix(confluent) : undefined
  if (confluent && prefix)
    return { name: 'confluent-header', id: prefix.id, length: 0, selector: readIndexes(confluent, prefix.length) }
  const globalId = find(`apicurio.${part}.globalId`)
  const id = globalId ?? find(`apicurio.${part}.contentId`)
  if (id?.length !== 8 && id?.length !== 4) return undefined
  const name = findApicurioType(headers, part)
  return {
    name: 'apicurio-header',
    id: id.length === 8 ? int64At(id, 0) : int32At(id, 0),
    isGlobalId: id === globalId,
    length: 0,
    ...(name !== undefined && { selector: { name } }),
  }
}

/** The message's Java class, unless that is `DynamicMessage`. Then another header has its name; a key's comes before a value's. */
function findApicurioType(headers: readonly RecordHeader[], part: RecordPart): string | undefined {
  const read = (name: string): string[] =>
    headers.flatMap(({ key, value }) => (key === name && value ? utf8Decode(value) : []))
  const javaClass = read(`apicurio.${part}.msgType`).at(-1)
  if (javaClass !== undefined && javaClass !== 'com.google.protobuf.DynamicMessage') return javaClass
  return read('apicurio.protobuf.type').at(part === 'key' ? 0 : -1)
}

/** Whether Apicurio's Avro serializer says that it wrote JSON. */
export const declaresJson = (headers: readonly RecordHeader[], part: RecordPart): boolean =>
  headers.some(({ key, value }) => key === `apicurio.${part}.encoding` && value && utf8Decode(value) === 'JSON')

/** What stands between the id and the data. Each part has the offset of its end. */
export interface MessagePrefix extends MessageSelector {
  readonly indexesEnd?: number
  readonly nameEnd?: number
  readonly end: number
  /** What is wrong with the message indexes. `leftOver`: they remain although magic byte and id were removed. */
  readonly fault?: 'missing' | 'unsigned' | 'uncounted' | 'kept'
}

export function readIndexes(bytes: Uint8Array, start: number): MessagePrefix | undefined {
  const ends = indexEnds(bytes, start, bytes.length)
  if (!ends) return undefined
  const indexes = ends.slice(0, -1).map((at) => unzigzag32(uvarintAt(bytes, at)))
  const end = ends.at(-1)!
  if (indexes.some((index) => index < 0)) return undefined
  return { indexes: indexes.length === 0 ? [0] : indexes, indexesEnd: end, end }
}

/** Apicurio's length-delimited message whose field 1 is the name of the type. */
function readTypeName(bytes: Uint8Array, start: number): MessagePrefix | undefined {
  const tag = varintEnd(bytes, start, bytes.length, 2)
  const text = tag > 0 && bytes[tag] === 0x0a ? varintEnd(bytes, tag + 1, bytes.length, 2) : -1
  const end = tag + uvarintAt(bytes, start)
  if (text < 0 || end > bytes.length || text + uvarintAt(bytes, tag + 1) !== end) return undefined
  const name = utf8Decode(bytes.subarray(text, end))
  return /^[a-z_][\w.]*$/i.test(name) ? { name, nameEnd: end, end } : undefined
}

/** The ways in which a Protobuf message can be named at `start`, the most likely first. */
export function listMessagePrefixes(bytes: Uint8Array, start: number, framing?: Framing): MessagePrefix[] {
  const none = { indexes: framing?.selector?.indexes, name: framing?.selector?.name, end: start }
  if (!framing || framing.name === 'confluent-header') return [none]
  if (framing.name === 'glue') {
    const end = varintEnd(bytes, start, bytes.length, 5)
    return end < 0 ? [] : [{ sortedIndex: uvarintAt(bytes, start), end }]
  }
  const named = readTypeName(bytes, start)
  if (framing.name === 'apicurio-header') return named ? [named, none] : [none]
  const indexed = readIndexes(bytes, named?.end ?? start)
  const second = named ? indexed : indexed && readTypeName(bytes, indexed.end)
  const both = second && { ...(named ?? indexed), ...second }
  // Only Apicurio may leave the indexes out.
  const missing = framing.name.startsWith('confluent') ? { ...none, fault: 'missing' as const } : none
  return (named ? [named, both] : [indexed, both, missing]).filter((prefix) => prefix !== undefined)
}

/** The ways in which hand-written code gets the message indexes wrong. Data must follow, or anything would fit. */
export function listFaultyPrefixes(bytes: Uint8Array, start: number, framing?: Framing): MessagePrefix[] {
  const found: MessagePrefix[] = []
  const first = bytes[start] ?? 0
  if (!framing) {
    const leftOver = readIndexes(bytes, start)
    if (leftOver) found.push({ ...leftOver, fault: 'kept' })
  } else if (framing.length > 0 && framing.name.startsWith('confluent') && first > 0 && first < 0x80) {
    const indexes = [...bytes.subarray(start + 1, start + 1 + first)]
    if (indexes.every((index) => index < 0x80)) found.push({ indexes, end: start + 1 + first, fault: 'unsigned' })
    found.push({ indexes: [first], end: start + 1, fault: 'uncounted' })
    if (first % 2 === 0) found.push({ indexes: [first / 2], end: start + 1, fault: 'uncounted' })
  }
  return found.filter(({ end }) => end < bytes.length)
}
