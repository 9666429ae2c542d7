/**
 * Decides whether a row is whole: the input has all its bytes, and the decoder has read all its fields. Only the value
 * of such a row may be built, because a struct without some fields would get their defaults.
 */
import type { Layout } from './layout.ts'
import { findPartialContent } from './partial-content.ts'
import { readValue } from './read-value.ts'
import type { Role } from './shape.ts'
import type { Tape } from './tape.ts'

/** These have a length of their own, so what is missing inside one does not concern the rows around it. */
const SIZED_ROLES: ReadonlySet<Role> = new Set(['batch', 'message', 'record'])

/** The rows in which decoding stopped, or has stepped over bytes that the input omits. */
export function findUnfinishedRows(layout: Layout): ReadonlySet<number> {
  const { tape, origin } = layout
  const rows = new Set<number>()
  if (origin && !origin.layout.isWhole(origin.row)) rows.add(0)
  for (const { row, child, code, severity } of tape.problems) {
    if (severity === 'incomplete') rows.add(0)
    if (!child && code !== 'left-out') continue
    for (const at of layout.lineage(row).reverse()) {
      const { role, carries } = tape.shape(at)
      // The bytes of a field can be whole although the nested format in them is not.
      if (at > 0 && carries !== undefined) break
      rows.add(at)
      if (SIZED_ROLES.has(role)) break
    }
  }
  return rows
}

/** Whether a row has fewer bytes than its own length declares. A whole Fetch response can end with such a batch. */
export function lacksEnd(tape: Tape, row: number): boolean {
  const { role } = tape.shape(row)
  const end = tape.subtreeEnd(row)
  if (role === 'recordHeader') return !hasChild(tape, row, 'value')
  if (!SIZED_ROLES.has(role)) return findPartialContent(tape, row) !== undefined
  const length = row + (role === 'record' ? 1 : 2)
  const hasLength = length < end && tape.shape(length).role === 'measure'
  return !hasLength || Number(readValue(tape, length)) > tape.end(row) - tape.end(length)
}

function hasChild(tape: Tape, row: number, name: string): boolean {
  for (let child = row + 1; child < tape.subtreeEnd(row); child = tape.subtreeEnd(child))
    if (tape.shape(child).name === name) return true
  return false
}
