import { expect, it } from 'vitest'
import { createEditQueue } from './edit-queue.ts'

/** A queue whose work is done when the test says so. */
function slowQueue() {
  const started: string[] = []
  const finish: (() => void)[] = []
  const queue = createEditQueue()
  const add = (name: string, key?: string): Promise<void> =>
    queue.add(() => {
      started.push(name)
      return new Promise<void>((resolve) => finish.push(resolve))
    }, key)
  const finishAll = async (): Promise<void> => {
    for (let next = finish.shift(); next; next = finish.shift()) {
      next()
      await new Promise((resolve) => setTimeout(resolve))
    }
  }
  return { queue, add, started, finishAll }
}

it('does one thing at a time, and of those with one key in a row only the last', async () => {
  const { add, started, finishAll } = slowQueue()
  const all = Promise.all([add('a1', 'a'), add('a2', 'a'), add('a3', 'a'), add('b1', 'b'), add('a4', 'a')])
  expect(started).toEqual(['a1'])
  await finishAll()
  await all
  expect(started).toEqual(['a1', 'a3', 'b1', 'a4'])
})

it('does everything that has no key', async () => {
  const { add, started, finishAll } = slowQueue()
  const all = Promise.all([add('1'), add('2'), add('3'), add('4', 'a'), add('5')])
  await finishAll()
  await all
  expect(started).toEqual(['1', '2', '3', '4', '5'])
})

it('forgets what waits when it is cleared, and goes on with what comes later', async () => {
  const { queue, add, started, finishAll } = slowQueue()
  const first = add('1')
  const dropped = add('2')
  queue.clear()
  await dropped
  const later = add('3')
  await finishAll()
  await Promise.all([first, later])
  expect(started).toEqual(['1', '3'])
})
