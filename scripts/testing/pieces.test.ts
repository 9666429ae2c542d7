/** However a run is divided, its pieces together run each test exactly once. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { findBrowser } from '../../e2e/support/find-browser.mjs'
import { listPieces, parseRunOptions } from './pieces.ts'

const piecesOf = (...args: string[]) => listPieces(parseRunOptions(args))
const shardsOf = (count: number) => Array.from({ length: count }, (_, i) => `${i + 1}/${count}`)

/** By stage: its shards, or `whole`. */
const divisionOf = (pieces: ReturnType<typeof piecesOf>) =>
  Map.groupBy(pieces, ({ stage }) => stage)
    .entries()
    .map(([stage, own]) => [stage, own.map(({ shard }) => shard ?? 'whole')] as const)
    .toArray()

const WORKFLOW_SHARDS = /shard: \[(.*)\]/.exec(readFileSync('.github/workflows/shards.yml', 'utf8'))![1]!.split(', ')

describe.each([[[]], [['--slow']], [['--all']]])('the run %j', (level) => {
  const whole = piecesOf(...level)
  const stages = divisionOf(whole).map(([stage]) => stage)

  it.each([
    ['by itself', [[]]],
    ['by stage', stages.map((stage) => ['--stage', stage])],
    ['in one shard', [['--shard', '1/1']]],
    ['in seven shards', shardsOf(7).map((shard) => ['--shard', shard])],
    ['as the workflows do', WORKFLOW_SHARDS.map((shard) => ['--shard', shard])],
    ['by stage and shard', stages.flatMap((stage) => shardsOf(3).map((shard) => ['--stage', stage, '--shard', shard]))],
  ])('has each stage once, whole or in all its shards, if divided %s', (_, runs) => {
    const division = divisionOf(runs.flatMap((args) => piecesOf(...level, ...args)))
    expect(division.map(([stage]) => stage)).toEqual(stages)
    for (const [, shards] of division) expect([['whole'], shardsOf(shards.length)]).toContainEqual(shards)
  })
})

describe('the shards of the tools', () => {
  const list = (tool: string, args: string[], pattern: RegExp) => {
    // A tool that sees the variables of this worker takes itself for one.
    const env = { PATH: process.env.PATH, HOME: process.env.HOME, E2E_CHROMIUM: process.env.E2E_CHROMIUM }
    const out = execFileSync(process.execPath, [`node_modules/${tool}`, ...args], { encoding: 'utf8', env })
    return out.split('\n').filter((line) => pattern.test(line))
  }

  function expectPartition(listTests: (options: string[]) => string[]) {
    const all = listTests([])
    expect(all.length).toBeGreaterThan(100)
    expect(
      shardsOf(2)
        .flatMap((shard) => listTests([`--shard=${shard}`]))
        .sort(),
    ).toEqual(all.sort())
  }

  it('have each file of Vitest once', () => {
    expectPartition((options) => list('vitest/vitest.mjs', ['list', '--filesOnly', ...options], /\.test\.tsx?$/))
  })

  it.skipIf('problem' in findBrowser())('have each test of Playwright once', () => {
    const args = ['test', '--list', '--reporter=list']
    expectPartition((options) => list('@playwright/test/cli.js', [...args, ...options], /\.spec\.ts:\d+/))
  })
})
