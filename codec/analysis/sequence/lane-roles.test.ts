/** The roles of brokers that lead several partitions. */
import { expect, it } from 'vitest'
import { Scene } from '../../testdata/scene.ts'
import { ALL_TOPICS, metadata } from '../../testdata/scene-steps.ts'
import { ConversationAnalysis } from '../analysis.ts'
import { drawFinding } from './finding-diagram.ts'

it.each([
  ['It waits for b-0.', 'leads b-0 +1', 1],
  ['It waits.', 'leads a-0 +1', 1],
  ['It waits for b-40.', 'leads b-40 +99', 50],
])('labels the broker of the step "%s" with "%s"', async (text, role, length) => {
  const scene = new Scene()
  const partitions = Array.from({ length }, (_, partitionIndex) => ({ partitionIndex, leaderId: 1 }))
  const topics = ['a', 'b'].map((name) => ({ name, partitions }))
  const frame = scene.connect().call(0, 'Metadata v9', ALL_TOPICS, { ...metadata(1), topics })
  const analysis = new ConversationAnalysis(scene.list)
  for (const [i, bytes] of scene.frames.entries()) analysis.search(i, bytes, [])
  const evidence = [{ title: 'A wait', text, frames: [{ frame, paths: [] }], events: [] }]
  const { lanes } = await drawFinding(() => Promise.resolve(new Map()), analysis, evidence, [])
  expect(lanes.at(-1)!.detail).toBe(role)
})
