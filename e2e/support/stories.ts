/** The variants of all stories, and opening one. */
import { expect, type Page } from '@playwright/test'
import type { Story } from '../../app/pages/story/story.ts'
import { getUnit, unitsOfKind } from '../../app/text/course.ts'

const STORIES = await Promise.all(
  unitsOfKind('story').map(
    async ({ id }) => ((await import(`../../app/pages/story/stories/${id}.ts`)) as { default: Story }).default,
  ),
)
export const VARIANTS = STORIES.flatMap((story) =>
  story.variants.map(({ id, steps, recording }, i) => ({
    path: i === 0 ? `learn/${story.id}/` : `learn/${story.id}/${id}/`,
    question: getUnit(story.id).name,
    anchors: steps.map((step) => step.id),
    recording,
  })),
)

export async function openStory(page: Page, path: string): Promise<void> {
  await page.goto(path)
  await expect(page.locator('.story-page.is-live')).toBeVisible()
}
