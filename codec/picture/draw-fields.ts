/** The figure: each field is a column of its name, its bytes and its value. The columns wrap like words. */
import { type Colours, coloursOf, type RegionColours } from './colours.ts'
import { fittingText, MONO, textWidth, type Area, type Shape, type Text } from './shapes.ts'
import type { ShownPart } from './shown-parts.ts'

const NAME = { font: 'sans', size: 13, isBold: true } as const
const BYTE = { font: 'mono', size: 16 } as const
const VALUE = { font: 'sans', size: 13 } as const

/** The width of a byte with the space around it. */
const PITCH = 3 * MONO * BYTE.size
const PADDING = 2
const LINE_HEIGHT = 30
const UNDERLINE = 3
const NAME_HEIGHT = 19
const VALUE_HEIGHT = 20
const GAP = { x: 8, y: 18 }
/** Lines of bytes that a field has; the rest is left out. */
const MOST_LINES = 4

/** Draws the parts from the top of the area on; returns where they end. */
export function drawFields(parts: readonly ShownPart[], colours: Colours, area: Area, shapes: Shape[]): number {
  const { left, top, width } = area
  const bytesInLine = Math.floor((width - 2 * PADDING) / PITCH)
  let [x, y, height] = [left, top, 0]
  for (const [i, part] of parts.entries()) {
    const bytes = byteLines(part, bytesInLine)
    const name = fittingText(part.name, width, NAME)
    const value = fittingText(part.value, width, VALUE)
    const own = Math.max(bytes[0]!.pairs.length * PITCH + 2 * PADDING, textWidth(name, NAME), textWidth(value, VALUE))
    // Each element of a list begins a line, and so does what follows the last one.
    const isNext = i > 0 && part.element !== parts[i - 1]!.element
    if (isNext || x + own > left + width) [x, y, height] = [left, y + (x > left ? height + GAP.y : 0), 0]
    const inks = coloursOf(colours, part)
    const text = (words: string, look: Pick<Text, 'font' | 'size'>, baseline: number, fill: string): void => {
      if (words !== '') shapes.push({ text: words, ...look, x, y: baseline, fill })
    }
    text(name, NAME, y + 13, inks.text)
    const bottom = drawBytes(bytes, { x, y: y + NAME_HEIGHT }, inks, colours.ink, shapes)
    const boxWidth = bytes.at(-1)!.pairs.length * PITCH + 2 * PADDING
    shapes.push({ x, y: bottom, width: boxWidth, height: UNDERLINE, fill: inks.line })
    text(value, VALUE, bottom + UNDERLINE + 15, colours.dim)
    x += own + GAP.x
    height = Math.max(height, bottom + UNDERLINE + VALUE_HEIGHT - y)
  }
  return y + height
}

interface ByteLine {
  readonly pairs: readonly string[]
  /** How many of the bytes belong to the length of the field. */
  readonly lengths: number
}

/** The bytes of a part in lines. */
function byteLines({ start, content, end, pairs }: ShownPart, bytesInLine: number): ByteLine[] {
  const most = start + bytesInLine * MOST_LINES
  const shown = pairs(start, Math.min(end, most))
  const all = end > most ? [...shown.slice(0, -1), ' …'] : shown
  return Array.from({ length: Math.ceil(all.length / bytesInLine) }, (_, line) => {
    const own = all.slice(line * bytesInLine, (line + 1) * bytesInLine)
    return { pairs: own, lengths: Math.min(Math.max(0, content - start - line * bytesInLine), own.length) }
  })
}

/** Draws lines in which each byte is below the one of the line before; returns where they end. */
function drawBytes(
  lines: readonly ByteLine[],
  { x, y }: { readonly x: number; readonly y: number },
  { tint, prefix }: RegionColours,
  ink: string,
  shapes: Shape[],
): number {
  const widthOf = (count: number): number => count * PITCH + 2 * PADDING
  for (const [line, { pairs, lengths }] of lines.entries()) {
    const top = y + line * LINE_HEIGHT
    const box = { x, y: top, height: LINE_HEIGHT }
    shapes.push({ ...box, width: widthOf(pairs.length), fill: tint })
    const prefixWidth = widthOf(lengths) - (lengths < pairs.length ? PADDING : 0)
    if (lengths > 0) shapes.push({ ...box, width: prefixWidth, fill: prefix })
    const write = (from: number, to: number): void => {
      const middle = { x: x + PADDING + ((from + to) / 2) * PITCH, y: top + 20.5, isCentred: true }
      const textLength = (to - from - 1 / 3) * PITCH
      if (from < to) shapes.push({ text: pairs.slice(from, to).join(' '), ...BYTE, ...middle, textLength, fill: ink })
    }
    write(0, lengths)
    write(lengths, pairs.length)
  }
  return y + lines.length * LINE_HEIGHT
}
