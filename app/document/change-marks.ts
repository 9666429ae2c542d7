/** What a change marks where comparing two frames does not tell: a fix, a replacement, an undo, decompressed bytes, the old value. */
import {
  type Edit,
  formatNotation,
  formatValue,
  type Layout,
  placeSplices,
  type Range,
  sameSpec,
  type Splice,
} from '../../codec/index.ts'
import type { DocumentState } from './byte-document.ts'
import { changedRanges } from './changed-ranges.ts'
import { listLayouts, type WithLayouts } from './schema-store.ts'
import type { DocumentSource } from './source.ts'

/** The marks of the steps between two byte arrays that a comparison of rows would get wrong. */
export class KnownSteps {
  readonly #marks = new WeakMap<Uint8Array, WeakMap<Uint8Array, readonly Range[]>>()

  /** Its redo marks `changed` again. Its undo marks nothing: it brings back other values, or the marks of a mistake. */
  add(from: Uint8Array, to: Uint8Array, changed: readonly Range[]): void {
    this.#from(to).set(from, [])
    this.#from(from).set(to, changed)
  }

  find(from: Uint8Array, to: Uint8Array): readonly Range[] | undefined {
    return this.#marks.get(from)?.get(to)
  }

  #from(bytes: Uint8Array): WeakMap<Uint8Array, readonly Range[]> {
    if (!this.#marks.has(bytes)) this.#marks.set(bytes, new WeakMap())
    return this.#marks.get(bytes)!
  }
}

/** The bytes that a fix wrote. The rows of a malformed frame are misplaced, so comparing them is the last resort. */
export function fixedRanges(before: Layout, after: Layout, splices?: readonly Splice[]): Range[] {
  if (splices) return placeSplices(splices).flatMap((one) => (one.change.bytes.length > 0 ? one.after : []))
  const isSameLength = before.bytes.length === after.bytes.length
  return isSameLength ? overwrittenRanges(before.bytes, after.bytes) : changedRanges(before, after)
}

function overwrittenRanges(before: Uint8Array, after: Uint8Array): Range[] {
  const ranges: Range[] = []
  for (let end = 0; end < after.length; end++) {
    const start = end
    while (before[end] !== after[end]) end++
    if (end > start) ranges.push({ start, end })
  }
  return ranges
}

export type LastChange = Pick<DocumentState, 'changed' | 'lastEdit'>

const NOTHING: readonly Range[] = []
const changedInside = new WeakMap<Layout, { readonly before: Layout; readonly ranges: readonly Range[] }>()

/** The marked ranges of a document's frame, or of one of its decompressed batches. */
export function findChanged({ changed, lastEdit }: LastChange, layout: Layout): readonly Range[] {
  if (!layout.origin) return changed
  const before = lastEdit?.opened.find((row) => row.layout?.path(0) === layout.path(0))?.layout
  if (!before) return NOTHING
  if (changedInside.get(layout)?.before !== before)
    changedInside.set(layout, { before, ranges: changedRanges(before, layout) })
  return changedInside.get(layout)!.ranges
}

/** What an undo or redo changed. If that is more than half of the bytes, it shows another frame rather than an edit. */
export function restoredRanges(before: DocumentState, after: DocumentSource & { readonly layout: Layout }): Range[] {
  if (after.bytes === before.bytes || !sameSpec(after.spec, before.spec)) return []
  const changed = changedRanges(before.layout, after.layout)
  return changed.reduce((sum, { start, end }) => sum + end - start, 0) > after.bytes.length / 2 ? [] : changed
}

/** The value that an edit replaces, where it replaces one. */
export function previousValue(before: WithLayouts, edit: Edit): DocumentState['was'] {
  if (edit.op !== 'set' && edit.op !== 'null') return null
  const layout = listLayouts(before).find((one) => one.row(edit.path) >= 0)
  const row = layout?.row(edit.path) ?? -1
  const text = layout ? (formatNotation(layout, row) ?? formatValue(layout, row).text) : ''
  return text === '' ? null : { path: edit.path, text }
}
