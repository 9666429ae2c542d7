/** Fits a picture to a 16:9 slide. */
import type { Picture, Shape } from './shapes.ts'

export type Drawing = Pick<Picture, 'width' | 'height' | 'shapes'>

const ASPECT = 9 / 16
const MIN_LAYOUT_WIDTH = 480
const BISECTIONS = 8

/** The narrowest layout that fits has the largest type once it is scaled to the slide. */
export function fitSlide(draw: (width: number) => Drawing, width = 1920): Drawing {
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
  const shapes = drawing.shapes.map((shape): Shape => {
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
