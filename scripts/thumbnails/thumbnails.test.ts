import { expect, it } from 'vitest'
import type { Drawing } from '../../app/features/thumbnail/drawing.ts'
import { STORY_STEPS_BY_ERROR } from '../../codec/explain/story-steps.ts'
import { resolveStory, STORIES } from '../stories/load-stories.ts'
import { drawChosen, drawDefault } from './draw-story.ts'
import { drawFront } from './front.ts'
import { drawSamples } from './samples.ts'
import { drawErrorSteps } from './thumbnails.ts'
import { drawUnits } from './units.ts'

function textOf(drawing: Drawing): string[] {
  switch (drawing.kind) {
    case 'arrows':
      return drawing.arrows.map(
        ({ from, to, title, label }) =>
          `${drawing.lanes[from]!} > ${drawing.lanes[to]!}: ${[title, label.map(({ text }) => text).join('')].join(' ').trim()}`,
      )
    case 'fields':
      return drawing.lines.flatMap(({ fields }) => fields.map(({ prefix, hex, value }) => `${prefix}|${hex}|${value}`))
    case 'strip':
      return drawing.lines.map(({ cells }) => cells.map(({ kind, label }) => `${kind}:${label}`).join(' '))
    case 'text':
      return drawing.lines.map((spans) => spans.map(({ text, look }) => (look ? `<${text}>` : text)).join(''))
  }
}

it('draws the units from their recordings and frames', async () => {
  const units = await drawUnits()
  const text = (id: string): string[] => textOf(units[id]![0]!)
  expect(text('replication')).toEqual([
    'producer > leader: Produce Acks -1',
    'leader > follower: Fetch 1 record',
    'follower > leader: Fetch FetchOffset 1',
    'leader > producer: Produce BaseOffset 0',
  ])
  expect(text('versions')).toEqual(['|00 63|99', '|00 23|UNSUPPORTED_VERSION'])
  expect(text('classic')).toEqual(['00 07|6c 65 74 …|"letters"', '08|6c 65 74 …|"letters"'])
  expect(text('compaction')).toEqual(['removed:apple removed:pear data:apple data:plum data:pear data:fig'])
  expect(text('crash')).toEqual(['data:order-1001 removed:order-1002', 'data:order-1001 data:order-1003'])
  // An exercise's answer is not given away.
  expect(text('header-exercises')).toEqual(['|00 00|0', '|·· ·· ·· ··|?'])
})

it('draws any story with two to four arrows on two lanes', async () => {
  for (const { id } of STORIES) {
    const drawing = drawDefault(await resolveStory(id))
    if (drawing.kind !== 'arrows') throw new TypeError(id)
    expect([2, 3, 4], id).toContain(drawing.arrows.length)
    expect(drawing.lanes, id).toHaveLength(2)
  }
})

it('shows on the front page which partitions the old member keeps', async () => {
  const { units } = await drawFront()
  expect(textOf(units['group']![0]!)).toEqual([
    'shipping-2 > Broker 2: JoinGroup with its member id',
    'Broker 2 > shipping-1: SyncGroup orders [0, 1]',
  ])
})

it('refuses an arrow that the story lacks', async () => {
  const story = await resolveStory('replication')
  expect(() => drawChosen(story, [['produce', 'Vote request']])).toThrow('There is no arrow "Vote request".')
})

it('has the arrows of every step that an error answer links to', async () => {
  const steps = await drawErrorSteps()
  expect(Object.values(STORY_STEPS_BY_ERROR).filter(({ href }) => !steps[href])).toEqual([])
  expect(textOf(steps['learn/leader-change/#not-leader']![0]!).at(-1)).toMatch(/: NOT_LEADER_OR_FOLLOWER$/)
})

it('marks the mistake and the error of the samples', async () => {
  const samples = await drawSamples()
  const text = (title: string): string[] => textOf(samples[title]![0]!)
  expect(samples['A typical mistake']).toMatchObject([
    { lines: [expect.arrayContaining([{ text: '00', look: 'mistake' }]), expect.anything(), expect.anything()] },
  ])
  expect(text('An error message').at(-1)).toContain('<UNKNOWN_MEMBER_ID>')
  expect(text('Avro records')).toEqual(['|00 00 00 15|21', '|70 69 …|"pier-7"'])
})
