import { describe, expect, test } from 'vitest'
import { decodeFrame, exampleFrame, getApi, listApis, SIDES, type Layout, type Side } from '../../../codec/index.ts'
import { findLabels, measureLabel, placeLabels } from './labels.ts'

function exampleLayout(name: string, side: Side, version = getApi(name)!.versions.hi): Layout {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
}

const allLabels = (layout: Layout) => findLabels(layout, 0, layout.bytes.length)

describe('the labels of a grid', () => {
  const produce = allLabels(exampleLayout('Produce', 'request', 13))

  test('name regions, and elements as the tree does', () => {
    expect(produce.map(({ text }) => text).join(' ')).toBe(
      'frame size header body TopicData[0] PartitionData[0] RecordBatch[0] Record[0] Record[1] Record[2]',
    )
  })

  test('go left of their tick where they would leave the grid', () => {
    const placed = [...placeLabels(produce, 16).values()]
    expect(placed.filter(({ isLeft }) => isLeft).map(({ text }) => text)).toEqual(['PartitionData[0]'])
  })

  test('prefer an element to a region, and keep its number if the name has no room', () => {
    const placed = placeLabels(
      [
        { offset: 3, text: 'body', isElement: false },
        { offset: 4, text: 'PartitionResponses[12]', isElement: true },
      ],
      8,
    )
    expect([placed.get(3)!.text, placed.get(4)!.text]).toEqual(['', '[12]'])
  })

  test('name a region that starts in the last column', () => {
    expect(placeLabels([{ offset: 15, text: 'body', isElement: false }], 16).get(15)?.text).toBe('body')
  })

  test.each([8, 16] as const)('never overlap or leave a row of %i bytes, in any example', (columns) => {
    for (const { name } of listApis())
      for (const side of SIDES) {
        const spans = [...placeLabels(allLabels(exampleLayout(name, side)), columns)]
          .filter(([, { text }]) => text !== '')
          .map(([offset, { text, isLeft }]) => {
            const from = isLeft ? offset - measureLabel(text) : offset
            return {
              from,
              to: isLeft ? offset : offset + measureLabel(text) - (text.endsWith(']') ? 0 : 0.25),
              row: Math.floor(offset / columns),
            }
          })
          .sort((a, b) => a.from - b.from)
        spans.forEach(({ from, to, row }, i) => {
          expect(from).toBeGreaterThanOrEqual(Math.max(row * columns, spans[i - 1]?.to ?? 0))
          expect(to).toBeLessThanOrEqual((row + 1) * columns)
        })
      }
  })
})
