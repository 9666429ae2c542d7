/** What a picture consists of, and how wide its texts are. */

/** Boxes and texts, from back to front. Sizes are in pixels, and the origin is at the top left. */
export interface Picture {
  readonly width: number
  readonly height: number
  /** What the picture shows, in words. */
  readonly title: string
  readonly shapes: readonly PictureShape[]
  /** For each fill, its replacement under a dark colour scheme; undefined for a picture with one theme. */
  readonly darkFills?: ReadonlyMap<string, string>
  /**
   * Only for a worksheet.
   * @internal
   */
  readonly sheet?: {
    /** Whether it prints on one A4 page, at a size that leaves room to write. Browsers cut off a slide. */
    readonly fitsPage: boolean
    /** An answer that its caption has. */
    readonly givenAway: string | undefined
  }
}

/** What a worksheet can leave blank. */
export const BLANKS = ['names', 'values', 'bytes'] as const
export type Blank = (typeof BLANKS)[number]

/** In place of the two digits of a byte that is left blank. */
export const BLANK_BYTE = '  '

/** The height of a line of handwriting: 7 mm on paper. */
export const WRITING_HEIGHT = 28

export type PictureShape = PictureBox | Text

/** Where fields are drawn; they take the height that they need. */
export interface Area {
  readonly left: number
  readonly top: number
  readonly width: number
  /** Saves height: array elements share lines, and long fields are truncated. */
  readonly isDense?: boolean
  /** A diagram continues in further panels to the right, as many as fit. */
  readonly hasPanels?: boolean
  /** What needs room for handwriting. */
  readonly blank?: readonly Blank[]
}

export interface PictureBox {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly fill: string
  /** SVG path data within the box. With it, only this is filled. */
  readonly path?: string
}

export interface Text {
  readonly text: string
  /** The middle of a centred text, otherwise its left edge. */
  readonly x: number
  /** The baseline. */
  readonly y: number
  readonly font: keyof typeof FONTS
  readonly size: number
  readonly fill: string
  readonly isBold?: boolean
  readonly isCentred?: boolean
  /** The width to fit the text to. Glyph widths vary by font, and WebKit rounds them to whole pixels. */
  readonly textLength?: number
  /** Follows the text after a space, in the usual weight. */
  readonly more?: { readonly text: string; readonly fill: string }
}

/** The typefaces of the page, then those that systems have. */
export const FONTS = {
  sans: "'Source Sans 3 Variable', 'Source Sans 3', 'Segoe UI', 'Helvetica Neue', Arial, sans-serif",
  mono: "'JetBrains Mono Variable', 'JetBrains Mono', Menlo, Consolas, 'DejaVu Sans Mono', monospace",
}

/** The width of a character in em, for the widest typeface that a system may use instead of ours: DejaVu Sans. */
const WIDTHS: readonly (readonly [characters: RegExp, width: number])[] = [
  [/[ijl|!'.,:; I]/, 0.35],
  [/[frtJ()[\]{}"/\\-]/, 0.5],
  [/[mwMW@%…]/, 1],
  [/[A-Z&#+=<>~]/, 0.84],
  [/[\p{Emoji_Presentation}\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}\uff00-\uffe6]/u, 1.4],
  [/[ -~]/, 0.64],
]
const BOLD = 1.1
/** A sum of widths depends a little on its order. */
const ROUNDING = 1e-6
/** The width of a byte in monospaced type; other characters can come from a wider typeface. */
export const MONO = 0.602

/** An upper bound for the width of a text. */
export function textWidth(text: string, { font, size, isBold }: Pick<Text, 'font' | 'size' | 'isBold'>): number {
  let width = 0
  for (const character of text) {
    const own = WIDTHS.find(([characters]) => characters.test(character))?.[1] ?? 0.9
    width += font === 'mono' && /[ -~]/.test(character) ? MONO : own
  }
  return width * size * (isBold === true ? BOLD : 1)
}

/** The text, or as much of it as fits, with an ellipsis. */
export function fittingText(text: string, width: number, style: Pick<Text, 'font' | 'size' | 'isBold'>): string {
  if (textWidth(text, style) <= width) return text
  let room = width - textWidth('…', style)
  let fitting = ''
  for (const letter of text) {
    room -= textWidth(letter, style)
    if (room < 0) break
    fitting += letter
  }
  return fitting === '' ? '' : `${fitting.trimEnd()}…`
}

/** Wraps the text to this width, of which the first line lacks `indent`. A word that is too long for a line is broken. */
export function textLines(
  text: string,
  width: number,
  style: Pick<Text, 'font' | 'size' | 'isBold'>,
  indent = 0,
): string[] {
  const lines = ['']
  let used = indent
  const breakLine = (): void => {
    lines.push('')
    used = 0
  }
  for (const word of text.trim().split(/\s+/)) {
    const spaced = lines.at(-1) === '' ? word : ` ${word}`
    const fits = used + textWidth(spaced, style) <= width + ROUNDING
    if (!fits && used > 0) breakLine()
    for (const letter of fits ? spaced : word) {
      const own = textWidth(letter, style)
      if (!fits && used > 0 && used + own > width) breakLine()
      lines.push(lines.pop()! + letter)
      used += own
    }
  }
  return lines
}
