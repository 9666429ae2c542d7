/** Draws a sequence diagram with its lanes in the page's order. Each label stands in a gap that its arrow crosses. */
import { formatDuration } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import {
  type ArrowRow,
  arrowTitle,
  type Diagram,
  type FoldRow,
  labelText,
  type Lane,
  type SequenceRow,
} from '../../analysis/sequence/diagram.ts'
import { COLOURS, type Colours, darkColours, type DrawingOptions } from './colours.ts'
import {
  type PictureBox,
  fittingText,
  type Picture,
  type PictureShape,
  type Text,
  textLines,
  textWidth,
} from './shapes.ts'

const MARGIN = 20
const TIME_WIDTH = 64
const HEAD_HEIGHT = 28
const ROLE_HEIGHT = 15
const ROW_HEIGHT = 30
/** The height of an arrow above the bottom of its row. */
const ARROW_BOTTOM = 8
const [MIN_PITCH, MAX_PITCH] = [64, 170]
const [MIN_GAP, MAX_GAP] = [120, 720]
const TIP = 8
const LOOP = 22
const BAR_WIDTH = 8
const BAR_PITCH = 10
const NAME = { font: 'sans', size: 13, isBold: true } as const
const LABEL = { font: 'sans', size: 13 } as const
const ROLE = { font: 'sans', size: 12 } as const
const TIME = { font: 'mono', size: 11 } as const
/** What each further line of a long label adds to its row. */
const LABEL_LINE = 16
const CAPTION_LINE = 20

interface Sheet {
  readonly colours: Colours
  /** By lane. */
  readonly x: readonly number[]
  /** The gap for the label of the row that is drawn. */
  readonly labelStart: number
  readonly labelWidth: number
}

const clamp = (value: number, min: number, max: number): number => Math.ceil(Math.max(min, Math.min(max, value)))

const titleOf = (row: ArrowRow): string =>
  row.client === undefined ? arrowTitle(row) : `${row.client}: ${arrowTitle(row)}`

/** A response that shares its request's arrow follows that after a sign. */
function valuesText({ kind, request, response }: ArrowRow): string {
  const [requestText, responseText] = [labelText(request), labelText(response)]
  return kind === 'response'
    ? [responseText, requestText].filter(Boolean).join(', ')
    : `${requestText}${responseText && ` → ${responseText}`}`.trim()
}

const measureLabel = (row: SequenceRow): number =>
  row.kind === 'fold'
    ? textWidth(row.title, LABEL)
    : textWidth(titleOf(row), NAME) + textWidth(` ${valuesText(row)}`, LABEL)

/** A label's title, and the lines of its values, of which the first follows the title. No value is left out. */
function wrapLabel(row: ArrowRow, width: number): { readonly title: string; readonly lines: readonly string[] } {
  const title = fittingText(titleOf(row), width, NAME)
  return { title, lines: textLines(valuesText(row), width, LABEL, textWidth(title, NAME) + textWidth(' ', LABEL)) }
}

/** The gap for a row's label, if possible between a client and a broker. Gap n is to the left of lane n. */
function findGap(lanes: readonly Lane[], row: SequenceRow): number {
  const ends = row.kind === 'fold' ? [0, Math.max(1, lanes.length - 1)] : [row.from, row.to]
  const [first, last] = [Math.min(...ends), Math.max(...ends)]
  const border = lanes.findIndex(({ kind }, lane) => lane > first && lane <= last && kind !== lanes[first]!.kind)
  return border >= 0 ? border : Math.min(first + 1, last, lanes.length)
}

/** A long title, such as the sentence of a finding's step, continues in further rows. */
function wrapFold(row: SequenceRow): SequenceRow[] {
  if (row.kind !== 'fold' || measureLabel(row) <= MAX_GAP) return [row]
  const below = { ...row, time: undefined, pause: undefined, counts: [] }
  return textLines(row.title, MAX_GAP, LABEL).map((title, line) => ({ ...(line === 0 ? row : below), title }))
}

