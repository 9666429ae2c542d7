/** The messages of a .proto file and its imports, as field tables with their type names resolved. */
import protobuf from 'protobufjs'
import { concat } from '../../bytes/byte-arrays.ts'
import type { ProtobufField, ProtobufMessage } from './field-names.ts'
import { encodeKind, isScalarKind } from './shapes.ts'
import { readProtobuf } from './wire-format.ts'
import type { ValueType } from '../values/types.ts'
import { countUnknown } from './outline.ts'
import { type Declaration, fullNameOf, isMessageType, isType, listMeanings, restoreName } from './proto-file.ts'
import { protobufToJson } from './to-json.ts'

/** A signature of all that affects how a type decodes. Comments and most options do not. */
export function describeDeclaration(type: Declaration): string {
  if (!isMessageType(type)) return JSON.stringify([type.fullName, type instanceof protobuf.Enum && type.values])
  const fields = type.fieldsArray
    .toSorted((a, b) => a.id - b.id)
    .map((field) => {
      const { keyType } = field as { keyType?: string }
      return [field.id, field.name, field.type.split('.').at(-1), field.repeated, keyType, field.partOf?.name]
    })
  return JSON.stringify([type.fullName, fields])
}

/** Messages below this many fields are left empty, because types that refer to each other multiply. */
const MAX_ZERO_FIELDS = 1000

const FIXED_SIZES: Readonly<Record<string, number>> = {
  fixed32: 4,
  sfixed32: 4,
  float: 4,
  fixed64: 8,
  sfixed64: 8,
  double: 8,
}
/** Wire types by the size of a fixed value. */
const FIXED_WIRE_TYPES: Readonly<Record<number, number>> = { 4: 5, 8: 1 }
const LENGTH_DELIMITED = 2

/**
 * Each field once, with its zero value; of a oneof only the first. Encoders leave zeros out, but then there would be no
 * row to type into.
 */
function encodeZero(root: ProtobufMessage): Uint8Array {
  let count = 0
  const encodeMessage = (message: ProtobufMessage | undefined, around: readonly ProtobufMessage[]): Uint8Array => {
    if (!message || around.includes(message) || count > MAX_ZERO_FIELDS) return new Uint8Array(0)
    const fields = Object.entries(message).filter(
      ([, field], _, all) =>
        field.oneof === undefined || all.find(([, one]) => one.oneof === field.oneof)?.[1] === field,
    )
    count += fields.length
    return concat(fields.flatMap(([number, field]) => encodeField(Number(number), field, [...around, message])))
  }
  const encodeField = (number: number, field: ProtobufField, around: readonly ProtobufMessage[]): Uint8Array[] => {
    const tag = (wireType: number): Uint8Array => encodeKind('uint64', number * 8 + wireType)
    const size = FIXED_SIZES[field.kind]
    if (size !== undefined) return [tag(FIXED_WIRE_TYPES[size]!), new Uint8Array(size)]
    if (!['message', 'string', 'bytes'].includes(field.kind)) return [tag(0), new Uint8Array(1)]
    const content = encodeMessage(field.fields?.(), around)
    return [tag(LENGTH_DELIMITED), encodeKind('uint64', content.length), content]
  }
  return encodeMessage(root, [])
}

export class MessageTable {
  readonly #types: Map<string, Declaration>
  readonly #extensions: protobuf.Field[]
  readonly #messages = new Map<protobuf.Type, ProtobufMessage>()

  constructor(declarations: readonly Declaration[]) {
    this.#types = new Map(declarations.filter(isType).map((type) => [type.fullName, type]))
    this.#extensions = declarations.filter((one) => one instanceof protobuf.Field)
  }

  resolve(name: string, field: protobuf.Field): Declaration | undefined {
    return this.#types.get(listMeanings(name, field).find((fullName) => this.#types.has(fullName)) ?? '')
  }

  /** The messages, and all types that their fields have, directly or not. */
  listReachable(messages: readonly protobuf.Type[]): Set<Declaration> {
    const found = new Set<Declaration>(messages)
    for (const message of found)
      for (const field of isMessageType(message) ? message.fieldsArray : []) {
        const type = isScalarKind(field.type) ? undefined : this.resolve(field.type, field)
        if (type) found.add(type)
      }
    return found
  }

  toValueType(type: protobuf.Type, files: readonly string[]): ValueType {
    const name = fullNameOf(type)
    const findMessage = (wanted: string): ProtobufMessage | undefined => {
      const found = this.#types.get(`.${wanted}`)
      return isMessageType(found) ? this.#message(found) : undefined
    }
    return {
      kind: 'protobuf',
      name,
      files,
      decode: (bytes, start) => protobufToJson(bytes, start, name, this.#message(type), findMessage),
      countUnknown: (outline, maxCount) => countUnknown(this.#message(type), outline, maxCount),
      addRows: (...args) => readProtobuf(...args, this.#message(type)),
      encodeZero: () => encodeZero(this.#message(type)),
    }
  }

  #message(type: protobuf.Type): ProtobufMessage {
    let message = this.#messages.get(type)
    if (!message) {
      const extensions = this.#extensions.filter((field) => this.resolve(field.extend ?? '', field) === type)
      message = Object.fromEntries([...type.fieldsArray, ...extensions].map((field) => [field.id, this.#field(field)]))
      this.#messages.set(type, message)
    }
    return message
  }

  #field(field: protobuf.Field): ProtobufField {
    const type = this.resolve(field.type, field)
    const common = {
      name: restoreName(field.name),
      repeated: field.repeated,
      about: field.comment ?? undefined,
      oneof: field.options?.proto3_optional === true ? undefined : field.partOf?.name,
      jsonName: field.extend === undefined ? undefined : `[${fullNameOf(field)}]`,
    }
    const value = this.#describeType(field.type, type)
    // A schema that was made from a Java descriptor spells its maps out.
    const isEntry = isMessageType(type) && type.options?.map_entry === true && type.fieldsById[1] && type.fieldsById[2]
    if (!field.map)
      return { ...common, ...value, ...(field.repeated && isEntry && { isMap: true, message: 'map entry' }) }
    const { keyType } = field as unknown as protobuf.MapField
    const entry = {
      1: { name: 'key', repeated: false, ...this.#describeType(keyType, undefined) },
      2: { name: 'value', repeated: false, ...value },
    }
    return { ...common, repeated: true, isMap: true, kind: 'message', message: 'map entry', fields: () => entry }
  }

  #describeType(name: string, type: Declaration | undefined): Omit<ProtobufField, 'name' | 'repeated'> {
    if (isScalarKind(name)) return { kind: name }
    if (isMessageType(type)) return { kind: 'message', message: fullNameOf(type), fields: () => this.#message(type) }
    if (!(type instanceof protobuf.Enum)) return { kind: 'message', message: name }
    // The first of several aliases is the name of a number.
    const values = Object.entries(type.values).reverse()
    const names = Object.fromEntries(values.map(([symbol, number]) => [number, restoreName(symbol)]))
    return { kind: 'int32', message: fullNameOf(type), names }
  }
}
