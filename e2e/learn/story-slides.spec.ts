/** A story away from the desk: on a projector, on a tablet, and as a picture. */
import { expect, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { findings } from '../support/axe.ts'
import { test } from '../support/shared-tab.ts'
import { openStory, VARIANTS } from '../support/stories.ts'

const PROJECTORS = [
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
  { width: 1920, height: 1080 },
]

const shownSteps = (page: Page) => page.locator('.story-rows li a:visible')

/** What is cut off, too small or given away on the slide with the index `at`. */
const listFaults = (page: Page, at: number): Promise<string[]> =>
  page.evaluate((current) => {
    const shown = (selector: string): Element[] =>
      [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility())
    const isTooWide = (one: Element): boolean => one.scrollWidth > one.clientWidth + 1
    const overflows = (one: Element): boolean => isTooWide(one) || one.scrollHeight > one.clientHeight + 1
    const scale = Math.min(innerWidth / 1280, innerHeight / 720)
    const smallerThan = (size: number, selector: string): Element[] =>
      shown(selector).filter((one) => parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom < size * scale)
    const overlap = (a: DOMRect, b: DOMRect): boolean =>
      a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    const values = shown('.state-link')
    const faults = {
      covered: shown('.state-figures :is(.state-link, s)').filter((one) =>
        values.some((other) => other !== one && overlap(one.getBoundingClientRect(), other.getBoundingClientRect())),
      ),
      overflows: shown('html, main, .story-rows, .story-side, .story-aside').filter(overflows),
      truncated: shown('.step-label > span, .lane-role b, .strip-row > b, .strip-cell > span').filter(isTooWide),
      small: [
        ...smallerThan(23, '.story-text p'),
        ...smallerThan(19, '.step-label'),
        ...smallerThan(13, '.state-part'),
      ],
      'other step': shown('.story-rows li a').filter(
        ({ textContent }) => Number(textContent) > current || Number(textContent) < current - 3,
      ),
    }
    return Object.entries(faults).flatMap(([fault, elements]) =>
      elements.map(({ className, textContent }) => `${fault}: ${className} ${textContent.slice(0, 40)}`),
    )
  }, at)

/** It has the most arrows in a step, and the most state. */
const DENSEST = 'learn/transaction/'

for (const { path, anchors } of sweep(VARIANTS, { always: (one) => one.path === DENSEST }))
  test(`every slide of ${path} is whole and large, and has no later arrow`, async ({ page }) => {
    await openStory(page, `${path}?present`)
    const slides = [...['intro', ...anchors, 'end'].entries()]
    for (const [i, size] of sweep(PROJECTORS).entries()) {
      const isForward = i % 2 === 0
      await page.setViewportSize(size)
      await page.emulateMedia({ colorScheme: isForward ? 'light' : 'dark' })
      for (const [at, anchor] of isForward ? slides : slides.toReversed()) {
        await expect(page.locator(`#${anchor} h2`)).toBeVisible()
        if (anchors.includes(anchor)) await expect(shownSteps(page).last()).toHaveText(String(at))
        await expect.poll(() => listFaults(page, at), `${anchor} at ${size.width} px`).toEqual([])
        await page.keyboard.press(isForward ? 'PageDown' : 'PageUp')
      }
    }
  })

test('a slide has three earlier steps and the state, and passes axe', async ({ page }) => {
  await page.setViewportSize(PROJECTORS[0]!)
  await openStory(page, 'learn/replication/?present#last-follower')
  await expect(shownSteps(page)).toHaveText(['4', '5', '6', '7'])
  await expect(page.getByRole('heading', { name: /^Partition orders-0/ })).toBeInViewport()
  await expect.poll(() => listFaults(page, 7)).toEqual([])
  expect(await findings(page)).toEqual([])
  await page.emulateMedia({ colorScheme: 'dark' })
  expect(await findings(page, ['color-contrast'])).toEqual([])
  await page.keyboard.press('Escape')
  await expect(shownSteps(page)).toHaveCount(11)
})

test('a tablet keeps the earlier arrows, and a phone shows only those of the step', async ({ page }) => {
  await page.setViewportSize({ width: 820, height: 1180 })
  await openStory(page, 'learn/replication/#last-follower')
  await expect(shownSteps(page)).toHaveText(['4', '5', '6', '7'])
  await page.setViewportSize({ width: 390, height: 844 })
  await expect(page.locator('.story-rows li:visible')).toHaveCount(1)
})

test('the picture of a step is the diagram up to it, or else one of its frames', async ({ page }) => {
  await openStory(page, 'learn/replication/#last-follower')
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('button', { name: 'Picture' }).click()
  const preview = page.getByRole('region', { name: 'Preview' })
  await expect(preview.getByText(/^\d+\. /)).toHaveCount(7)
  await expect(preview).toContainText('7. The slowest follower sets the pace')
  await expect(preview).not.toContainText('undefined')
  await page.getByRole('button', { name: /^Fetch request/ }).click()
  await expect(preview).toContainText('MaxWaitMs')
})

test('the partition of a step is saved as a drawing, by keyboard', async ({ page }) => {
  await openStory(page, 'learn/transaction/#marker')
  for (const name of ['Share', 'Picture', 'Partition payments-0'])
    await page.getByRole('button', { name, exact: true }).press('Enter')
  const preview = page.getByRole('region', { name: 'Preview' })
  await expect(preview).toContainText('last stable offset 3')
  await expect(preview).toContainText('position 3')
  await expect(preview).not.toContainText('was')
  for (const form of ['PNG', 'SVG']) {
    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name: `Save ${form}` }).press('Enter')
    expect((await saved).suggestedFilename()).toBe(`transaction-marker-payments-0.${form.toLowerCase()}`)
  }
})
