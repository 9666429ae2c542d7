/** Protobuf to its JSON mapping (ProtoJSON), with the field names of the .proto file. */
import { base64Encode } from '../../bytes/base64.ts'
import { unzigzag32, unzigzag64, uvarintAt, uvarlongAt, varintEnd } from '../../bytes/varint.ts'
import type { ProtobufField, ProtobufMessage } from './field-names.ts'
import type { ScalarKind } from './shapes.ts'
import { hasWireType, isPacked, type FieldParts, partsAt, wireTypeOf } from './wire-format.ts'
import { floatToJson, decodePlainText, stringToJson } from '../values/json.ts'
import { type DecodeResult, MAX_VALUE_DEPTH, ValueError } from '../values/types.ts'

/** The years 1 to 9999. */
const MIN_SECONDS = -62_135_596_800
const MAX_SECONDS = 253_402_300_799

/**
 * The special JSON forms of the types in google/protobuf. `read` gives the JSON of a field, or of its default;
 * `present` has the numbers of those that were sent. Undefined for other types and for values out of range, which are
 * written as ordinary messages.
 */
function formatWellKnown(
  name: string,
  read: (field: number) => string,
  present: readonly number[],
): string | undefined {
  const type = name.slice('google.protobuf.'.length)
  if (type === 'Value') return present[0] === undefined ? 'null' : read(present[0])
  if (/^(?:Struct|(?:List|Double|Float|U?Int\d\d|Bool|String|Bytes)Value)$/.test(type)) return read(1)
  if (type === 'FieldMask')
    return JSON.stringify(String(JSON.parse(read(1))).replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()))
  if (type !== 'Timestamp' && type !== 'Duration') return undefined
  const seconds = Number(read(1).slice(1, -1))
  const nanos = Number(read(2))
  if (!(Math.abs(nanos) < 1e9) || !Number.isSafeInteger(seconds)) return undefined
  const fraction =
    nanos === 0
      ? ''
      : `.${String(Math.abs(nanos))
          .padStart(9, '0')
          .replace(/(?:000)+$/, '')}`
  if (type === 'Duration')
    return seconds * nanos < 0 ? undefined : `"${seconds < 0 || nanos < 0 ? '-' : ''}${Math.abs(seconds)}${fraction}s"`
  if (nanos < 0 || seconds < MIN_SECONDS || seconds > MAX_SECONDS) return undefined
  return `"${new Date(seconds * 1000).toISOString().slice(0, 19)}${fraction}Z"`
}

type Content = Pick<FieldParts, 'content' | 'contentEnd'>
type FindMessage = (name: string) => ProtobufMessage | undefined

const MAX_LISTED_UNKNOWN = 20
const ZEROS = new Uint8Array(8)

/** Throws ValueError. `findMessage` resolves the types in Any. */
export function protobufToJson(
  bytes: Uint8Array,
  start: number,
  name: string,
  message: ProtobufMessage,
  findMessage: FindMessage,
): DecodeResult {
  const reader = new JsonReader(bytes, findMessage)
  const json = reader.message([{ content: start, contentEnd: bytes.length }], name, message, 0)
  return { json, end: bytes.length, ...(reader.unknown.size > 0 && { unknownFields: [...reader.unknown] }) }
}

class JsonReader {
  readonly unknown = new Set<number>()

  constructor(
    readonly bytes: Uint8Array,
    readonly findMessage: FindMessage,
  ) {}

  /** A message that occurs several times is merged, as if its contents were concatenated. */
  message(contents: readonly Content[], name: string, message: ProtobufMessage | undefined, depth: number): string {
    if (depth > MAX_VALUE_DEPTH)
      throw new ValueError(contents[0]?.content ?? 0, `it exceeds the limit of ${MAX_VALUE_DEPTH} levels of nesting`)
    const found = this.#scan(contents, message)
    if (message && name.startsWith('google.protobuf.')) {
      const read = (number: number) =>
        message[number] ? this.#field(message[number], found.get(number) ?? [], depth) : '0'
      const special =
        name === 'google.protobuf.Any'
          ? this.#any(read(1), found.get(2), depth)
          : formatWellKnown(name, read, [...found.keys()])
      if (special !== undefined) return special
    }
    const members = [...found].map(([number, all]) => {
      const field = message?.[number]
      if (field) return `"${field.jsonName ?? field.name}":${this.#field(field, all, depth)}`
      const values = all.map((parts) => this.#untyped(parts)).join()
      return `"${number}":${all.length > 1 ? `[${values}]` : values}`
    })
    return `{${members.join()}}`
  }

  /** The occurrences of each field. Of a oneof, only the last field counts. */
  #scan(contents: readonly Content[], message: ProtobufMessage | undefined): Map<number, FieldParts[]> {
    const found = new Map<number, FieldParts[]>()
    let oneofs: Map<string, number> | undefined
    for (const { content, contentEnd } of contents)
      for (let at = content; at < contentEnd;) {
        const parts = partsAt(this.bytes, at, contentEnd)
        if ('code' in parts)
          throw new ValueError(
            parts.start,
            parts.code === 'wrong-form' ? 'a tag is invalid' : 'a field runs past the end of its message',
          )
        at = parts.end
        const { number, wireType } = parts
        const field = message?.[number]
        if (message && !(field && (hasWireType(field, wireType) || isUnresolved(field)))) {
          if (this.unknown.size < MAX_LISTED_UNKNOWN) this.unknown.add(number)
          continue
        }
        if (field?.oneof !== undefined) {
          const previous = (oneofs ??= new Map<string, number>()).get(field.oneof) ?? number
          if (previous !== number) found.delete(previous)
          oneofs.set(field.oneof, number)
        }
        if (found.get(number)?.push(parts) === undefined) found.set(number, [parts])
      }
    return found
  }

