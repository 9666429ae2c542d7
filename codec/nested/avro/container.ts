/**
 * An Avro object container file as a value: magic, a map with schema and codec, a sync marker, then blocks of records.
 * Each block has a count, a size, its records and the marker again.
 */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import { isUtf8, utf8Decode } from '../../bytes/utf8.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import type { NodeShape, Region } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import { note, shapeOn, undecodedShape } from '../row-helpers.ts'
import { DECOMPRESSED_LIMIT, decompressLoaded } from '../../records/decompress.ts'
import { InvalidSchema, parseJson } from '../registry/document.ts'
import { MAX_SCHEMA_BYTES, type SchemaProblem, ValueError } from '../values/types.ts'
import { AvroCursor, MAX_CONTAINER_JSON } from './cursor.ts'
import { AvroParser } from './parse.ts'
import { addAvroRows } from './rows.ts'
import { compileReader } from './to-json.ts'
import type { AvroType } from './types.ts'

/** `Obj` and version 1. */
const MAGIC = 0x4f626a01
const MAGIC_BYTES = 4
const SYNC_BYTES = 16
/** Snappy blocks end with the CRC-32 of their records. */
const CRC_BYTES = 4
const MAX_RECORDS = 100_000
const MAX_CACHED_SCHEMAS = 32

const CODECS: Readonly<Record<string, NodeShape['codec']>> = { deflate: 'deflate', snappy: 'snappy', zstandard: 'zstd' }

export const isAvroContainer = (bytes: Uint8Array, start: number): boolean =>
  bytes.length > start + MAGIC_BYTES && int32At(bytes, start) === MAGIC

interface Schema {
  readonly type: AvroType
  readonly read: (cursor: AvroCursor) => string
  /** About the first part of it that cannot be used. */
  readonly warning: string | undefined
}

/** The offsets of its count, its size, its records and their end. */
interface Block {
  readonly count: number
  readonly start: number
  readonly sizeStart: number
  readonly dataStart: number
  readonly end: number
}

export interface Container extends Schema {
  /** Its name in the file: `null`, `deflate`. */
  readonly codec: string
  /** Whether all values of the header's map are text. */
  readonly hasTextHeader: boolean
  /** Where the first sync marker starts. */
  readonly sync: number
  readonly blocks: readonly Block[]
  readonly end: number
}

/** Every record of a topic repeats the schema. */
const schemas = new Map<string, Schema>()

function parseSchema(text: string, offset: number): Schema {
  let schema = schemas.get(text)
  if (schema) return schema
  try {
    const file = { name: 'avro.schema', text }
    const document = { ...file, kind: 'avro', tree: parseJson(file), targets: [] } as const
    const problems: SchemaProblem[] = []
    const { type } = new AvroParser([document], problems).parse(document)
    schema = { type, read: compileReader(type), warning: problems[0]?.message }
  } catch (error) {
    throw error instanceof InvalidSchema ? new ValueError(offset, `its schema is invalid: ${error.message}`) : error
  }
  if (schemas.size >= MAX_CACHED_SCHEMAS) schemas.clear()
  schemas.set(text, schema)
  return schema
}

/** Reads the header and finds the blocks. It ends before a few bytes that are no block, such as a newline. Throws ValueError. */
export function readContainer(bytes: Uint8Array, start: number, end: number): Container {
  const cursor = new AvroCursor(bytes, start + MAGIC_BYTES, end)
  const readBytes = (size: number): Uint8Array => bytes.subarray(cursor.skip(size), cursor.at)
  const header = new Map<string, Uint8Array>()
  for (let count = cursor.blockCount(); count > 0; count = cursor.blockCount())
    while (count-- > 0) header.set(utf8Decode(readBytes(cursor.length())), readBytes(cursor.length()))
  const text = header.get('avro.schema')
  if (!text || text.length > MAX_SCHEMA_BYTES) throw new ValueError(start, 'it has no avro.schema of at most 4 MiB')
  const schema = parseSchema(utf8Decode(text), text.byteOffset - bytes.byteOffset)
  const sync = cursor.at
  const marker = readBytes(SYNC_BYTES)
  const blocks: Block[] = []
  for (let records = 0; end - cursor.at > 2;) {
    const [at, count, sizeStart, size] = [cursor.at, cursor.int(), cursor.at, cursor.length()]
    if (count < 0 || (records += count) > MAX_RECORDS)
      throw new ValueError(at, `it declares ${records} records, and the limit is ${MAX_RECORDS}`)
    blocks.push({ count, start: at, sizeStart, dataStart: cursor.skip(size), end: cursor.at })
    if (!sameBytes(readBytes(SYNC_BYTES), marker))
      throw new ValueError(cursor.at - SYNC_BYTES, 'a block does not end with the sync marker')
  }
  const codec = header.has('avro.codec') ? utf8Decode(header.get('avro.codec')!) : 'null'
  const hasTextHeader = [...header.values()].every((value) => isUtf8(value, 0, value.length))
  return { ...schema, codec, hasTextHeader, sync, blocks, end: cursor.at }
}

const findCodec = ({ codec }: Container): NodeShape['codec'] =>
  Object.hasOwn(CODECS, codec) ? CODECS[codec] : undefined

const findDataEnd = ({ codec }: Container, { dataStart, end }: Block): number =>
  codec === 'snappy' ? Math.max(dataStart, end - CRC_BYTES) : end

