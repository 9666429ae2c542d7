/** Reads the wire format of Protocol Buffers. Fields have names if there is a schema, otherwise numbers. */
import { isUtf8 } from '../../bytes/utf8.ts'
import { isOddVarint, uvarintAt, uvarintSize, varintEnd } from '../../bytes/varint.ts'
import type { NodeShape, Region } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import { leaveUnread } from '../../records/read-records.ts'
import { isPlainText, shapeOn } from '../row-helpers.ts'
import { hasCompleteFields, lengthAt, TextFinder } from './guess.ts'
import type { ProtobufField, ProtobufMessage } from './field-names.ts'
import type { ScalarKind } from './shapes.ts'
import { elementShape, END_TAG, FIELD_LENGTH, protobufTable, FIELD_TAG, UNDECODED, valueShape } from './shapes.ts'
import type { NestedFormat } from '../nested-format.ts'

type Kind = ProtobufField['kind']

/** Without a schema, messages that are nested deeper stay bytes. */
const MAX_GUESSED_DEPTH = 24
/** After this many rows, the remaining bytes are not read. Normal messages have far fewer. */
const MAX_ROWS = 2 ** 20
/** Field numbers above this share one name, so that hostile bytes cannot create a shape for each number. */
const MAX_NAMED_FIELD_NUMBER = 4096
/** The kind of a value if only its wire type is known. */
const UNKNOWN: Readonly<Record<number, Kind>> = { 0: 'uint64', 1: 'fixed64', 3: 'message', 5: 'fixed32' }
/** The wire type of each kind; all others are varints. */
const WIRE_TYPES: Readonly<Partial<Record<Kind, number>>> = {
  fixed64: 1,
  sfixed64: 1,
  double: 1,
  fixed32: 5,
  sfixed32: 5,
  float: 5,
  string: 2,
  bytes: 2,
  message: 2,
}
export const wireTypeOf = (kind: Kind): number => WIRE_TYPES[kind] ?? 0

/** The wire types around a group of proto2, or a delimited message of editions. */
const START_GROUP = 3
const END_GROUP = 4
/** Levels of groups, and of messages that a schema names. */
const MAX_NAMED_DEPTH = 100

export const isPacked = ({ repeated, kind }: ProtobufField, wireType: number): boolean =>
  repeated && wireType === 2 && wireTypeOf(kind) !== 2

/** Otherwise the field has another type than the schema says, and counts as unknown. */
export const hasWireType = (field: ProtobufField, wireType: number): boolean =>
  wireTypeOf(field.kind) === wireType ||
  isPacked(field, wireType) ||
  (field.kind === 'message' && wireType === START_GROUP)

/** Whether the bytes consist of complete fields. The content of length-delimited fields is not checked. */
export const isProtobuf = (bytes: Uint8Array): boolean => bytes.length > 0 && hasCompleteFields(bytes, 0, bytes.length)

/** Adds rows over exactly `[start, end)` below the open row. `message` names the fields. */
export function readProtobuf(tape: Tape, start: number, end: number, region: Region, message?: ProtobufMessage): void {
  new Walk(tape, end, region).message(start, end, message, 0, tape.openRow())
}

/** The offsets of the parts of a field. */
export interface FieldParts {
  readonly number: number
  readonly wireType: number
  readonly tagEnd: number
  /** After the length, if there is one. */
  readonly content: number
  /** Before the end tag of a group. */
  readonly contentEnd: number
  readonly end: number
}

/** The reason why a field cannot be read. */
interface Fault {
  readonly code: 'wrong-form' | 'truncated' | 'length-exceeds' | 'varint-too-long'
  readonly start: number
  readonly expected: string | number
  readonly actual: string | number
  readonly inVarint?: true
}

