/**
 * Draws an offset strip for a slide: the partition as it is, without the values that it had before.
 *
 *                    | high watermark 1         bounds: the leftmost is highest, so no label crosses a line
 *                    |    | log end offset 2
 *     Broker 1   [ 0 ][ 1 ]                     the leader's cells
 *     Broker 2   [   ][   ]  log end 1          a follower
 *     shipping   ----^ position 1               a consumer
 *
 * A log that is too long for one band continues in further bands below.
 */
import { visibleText } from '../../bytes/visible-text.ts'
import type { OffsetStrip } from '../../analysis/state/offset-strip.ts'
import type { Known } from '../../analysis/state/step.ts'
import type { StripCell } from '../../analysis/state/strip-cells.ts'
import { COLOURS, type Colours, darkColours, type DrawingOptions } from './colours.ts'
import { type CellLook, drawCellBox } from './draw-cell.ts'
import { fittingText, type Picture, type PictureShape, type Text, textLines, textWidth } from './shapes.ts'
import {
  copiedKind,
  DIVERGED_MEANING,
  formatCellCount,
  formatReplica,
  locateOffset,
  nameCell,
  regionOfCell,
  splitCellLabel,
  type StripParts,
  stripParts,
} from './strip-parts.ts'

const MARGIN = 24
const MIN_WIDTH = 520
const BAND_COLUMNS = 12
const [MIN_PITCH, MAX_PITCH] = [76, 170]
const MAX_NAME_WIDTH = 240
const CELL_GAP = 4
const CELL_HEIGHT = 48
const COPY_HEIGHT = 26
const LINE = 22
const TITLE = { font: 'sans', size: 18, isBold: true } as const
const NAME = { font: 'sans', size: 15, isBold: true } as const
const LABEL = { font: 'sans', size: 14 } as const
const SMALL = { font: 'sans', size: 12 } as const
const OFFSET = { font: 'mono', size: 13 } as const
const INFERRED = '*'

type Style = Pick<Text, 'font' | 'size' | 'isBold'>

/** The picture so far. It grows downwards, and to the right with its texts. */
class Sheet {
  readonly shapes: PictureShape[] = []
  readonly colours: Colours
  /** The left edge of the cells, and the distance between two. */
  readonly left: number
  readonly pitch: number
  y = MARGIN
  right = MIN_WIDTH - MARGIN
  hasInferred = false

  constructor(colours: Colours, left: number, pitch: number) {
    this.colours = colours
    this.left = left
    this.pitch = pitch
  }

  /** `column` counts from the start of the band, and can be a fraction. */
  xOf(column: number): number {
    return Math.round(this.left + column * this.pitch)
  }

  /** `high watermark 3`, with a mark if it is inferred; empty if it is unknown. */
  label<Value>(name: string, known: Known<Value>, format: (value: Value) => string = String): string {
    this.hasInferred ||= known?.isInferred === true
    return known ? `${name} ${format(known.value)}${known.isInferred ? INFERRED : ''}` : ''
  }

  write(text: string, x: number, y: number, style: Style & { isCentred?: boolean }, fill = this.colours.ink): void {
    this.shapes.push({ ...style, text, x, y, fill })
    this.right = Math.max(this.right, x + textWidth(text, style) / (style.isCentred ? 2 : 1))
  }

  writeName([name, role]: readonly [name: string, role: string], middle: number): void {
    this.write(fittingText(name, MAX_NAME_WIDTH, NAME), MARGIN, middle + (role === '' ? 5 : -1), NAME)
    if (role !== '') this.write(role, MARGIN, middle + 13, SMALL, this.colours.dim)
  }

  writeParagraph(text: string, style: Style, fill: string): void {
    for (const line of textLines(text, this.right - MARGIN, style)) {
      this.write(line, MARGIN, this.y + 16, style, fill)
      this.y += LINE
    }
  }

  drawBox(look: CellLook, column: number, height: number): void {
    const box = { x: this.xOf(column) + CELL_GAP / 2, y: this.y, width: this.pitch - CELL_GAP, height }
    this.shapes.push(...drawCellBox(this.colours, look, box))
    this.right = Math.max(this.right, this.xOf(column + 1))
  }

  drawCell(cell: StripCell, look: CellLook, column: number): void {
    this.drawBox(look, column, CELL_HEIGHT)
    const lines = linesOf(cell)
    const fill = look === 'removed' || look === 'unseen' ? this.colours.dim : this.colours.ink
    for (const [i, line] of lines.entries()) {
      const y = this.y + CELL_HEIGHT / 2 + 4 + (i - (lines.length - 1) / 2) * 17
      const text = fittingText(line, this.pitch - 3 * CELL_GAP, LABEL)
      this.write(text, this.xOf(column + 0.5), y, { ...LABEL, isCentred: true }, fill)
    }
  }
}

/** The columns from `first` up to `end`. What has no place among the cells is written in the last band. */
interface Band {
  readonly first: number
  readonly end: number
  readonly isLast: boolean
}