export function sequencePicture(
  { lanes, rows: unwrapped, hasRoles = false }: Diagram,
  { theme = 'light', caption = '' }: DrawingOptions = {},
): Picture {
  const rows = unwrapped.flatMap(wrapFold)
  const colours = COLOURS[theme === 'both' ? 'light' : theme]
  const gaps = Array.from({ length: lanes.length + 1 }, (_, gap) => {
    const widths = rows.filter((row) => findGap(lanes, row) === gap).map(measureLabel)
    return widths.length === 0 ? 0 : clamp(Math.max(...widths), MIN_GAP, MAX_GAP)
  })
  const roles = lanes.map(({ detail }) => (hasRoles ? detail : ''))
  const pitches = lanes.map(({ name }, lane) =>
    clamp(Math.max(textWidth(name, NAME), textWidth(roles[lane]!, ROLE)) + 8, MIN_PITCH, MAX_PITCH),
  )
  const left = MARGIN + (rows.some(({ time }) => time !== undefined) ? TIME_WIDTH : 0)
  const gapStart = (gap: number): number =>
    pitches.slice(0, gap).reduce((sum, pitch, i) => sum + gaps[i]! + pitch, left)
  const x = pitches.map((pitch, lane) => Math.round(gapStart(lane) + gaps[lane]! + pitch / 2))
  const width = gapStart(lanes.length) + gaps.at(-1)! + MARGIN
  const top = MARGIN + HEAD_HEIGHT + (hasRoles ? ROLE_HEIGHT : 0)
  const rowTops = [top]
  for (const row of rows) {
    const moreLines = row.kind === 'fold' ? 0 : wrapLabel(row, gaps[findGap(lanes, row)]!).lines.length - 1
    rowTops.push(rowTops.at(-1)! + ROW_HEIGHT + moreLines * LABEL_LINE)
  }
  const bottom = rowTops.at(-1)!
  const captionLines = caption.trim() === '' ? [] : textLines(visibleText(caption), width - 2 * MARGIN, LABEL)
  const height = bottom + captionLines.length * CAPTION_LINE + MARGIN
  const shapes: PictureShape[] = [
    { x: 0, y: 0, width, height, fill: colours.paper },
    ...lanes.flatMap(({ name, kind }, lane): PictureShape[] => [
      {
        x: x[lane]!,
        y: top - 6,
        width: 1,
        height: bottom - top + 6,
        fill: kind === 'broker' ? colours.rule : colours.regions.frame.prefix,
      },
      {
        ...NAME,
        text: fittingText(name, pitches[lane]!, NAME),
        x: x[lane]!,
        y: MARGIN + HEAD_HEIGHT - 14,
        fill: colours.ink,
        isCentred: true,
      },
    ]),
    ...roles.flatMap((role, lane): Text[] => {
      const text = fittingText(role, pitches[lane]!, ROLE)
      return role === '' ? [] : [{ ...ROLE, text, x: x[lane]!, y: top - 14, fill: colours.dim, isCentred: true }]
    }),
    ...rows.flatMap((row, i): PictureShape[] => {
      const gap = findGap(lanes, row)
      const sheet = { colours, x, labelStart: gapStart(gap), labelWidth: gaps[gap]! }
      const y = rowTops[i + 1]! - ARROW_BOTTOM
      const bars = row.bars.map(({ lane, slot, part }): PictureBox => {
        const [from, to] = [part === 'start' ? y : rowTops[i]!, part === 'end' ? y : y + ARROW_BOTTOM]
        const fill = colours.regions.request.prefix
        return { x: x[lane]! - BAR_WIDTH / 2 + slot * BAR_PITCH, y: from, width: BAR_WIDTH, height: to - from, fill }
      })
      const time =
        row.time === undefined
          ? []
          : [
              {
                ...TIME,
                text: `${(row.time / 1e6).toFixed(row.time < 1e9 ? 3 : 0)} s`,
                x: MARGIN,
                y,
                fill: colours.dim,
              },
            ]
      const pause = row.pause === undefined ? [] : drawPause(colours, row.pause, rowTops[i]!, width)
      return [...pause, ...bars, ...time, ...(row.kind === 'fold' ? drawFold(sheet, row, y) : drawArrow(sheet, row, y))]
    }),
    ...captionLines.map((text, i): Text => ({
      ...LABEL,
      text,
      x: MARGIN,
      y: bottom + (i + 1) * CAPTION_LINE,
      fill: colours.ink,
    })),
  ]
  const title = captionLines.join(' ') || `Sequence diagram of ${lanes.map(({ name }) => name).join(', ')}`
  return { width, height, title, shapes, ...(theme === 'both' && { darkFills: darkColours() }) }
}

