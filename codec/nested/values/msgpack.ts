/** MessagePack keys and values: as JSON text, and with an editable row on each item. */
import { concat } from '../../bytes/byte-arrays.ts'
import { EncodeError } from '../../bytes/encode-error.ts'
import { hexEncode } from '../../bytes/hex.ts'
import {
  encodeMsgpackFloat,
  encodeMsgpackInt,
  encodeMsgpackLength,
  type MsgpackHead,
  type MsgpackKind,
  readMsgpackHead,
  type SizedKind,
} from '../../bytes/msgpack.ts'
import { describe } from '../../bytes/scalars.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import type { NodeShape, Region } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import { shapeOn } from '../row-helpers.ts'
import type { Value } from '../../schema/types.ts'
import { floatToJson, MAX_BYTES_WITH_ROWS, stringToJson, toMemberName } from './json.ts'
import { MAX_VALUE_DEPTH, ValueError, type ValueType } from './types.ts'

const TIMESTAMP_TYPE = 0xff

class Reader {
  constructor(
    readonly bytes: Uint8Array,
    public at: number,
    readonly end: number,
  ) {}

  /** Throws ValueError. Every item takes a byte, so no count can exceed the bytes that remain. */
  head(): MsgpackHead {
    const { bytes, at, end } = this
    const head = readMsgpackHead(bytes, at, end)
    if (!head)
      throw new ValueError(at, at < end && bytes[at] === 0xc1 ? 'c1 is no type' : 'the bytes end inside an item')
    if (isSized(head.kind) && Number(head.value) > end - head.end)
      throw new ValueError(at, `a length is ${String(head.value)}, and ${end - head.end} bytes remain`)
    this.at = head.end
    return head
  }

  json(depth = 0): string {
    const { bytes } = this
    const { kind, value, end: start } = this.head()
    const length = Number(value)
    if (kind === 'map' || kind === 'array') {
      if (depth >= MAX_VALUE_DEPTH)
        throw new ValueError(start, `it exceeds the limit of ${MAX_VALUE_DEPTH} levels of nesting`)
      const readItem = (): string => `${kind === 'map' ? `${this.key(depth + 1)}:` : ''}${this.json(depth + 1)}`
      const items = Array.from({ length }, readItem).join()
      return kind === 'map' ? `{${items}}` : `[${items}]`
    }
    if (!isSized(kind))
      return typeof value === 'number' ? floatToJson(value) : typeof value === 'bigint' ? `"${value}"` : String(value)
    this.at += length
    if (kind === 'str') return stringToJson(bytes, start, this.at)
    const data = bytes.subarray(start, this.at)
    if (kind === 'bin') return `"${hexEncode(data)}"`
    const time = bytes[start - 1] === TIMESTAMP_TYPE ? formatTimestamp(data) : undefined
    return JSON.stringify(time ?? { type: (bytes[start - 1]! << 24) >> 24, data: hexEncode(data) })
  }

  /** As a JSON string. A key that is a map or an array is given in hex: quoting would double its text at each level. */
  key(depth: number): string {
    const start = this.at
    const json = this.json(depth)
    if ('{['.includes(json[0]!)) return `"${hexEncode(this.bytes.subarray(start, this.at))}"`
    return json.startsWith('"') ? json : `"${json}"`
  }
}

const SIZED: ReadonlySet<MsgpackKind> = new Set(['str', 'bin', 'ext', 'array', 'map'])
const isSized = (kind: MsgpackKind): kind is SizedKind => SIZED.has(kind)

/** The specification's three forms: seconds; 30 bits of nanoseconds and 34 of seconds; nanoseconds and signed seconds. */
function formatTimestamp(data: Uint8Array): string | undefined {
  if (![4, 8, 12].includes(data.length)) return undefined
  const bits = data.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  const seconds = data.length === 12 ? BigInt.asIntN(64, bits) : BigInt.asUintN(34, bits)
  const nanos = Number(bits >> (data.length === 12 ? 64n : 34n))
  const date = new Date(Number(seconds) * 1000)
  if (Number.isNaN(date.getTime()) || nanos >= 1e9) return undefined
  const fraction = `.${String(nanos).padStart(9, '0')}`.replace(/(?:000){1,2}$/, '')
  return date.toISOString().replace('.000', fraction)
}

const CONSTANTS: Readonly<Record<string, number>> = { null: 0xc0, nil: 0xc0, false: 0xc2, true: 0xc3 }

