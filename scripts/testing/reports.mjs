/** Reads what Vitest and Playwright report: what passed and failed, the time of each file, and the progress in their logs. */
// @ts-check
import { relative } from 'node:path'
import { stripVTControlCharacters } from 'node:util'

/** @typedef {{ passed: number, failed: number }} Count */
/** @typedef {{ file: string, ms: number }} FileTime */

/**
 * @param {any} report the output of Vitest's `json` reporter
 * @returns {Count}
 */
export function countVitest(report) {
  /** @type {{ status: string, assertionResults: unknown[] }[]} */
  const files = report.testResults
  // A file that could not be loaded has no tests, so it counts as one failure.
  const broken = files.filter((file) => file.status === 'failed' && file.assertionResults.length === 0).length
  return { passed: report.numPassedTests, failed: report.numFailedTests + broken }
}

/** How much of a message is repeated: a failed property has its seed and its counterexample there. */
const MAX_MESSAGE_LENGTH = 600

/**
 * The failed tests, each with the start of its message, to be read at the end of a long output.
 * @param {any} report the output of Vitest's `json` reporter
 * @returns {string[]}
 */
export function failuresInVitest(report) {
  return report.testResults.flatMap((/** @type {any} */ { name, message, assertionResults }) => {
    const failed = assertionResults.filter((/** @type {any} */ { status }) => status === 'failed')
    if (failed.length === 0) return message ? [`${name}: ${message.slice(0, MAX_MESSAGE_LENGTH)}`] : []
    return failed.map(
      (/** @type {any} */ one) =>
        `${name} > ${one.fullName}: ${one.failureMessages.join(' ').slice(0, MAX_MESSAGE_LENGTH)}`,
    )
  })
}

/**
 * @param {any} report the output of Playwright's `json` reporter
 * @returns {Count}
 */
export function countPlaywright(report) {
  const { expected, unexpected, flaky } = report.stats
  return { passed: expected, failed: unexpected + flaky + report.errors.length }
}

/**
 * Counts a step without tests, or with an exit code that shows a failure which is not in its report.
 * @param {Count} count
 * @param {boolean} succeeded
 * @returns {Count}
 */
export function withOutcome(count, succeeded) {
  return succeeded || count.failed > 0 ? count : { ...count, failed: 1 }
}

/** @param {readonly Count[]} counts @returns {Count} */
export function sum(counts) {
  return counts.reduce((all, one) => ({ passed: all.passed + one.passed, failed: all.failed + one.failed }), {
    passed: 0,
    failed: 0,
  })
}

/** @param {any} report the output of Vitest's `json` reporter @returns {FileTime[]} */
export function timesInVitest(report) {
  return report.testResults.map((/** @type {any} */ { name, startTime, endTime }) => ({
    file: relative('.', name),
    ms: endTime - startTime,
  }))
}

/** The tests of a file are added up, since they can run side by side. @param {any} report of Playwright @returns {FileTime[]} */
export function timesInPlaywright(report) {
  /** @param {any} part a suite, spec, test or result @returns {number} */
  const durationOf = ({ duration = 0, suites = [], specs = [], tests = [], results = [] }) =>
    [...suites, ...specs, ...tests, ...results].reduce((ms, part) => ms + durationOf(part), duration)
  return report.suites.map((/** @type {any} */ suite) => ({ file: `e2e/${suite.file}`, ms: durationOf(suite) }))
}

/** @param {string} log of Vitest's default reporter, which indents a file by one space and its tests by more */
export function progressOfVitest(log) {
  return `${countLines(log, /^ [✓❯↓] /gm)} files done`
}

/** @param {string} log of Playwright's list reporter, which has `ok` and `x` on some Windows terminals */
export function progressOfPlaywright(log) {
  const total = /^Running (\d+) test/m.exec(stripVTControlCharacters(log))?.[1]
  return total === undefined ? 'starting' : `${countLines(log, /^ +(?:[✓✘x-]|ok) +\d+ /gm)} of ${total} tests done`
}

/** @param {string} log @param {RegExp} pattern */
const countLines = (log, pattern) => stripVTControlCharacters(log).match(pattern)?.length ?? 0
