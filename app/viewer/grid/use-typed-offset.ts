/** Where a string or byte array was last changed, so that a view of a long one can show that place. */
import { useState } from 'react'
import type { Layout } from '../../../codec/index.ts'

/** The offset of the first byte of the value that differs, or of its last byte if it was only shortened. */
function findDifference(before: Layout, after: Layout, path: string): number | undefined {
  const [oldRow, row] = [before.row(path), after.row(path)]
  const old = oldRow < 0 ? undefined : before.content(oldRow)
  const now = row < 0 ? undefined : after.content(row)
  if (!old || !now?.length) return undefined
  let index = 0
  while (index < now.length && now[index] === old[index]) index++
  if (index === now.length && index === old.length) return undefined
  return after.end(row) - now.length + Math.min(index, now.length - 1)
}

/** An offset in `layout`. Undefined unless the value at `path` changed with the last change of the layout. */
export function useTypedOffset(layout: Layout, path: string | undefined): number | undefined {
  const [seen, setSeen] = useState({ layout, path, offset: undefined as number | undefined })
  if (seen.layout === layout && seen.path === path) return seen.offset
  const offset = path !== undefined && path === seen.path ? findDifference(seen.layout, layout, path) : undefined
  setSeen({ layout, path, offset })
  return offset
}
