/** The diagram that protocols are described with: four bytes in a row, under the numbers of their 32 bits. */
import type { Range } from '../../bytes/range.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { drawBrackets } from './brackets.ts'
import { type Colours, coloursOf } from './colours.ts'
import {
  type Area,
  BLANK_BYTE,
  BLANKS,
  fittingText,
  type PictureBox,
  type PictureShape,
  textWidth,
  WRITING_HEIGHT,
} from './shapes.ts'
import { markedName, type ShownPart } from './shown-parts.ts'

const NAME = { font: 'sans', size: 13, isBold: true } as const
const VALUE = { font: 'sans', size: 13 } as const
const BYTE = { font: 'mono', size: 14 } as const
const LABEL = { font: 'sans', size: 12, isBold: true } as const
const BIT = { font: 'mono', size: 10 } as const

const COLUMNS = 4
const BITS = 32
const HEAD_HEIGHT = 18
const ROW_HEIGHT = 44
const DENSE = { rowHeight: 36, padding: 4 }
const PADDING = 8
const LABEL_HEIGHT = 13
const TEXT_HEIGHT = 17
const BYTE_BLANK_WIDTH = 44
const PANEL = { minWidth: 540, gap: 20 }
/** Longer fields are drawn without their middle. */
const MAX_FIELD_BYTES = 20

/** A byte in its column, or a quarter of the row that says how many are left out. */
interface Cell {
  readonly part: ShownPart
  readonly text: string
  readonly isLength: boolean
  readonly isLeftOut?: boolean
  readonly isFirst?: boolean
  readonly isLast?: boolean
}

/** Cells of one field in one row. */
interface Piece extends Range {
  readonly part: ShownPart
}

/** Draws the parts from the top of the area on; returns where they end. */
export function drawDiagram(parts: readonly ShownPart[], colours: Colours, area: Area, shapes: PictureShape[]): number {
  const cells: Cell[] = []
  for (const part of parts) cells.push(...cellsOf(part, cells.length % COLUMNS, area))
  const count = area.hasPanels ? Math.max(1, Math.floor((area.width + PANEL.gap) / (PANEL.minWidth + PANEL.gap))) : 1
  const width = (area.width + PANEL.gap) / count - PANEL.gap
  const size = Math.ceil(cells.length / COLUMNS / count) * COLUMNS
  let bottom = area.top
  for (let i = 0; i * size < cells.length; i++) {
    const panel = { ...area, width, left: area.left + i * (width + PANEL.gap) }
    bottom = Math.max(bottom, drawPanel(cells.slice(i * size, (i + 1) * size), colours, panel, shapes))
  }
  return bottom
}

type CellBox = Omit<PictureBox, 'fill'>

/** A row in which a structure begins has an extra line for its name. */
function placeCells(cells: readonly Cell[], area: Area, heightOf: (row: number) => number): CellBox[] {
  const width = area.width / COLUMNS
  const boxes: CellBox[] = []
  for (let y = area.top + HEAD_HEIGHT; boxes.length < cells.length; y += boxes.at(-1)!.height) {
    const row = cells.slice(boxes.length, boxes.length + COLUMNS)
    const hasLabel = row.some(({ isFirst, part }) => isFirst && part.brackets?.label)
    const height = heightOf(boxes.length / COLUMNS) + (hasLabel ? LABEL_HEIGHT : 0)
    boxes.push(...row.map((_, i) => ({ x: area.left + i * width, y, width, height })))
  }
  return boxes
}

