import { expect, it } from 'vitest'
import { type ArrowRow, type Diagram, withUsedLanes } from '../../analysis/sequence/diagram.ts'
import { sequencePicture } from './sequence-picture.ts'
import { textWidth } from './shapes.ts'
import { pictureToSvg } from './to-svg.ts'

const lane = (name: string, kind: 'client' | 'broker') => ({
  id: name,
  name,
  kind,
  section: '',
  detail: '',
  parties: 1,
})
const label = (text: string) => ({ frame: 0, parts: [{ kind: 'text', text } as const] })
const arrow = (own: Partial<ArrowRow>): ArrowRow => ({
  kind: 'exchange',
  index: 0,
  time: 1_500_000,
  stateFrame: 0,
  bars: [],
  folded: 0,
  range: undefined,
  exchange: 0,
  from: 1,
  to: 2,
  title: 'Produce',
  count: 1,
  client: undefined,
  request: undefined,
  response: undefined,
  isFailed: false,
  ...own,
})

const diagram: Diagram = withUsedLanes({
  lanes: [lane('idle', 'client'), lane('<script>&', 'client'), lane('Broker 1', 'broker')],
  rows: [
    arrow({ request: label('orders-2, 1 record'), response: label('BaseOffset 7') }),
    arrow({ kind: 'request', request: label('w'.repeat(500)), bars: [{ lane: 2, slot: 0, part: 'start' }] }),
    arrow({ kind: 'response', from: 2, to: 1, bars: [{ lane: 2, slot: 0, part: 'end' }] }),
    arrow({ from: 2, to: 2 }),
  ],
})

it('draws the lanes that are used, with names and values as text', () => {
  const svg = pictureToSvg(sequencePicture(diagram, { caption: 'a < b' }))
  expect(svg).toContain('>&lt;script&gt;&amp;</text>')
  expect(svg).toContain('orders-2, 1 record → BaseOffset 7')
  expect(svg).toContain('<title>a &lt; b</title>')
  expect(svg).not.toMatch(/idle|<script|NaN/)
})

it('keeps everything within the picture', () => {
  const { width, height, shapes } = sequencePicture(diagram)
  for (const shape of shapes) {
    const own =
      'text' in shape ? textWidth(shape.text + (shape.more?.text ?? ''), { ...shape, isBold: false }) : shape.width
    const left = 'text' in shape && shape.isCentred === true ? shape.x - own / 2 : shape.x
    expect([left >= 0, left + own <= width, shape.y <= height]).toEqual([true, true, true])
  }
})

const story = withUsedLanes({
  lanes: [lane('A', 'client'), { ...lane('B', 'broker'), detail: 'leader' }, lane('C', 'broker'), lane('D', 'client')],
  rows: [
    arrow({ from: 0, to: 1 }),
    arrow({ from: 2, to: 1, title: 'Fetch' }),
    arrow({ from: 3, to: 1, title: 'Heartbeat' }),
  ],
})
const textsFromLeft = (shown: Diagram): string[] =>
  sequencePicture(shown)
    .shapes.flatMap((shape) => ('text' in shape ? shape : []))
    .sort((a, b) => a.x - b.x)
    .map(({ text }) => text)

it('keeps the order of the lanes, puts each label over its arrow, and gives times a unit', () => {
  expect([...new Set(textsFromLeft(story))]).toEqual(['1.500 s', 'A', 'Produce', 'B', 'Fetch', 'C', 'Heartbeat', 'D'])
})

it('shows the roles of a story', () => {
  expect(textsFromLeft({ ...story, hasRoles: true })).toContain('leader')
})

it.each([1, 3, 500])('shows all of a note of %i sentences, and its time once', (count) => {
  const title = Array.from({ length: count }, (_, i) => `The ISR of levels-${i} lacked broker 3 for a while.`).join(' ')
  const note = { ...arrow({}), kind: 'fold', isOpen: false, title, counts: [] } as const
  const texts = sequencePicture({ lanes: diagram.lanes, rows: [note] }).shapes.flatMap((one) =>
    'text' in one ? one.text : [],
  )
  expect(texts.slice(diagram.lanes.length).join(' ')).toBe(`1.500 s ${title}`)
})

it.each([1, 3, 500])('shows a label of %i partitions up to its offset, above its arrow', (count) => {
  const text = Array.from({ length: count }, (_, i) => `shipments-international-${i}, 1 record`).join('; ')
  const rows = [arrow({ from: 0, to: 1, request: label(text), response: label('BaseOffset 7') })]
  const { shapes, height } = sequencePicture({ lanes: diagram.lanes, rows })
  const texts = shapes.filter((one) => 'text' in one).slice(diagram.lanes.length + 1)
  expect(texts.map((one) => one.more?.text ?? one.text).join(' ')).toBe(`${text} → BaseOffset 7`)
  expect(texts.at(-1)!.y).toBeLessThan(shapes.findLast((one) => 'path' in one)!.y)
  expect(height === sequencePicture({ lanes: diagram.lanes, rows: [arrow({ from: 0, to: 1 })] }).height).toBe(
    count === 1,
  )
})

it('shows all of a name in the caption that is wider than the picture', () => {
  const name = 'grüppe.'.repeat(30)
  const { shapes } = sequencePicture({ lanes: diagram.lanes, rows: [] }, { caption: `Group ${name}` })
  expect(shapes.flatMap((one) => ('text' in one ? one.text : [])).join('')).toContain(name)
})
