import { expect, test } from 'vitest'
import { SteppedFrame } from '../../codec/testdata/stepped-frame.ts'
import { describeSteps } from './version-step.ts'

const noticeOf = ({ layout, steps }: SteppedFrame): string | null =>
  describeSteps([{ side: 'request', bytes: layout.bytes, step: steps.at(-1) }])

const IDS = ['AAAAAAAAAAAAAAAAAAAABQ', 'AAAAAAAAAAAAAAAAAAAABg']

test("one topic's id is lost and the other's set aside, each in its own sentence", async () => {
  const frame = new SteppedFrame('Fetch', 18, { topics: IDS.map((topicId) => ({ topicId })) }).step(11)
  await frame.set('body.Topics[0].Topic', 'mine')
  expect(noticeOf(frame.step(12))).toBe(
    "The request has lost TopicId in Topics where the topic's name was changed. Undo goes back. " +
      'The v12 request cannot carry TopicId of the other elements. Changing back restores only those values. ' +
      'Topic in the request is made up, so a broker will not know it.',
  )
  expect(frame.step(18).list('TopicId')).toEqual([expect.not.stringMatching(IDS[0]!), IDS[1]])
})

test('a replaced array is named with its fields', async () => {
  const topics = [{ partitions: [{ currentLeaderEpoch: 4, lastFetchedEpoch: 5 }] }]
  const frame = new SteppedFrame('Fetch', 12, { topics }).step(8)
  await frame.set('body.Topics[0].Partitions', [{ partition: 1 }])
  expect(noticeOf(frame)).toBe('The v8 request cannot carry CurrentLeaderEpoch, LastFetchedEpoch.')
  expect(noticeOf(frame.step(12))).toBe(
    'The request has lost CurrentLeaderEpoch, LastFetchedEpoch in Partitions, because that array was replaced or ' +
      'edited as bytes. Undo goes back.',
  )
})
