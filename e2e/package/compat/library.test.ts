/** Programs written for earlier releases compile and run. The surfaces and outputs come from those releases' builds. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { runProgram, typeErrors } from '../programs.ts'
import { readFixture, RELEASES } from './fixtures.ts'
import { readSurface } from './library-surface.mjs'

/** The releases with a surface of each entry. */
const WITH_ENTRIES = [
  '0.4.0-34350ba6',
  '0.4.0-bd29b11f',
  '1.0.0',
  '1.1.0-2d83edda',
  '1.2.0',
  '1.3.0',
  '1.4.0',
  '1.5.0',
  '1.6.0',
  '1.7.0',
] as const
const read = (release: string, name: string) =>
  readFileSync(new URL(`${release}/library-${name}.txt`, import.meta.url), 'utf8').trimEnd()
const surfaceOf = (release: string) =>
  read(release, 'surface')
    .split('\n')
    .map((line) => line.split('\t'))
const today = readSurface('lib/index.d.ts')

describe.each(RELEASES)('release %s', (release) => {
  it('has lost no export, parameter, option, property or literal', () => {
    const lost = surfaceOf(release).flatMap(([name = '', ...members]) =>
      members.filter((member) => !today.get(name)?.includes(member)).map((member) => `${name} ${member}`),
    )
    // Its parameter was widened to any object.
    expect(lost.filter((line) => !line.startsWith('isInputProblem 0.'))).toEqual([])
  })

  it('has a program that still compiles and prints the same', () => {
    expect(typeErrors(read(release, 'program'))).toEqual([])
    expect(runProgram(read(release, 'program'))).toBe(read(release, 'output'))
  })
})

describe.each([
  ['library', 'index'],
  ['codec', 'codec'],
  ['conversation', 'conversation'],
  ['format', 'format'],
])('the %s entry', (fixture, entry) => {
  const surface = entry === 'index' ? today : readSurface(`lib/${entry}.d.ts`)
  it.each(WITH_ENTRIES)('of %s has lost no export, parameter, option, property or literal', (release) => {
    for (const line of readFixture(release, `${fixture}-surface.txt`).toString().trimEnd().split('\n')) {
      const [name = '', ...members] = line.split('\t')
      expect(surface.get(name), name).toEqual(expect.arrayContaining(members))
    }
  })
})

it('exports the released values from the root entry, and no others', () => {
  const released = RELEASES.flatMap(surfaceOf).flatMap(([name, kind]) => (kind === 'value' ? [name] : []))
  expect(runProgram("console.log(Object.keys(await import('wirescope')).join())").split(',')).toEqual(
    [...new Set(released)].sort(),
  )
})
