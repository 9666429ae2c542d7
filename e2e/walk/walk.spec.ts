/** Seeded random walks over the editor, Decode, Compare and a capture. CONTRIBUTING.md says how to run more of them. */
import { readFileSync, writeFileSync } from 'node:fs'
import type { BrowserContext } from '@playwright/test'
import { freshTest as test } from '../support/shared-tab.ts'
import { installTranslator } from '../support/translator.ts'
import { planWalk, type Step, Walk } from './walk.ts'

const { WALK_SEEDS, WALK_STEPS, WALK_REPLAY } = process.env

const SHORT_WALK = { seed: 7, length: 15 }
const FIXED_SEEDS = [1, 2, 3, 4, 10]
const LENGTH = Number(WALK_STEPS ?? 50)
/** It only ends a walk that hangs. */
const TIMEOUT_PER_STEP_MS = 20_000

test.use({ actionTimeout: 60_000, contextOptions: { reducedMotion: 'reduce' } })

interface Start {
  readonly url: string
  readonly isTranslated: boolean
}

/** If a rule breaks, it saves the start and each step as a line of JSON. */
async function runWalk(context: BrowserContext, start: Start, takeSteps: (walk: Walk) => Promise<void>): Promise<void> {
  if (start.isTranslated) await context.addInitScript(installTranslator)
  const walk = await Walk.start(context, start.url)
  try {
    await takeSteps(walk)
    await walk.take(['findTypedValues', null])
  } catch (error) {
    const file = test.info().outputPath('walk.jsonl')
    writeFileSync(file, [start, ...walk.steps].map((line) => `${JSON.stringify(line)}\n`).join(''))
    console.log(`Step ${walk.steps.length} failed: ${JSON.stringify(walk.steps.at(-1))}\nWALK_REPLAY=${file}`)
    await walk.tab.page.screenshot({ path: test.info().outputPath('page.png') })
    throw error
  }
}

function testSeed(seed: number, length: number, tag: string[] = []): void {
  // Three does not divide the number of starts, so each start is walked both ways.
  const isTranslated = seed % 3 === 1
  test(
    `${length} steps from seed ${seed} break no rule${isTranslated ? ' in a translated page' : ''}`,
    { tag },
    ({ context }) => {
      test.setTimeout(length * TIMEOUT_PER_STEP_MS)
      const { url, chooseStep } = planWalk(seed)
      return runWalk(context, { url, isTranslated }, async (walk) => {
        while (walk.steps.length < length) await walk.take(chooseStep(walk.tab.now))
      })
    },
  )
}

if (WALK_REPLAY)
  test('the saved steps break no rule', ({ context }) => {
    const lines = readFileSync(WALK_REPLAY, 'utf8').trim().split('\n')
    const [start, ...steps] = lines.map((line): unknown => JSON.parse(line)) as [Start, ...Step[]]
    return runWalk(context, start, async (walk) => {
      for (const step of steps) await walk.take(step)
    })
  })
else if (WALK_SEEDS) {
  const [first = 0, last = first] = WALK_SEEDS.split('-').map(Number)
  for (let seed = first; seed <= last; seed++) testSeed(seed, LENGTH)
} else {
  testSeed(SHORT_WALK.seed, SHORT_WALK.length)
  for (const seed of FIXED_SEEDS) testSeed(seed, LENGTH, ['@release'])
}
