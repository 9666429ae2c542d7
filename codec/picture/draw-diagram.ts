/** The diagram that protocols are described with: four bytes in a row, under the numbers of their 32 bits. */
import type { Range } from '../bytes/range.ts'
import { plural } from '../output/format-value.ts'
import { type Colours, coloursOf } from './colours.ts'
import { fittingText, textWidth, type Area, type Shape } from './shapes.ts'
import type { ShownPart } from './shown-parts.ts'

const NAME = { font: 'sans', size: 13, isBold: true } as const
const VALUE = { font: 'sans', size: 13 } as const
const BYTE = { font: 'mono', size: 14 } as const
const BIT = { font: 'mono', size: 10 } as const

const COLUMNS = 4
const BITS = 32
const HEAD_HEIGHT = 18
const ROW_HEIGHT = 44
const PADDING = 8
/** Longer fields are drawn without their middle. */
const MOST_BYTES = 20

/** A byte in its column, or a quarter of the row that says how many are left out. */
interface Cell {
  readonly part: ShownPart
  readonly text: string
  readonly isLength: boolean
  readonly isLeftOut?: boolean
}

/** Cells of one field in one row. */
interface Piece extends Range {
  readonly part: ShownPart
}

/** Draws the parts from the top of the area on; returns where they end. */
export function drawDiagram(parts: readonly ShownPart[], colours: Colours, area: Area, shapes: Shape[]): number {
  const cells: Cell[] = []
  for (const part of parts) cells.push(...cellsOf(part, cells.length % COLUMNS))
  const column = area.width / COLUMNS
  const top = area.top + HEAD_HEIGHT
  const xOf = (cell: number): number => area.left + (cell % COLUMNS) * column
  const yOf = (cell: number): number => top + Math.floor(cell / COLUMNS) * ROW_HEIGHT
  const hasRoom = textWidth('31 ', BIT) <= area.width / BITS
  for (let bit = 0; bit < BITS; bit += hasRoom ? 1 : BITS / COLUMNS) {
    const x = area.left + ((bit + 0.5) * area.width) / BITS
    shapes.push({ text: String(bit), ...BIT, x, y: area.top + 11, fill: colours.dim, isCentred: true })
  }
  for (const [at, { part, isLength }] of cells.entries()) {
    const { prefix, tint } = coloursOf(colours, part)
    shapes.push({ x: xOf(at), y: yOf(at), width: column, height: ROW_HEIGHT, fill: isLength ? prefix : tint })
  }
  for (const [at, { text, isLeftOut }] of cells.entries()) {
    const middle = { x: xOf(at) + (isLeftOut === true ? column : column / 2), y: yOf(at) + 36, isCentred: true }
    if (text !== '') shapes.push({ text, ...BYTE, ...middle, fill: colours.ink })
  }
  for (const { part, start, end } of widestPieces(cells)) {
    const room = (end - start) * column - 2 * PADDING
    const place = { x: xOf(start) + PADDING, y: yOf(start) + 17 }
    const name = fittingText(part.name, room, NAME)
    const value = fittingValue(part.value, room - textWidth(`${name} `, NAME))
    const more = { text: value, fill: colours.dim }
    shapes.push({ text: name, ...NAME, ...place, fill: coloursOf(colours, part).text, ...(value !== '' && { more }) })
  }
  drawEdges(cells, { column, xOf, yOf, fill: colours.ink }, shapes)
  return yOf(cells.length - 1) + ROW_HEIGHT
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
function cellsOf(part: ShownPart, column: number): Cell[] {
  const { start, content, end, pairs } = part
  const cellsFor = (from: number, to: number): Cell[] =>
    pairs(from, to).map((text, i) => ({ part, text, isLength: from + i < content }))
  if (end - start <= MOST_BYTES) return cellsFor(start, end)
  const from = start + 2 * COLUMNS - column
  const to = end - COLUMNS - ((end - from) % COLUMNS)
  const text = `… ${plural(to - from, 'byte')} …`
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

interface Lines {
  readonly column: number
  readonly xOf: (cell: number) => number
  readonly yOf: (cell: number) => number
  readonly fill: string
}

/** Draws a line wherever two fields meet, and around all. */
function drawEdges(cells: readonly Cell[], { column, xOf, yOf, fill }: Lines, shapes: Shape[]): void {
  const isSame = (a: number, b: number): boolean => cells[a] !== undefined && cells[a].part === cells[b]?.part
  for (const at of cells.keys()) {
    const [x, y] = [xOf(at), yOf(at)]
    if (at % COLUMNS === 0 || !isSame(at, at - 1)) shapes.push({ x, y, width: 1, height: ROW_HEIGHT, fill })
    if (at % COLUMNS === COLUMNS - 1 || at === cells.length - 1)
      shapes.push({ x: x + column, y, width: 1, height: ROW_HEIGHT + 1, fill })
    if (!isSame(at, at - COLUMNS)) shapes.push({ x, y, width: column + 1, height: 1, fill })
    if (cells[at + COLUMNS] === undefined) shapes.push({ x, y: y + ROW_HEIGHT, width: column + 1, height: 1, fill })
  }
}
