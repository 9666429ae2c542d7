/**
 * Strings, bytes and records of which the input has only the start. If it ends inside a string or bytes, the row is
 * `undecoded` in role and path, so that nothing that looks for the field finds it. `startOf` says which field it begins.
 */
import { int16At, int32At } from '../bytes/numbers.ts'
import { uvarintAt } from '../bytes/varint.ts'
import { contentStart, readValue } from './read-value.ts'
import type { NodeShape } from './shape.ts'
import type { Tape } from './tape.ts'

export interface PartialContent {
  /** What the input has of it, without the length before it. */
  readonly bytes: Uint8Array
  /** The number of bytes that its length declares. */
  readonly length: number
}

const startTables = /* @__PURE__ */ new WeakMap<NodeShape, readonly NodeShape[]>()

/** Adds the row for what `[start, end)` has of a field with the shape `whole`. */
export function addStartRow(tape: Tape, whole: NodeShape, start: number, end: number): void {
  let table = startTables.get(whole)
  if (!table) {
    const { type, region } = whole
    const words = 'undecoded.start'
    table = [{ name: 'undecoded', type, region, role: 'undecoded', code: 'rawBytes', words, startOf: whole }]
    startTables.set(whole, table)
  }
  tape.leaf(tape.use(table), start, end)
}

/** From the batchLength of a batch to its records, and the bytes between them that it counts. */
const BATCH_LENGTH = { distance: 53, counted: 49 }

/** The length that the bytes declare for a row's content; -1 if they declare none. */
function readDeclaredLength(tape: Tape, row: number, { code, role, words, lengthCode }: NodeShape): number {
  switch (code) {
    case 'string':
      return int16At(tape.bytes, tape.start(row))
    case 'bytes':
      return int32At(tape.bytes, tape.start(row))
    case 'compactString':
    case 'compactBytes':
      return uvarintAt(tape.bytes, tape.start(row)) - 1
    case 'records':
    case 'compactRecords':
      return tape.subtreeEnd(row) > row + 1 ? Number(readValue(tape, row + 1)) : -1
    default: {
      if (words === 'opaque.compressed')
        return int32At(tape.bytes, tape.start(row) - BATCH_LENGTH.distance) - BATCH_LENGTH.counted
      const followsLength = tape.shape(row).startOf !== undefined || (role === 'opaque' && lengthCode !== undefined)
      return followsLength ? Number(readValue(tape, row - 1)) : -1
    }
  }
}

/** Undefined for a row that has all its content, and for rows of other types. */
export function findPartialContent(tape: Tape, row: number): PartialContent | undefined {
  const own = tape.shape(row)
  const shape = own.startOf ?? own
  const length = readDeclaredLength(tape, row, shape)
  if (length <= 0) return undefined
  const isRecords = shape.code === 'records' || shape.code === 'compactRecords'
  const start = isRecords ? tape.end(row + 1) : contentStart(shape, tape.bytes, tape.start(row))
  const end = tape.end(row)
  return end - start < length ? { bytes: tape.bytes.subarray(start, end), length } : undefined
}
