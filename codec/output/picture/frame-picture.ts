/** Draws a frame, or a part of it, for a slide, a paper or a README. */
import type { Range } from '../../bytes/range.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { Explanation } from '../../diagnose/diagnosis.ts'
import { formatFrameSize, formatTruncatedSize } from '../../diagnose/truncation.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout, LayoutSubject } from '../../layout/layout.ts'
import { nameRegion } from '../../layout/shape.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { specLabel } from '../row/spec-label.ts'
import { findAnswer, leaveBlank, listAnswers } from './blanks.ts'
import { addBrackets } from './brackets.ts'
import { COLOURS, type Colours, darkColours, type Theme } from './colours.ts'
import { drawDiagram } from './draw-diagram.ts'
import { drawFields } from './draw-fields.ts'
import { type Area, type Blank, type Picture, type PictureShape, textLines, textWidth } from './shapes.ts'
import { type ShownPart, shownParts } from './shown-parts.ts'

type Drawing = Pick<Picture, 'width' | 'height' | 'shapes'>

const ASPECT = 9 / 16
const MIN_LAYOUT_WIDTH = 480
const BISECTIONS = 8

/** The narrowest layout that fits a 16:9 slide. It has the largest type once it is scaled. */
function layOutSlide(draw: (width: number) => Drawing, minWidth: number): Drawing {
  let drawing = draw(minWidth)
  let tooNarrow = minWidth
  // A wider layout is no higher, so this one fits.
  if (drawing.height > drawing.width * ASPECT) drawing = draw(drawing.height / ASPECT)
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = draw(Math.sqrt(tooNarrow * drawing.width))
    if (middle.height <= middle.width * ASPECT) drawing = middle
    else tooNarrow = middle.width
  }
  return drawing
}

function scaleToSlide(drawing: Drawing, width = 1920): Drawing {
  const scale = width / drawing.width
  const height = Math.round(width * ASPECT)
  const top = (height - drawing.height * scale) / 2
  const shapes = drawing.shapes.map((shape): PictureShape => {
    const origin = { x: shape.x * scale, y: top + shape.y * scale }
    if (!('text' in shape)) return { ...shape, ...origin, width: shape.width * scale, height: shape.height * scale }
    const { size, textLength } = shape
    return {
      ...shape,
      ...origin,
      size: size * scale,
      ...(textLength !== undefined && { textLength: textLength * scale }),
    }
  })
  return { width, height, shapes }
}

/** `fields` has the name above the bytes and the value below them; `diagram` has rows of 32 bits. */
export const PICTURE_LOOKS = ['fields', 'diagram'] as const
export type PictureLook = (typeof PICTURE_LOOKS)[number]

export interface PictureOptions {
  readonly look?: PictureLook
  readonly theme?: Theme
  /** Only these bytes. */
  readonly range?: Range
  /** A sentence below the picture. */
  readonly caption?: string
  /** In pixels; at least 320. Without it a picture of few fields is narrower than one of many. The height follows. */
  readonly width?: number
  /** Scales the picture to fill a 16:9 slide, by default 1920 pixels wide. */
  readonly slide?: boolean
  /** Names the colours that the picture uses. The default on a slide. */
  readonly legend?: boolean
  /** Brackets around headers, structs, batches and records. The default on a slide. */
  readonly brackets?: boolean
  /** Dims the fields outside these bytes. */
  readonly highlight?: Range
  /** Omits the background. */
  readonly transparent?: boolean
  readonly showSecrets?: boolean
  /** The secret bytes, if they are not only those that the layout itself knows. */
  readonly secrets?: readonly Range[]
  /**
   * Makes it a worksheet, with room to write these.
   * @internal
   */
  readonly blank?: readonly Blank[]
}

export const MIN_PICTURE_WIDTH = 320
export const MAX_PICTURE_WIDTH = 4000
/** A slide with more fields is drawn densely. */
const MAX_ROOMY_PARTS = 24
const DEFAULT_WIDTH = 760
const MARGIN = 20
const CAPTION = { font: 'sans', size: 14 } as const
const CAPTION_LINE = 20

const HEADING = { font: 'sans', size: 16, isBold: true } as const
const FIGURE_GAP = { x: 40, y: 26 }
/** A4 within margins of 10 mm, in CSS pixels. */
const PAGE = { width: 717, height: 1045 }
/** Below this, type is under 8 points, and a blank is too low to write in. */
const MIN_PRINT_SCALE = 0.8
/** Without the words "name" and "value", which are the names of common fields. */
const TWO_LINES = 'Upper line: what a field is called. Lower line: what it holds.'