/** Also accepts text that the user typed. A float stays a float. */
function encodeScalar(kind: MsgpackKind, value: Value): Uint8Array {
  const text = typeof value === 'object' && value !== null ? '' : String(value).trim()
  if (Object.hasOwn(CONSTANTS, text)) return Uint8Array.of(CONSTANTS[text]!)
  const isInteger = /^-?\d+$/.test(text) && kind !== 'float32' && kind !== 'float64'
  const isNumber = text === 'NaN' || (text !== '' && !Number.isNaN(Number(text)))
  const bytes = isInteger
    ? encodeMsgpackInt(BigInt(text))
    : isNumber && encodeMsgpackFloat(Number(text), kind === 'float32' ? kind : 'float64')
  if (bytes instanceof Uint8Array) return bytes
  throw new EncodeError('value', 'a number of at most 64 bits, true, false or null', describe(value))
}

function encodeContent(kind: SizedKind, extensionType: number, value: Value): Uint8Array {
  const bytes = typeof value === 'string' ? utf8Encode(value) : value
  if (!(bytes instanceof Uint8Array)) throw new EncodeError('value', kind === 'str' ? 'text' : 'bytes', describe(value))
  return concat([encodeMsgpackLength(kind, bytes.length, extensionType), bytes])
}

/** Walks a valid item. */
class Rows {
  constructor(
    readonly tape: Tape,
    readonly reader: Reader,
    readonly region: Region,
  ) {}

  /** A map or array without a name puts its members below the open row. */
  item(name?: string): void {
    const { tape, reader } = this
    const start = reader.at
    const { kind, value, end } = reader.head()
    const own = { name: name ?? 'value', type: kind, role: 'field', words: 'msgpack.value' } as const
    if (!isSized(kind))
      return this.#leaf({ ...own, code: 'msgpack', encode: (next) => encodeScalar(kind, next) }, start)
    const extensionType = kind === 'ext' ? tape.bytes[end - 1]! : 0
    const type = kind === 'ext' ? `ext ${(extensionType << 24) >> 24}` : kind
    const head = {
      type: `${type} head`,
      code: 'msgpack',
      words: 'msgpack.head',
      encode: (length: Value) => encodeMsgpackLength(kind, Number(length), extensionType),
    } as const
    if (kind === 'map' || kind === 'array') {
      const row = name === undefined ? -1 : tape.open(this.#shape({ ...own, code: 'none' }), start)
      this.#leaf({ ...head, name: 'count#', label: 'count', role: 'count' }, start)
      this.#members(Number(value), kind === 'map')
      if (row >= 0) tape.close(row, reader.at)
      return
    }
    this.#leaf({ ...head, name: `${own.name}.length`, role: 'prefix' }, start)
    reader.at += Number(value)
    const encode = (next: Value): Uint8Array => encodeContent(kind, extensionType, next)
    const meaning = extensionType === TIMESTAMP_TYPE ? (data: Value) => formatTimestamp(data as Uint8Array) : undefined
    this.#leaf(
      { ...own, type, code: kind === 'str' ? 'rawText' : 'rawBytes', encode, ...(meaning && { meaning }) },
      end,
    )
  }

  #members(count: number, isMap: boolean): void {
    const used = new Set<string>()
    for (let index = 0; index < count; index++) {
      const start = this.reader.at
      const name = isMap ? toMemberName(JSON.parse(this.reader.key(0)) as string, used) : String(index)
      if (isMap)
        this.#leaf(
          { name: `key#${index}`, label: 'key', type: '', role: 'group', code: 'rawBytes', words: 'msgpack.key' },
          start,
        )
      this.item(name)
    }
  }

  #leaf(shape: Omit<NodeShape, 'region'>, start: number): void {
    this.tape.leaf(this.#shape(shape), start, this.reader.at)
  }

  #shape(shape: Omit<NodeShape, 'region'>): number {
    const { region } = this
    return shapeOn(this.tape, `${region} ${shape.type} ${shape.name}`, () => ({ ...shape, region }), Rows)
  }
}

export const MSGPACK_TYPE: ValueType = {
  kind: 'msgpack',
  name: '',
  files: [],
  decode: (bytes, start) => {
    const reader = new Reader(bytes, start, bytes.length)
    return { json: reader.json(), end: reader.at }
  },
  addRows: (tape, start, end, region) => {
    if (end - start <= MAX_BYTES_WITH_ROWS) return new Rows(tape, new Reader(tape.bytes, start, end), region).item()
    const shape = {
      name: 'value',
      type: 'bytes',
      region,
      role: 'field',
      code: 'rawBytes',
      words: 'msgpack.value',
    } as const
    tape.leaf(tape.use([shape]), start, end)
  },
}

/** Whether the bytes start like a map whose first key is a string. Other items decode by chance too often. */
export function startsLikeMsgpackMap(bytes: Uint8Array, start = 0, end = bytes.length): boolean {
  const type = bytes[start]!
  const head =
    (type > 0x80 && type < 0x90) || type === 0xde || type === 0xdf ? readMsgpackHead(bytes, start, end) : undefined
  const key = head && head.value !== 0 ? readMsgpackHead(bytes, head.end, end) : undefined
  return key?.kind === 'str' && key.value !== 0
}
