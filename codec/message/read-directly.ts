/**
 * Reads a usual message straight to its Value, with functions that are made once for each struct, as the encoder's are.
 * It judges nothing: at anything unusual it gives up, and the decoder reads the message and names the problem.
 */
import { int16At, int32At } from '../bytes/numbers.ts'
import { createPlainConstructor } from '../bytes/plain-objects.ts'
import { utf8At } from '../bytes/utf8.ts'
import { uuidText } from '../bytes/uuid.ts'
import { copyDefault } from '../schema/resolve.ts'
import type { ResolvedField, ResolvedStruct, ResolvedType, Value } from '../schema/types.ts'

type Read = (input: DirectReader) => Value

const UNUSUAL = new Error('unusual')
/** Four bytes of a varint. A longer one is beyond any frame, or not minimal. */
const MAX_VARINT_BITS = 28

/** For numbers of eight bytes. Making a DataView of the input takes as long as reading five fields. */
const EIGHT_BYTES = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(8))

export class DirectReader {
  /** A Buffer will do, because no value shares memory with it. */
  constructor(
    readonly bytes: Uint8Array,
    public at = 0,
  ) {}

  /** Undefined if it is unusual in any way. */
  read(struct: ResolvedStruct): Value | undefined {
    try {
      return structReader(struct)(this)
    } catch (error) {
      if (error !== UNUSUAL) throw error
      return undefined
    }
  }

  /** Moves over some bytes, and returns where they begin. */
  take(count: number): number {
    if (count > this.bytes.length - this.at) throw UNUSUAL
    return (this.at += count) - count
  }

  /** An int16 or an int32. */
  integer(width: number): number {
    const at = this.take(width)
    return width === 2 ? int16At(this.bytes, at) : int32At(this.bytes, at)
  }

  /** The next eight bytes, valid until the next call. */
  eightBytes(): DataView {
    const at = this.take(8)
    EIGHT_BYTES.setInt32(0, int32At(this.bytes, at))
    EIGHT_BYTES.setInt32(4, int32At(this.bytes, at + 4))
    return EIGHT_BYTES
  }

  uvarint(): number {
    for (let shift = 0, value = 0; shift < MAX_VARINT_BITS; shift += 7) {
      const byte = this.bytes[this.take(1)]!
      value |= (byte & 0x7f) << shift
      if (byte < 0x80) return value
    }
    throw UNUSUAL
  }

  /** A length or count that the rest of the bytes can hold; -1 for null. `width` is 0 for a varint. */
  length(width: number, nullable: boolean): number {
    const { bytes } = this
    const length = width === 0 ? this.uvarint() - 1 : this.integer(width)
    if (length < (nullable ? -1 : 0) || length > bytes.length - this.at) throw UNUSUAL
    return length
  }

  text(length: number): string {
    return utf8At(this.bytes, this.take(length), this.at)
  }
}

/** V8 stores by an interned string, such as the name of a property, without looking it up first. */
const intern = (key: string): string => Object.keys({ [key]: 0 })[0]!

const INTEGER_WIDTHS: Partial<Record<ResolvedType['kind'], number>> = { int16: 2, int32: 4 }

const structReaders = new WeakMap<ResolvedStruct, Read>()

function structReader(struct: ResolvedStruct): Read {
  const known = structReaders.get(struct)
  if (known) return known
  const keys = struct.fields.map(({ key }) => intern(key))
  const reads = struct.fields.map(fieldReader)
  // Most fields are such integers, and a call takes longer than reading one.
  const widths = struct.fields.map(({ type }) => INTEGER_WIDTHS[type.kind] ?? 0)
  const Struct = createPlainConstructor<Record<string, Value>>()
  const readTags = struct.flexible ? tagsReader(struct) : undefined
  const read: Read = (input) => {
    const values = new Struct()
    for (let i = 0; i < reads.length; i++)
      values[keys[i]!] = widths[i]! > 0 ? input.integer(widths[i]!) : reads[i]!(input)
    readTags?.(input, values)
    return values
  }
  structReaders.set(struct, read)
  return read
}

/** The keys come as the decoder gives them: those that were sent, and then the others with their defaults. */
function tagsReader({ tagged }: ResolvedStruct): (input: DirectReader, values: Record<string, Value>) => void {
  const byTag = new Map(tagged.map((field) => [field.tag, { key: field.key, read: fieldReader(field) }]))
  return (input, values) => {
    for (let left = input.uvarint(); left > 0; left--) {
      const field = byTag.get(input.uvarint())
      if (!field) throw UNUSUAL
      const end = input.uvarint() + input.at
      values[field.key] = field.read(input)
      if (input.at !== end) throw UNUSUAL
    }
    for (const field of tagged) if (!(field.key in values)) values[field.key] = copyDefault(field)
  }
}

const SCALARS: Partial<Record<ResolvedType['kind'], Read>> = {
  bool: (input) => input.bytes[input.take(1)] !== 0,
  int8: (input) => (input.bytes[input.take(1)]! << 24) >> 24,
  int16: (input) => input.integer(2),
  uint16: (input) => input.integer(2) & 0xffff,
  int32: (input) => input.integer(4),
  uint32: (input) => input.integer(4) >>> 0,
  int64: (input) => input.eightBytes().getBigInt64(0),
  float64: (input) => input.eightBytes().getFloat64(0),
  uuid: (input) => uuidText(input.bytes.subarray(input.take(16), input.at)),
}

const fieldReader = (field: ResolvedField): Read => valueReader(field.type, field, field.nullable)

function valueReader(type: ResolvedType, field: ResolvedField, nullable: boolean): Read {
  const width = field.compact ? 0 : type.kind === 'string' ? 2 : 4
  switch (type.kind) {
    case 'struct': {
      const read = structReader(type.struct)
      if (!nullable) return read
      // Null is a negative int8, but in a tagged field the varint 0.
      if (field.tag >= 0) return (input) => (input.uvarint() === 0 ? null : read(input))
      return (input) => (input.bytes[input.take(1)]! >= 0x80 ? null : read(input))
    }
    case 'array':
      if (type.element.kind === 'int32') return (input) => readInt32s(input, input.length(width, nullable))
      return arrayReader(valueReader(type.element, field, false), width, nullable)
    case 'string':
      return (input) => {
        const length = input.length(width, nullable)
        return length < 0 ? null : input.text(length)
      }
    case 'bytes':
    case 'records':
      return (input) => {
        const length = input.length(width, nullable)
        // Only the decoder checks batches and nested formats.
        if (length > 0) throw UNUSUAL
        return length < 0 ? null : new Uint8Array(0)
      }
    default:
      return SCALARS[type.kind]!
  }
}

/** Such as replicas or partitions, which make up most of a large message. */
function readInt32s(input: DirectReader, length: number): Value {
  if (length <= 0) return length < 0 ? null : []
  const numbers = new Array<number>(length)
  for (let i = 0, at = input.take(4 * length); i < length; i++, at += 4) numbers[i] = int32At(input.bytes, at)
  return numbers
}

const arrayReader =
  (readElement: Read, width: number, nullable: boolean): Read =>
  (input) => {
    const length = input.length(width, nullable)
    if (length < 0) return null
    const start = input.at
    const values = new Array<Value>(length)
    for (let i = 0; i < length; i++) values[i] = readElement(input)
    // The decoder limits the number of elements that have no bytes.
    if (length > 0 && input.at === start) throw UNUSUAL
    return values
  }