  #field(field: ProtobufField, all: readonly FieldParts[], depth: number): string {
    if (field.isMap === true) return this.#map(field.fields!()!, all, depth)
    if (!field.repeated) return this.#single(field, all, depth)
    const items = all.flatMap((parts) =>
      isPacked(field, parts.wireType) ? this.#packed(field, parts) : this.#single(field, [parts], depth),
    )
    return `[${items.join()}]`
  }

  #single(field: ProtobufField, all: readonly FieldParts[], depth: number): string {
    const last = all.at(-1)
    if (field.kind !== 'message')
      return last ? formatScalar(field, this.bytes, last.content, last.contentEnd) : formatScalar(field, ZEROS, 0, 0)
    if (last && !hasWireType(field, last.wireType)) return this.#untyped(last)
    return this.message(all, field.message ?? '', field.fields?.(), depth + 1)
  }

  #map(entry: ProtobufMessage, all: readonly FieldParts[], depth: number): string {
    const members = new Map<string, string>()
    for (const parts of all) {
      const found = this.#scan([parts], entry)
      const key = this.#single(entry[1]!, found.get(1) ?? [], depth)
      members.set(
        key,
        `${key.startsWith('"') ? key : `"${key}"`}:${this.#single(entry[2]!, found.get(2) ?? [], depth)}`,
      )
    }
    return `{${[...members.values()].join()}}`
  }

  #packed(field: ProtobufField, { content, end }: FieldParts): string[] {
    const wireType = wireTypeOf(field.kind)
    const items: string[] = []
    for (let at = content, next; at < end; at = next) {
      next = wireType === 0 ? varintEnd(this.bytes, at, end, 10) : at + (wireType === 1 ? 8 : 4)
      if (next < 0 || next > end) throw new ValueError(at, `the packed field ${field.name} ends inside a number`)
      items.push(formatScalar(field, this.bytes, at, next))
    }
    return items
  }

  #any(typeUrl: string, value: readonly FieldParts[] | undefined, depth: number): string | undefined {
    const name = typeUrl.slice(typeUrl.lastIndexOf('/') + 1, -1)
    const message = this.findMessage(name)
    if (!message) return undefined
    const json = this.message(value?.slice(-1) ?? [], name, message, depth + 1)
    if (/^google\.protobuf\.(?!Empty)/.test(name)) return `{"@type":${typeUrl},"value":${json}}`
    return `{"@type":${typeUrl}${json === '{}' ? '' : ','}${json.slice(1)}`
  }

  /** A field of a type whose file is missing. */
  #untyped({ wireType, content, contentEnd }: FieldParts): string {
    const isText = wireType === 2 && decodePlainText(this.bytes.subarray(content, contentEnd)) !== undefined
    const kind = ({ 0: 'uint64', 1: 'fixed64', 5: 'fixed32' } as const)[wireType] ?? (isText ? 'string' : 'bytes')
    return formatKind(kind, this.bytes, content, contentEnd)
  }
}

/** Whether the field's type is in a missing file, so that it may be a message or an enum. */
const isUnresolved = ({ kind, fields }: ProtobufField): boolean => kind === 'message' && !fields

function formatScalar({ kind, names, message }: ProtobufField, bytes: Uint8Array, start: number, end: number): string {
  if (message === 'google.protobuf.NullValue') return 'null'
  const json = formatKind(kind as ScalarKind, bytes, start, end)
  const name = names?.[Number(json)]
  return name === undefined ? json : `"${name}"`
}

function formatKind(kind: ScalarKind, bytes: Uint8Array, start: number, end: number): string {
  const view = () => new DataView(bytes.buffer, bytes.byteOffset + start)
  switch (kind) {
    case 'string':
      return stringToJson(bytes, start, end)
    case 'bytes':
      return `"${base64Encode(bytes.subarray(start, end))}"`
    case 'bool':
      return String(uvarlongAt(bytes, start) !== 0n)
    case 'int32':
      return String(uvarintAt(bytes, start) | 0)
    case 'uint32':
      return String(uvarintAt(bytes, start))
    case 'sint32':
      return String(unzigzag32(uvarintAt(bytes, start)))
    case 'int64':
      return `"${BigInt.asIntN(64, uvarlongAt(bytes, start))}"`
    case 'uint64':
      return `"${uvarlongAt(bytes, start)}"`
    case 'sint64':
      return `"${unzigzag64(uvarlongAt(bytes, start))}"`
    case 'fixed32':
      return String(view().getUint32(0, true))
    case 'sfixed32':
      return String(view().getInt32(0, true))
    case 'fixed64':
      return `"${view().getBigUint64(0, true)}"`
    case 'sfixed64':
      return `"${view().getBigInt64(0, true)}"`
    case 'float':
      return floatToJson(shortenFloat(view().getFloat32(0, true)))
    case 'double':
      return floatToJson(view().getFloat64(0, true))
  }
}

const MAX_FLOAT = 3.4028234663852886e38

/** 0.1 for the float that is 0.10000000149011612 as a double. */
function shortenFloat(value: number): number {
  for (let digits = 6; digits <= 9; digits++) {
    const short = Number(value.toPrecision(digits))
    if (Object.is(Math.fround(short), value) && Math.abs(short) <= MAX_FLOAT) return short
  }
  return value
}
