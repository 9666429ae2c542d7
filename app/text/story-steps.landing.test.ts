/** The codec has a copy of which story step shows each error, because the CLI cannot import the stories. */
import { expect, it } from 'vitest'
import { MEANINGS } from '../../codec/index.ts'
import { CONDITIONS } from '../../codec/testdata/conditions.ts'
import { STORIES, stepsExplaining } from './stories.ts'

it('the story steps of the error answers are those of the stories (update them with vitest -u)', async () => {
  const errors = Object.values(MEANINGS.table('errors')!.values).map(({ name }) => name)
  const rows = [...errors, ...CONDITIONS].flatMap((name) => {
    const [step] = stepsExplaining(name)
    const story = step && STORIES.find(({ variants }) => variants.some(({ title }) => title === step.story))
    return story
      ? `  '${name}': ${JSON.stringify({ title: story.question, step: step.number, href: step.href })},\n`
      : []
  })
  expect(rows.length).toBeGreaterThan(5)
  await expect(`/** Written by app/text/story-steps.landing.test.ts from the stories. Do not edit. */

/** The first story step that shows each error, by its name or its condition. */
// prettier-ignore
export const STORY_STEPS_BY_ERROR: Readonly<Record<string, { title: string; step: number; href: string }>> = {
${rows.join('')}}
`).toMatchFileSnapshot('../../codec/explain/story-steps.ts')
})
