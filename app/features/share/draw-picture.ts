/** Draws a picture on a canvas, with the typefaces that the page has loaded. */
import { FONTS, type Picture } from '../../../codec/index.ts'

/** Pixels of the file for each pixel of the picture, so that it is sharp on slides and in print. */
const SCALE = 2
/** Browsers draw nothing on a canvas that is higher. */
const MOST_HEIGHT = 16_000

const scaleFor = (height: number): number => Math.min(SCALE, MOST_HEIGHT / height)

/** The size of the PNG in pixels. */
export const measurePng = ({ width, height }: Picture): readonly [width: number, height: number] => [
  Math.floor(width * scaleFor(height)),
  Math.floor(height * scaleFor(height)),
]

/** The picture as PNG. Rejects with an Error whose message is a sentence for the reader. */
export async function pictureToPng(picture: Picture): Promise<Blob> {
  const { height, shapes } = picture
  const canvas = document.createElement('canvas')
  const scale = scaleFor(height)
  const [pngWidth, pngHeight] = measurePng(picture)
  canvas.width = pngWidth
  canvas.height = pngHeight
  const context = canvas.getContext('2d')!
  context.scale(scale, scale)
  for (const shape of shapes) {
    context.fillStyle = shape.fill
    if (!('text' in shape)) {
      if (shape.path === undefined) context.fillRect(shape.x, shape.y, shape.width, shape.height)
      else context.fill(new Path2D(shape.path))
      continue
    }
    const { text, x, y, font, size, isBold, isCentred, more } = shape
    const fontOf = (weight: number): string => `${String(weight)} ${String(size)}px ${FONTS[font]}`
    context.font = fontOf(isBold === true ? 600 : 400)
    context.textAlign = isCentred === true ? 'center' : 'left'
    context.fillText(text, x, y, shape.textLength)
    if (!more) continue
    const { width: before } = context.measureText(`${text} `)
    context.font = fontOf(400)
    context.fillStyle = more.fill
    context.fillText(more.text, x + before, y)
  }
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => {
      if (blob) resolve(blob)
      else reject(new Error('This browser cannot make a PNG of this size. The SVG can be saved.'))
    }, 'image/png'),
  )
}
