/** The box of a cell in a picture of an offset strip. Borders and hatching tell the kinds apart without colour. */
import type { StripCell } from '../../analysis/state/strip-cells.ts'
import type { Colours } from './colours.ts'
import type { PictureBox } from './shapes.ts'
import { regionOfCell } from './strip-parts.ts'

/** A follower lacks a `missing` cell, and only a former leader has a `diverged` one. */
export type CellLook = StripCell['kind'] | 'missing' | 'diverged'

type Box = Omit<PictureBox, 'fill' | 'path'>

const UNDERLINE = 2
const [HATCH_PITCH, HATCH_WIDTH] = [9, 3]

/** A border of dashes with this length; a solid one without it. */
function outline({ x, y, width, height }: Box, thickness: number, dash = Math.max(width, height)): string {
  const along = (length: number, draw: (from: number, size: number) => string): string =>
    Array.from({ length: Math.ceil(length / (dash + 3)) }, (_, i) => i * (dash + 3))
      .map((from) => draw(from, Math.min(dash, length - from)))
      .join('')
  const bar = (left: number, top: number, w: number, h: number): string => `M${left} ${top}h${w}v${h}h${-w}z`
  return (
    along(width, (at, size) => bar(x + at, y, size, thickness) + bar(x + at, y + height - thickness, size, thickness)) +
    along(height, (at, size) => bar(x, y + at, thickness, size) + bar(x + width - thickness, y + at, thickness, size))
  )
}

/** Diagonal stripes. Shapes cannot be clipped, so each stripe ends at the box's edges. */
function hatch({ x, y, width, height }: Box): string {
  const upperEnd = (sum: number): string => `${x + Math.min(sum, width)} ${y + Math.max(0, sum - width)}`
  const lowerEnd = (sum: number): string => `${x + Math.max(0, sum - height)} ${y + Math.min(sum, height)}`
  let path = ''
  for (let from = 2; from + HATCH_WIDTH <= width + height; from += HATCH_PITCH)
    path += `M${upperEnd(from)}L${upperEnd(from + HATCH_WIDTH)}L${lowerEnd(from + HATCH_WIDTH)}L${lowerEnd(from)}z`
  return path
}

export function drawCellBox(colours: Colours, look: CellLook, box: Box): PictureBox[] {
  const { record, frame } = colours.regions
  const underline = (fill: string): PictureBox => ({
    ...box,
    y: box.y + box.height - UNDERLINE,
    height: UNDERLINE,
    fill,
  })
  const border = (fill: string, thickness: number, dash?: number): PictureBox => ({
    ...box,
    fill,
    path: outline(box, thickness, dash),
  })
  switch (look) {
    case 'open':
      return [border(record.line, 2, 6)]
    case 'undecided':
      return [border(record.line, 2, 2)]
    case 'unseen':
    case 'missing':
      return [border(colours.rule, 1, 3)]
    case 'fold':
      return [border(colours.rule, 1)]
    case 'aborted':
      return [{ ...box, fill: record.tint, path: hatch(box) }, underline(record.line)]
    case 'removed':
      return [{ ...box, fill: frame.tint }]
    case 'diverged':
      return [{ ...box, fill: colours.unread.tint }, border(colours.unread.line, 2)]
    default: {
      const { tint, line } = colours.regions[regionOfCell(look)]
      return [{ ...box, fill: tint }, underline(line)]
    }
  }
}