export function partsAt(bytes: Uint8Array, start: number, end: number, depth = 0): FieldParts | Fault {
  const tagEnd = varintEnd(bytes, start, end, 5)
  if (tagEnd < 0) return varintFault(tagEnd, start, end, 5)
  const tag = uvarintAt(bytes, start)
  const number = tag >>> 3
  const wireType = tag & 7
  const parts = (content: number, contentEnd: number, last = contentEnd): FieldParts => ({
    number,
    wireType,
    tagEnd,
    content,
    contentEnd,
    end: last,
  })
  if (number === 0) return { code: 'wrong-form', start, expected: 'a field number of 1 or more', actual: 0 }
  switch (wireType) {
    case 0: {
      const next = varintEnd(bytes, tagEnd, end, 10)
      return next < 0 ? varintFault(next, tagEnd, end, 10) : parts(tagEnd, next)
    }
    case 1:
    case 5: {
      const size = wireType === 1 ? 8 : 4
      if (tagEnd + size <= end) return parts(tagEnd, tagEnd + size)
      return { code: 'truncated', start: tagEnd, expected: size, actual: end - tagEnd }
    }
    case 2: {
      const content = varintEnd(bytes, tagEnd, end, 10)
      if (content < 0) return varintFault(content, tagEnd, end, 10)
      const length = lengthAt(bytes, tagEnd, content)
      if (content + length <= end) return parts(content, content + length)
      return { code: 'length-exceeds', start: tagEnd, expected: end - content, actual: Math.min(length, 2 ** 32) }
    }
    case START_GROUP:
      for (let at = tagEnd; at < end && depth < MAX_NAMED_DEPTH;) {
        const next = varintEnd(bytes, at, end, 5)
        if (next > 0 && uvarintAt(bytes, at) === number * 8 + END_GROUP) return parts(tagEnd, at, next)
        const inner = partsAt(bytes, at, end, depth + 1)
        if ('code' in inner) break
        at = inner.end
      }
      return { code: 'wrong-form', start, expected: 'the end tag of this group', actual: 'none' }
    default:
      return { code: 'wrong-form', start, expected: 'wire type 0, 1, 2 or 5', actual: wireType }
  }
}

const varintFault = (found: number, start: number, end: number, maxBytes: number): Fault =>
  found === -2
    ? { code: 'varint-too-long', start, expected: maxBytes, actual: 'more' }
    : { code: 'truncated', start, expected: end - start + 1, actual: end - start, inVarint: true }

class Walk {
  readonly #base: number
  readonly #lastRow: number
  readonly #text: TextFinder
  readonly #bytes: Uint8Array

  constructor(
    readonly tape: Tape,
    limit: number,
    readonly region: Region,
  ) {
    this.#base = tape.use(protobufTable(region))
    this.#bytes = tape.bytes
    this.#lastRow = tape.length + MAX_ROWS
    this.#text = new TextFinder(tape.bytes, limit)
  }

