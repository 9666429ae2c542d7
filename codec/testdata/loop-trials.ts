/**
 * Trials with one wrong line in an encoder's loop. An array of a sound frame is brought to a given length, and one field has
 * the same mistake wherever it occurs. For tests and benchmarks only.
 */
import { concat, sameBytes, spliced } from '../bytes/byte-arrays.ts'
import { uvarintBytes } from '../bytes/varint.ts'
import { int32Bytes } from '../diagnose/hypotheses/change-bytes.ts'
import type { Cause, Diagnosis, Explanation } from '../diagnose/diagnosis.ts'
import { allPaths } from '../layout/all-paths.ts'
import type { Layout } from '../layout/layout.ts'
import { batchesOf } from '../records/batch-values.ts'
import { encodeBatch } from '../records/encode.ts'
import { decodeRecordSet } from '../records/record-set.ts'
import type { RecordBatch } from '../records/value.ts'
import { layoutOf, seededPick, type SoundFrame, type Trial } from './diagnosis-trials.ts'
import { encodeFaulty, LOOP_MISTAKES } from './faulty-encoder.ts'
import { bytesAt, rangeOf } from './slip-trials.ts'

/** What the loop writes: the elements of an array, the records of a batch, or the headers of batches. */
export type Loop = keyof typeof LOOP_MISTAKES

export interface LoopTrial extends Trial {
  /** The path of the field with the mistake, with `[]` for each index. */
  readonly field: string
}

/** The share in percent of first causes that must be right. */
export const LOOP_GOALS: Record<Loop, number> = { element: 75, record: 80, batch: 70 }
export const MAX_LOOP_SURE_AND_WRONG = 2

export const withoutIndexes = (path: string): string => path.replaceAll(/\[\d+\]/g, '[]')
const range = (length: number): number[] => Array.from({ length }, (_, i) => i)

/** The numbers that tell the elements of an array apart. */
const INDEX_FIELD = /^(?:Partition|PartitionIndex|Index|NodeId|BrokerId)$/

/** Repeats the recorded elements in turn, and numbers them. */
function writeElements(layout: Layout, array: number, length: number): Uint8Array {
  const [count, ...elements] = layout.children(array)
  const written = range(length).map((i) => {
    const element = elements[i % elements.length]!
    const bytes = Uint8Array.from(bytesAt(layout, element))
    const index = layout.isLeaf(element)
      ? element
      : layout.children(element).find((row) => INDEX_FIELD.test(layout.name(row)))
    if (index !== undefined && layout.shape(index).code === 'int32')
      bytes.set(int32Bytes(i), layout.start(index) - layout.start(element))
    return bytes
  })
  return concat([layout.shape(count!).code === 'int32' ? int32Bytes(length) : uvarintBytes(length + 1), ...written])
}

function writeRecords(layout: Layout, row: number, length: number): Uint8Array {
  const batch = batchesOf(decodeRecordSet(bytesAt(layout, row)), 0)[0] as RecordBatch
  const records = range(length).map((i) => ({ ...batch.records[i % batch.records.length]!, offsetDelta: i }))
  return encodeBatch({ ...batch, records, lastOffsetDelta: undefined, maxTimestamp: undefined })
}

/** The frame with other bytes in place of an array or a batch, and with the lengths around them. */
function withRow(layout: Layout, row: number, bytes: Uint8Array): Uint8Array {
  const changes = [{ ...rangeOf(layout, row), bytes }]
  if (layout.shape(row).role === 'batch') {
    const lead = layout.parent(row) + 1
    const length = Number(layout.value(lead)) + bytes.length - bytesAt(layout, row).length
    const written = layout.shape(lead).code === 'int32' ? int32Bytes(length) : uvarintBytes(length + 1)
    changes.push({ ...rangeOf(layout, lead), bytes: written })
  }
  const frame = spliced(layout.bytes, changes)
  frame.set(int32Bytes(frame.length - 4))
  return frame
}

interface LoopRules {
  /** Whether the row can be written with another length. */
  readonly isLoop: (layout: Layout, row: number) => boolean
  readonly write: (layout: Layout, row: number, length: number) => Uint8Array
  /** The fields that the loop itself writes, by the rest of their path after that row's. */
  readonly ownFields: RegExp
}

