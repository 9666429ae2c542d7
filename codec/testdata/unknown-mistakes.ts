/**
 * Mistakes that the diagnosis does not know, to measure how often it is sure of a wrong cause. They must stay out of
 * `diagnose/repair/mistakes.ts`. The first two are made in one element, and are known only if it is the only one. For tests and benchmarks only.
 */
import { concat, sameBytes, spliced } from '../bytes/byte-arrays.ts'
import { uvarintBytes } from '../bytes/varint.ts'
import { getApi } from '../catalog/apis.ts'
import { int16Bytes, int32Bytes } from '../diagnose/hypotheses/change-bytes.ts'
import type { Diagnosis } from '../diagnose/diagnosis.ts'
import { exampleFrame } from '../edit/samples.ts'
import type { Layout } from '../layout/layout.ts'
import { layoutOf, type Trial } from './diagnosis-trials.ts'
import { bytesAt, fieldsBeside, isBodyField, isString, moveToOtherEnd, rangeOf, type Slip } from './slip-trials.ts'

const isFlexible = (layout: Layout): boolean => layout.shape(layout.row('body')).struct!.flexible
const isInteger = (layout: Layout, row: number): boolean => /^int(?:16|32|64)$/.test(layout.shape(row).code)
const isFilledString = (layout: Layout, row: number): boolean => isString(layout, row) && Boolean(layout.value(row))
const isFilledArray = (layout: Layout, row: number): boolean =>
  /array$/i.test(layout.shape(row).code) && layout.children(row).length > 1
const lengthOf = (layout: Layout, row: number): Uint8Array =>
  bytesAt(layout, row).subarray(0, -layout.content(row)!.length)

function asString(layout: Layout, row: number): Uint8Array[] {
  const text = new TextEncoder().encode((layout.value(row) as string | number | bigint).toString())
  return [isFlexible(layout) ? uvarintBytes(text.length + 1) : int16Bytes(text.length), text]
}

/** Replaces a field of the body with the parts that `write` gives; false where the mistake does not apply. */
const rewrite =
  (write: (layout: Layout, row: number) => Uint8Array[] | false): Slip =>
  (layout, row) => {
    const parts = isBodyField(layout, row) && write(layout, row)
    return parts ? [{ ...rangeOf(layout, row), bytes: concat(parts) }] : []
  }

const rewriteNeighbours =
  (write: (first: Uint8Array, second: Uint8Array) => Uint8Array[]): Slip =>
  (layout, row) => {
    const next = fieldsBeside(layout, row).find((other) => other > row)
    if (next === undefined) return []
    const bytes = concat(write(bytesAt(layout, row), bytesAt(layout, next)))
    return [{ start: layout.start(row), end: layout.end(next), bytes }]
  }

const examples = new Map<string, Layout>()

function exampleOf({ subject }: Layout, version: number): Layout {
  const known = { side: subject.side!, apiKey: subject.apiKey!, version }
  const key = Object.values(known).join()
  if (!examples.has(key))
    examples.set(key, layoutOf({ bytes: exampleFrame(getApi(known.apiKey)!, known.side, version), known }))
  return examples.get(key)!
}

const inFirstElements = (path: string): string => path.replaceAll(/\[\d+\]/g, '[0]')

export interface UnknownMistake {
  readonly name: string
  readonly slip: Slip
  /** Whether the result can really be a frame of another version. */
  readonly changesFields?: true
}

export const UNKNOWN_MISTAKES: readonly UnknownMistake[] = [
  { name: 'two neighbours swapped', slip: rewriteNeighbours((first, second) => [second, first]) },
  {
    name: 'a field at the other end',
    slip: (layout, row) => (layout.name(row) === 'ThrottleTimeMs' ? [] : moveToOtherEnd(layout, row)),
  },
  { name: 'a field written twice', slip: rewrite((layout, row) => [bytesAt(layout, row), bytesAt(layout, row)]) },
  { name: 'two neighbours omitted', slip: rewriteNeighbours(() => []), changesFields: true },
  {
    name: 'an integer as a varint',
    slip: rewrite((layout, row) => isInteger(layout, row) && [uvarintBytes(Number(layout.value(row)) >>> 0)]),
  },
  { name: 'an integer as a string', slip: rewrite((layout, row) => isInteger(layout, row) && asString(layout, row)) },
  {
    name: 'a boolean as an int32',
    slip: rewrite((layout, row) => layout.shape(row).code === 'bool' && [int32Bytes(Number(layout.value(row)))]),
  },
  {
    name: 'a NUL after a string',
    slip: rewrite((layout, row) => isFilledString(layout, row) && [bytesAt(layout, row), Uint8Array.of(0)]),
  },
  {
    name: 'a string in UTF-16',
    slip: rewrite(
      (layout, row) =>
        isFilledString(layout, row) && [lengthOf(layout, row), ...Array.from(layout.content(row)!, int16Bytes)],
    ),
  },
  {
    name: 'a length written twice',
    slip: rewrite((layout, row) => isFilledString(layout, row) && [lengthOf(layout, row), bytesAt(layout, row)]),
  },
  {
    name: 'a count after its elements',
    slip: rewrite((layout, row) => {
      if (!isFilledArray(layout, row)) return false
      const [count, ...elements] = layout.children(row).map((child) => bytesAt(layout, child))
      return [...elements, count!]
    }),
  },
  {
    name: 'a value as an array of one',
    slip: rewrite(
      (layout, row) =>
        layout.isLeaf(row) && [isFlexible(layout) ? uvarintBytes(2) : int32Bytes(1), bytesAt(layout, row)],
    ),
  },
]

/** The share in percent of all these frames that may get a sure wrong cause. */
export const MAX_SURE_AND_WRONG = 3

/** Whether the struct with the mistake has other fields in that version. */
function hasOtherFields(trial: Trial, version: number): boolean {
  const layout = layoutOf(trial)
  const struct = layout.parent(layout.row(trial.mistakes))
  const other = exampleOf(layout, version)
  const same = other.row(inFirstElements(layout.path(struct)))
  return same >= 0 && other.shape(same).struct?.fields.length !== layout.shape(struct).struct?.fields.length
}

/** A cause is right if its fix restores the frame, or if it names a version that lacks the omitted fields. */
export function judgeCause(
  { changesFields }: UnknownMistake,
  trial: Trial,
  { rootCause, explanations: [best] }: Diagnosis,
): 'none' | 'right' | 'hedged' | 'sure' {
  if (!best || best.code !== rootCause?.code) return 'none'
  const isRestored = sameBytes(spliced(trial.broken, best.fix?.changes ?? []), trial.bytes)
  const isThatVersion = changesFields && best.code === 'other-version' && hasOtherFields(trial, best.version!)
  if (isRestored || isThatVersion) return 'right'
  return best.doubt ? 'hedged' : 'sure'
}