/** The fields of one layout, in a picture that can have several. */
export interface Figure {
  readonly layout: Layout
  readonly parts: readonly ShownPart[]
  readonly heading?: string
}

interface Content {
  /** Side by side on a slide, and otherwise one below the other. */
  readonly columns: readonly (readonly Figure[])[]
  /** What to do on a worksheet, above its fields. */
  readonly instruction: string
  /** Lines above the legend. */
  readonly notes: readonly string[]
  readonly title: string
}

export const rangeOf = ({ bytes }: Layout, range?: Range): Range => range ?? { start: 0, end: bytes.length }

/** Passwords and tokens are asterisks unless `showSecrets` is set. */
export function framePicture(layout: Layout, options: PictureOptions = {}): Picture {
  const { showSecrets = false, highlight } = options
  let parts = shownParts(layout, rangeOf(layout, options.range), showSecrets, options.secrets)
  if (highlight)
    parts = parts.map((part) => ({ ...part, isHighlighted: part.start < highlight.end && part.end > highlight.start }))
  return drawFigures([[{ layout, parts }]], [], options)
}

export function drawFigures(figures: Content['columns'], notes: Content['notes'], options: PictureOptions): Picture {
  const { theme = 'light', caption = '', slide = false, blank = [] } = options
  const colours = COLOURS[theme === 'both' ? 'light' : theme]
  const withParts = (all: Content['columns'], change: (figure: Figure) => ShownPart[]): Content['columns'] =>
    all.map((column) => column.map((figure) => ({ ...figure, parts: change(figure) })))
  let columns = slide ? figures : [figures.flat()]
  if (options.brackets ?? slide) columns = withParts(columns, ({ layout, parts }) => addBrackets(layout, parts))
  const isSheet = blank.length > 0
  const answers = isSheet ? columns.flat().flatMap(({ layout, parts }) => listAnswers(layout, parts, blank)) : []
  if (isSheet) columns = withParts(columns, ({ layout, parts }) => leaveBlank(layout, parts, blank, answers))
  const title = visibleText(caption.trim())
  const hasTwoLines = blank.includes('names') && blank.includes('values')
  const content = { columns, instruction: hasTwoLines ? TWO_LINES : '', notes, title }
  const draw = (width?: number): Drawing => drawContent(content, colours, { ...options, width })
  const wanted = options.width === undefined ? undefined : Math.max(MIN_PICTURE_WIDTH, options.width)
  const drawing = slide ? layOutSlide(draw, columns.length * MIN_LAYOUT_WIDTH) : draw(wanted)
  const { width, height, shapes } = slide ? scaleToSlide(drawing, wanted) : drawing
  const paper = { x: 0, y: 0, width, height, fill: colours.paper }
  return {
    width,
    height,
    title,
    shapes: options.transparent ? shapes.filter(({ fill }) => fill !== colours.paper) : [paper, ...shapes],
    ...(theme === 'both' && { darkFills: darkColours() }),
    ...(isSheet && { sheet: { fitsPage: !slide && fitsPage(drawing), givenAway: findAnswer(title, answers) } }),
  }
}

/** Browsers shrink a picture to the width of the page, but not to its height. */
function fitsPage({ width, height }: Drawing): boolean {
  const scale = Math.min(1, PAGE.width / width)
  return scale >= MIN_PRINT_SCALE && height * scale <= PAGE.height
}

