import type { Layout } from './layout.ts'

/** Returns `path` if the layout has such a row, and otherwise the path of the row at `offset`. */
export function findPath(layout: Layout, path: string, offset: number): string {
  const named = path === '' ? -1 : layout.row(path)
  return layout.path(Math.max(0, named >= 0 ? named : layout.at(Math.min(offset, layout.bytes.length - 1))))
}
