/**
 * Slips in sound frames: a wrong or missing length or count, a missing or misplaced field, a wrong width. They are made
 * from the rows of a layout, without the diagnosis's table of mistakes. For tests and benchmarks only.
 */
import { concat, spliced, type Splice } from '../bytes/byte-arrays.ts'
import { hexEncode } from '../bytes/hex.ts'
import type { Range } from '../bytes/range.ts'
import { uvarintBytes } from '../bytes/varint.ts'
import { int16Bytes, int32Bytes } from '../diagnose/hypotheses/change-bytes.ts'
import type { Diagnosis } from '../diagnose/diagnosis.ts'
import type { Layout } from '../layout/layout.ts'
import { contentStart } from '../layout/read-value.ts'
import { layoutOf, seededPick, type SoundFrame, type Trial } from './diagnosis-trials.ts'

/** The ways in which a slip can change one row. */
export type Slip = (layout: Layout, row: number) => Splice[]

export const isString = (layout: Layout, row: number): boolean =>
  /^(?:string|compactString)$/.test(layout.shape(row).code)
const isCount = (layout: Layout, row: number): boolean =>
  layout.shape(row).role === 'compactCount' || layout.shape(row).words === 'array.count'
export const isBodyField = (layout: Layout, row: number): boolean =>
  layout.shape(row).role === 'field' && /^body\.(?!.*_tags)/.test(layout.path(row))
export const rangeOf = (layout: Layout, row: number): Range => ({ start: layout.start(row), end: layout.end(row) })
export const bytesAt = (layout: Layout, row: number): Uint8Array =>
  layout.bytes.subarray(layout.start(row), layout.end(row))

/** The fields of the struct that a field of the body is in, itself included. */
export const fieldsBeside = (layout: Layout, row: number): number[] =>
  isBodyField(layout, row) ? layout.children(layout.parent(row)).filter((other) => isBodyField(layout, other)) : []

/** Makes the first field of a struct its last, or the reverse. */
export const moveToOtherEnd: Slip = (layout, row) => {
  const fields = fieldsBeside(layout, row)
  const [first, last] = [fields[0]!, fields.at(-1)!]
  if (row !== first && row !== last) return []
  const others = fields.filter((other) => other !== row)
  const moved = row === first ? [...others, row] : [row, ...others]
  return [
    { start: layout.start(first), end: layout.end(last), bytes: concat(moved.map((one) => bytesAt(layout, one))) },
  ]
}

const wrongStringLength: Slip = (layout, row) => {
  const { start, end } = rangeOf(layout, row)
  const content = isString(layout, row) ? contentStart(layout.shape(row), layout.bytes, start) : -1
  if (content < 0) return []
  const write = (length: number) =>
    layout.shape(row).code === 'string' ? int16Bytes(length) : uvarintBytes(length + 1)
  const lengths = [-2, -1, 1, 2].map((error) => end - content + error).filter((length) => length >= 0)
  return lengths.map((length) => ({ start, end: content, bytes: write(length) }))
}

const wrongCount: Slip = (layout, row) => {
  const count = isCount(layout, row) ? Number(layout.value(row) ?? -1) : -1
  if (count < 0) return []
  const write = (own: number) => (layout.shape(row).code === 'int32' ? int32Bytes(own) : uvarintBytes(own + 1))
  return [count - 1, count + 1].filter((own) => own >= 0).map((own) => ({ ...rangeOf(layout, row), bytes: write(own) }))
}

export const countOneTooHigh: Slip = (layout, row) => wrongCount(layout, row).slice(-1)

const omittedField: Slip = (layout, row) =>
  /^(?:bool|u?int\d+|uuid)$/.test(layout.shape(row).code) && isBodyField(layout, row)
    ? [{ ...rangeOf(layout, row), bytes: new Uint8Array(0) }]
    : []