/** A position between two bands is at the end of the first. */
const isInBand = (at: number, { first, end }: Band): boolean => at <= end && (at > first || first === 0)

const offsetOf = ({ first, isInferred }: StripCell): string => `${first}${isInferred ? INFERRED : ''}`

function linesOf(cell: StripCell): string[] {
  const text = cell.label === undefined ? nameCell(cell.kind, true) : visibleText(cell.label)
  const count = formatCellCount(cell)
  return count === undefined ? splitCellLabel(text).map((line) => line.trim()) : [text, count]
}

function listNames(strip: OffsetStrip) {
  const leader = strip.leader?.value ?? -1
  return {
    leader: leader < 0 ? (['Log', ''] as const) : ([formatReplica(strip, leader), 'leader'] as const),
    followers: strip.followers.map(
      ({ node, formerLog }) => [formatReplica(strip, node), formerLog ? 'old leader' : 'follower'] as const,
    ),
    consumers: strip.consumers.map(
      ({ client, group, isReadCommitted }) =>
        [
          visibleText(client ?? group ?? ''),
          client === undefined ? 'group' : isReadCommitted ? 'read_committed' : 'consumer',
        ] as const,
    ),
  }
}

type Names = ReturnType<typeof listNames>

function createSheet(strip: OffsetStrip, names: Names, colours: Colours): Sheet {
  const nameWidths = [names.leader, ...names.followers, ...names.consumers].map(([name, role]) =>
    Math.max(Math.min(MAX_NAME_WIDTH, textWidth(name, NAME)), textWidth(role, SMALL)),
  )
  const cellWidths = [...strip.cells, ...strip.followers.flatMap(({ formerLog }) => formerLog?.cells ?? [])].map(
    (cell) => Math.max(textWidth(offsetOf(cell), OFFSET), ...linesOf(cell).map((line) => textWidth(line, LABEL))),
  )
  const widest = cellWidths.reduce((max, width) => Math.max(max, width), 0)
  const pitch = Math.min(MAX_PITCH, Math.max(MIN_PITCH, Math.ceil(widest) + 3 * CELL_GAP))
  return new Sheet(colours, Math.ceil(MARGIN + Math.max(...nameWidths) + 12), pitch)
}

function drawLeader(sheet: Sheet, { cells }: OffsetStrip, { pins }: StripParts, names: Names, band: Band): void {
  const { colours } = sheet
  const own = pins
    .flatMap(({ name, known, at }) => (at !== undefined && isInBand(at, band) ? { name, known, at } : []))
    .sort((a, b) => a.at - b.at)
  const top = sheet.y + (own.length + 1) * LINE
  for (const { name, known, at } of own) {
    const x = sheet.xOf(at - band.first)
    // A line inside a cell would cross its text.
    const bottom = Number.isInteger(at) ? top + CELL_HEIGHT + 4 : top - LINE + 4
    sheet.shapes.push({ x: x - 1, y: sheet.y + 3, width: 2, height: bottom - sheet.y - 3, fill: colours.ink })
    sheet.write(sheet.label(name, known), x + 8, sheet.y + 15, { ...LABEL, isBold: true })
    sheet.y += LINE
  }
  sheet.y = cells.length === 0 ? sheet.y : top
  sheet.writeName(names.leader, sheet.y + CELL_HEIGHT / 2)
  if (cells.length === 0) sheet.write('No records were seen.', sheet.xOf(0), sheet.y + 29, LABEL, colours.dim)
  for (const [column, cell] of cells.slice(band.first, band.end).entries()) {
    sheet.write(offsetOf(cell), sheet.xOf(column + 0.5), top - 6, { ...OFFSET, isCentred: true }, colours.dim)
    sheet.hasInferred ||= cell.isInferred === true
    sheet.drawCell(cell, cell.kind, column)
  }
  sheet.y += CELL_HEIGHT + 12
}

function drawFollowers(sheet: Sheet, { cells, followers }: OffsetStrip, names: Names, band: Band): void {
  for (const [i, { logEndOffset, highWatermark, formerLog }] of followers.entries()) {
    const height = formerLog ? CELL_HEIGHT : COPY_HEIGHT
    sheet.writeName(names.followers[i]!, sheet.y + height / 2)
    for (const [column, cell] of (formerLog?.cells ?? cells).slice(band.first, band.end).entries())
      if (!formerLog) sheet.drawBox(copiedKind(cell, logEndOffset.value), column, height)
      else sheet.drawCell(cell, cell.first >= formerLog.divergesAt ? 'diverged' : cell.kind, column)
    const text = [sheet.label('log end', logEndOffset), sheet.label('high watermark', highWatermark)]
      .filter(Boolean)
      .join(', ')
    const x = cells.length === 0 && !formerLog ? sheet.xOf(0) : sheet.xOf(band.end - band.first) + 8
    if (band.isLast) sheet.write(text, x, sheet.y + height / 2 + 5, LABEL)
    sheet.y += height + 12
  }
}

