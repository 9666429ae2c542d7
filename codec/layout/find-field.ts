/** Finds a field in a layout by its name and value. */
import type { Layout } from './layout.ts'

/** The first row whose name matches and whose value passes the test, or -1. */
export function findField(
  layout: Layout,
  name: RegExp,
  test: (value: unknown, row: number) => boolean = () => true,
): number {
  for (let row = 0; row < layout.rowCount; row++)
    if (name.test(layout.shape(row).name) && test(layout.value(row), row)) return row
  return -1
}

export const pathOf = (layout: Layout, row: number): string | undefined => (row < 0 ? undefined : layout.path(row))
