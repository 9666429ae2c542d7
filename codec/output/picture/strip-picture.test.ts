import { expect, it } from 'vitest'
import type { OffsetStrip } from '../../analysis/state/offset-strip.ts'
import type { StateValue } from '../../analysis/state/step.ts'
import type { StripCell } from '../../analysis/state/strip-cells.ts'
import { listPictureFaults, listTexts } from '../../testdata/picture-faults.ts'
import { stripPicture } from './strip-picture.ts'
import { pictureToSvg } from './to-svg.ts'

/** Every value has changed from one that the picture must not show. */
const known = (value: number, isInferred = false): StateValue<number> => ({
  frame: 0,
  path: '',
  value,
  isInferred,
  isChanged: true,
  before: 77_777,
})
const cell = (first: number, own?: Partial<StripCell>): StripCell => ({
  ...{ first, end: first + 1, kind: 'data', holds: { data: 1 }, batches: 1 },
  ...{ location: undefined, producerId: undefined, isChanged: true, ...own },
})
const consumer = (client: string, position: number) => ({
  client,
  group: 'g',
  isReadCommitted: false,
  position: known(position),
  committed: known(0),
})
const stripOf = (count: number, own?: Partial<OffsetStrip>): OffsetStrip => ({
  ...{ topic: 'orders', partition: 0, name: 'orders-0', isInFiles: false, omittedConsumers: 0, range: undefined },
  ...{ leader: known(1), leaderEpoch: known(0), isr: undefined, logStartOffset: known(0), lastStableOffset: undefined },
  logEndOffset: known(count),
  highWatermark: known(Math.floor(count / 2)),
  followers: [{ node: 2, logEndOffset: known(Math.floor(count / 2)), highWatermark: undefined }],
  consumers: [consumer('shipping', count)],
  cells: Array.from({ length: count }, (_, i) => cell(i)),
  ...own,
})

it.each([0, 1, 3, 12, 13, 500])('draws each of %i cells, bounds and positions once, without old values', (count) => {
  const picture = stripPicture(stripOf(count))
  const texts = listTexts(picture)
  expect(texts.filter((text) => /^\d+$/.test(text)).map(Number)).toEqual([...Array(count).keys()])
  for (const text of [`log end offset ${count}`, `high watermark ${count >> 1}`, `position ${count}`, 'committed 0'])
    expect(
      texts.filter((one) => one.includes(text)),
      text,
    ).toHaveLength(1)
  expect(texts.join()).not.toMatch(/77777|undefined|NaN|\*/)
  expect(listPictureFaults(picture)).toEqual([])
  expect(picture.width).toBeLessThan(1400)
})

it('puts a bound and a position before the cell with their offset', () => {
  const { shapes } = stripPicture(stripOf(4, { consumers: [consumer('shipping', 3)] }))
  const xOf = (text: string): number => shapes.find((shape) => 'text' in shape && shape.text === text)!.x
  for (const [text, offset] of [
    ['high watermark 2', 2],
    ['position 3', 3],
  ] as const) {
    expect(xOf(text)).toBeGreaterThan((xOf(`${offset - 1}`) + xOf(`${offset}`)) / 2)
    expect(xOf(text)).toBeLessThan(xOf(`${offset}`))
  }
})

it('names a position outside the log, marks what is inferred, and explains a fold', () => {
  const cells = [cell(0, { end: 900, kind: 'fold', holds: { data: 900 }, batches: 9 }), cell(900)]
  const picture = stripPicture(
    stripOf(901, { cells, logEndOffset: known(901, true), consumers: [consumer('c', 5000)] }),
  )
  expect(listTexts(picture)).toEqual(
    expect.arrayContaining([
      'position 5000',
      'log end offset 901*',
      '×900',
      'Offsets 0 to 899: 900 records, 9 batches.',
    ]),
  )
  expect(listTexts(picture).at(-1)).toMatch(/^\* Inferred/)
  expect(listPictureFaults(picture)).toEqual([])
})

it('keeps names as text, and long ones in their places', () => {
  const name = `<b>&\u0000${'日本'.repeat(40)}`
  const strip = stripOf(2, { name, cells: [cell(0, { label: name }), cell(1)], consumers: [consumer(name, 1)] })
  const picture = stripPicture(strip, { caption: name, theme: 'both' })
  expect(pictureToSvg(picture)).toContain('Partition &lt;b&gt;&amp;')
  expect(pictureToSvg(picture)).not.toContain('<b>')
  expect(pictureToSvg(picture)).not.toContain('\u0000')
  expect(listPictureFaults(picture)).toEqual([])
  expect(picture.shapes.filter(({ fill }) => !picture.darkFills!.has(fill))).toEqual([])
})
