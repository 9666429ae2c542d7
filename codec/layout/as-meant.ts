/**
 * A broken frame as it was meant: the rows of the fixed bytes, with their offsets mapped back to the bytes as they are.
 *
 *     as they are   00 00 00 4a | 00 03 ... 31 |    | 03 ...
 *     fixed         00 00 00 47 | 00 03 ... 31 | 00 | 03 ...
 *                   replaced                    inserted: its row has no bytes
 *
 * Bytes that the fix removes get a row of their own, so the leaves still cover every byte once. Values are those of the
 * fixed bytes, except that a size or checksum stays as it was written. Such a layout is for display, and cannot be edited.
 */
import { offsetBefore, type PlacedSplice, placeSplices, type Splice } from '../bytes/byte-arrays.ts'
import type { Value } from '../schema/types.ts'
import { Graft, shapeIndex } from './graft.ts'
import { Layout } from './layout.ts'
import type { Problem } from './problem.ts'
import type { NodeShape } from './shape.ts'

/** The row of each change is searched for on the page's own thread. */
const MAX_CHANGES = 4096

const EXTRA: NodeShape = { name: 'extra', type: '', region: 'frame', role: 'undecoded', code: 'none' }

/**
 * `fixed` is the layout of the bytes of `written` after `changes`. Undefined if its rows have no place in the written
 * bytes, as when a change rewrites several fields at another length.
 */
export function layoutAsMeant(written: Layout, fixed: Layout, changes: readonly Splice[]): Layout | undefined {
  if (changes.length > MAX_CHANGES || fixed.tape.hasLater) return undefined
  const placed = placeSplices(changes)
  const graft = new Graft(fixed.tape)
  const extraStarts = new Map<number, number>()
  let lastReplaced = -1
  for (const { change, after } of placed) {
    const [{ start, end }, { start: fixedStart, end: fixedEnd }] = [change, after]
    if (start === end || end - start === fixedEnd - fixedStart) continue
    if (fixedEnd > fixedStart) {
      if (fixed.at(fixedStart) !== fixed.at(fixedEnd - 1)) return undefined
      continue
    }
    const before = fixed.at(fixedStart - 1)
    if (before <= lastReplaced || fixed.end(before) !== fixedStart) return undefined
    lastReplaced = before
    graft.replace(before, (tape) => {
      tape.leaf(shapeIndex(fixed.tape, before), fixed.start(before), fixedStart)
      const extra = tape.leaf(0, fixedStart, fixedStart)
      tape.reshape(extra, EXTRA)
      extraStarts.set(extra, start)
    })
  }
  return new MeantLayout(new Layout(graft.finish(), fixed.subject), written, placed, extraStarts)
}

/** Whether a leaf of a frame as it was meant has bytes only after the fix. */
export function isMissingRow(layout: Layout, row: number): boolean {
  const { fixed } = layout.subject
  return (
    fixed !== undefined &&
    layout.isLeaf(row) &&
    layout.end(row) === layout.start(row) &&
    fixed.end(row) > fixed.start(row)
  )
}

class MeantLayout extends Layout {
  readonly #written: Layout
  readonly #changes: readonly PlacedSplice[]
  /** The offsets of the rows for removed bytes. */
  readonly #extraStarts: ReadonlyMap<number, number>

  constructor(
    fixed: Layout,
    written: Layout,
    changes: readonly PlacedSplice[],
    extraStarts: ReadonlyMap<number, number>,
  ) {
    super(fixed.tape, { ...fixed.subject, fixed })
    this.#written = written
    this.#changes = changes
    this.#extraStarts = extraStarts
  }

  override get bytes(): Uint8Array {
    return this.#written.bytes
  }
  /** The fix has removed them. */
  override get problems(): readonly Problem[] {
    return []
  }

  override start(row: number): number {
    return this.#extraStarts.get(row) ?? offsetBefore(this.#changes, this.tape.start(row))
  }
  override end(row: number): number {
    const next = this.subtreeEnd(row)
    return next < this.rowCount ? this.start(next) : this.bytes.length
  }

  override value(row: number): Value | undefined {
    const { role } = this.shape(row)
    const own = role === 'measure' || role === 'checksum' ? this.#written.row(this.path(row)) : -1
    const isInPlace =
      own >= 0 && this.#written.start(own) === this.start(row) && this.#written.end(own) === this.end(row)
    return isInPlace ? this.#written.value(own) : super.value(row)
  }
}
