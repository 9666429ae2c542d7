/** Checks of a picture that need no renderer. Widths are upper bounds, so they hold in any font. */
import { type Picture, textWidth } from '../output/picture/shapes.ts'

export const listTexts = ({ shapes }: Picture): string[] =>
  shapes.flatMap((shape) => ('text' in shape ? shape.text : []))

/** What leaves the picture, and the texts that overlap. */
export function listPictureFaults({ width, height, shapes }: Picture): string[] {
  const boxes = shapes.map((shape) => {
    if (!('text' in shape)) return { ...shape, text: undefined }
    const own = textWidth(shape.text, shape)
    const x = shape.isCentred ? shape.x - own / 2 : shape.x
    return { text: shape.text, x, y: shape.y - 0.75 * shape.size, width: own, height: shape.size }
  })
  const texts = boxes.filter(({ text }) => text !== undefined)
  const outside = boxes.filter(
    (box) => !(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height),
  )
  const overlaps = texts.flatMap((a, i) =>
    texts
      .slice(i + 1)
      .filter((b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height)
      .map((b) => `${a.text!} overlaps ${b.text!}`),
  )
  return [...outside.map(({ text }) => `${text ?? 'a box'} is outside`), ...overlaps]
}