function drawContent(
  { columns, instruction, notes, title }: Content,
  colours: Colours,
  options: PictureOptions,
): Drawing {
  const { look = 'fields', slide = false, blank = [] } = options
  const figures = columns.flat()
  const parts = figures.flatMap((figure) => figure.parts)
  let width = options.width ?? DEFAULT_WIDTH
  const area = {
    left: MARGIN,
    top: MARGIN,
    width: width - 2 * MARGIN,
    isDense: slide && parts.length > MAX_ROOMY_PARTS,
    hasPanels: slide,
    blank,
  }
  const shapes: PictureShape[] = []
  const instructionLines = instruction === '' ? [] : textLines(instruction, area.width, CAPTION)
  for (const [i, text] of instructionLines.entries())
    shapes.push({ text, ...CAPTION, x: MARGIN, y: MARGIN + 10 + i * CAPTION_LINE, fill: colours.ink })
  if (instruction !== '') area.top += instructionLines.length * CAPTION_LINE + 10
  const pitch = (area.width + FIGURE_GAP.x) / columns.length
  const ends = columns.map((column, i) => {
    const own = columns.length > 1 ? { ...area, left: MARGIN + i * pitch, width: pitch - FIGURE_GAP.x } : area
    return column.reduce((end, figure) => {
      const top = drawHeading(figure, colours, { ...own, top: end + FIGURE_GAP.y }, shapes)
      return (look === 'fields' ? drawFields : drawDiagram)(figure.parts, colours, { ...own, top }, shapes)
    }, area.top - FIGURE_GAP.y)
  })
  let bottom = Math.max(...ends)
  if (options.width === undefined && look === 'fields') {
    const needed = Math.max(textWidth(title, CAPTION), ...shapes.map((shape) => rightOf(shape) - MARGIN))
    width = Math.ceil(Math.min(width, Math.max(MIN_PICTURE_WIDTH, needed + 2 * MARGIN)))
    area.width = width - 2 * MARGIN
  }
  const write = (sentence: string, fill: string): void => {
    for (const text of textLines(sentence, area.width, CAPTION)) {
      bottom += CAPTION_LINE
      shapes.push({ text, ...CAPTION, x: MARGIN, y: bottom, fill })
    }
  }
  if (notes.length > 0) bottom += 10
  for (const note of notes) write(note, colours.ink)
  const subjects = figures.map(({ layout }) => layout.subject)
  if (options.legend ?? slide) bottom = drawLegend(parts, subjects, colours, { ...area, top: bottom + 10 }, shapes)
  if (title !== '') {
    bottom += 14
    shapes.push({ x: MARGIN, y: bottom, width: area.width, height: 1, fill: colours.rule })
    write(title, colours.dim)
  }
  return { width, height: Math.ceil(bottom + MARGIN - 2), shapes }
}

/** Returns where the fields below it begin. */
function drawHeading({ heading }: Figure, colours: Colours, area: Area, shapes: PictureShape[]): number {
  const { left: x, top, width } = area
  if (heading === undefined) return top
  const lines = textLines(visibleText(heading), width, HEADING)
  const end = top + lines.length * CAPTION_LINE + 2
  shapes.push(...lines.map((text, i) => ({ text, ...HEADING, x, y: top + i * CAPTION_LINE + 14, fill: colours.ink })), {
    x,
    y: end,
    width,
    height: 1,
    fill: colours.ink,
  })
  return end + 10
}

const LEGEND_LINE = 2
const LEGEND_BLANK_WIDTH = 110

/** Returns where the legend ends. */
function drawLegend(
  parts: readonly ShownPart[],
  subjects: readonly LayoutSubject[],
  colours: Colours,
  area: Area,
  shapes: PictureShape[],
): number {
  let [x, y] = [area.left, area.top]
  for (const region of new Set(parts.map((part) => part.region))) {
    const text = nameRegion(region, subjects)
    // Some regions are named after their only field.
    const isBlank = area.blank?.includes('names') === true
    const width = isBlank ? LEGEND_BLANK_WIDTH : textWidth(text, CAPTION) + 8
    if (x + width > area.left + area.width) [x, y] = [area.left, y + CAPTION_LINE + 4]
    // With a highlight, the other regions have only a line, and so has their entry.
    if (parts.some((part) => part.region === region && part.isHighlighted !== false))
      shapes.push({ x, y, width, height: CAPTION_LINE, fill: colours.regions[region].tint })
    else
      shapes.push({
        x,
        y: y + CAPTION_LINE - LEGEND_LINE,
        width,
        height: LEGEND_LINE,
        fill: colours.regions[region].prefix,
      })
    if (isBlank) shapes.push({ x, y: y + CAPTION_LINE, width, height: 1, fill: colours.dim })
    else shapes.push({ text, ...CAPTION, x: x + width / 2, y: y + 15, fill: colours.ink, isCentred: true })
    x += width + 6
  }
  return y + CAPTION_LINE
}

/** The right edge of a shape that is not centred. */
const rightOf = (shape: PictureShape): number =>
  'text' in shape ? (shape.isCentred === true ? 0 : shape.x + textWidth(shape.text, shape)) : shape.x + shape.width

/** `Produce v9 request, 245 bytes`, or `Produce v9 request: Acks, 2 of 245 bytes`. `best` is the best explanation. */
export function captionFor(
  spec: FrameSpec,
  layout: Layout,
  part?: Range & { readonly name: string },
  best?: Explanation,
): string {
  const whole = `${specLabel(spec)}${layout.origin ? ', decompressed' : ''}`
  const size = formatFrameSize(layout, best)
  if (part === undefined) return `${whole}, ${size}`
  const [name, length] = [part.name === '' ? '' : `${part.name}, `, part.end - part.start]
  return formatTruncatedSize(layout, best) === undefined
    ? `${whole}: ${name}${String(length)} of ${size}`
    : `${whole} (${size}): ${name}${formatQuantity(length, 'byte')}`
}
