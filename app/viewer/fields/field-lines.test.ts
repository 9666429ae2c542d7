import { expect, it } from 'vitest'
import { decodeFrame, exampleFrame, getApi, listApis, SIDES } from '../../../codec/index.ts'
import { bracketsOf, describeCell } from './describe-cell.ts'
import { frameLines, locateCell } from './field-lines.ts'

it(
  'has a cell for every byte of every example, also of a truncated one, and closes every bracket',
  { tags: 'landing' },
  () => {
    for (const api of listApis())
      for (const side of SIDES) {
        const spec = { side, apiKey: api.apiKey, version: api.versions.hi }
        const whole = exampleFrame(api, side, spec.version)
        for (const bytes of [whole, whole.subarray(0, whole.length >> 1)]) {
          const lines = frameLines({ layout: decodeFrame(bytes, spec), opened: [] })
          const cells = lines.flatMap((line) => line.rows.map((row) => describeCell(line, row)))
          const label = `${api.name} ${side}, ${bytes.length} bytes`
          expect([...cells.map(({ start }) => start), bytes.length], label).toEqual([0, ...cells.map(({ end }) => end)])
          expect(new Set(cells.map(({ path }) => path)).size, label).toBe(cells.length)
          const depth = cells
            .map((cell) => bracketsOf(cell))
            .reduce((sum, { opens, closes }) => sum + opens.length - closes.length, 0)
          if (bytes === whole) expect(depth, label).toBe(0)
        }
      }
  },
)

it.each([
  [8, ''],
  [9, '(N+1)'],
])('notes how the count of an array is stored in Produce v%i', (version, note) => {
  const layout = decodeFrame(exampleFrame(getApi('Produce')!, 'request', version))
  const row = layout.row('body.TopicData.length')
  expect(describeCell({ layout, rows: [row] }, row)).toMatchObject({ value: '1 element', note })
})

it('finds an element by its first cell', () => {
  const layout = decodeFrame(exampleFrame(getApi('Produce')!, 'request', 9))
  const lines = frameLines({ layout, opened: [] })
  expect(locateCell(lines, 'body.TopicData[0].PartitionData[0].Records.batch[0].records[1]')).toEqual({
    line: 2,
    index: 0,
  })
  expect(locateCell(lines, 'body.Nowhere')).toBeUndefined()
})
