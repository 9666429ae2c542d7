import { expect, it } from 'vitest'
import { ProgressLine } from './progress.ts'

const reportsAt = (times: readonly number[]): string[] => {
  const lines: string[] = []
  let time = 0
  const progress = new ProgressLine({ status: (text) => void lines.push(text) }, () => time)
  for (const at of times) {
    time = at
    progress.step(`at ${at}`)
  }
  progress.clear()
  return lines
}

it('says nothing about work that takes less than a second', () => {
  expect(reportsAt([0, 500, 999])).toEqual([])
})

it('says after a second what is being done, at most ten times a second, and clears the line', () => {
  expect(reportsAt([0, 1000, 1050, 1099, 1100, 2000])).toEqual(['at 1000', 'at 1100', 'at 2000', ''])
})

it('says nothing if there is no terminal', () => {
  expect(() => {
    new ProgressLine({}, () => 5000).step('work')
  }).not.toThrow()
})
