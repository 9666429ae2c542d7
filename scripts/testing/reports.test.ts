/** The last line of `npm test` never hides a failure, and its times and progress are those of the reports. */
import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  countPlaywright,
  countVitest,
  failuresInVitest,
  progressOfPlaywright,
  progressOfVitest,
  sum,
  timesInPlaywright,
  timesInVitest,
  withOutcome,
} from './reports.mjs'

describe('countVitest', () => {
  it('uses the numbers in the report', () => {
    const testResults = [{ status: 'passed', assertionResults: [{}, {}] }]
    expect(countVitest({ numPassedTests: 2, numFailedTests: 0, testResults })).toEqual({ passed: 2, failed: 0 })
  })

  it('counts a file that could not be loaded', () => {
    const testResults = [
      { status: 'failed', assertionResults: [] },
      { status: 'failed', assertionResults: [{}] },
    ]
    expect(countVitest({ numPassedTests: 0, numFailedTests: 1, testResults })).toEqual({ passed: 0, failed: 2 })
  })
})

describe('failuresInVitest', () => {
  it('names each failed test and each file that could not be loaded, with the start of the message', () => {
    const passed = { status: 'passed', fullName: 'works', failureMessages: [] }
    const failed = { status: 'failed', fullName: 'a frame has a size', failureMessages: ['expected 1 to be 2'] }
    const testResults = [
      { name: 'a.test.ts', message: '', assertionResults: [passed, failed] },
      { name: 'b.test.ts', message: 'no such module', assertionResults: [] },
    ]
    expect(failuresInVitest({ testResults })).toEqual([
      'a.test.ts > a frame has a size: expected 1 to be 2',
      'b.test.ts: no such module',
    ])
  })
})

describe('countPlaywright', () => {
  it('counts a test that passed only at a second try, and an error outside any test, as failed', () => {
    const stats = { expected: 5, unexpected: 1, flaky: 1, skipped: 1 }
    expect(countPlaywright({ stats, errors: [{}] })).toEqual({ passed: 5, failed: 3 })
  })
})

describe('withOutcome', () => {
  it('counts one failure if only the exit code shows it', () => {
    expect(withOutcome({ passed: 7, failed: 0 }, false)).toEqual({ passed: 7, failed: 1 })
    expect(withOutcome({ passed: 7, failed: 2 }, false)).toEqual({ passed: 7, failed: 2 })
    expect(withOutcome({ passed: 7, failed: 0 }, true)).toEqual({ passed: 7, failed: 0 })
  })
})

describe('sum', () => {
  it('adds up', () => {
    expect(
      sum([
        { passed: 1, failed: 2 },
        { passed: 3, failed: 4 },
      ]),
    ).toEqual({ passed: 4, failed: 6 })
    expect(sum([])).toEqual({ passed: 0, failed: 0 })
  })
})

describe('the time of a file', () => {
  it('is from its start to its end in Vitest', () => {
    const testResults = [{ name: resolve('a.test.ts'), startTime: 1000, endTime: 1250 }]
    expect(timesInVitest({ testResults })).toEqual([{ file: 'a.test.ts', ms: 250 }])
  })

  it('is the sum of its tests in Playwright, also in nested suites', () => {
    const specs = [{ tests: [{ results: [{ duration: 100 }] }] }]
    const suites = [{ file: 'a.spec.ts', specs, suites: [{ specs: [...specs, ...specs] }] }]
    expect(timesInPlaywright({ suites })).toEqual([{ file: 'e2e/a.spec.ts', ms: 300 }])
  })
})

describe('progress', () => {
  it("counts Vitest's files, but not their slow tests", () => {
    const log = ' \u001b[32m✓\u001b[39m unit a.test.ts (2 tests)\n     ✓ is slow 400ms\n ❯ unit b.test.ts (1 test)\n'
    expect(progressOfVitest(log)).toBe('2 files done')
  })

  it("counts Playwright's tests, whatever their result", () => {
    const log = '\nRunning 12 tests using 2 workers\n\n  ✓   1 a.spec.ts\n  ✘   2 a.spec.ts\n  -  10 b.spec.ts\n'
    expect([progressOfPlaywright(''), progressOfPlaywright(log)]).toEqual(['starting', '3 of 12 tests done'])
  })
})
