/**
 * Makes the mistakes of real encoders in sound frames, to measure the diagnosis. It re-encodes the rows of a layout and shares
 * no code with `diagnose/repair/`. For tests and benchmarks only.
 */
import { concat, sameBytes, viewOf } from '../bytes/byte-arrays.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { unzigzag32, uvarintAt, uvarintBytes } from '../bytes/varint.ts'
import { int16Bytes, int32Bytes } from '../diagnose/hypotheses/change-bytes.ts'
import type { Layout } from '../layout/layout.ts'
import { contentStart } from '../layout/read-value.ts'

/** What the encoder does wrong in a row. */
type Fault =
  | 'swap'
  | 'omit'
  | 'add-zero'
  | 'classic'
  | 'compact'
  | 'no-plus-one'
  | 'width'
  | 'count-itself'
  | 'zero'
  | 'one'
  | 'one-more'
  | 'unsigned'
  | IntegerType

const INTEGER_WIDTHS = { int8: 1, int16: 2, int32: 4, int64: 8 }
type IntegerType = keyof typeof INTEGER_WIDTHS
const INTEGER_TYPES = Object.keys(INTEGER_WIDTHS) as IntegerType[]

export interface MistakeKind {
  readonly name: string
  readonly fault: Fault
  readonly everywhere: boolean
  readonly applies: Test
}

type Test = (layout: Layout, row: number) => boolean

const named =
  (name: string): Test =>
  (layout, row) =>
    layout.shape(row).name === name && layout.shape(row).region === 'batch'
const isSize: Test = (layout, row) => layout.start(row) === 0 && layout.isLeaf(row)
const inBatch: Test = (layout, row) =>
  layout.lineage(row).some((at) => ['batch', 'message'].includes(layout.shape(at).role))
const hasCode =
  (code: RegExp): Test =>
  (layout, row) =>
    code.test(layout.shape(row).code)
const isEmptyTags: Test = (layout, row) => layout.shape(row).role === 'tagCount' && layout.value(row) === 0
const isCompact: Test = (layout, row) =>
  /^compact(?:Count|Measure)$/.test(layout.shape(row).role) || /^compact(?:String|Bytes)$/.test(layout.shape(row).code)
const isClassic: Test = (layout, row) => {
  const { code, words } = layout.shape(row)
  const isLength =
    code === 'string' ||
    code === 'bytes' ||
    (code === 'int32' && ['array.count', 'records.length'].includes(words ?? ''))
  return isLength && !inBatch(layout, row)
}
const isRecordsLength: Test = (layout, row) =>
  layout.shape(row).role === 'compactMeasure' || layout.shape(row).words === 'records.length'
const inHeader: Test = (layout, row) => layout.path(row).startsWith('header')

const once = (name: string, fault: Fault, applies: Test): MistakeKind => ({ name, fault, everywhere: false, applies })
const always = (name: string, fault: Fault, applies: Test): MistakeKind => ({ name, fault, everywhere: true, applies })

export const MISTAKE_KINDS: readonly MistakeKind[] = [
  always('little-endian integers', 'swap', (layout, row) => !inBatch(layout, row)),
  always('no tag buffers', 'omit', isEmptyTags),
  always('classic lengths', 'classic', isCompact),
  always('compact lengths', 'compact', (layout, row) => isClassic(layout, row) && !inHeader(layout, row)),
  always('lengths without +1', 'no-plus-one', isCompact),
  always(
    'record varints without zigzag',
    'unsigned',
    (layout, row) => /^var(?:int|long)$/.test(layout.shape(row).code) || layout.shape(row).role === 'nullContent',
  ),
  once('one tag buffer missing', 'omit', isEmptyTags),
  once(
    'one extra tag buffer',
    'add-zero',
    (layout, row) => isEmptyTags(layout, row) || /^(?:header|body)$/.test(layout.path(row)),
  ),
  once('one classic length', 'classic', isCompact),
  once('one compact length', 'compact', isClassic),
  once('one length without +1', 'no-plus-one', isCompact),
  once('one length of the wrong width', 'width', isClassic),
  once('one little-endian length', 'swap', isClassic),
  once('size counts itself', 'count-itself', isSize),
  once('little-endian size', 'swap', isSize),
  once(
    'length of Records counts batches',
    'one',
    (layout, row) => isRecordsLength(layout, row) && Number(layout.value(row)) > 0,
  ),
  once('batch length counts itself', 'count-itself', named('batchLength')),
  once('record count too high', 'one-more', named('recordCount')),
  once('CRC left at zero', 'zero', named('crc')),
]

const isNumberField: Test = (layout, row) =>
  layout.shape(row).role === 'field' && /^(?:bool|u?int\d+|uuid)$/.test(layout.shape(row).code)
const isIntegerValue: Test = (layout, row) => /^int\d+$/.test(layout.shape(row).code) && !isClassic(layout, row)

/** The integer in each of these widths that can hold its value. */
const otherWidths = (types: readonly IntegerType[], applies: Test): MistakeKind[] =>
  types.map((type) =>
    always(`an ${type}`, type, (layout, row) => {
      if (!applies(layout, row)) return false
      const value = BigInt(layout.value(row) as number | bigint)
      return BigInt.asIntN(8 * INTEGER_WIDTHS[type], value) === value
    }),
  )

