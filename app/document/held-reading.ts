/**
 * While a value is typed, the bytes around it keep their reading. Half a SASL message would otherwise be read as
 * another mechanism, and take the input away.
 */
import { holdReading, type Layout } from '../../codec/index.ts'
import type { OpenedRow } from './opened-rows.ts'

/** For each layout that holds an earlier reading: how its bytes are really read. */
const realLayouts = new WeakMap<Layout, Layout>()

/** `after`, with the rows that the nested value around `path` had in `before`. */
export function hold(before: Layout, path: string, after: Layout): Layout {
  const held = before.row(path) < 0 ? after : holdReading(before, path, after)
  if (held !== after) realLayouts.set(held, after)
  return held
}

function release(layout: Layout, next: string | undefined): Layout {
  const real = realLayouts.get(layout) ?? layout
  const isNeeded = next !== undefined && real !== layout && layout.row(next) >= 0 && real.row(next) < 0
  return isNeeded ? layout : real
}

interface Layouts {
  readonly layout: Layout
  readonly opened: readonly OpenedRow[]
}

/**
 * The layouts as their bytes are really read; undefined if they are already. A reading stays if only it has `next`,
 * the field that is typed in next.
 */
export function releaseAll({ layout, opened }: Layouts, next?: string): Layouts | undefined {
  const contents = opened.map((row) => row.layout && release(row.layout, next))
  const real = release(layout, next)
  if (real === layout && contents.every((content, i) => content === opened[i]!.layout)) return undefined
  return { layout: real, opened: opened.map((row, i) => ({ ...row, layout: contents[i]! })) }
}
