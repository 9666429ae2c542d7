import { expect, test } from 'vitest'
import { SteppedFrame } from '../../testdata/stepped-frame.ts'
import { upgradeSteps } from './upgrade-steps.ts'

const PARTITIONS = 'body.Topics[0].Partitions'

/** A frame whose epochs 5, 6 and 7 are hidden, and its steps as 2.0.0 stored them. */
function fetchAt11() {
  const partitions = [0, 1, 2].map((partition) => ({ partition, lastFetchedEpoch: 5 + partition }))
  const frame = new SteppedFrame('Fetch', 12, { topics: [{ topic: 'mine', partitions }] }).step(11)
  return {
    frame,
    stored: frame.steps.map(({ from, to }) => ({ from, to: { ...to, givenUp: ['RackId'], failed: false } })),
  }
}

function reopen(frame: SteppedFrame, stored: readonly unknown[]): SteppedFrame {
  frame.steps = upgradeSteps(stored, frame.frame, frame.subject).steps
  return frame
}

test('keys tell where elements came from', async () => {
  const { frame, stored } = fetchAt11()
  expect(reopen(frame, stored).steps).toStrictEqual([
    { from: stored[0]!.from, to: { ...frame.steps[0]!.to, givenUp: [{ name: 'RackId' }] } },
  ])
  await frame.edit({ op: 'remove', path: `${PARTITIONS}[0]` })
  await frame.edit({ op: 'move', path: `${PARTITIONS}[0]`, to: 1 })
  expect([reopen(frame, stored).step(12).list('LastFetchedEpoch'), frame.givenUp]).toEqual([[7, 6], []])
})

test('an element with another key gives its value up, and the others keep theirs', async () => {
  const { frame, stored } = fetchAt11()
  await frame.set(`${PARTITIONS}[1].Partition`, 9)
  expect(reopen(frame, stored).step(12).list('LastFetchedEpoch')).toEqual([5, -1, 7])
  expect(frame.givenUp).toEqual([{ name: 'LastFetchedEpoch', array: 'Partitions', cause: 'array' }])
})

test('the broken frame of a failed step is stranded, and its values return once it is repaired', async () => {
  const { frame, stored } = fetchAt11()
  await frame.edit({ op: 'remove', path: `${PARTITIONS}[0]` })
  const last = frame.layout.bytes.length - 1
  const example = new SteppedFrame('Fetch', 10, {}).frame
  const failed = { from: frame.write(last, 1, [5]).frame, to: { ...example, dropped: [], failed: true } }
  const { steps, stranded } = upgradeSteps([...stored, failed], example, frame.subject)
  expect([steps, stranded.map((one) => one.frame)]).toEqual([[], [failed.from]])
  frame.steps = stranded[0]!.steps
  expect(frame.write(last, 1, [0]).step(12).list('LastFetchedEpoch')).toEqual([6, 7])
})

test('no truncated frame and no invalid step throws', () => {
  const { frame, stored } = fetchAt11()
  const { bytes, version } = frame.frame
  for (const length of bytes.keys())
    expect(upgradeSteps(stored, { bytes: bytes.slice(0, length), version }, frame.subject).steps).toHaveLength(1)
  expect(upgradeSteps([null, 5, {}, { from: stored[0]!.from }], frame.frame, frame.subject).steps).toEqual([])
})
