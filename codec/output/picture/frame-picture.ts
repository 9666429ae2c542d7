/** Draws a frame, or a part of it, for a slide, a paper or a README. */
import type { Range } from '../../bytes/range.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout, LayoutSubject } from '../../layout/layout.ts'
import { nameRegion } from '../../layout/shape.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { specLabel } from '../row/spec-label.ts'
import { addBrackets } from './brackets.ts'
import { COLOURS, type Colours, darkColours, type Theme } from './colours.ts'
import { drawDiagram } from './draw-diagram.ts'
import { drawFields } from './draw-fields.ts'
import { type Area, type Picture, type PictureShape, textLines, textWidth } from './shapes.ts'
import { type ShownPart, shownParts } from './shown-parts.ts'

type Drawing = Pick<Picture, 'width' | 'height' | 'shapes'>

const ASPECT = 9 / 16
const MIN_LAYOUT_WIDTH = 480
const BISECTIONS = 8

/** Fits a drawing to a 16:9 slide. The narrowest layout that fits has the largest type once it is scaled. */
function fitSlide(draw: (width: number) => Drawing, width = 1920): Drawing {
  let drawing = draw(MIN_LAYOUT_WIDTH)
  let tooNarrow = MIN_LAYOUT_WIDTH
  // A wider layout is no higher, so this one fits.
  if (drawing.height > drawing.width * ASPECT) drawing = draw(drawing.height / ASPECT)
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = draw(Math.sqrt(tooNarrow * drawing.width))
    if (middle.height <= middle.width * ASPECT) drawing = middle
    else tooNarrow = middle.width
  }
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
}

export const MIN_PICTURE_WIDTH = 320
export const MAX_PICTURE_WIDTH = 4000
/** A slide with more fields is drawn densely. */
const MAX_ROOMY_PARTS = 24
const DEFAULT_WIDTH = 760
const MARGIN = 20
const CAPTION = { font: 'sans', size: 14 } as const
const CAPTION_LINE = 20

/** Passwords and tokens are asterisks unless `showSecrets` is set. */
export function framePicture(layout: Layout, options: PictureOptions = {}): Picture {
  const { theme = 'light', caption = '', showSecrets = false, highlight } = options
  const colours = COLOURS[theme === 'both' ? 'light' : theme]
  const range = options.range ?? { start: 0, end: layout.bytes.length }
  let parts = shownParts(layout, range, showSecrets, options.secrets)
  if (options.brackets ?? options.slide) parts = addBrackets(layout, parts)
  if (highlight)
    parts = parts.map((part) => ({ ...part, isHighlighted: part.start < highlight.end && part.end > highlight.start }))
  const title = visibleText(caption.trim())
  const draw = (width?: number): Drawing => drawContent(parts, layout.subject, colours, title, { ...options, width })
  const wanted = options.width === undefined ? undefined : Math.max(MIN_PICTURE_WIDTH, options.width)
  const { width, height, shapes } = options.slide ? fitSlide(draw, wanted) : draw(wanted)
  const paper = { x: 0, y: 0, width, height, fill: colours.paper }
  const visible = options.transparent ? shapes.filter(({ fill }) => fill !== colours.paper) : [paper, ...shapes]
  return { width, height, title, shapes: visible, ...(theme === 'both' && { darkFills: darkColours() }) }
}

function drawContent(
  parts: readonly ShownPart[],
  subject: LayoutSubject,
  colours: Colours,
  title: string,
  options: PictureOptions,
): Drawing {
  const { look = 'fields', slide = false } = options
  let width = options.width ?? DEFAULT_WIDTH
  const area = {
    left: MARGIN,
    top: MARGIN,
    width: width - 2 * MARGIN,
    isDense: slide && parts.length > MAX_ROOMY_PARTS,
    hasPanels: slide,
  }
  const shapes: PictureShape[] = []
  let bottom = (look === 'fields' ? drawFields : drawDiagram)(parts, colours, area, shapes)
  if (options.width === undefined && look === 'fields') {
    const needed = Math.max(textWidth(title, CAPTION), ...shapes.map((shape) => rightOf(shape) - MARGIN))
    width = Math.ceil(Math.min(width, Math.max(MIN_PICTURE_WIDTH, needed + 2 * MARGIN)))
    area.width = width - 2 * MARGIN
  }
  if (options.legend ?? slide) bottom = drawLegend(parts, subject, colours, { ...area, top: bottom + 10 }, shapes)
  if (title !== '') {
    bottom += 14
    shapes.push({ x: MARGIN, y: bottom, width: area.width, height: 1, fill: colours.rule })
    for (const text of textLines(title, area.width, CAPTION)) {
      bottom += CAPTION_LINE
      shapes.push({ text, ...CAPTION, x: MARGIN, y: bottom, fill: colours.dim })
    }
  }
  return { width, height: Math.ceil(bottom + MARGIN - 2), shapes }
}

const LEGEND_LINE = 2

/** Returns where the legend ends. */
function drawLegend(
  parts: readonly ShownPart[],
  subject: LayoutSubject,
  colours: Colours,
  area: Area,
  shapes: PictureShape[],
): number {
  let [x, y] = [area.left, area.top]
  for (const region of new Set(parts.map((part) => part.region))) {
    const text = nameRegion(region, [subject])
    const width = textWidth(text, CAPTION) + 8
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
    shapes.push({ text, ...CAPTION, x: x + width / 2, y: y + 15, fill: colours.ink, isCentred: true })
    x += width + 6
  }
  return y + CAPTION_LINE
}

/** The right edge of a shape that is not centred. */
const rightOf = (shape: PictureShape): number =>
  'text' in shape ? (shape.isCentred === true ? 0 : shape.x + textWidth(shape.text, shape)) : shape.x + shape.width

/** `Produce v9 request, 245 bytes`, or `Produce v9 request: Acks, 2 of 245 bytes`. */
export function captionFor(
  spec: FrameSpec,
  { bytes, origin }: Layout,
  part?: Range & { readonly name: string },
): string {
  const whole = `${specLabel(spec)}${origin ? ', decompressed' : ''}`
  const size = formatQuantity(bytes.length, 'byte')
  if (part === undefined) return `${whole}, ${size}`
  return `${whole}: ${part.name === '' ? '' : `${part.name}, `}${String(part.end - part.start)} of ${size}`
}
