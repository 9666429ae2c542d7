/** Every variant of every story, step by step, and the ways into and out of a story. */
import { expect, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { findings } from '../support/axe.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { openStory, VARIANTS } from '../support/stories.ts'

const heading = (page: Page) => page.getByRole('heading', { level: 2 })
const next = (page: Page) => page.getByRole('navigation', { name: 'Steps' }).getByRole('link', { name: 'Next' })

/** The labels of the current arrows that are truncated. */
const truncatedLabels = (page: Page): Promise<string[]> =>
  page
    .locator('.story-rows .is-current .step-label > span')
    .evaluateAll((spans) => spans.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.textContent))

/** All stories share one template, so axe and the way to the capture are tested on five of them. */
const TEMPLATE_SAMPLES = sweep(VARIANTS, { release: 5 })

for (const variant of sweep(VARIANTS)) {
  const { path, question, anchors, recording } = variant
  const isSample = TEMPLATE_SAMPLES.includes(variant)

  test(`${path} steps by keyboard, and fits a phone`, async ({ page }) => {
    await openStory(page, path)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(question)
    if (isSample) expect(await findings(page), 'intro').toEqual([])
    for (const [i, anchor] of anchors.entries()) {
      await page.keyboard.press(i % 2 === 0 ? 'j' : 'ArrowRight')
      await expect(page).toHaveURL(new RegExp(`${path}#${anchor}$`))
      await expect(page.locator('.story-panel:visible')).toHaveId(anchor)
      await expect(page.locator('[aria-current="step"]')).toHaveText(String(i + 1))
      await expect(page.locator('[aria-current="step"]')).toBeInViewport()
      await expect(page.locator(`#${anchor} .field.is-marked`).first()).toBeVisible()
      expect(await truncatedLabels(page), anchor).toEqual([])
      if (isSample && (i === 2 || i === anchors.length - 1)) expect(await findings(page), anchor).toEqual([])
    }
    await next(page).click()
    await expect(page.getByRole('link', { name: 'Open this capture' })).toHaveAttribute('href', /capture=/)
    if (isSample) expect(await findings(page), 'end').toEqual([])

    await page.setViewportSize({ width: 390, height: 844 })
    await page.evaluate((steps) => history.go(-steps), anchors.length + 1)
    await expect(page.locator('.story-panel:visible')).toHaveId('intro')
    for (const anchor of [...anchors, 'end']) {
      await next(page).click()
      await expect(page.locator(`#${anchor} h2`)).toBeInViewport()
      await expect(next(page)).toBeInViewport()
      expect(await page.evaluate(() => document.documentElement.scrollWidth), anchor).toBeLessThanOrEqual(390)
    }
  })

  if (isSample)
    test(`${path} has enough contrast when dark, and leads to its capture`, async ({ page }) => {
      await page.emulateMedia({ colorScheme: 'dark' })
      await openStory(page, `${path}#${anchors[2]!}`)
      expect(await findings(page, ['color-contrast'])).toEqual([])
      await openStory(page, `${path}#end`)
      await page.getByRole('link', { name: 'Open this capture' }).click()
      await expect(page.getByRole('heading', { level: 1 })).toContainText(recording)
      await expect(page.getByRole('tab', { name: 'Sequence' })).toHaveAttribute('aria-selected', 'true')
      await expect(page.locator('svg.sequence .step-label').first()).toBeVisible()
    })
}

test('the course leads to a story, whose steps have URLs', async ({ page }) => {
  await page.goto('learn/')
  await page.getByRole('link', { name: 'What happens when a second consumer joins?' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('What happens when a second consumer joins?')
  const titles = await page.locator('.story-steps a').allTextContents()
  await next(page).click()
  await next(page).click()
  await expect(heading(page)).toContainText(titles[1]!)
  await page.reload()
  await expect(heading(page)).toContainText(titles[1]!)
  await page.goBack()
  await expect(heading(page)).toContainText(titles[0]!)
  await page.getByRole('link', { name: 'Open the whole frame' }).first().click()
  await expect(page).toHaveURL(/api\/\w+\//)
  await page.goBack()
  await expect(heading(page)).toContainText(titles[0]!)
})

test('a presentation has a URL, Space steps, and Escape ends it', async ({ page }) => {
  const { path, anchors } = VARIANTS[0]!
  await openStory(page, path)
  await page.getByRole('button', { name: 'Present' }).click()
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true)
  for (const key of ['Space', 'PageDown', 'PageUp']) await page.keyboard.press(key)
  await expect(page).toHaveURL(new RegExp(`\\?present#${anchors[0]!}$`))
  await page.reload()
  await expect(page.getByRole('button', { name: 'Exit' })).toBeVisible()
  await expect(page.getByRole('banner')).toBeHidden()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('banner')).toBeVisible()
  await expect(page).toHaveURL(new RegExp(`/#${anchors[0]!}$`))
})

for (const [from, to, anchor] of [
  ['group', 'assignment', '#frame/request/body.GroupId'],
  ['transaction', 'marker', '#frame'],
] as const)
  test(`an anchor of the former chapter learn/${from}/ leads to that chapter`, async ({ page }) => {
    await page.goto(`learn/${from}/${anchor}`)
    await expect(page).toHaveURL(new RegExp(`learn/${to}/${anchor}$`))
    await expect(page.locator('#frame')).toBeInViewport()
  })

test.describe('without JavaScript', () => {
  freshTest.use({ javaScriptEnabled: false })
  freshTest('on a phone, a story lists its arrows and nothing scrolls sideways', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 })
    await page.goto(VARIANTS[0]!.path)
    await expect(page.getByRole('list', { name: 'Arrows of this step' }).first()).toBeVisible()
    await expect(page.getByRole('region', { name: 'Sequence diagram' })).toBeHidden()
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  })
  freshTest('every story is complete, and links lead from the course to each variant', async ({ page }) => {
    for (const { path, anchors } of sweep(VARIANTS, { landing: (_, i) => i < 4 })) {
      const isFirstVariant = /^learn\/[^/]+\/$/.test(path)
      if (isFirstVariant) await page.goto('learn/')
      await page.locator(`a[href="${path}"]`).first().click()
      await expect(page).toHaveURL(new RegExp(`${path}$`))
      await expect(page.locator('.story-panel:visible')).toHaveCount(anchors.length + 2)
      await expect(page.locator('.story-panel:has(.field.is-marked:visible)')).toHaveCount(anchors.length)
      await expect(page.locator('.story-rows li:visible')).toHaveCount(anchors.length)
    }
  })
})

freshTest('a story that is printed from a wide window has all its lanes', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 950 })
  await page.goto('learn/replication/')
  await expect(page.locator('.story-page.is-live')).toBeVisible()
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  await page.emulateMedia({ media: 'print' })
  const last = (await page.locator('.story-rows .lane-role', { hasText: 'Broker 3' }).boundingBox())!
  // A4 within its margins.
  expect(last.x + last.width).toBeLessThan(718)
})
