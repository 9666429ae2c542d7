/**
 * The paths of all rows in one walk. `Layout.path` is slower for many rows, because it counts the siblings before each.
 */
import { isSkippedInPaths, numberedAs, segmentOf } from './path.ts'
import type { Layout } from './layout.ts'

/** The path of each row, in row order, as `Layout.path` gives it. */
export function* allPaths({ tape }: Layout): Iterable<string> {
  // Rows that are still open: the path before the names of their children, and the number of children of each kind so
  // far.
  const open: {
    readonly end: number
    readonly path: string
    readonly inTag: string | null
    counts: Map<string, number>
  }[] = []
  for (let row = 0; row < tape.length; row++) {
    while (open.length > 0 && open.at(-1)!.end <= row) open.pop()
    const around = open.at(-1)
    const shape = tape.shape(row)
    const kind = numberedAs(shape)
    const index = around?.counts.get(kind) ?? 0
    around?.counts.set(kind, index + 1)
    const before = shape.role === 'field' && typeof around?.inTag === 'string' ? around.inTag : (around?.path ?? '')
    const path = before + segmentOf(shape, () => index)
    yield path.startsWith('.') ? path.slice(1) : path
    const inTag = isSkippedInPaths(shape) ? before : null
    const end = tape.subtreeEnd(row)
    if (end > row + 1) open.push({ end, path, inTag, counts: new Map<string, number>() })
  }
}
