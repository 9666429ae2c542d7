/**
 * Where the lanes of a sequence diagram stand, and their labels. Lanes are evenly spaced, and a label stands next to its sender.
 *
 *     time      client            Broker 1            Broker 2
 *     3.512       | Produce orders-2  |                   |
 *     3.540       |                   |      BaseOffset 1 |
 *
 * On a phone, or with too many lanes, labels lie across the whole width. A row is as tall as its label needs. A story knows
 * all its rows, so its lanes stand as far apart as their labels need.
 */
import {
  type ArrowLabel,
  type ArrowRow,
  arrowTitle,
  type FoldRow,
  labelText,
  type Lane,
  type SequenceRow,
} from '../../../codec/index.ts'
import { shortenUuids } from './lane-names.ts'

export interface Geometry {
  /** Can exceed the available width, if the lanes need more. */
  readonly width: number
  readonly rowHeight: number
  readonly isNarrow: boolean
  /** For each lane: the x of its line, and the width available for its name. */
  readonly x: readonly number[]
  readonly pitch: readonly number[]
  /** Bars that overlap are this far apart. */
  readonly barPitch: number
  readonly timeX: number
  readonly labelStart: number
  readonly labelEnd: number
  /** Where a label stands on its arrow: at the left end, or next to the sender. Without it, all begin at `labelStart`. */
  readonly labelsAt?: 'left' | 'sender'
  /** Whether the names of lanes are turned, for lack of room. */
  readonly isUpright?: boolean
}

const NARROW_WIDTH = 640
const LANES_START = 76
const MIN_PITCH = 62
const MAX_PITCH = 132
const MIN_NARROW_PITCH = 20
const MAX_NAME_WIDTH = 180
/** The smallest width of a broker's lane. It is wider than a client's, because arrows and bars run between brokers. */
const BROKER_PITCH = 92
const LABEL_MARGIN = 16
const END_MARGIN = 14
/** How far an arrow from a lane to itself reaches out. */
export const LOOP = 22
const BAR_CLEARANCE = 6
/** The cost of a label that hides a bar, on the scale of pixels by which a label is out of place. */
const HIDDEN_BAR_COST = 600
const GAP_MOVES = [96, 48, 24, 8]

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0)

export function measureLanes(lanes: readonly Lane[], room: number): Geometry {
  const pitch = Math.floor((room - LANES_START - END_MARGIN) / (lanes.length || 1))
  if (room < NARROW_WIDTH || pitch < MIN_PITCH) return measureNarrow(lanes, room)
  // Few lanes leave the margins to the gaps, where the labels are.
  const own = Math.min(pitch, MAX_NAME_WIDTH)
  const gap = (room - LANES_START - END_MARGIN - own) / (lanes.length - 1 || 1)
  return {
    width: room,
    rowHeight: 30,
    isNarrow: false,
    x: lanes.map((_, i) => Math.round(LANES_START + own / 2 + i * gap)),
    pitch: lanes.map(() => own),
    barPitch: 10,
    timeX: 20,
    labelStart: LANES_START + 28,
    labelEnd: room - END_MARGIN,
    labelsAt: 'sender',
  }
}

/** Mean widths in pixels. Labels cannot be measured, because the build has no fonts. */
const LETTER = { bold: 7, code: 6.9, text: 5.9, capital: 7.6, arrow: 13 }
/** The space after the client and after the title. */
const TITLE_MARGIN = 7

/** The words of a label, each with the space after it. A line can break only between them. */
function measureWords(row: SequenceRow): number[] {
  const words = [0]
  const addText = (text: string, widthOf: (letter: string) => number): void => {
    for (const letter of text) {
      words[words.length - 1]! += widthOf(letter)
      if (letter === ' ') words.push(0)
    }
  }
  const inText = (letter: string): number => (letter >= 'A' && letter <= 'Z' ? LETTER.capital : LETTER.text)
  const addParts = (label: ArrowLabel | undefined): void => {
    for (const { kind, text } of label?.parts ?? []) addText(text, kind === 'text' ? inText : () => LETTER.code)
  }
  if (row.kind === 'fold') addText(`> ${row.isOpen ? 'Fold ' : ''}${row.title}`, inText)
  else {
    if (row.client !== undefined) addText(`${shortenUuids(row.client)} `, () => LETTER.bold)
    addText(arrowTitle(row), () => LETTER.bold)
    addText(' ', () => TITLE_MARGIN)
    addParts(row.request)
    if (labelText(row.response) !== '') addText(' ', () => TITLE_MARGIN)
    if (row.kind === 'exchange' && labelText(row.response) !== '') addText('→', () => LETTER.arrow)
    addParts(row.response)
  }
  return words
}

