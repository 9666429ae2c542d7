import { expect, it } from 'vitest'
import { decodeFrame, exampleFrame, framePicture, frameParts, getApi, type PictureOptions } from '../index.ts'
import { addBrackets } from './brackets.ts'
import { COLOURS } from './colours.ts'
import { shownParts } from './shown-parts.ts'

const layout = decodeFrame(exampleFrame(getApi('Produce')!, 'request', 9), { side: 'request' })
const fills = (options: PictureOptions) => framePicture(layout, options).shapes.map(({ fill }) => fill)

it('fits every field of the Produce example on one slide, in type of at least 18 pixels', () => {
  const { width, height, shapes } = framePicture(layout, {
    slide: true,
    legend: true,
    brackets: true,
    caption: 'Produce',
  })
  expect([width, height]).toEqual([1920, 1080])
  const texts = shapes.filter((shape) => 'text' in shape)
  expect(Math.min(...texts.map(({ size }) => size))).toBeGreaterThanOrEqual(18)
  expect(texts.map(({ text }) => text)).toEqual(
    expect.arrayContaining([...frameParts(layout).map(({ name }) => name), 'RecordBatch', 'records[2]']),
  )
  expect(shapes.filter(({ x, y }) => x < 0 || y < 0 || x > width || y > height)).toEqual([])
})

it.each([0, 10, 120])('closes each bracket that it opens, from byte %i on', (start) => {
  const stack: string[] = []
  for (const { brackets } of addBrackets(layout, shownParts(layout, { start, end: layout.bytes.length }, false))) {
    stack.push(...brackets!.opens)
    for (const region of brackets!.closes) expect(stack.pop()).toBe(region)
  }
  expect(stack).toEqual([])
})

it('colours only the highlighted field, and can omit the background', () => {
  const { paper, regions } = COLOURS.light
  expect(fills({ highlight: { start: 8, end: 12 } }).filter((fill) => fill === regions.header.tint)).toHaveLength(1)
  expect(fills({})).toContain(paper)
  expect(fills({ transparent: true })).not.toContain(paper)
})
