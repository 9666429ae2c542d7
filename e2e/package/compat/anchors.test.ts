/** Links to parts of the reference, the manual and the course keep working. */
import { expect, it } from 'vitest'
import { readPage } from '../site-files.ts'
import { readFixture } from './fixtures.ts'

it.each([
  ['0.4.0-bd29b11f', 100],
  ['1.0.0', 40],
  ['1.1.0', 3],
  ['1.2.0', 5],
  ['1.3.0', 5],
  ['1.4.0', 3],
  ['1.5.0', 2],
  ['1.6.0', 0],
  ['1.7.0', 2],
  ['2.0.0', 2],
  ['3.0.0', 2],
] as const)('each page has the ids that it had in %s', (release, minPages) => {
  const pages = readFixture(release, 'anchors.txt').toString().trim().split(/\r?\n/)
  expect(pages.length).toBeGreaterThan(minPages)
  const lost = pages.flatMap((line) => {
    const [path = '', ...ids] = line.split(' ')
    const html = readPage(path)
    return ids.filter((id) => !html.includes(` id="${id}"`)).map((id) => `${path}#${id}`)
  })
  expect(lost).toEqual([])
})
