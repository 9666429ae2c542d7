import { describe, expect, test } from 'vitest'
import { SteppedFrame } from '../../testdata/stepped-frame.ts'

const PARTITIONS = 'body.Topics[0].Partitions'
const LOST = [{ name: 'LastFetchedEpoch', array: 'Partitions', cause: 'array' }]

/** Partitions with these numbers and the epochs 5, 6 and so on, which v11 hides. */
function fetchAt11(numbers = [0, 1]): SteppedFrame {
  const partitions = numbers.map((partition, i) => ({ partition, lastFetchedEpoch: 5 + i }))
  return new SteppedFrame('Fetch', 12, { topics: [{ topic: 'mine', partitions }], rackId: 'rack' }).step(11)
}

const epochsAt12 = (frame: SteppedFrame): unknown[] => frame.step(12).list('LastFetchedEpoch')

describe('edits by field', () => {
  test('a partition that gets the number of a removed one keeps its own epoch', async () => {
    const frame = fetchAt11()
    await frame.edit({ op: 'remove', path: `${PARTITIONS}[0]` })
    await frame.set(`${PARTITIONS}[0].Partition`, 0)
    expect([epochsAt12(frame), frame.givenUp]).toEqual([[6], []])
  })

  test('swapped numbers do not swap the epochs', async () => {
    const frame = fetchAt11()
    await frame.set(`${PARTITIONS}[0].Partition`, 1)
    await frame.set(`${PARTITIONS}[1].Partition`, 0)
    expect(epochsAt12(frame)).toEqual([5, 6])
  })

  test('Remove then Duplicate is an edit, although the bytes are equal', async () => {
    const frame = fetchAt11([0, 0])
    const { bytes } = frame.layout
    await frame.edit({ op: 'remove', path: `${PARTITIONS}[0]` })
    await frame.edit({ op: 'insert', path: PARTITIONS, value: { partition: 0 } })
    expect([frame.layout.bytes, epochsAt12(frame)]).toEqual([bytes, [6, -1]])
  })

  test('edits that move nothing, or cancel out, leave the steps as they were', async () => {
    const frame = fetchAt11()
    const { steps } = frame
    await frame.set('body.Topics[0].Topic', 'longer')
    expect(frame.steps).toBe(steps)
    await frame.edit({ op: 'move', path: `${PARTITIONS}[0]`, to: 1 })
    await frame.edit({ op: 'insert', path: 'body.Topics', index: 0, follow: true })
    await frame.edit({ op: 'move', path: 'body.Topics[1].Partitions[0]', to: 1 })
    await frame.edit({ op: 'remove', path: 'body.Topics[0]' })
    expect(frame.steps).toStrictEqual(steps)
  })

  test('a new value of an element gives up the arrays in it', async () => {
    const frame = fetchAt11()
    await frame.set('body.Topics[0]', { topic: 'mine', partitions: [{ partition: 1 }, { partition: 0 }] })
    expect([epochsAt12(frame), frame.givenUp]).toEqual([[-1, -1], LOST])
  })

  test('the origins of 10,000 partitions take a few numbers', async () => {
    const frame = fetchAt11(Array.from({ length: 10_000 }, (_, i) => i))
    await frame.edit({ op: 'move', path: `${PARTITIONS}[10]`, to: 5000 })
    expect(JSON.stringify(frame.steps[0]!.origins).length).toBeLessThan(200)
  })

  test("a group's topics keep their names while another group is first", async () => {
    const frame = new SteppedFrame('OffsetFetch', 7, { groupId: 'a', topics: [{ name: 'mine' }] }).step(10)
    await frame.edit({ op: 'insert', path: 'body.Groups', index: 0, value: { groupId: 'b', topics: [{}] } })
    await frame.step(7).set('body.GroupId', 'c')
    await frame.step(10).edit({ op: 'remove', path: 'body.Groups[0]' })
    expect(frame.step(7).list('Name')).toEqual(['mine'])
  })
})

describe('edits of bytes', () => {
  test('overwritten bytes, and a longer name, move nothing', () => {
    const frame = fetchAt11()
    const { steps } = frame
    frame.write(frame.start(`${PARTITIONS}[0].Partition`) + 3, 1, [9])
    frame.write(frame.start('body.Topics[0].Topic') + 3, 0, [0x61])
    expect(frame.steps).toBe(steps)
    expect(epochsAt12(frame)).toEqual([5, 6])
  })

  test('a frame that is broken outside the array and repaired keeps its values', () => {
    const frame = fetchAt11()
    const { length } = frame.layout.bytes
    frame.write(length - 1, 1, [], 'leave').write(length - 1, 0, [0x61], 'leave')
    frame.write(length, 0, [0], 'leave').write(length, 1, [], 'leave')
    expect([epochsAt12(frame), frame.givenUp]).toEqual([[5, 6], []])
  })

  test.each(['follow', 'leave'] as const)("an element's bytes that go and come are unknown (%s)", (policy) => {
    const frame = fetchAt11()
    const [start, next] = [frame.start(`${PARTITIONS}[0]`), frame.start(`${PARTITIONS}[1]`)]
    const bytes = [...frame.layout.bytes.subarray(start, next)]
    frame.write(start, bytes.length, [], policy).write(policy === 'leave' ? next : start, 0, bytes, policy)
    expect([epochsAt12(frame), frame.givenUp?.map(({ name }) => name)]).toEqual([[-1, -1], ['LastFetchedEpoch']])
  })

  test('another count gives the values up', async () => {
    const frame = fetchAt11()
    const [start, next] = [frame.start(`${PARTITIONS}[0]`), frame.start(`${PARTITIONS}[1]`)]
    await frame.set(`${PARTITIONS}.length`, 1)
    frame.write(next, next - start, [], 'leave')
    await frame.set('size', frame.layout.bytes.length - 4)
    expect([epochsAt12(frame), frame.givenUp?.map(({ name }) => name)]).toEqual([[-1], ['LastFetchedEpoch']])
  })
})

test('a renamed topic gives up its id but not its epochs, and the next step names that once', async () => {
  const topics = [{ topicId: 'AAAAAAAAAAAAAAAAAAAABQ', partitions: [{ lastFetchedEpoch: 5 }] }]
  const frame = new SteppedFrame('Fetch', 18, { topics }).step(11)
  await frame.set('body.Topics[0].Topic', 'other')
  expect([epochsAt12(frame), frame.givenUp]).toEqual([[5], [{ name: 'TopicId', array: 'Topics', cause: 'name' }]])
  expect(frame.steps.at(-1)!.to.dropped).toEqual([])
  await frame.set('body.MaxWaitMs', 5)
  expect(frame.step(18).list('TopicId')).not.toEqual([topics[0]!.topicId])
  expect(frame.givenUp).toEqual([])
})
