/** The difference between two encodings of the same values, as a small change for each field that differs. */
import { sameBytes, type Splice } from '../../bytes/byte-arrays.ts'
import type { Range } from '../../bytes/range.ts'
import type { Layout } from '../../layout/layout.ts'
import { allPaths } from '../../layout/all-paths.ts'

/** The leaves by path. A batch counts as one, because it keeps its bytes. */
function mapLeaves(layout: Layout): Map<string, Range> {
  const leaves = new Map<string, Range>()
  let [row, next] = [0, 0]
  for (const path of allPaths(layout)) {
    if (row >= next && (layout.isLeaf(row) || layout.shape(row).role === 'batch')) {
      leaves.set(path, { start: layout.start(row), end: layout.end(row) })
      next = layout.subtreeEnd(row)
    }
    row++
  }
  return leaves
}

/** The changes that turn the bytes of `before` into those of `after`, in order. */
export function listChangedFields(before: Layout, after: Layout): Splice[] {
  const changes: Splice[] = []
  let [from, to] = [0, 0]
  const changeUpTo = (oldEnd: number, newEnd: number): void => {
    const [old, bytes] = [before.bytes.subarray(from, oldEnd), after.bytes.subarray(to, newEnd)]
    if (!sameBytes(old, bytes)) changes.push({ start: from, end: oldEnd, bytes })
    ;[from, to] = [oldEnd, newEnd]
  }
  const oldLeaves = mapLeaves(before)
  for (const [path, leaf] of mapLeaves(after)) {
    const old = oldLeaves.get(path)
    if (!old || old.start < from) continue
    changeUpTo(old.start, leaf.start)
    // Between a classic and a flexible version, only the length before a content differs.
    const contentLength = after.content(after.at(leaf.start))?.length ?? 0
    if (contentLength > 0 && contentLength < Math.min(old.end - old.start, leaf.end - leaf.start))
      changeUpTo(old.end - contentLength, leaf.end - contentLength)
    changeUpTo(old.end, leaf.end)
  }
  changeUpTo(before.bytes.length, after.bytes.length)
  return changes
}
