import { expect, it } from 'vitest'
import { describeNoFindings, measureCoverage } from './coverage.ts'

it.each([
  [{}, 'No findings'],
  [{ 'truncated-frame': 1 }, 'No findings'],
  [{ 'corrupt-batch': 1 }, 'No findings in what could be read'],
  [{ 'tls-record': 1 }, 'No findings in what could be read'],
])('beside the caveats %j, says "%s"', (counts, text) => {
  expect(describeNoFindings(measureCoverage(undefined, counts))).toBe(text)
})
