import { expect, it } from 'vitest'
import { BRACKET, drawBrackets } from './brackets.ts'

const BOX = { x: 100, y: 20, width: 5000, height: 40 }

it.each([1, 3, 500])('draws %i brackets at their own edge, open towards the content', (count) => {
  const fills = Array.from({ length: count }, (_, i) => `fill ${i}`)
  const [left, right] = [drawBrackets('left', fills, BOX), drawBrackets('right', fills, BOX)]
  const spinesOf = (boxes: typeof left): number[] =>
    boxes.filter(({ height }) => height === BOX.height).map(({ x }) => x)
  const lastSpine = BOX.x + BOX.width - BRACKET.stroke
  expect(spinesOf(left)).toEqual(fills.map((_, i) => BOX.x + i * BRACKET.pitch))
  expect(spinesOf(right)).toEqual(fills.map((_, i) => lastSpine - (count - 1 - i) * BRACKET.pitch))
  for (const { x, width } of [...left, ...right])
    expect([x >= BOX.x, x + width <= BOX.x + BOX.width]).toEqual([true, true])
})