const wordsByRow = new WeakMap<SequenceRow, readonly number[]>()

function wordsOf(row: SequenceRow): readonly number[] {
  if (!wordsByRow.has(row)) wordsByRow.set(row, measureWords(row))
  return wordsByRow.get(row)!
}

const labelWidthOf = (row: SequenceRow): number => sum(wordsOf(row))

/** A phone's row has two lines for its label. */
const NARROW_ROW_HEIGHT = 48
export const LABEL_LINE = 17
/** A client id can have 32 kB. */
const MAX_LABEL_LINES = 12

/** How many lines a label needs across the whole width. */
export function labelLinesOf(row: SequenceRow, { labelStart, labelEnd }: Geometry): number {
  const room = labelEnd - labelStart
  let [lines, used] = [1, 0]
  for (const word of wordsOf(row)) {
    if (used > 0 && used + word > room) [lines, used] = [lines + 1, 0]
    // A word that is longer than a line breaks anywhere.
    lines += Math.max(0, Math.ceil((used + word) / room) - 1)
    used = word > room ? word % room : used + word
  }
  return Math.min(MAX_LABEL_LINES, lines)
}

/** The widest room between the counts of a fold, if its title fits there. Otherwise the title stands above them. */
export function roomBetweenCounts(row: FoldRow, { x, labelEnd, isNarrow }: Geometry): [number, number] | undefined {
  const counted = isNarrow ? [] : x.filter((_, lane) => lane === 0 || row.counts[lane]! > 0)
  const rooms = counted.map((at, i): [number, number] => [at + 26, (counted[i + 1] ?? labelEnd + 24) - 24])
  const [widest] = rooms.sort((a, b) => b[1] - b[0] - (a[1] - a[0]))
  return widest && widest[1] - widest[0] >= labelWidthOf(row) ? widest : undefined
}

/** By how much a row is taller than `rowHeight`, to show all of its label. */
export function extraHeightOf(row: SequenceRow, geometry: Geometry): number {
  const linesOfCounts = row.kind === 'fold' && !roomBetweenCounts(row, geometry) ? 1 : 0
  return LABEL_LINE * Math.max(0, labelLinesOf(row, geometry) + linesOfCounts - (geometry.isNarrow ? 2 : 1))
}

/** The geometry for a few lanes, as in a story: neighbours stand as far apart as the labels between them need, unless `isEven`. */
export function spreadLanes(
  lanes: readonly Lane[],
  rows: readonly SequenceRow[],
  room: number,
  isEven = false,
): Geometry {
  if (room < NARROW_WIDTH) return { ...measureNarrow(lanes, room), labelsAt: 'left' }
  const [start, end] = [LANES_START + 66, room - 66]
  const needs = lanes.slice(1).map(() => MAX_PITCH)
  for (const row of rows) {
    if (row.kind === 'fold' || row.from === row.to) continue
    const [left, right] = [Math.min(row.from, row.to), Math.max(row.from, row.to)]
    for (let gap = left; gap < right; gap++)
      needs[gap] = Math.max(needs[gap]!, (labelWidthOf(row) + 2 * LABEL_MARGIN) / (right - left))
  }
  const minGap = Math.min(BROKER_PITCH + 20, (end - start) / (needs.length || 1))
  const spare = (end - start - minGap * needs.length) / (sum(needs) - minGap * needs.length || 1)
  const geometryOf = (gaps: readonly number[]): Geometry => ({
    width: room,
    rowHeight: 30,
    isNarrow: false,
    x: lanes.map((_, i) => Math.round(start + sum(gaps.slice(0, i)))),
    pitch: lanes.map((_, i) => Math.floor(Math.min(gaps[i - 1] ?? MAX_PITCH, gaps[i] ?? MAX_PITCH))),
    barPitch: 10,
    timeX: 54,
    labelStart: LANES_START + 28,
    labelEnd: room - END_MARGIN,
    labelsAt: 'left',
  })
  if (isEven) return { ...geometryOf(needs.map(() => (end - start) / needs.length)), labelsAt: 'sender' }
  const arrows = rows.filter((row) => row.kind !== 'fold')
  const costOf = (gaps: readonly number[]): number => {
    const geometry = geometryOf(gaps)
    return sum(arrows.map((row) => placeLabel(row, geometry).cost))
  }
  const gaps = needs.map((need) => minGap + (need - minGap) * spare)
  return geometryOf(improveGaps(gaps, Math.min(minGap, BROKER_PITCH), costOf))
}

