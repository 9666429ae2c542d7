/**
 * Compiles an Avro schema to steps that each skip one field, returning its end or -1. `registry/guess-index.ts` uses
 * them to rule out schemas cheaply when it guesses the schema of a value. They never throw and build no values. They
 * accept all that the decoder accepts, and may accept more.
 */
import { isUtf8 } from '../../bytes/utf8.ts'
import { MAX_VALUE_DEPTH, type SkipField, type AvroStep } from '../values/types.ts'
import { FREE_ITEMS, ITEMS_PER_BYTE } from './cursor.ts'
import type { AvroType } from './types.ts'

/** Nested records are expanded up to this many steps. Repeated names could make a schema huge. */
const MAX_STEPS = 1000

/** The varint that `readLong` has just read. */
let lastLong = 0
/** As in AvroCursor, items without bytes are limited. */
let itemsLeft = 0

/** Reads a zigzag varint into `lastLong`. Returns its end, or -1 if it is truncated or too long. */
function readLong(bytes: Uint8Array, start: number): number {
  let at = start
  if (at >= bytes.length) return -1
  let byte = bytes[at++]!
  const isNegative = (byte & 1) === 1
  let magnitude = (byte & 0x7f) >> 1
  for (let weight = 64; byte >= 0x80; weight *= 128) {
    if (at >= bytes.length) return -1
    byte = bytes[at++]!
    if (at - start === 10 && byte > 1) return -1
    magnitude += (byte & 0x7f) * weight
  }
  lastLong = isNegative ? -magnitude - 1 : magnitude
  return at
}

const skipFixed =
  (size: number): SkipField =>
  (bytes, at) =>
    at + size <= bytes.length ? at + size : -1

const skipInt: SkipField = (bytes, at) => {
  const end = readLong(bytes, at)
  return (lastLong | 0) === lastLong ? end : -1
}

const skipBytes: SkipField = (bytes, at) => {
  const content = readLong(bytes, at)
  return content >= 0 && lastLong >= 0 && lastLong <= bytes.length - content ? content + lastLong : -1
}

const skipString: SkipField = (bytes, at, depth) => {
  const end = skipBytes(bytes, at, depth)
  return end >= 0 && isUtf8(bytes, end - lastLong, end) ? end : -1
}

const SKIPS: Partial<Record<AvroType['kind'], SkipField>> = {
  null: (_, at) => at,
  boolean: (bytes, at) => (at < bytes.length && bytes[at]! <= 1 ? at + 1 : -1),
  int: skipInt,
  long: readLong,
  float: skipFixed(4),
  double: skipFixed(8),
  bytes: skipBytes,
  string: skipString,
}

const skipBlocks =
  (skipItem: SkipField): SkipField =>
  (bytes, start, depth) => {
    for (let at = readLong(bytes, start); at >= 0; at = readLong(bytes, at)) {
      if (lastLong === 0) return at
      let count = Math.abs(lastLong)
      if ((itemsLeft -= count) < 0) return -1
      if (lastLong < 0) at = readLong(bytes, at)
      while (count-- > 0 && at >= 0) at = skipItem(bytes, at, depth)
      if (at < 0) break
    }
    return -1
  }

function compileSkip(type: AvroType, records: Map<AvroType, SkipField>): SkipField {
  if (type.kind === 'fixed') return skipFixed(type.size)
  if (type.kind === 'enum')
    return (bytes, at) => {
      const end = readLong(bytes, at)
      return lastLong >= 0 && lastLong < type.symbols.length ? end : -1
    }
  if (type.kind === 'union') {
    const branches = type.branches.map((branch) => compileSkip(branch, records))
    return (bytes, at, depth) => {
      const end = readLong(bytes, at)
      return end >= 0 && lastLong >= 0 && lastLong < branches.length ? branches[lastLong]!(bytes, end, depth) : -1
    }
  }
  if (type.kind === 'array') return skipBlocks(compileSkip(type.items, records))
  if (type.kind === 'map') {
    const skipValue = compileSkip(type.items, records)
    return skipBlocks((bytes, at, depth) => {
      const end = skipString(bytes, at, depth)
      return end < 0 ? end : skipValue(bytes, end, depth)
    })
  }
  if (type.kind !== 'record') return SKIPS[type.kind]!
  let fields: SkipField[] | undefined
  const skipRecord: SkipField = (bytes, start, depth) => {
    // On first use, because a record can contain itself.
    fields ??= type.fields.map((field) => compileSkip(field.type, records))
    let at = depth > MAX_VALUE_DEPTH || (itemsLeft -= fields.length) < 0 ? -1 : start
    for (let i = 0; i < fields.length && at >= 0; i++) at = fields[i]!(bytes, at, depth + 1)
    return at
  }
  if (!records.has(type)) records.set(type, skipRecord)
  return records.get(type)!
}

/** A key that is equal for types with the same encoding, whatever their names. */
function keyOf(type: AvroType, records: Map<AvroType, number>): string {
  const list = (types: readonly AvroType[]): string => types.map((one) => keyOf(one, records)).join()
  if (type.kind === 'fixed') return `fixed ${type.size}`
  if (type.kind === 'enum') return `enum ${type.symbols.length}`
  if (type.kind === 'union') return `[${list(type.branches)}]`
  if (type.kind === 'array' || type.kind === 'map') return `${type.kind}(${keyOf(type.items, records)})`
  if (type.kind !== 'record') return type.kind
  if (records.has(type)) return `#${records.get(type)!}`
  records.set(type, records.size)
  return `{${list(type.fields.map((field) => field.type))}}`
}

/** A varint can be padded to 10 bytes. */
const VARINT_SIZES = [1, 10] as const
const SIZES: Partial<Record<AvroType['kind'], AvroStep['sizes']>> = {
  null: [0, 0],
  boolean: [1, 1],
  int: VARINT_SIZES,
  long: VARINT_SIZES,
  enum: VARINT_SIZES,
  float: [4, 4],
  double: [8, 8],
  record: [0, Infinity],
}

function sizesOf(type: AvroType): AvroStep['sizes'] {
  if (type.kind === 'fixed') return [type.size, type.size]
  if (type.kind !== 'union') return SIZES[type.kind] ?? [1, Infinity]
  return [1, type.branches.reduce((max, branch) => Math.max(max, sizesOf(branch)[1]), 0) + VARINT_SIZES[1]]
}

export function listSteps(root: AvroType): AvroStep[] {
  const steps: AvroStep[] = []
  const records = new Map<AvroType, SkipField>()
  let count = 0
  const add = (type: AvroType): void => {
    if (type.kind === 'record' && (count += type.fields.length) < MAX_STEPS) {
      for (const field of type.fields) add(field.type)
      return
    }
    const isNested = (type.kind === 'union' ? type.branches : [type]).some((one) => 'items' in one || 'fields' in one)
    const inner = compileSkip(type, records)
    const skip: SkipField = (bytes, at) => {
      itemsLeft = FREE_ITEMS + ITEMS_PER_BYTE * bytes.length
      return inner(bytes, at, 0)
    }
    steps.push({ key: keyOf(type, new Map()), skip: isNested ? skip : inner, sizes: sizesOf(type) })
  }
  add(root)
  return steps
}
