/** The published types change only on purpose. README.md beside this file says what to do when this test fails. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { reportApi } from './api-report.mjs'

const without = (lines: string[], others: string[]): string[] => lines.filter((line) => !others.includes(line))

it('publishes exactly what api-report.txt lists', () => {
  const built = reportApi('lib')
  const listed = readFileSync(new URL('api-report.txt', import.meta.url), 'utf8')
    .trimEnd()
    .split('\n')
  expect(
    { added: without(built, listed), removed: without(listed, built) },
    'Mark a new member @internal. To publish it, run `npm run api:report`.',
  ).toEqual({ added: [], removed: [] })
})