function drawConsumers(sheet: Sheet, { cells, consumers }: OffsetStrip, names: Names, band: Band): void {
  const fill = sheet.colours.ink
  for (const [i, { position, committed }] of consumers.entries()) {
    const marks = Object.entries({ position, committed }).flatMap(([name, known]) => {
      const at = known && locateOffset(cells, known.value)
      return known && (at === undefined ? band.isLast : isInBand(at, band))
        ? { text: sheet.label(name, known), at }
        : []
    })
    if (marks.length === 0) continue
    sheet.writeName(names.consumers[i]!, sheet.y + 13)
    for (const { text, at } of marks) {
      const [start, y] = [sheet.xOf(0), sheet.y + 18]
      const x = at === undefined ? start : sheet.xOf(at - band.first)
      if (at !== undefined)
        sheet.shapes.push(
          { x: start, y: y - 2, width: x - start, height: 2, fill },
          { x: x - 7, y: y - 13, width: 14, height: 13, fill, path: `M${x} ${y - 13}l7 13h-14z` },
        )
      sheet.write(text, at === undefined ? x : x + 14, y, { ...LABEL, isBold: true })
      sheet.y += COPY_HEIGHT
    }
    sheet.y += 12
  }
}

function drawLegend(sheet: Sheet, { legend, hasDiverged }: StripParts): void {
  // The cells of markers say what they are.
  const shaded = legend.filter(({ kind }) => regionOfCell(kind) === 'record')
  const entries = [...shaded, ...(hasDiverged ? [{ kind: 'diverged', meaning: DIVERGED_MEANING } as const] : [])]
  let x = MARGIN
  for (const { kind, meaning } of entries) {
    const width = Math.ceil(30 + textWidth(meaning, LABEL))
    if (x > MARGIN && x + width > sheet.right) [x, sheet.y] = [MARGIN, sheet.y + LINE]
    sheet.shapes.push(...drawCellBox(sheet.colours, kind, { x, y: sheet.y + 3, width: 24, height: 16 }))
    sheet.write(meaning, x + 30, sheet.y + 16, LABEL, sheet.colours.dim)
    x += width + 8
  }
  if (entries.length > 0) sheet.y += LINE + 4
}

/** What has no place among the cells. */
function listFigures(sheet: Sheet, strip: OffsetStrip, { pins, showsLeadership }: StripParts): string[] {
  const { leader, leaderEpoch, isr, logStartOffset } = strip
  const listLeadership = (): string[] => [
    sheet.label('leader', leader, (node) => formatReplica(strip, node)),
    sheet.label('epoch', leaderEpoch),
    sheet.label('ISR', isr, (nodes) => nodes.join(', ') || 'none'),
  ]
  return [
    ...(showsLeadership ? listLeadership() : []),
    (logStartOffset?.value ?? 0) > 0 ? sheet.label('log start', logStartOffset) : '',
    ...pins.filter(({ at }) => at === undefined).map(({ name, known }) => sheet.label(name, known)),
  ].filter(Boolean)
}

export function stripPicture(strip: OffsetStrip, { theme = 'light', caption = '' }: DrawingOptions = {}): Picture {
  const colours = COLOURS[theme === 'both' ? 'light' : theme]
  const parts = stripParts(strip, true)
  const names = listNames(strip)
  const sheet = createSheet(strip, names, colours)
  const heading = `Partition ${visibleText(strip.name)}`
  sheet.write(heading, MARGIN, sheet.y + 16, TITLE)
  sheet.y += LINE + 2
  const figures = listFigures(sheet, strip, parts)
  if (figures.length > 0) {
    sheet.write(figures.join('  ·  '), MARGIN, sheet.y + 16, LABEL, colours.dim)
    sheet.y += LINE
  }
  for (let first = 0; first < parts.columns; first += BAND_COLUMNS) {
    const end = Math.min(parts.columns, first + BAND_COLUMNS)
    const band = { first, end, isLast: end === parts.columns }
    sheet.y += 10
    drawLeader(sheet, strip, parts, names, band)
    drawFollowers(sheet, strip, names, band)
    drawConsumers(sheet, strip, names, band)
  }
  const notes = [
    strip.omittedConsumers > 0 && `${strip.omittedConsumers} more consumers are not shown.`,
    ...parts.cellNotes,
    parts.compactionNote,
    sheet.hasInferred && `${INFERRED} Inferred from the traffic, and not read from a field.`,
  ]
  sheet.y += 6
  drawLegend(sheet, parts)
  for (const note of notes) if (note) sheet.writeParagraph(note, SMALL, colours.dim)
  const title = visibleText(caption.trim())
  if (title !== '') {
    sheet.y += 6
    sheet.writeParagraph(title, LABEL, colours.ink)
  }
  const [width, height] = [Math.ceil(sheet.right) + MARGIN, sheet.y + MARGIN - 6]
  const shapes = [{ x: 0, y: 0, width, height, fill: colours.paper }, ...sheet.shapes]
  return { width, height, title: title || heading, shapes, ...(theme === 'both' && { darkFills: darkColours() }) }
}
