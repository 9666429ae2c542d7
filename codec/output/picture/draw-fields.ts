/** The figure: each field is a column of its name, its bytes and its value. The columns wrap like words. */
import { BRACKET, drawBrackets } from './brackets.ts'
import { type Colours, coloursOf, type RegionColours } from './colours.ts'
import {
  type Area,
  BLANK_BYTE,
  fittingText,
  MONO,
  type PictureShape,
  type Text,
  textWidth,
  WRITING_HEIGHT,
} from './shapes.ts'
import { markedName, type ShownPart } from './shown-parts.ts'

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
const MAX_BYTE_LINES = 4
/** With the ellipsis. */
const FOLDED_BYTES = 4
const DENSE = { maxBytes: 8, gap: 4 }
/** The least width of a blank, whatever its answer is. A line has three names, or four values. */
const BLANK_WIDTH = { names: 216, values: 164, bytes: 0 }
/** Between the blank for a name and the bytes below it. */
const BLANK_GAP = 5

/** Draws the parts from the top of the area on; returns where they end. */
export function drawFields(parts: readonly ShownPart[], colours: Colours, area: Area, shapes: PictureShape[]): number {
  const { left, top, width, isDense = false } = area
  const lines: (Column & { readonly x: number })[][] = []
  let [x, labelEnd] = [left, left]
  for (const [i, part] of parts.entries()) {
    const column = measureColumn(part, area)
    const labelWidth = textWidth(column.label, NAME)
    if (labelWidth > 0) x = Math.max(x, labelEnd)
    // Each element of a list begins a line, and so does what follows the last one.
    const isNext = i === 0 || (!isDense && part.element !== parts[i - 1]!.element)
    if (isNext || x + Math.max(column.width, labelWidth) > left + width) {
      lines.push([])
      x = labelEnd = left
    }
    lines.at(-1)!.push({ ...column, x })
    if (labelWidth > 0) labelEnd = x + labelWidth + GAP.x
    x += column.width + GAP.x
  }
  return lines.reduce((bottom, line, i) => {
    const gap = i === 0 ? 0 : isDense ? DENSE.gap : GAP.y
    const y = bottom + gap + (line.some(({ label }) => label !== '') ? BRACKET.labelHeight : 0)
    return Math.max(...line.map((column) => drawColumn(column, column.x, y, colours, shapes)))
  }, top)
}

/** `1 element (N+1)`, or a zigzag delta without what it adds up to. */
const shorten = (value: string): string =>
  /^-?\d/.test(value) ? value.replace('stored as ', '').replace(/\), .*/, ')') : value

type Column = ReturnType<typeof measureColumn>

function measureColumn(part: ShownPart, { width, isDense = false, blank = [] }: Area) {
  const { label = '', opens = [], closes = [] } = part.brackets ?? {}
  const bracketsWidth = (opens.length + closes.length) * BRACKET.pitch
  const room = Math.max(width - bracketsWidth, 2 * PITCH)
  const bytesInLine = Math.floor((room - 2 * PADDING) / PITCH)
  const isShort = isDense && part.isHighlighted !== true
  const maxBytes = isShort ? DENSE.maxBytes : bytesInLine * MAX_BYTE_LINES
  const bytes = byteLines(part, bytesInLine, part.isFolded ? FOLDED_BYTES : maxBytes)
  const name = fittingText(markedName(part), room, NAME)
  const value = fittingText(isShort ? shorten(part.value) : part.value, room, VALUE)
  const own = Math.max(
    bytes[0]!.pairs.length * PITCH + 2 * PADDING,
    textWidth(name, NAME),
    textWidth(value, VALUE),
    ...(part.asks ?? []).map((kind) => Math.min(BLANK_WIDTH[kind], room)),
  )
  return {
    part,
    bytes,
    name,
    value,
    opens,
    closes,
    label: fittingText(label, width, NAME),
    width: own + bracketsWidth,
    ownWidth: own,
    nameHeight: blank.includes('names') ? WRITING_HEIGHT + BLANK_GAP : NAME_HEIGHT,
    valueHeight: blank.includes('values') ? WRITING_HEIGHT : VALUE_HEIGHT,
  }
}

