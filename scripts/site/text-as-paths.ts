/** Draws text as SVG paths in the fonts of the site, so that pictures look the same on machines without these fonts. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { create, type Font } from 'fontkit'

const FILES = {
  sans: '@fontsource-variable/source-sans-3/files/source-sans-3-latin-wght-normal.woff2',
  mono: '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2',
}

export interface TextStyle {
  readonly font: keyof typeof FILES
  readonly weight: number
  /** In pixels, like `font-size`. */
  readonly size: number
  /** As a fraction of the size, like `letter-spacing` in `em`. */
  readonly spacing?: number
}

export interface DrawnText {
  /** The advance: up to where the next character would start. */
  readonly width: number
  /** The `d` of a path. Its baseline starts at 0, 0. */
  readonly path: string
}

/** The glyphs of a text in one line. Throws for a character that the font does not have. */
export function drawText(text: string, style: TextStyle): DrawnText {
  const font = fontOf(style)
  const scale = style.size / font.unitsPerEm
  const { glyphs, positions } = font.layout(text)
  let width = 0
  let path = ''
  for (const [index, glyph] of glyphs.entries()) {
    if (glyph.id === 0) throw new Error(`The font ${style.font} lacks a character of "${text}"`)
    path += glyph.path.scale(scale, -scale).translate(width, 0).toSVG()
    width += positions[index]!.xAdvance * scale + (style.spacing ?? 0) * style.size
  }
  return { width, path }
}

const { resolve } = createRequire(import.meta.url)
const fonts = new Map<string, Font>()

function fontOf({ font, weight }: TextStyle): Font {
  return fonts.getOrInsertComputed(`${font} ${weight}`, () => {
    const file = create(readFileSync(resolve(FILES[font])))
    if (!('getVariation' in file)) throw new TypeError(`${FILES[font]} is a collection of fonts`)
    return file.getVariation({ wght: weight })
  })
}