/** One wrong line of an encoder, by what its loop writes. `loop-trials.ts` confines each to one field. */
export const LOOP_MISTAKES = {
  element: [
    always('omitted', 'omit', isNumberField),
    ...otherWidths(['int16', 'int32', 'int64'], isIntegerValue),
    always('no tag buffer', 'omit', isEmptyTags),
    always('an extra tag buffer', 'add-zero', isEmptyTags),
    always('a classic length', 'classic', isCompact),
    always('a compact length', 'compact', isClassic),
    always('a length without +1', 'no-plus-one', isCompact),
    always('a length of the wrong width', 'width', isClassic),
  ],
  record: [
    always('omitted', 'omit', (layout, row) => /^(?:attributes|headerCount)$/.test(layout.shape(row).name)),
    always('no zigzag', 'unsigned', hasCode(/^var(?:int|long)$/)),
    ...otherWidths(['int16', 'int32'], hasCode(/^var(?:int|long)$/)),
  ],
  batch: [always('omitted', 'omit', hasCode(/^u?int\d/)), ...otherWidths(INTEGER_TYPES, hasCode(/^u?int\d/))],
} satisfies Record<string, readonly MistakeKind[]>

/** The frame with these mistakes; undefined if one of them changes nothing. `pick` chooses the row of a local mistake. */
export function encodeFaulty(
  layout: Layout,
  kinds: readonly MistakeKind[],
  pick: (rows: readonly number[]) => number,
): Uint8Array | undefined {
  const all = Array.from({ length: layout.rowCount }, (_, row) => row)
  const placed = kinds.map(({ fault, everywhere, applies }) => {
    const rows = all.filter((row) => applies(layout, row))
    return { fault, rows: new Set(everywhere || rows.length === 0 ? rows : [pick(rows)]) }
  })
  if (placed.some(({ rows }) => rows.size === 0)) return undefined
  const encodeWith = (mistakes: typeof placed): Uint8Array =>
    new FaultyEncoder(layout, (row, fault) => mistakes.some((one) => one.fault === fault && one.rows.has(row))).encode(
      0,
    )
  const bytes = encodeWith(placed)
  return placed.some((one) => sameBytes(encodeWith(placed.filter((other) => other !== one)), bytes)) ? undefined : bytes
}

const NOTHING = new Uint8Array(0)

class FaultyEncoder {
  constructor(
    readonly layout: Layout,
    readonly has: (row: number, fault: Fault) => boolean,
  ) {}

  /** Rows are encoded from the last one back, so that lengths and checksums cover the faulty bytes `after` them. */
  encode(row: number, after: Uint8Array = NOTHING): Uint8Array {
    const { layout } = this
    if (layout.shape(row).role === 'message') return this.#original(row)
    const bytes = layout.isLeaf(row)
      ? this.#leaf(row, after)
      : layout
          .children(row)
          .reduceRight<Uint8Array>(
            (rest, child) => concat([this.encode(child, isSize(layout, child) ? after : rest), rest]),
            NOTHING,
          )
    return this.has(row, 'add-zero') ? concat([bytes, Uint8Array.of(0)]) : bytes
  }

  #original(row: number): Uint8Array {
    return Uint8Array.from(this.layout.bytes.subarray(this.layout.start(row), this.layout.end(row)))
  }

  #leaf(row: number, after: Uint8Array): Uint8Array {
    const { layout, has } = this
    const { role, code } = layout.shape(row)
    if (has(row, 'omit')) return NOTHING
    if (isCompact(layout, row) || isClassic(layout, row)) return this.#sized(row, after)
    const type = INTEGER_TYPES.find((one) => has(row, one))
    if (type) return this.#integer(row, after).slice(-INTEGER_WIDTHS[type])
    if (role === 'checksum') return int32Bytes(has(row, 'zero') ? 0 : crc32c(after, 0, after.length))
    if (has(row, 'one-more')) return int32Bytes(Number(layout.value(row)) + 1)
    if (role === 'measure' && code !== 'int32')
      return uvarintBytes(after.length * (code === 'varint' && !has(row, 'unsigned') ? 2 : 1))
    if (has(row, 'unsigned')) return uvarintBytes(unzigzag32(uvarintAt(layout.bytes, layout.start(row))) >>> 0)
    const own = has(row, 'count-itself') ? (isSize(layout, row) ? 4 : 12) : 0
    const bytes = role === 'measure' ? int32Bytes(after.length + own) : this.#original(row)
    return has(row, 'swap') && /^(?:u?int|float)\d/.test(code) ? bytes.reverse() : bytes
  }

  /** The row's number as an int64. */
  #integer(row: number, after: Uint8Array): Uint8Array {
    const { role } = this.layout.shape(row)
    const own = role === 'measure' ? after.length : (this.layout.value(row) as number | bigint)
    const bytes = new Uint8Array(8)
    viewOf(bytes).setBigInt64(0, BigInt(role === 'checksum' ? crc32c(after, 0, after.length) : own))
    return bytes
  }

  /** A length, with the content if that is in the same row. */
  #sized(row: number, after: Uint8Array): Uint8Array {
    const { layout, has } = this
    const shape = layout.shape(row)
    const hasContent = /string|bytes/i.test(shape.code)
    const start = hasContent ? contentStart(shape, layout.bytes, layout.start(row)) : -1
    const content = start < 0 ? NOTHING : layout.bytes.subarray(start, layout.end(row))
    let length = hasContent ? (start < 0 ? -1 : content.length) : Number(layout.value(row))
    if (isRecordsLength(layout, row) && length > 0) length = has(row, 'one') ? 1 : after.length
    if (isCompact(layout, row) ? !has(row, 'classic') : has(row, 'compact'))
      return concat([uvarintBytes(has(row, 'no-plus-one') ? Math.max(0, length) : length + 1), content])
    const prefix = /string/i.test(shape.code) === has(row, 'width') ? int32Bytes(length) : int16Bytes(length)
    return concat([has(row, 'swap') ? prefix.reverse() : prefix, content])
  }
}