/** Adds a row for each field, length, union index and block count of an Avro value. */
import { hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { varintEnd } from '../../bytes/varint.ts'
import type { Region } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import { note, shapeOn, undecodedShape } from '../row-helpers.ts'
import { ValueError } from '../values/types.ts'
import { AvroCursor } from './cursor.ts'
import { type AvroShape, createBranchShape, describeAvroType } from './shapes.ts'
import type { AvroField, AvroType } from './types.ts'

const MAX_ROWS = 2 ** 20
/** Below the 255 levels of a tape. */
const MAX_ROW_DEPTH = 250
/** Dots and brackets would break paths. */
function toRowName(label: string): { name: string; label?: string } {
  const name = label.replace(/[^\p{L}\p{N}_$@-]/gu, (character) => `%${hexEncode(utf8Encode(character))}`)
  return name === label ? { name } : { name, label }
}

const MAP_KEY: AvroField = { name: 'key', type: { kind: 'string', name: 'string' } }

/** What cannot be read becomes one row. `resolveValue` reports why. */
export function addAvroRows(type: AvroType, tape: Tape, start: number, end: number, region: Region): void {
  const { length: first, depth } = tape
  const walk = new AvroWalk(tape, new AvroCursor(tape.bytes, start, end), region)
  try {
    if (type.kind === 'record') walk.fields(type.fields)
    else walk.value(type, 'value')
  } catch (error) {
    if (!(error instanceof ValueError)) throw error
    tape.abandon(first, tape.reach, depth)
  }
  const shape = shapeOn(tape, `undecoded ${region}`, () => undecodedShape(region))
  if (tape.reach < end) tape.leaf(shape, tape.reach, end)
}

class AvroWalk {
  readonly #lastRow: number

  constructor(
    readonly tape: Tape,
    readonly cursor: AvroCursor,
    readonly region: Region,
  ) {
    this.#lastRow = tape.length + MAX_ROWS
  }

  fields(fields: readonly AvroField[]): void {
    this.cursor.enter(fields.length)
    for (const field of fields) this.value(field.type, field.name, field)
    this.cursor.leave()
  }

  /** Without a name it is an item of an array. */
  value(type: AvroType, name: string | undefined, field?: AvroField): void {
    const { tape, cursor } = this
    if (tape.length > this.#lastRow || tape.depth > MAX_ROW_DEPTH) {
      note(tape, 'too-many-rows', cursor.at, cursor.end, tape.length, cursor.end - cursor.at, 'warning')
      throw new ValueError(cursor.at, 'too many rows')
    }
    const shape = this.#shape(field ?? type, name ?? '', () => ({
      ...describeAvroType(type),
      ...toRowName(name ?? 'item'),
      role: name === undefined ? 'element' : 'field',
      ...(field?.doc !== undefined && { about: field.doc }),
    }))
    let start = cursor.at
    if (hasLength(type)) {
      const length = cursor.length()
      tape.leaf(this.#number(`${toRowName(name ?? '').name}.length`, 'prefix', 'avro.length'), start, cursor.at)
      start = cursor.skip(length)
    } else if (!this.#skipScalar(type)) {
      const row = tape.open(shape, start)
      this.#children(type)
      return tape.close(row, cursor.at)
    }
    tape.leaf(shape, start, cursor.at)
  }

  #skipScalar(type: AvroType): boolean {
    const { cursor } = this
    if (type.kind === 'int' || type.kind === 'long' || type.kind === 'boolean') cursor[type.kind]()
    else if (type.kind === 'float' || type.kind === 'double') cursor.skip(type.kind === 'float' ? 4 : 8)
    else if (type.kind === 'fixed') cursor.skip(type.size)
    else if (type.kind === 'enum') cursor.index(type.symbols.length, type.name)
    else return false
    return true
  }

  #children(type: AvroType): void {
    const { cursor } = this
    if (type.kind === 'record') this.fields(type.fields)
    else if (type.kind === 'array' || type.kind === 'map') this.#blocks(type.items, type.kind === 'map')
    else if (type.kind === 'union') {
      const start = cursor.at
      const branch = type.branches[cursor.index(type.branches.length, 'a union')]!
      const shape = this.#shape(type.branches, '', () => createBranchShape(type.branches))
      this.tape.leaf(shape, start, cursor.at)
      if (branch.kind !== 'null') this.value(branch, 'value')
    }
  }

  /** Items are numbered through all blocks, so their paths do not depend on how the producer split them. */
  #blocks(items: AvroType, isMap: boolean): void {
    const { tape, cursor } = this
    cursor.enter(0)
    for (let block = 1; ; block++) {
      const start = cursor.at
      const count = cursor.blockCount()
      const { blockEnd } = cursor
      const countEnd = varintEnd(tape.bytes, start, cursor.at, 10)
      const suffix = block === 1 ? '' : String(block)
      tape.leaf(this.#number(count === 0 ? 'end' : `count${suffix}`, 'count', 'avro.count'), start, countEnd)
      if (count === 0) break
      if (blockEnd >= 0) tape.leaf(this.#number(`size${suffix}`, 'measure', 'avro.size'), countEnd, cursor.at)
      for (let i = 0; i < count; i++) this.#item(items, isMap)
      cursor.checkBlockEnd(blockEnd)
    }
    cursor.leave()
  }

  /** An item is one row, so that it moves as a whole. */
  #item(type: AvroType, isEntry: boolean): void {
    if (!isEntry && !hasLength(type)) return this.value(type, undefined)
    const name = isEntry ? 'entry' : 'item'
    const shape = this.#shape(AvroWalk, name, () => ({ name, type: '', role: 'element', code: 'none' }))
    const row = this.tape.open(shape, this.cursor.at)
    if (isEntry) this.value(MAP_KEY.type, MAP_KEY.name)
    this.value(type, 'value')
    this.tape.close(row, this.cursor.at)
  }

  #number(name: string, role: AvroShape['role'], words: string): number {
    return this.#shape(AvroWalk, name, () => ({ name, type: 'varint', role, code: 'varint', words }))
  }

  #shape(owner: object, key: string, create: () => AvroShape): number {
    return shapeOn(this.tape, key, () => ({ ...create(), region: this.region }), owner)
  }
}

const hasLength = ({ kind }: AvroType): boolean => kind === 'string' || kind === 'bytes'
