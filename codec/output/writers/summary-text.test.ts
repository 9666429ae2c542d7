/** The text of a summary for a large cluster. */
import { expect, it } from 'vitest'
import { ERROR } from '../../catalog/api-keys.ts'
import { Scene } from '../../testdata/scene.ts'
import { batchOf, onTopic, produce, produced, ten, times } from '../../testdata/scene-steps.ts'
import { formatSummary } from './summary-text.ts'

it('lists a quiet partition only if a finding names it', async () => {
  const scene = new Scene()
  const link = scene.connect()
  for (const i of times(60)) onTopic(link, `busy${i}`).call(10 * i, 'Produce v9', produce(ten), produced(0))
  const one = produce(await batchOf(1))
  onTopic(link, 'ledger').call(1000, 'Produce v9', one, produced(0))
  onTopic(link, 'eu.ledger').call(1100, 'Produce v9', one, produced(-1, ERROR.NOT_ENOUGH_REPLICAS))
  const names = formatSummary(scene.summary(), 'text').match(/(?<=^ {2})\S+-0(?= {2})/gm)!
  expect(names).toHaveLength(50)
  expect(names.filter((name) => !name.startsWith('busy'))).toEqual(['eu.ledger-0'])
})

it.each([
  [2, 2, 't0: 0, 2; t1: 0, 2  '],
  [60, 1, '; … (60 partitions of 60 topics)'],
  [1, 300, ', … (300 partitions of 1 topic)'],
])('fits an assignment of %i topics with %i partitions into a line', (topicCount, count, text) => {
  const topics = times(topicCount).map((i) => ({ topic: `t${i}`, partitions: times(count).map((n) => 2 * n) }))
  const assignments = [{ member: 'm', client: 'shop', topics, from: 0, to: null }]
  const groups = [{ group: 'g', protocol: 'classic', omitted: 0, assignments }]
  const line = formatSummary({ ...new Scene().summary(), groups }, 'text')
    .split('\n')
    .at(-2)!
  expect(line).toContain(text)
  expect(line.length).toBeLessThan(120)
})
