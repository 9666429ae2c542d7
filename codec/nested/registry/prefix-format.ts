/**
 * The prefix that serializers of a schema registry write before a record's key or value: a zero byte, the schema's id,
 * and for Protobuf the message in the schema.
 */
import { EncodeError } from '../../bytes/encode-error.ts'
import { describe, encodeScalar } from '../../bytes/scalars.ts'
import { unzigzag32, uvarintAt, varintEnd } from '../../bytes/varint.ts'
import type { NodeShape, Region } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import type { Value } from '../../schema/types.ts'
import { byRegion, note, undecodedShape } from '../row-helpers.ts'
import { isProtobuf, readProtobuf } from '../protobuf/wire-format.ts'
import type { NestedFormat } from '../nested-format.ts'

/** Size of magic and schema id. */
const PREFIX_BYTES = 5
/**
 * There is one message index for each level of nested messages. A higher count means that these bytes are not indexes.
 */
const MAX_INDEXES = 64

const MAGIC = 0
const SCHEMA_ID = 1
const PAYLOAD = 2
const INDEXES = 3
const COUNT = 4
const INDEX = 5
const MESSAGE = 6
const REST = 7

const scalar = (
  region: Region,
  name: string,
  code: 'int8' | 'int32' | 'varint',
  words: string,
  role: NodeShape['role'] = 'field',
): NodeShape => ({
  name,
  type: code,
  region,
  role,
  code,
  words,
  encode: (value) => encodeScalar(code, value, name),
})

const tableOf = byRegion((region) => [
  scalar(region, 'magic', 'int8', 'registry.magic'),
  scalar(region, 'schemaId', 'int32', 'registry.schemaId'),
  { name: 'payload', type: 'bytes', region, role: 'field', code: 'rawBytes', words: 'registry.payload' },
  {
    name: 'messageIndexes',
    type: '[]varint',
    region,
    role: 'field',
    code: 'array',
    words: 'registry.indexes',
    encode: encodeIndexes,
    encodeElement: (value) => encodeScalar('varint', value, 'index'),
    newElement: () => 0,
  },
  {
    ...scalar(region, 'length', 'varint', 'array.count', 'count'),
    meaning: (count) => (count === 0 ? 'short for [0], the first message' : undefined),
  },
  { ...scalar(region, 'index', 'varint', 'registry.index', 'element') },
  { name: 'payload', type: 'Protobuf', region, role: 'field', code: 'rawBytes', words: 'registry.payload' },
  undecodedShape(region),
])

/** The indexes of the first message of a schema, [0], are written as only a count of 0. */
function encodeIndexes(value: Value): Uint8Array {
  if (!Array.isArray(value)) throw new EncodeError('messageIndexes', 'an array', describe(value))
  const indexes = value as readonly Value[]
  const numbers = indexes.length === 1 && indexes[0] === 0 ? [0] : [indexes.length, ...indexes]
  return Uint8Array.from(numbers.flatMap((number) => [...encodeScalar('varint', number, 'messageIndexes')]))
}

/** Schema ids begin at 1. This distinguishes the prefix from a small number in eight bytes. */
const hasPrefix = (bytes: Uint8Array): boolean =>
  bytes.length > PREFIX_BYTES && bytes[0] === 0 && new DataView(bytes.buffer, bytes.byteOffset).getInt32(1) > 0

/** Adds the rows of magic and schema id. If they are incomplete, covers all bytes and returns false. */
function readPrefix(tape: Tape, base: number, start: number, end: number): boolean {
  if (end - start < PREFIX_BYTES) {
    note(tape, 'truncated', start, end, PREFIX_BYTES, end - start)
    if (end > start) tape.leaf(base + REST, start, end)
    return false
  }
  const row = tape.leaf(base + MAGIC, start, start + 1)
  const magic = tape.bytes[start]!
  if (magic !== 0)
    tape.note({ code: 'wrong-form', severity: 'error', start, end: start + 1, row, expected: '0', actual: magic })
  tape.leaf(base + SCHEMA_ID, start + 1, start + PREFIX_BYTES)
  return true
}

/** Magic, schema id, and the data: Avro, JSON or anything else. */
export const SCHEMA_REGISTRY: NestedFormat = {
  name: 'schema-registry',
  label: 'Schema id before the data (schema registry)',
  group: 'registry',
  fits: hasPrefix,
  read: (tape, start, end, region) => {
    const base = tape.use(tableOf(region))
    if (readPrefix(tape, base, start, end)) tape.leaf(base + PAYLOAD, start + PREFIX_BYTES, end)
    return { label: 'schema id and data' }
  },
}

/**
 * The ends of the varints at `at`: a count, and that many indexes. Undefined if they cannot be read. A count of 0 means
 * the first message.
 */
export function indexEnds(bytes: Uint8Array, at: number, end: number): number[] | undefined {
  const ends: number[] = []
  let count = 0
  for (let from = at; ends.length <= count;) {
    const to = varintEnd(bytes, from, end, 5)
    if (to < 0) return undefined
    if (ends.length === 0) count = unzigzag32(uvarintAt(bytes, from))
    if (count < 0 || count > MAX_INDEXES) return undefined
    ends.push(to)
    from = to
  }
  return ends
}

/** Adds the rows of indexes that `indexEnds` has accepted. */
export function addIndexRows(tape: Tape, start: number, end: number, region: Region): void {
  const base = tape.use(tableOf(region))
  const list = tape.open(base + INDEXES, start)
  let at = start
  for (const next of indexEnds(tape.bytes, start, end)!) {
    tape.leaf(base + (at === start ? COUNT : INDEX), at, next)
    at = next
  }
  tape.close(list, end)
}

/** Magic, schema id, the indexes of the message in the schema, and the message. */
export const SCHEMA_REGISTRY_PROTOBUF: NestedFormat = {
  name: 'schema-registry-protobuf',
  label: 'Schema id before Protobuf (schema registry)',
  group: 'registry',
  fits: (bytes) => {
    const ends = hasPrefix(bytes) ? indexEnds(bytes, PREFIX_BYTES, bytes.length) : undefined
    return ends !== undefined && isProtobuf(bytes.subarray(ends.at(-1)))
  },
  read: (tape, start, end, region) => {
    const base = tape.use(tableOf(region))
    const label = 'schema id and Protobuf'
    if (!readPrefix(tape, base, start, end)) return { label }
    const from = start + PREFIX_BYTES
    const ends = indexEnds(tape.bytes, from, end)
    if (!ends) {
      note(tape, 'wrong-form', from, end, 'a count and indexes of messages', 'other bytes')
      if (end > from) tape.leaf(base + REST, from, end)
      return { label }
    }
    const at = ends.at(-1)!
    addIndexRows(tape, from, at, region)
    const message = tape.open(base + MESSAGE, at)
    readProtobuf(tape, at, end, region)
    tape.close(message, end)
    return { label }
  },
}
