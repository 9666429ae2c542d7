/** The published types change only on purpose. README.md beside this file says what to do when a test here fails. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { keyOf, reachedOnlyThrough, reportApi } from './api-report.mjs'
import { readFixture } from './fixtures.ts'

const toLines = (text: Buffer): string[] => text.toString().trimEnd().split('\n')
const without = (lines: string[], others: string[]): string[] => lines.filter((line) => !others.includes(line))

const today = reportApi('lib')
const released = toLines(readFixture('0.4.0-bd29b11f', 'api-report.txt'))
const DEPRECATED_MODEL = ['ConversationNotes.model', 'ConversationNotes.frame']

it('publishes exactly what api-report.txt lists', () => {
  const listed = toLines(readFileSync(new URL('api-report.txt', import.meta.url)))
  expect(
    { added: without(today, listed), removed: without(listed, today) },
    'Mark a new member @internal. To publish it, run `npm run api:report`.',
  ).toEqual({ added: [], removed: [] })
})

it.each(['0.4.0-bd29b11f', '1.1.0', '1.2.0', '1.3.0', '1.4.0', '1.5.0', '1.6.0', '1.7.0'] as const)(
  'has every export, type and member of %s',
  (release) => {
    // Users know a function only by the name of its export.
    const promised = toLines(readFixture(release, 'api-report.txt')).filter(
      (line) => !/^\w+ {2}(function|const) /.test(line),
    )
    expect(without(promised.map(keyOf), today.map(keyOf))).toEqual([])
  },
)

it('keeps the types of the deprecated model as they were released, and adds nothing to them', () => {
  const model = reachedOnlyThrough(released, DEPRECATED_MODEL)
  expect(model).toContain('ClusterModel  class')
  expect(model).not.toContain('FrameList  class')
  const owners = new Set(model.map((line) => /^\w+/.exec(line)![0]))
  expect(today.filter((line) => owners.has(/^\w+/.exec(line)![0]))).toEqual(model)
  for (const key of DEPRECATED_MODEL)
    expect(today).toContain(`${released.find((line) => keyOf(line) === key)!} @deprecated`)
})
