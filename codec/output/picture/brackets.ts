/** Where headers, structs, batches and records begin and end among the fields of a picture. */
import type { Layout } from '../../layout/layout.ts'
import type { Region } from '../../layout/shape.ts'
import { structureName } from '../row/labels.ts'
import type { PictureBox } from './shapes.ts'
import type { ShownPart } from './shown-parts.ts'

export const BRACKET = { pitch: 9, arm: 6, stroke: 1.5, labelHeight: 16 }

/** One bracket for each fill, at the left or right edge of a box. */
export function drawBrackets(
  edge: 'left' | 'right',
  fills: readonly string[],
  box: Omit<PictureBox, 'fill'>,
): PictureBox[] {
  const { pitch, arm, stroke } = BRACKET
  const { y, height } = box
  return fills.flatMap((fill, i) => {
    const x = edge === 'left' ? box.x + i * pitch : box.x + box.width - arm - (fills.length - 1 - i) * pitch
    const arms = [y, y + height - stroke].map((top) => ({ x, y: top, width: arm, height: stroke, fill }))
    return [{ x: edge === 'left' ? x : x + arm - stroke, y, width: stroke, height, fill }, ...arms]
  })
}

/** Adds a pair of brackets for each structure that is shown whole. Arrays get none: their elements have them. */
export function addBrackets(layout: Layout, parts: readonly ShownPart[]): ShownPart[] {
  const isStructure = (row: number): boolean =>
    row > 0 &&
    layout.path(row) !== '' &&
    !layout.isLeaf(row) &&
    ['struct', 'none'].includes(layout.shape(row).code) &&
    layout.start(row) >= parts[0]!.start &&
    layout.end(row) <= parts.at(-1)!.end
  const regionOf = (row: number): Region => layout.shape(row).region
  return parts.map((part) => {
    const around = layout.lineage(part.row).filter((row) => isStructure(row) && layout.end(row) >= part.end)
    const opened = around.filter((row) => layout.start(row) === part.start)
    const closed = around.filter((row) => layout.end(row) === part.end).reverse()
    return {
      ...part,
      // A record's length is named after the record, which the bracket now names.
      ...(opened.includes(layout.parent(part.row)) && layout.shape(part.row).name === 'length' && { name: 'length' }),
      brackets: {
        label: opened.map((row) => structureName(layout, row)).join(' › '),
        opens: opened.map(regionOf),
        closes: closed.map(regionOf),
      },
    }
  })
}
