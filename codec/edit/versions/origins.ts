/**
 * Where the elements of an edited frame were when its version step showed it. An element is its row: only an insert, a
 * removal or a move changes that, and its key is a value like any other.
 *
 *     shown   a b c d      remove a, insert x after b
 *     edited  b x c d      sources 1 -1 2 3, runs [1, 1] [-1, 1] [2, 2]
 */
import type { Value } from '../../schema/types.ts'

/** The origins in a struct or an array. `unknown` holds for every array inside. It is stored, so the names must stay. */
export type Origins = 'unknown' | { readonly rows?: Rows; readonly parts?: Readonly<Record<string, Origins>> }

/** The way to a value from the body: keys of fields, and indexes. In `parts`, an index is the one that was shown. */
export type Address = readonly (string | number)[]

interface Rows {
  /** The number of elements that were shown. */
  readonly count: number
  /** Adjacent elements that were adjacent then too, or that are new. */
  readonly runs: readonly (readonly [start: number, length: number])[]
  /** Whether an element that is gone may still be there as a new one. Otherwise the user has removed it. */
  readonly isUncertain?: boolean
}

/** `Rows` with the shown index of each element. */
export interface Sources extends Omit<Rows, 'runs'> {
  readonly indexes: readonly number[]
}

/** The index of an element that was not shown. */
export const NEW = -1

export const listNew = (length: number): number[] => new Array<number>(length).fill(NEW)

/** Without `rows`, none of the `length` elements has moved. */
export function toSources(rows: Rows | undefined, length: number): Sources {
  const { runs, ...rest }: Rows = rows ?? { count: length, runs: [[0, length]] }
  const indexes: number[] = []
  for (const [start, size] of runs) for (let i = 0; i < size; i++) indexes.push(start === NEW ? NEW : start + i)
  return { ...rest, indexes }
}

/** Undefined if nothing has moved, so that edits that cancel out leave no trace. */
export function toOrigins(
  sources: Sources | undefined,
  parts: Readonly<Record<string, Origins | undefined>> = {},
): Origins | undefined {
  const moved = Object.entries(parts).filter((part): part is [string, Origins] => part[1] !== undefined)
  const rows = sources && toRows(sources)
  if (!rows && moved.length === 0) return undefined
  return { ...(rows && { rows }), parts: Object.fromEntries(moved) }
}

function toRows({ indexes, ...rest }: Sources): Rows | undefined {
  if (indexes.length === rest.count && indexes.every((index, i) => index === i)) return undefined
  const runs: [number, number][] = []
  for (const index of indexes) {
    const run = runs.at(-1)
    if (run && index === (run[0] === NEW ? NEW : run[0] + run[1])) run[1]++
    else runs.push([index, 1])
  }
  return { ...rest, runs }
}

/** The sources of the edited arrays that a merge reads. An array without an entry is in its shown order. */
export const SOURCES = new WeakMap<readonly Value[], Sources>()

/** `sources` if they lead from `count` elements to `length`. Otherwise the array has changed in some other way. */
export function checkSources(sources: Sources | 'unknown' | undefined, count: number, length: number): Sources {
  const known = sources ?? toSources(undefined, count)
  const fits = known !== 'unknown' && known.count === count && known.indexes.length === length
  return fits ? known : { count, indexes: listNew(length), isUncertain: length > 0 }
}

/** Maps an array to its form in another version, where it has the same rows. */
export function mapRows(elements: readonly Value[], convert: (element: Value) => Value): Value[] {
  const [converted, sources] = [elements.map(convert), SOURCES.get(elements)]
  if (sources) SOURCES.set(converted, sources)
  return converted
}
