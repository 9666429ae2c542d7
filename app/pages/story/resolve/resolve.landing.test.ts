/** How queries find arrows, and what the author of a story is told if they do not. */
import { expect, it } from 'vitest'
import { readRecording } from '../../../../scripts/stories/load-stories.ts'
import type { StoryStep } from '../story.ts'
import { resolveVariant } from './resolve.ts'

const recording = await readRecording('group-eager')

const resolve = (...steps: readonly Partial<StoryStep>[]) =>
  resolveVariant(
    {
      id: '',
      label: '',
      recording: 'group-eager',
      lanes: recording.lanes.map(({ name }) => [name, ''] as const),
      state: ['group:shipping'],
      intro: [],
      steps: steps.map((step, i) => ({ id: `step-${i}`, title: '', text: '', arrows: {}, bytes: [], ...step })),
      ending: { text: [], settings: [] },
    },
    recording,
  ).steps

const BEAT = { beat: { response: 'Heartbeat', where: { ErrorCode: 'REBALANCE_IN_PROGRESS' } } }

it('searches after the step before, and reads both sides of an exchange', () => {
  const [, step] = resolve(
    { arrows: BEAT },
    {
      arrows: { sync: { request: 'SyncGroup', from: '{beat.to}' } },
      text: '{sync.from}, {sync.GenerationId:word}, {sync.response.Partitions:list}, {beat.ErrorCode:name}',
    },
  )
  expect(step!.text).toBe('shipping-1, two, 0 and 1, REBALANCE_IN_PROGRESS')
  expect(step!.rows.map(({ kind }) => kind)).toEqual(['request'])
})

it('draws an arrow that wins a race in the step before', () => {
  const [first, second] = resolve(
    { arrows: { ...BEAT, sync: { request: 'SyncGroup', after: 'beat' } } },
    { arrows: { commit: { request: 'OffsetCommit', since: 'beat' }, offsets: { request: 'OffsetFetch' } } },
  )
  expect(first!.rows.map(({ title }) => title)).toEqual(['Heartbeat', 'OffsetCommit', 'SyncGroup'])
  expect(second!.rows.map(({ title }) => title)).toEqual(['OffsetFetch'])
})

it('marks as changed what differs from the step before, even if its frames are not drawn', () => {
  const [, step] = resolve({ arrows: BEAT }, { arrows: { fetch: { request: 'OffsetFetch' } } })
  expect(step!.state).toMatchObject([{ generation: { value: 2, before: 1, isChanged: true } }])
})

it('lets selectors see only the partition of their arrow', () => {
  const commit = { request: 'OffsetCommit', partition: 'orders-2' }
  const [step] = resolve({ arrows: { commit }, text: '{commit.PartitionIndex:list}' })
  expect(step!.text).toBe('2')
})

it.each<[string, Partial<StoryStep>]>([
  ['No arrow matches vote', { arrows: { vote: { request: 'Vote' } } }],
  ['The Heartbeat response has no field Nothing', { text: '{beat.Nothing}' }],
  ['There is no arrow other', { text: '{other.ErrorCode}' }],
  ['beat has no field Nothing', { bytes: [{ of: 'beat', fields: ['Nothing'] }] }],
  ['Two arrows have the name beat', { arrows: BEAT }],
  ['asked at', { arrows: { asked: { requestOf: 'beat' } } }],
])('names the step in the error "%s"', (message, step) =>
  expect(() => resolve({ arrows: BEAT }, step)).toThrow(`group-eager, step-1: ${message}`),
)
