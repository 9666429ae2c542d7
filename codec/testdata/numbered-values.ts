/** Messages with a unique number in every field, so that a test can tell where each value went. For tests only. */
import { uuidText } from '../bytes/uuid.ts'
import { isArrayValue, isSameValue, isStructValue, listFields, type MemberValue } from '../edit/versions/carry-over.ts'
import type { ResolvedField, ResolvedStruct, ResolvedType, StructValue, Value } from '../schema/types.ts'

/** Gives out values that no default and no example has. Booleans and int8 have too few to be unique. */
export class Numbering {
  #last = 100_000
  #lastShort = 1000

  scalar({ kind }: ResolvedType, field: ResolvedField): Value {
    const number = ++this.#last
    if (kind === 'string') return `n${number}`
    if (kind === 'uuid') return uuidText(new TextEncoder().encode(String(number).padStart(16)))
    if (kind === 'bytes') return new TextEncoder().encode(`b${number}`)
    if (kind === 'records') return new Uint8Array(0)
    if (kind === 'bool') return field.default !== true
    if (kind === 'int8') return 2 + (number % 3)
    if (kind === 'int64') return BigInt(number)
    return kind.endsWith('16') ? ++this.#lastShort : number
  }

  /** The outermost arrays get `count` elements, and those inside them up to two. */
  struct(struct: ResolvedStruct, count: number): StructValue {
    const make = (type: ResolvedType, field: ResolvedField, length: number): Value => {
      if (type.kind === 'struct') return this.struct(type.struct, length)
      if (type.kind !== 'array') return this.scalar(type, field)
      return Array.from({ length }, () => make(type.element, field, count === 3 ? 2 : 1))
    }
    return Object.fromEntries(listFields(struct).map((field) => [field.key, make(field.type, field, count)]))
  }
}

export interface Leaf {
  readonly field: ResolvedField
  /** Equal for equal values. A unique value is known by itself, and any other with the name of its field. */
  readonly id: string
  readonly isUnique: boolean
  readonly isDefault: boolean
  /** From the struct on: `Topics[0].Name`. */
  readonly path: string
}

export function listLeaves(struct: ResolvedStruct, value: StructValue): Leaf[] {
  const leaves: Leaf[] = []
  const visitStruct = (of: ResolvedStruct, own: StructValue, prefix: string): void => {
    for (const field of listFields(of)) visit(field.type, field, own[field.key], prefix + field.name)
  }
  const visit = (type: ResolvedType, field: ResolvedField, own: MemberValue, path: string): void => {
    if (type.kind === 'struct' && isStructValue(own)) return visitStruct(type.struct, own, `${path}.`)
    if (type.kind === 'array' && isArrayValue(own))
      return own.forEach((one, i) => visit(type.element, field, one, `${path}[${i}]`))
    const isUnique = type.kind !== 'bool' && type.kind !== 'int8'
    const text =
      own instanceof Uint8Array
        ? new TextDecoder().decode(own)
        : JSON.stringify(typeof own === 'bigint' ? Number(own) : own)
    const isDefault = isSameValue(own, field.default) || (type.kind === 'records' && text === '')
    leaves.push({ path, field, id: isUnique ? text : `${field.name}=${text}`, isUnique, isDefault })
  }
  visitStruct(struct, value, '')
  return leaves
}