import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { getUnit, unitAfter, UNITS } from '../../text/course.ts'
import { markDone, markOpened, markSolved, readCourseProgress } from './progress.ts'
import { resetProgress } from './stored-progress.ts'

const storage = new Map<string, string>()
const [retry, tags] = [getUnit('retry'), getUnit('tags')]
const PLACE = { href: 'learn/retry/duplicate/#lost', step: 3, steps: 7 }

beforeEach(() => {
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => storage.get(key) ?? null,
    setItem: storage.set.bind(storage),
  })
  storage.clear()
  resetProgress()
})
afterEach(() => vi.unstubAllGlobals())

it('starts a new visitor at the first unit', () => {
  expect(readCourseProgress()).toMatchObject({ isStarted: false, doneCount: 0, current: { href: 'learn/connection/' } })
})

it('continues the unfinished unit that was opened last, at its step, and then the one after it', () => {
  markOpened(retry, PLACE)
  markOpened(retry)
  markOpened(tags)
  expect(readCourseProgress().current?.unit).toBe(tags)
  markDone(tags)
  expect(readCourseProgress().current).toMatchObject({ href: PLACE.href, status: 'at step 3 of 7' })
  markOpened(retry)
  markDone(retry)
  expect(readCourseProgress().current?.unit).toBe(unitAfter(retry))
})

it('counts the ticks that were stored before there was a course', () => {
  const entries = Object.fromEntries(
    ['correlation-id', 'integer', 'string', 'array-count'].map((id) => [id, { isSolved: true }]),
  )
  storage.set('wirescope.exercises', JSON.stringify({ version: 1, entries }))
  const { units, doneCount, isStarted } = readCourseProgress()
  expect([doneCount, isStarted]).toEqual([1, true])
  expect(units[getUnit('request-exercises').number - 1]).toMatchObject({
    href: 'exercises/compact-string/',
    status: '1 solved',
  })
})

it('has nothing to continue when all is done, and can be reset and brought back', () => {
  for (const unit of UNITS)
    if (unit.exercises) unit.exercises.forEach(markSolved)
    else markDone(unit)
  expect(readCourseProgress()).toMatchObject({ doneCount: UNITS.length, current: undefined })
  const undo = resetProgress()
  expect(readCourseProgress().isStarted).toBe(false)
  undo()
  expect(readCourseProgress().doneCount).toBe(UNITS.length)
})

it('reads version 1', () => {
  const entries = { tags: { isDone: true, visit: 1 }, retry: { visit: 2, place: PLACE }, gone: { isDone: true } }
  storage.set('wirescope.course', JSON.stringify({ version: 1, entries }))
  expect(readCourseProgress()).toMatchObject({ doneCount: 1, current: { href: PLACE.href } })
})

it.each([
  '{',
  'null',
  '{"version":1,"entries":7}',
  '{"version":1,"entries":{"tags":null,"retry":{"visit":"1","place":{"href":"elsewhere/","step":1,"steps":2}}}}',
])('recovers from %s', (stored) => {
  storage.set('wirescope.course', stored)
  expect(readCourseProgress().isStarted).toBe(false)
  markDone(tags)
  expect(readCourseProgress().doneCount).toBe(1)
})

it('leaves a newer format alone, and keeps progress in memory instead', () => {
  storage.set('wirescope.course', '{"version":2}')
  markDone(tags)
  expect([storage.get('wirescope.course'), readCourseProgress().doneCount]).toEqual(['{"version":2}', 1])
})