const LOOPS: Record<Loop, LoopRules> = {
  element: {
    isLoop: (layout, row) => /array$/i.test(layout.shape(row).code) && layout.children(row).length > 1,
    write: writeElements,
    ownFields: /^\[\][^[]*$/,
  },
  record: {
    isLoop: (layout, row) => layout.children(row).some((child) => layout.shape(child).role === 'record'),
    write: writeRecords,
    ownFields: /^\.records\[/,
  },
  batch: {
    isLoop: (layout, row) => layout.shape(row).role === 'batch',
    write: (layout, row, length) => concat(range(length).map(() => bytesAt(layout, row))),
    ownFields: /^\.\w+$/,
  },
}

/** Frame, array, mistake and field are drawn uniformly. A draw is repeated if the result is a valid frame too. */
export function* generateLoopTrials(
  frames: readonly SoundFrame[],
  loop: Loop,
  length: number,
  count: number,
  seed: number,
): Generator<LoopTrial> {
  const pick = seededPick(seed)
  const { isLoop, write, ownFields } = LOOPS[loop]
  for (let made = 0; made < count;) {
    const frame = pick(frames)
    const recorded = layoutOf(frame)
    const row = pick(range(recorded.rowCount).filter((one) => isLoop(recorded, one))) as number | undefined
    if (row === undefined) continue
    const kind = pick(LOOP_MISTAKES[loop])
    const paths = Array.from(allPaths(recorded), withoutIndexes)
    const isOwn = (path: string): boolean =>
      path.startsWith(paths[row]!) && ownFields.test(path.slice(paths[row]!.length))
    const fields = new Set(paths.filter((path, one) => isOwn(path) && kind.applies(recorded, one)))
    if (fields.size === 0) continue
    const field = pick([...fields])
    const bytes = withRow(recorded, row, write(recorded, row, length))
    const layout = layoutOf({ ...frame, bytes })
    if (layout.problems.length > 0) continue
    const isField = Array.from(allPaths(layout), (path) => withoutIndexes(path) === field)
    const applies = (_: Layout, one: number): boolean => isField[one]! && kind.applies(layout, one)
    const broken = encodeFaulty(layout, [{ ...kind, applies }], pick)
    // Compressed records hide a wrong header until they are opened.
    if (!broken || (loop !== 'batch' && layoutOf({ ...frame, bytes: broken }).problems.length === 0)) continue
    made++
    yield { ...frame, bytes, broken, field, mistakes: kind.name }
  }
}

export function namesField({ field }: Pick<LoopTrial, 'field'>, { at, facts }: Cause): boolean {
  const neighbours = [facts.orMissing, facts.orResized].join(', ').split(', ')
  return (
    withoutIndexes(at.path).replace('._tags[]', '') === field ||
    neighbours.includes(field.split('.').at(-1)!.replace('[]', ''))
  )
}

/** Whether the bytes are a frame of a version that lacks the field. */
function isVersionWithout({ broken, known, field }: LoopTrial, { code, fix, version }: Explanation): boolean {
  if (code !== 'other-version') return false
  const layout = layoutOf({ bytes: spliced(broken, fix?.changes ?? []), known: { ...known, version: version! } })
  return !Array.from(allPaths(layout), withoutIndexes).includes(field)
}

/**
 * The first cause is right if it is one mistake whose fix restores the frame. The value of an omitted field is lost, so
 * there it must name the field and restore the length, or name a version without the field. In a batch header, it must
 * always name the field.
 */
export function judgeLoopCause(
  loop: Loop,
  trial: LoopTrial,
  { rootCause, explanations: [best] }: Diagnosis,
): 'none' | 'right' | 'hedged' | 'sure' {
  if (!best || best.code !== rootCause?.code) return 'none'
  const fixed = spliced(trial.broken, best.fix?.changes ?? [])
  const isNamed = namesField(trial, best) && fixed.length === trial.bytes.length
  const explainsOmission = trial.mistakes === 'omitted' && (isNamed || isVersionWithout(trial, best))
  const isRight = loop === 'batch' ? isNamed : sameBytes(fixed, trial.bytes) || explainsOmission
  if (isRight && !best.also) return 'right'
  return best.doubt ? 'hedged' : 'sure'
}