/** Moves room from one gap to another for as long as that lowers the cost. */
function improveGaps(gaps: readonly number[], minGap: number, costOf: (gaps: readonly number[]) => number) {
  const moves = GAP_MOVES.flatMap((by) => gaps.flatMap((_, from) => gaps.map((__, to) => ({ by, from, to }))))
  let best = { gaps, cost: costOf(gaps) }
  for (let before; before !== best;) {
    before = best
    for (const { by, from, to } of moves) {
      const room = Math.min(by, best.gaps[from]! - minGap)
      if (from === to || room <= 0) continue
      const moved = best.gaps.map((gap, i) => gap + (i === to ? room : i === from ? -room : 0))
      const cost = costOf(moved)
      if (cost < best.cost) best = { gaps: moved, cost }
    }
  }
  return best.gaps
}

/**
 * Places a label on its arrow. It stands where `labelsAt` says, but moves aside rather than hide a bar or
 * leave the picture. On a phone it takes two lines if that frees the bars.
 */
export function placeLabel(row: ArrowRow, geometry: Geometry) {
  const width = labelWidthOf(row)
  const inOneLine = {
    ...placeLine(row, width, geometry),
    end: geometry.labelEnd + (geometry.isNarrow ? 0 : END_MARGIN),
  }
  const canWrap =
    geometry.isNarrow &&
    (row.kind === 'response' || labelText(row.response) === '') &&
    labelLinesOf(row, geometry) === 1
  if (!canWrap || inOneLine.hiddenBars === 0) return inOneLine
  // A response breaks only after its title.
  const title = labelWidthOf({ ...row, response: undefined })
  const wrappedWidth = Math.ceil(
    row.kind === 'response' ? Math.max(title, width - title) + TITLE_MARGIN : width * WRAPPED_SHARE,
  )
  const wrapped = placeLine(row, wrappedWidth, geometry)
  return wrapped.hiddenBars === 0 && wrapped.cost < inOneLine.cost
    ? { ...wrapped, end: wrapped.start + wrappedWidth }
    : inOneLine
}

/** How much of its width a label needs in two lines, which break only between words. */
const WRAPPED_SHARE = 0.7

function placeLine(row: ArrowRow, width: number, { x, barPitch, labelStart, labelEnd, labelsAt }: Geometry) {
  const [left, right] = [x[Math.min(row.from, row.to)]!, x[Math.max(row.from, row.to)]!]
  // A bar that starts in this row starts at the arrow, below the label.
  const bars = row.bars.flatMap(({ lane, slot, part }) => (part === 'start' ? [] : x[lane]! + slot * barPitch))
  const own = row.bars.flatMap(({ lane, slot }) => (x[lane] === left ? slot : []))
  const atLeft = left + LABEL_MARGIN + Math.max(0, ...own) * barPitch
  const wanted = labelsAt === 'sender' && row.from > row.to ? right - LABEL_MARGIN - width : atLeft
  const starts = [wanted, ...bars.flatMap((bar) => [bar + BAR_CLEARANCE, bar - BAR_CLEARANCE - width])]
  if (left === right) starts.push(left - LOOP - BAR_CLEARANCE - width)
  const candidates = starts.map((one) => {
    const start = Math.round(Math.max(labelStart, Math.min(one, labelEnd - width)))
    const hiddenBars = bars.filter((bar) => start - barPitch / 2 < bar && bar < start + width).length
    // A label that is beside its arrow would be read as that of another.
    const isAstray =
      left < right && Math.min(right, start + width) - Math.max(left, start) < Math.min(width, right - left) / 2
    const overhang = Math.max(0, left - start) + Math.max(0, start + width - right)
    // Among many lanes, most labels are longer than their arrows.
    const astrayCost = labelsAt === 'sender' ? 0.25 : 2
    const cost = (hiddenBars + (isAstray ? astrayCost : 0)) * HIDDEN_BAR_COST + Math.abs(start - wanted) + overhang
    return { start, hiddenBars, cost }
  })
  return candidates.reduce((best, one) => (one.cost < best.cost ? one : best))
}

function measureNarrow(lanes: readonly Lane[], room: number): Geometry {
  const [start, end] = [58, 8]
  const own = Math.max(MIN_NARROW_PITCH, Math.floor((room - start - end) / (lanes.length || 1)))
  const isUpright = own < MIN_PITCH - 10
  return {
    width: Math.max(room, start + end + own * lanes.length),
    rowHeight: NARROW_ROW_HEIGHT,
    isNarrow: true,
    x: lanes.map((_, i) => Math.round(start + own * (i + 0.5))),
    pitch: lanes.map(() => own),
    barPitch: 6,
    timeX: 8,
    labelStart: start + 4,
    labelEnd: room - end,
    isUpright,
  }
}
