/** Reads the fields of a message that arrives in pieces, and keeps none of its bytes. */
import { FIXED_SIZES } from '../../message/plan.ts'
import type { ResolvedField, ResolvedStruct, ResolvedType } from '../../schema/types.ts'

/** A field that has been read. An array is reported after its elements. */
export interface ReadField {
  readonly field: ResolvedField
  /** The array or struct around it. */
  readonly parent: ResolvedField | undefined
  /** Counted from the first byte that the reader got. Without the number and the size of a tagged field. */
  readonly start: number
  readonly end: number
  /** A number of up to four bytes; the length of text and bytes; the count of an array. -1 for null. */
  readonly value: number
}

/** The offsets of a tagged field's tag, its size, and the start and end of its value. */
export interface ReadTag {
  readonly start: number
  readonly size: number
  readonly content: number
  readonly end: number
}

export interface StreamVisitor {
  readonly field: (read: ReadField) => void
  /** Comes after the field itself, and only for fields that the schema knows. */
  readonly tagged?: (read: ReadTag) => void
}

/** A generator that stops where the bytes end, and goes on with the next ones. */
type Reading<Result = void> = Generator<undefined, Result, undefined>

const MALFORMED = new Error('These bytes are something else.')
/** For a varint of 32 bits. */
const MAX_VARINT_BYTES = 5

export class FieldReader {
  readonly #visitor: StreamVisitor
  readonly #reading: Reading
  #bytes: Uint8Array = new Uint8Array(0)
  #at = 0
  /** The number of bytes before the current piece. */
  #before = 0
  #isDone = false
  /**
   * The offset of the tagged fields of the last struct that was read, which in the end is the outermost. -1 if it is
   * not flexible.
   */
  tagsStart = -1

  /** Reads structs that follow each other. */
  constructor(structs: readonly ResolvedStruct[], visitor: StreamVisitor) {
    this.#visitor = visitor
    this.#reading = this.#all(structs)
  }

  /** Whether all structs were read. It stays false if the bytes do not fit the schema. */
  get isDone(): boolean {
    return this.#isDone
  }

  /**
   * Reads the next piece, and returns the offset at which it stopped: the piece's end, or earlier if the last struct
   * ends there.
   */
  read(bytes: Uint8Array): number {
    this.#bytes = bytes
    this.#at = 0
    this.#isDone = this.#reading.next().done === true
    this.#before += this.#at
    this.#bytes = new Uint8Array(0)
    return this.#at
  }

  get #position(): number {
    return this.#before + this.#at
  }

  *#all(structs: readonly ResolvedStruct[]): Reading {
    try {
      for (const struct of structs) yield* this.#struct(struct, undefined)
    } catch (error) {
      if (error !== MALFORMED) throw error
      // After malformed bytes, the reader skips all further input and is never done.
      for (;;) yield* this.#awaitBytes()
    }
  }

  *#struct({ fields, flexible, tagged }: ResolvedStruct, parent: ResolvedField | undefined): Reading {
    for (const field of fields) yield* this.#value(field, field.type, field.nullable, parent)
    if (flexible) yield* this.#tags(tagged, parent)
  }

  *#value(field: ResolvedField, type: ResolvedType, nullable: boolean, parent?: ResolvedField): Reading {
    const start = this.#position
    const fixed = FIXED_SIZES[type.kind]
    let value = 0
    if (fixed !== undefined) {
      if (fixed <= 4) value = yield* this.#number(fixed)
      else yield* this.#skip(fixed)
    } else if (type.kind === 'struct') {
      // A marker before it says whether it is null: an int8, or in a tagged field a varint.
      if (nullable && (yield* this.#number(1)) < (field.tag < 0 ? 0 : 1)) return
      yield* this.#struct(type.struct, field)
    } else {
      value = yield* this.#length(field, type)
      if (type.kind === 'array') yield* this.#elements(field, type.element, value)
      else yield* this.#skip(value)
    }
    this.#visitor.field({ field, parent, start, end: this.#position, value })
  }

  *#elements(field: ResolvedField, type: ResolvedType, count: number): Reading {
    const fixed = FIXED_SIZES[type.kind]
    if (fixed !== undefined) return yield* this.#skip(fixed * count)
    for (let i = 0; i < count; i++) {
      const before = this.#position
      if (type.kind === 'struct') yield* this.#struct(type.struct, field)
      else yield* this.#skip(yield* this.#length(field, type))
      // There can be any number of elements without bytes.
      if (this.#position === before) return
    }
  }

  *#tags(known: readonly ResolvedField[], parent: ResolvedField | undefined): Reading {
    const tagsStart = this.#position
    for (let left = yield* this.#varint(); left > 0; left--) {
      const start = this.#position
      const tag = yield* this.#varint()
      const size = this.#position
      const length = yield* this.#varint()
      const content = this.#position
      const end = content + length
      const field = known.find((one) => one.tag === tag)
      if (field) yield* this.#value(field, field.type, field.nullable, parent)
      if (this.#position > end) throw MALFORMED
      yield* this.#skip(end - this.#position)
      if (field) this.#visitor.tagged?.({ start, size, content, end })
    }
    this.tagsStart = tagsStart
  }

  /** The length or count before a value; -1 for null. */
  *#length({ compact }: ResolvedField, { kind }: ResolvedType): Reading<number> {
    return compact ? (yield* this.#varint()) - 1 : yield* this.#number(kind === 'string' ? 2 : 4)
  }

  *#skip(length: number): Reading {
    let left = length
    while (left > this.#bytes.length - this.#at) {
      left -= this.#bytes.length - this.#at
      yield* this.#awaitBytes()
    }
    if (left > 0) this.#at += left
  }

  *#awaitBytes(): Reading {
    this.#at = this.#bytes.length
    yield
  }

  /** A signed number of one, two or four bytes. */
  *#number(size: number): Reading<number> {
    let value = 0
    for (let i = 0; i < size; i++) value = (value << 8) | (yield* this.#byte())
    const unused = 32 - 8 * size
    return (value << unused) >> unused
  }

  *#varint(): Reading<number> {
    let value = 0
    for (let i = 0; i < MAX_VARINT_BYTES; i++) {
      const byte = yield* this.#byte()
      value += (byte & 0x7f) * 2 ** (7 * i)
      if (byte < 0x80) return value
    }
    throw MALFORMED
  }

  *#byte(): Reading<number> {
    while (this.#at >= this.#bytes.length) yield* this.#awaitBytes()
    return this.#bytes[this.#at++]!
  }
}
