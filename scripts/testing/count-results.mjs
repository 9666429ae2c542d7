/** Counts what passed and failed in the JSON reports of Vitest and Playwright. */
// @ts-check

/** @typedef {{ passed: number, failed: number }} Count */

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