function drawPanel(cells: readonly Cell[], colours: Colours, area: Area, shapes: PictureShape[]): number {
  const sheet = measureSheetRow(area)
  const { rowHeight, padding } = sheet ?? (area.isDense ? DENSE : { rowHeight: ROW_HEIGHT, padding: PADDING })
  const pieces = widestPieces(cells)
  const namedRows = new Set(pieces.map(({ start }) => Math.floor(start / COLUMNS)))
  const boxes = placeCells(cells, area, (row) => rowHeight - (sheet && !namedRows.has(row) ? sheet.valueLine : 0))
  const hasRoom = textWidth('31 ', BIT) <= area.width / BITS
  for (let bit = 0; bit < BITS; bit += hasRoom ? 1 : BITS / COLUMNS) {
    const x = area.left + ((bit + 0.5) * area.width) / BITS
    shapes.push({ text: String(bit), ...BIT, x, y: area.top + 11, fill: colours.dim, isCentred: true })
  }
  for (const [at, { part, isLength }] of cells.entries()) {
    const { prefix, tint } = coloursOf(colours, part)
    const box = boxes[at]!
    const band = sheet && { y: box.y + box.height - sheet.tintHeight, height: sheet.tintHeight }
    shapes.push({ ...box, ...band, fill: isLength ? prefix : tint })
  }
  for (const [at, { part, text, isLeftOut }] of cells.entries()) {
    const { x, y, width, height } = boxes[at]!
    const middle = { x: x + (isLeftOut === true ? width : width / 2), y: y + height - padding, isCentred: true }
    const line = { x: middle.x - BYTE_BLANK_WIDTH / 2, y: middle.y, width: BYTE_BLANK_WIDTH, height: 1 }
    if (text.trim() !== '') shapes.push({ text, ...BYTE, ...middle, fill: colours.ink })
    else if (text === BLANK_BYTE && part.asks?.includes('bytes')) shapes.push({ ...line, fill: colours.ink })
  }
  for (const { part, start, end } of pieces) {
    const { x, y, width, height } = boxes[start]!
    const room = (end - start) * width - 2 * padding
    if (sheet) {
      shapes.push(...drawSheetLines(part, { x: x + padding, y: y + height - rowHeight, width: room }, sheet, colours))
      continue
    }
    const origin = { x: x + padding, y: y + height - padding - 19 }
    const name = fittingText(markedName(part), room, NAME)
    const value = fittingValue(part.value, room - textWidth(`${name} `, NAME))
    const more = { text: value, fill: colours.dim }
    shapes.push({ text: name, ...NAME, ...origin, fill: coloursOf(colours, part).text, ...(value !== '' && { more }) })
  }
  shapes.push(...cells.flatMap((cell, at) => drawNesting(cell, boxes[at]!, padding, colours.ink)))
  drawEdges(cells, boxes, colours.ink, shapes)
  return boxes.at(-1)!.y + boxes.at(-1)!.height
}

type SheetRow = NonNullable<ReturnType<typeof measureSheetRow>>

/** On a worksheet, name, value and bytes each have a line. Undefined for other pictures. */
function measureSheetRow({ blank = [] }: Area) {
  if (blank.length === 0) return undefined
  const [name = 0, value = 0, bytes = 0] = BLANKS.map((kind) => (blank.includes(kind) ? WRITING_HEIGHT : TEXT_HEIGHT))
  return {
    nameLine: name,
    valueLine: name + value,
    rowHeight: name + value + bytes + PADDING + 4,
    padding: PADDING,
    // Where one writes, the paper stays white.
    tintHeight: blank.includes('bytes') ? PADDING / 2 : bytes + PADDING,
  }
}

/** The name and the value of a field, or their blanks. */
function drawSheetLines(
  part: ShownPart,
  { x, y, width }: Omit<CellBox, 'height'>,
  { nameLine, valueLine }: SheetRow,
  colours: Colours,
): PictureShape[] {
  const name = fittingText(markedName(part), width, NAME)
  const value = fittingValue(part.value, width)
  const line = { x, width, height: 1, fill: colours.dim }
  return [
    name !== '' && { text: name, ...NAME, x, y: y + nameLine - 2, fill: coloursOf(colours, part).text },
    value !== '' && { text: value, ...VALUE, x, y: y + valueLine - 2, fill: colours.ink },
    part.asks?.includes('names') === true && { ...line, y: y + nameLine },
    part.asks?.includes('values') === true && { ...line, y: y + valueLine },
  ].filter((shape) => shape !== false)
}

