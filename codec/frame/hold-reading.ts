/**
 * Keeps the reading of nested bytes while a value in them is typed. Formats are recognised from the bytes, and half-typed
 * bytes can look like another format, or like none: the row with the input would vanish.
 */
import { sameRanges } from '../bytes/byte-arrays.ts'
import { readMsgpackHead } from '../bytes/msgpack.ts'
import { varintEnd } from '../bytes/varint.ts'
import { Graft } from '../layout/graft.ts'
import { Layout } from '../layout/layout.ts'
import { BYTES_CODES, type NodeShape } from '../layout/shape.ts'
import type { Tape } from '../layout/tape.ts'
import { RECORD_VALUE } from '../nested/values/value-rows.ts'

/**
 * `after` is `before` with another value at `path`. Returns it unchanged if it still has that row. Otherwise the nested
 * value around the row gets the rows that it had in `before`, over the new bytes.
 */
export function holdReading(before: Layout, path: string, after: Layout): Layout {
  const row = before.row(path)
  if (row < 0) return after
  const carries = (at: number): boolean =>
    at === 0 ? before.subject.kind === 'value' : before.shape(at).carries !== undefined
  const outer = before.lineage(row).find((at) => at !== row && carries(at))
  if (outer === undefined) return keepClosed(before.shape(row), path, after)
  const isOneValue = before.isLeaf(row) && before.shape(row).encodesParent !== true
  if (!isOneValue || readsTheSame(before, row, after, after.row(path))) return after
  const holder = outer === 0 ? 0 : after.row(before.path(outer))
  const ends = holder < 0 ? undefined : findLeafEnds(before, outer, row, after, holder)
  if (!ends) return after
  const becomesSecret = hasSecret(after, holder) && !hasSecret(before, outer)
  return replaceRows(after, holder, (tape) => {
    let at = after.start(holder)
    const copy = (old: number): void => {
      const shape = before.shape(old)
      const added = tape.open(0, at)
      tape.reshape(added, becomesSecret && old === row ? { ...shape, secret: true } : shape)
      for (let child = old + 1; child < before.subtreeEnd(old); child = before.subtreeEnd(child)) copy(child)
      at = ends.get(old) ?? at
      tape.close(added, at)
    }
    copy(outer)
  })
}

/** A bytes field that is typed as a whole stays one row. A key or value has its editor also while it is opened. */
function keepClosed(shape: NodeShape, path: string, after: Layout): Layout {
  const row = BYTES_CODES.has(shape.code) ? after.row(path) : -1
  if (row < 0 || after.isLeaf(row) || after.shape(row).format === RECORD_VALUE) return after
  const {
    carries: _carries,
    isGuessedSchema: _isGuessed,
    format: _format,
    struct: _struct,
    ...closed
  } = after.shape(row)
  return replaceRows(after, row, (tape) => {
    const leaf = tape.leaf(0, after.start(row), after.end(row))
    tape.reshape(leaf, hasSecret(after, row) ? { ...closed, secret: true } : closed)
  })
}

/** Whether the row is still one value of the same kind, with the same number of bytes after it. */
function readsTheSame(before: Layout, row: number, after: Layout, now: number): boolean {
  if (now < 0 || !after.isLeaf(now)) return false
  const [old, shape] = [before.shape(row), after.shape(now)]
  const hasSameEnd = before.bytes.length - before.end(row) === after.bytes.length - after.end(now)
  return hasSameEnd && old.code === shape.code && old.role === shape.role
}

function hasSecret(layout: Layout, row: number): boolean {
  for (let at = row; at < layout.subtreeEnd(row); at++) if (layout.shape(at).secret === true) return true
  return false
}

/**
 * Where each leaf below `outer` ends in the new bytes. Only the typed row and the lengths before it can have changed;
 * undefined if anything else has.
 */
function findLeafEnds(
  before: Layout,
  outer: number,
  typed: number,
  after: Layout,
  holder: number,
): Map<number, number> | undefined {
  const ends = new Map<number, number>()
  const end = after.end(holder)
  const shift = end - before.end(outer)
  let at = after.start(holder)
  for (let row = outer; row < before.subtreeEnd(outer); row++) {
    if (!before.isLeaf(row)) continue
    const old = { start: before.start(row), end: before.end(row) }
    const isLength = row < typed && LENGTH_ROLES.has(before.shape(row).role)
    let next = old.end + shift
    if (row < typed)
      next = (isLength ? lengthEnd(before.shape(row), after.bytes, at, end) : undefined) ?? at + old.end - old.start
    if (next < at || next > end) return undefined
    if (row !== typed && !isLength && !sameRanges(before.bytes, old, after.bytes, { start: at, end: next }))
      return undefined
    ends.set(row, (at = next))
  }
  return ends
}

const LENGTH_ROLES: ReadonlySet<NodeShape['role']> = new Set(['measure', 'compactMeasure', 'prefix'])

/** Undefined for a length of fixed width. */
function lengthEnd({ code }: NodeShape, bytes: Uint8Array, start: number, end: number): number | undefined {
  if (code === 'msgpack') return readMsgpackHead(bytes, start, end)?.end ?? -1
  return code === 'varint' || code === 'uvarint' ? varintEnd(bytes, start, end, 5) : undefined
}

function replaceRows(layout: Layout, row: number, write: (tape: Tape) => void): Layout {
  const graft = new Graft(layout.tape)
  graft.replace(row, write)
  return new Layout(graft.finish(), layout.subject, layout.origin)
}
