/** Captures of the same time are listed one after another, which the output must say. */
import { expect, it } from 'vitest'
import { describeCoverage, measureCoverage } from '../../index.ts'
import { pcapFile } from '../../testdata/traffic/files.ts'
import { exchanges, readSteps, scripted, toPackets } from '../../testdata/traffic/scripted.ts'

const SECOND = 1e6

/** Each file has a connection of its own, lasts several seconds, and begins `step` after the one before. */
async function describeFiles(count: number, step: number): Promise<string[]> {
  const files = Array.from({ length: count }, (_, file) => {
    const segments = scripted(exchanges(1, 2), { clientPort: 40_000 + file })
    return pcapFile(toPackets(segments.map((one, i) => ({ ...one, time: 1.7e15 + file * step + i * SECOND }))))
  })
  return describeCoverage(measureCoverage((await readSteps(...files)).list))
}

it.each([1, 3, 500])('says that %i captures overlap an earlier one', async (count) => {
  expect(await describeFiles(count + 1, 1000)).toEqual([
    expect.stringMatching(new RegExp(`^Not in time order: ${count} captures? .*findings can be wrong.*mergecap`)),
  ])
})

it.each([1, 3, 500])('says nothing about %i captures that follow each other', async (count) => {
  expect(await describeFiles(count, 10 * SECOND)).toEqual([])
})