const wrongWidth: Slip = (layout, row) => {
  if (!/^int\d+$/.test(layout.shape(row).code) || !isBodyField(layout, row)) return []
  const { start, end } = rangeOf(layout, row)
  const value = BigInt(layout.value(row) as number | bigint)
  const int64 = new Uint8Array(8)
  new DataView(int64.buffer).setBigInt64(0, value)
  return [2, 4, 8]
    .filter((width) => width !== end - start && BigInt.asIntN(8 * width, value) === value)
    .map((width) => ({ start, end, bytes: int64.slice(8 - width) }))
}

const omittedCount: Slip = (layout, row) =>
  isCount(layout, row) && Number(layout.value(row)) > 0 ? [{ ...rangeOf(layout, row), bytes: new Uint8Array(0) }] : []

const omittedStringLength: Slip = (layout, row) =>
  isString(layout, row) && layout.value(row) ? [{ ...rangeOf(layout, row), bytes: layout.content(row)! }] : []

const misplacedThrottleTime: Slip = (layout, row) =>
  layout.path(row) === 'body.ThrottleTimeMs' ? moveToOtherEnd(layout, row) : []

/** `goal` is the share in percent that the first fix must restore. */
export const SLIPS: readonly { readonly name: string; readonly goal: number; readonly slip: Slip }[] = [
  { name: 'a string length off by 1 or 2', goal: 85, slip: wrongStringLength },
  { name: 'an array count off by 1', goal: 80, slip: wrongCount },
  { name: 'an omitted field', goal: 80, slip: omittedField },
  { name: 'an integer of another width', goal: 75, slip: wrongWidth },
  { name: 'an array without its count', goal: 80, slip: omittedCount },
  { name: 'a string without its length', goal: 80, slip: omittedStringLength },
  { name: 'ThrottleTimeMs at the wrong end', goal: 80, slip: misplacedThrottleTime },
]
/** The share in percent of each slip whose first fix may be wrong. */
export const MAX_WRONG_FIXES = 15

function rowsOutsideBatches(layout: Layout): number[] {
  const rows: number[] = []
  for (let row = 0; row < layout.rowCount; row++)
    if (['batch', 'message'].includes(layout.shape(row).role)) row = layout.subtreeEnd(row) - 1
    else rows.push(row)
  return rows
}

/** Frame, row and change are drawn uniformly, and the size is right. A draw is repeated if the result is a valid frame too. */
export function* generateSlips(
  frames: readonly SoundFrame[],
  slip: Slip,
  count: number,
  seed: number,
): Generator<Trial> {
  const pick = seededPick(seed)
  for (let made = 0; made < count;) {
    const frame = pick(frames)
    const layout = layoutOf(frame)
    const rows = rowsOutsideBatches(layout).filter((row) => slip(layout, row).length > 0)
    if (rows.length === 0) continue
    const row = pick(rows)
    const broken = spliced(frame.bytes, [pick(slip(layout, row))])
    broken.set(int32Bytes(broken.length - 4))
    if (layoutOf({ ...frame, bytes: broken }).problems.length === 0) continue
    made++
    yield { ...frame, broken, mistakes: layout.path(row) }
  }
}

function stringsAndCounts(layout: Layout): string {
  return rowsOutsideBatches(layout)
    .filter((row) => isString(layout, row) || isCount(layout, row))
    .map((row) => `${layout.path(row)}=${hexEncode(bytesAt(layout, row))}`)
    .join()
}

/** The value of an omitted field is lost, so a fix is right if it gives back the version and all strings and counts. */
export function judgeFirstFix(trial: Trial, { explanations }: Diagnosis): 'right' | 'wrong' | 'none' {
  const { fix, version } = explanations.find((one) => one.fix) ?? {}
  if (!fix) return 'none'
  const fixed = layoutOf({ ...trial, bytes: spliced(trial.broken, fix.changes) })
  const isRight = version === trial.known.version && stringsAndCounts(fixed) === stringsAndCounts(layoutOf(trial))
  return isRight ? 'right' : 'wrong'
}