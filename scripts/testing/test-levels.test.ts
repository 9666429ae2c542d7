/** What runs at which level, and how much of it. */
import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { type Level, LEVELS, sweep } from '../../codec/testdata/levels.ts'
import { findBrowser } from '../../e2e/support/find-browser.mjs'
import { levelOfFile } from './test-levels.ts'

it.each([
  ['codec/a.test.ts', 'quick'],
  ['app/pages/landing/a.test.ts', 'quick'],
  ['cli/release.test.ts', 'quick'],
  ['cli/a.landing.test.ts', 'landing'],
  ['codec/a.release.test.ts', 'release'],
  ['app/a.test.tsx', 'landing'],
  ['app/a.quick.test.tsx', 'quick'],
  ['e2e/package/a.test.ts', 'landing'],
  ['e2e/package/a.quick.test.ts', 'quick'],
  ['scripts/a.test.ts', 'landing'],
])('%s runs from the level %s', (path, level) => expect(levelOfFile(path)).toBe(level))

describe('a sweep', () => {
  const ITEMS = Array.from({ length: 20 }, (_, i) => i)

  it('takes an eighth of its runs below the level release, and at least one', () => {
    expect(LEVELS.map((level) => sweep(100, {}, level))).toEqual([13, 13, 100])
    expect(LEVELS.map((level) => sweep(1, {}, level))).toEqual([1, 1, 1])
  })

  it('takes the runs that are given for a level', () => {
    expect(LEVELS.map((level) => sweep(600, { quick: 2.5, landing: 200 }, level))).toEqual([3, 200, 600])
  })

  it('takes every eighth item below the level release, and those that are pinned', () => {
    const take = (level: Level) => sweep(ITEMS, { always: (item) => item === 3 }, level)
    expect(LEVELS.map(take)).toEqual([[0, 3, 8, 16], [0, 3, 8, 16], ITEMS])
  })

  it('takes the items of a level from those of the next', () => {
    const take = (level: Level) => sweep(ITEMS, { quick: 2, landing: (item) => item > 5, release: 5 }, level)
    expect(LEVELS.map(take)).toEqual([
      [8, 16],
      [8, 12, 16],
      [0, 4, 8, 12, 16],
    ])
  })

  it('takes every item for the size Infinity', () => {
    expect(sweep(ITEMS, { landing: Infinity }, 'quick')).toEqual(ITEMS)
  })
})

describe('the tools', () => {
  function list(level: string, tool: string, args: string[]) {
    // A tool that sees the variables of this worker takes itself for one.
    const { PATH, HOME, E2E_CHROMIUM } = process.env
    const env = { PATH, HOME, E2E_CHROMIUM, TEST_LEVEL: level }
    return execFileSync(process.execPath, [`node_modules/${tool}`, ...args], { encoding: 'utf8', env, stdio: 'pipe' })
  }
  const listVitest = (level: string, ...args: string[]) => list(level, 'vitest/vitest.mjs', ['list', ...args])

  it('open a file of Vitest from its level on', () => {
    const [quick, landing] = ['quick', 'landing'].map((level) => listVitest(level, '--filesOnly'))
    for (const name of ['.landing.test.ts', 'scripts/testing/']) {
      expect(quick).not.toContain(name)
      expect(landing).toContain(name)
    }
    for (const files of [quick, landing]) expect(files).toContain('.quick.test.tsx')
  })

  it('run a test of Vitest from the level of its tag on', () => {
    const [quick, landing] = ['quick', 'landing'].map((level) =>
      listVitest(level, '--no-staticParse', 'codec/sources/text/long-logs'),
    )
    expect(quick).toContain('holds for any text')
    expect(quick).not.toContain('gives what it gives in a short log')
    expect(landing).toContain('gives what it gives in a short log')
  })

  it.skipIf('problem' in findBrowser())('run a spec from the level of its tag on, and else from landing', () => {
    const [quick = [], landing = [], release = []] = LEVELS.map((level) =>
      list(level, '@playwright/test/cli.js', ['test', '--list', '--reporter=list', 'walk.spec', 'edit-field.spec'])
        .split('\n')
        .filter((line) => /\.spec\.ts:\d+/.test(line)),
    )
    const countWalks = (tests: string[]) => tests.filter((line) => line.includes('walk.spec')).length
    expect([quick, landing].map(countWalks)).toEqual([0, 1])
    expect(countWalks(release)).toBeGreaterThan(1)
    expect(quick).not.toEqual([])
    expect(landing).toEqual(expect.arrayContaining(quick))
    expect(release).toEqual(expect.arrayContaining(landing))
  })

  it('refuse an unknown level', () => {
    expect(() => listVitest('all', '--filesOnly')).toThrow('TEST_LEVEL must be one of quick, landing, release')
  })
})
