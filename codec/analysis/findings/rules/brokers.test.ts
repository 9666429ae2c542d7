/** That a partition stayed with a dead broker needs proof. */
import { expect, it } from 'vitest'
import { API } from '../../../catalog/api-keys.ts'
import { Scene } from '../../../testdata/scene.ts'
import { ALL_TOPICS, metadata, onTopic, produce, produced, ten } from '../../../testdata/scene-steps.ts'

it.each([
  ['listed with it again', ['a', 'b'], API.Fetch, ['a-0', 'b-0']],
  ['not all listed again', ['a'], API.Fetch, ['a-0']],
  ['listed, but later Metadata was left out', ['a', 'b'], API.Metadata, []],
])('names the partitions that no broker took over, if they are %s', (_, listed, omittedApi, expected) => {
  const scene = new Scene()
  const [alive, dead] = [scene.connect(), scene.connect('shop', 2)]
  for (const topic of ['a', 'b']) onTopic(alive, topic).call(0, 'Metadata v9', ALL_TOPICS, metadata(2))
  for (const topic of ['a', 'b']) onTopic(dead, topic).call(10, 'Produce v9', produce(ten), produced(0))
  dead.close(1000, 'broker')
  scene.connect('', 2, 1050).refuse()
  for (const topic of listed) onTopic(alive, topic).call(8000, 'Metadata v9', ALL_TOPICS, metadata(2))
  scene.list.omitted.push({ scope: 'all', connection: -1, from: 9e6, to: 20e6, apiKeys: [omittedApi] })
  const { message } = scene.summary().findings.find(({ code }) => code === 'broker-down')!
  expect(/No other broker took over.*/.exec(message)?.[0].match(/[ab]-0/g) ?? []).toEqual(expected)
})
