import { expect, it } from 'vitest'
import { describeCoverage, measureCoverage } from '../../conversation/coverage.ts'
import { Scene } from '../../testdata/scene.ts'
import { LinePairs } from './line-pairs.ts'

/** Lets `count` requests wait. The last has `lastBytes`. */
function wait(count: number, lastBytes = 0) {
  const scene = new Scene()
  const { send } = scene.connect()
  const events = Array.from({ length: count }, (_, frame) => {
    send(frame, 'Heartbeat v0')
    const json = JSON.stringify({ hex: '00'.repeat(frame === count - 1 ? lastBytes : 0) })
    return { frame, role: 'request', json } as const
  })
  const pairs = new LinePairs(scene.list)
  return { list: scene.list, pairs, yielded: [...pairs.join(events)] }
}

it.each([1, 3, 500])('counts %i requests that a large one pushes out', (count) => {
  const { list, yielded } = wait(count + 1, 32 * 2 ** 20)
  expect([yielded.length, list.caveats]).toEqual([count, { 'unawaited-response': count }])
  expect(describeCoverage(measureCoverage(list))).toEqual([expect.stringContaining('not paired')])
})

it.each([1, 3, 500])('counts %i requests that the list has dropped', (count) => {
  const { list, pairs } = wait(count + 1)
  list.dropBefore(count)
  expect([[...pairs.join([])].length, list.caveats]).toEqual([count, { 'unawaited-response': count }])
})

it('does not count requests that wait to the end', () => {
  const { list, pairs, yielded } = wait(500, 2 ** 20)
  expect([yielded.length, [...pairs.end()].length, list.caveats]).toEqual([0, 500, {}])
})