/** Returns where the column ends. */
function drawColumn(column: Column, left: number, y: number, colours: Colours, shapes: PictureShape[]): number {
  const { part, bytes, name, value, label, opens, closes, width, nameHeight, valueHeight } = column
  const { asks = [] } = part
  const inks = coloursOf(colours, part)
  const x = left + opens.length * BRACKET.pitch
  const text = (
    content: string,
    style: Pick<Text, 'font' | 'size'>,
    baseline: number,
    fill: string,
    from = x,
  ): void => {
    if (content !== '') shapes.push({ text: content, ...style, x: from, y: baseline, fill })
  }
  text(label, NAME, y - 4, colours.ink, left)
  text(name, NAME, y + 13 + (nameHeight - NAME_HEIGHT), inks.text)
  const origin = { x, y: y + nameHeight }
  const ink = part.isHighlighted === false ? colours.dim : colours.ink
  const bottom = asks.includes('bytes')
    ? drawByteBoxes(bytes, origin, colours.dim, shapes)
    : drawBytes(bytes, origin, inks, ink, shapes)
  const boxWidth = bytes.at(-1)!.pairs.length * PITCH + 2 * PADDING
  shapes.push({ x, y: bottom, width: boxWidth, height: UNDERLINE, fill: part.isHighlighted ? colours.ink : inks.line })
  text(value, VALUE, bottom + UNDERLINE + 15, colours.dim)
  const end = bottom + UNDERLINE + valueHeight
  const line = { x, width: column.ownWidth, height: 1, fill: colours.dim }
  if (asks.includes('names')) shapes.push({ ...line, y: origin.y - BLANK_GAP })
  if (asks.includes('values')) shapes.push({ ...line, y: end - 1 })
  const box = { x: left, y, width, height: end - y }
  const fillsOf = (regions: typeof opens): string[] => regions.map((region) => colours.regions[region].line)
  shapes.push(...drawBrackets('left', fillsOf(opens), box), ...drawBrackets('right', fillsOf(closes), box))
  return end
}

interface ByteLine {
  readonly pairs: readonly string[]
  /** How many of the bytes belong to the length of the field. */
  readonly lengths: number
}

/** The bytes of a part in lines. */
function byteLines({ start, content, end, pairs }: ShownPart, bytesInLine: number, maxBytes: number): ByteLine[] {
  const maxEnd = start + maxBytes
  const shown = pairs(start, Math.min(end, maxEnd))
  const all = end > maxEnd ? [...shown.slice(0, -1), ' …'] : shown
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
  shapes: PictureShape[],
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

/** Draws an empty box for each byte that is left blank; returns where they end. */
function drawByteBoxes(
  lines: readonly ByteLine[],
  origin: { readonly x: number; readonly y: number },
  fill: string,
  shapes: PictureShape[],
): number {
  for (const [line, { pairs }] of lines.entries()) {
    const y = origin.y + line * LINE_HEIGHT
    const width = pairs.length * PITCH + 2 * PADDING
    for (const top of [y, y + LINE_HEIGHT]) shapes.push({ x: origin.x, y: top, width, height: 1, fill })
    for (const x of [origin.x, origin.x + width - 1]) shapes.push({ x, y, width: 1, height: LINE_HEIGHT, fill })
    for (const [i, text] of pairs.entries()) {
      const x = origin.x + PADDING + i * PITCH
      if (i > 0) shapes.push({ x, y, width: 1, height: LINE_HEIGHT, fill })
      if (text !== BLANK_BYTE) shapes.push({ text, ...BYTE, x: x + PITCH / 2, y: y + 20.5, isCentred: true, fill })
    }
  }
  return origin.y + lines.length * LINE_HEIGHT
}