  message(start: number, end: number, message: ProtobufMessage | undefined, depth: number, row: number): void {
    // A field with the name of one of these rows gets an index, so that paths stay unique.
    const used = new Set<string>(depth === 0 ? [] : ['tag', 'length', 'endTag'])
    for (let at = start; at < end;) {
      if (this.tape.length > this.#lastRow) return leaveUnread(this.tape, this.#base + UNDECODED, at, end)
      const parts = partsAt(this.#bytes, at, end)
      if ('code' in parts) {
        this.tape.note({ severity: 'error', end: Math.min(end, parts.start + 1), row, ...parts })
        this.tape.leaf(this.#base + UNDECODED, at, end)
        return
      }
      this.#field(at, parts, message?.[parts.number], depth, used)
      at = parts.end
    }
  }

  #field(start: number, parts: FieldParts, stated: ProtobufField | undefined, depth: number, used: Set<string>): void {
    const { tape } = this
    const { wireType, tagEnd, content, contentEnd: end } = parts
    const field = stated && hasWireType(stated, wireType) ? stated : undefined
    const kind = field ? field.kind : (UNKNOWN[wireType] ?? this.#guess(content, end, depth))
    const row = tape.open(this.#group(parts.number, stated, field?.message ?? kind, used), start)
    this.#varint(FIELD_TAG, start, tagEnd)
    if (wireType === 2) this.#varint(FIELD_LENGTH, tagEnd, content)
    if (field && isPacked(field, wireType)) this.#packed(field, content, end, row)
    else if (kind !== 'message') this.#value(kind, content, end, field)
    else if (depth < (field ? MAX_NAMED_DEPTH : MAX_GUESSED_DEPTH))
      this.message(content, end, field?.fields?.(), depth + 1, row)
    else this.#value('bytes', content, end)
    if (wireType === START_GROUP) this.#varint(END_TAG, end, parts.end)
    tape.close(row, parts.end)
  }

  /** The shape of a value whose type the schema gives. */
  #typed(index: number, field: ProtobufField | undefined): number {
    if (!field) return this.#base + index
    const { names } = field
    const shape = protobufTable(this.region)[index]!
    const create = (): NodeShape => ({ ...shape, words: 'protobuf.typed', ...(names && { type: 'enum', names }) })
    return shapeOn(this.tape, `protobuf ${this.region} ${index}`, create, names)
  }

  /** Guesses the kind of bytes without a schema: a message if they can be read as one and are not text. */
  #guess(start: number, end: number, depth: number): 'message' | 'string' | 'bytes' {
    const known = this.#text.steps
    const text = this.#text.isText(start, end)
    this.tape.extraSteps += this.#text.steps - known
    // Text rarely begins with a control character, but a message often does: the tag of field 1 is the byte of a line
    // end.
    if (text && !(start < end && this.#bytes[start]! < 0x20)) return 'string'
    if (depth < MAX_GUESSED_DEPTH && hasCompleteFields(this.#bytes, start, end)) return 'message'
    return text ? 'string' : 'bytes'
  }

  #varint(shape: number, start: number, end: number): void {
    const row = this.tape.leaf(this.#base + shape, start, end)
    if (!isOddVarint(this.#bytes, start, end)) return
    const expected = uvarintSize(uvarintAt(this.#bytes, start))
    this.tape.note({ code: 'long-varint', severity: 'info', start, end, row, expected, actual: end - start })
  }

  #value(kind: ScalarKind, start: number, end: number, field?: ProtobufField): void {
    const oddBool = kind === 'bool' && (end - start > 1 || this.#bytes[start]! > 1)
    const row = this.tape.leaf(this.#typed(valueShape(oddBool ? 'uint64' : kind), field), start, end)
    if (kind !== 'string') return
    this.tape.extraSteps += end - start
    if (!isUtf8(this.#bytes, start, end))
      this.tape.note({ code: 'bad-utf8', severity: 'info', start, end, row, expected: 'UTF-8', actual: 'other bytes' })
  }

  /** Packed numbers: the elements of a repeated field, one after another. */
  #packed(field: ProtobufField, start: number, end: number, row: number): void {
    const kind = field.kind as ScalarKind
    const shape = this.#typed(elementShape(kind), field)
    const size = { 0: 0, 1: 8, 5: 4 }[wireTypeOf(kind)] ?? 0
    let at = start
    if (size > 0) {
      const count = Math.floor((end - start) / size)
      this.tape.repeat(shape, start, size, count)
      at += count * size
    }
    while (size === 0 && at < end) {
      if (this.tape.length > this.#lastRow) return leaveUnread(this.tape, this.#base + UNDECODED, at, end)
      const next = varintEnd(this.#bytes, at, end, 10)
      if (next < 0) break
      this.tape.leaf(shape, at, next)
      at = next
    }
    if (at === end) return
    const fault: Fault =
      size === 0
        ? varintFault(varintEnd(this.#bytes, at, end, 10), at, end, 10)
        : { code: 'truncated', start: at, expected: size, actual: end - at }
    this.tape.note({ severity: 'error', end, row, ...fault })
    this.tape.leaf(this.#base + UNDECODED, at, end)
  }

  /**
   * The shape of a whole field. The path of a field that can occur only once has no number, unless the field is
   * repeated by mistake.
   */
  #group(number: number, stated: ProtobufField | undefined, type: string, used: Set<string>): number {
    const name = stated?.name ?? (number <= MAX_NAMED_FIELD_NUMBER ? `field${String(number)}` : 'field')
    const single = stated?.repeated === false && !used.has(name)
    if (single) used.add(name)
    const { region } = this
    return shapeOn(
      this.tape,
      `protobuf ${region} ${name} ${type} ${String(single)}`,
      (): NodeShape => {
        const role = single ? 'group' : 'entry'
        const shown = stated?.oneof === undefined ? type : `${type}, oneof ${stated.oneof}`
        return {
          name,
          type: shown,
          region,
          role,
          code: 'none',
          words: 'protobuf.field',
          ...(stated?.about !== undefined && { about: stated.about }),
        }
      },
      stated,
    )
  }
}

/** Any Protobuf message; fields have numbers instead of names. */
export const PROTOBUF: NestedFormat = {
  name: 'protobuf',
  label: 'Protobuf, fields by number',
  group: 'registry',
  fits: (bytes) => isProtobuf(bytes) && !isPlainText(bytes),
  read: (tape, start, end, region) => {
    readProtobuf(tape, start, end, region)
    return { label: 'Protobuf' }
  },
}