/** Structures begin and end within rows, so their brackets stand beside their first and last byte. */
function drawNesting({ part, isFirst, isLast }: Cell, box: CellBox, padding: number, fill: string): PictureShape[] {
  if (!part.brackets) return []
  const { label, opens, closes } = part.brackets
  const line = { x: box.x + padding, y: box.y + box.height - padding - 13, width: box.width - 2 * padding, height: 15 }
  const text = isFirst ? fittingText(label, line.width, LABEL) : ''
  return [
    ...(text === '' ? [] : [{ text, ...LABEL, x: line.x, y: box.y + LABEL_HEIGHT, fill }]),
    ...drawBrackets('left', isFirst ? opens.map(() => fill) : [], line),
    ...drawBrackets('right', isLast ? closes.map(() => fill) : [], line),
  ]
}

/** The value, or a number without its meaning, or the beginning of a text. The beginning of a number would be another number. */
function fittingValue(value: string, width: number): string {
  if (/^["[{]/.test(value)) return fittingText(value, width, VALUE)
  return (
    [value, value.replace(/, .*/, ''), value.replace(/ \w+ \(stored as /, ' (')].find(
      (text) => textWidth(text, VALUE) <= width,
    ) ?? ''
  )
}

/**
 * The cells of a field that begins in this column. What is left out has a row of its own and is a number of whole rows, so
 * that the next field begins in its true column.
 */
function cellsOf(part: ShownPart, column: number, { blank }: Area): Cell[] {
  const { start, content, end, pairs } = part
  const cellsFor = (from: number, to: number): Cell[] =>
    pairs(from, to).map((text, i) => ({
      part,
      text,
      isLength: from + i < content,
      isFirst: from + i === start,
      isLast: from + i === end - 1,
    }))
  if (end - start <= MAX_FIELD_BYTES) return cellsFor(start, end)
  const from = start + 2 * COLUMNS - column
  const to = end - COLUMNS - ((end - from) % COLUMNS)
  const text = blank?.includes('values') ? '…' : `… ${formatQuantity(to - from, 'byte')} …`
  const row = Array.from({ length: COLUMNS }, (_, i) => ({
    part,
    text: i === COLUMNS / 2 - 1 ? text : '',
    isLength: false,
    isLeftOut: true,
  }))
  return [...cellsFor(start, from), ...row, ...cellsFor(to, end)]
}

/** For each field, the first of its widest pieces: there is room for its name. */
function widestPieces(cells: readonly Cell[]): Piece[] {
  const widest = new Map<ShownPart, Piece>()
  for (let start = 0; start < cells.length;) {
    const { part } = cells[start]!
    const rowEnd = Math.min(cells.length, start - (start % COLUMNS) + COLUMNS)
    let end = start + 1
    while (end < rowEnd && cells[end]!.part === part) end++
    const known = widest.get(part)
    if (!known || end - start > known.end - known.start) widest.set(part, { part, start, end })
    start = end
  }
  return [...widest.values()]
}

/** Draws a line wherever two fields meet, and around all. */
function drawEdges(cells: readonly Cell[], boxes: readonly CellBox[], fill: string, shapes: PictureShape[]): void {
  const isSame = (a: number, b: number): boolean => cells[a] !== undefined && cells[a].part === cells[b]?.part
  for (const [at, { x, y, width, height }] of boxes.entries()) {
    if (at % COLUMNS === 0 || !isSame(at, at - 1)) shapes.push({ x, y, width: 1, height, fill })
    if (at % COLUMNS === COLUMNS - 1 || at === cells.length - 1)
      shapes.push({ x: x + width, y, width: 1, height: height + 1, fill })
    if (!isSame(at, at - COLUMNS)) shapes.push({ x, y, width: width + 1, height: 1, fill })
    if (cells[at + COLUMNS] === undefined) shapes.push({ x, y: y + height, width: width + 1, height: 1, fill })
  }
}