/** All records as a JSON array. Undefined while the codec is not loaded. Throws ValueError. */
export function containerToJson(bytes: Uint8Array, container: Container): string | undefined {
  const codec = findCodec(container)
  if (!codec && container.codec !== 'null')
    throw new ValueError(container.sync, `its codec ${quotedText(container.codec, 40)} is not supported`)
  const records: string[] = []
  let limit = DECOMPRESSED_LIMIT
  let jsonLeft = MAX_CONTAINER_JSON
  for (const block of container.blocks) {
    const data = bytes.subarray(block.dataStart, findDataEnd(container, block))
    const content = codec ? decompressLoaded(codec, data, { limit }) : { bytes: data, problem: undefined }
    if (!content) return undefined
    if (content.problem)
      throw new ValueError(block.dataStart, `a block is no valid ${container.codec} data of at most 64 MiB`)
    limit -= content.bytes.length
    const cursor = new AvroCursor(content.bytes, 0, content.bytes.length)
    cursor.jsonLeft = jsonLeft
    try {
      for (let i = 0; i < block.count; i++) records.push(cursor.readCounted(container.read))
      ;({ jsonLeft } = cursor)
      cursor.checkBlockEnd(cursor.end)
    } catch (error) {
      throw error instanceof ValueError
        ? new ValueError(block.dataStart + (codec ? 0 : error.offset), error.message)
        : error
    }
  }
  return `[${records.join()}]`
}

const describeHeader = (kind: 'string' | 'bytes'): AvroType => ({
  kind: 'record',
  name: 'header',
  fields: [{ name: 'metadata', type: { kind: 'map', name: 'map', items: { kind, name: kind } } }],
})
const [TEXT_HEADER, BYTES_HEADER] = [describeHeader('string'), describeHeader('bytes')]

type Shape = Pick<NodeShape, 'name' | 'type' | 'role' | 'code'> & Partial<NodeShape>

const toShape = (tape: Tape, region: Region, shape: Shape): number =>
  shapeOn(tape, `container ${region} ${shape.name}`, () => ({ words: `container.${shape.name}`, ...shape, region }))

/** For bytes that `readContainer` accepts to their end. */
export function addContainerRows(tape: Tape, start: number, end: number, region: Region): void {
  const container = readContainer(tape.bytes, start, end)
  const { sync, blocks } = container
  const addBytes = (name: string, from: number, to: number, more?: Partial<NodeShape>): number =>
    tape.leaf(toShape(tape, region, { name, type: 'bytes', role: 'field', code: 'rawBytes', ...more }), from, to)
  const addNumber = (name: string, role: NodeShape['role'], from: number, to: number): number =>
    tape.leaf(toShape(tape, region, { name, type: 'varint', role, code: 'varint' }), from, to)
  addBytes('magic', start, start + MAGIC_BYTES)
  addAvroRows(container.hasTextHeader ? TEXT_HEADER : BYTES_HEADER, tape, start + MAGIC_BYTES, sync, region)
  addBytes('sync', sync, sync + SYNC_BYTES)
  for (const [index, block] of blocks.entries()) {
    const own = { name: `block${index}`, type: 'block', role: 'field', code: 'none', words: 'container.block' } as const
    const row = tape.open(toShape(tape, region, own), block.start)
    addNumber('count', 'count', block.start, block.sizeStart)
    addNumber('size', 'measure', block.sizeStart, block.dataStart)
    const dataEnd = findDataEnd(container, block)
    if (container.codec === 'null') addRecordRows(tape, container, block.count, block.dataStart, dataEnd, region)
    else {
      const codec = findCodec(container)
      const readInflated = (inner: Tape): void =>
        addRecordRows(inner, container, block.count, 0, inner.bytes.length, region)
      const data = addBytes('records', block.dataStart, dataEnd, { role: 'opaque' })
      tape.reshape(data, { ...tape.shape(data), type: codec ?? 'bytes', ...(codec && { readInflated, codec }) })
      if (dataEnd < block.end) addBytes('crc', dataEnd, block.end)
    }
    tape.close(row, block.end)
    // Outside the block's row, whose size does not count it.
    addBytes(`sync${index}`, block.end, block.end + SYNC_BYTES, { label: 'sync', words: 'container.sync' })
  }
}

function addRecordRows(
  tape: Tape,
  { type, read }: Schema,
  count: number,
  start: number,
  end: number,
  region: Region,
): void {
  const cursor = new AvroCursor(tape.bytes, start, end)
  cursor.jsonLeft = MAX_CONTAINER_JSON
  const shape = toShape(tape, region, {
    name: type.name,
    type: type.name,
    role: 'element',
    code: 'none',
    words: 'container.record',
  })
  let at = start
  try {
    for (let i = 0; i < count; i++, at = cursor.at) {
      cursor.readCounted(read)
      const row = tape.open(shape, at)
      addAvroRows(type, tape, at, cursor.at, region)
      tape.close(row, cursor.at)
    }
  } catch (error) {
    if (!(error instanceof ValueError)) throw error
    note(tape, 'invalid-value', error.offset, end, 'an Avro container file', error.message, 'warning')
  }
  if (at < end) tape.leaf(tape.use([undecodedShape(region)]), at, end)
}