/** A dotted line along the top of a row, and the pause's length above the row's time. */
function drawPause(colours: Colours, micros: number, y: number, sheetWidth: number): PictureShape[] {
  const width = sheetWidth - 2 * MARGIN
  const dots = Array.from({ length: Math.floor(width / 6) }, (_, i) => `M${MARGIN + 6 * i} ${y}h2v1h-2z`).join('')
  return [
    { x: MARGIN, y, width, height: 1, fill: colours.rule, path: dots },
    { ...TIME, text: `+${formatDuration(micros)}`, x: MARGIN, y: y + 11, fill: colours.ink, isBold: true },
  ]
}

function drawFold(
  { colours, x, labelStart, labelWidth }: Sheet,
  { title, counts }: FoldRow,
  y: number,
): PictureShape[] {
  return [
    ...counts.flatMap((count, lane): PictureShape[] =>
      count === 0
        ? []
        : [
            { x: x[lane]! - 1, y: y - 13, width: 3, height: 17, fill: colours.paper },
            { ...TIME, text: String(count), x: x[lane]!, y, fill: colours.dim, isCentred: true },
          ],
    ),
    { ...LABEL, text: fittingText(title, labelWidth, LABEL), x: labelStart, y, fill: colours.dim },
  ]
}

function drawArrow({ colours, x, labelStart, labelWidth }: Sheet, row: ArrowRow, y: number): PictureShape[] {
  const { kind, from, to, isFailed } = row
  const isResponse = kind === 'response'
  const region = isFailed
    ? colours.unread
    : colours.regions[kind === 'close' ? 'frame' : isResponse ? 'response' : 'request']
  const fill = region.line
  const isLoop = from === to
  const way = x[to]! >= x[from]! ? 1 : -1
  const bar = row.bars.find(({ part }) => part !== 'middle')
  const at = (lane: number, side: number): number =>
    x[lane]! + (bar?.lane === lane ? bar.slot * BAR_PITCH + (side * BAR_WIDTH) / 2 : 0)
  const [start, end] = isLoop ? [x[from]! - LOOP, at(to, -1)] : [at(from, way), at(to, -way)]
  const stop = end - way * TIP
  const [min, length] = [Math.min(start, stop), Math.abs(stop - start)]
  const dashes = Array.from({ length: Math.ceil(length / 8) }, (_, i) => `M${min + 8 * i} ${y}h5v1h-5z`).join('')
  const cross = `M${stop - 5} ${y - 4}l1 -1l9 10l-1 1zM${stop + 4} ${y - 5}l1 1l-9 10l-1 -1z`
  const { title, lines } = wrapLabel(row, labelWidth)
  const [values = '', ...moreLines] = lines
  const baseline = y - 5 - moreLines.length * LABEL_LINE
  // A loop crosses no gap, so a line leads to it from its label.
  const leader = { x: labelStart, y, width: min - TIP - labelStart, height: 1, fill: colours.regions.frame.prefix }
  return [
    ...(isLoop ? [leader] : []),
    { x: min, y, width: length, height: 1, fill, ...(isResponse && { path: dashes }) },
    ...(isLoop
      ? [{ x: start, y: y - 9, width: LOOP, height: 9, fill, path: `M${start} ${y}v-9h${LOOP}v1h${1 - LOOP}v8z` }]
      : []),
    {
      x: Math.min(stop, end),
      y: y - 4,
      width: TIP,
      height: 9,
      fill,
      path: kind === 'close' ? cross : `M${end} ${y + 0.5}L${stop} ${y - 3.5}v8z`,
    },
    {
      ...NAME,
      text: title,
      x: labelStart,
      y: baseline,
      fill: isResponse ? colours.dim : colours.ink,
      isBold: !isResponse,
      ...(values !== '' && { more: { text: values, fill: region.text } }),
    },
    ...moreLines.map((text, i) => ({
      ...LABEL,
      text,
      x: labelStart,
      y: baseline + (i + 1) * LABEL_LINE,
      fill: region.text,
    })),
  ]
}
