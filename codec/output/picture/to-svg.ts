/**
 * A picture as SVG, with real text elements. Only a picture for both themes has a style sheet, which a strict CSP
 * refuses inline.
 */
import { FONTS, type Picture, type PictureShape } from './shapes.ts'

export function pictureToSvg({ width, height, title, shapes, darkFills }: Picture): string {
  const size = `width="${String(width)}" height="${String(height)}" viewBox="0 0 ${String(width)} ${String(height)}"`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="${FONTS.sans}" shape-rendering="crispEdges" xml:space="preserve">`,
    ...(title === '' ? [] : [`<title>${escaped(title)}</title>`]),
    ...(darkFills ? [darkStyle(shapes, darkFills)] : []),
    ...shapes.map(shapeText),
    '</svg>\n',
  ].join('\n')
}

function darkStyle(shapes: readonly PictureShape[], darkFills: ReadonlyMap<string, string>): string {
  const fills = new Set(
    shapes.flatMap((shape) => ('text' in shape && shape.more ? [shape.fill, shape.more.fill] : [shape.fill])),
  )
  const rules = [...fills].map((fill) => `[fill="${fill}"]{fill:${darkFills.get(fill) ?? fill}}`)
  return `<style>@media (prefers-color-scheme:dark){${rules.join('')}}</style>`
}

function shapeText(shape: PictureShape): string {
  const [x, y] = [number(shape.x), number(shape.y)]
  if (!('text' in shape) && shape.path !== undefined)
    return `<path d="${shape.path}" fill="${shape.fill}" shape-rendering="auto"/>`
  if (!('text' in shape))
    return `<rect x="${x}" y="${y}" width="${number(shape.width)}" height="${number(shape.height)}" fill="${shape.fill}"/>`
  const { text, font, size, fill, isBold, isCentred, textLength, more } = shape
  const family = font === 'sans' ? '' : ` font-family="${FONTS[font]}"`
  const weight = isBold === true ? ' font-weight="600"' : ''
  const anchor = isCentred === true ? ' text-anchor="middle"' : ''
  const length = textLength === undefined ? '' : ` textLength="${number(textLength)}"`
  return `<text x="${x}" y="${y}"${family} font-size="${number(size)}"${weight}${anchor}${length} fill="${fill}">${escaped(text)}${more ? moreText(more) : ''}</text>`
}

const moreText = ({ text, fill }: { readonly text: string; readonly fill: string }): string =>
  ` <tspan font-weight="400" fill="${fill}">${escaped(text)}</tspan>`

const number = (value: number): string => String(Math.round(value * 100) / 100)

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' }

const escaped = (text: string): string => text.replace(/[&<>]/g, (character) => ENTITIES[character]!)
