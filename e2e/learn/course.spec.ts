/** The course as a whole. The tests follow its table, so they cover a new unit too. */
import { expect, type Page, test } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { getUnit, unitBefore, UNITS, unitsOfKind } from '../../app/text/course.ts'
import { waitUntilCached } from '../support/service-worker.ts'

/** More steps or pages than any unit has in all its variants. */
const MAX_STEPS = 50

const stepLink = (page: Page, name: string | RegExp) =>
  page.getByRole('navigation', { name: 'Steps' }).getByRole('link', { name })

const progress = (page: Page) => page.getByRole('region', { name: 'Your progress' })

const TAKEN_UNITS = sweep(UNITS, { landing: (_, i) => i <= UNITS.indexOf(unitsOfKind('story')[0]!) })

/** From the course's page to the end of its first story. For a release, through every unit and back to that page. */
async function takeCourse(page: Page): Promise<void> {
  // One click for each step of the course takes minutes on a busy machine.
  test.slow()
  const next = stepLink(page, /^(Next|Finish)/)
  await page.getByRole('link', { name: 'Start', exact: true }).click()
  for (const { name, number, href } of TAKEN_UNITS) {
    await expect(page.locator('.unit-place')).toContainText(`unit ${number} of ${UNITS.length}`)
    await expect(page).toHaveURL(new RegExp(`/${href}$`))
    await expect(page.locator('main h1, .exercise-head b').first()).toHaveText(name)
    for (let i = 0; i < MAX_STEPS && /^Next( variant)?$/.test((await next.innerText()).trim()); i++) {
      const target = (await next.getAttribute('href'))!
      await next.click()
      await expect(next).not.toHaveAttribute('href', target)
    }
    await expect(page.locator('.unit-end')).toContainText(UNITS[number]?.name ?? 'This is the last unit')
    expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), name).toBe(true)
    await next.click()
  }
  if (TAKEN_UNITS.length < UNITS.length) return
  // Next alone solves no exercise.
  const readCount = unitsOfKind('lesson', 'chapter', 'story', 'project').length
  await expect(progress(page)).toContainText(`${readCount} of ${UNITS.length} done`)
}

test.describe('on a phone', () => {
  test.use({ serviceWorkers: 'allow', viewport: { width: 390, height: 844 } })
  test('Next alone leads from unit to unit without a network', async ({ page, context }) => {
    await page.goto('learn/')
    await waitUntilCached(page)
    await context.setOffline(true)
    await page.reload()
    await takeCourse(page)
  })
})

test('Continue opens a story at its step, progress moves nothing, and it can be reset', async ({ page }) => {
  const story = getUnit('replication')
  const measureCards = () =>
    page
      .locator('.unit-card, .course-continue')
      .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())))
  await page.goto('learn/')
  await expect(progress(page)).not.toContainText('done')
  await expect(page.locator('html')).not.toHaveAttribute('data-defer-fonts')
  await page.evaluate(async () => (await document.fonts.ready).status)
  const withoutProgress = await measureCards()

  await page.goto(`${story.href}#high-watermark`)
  await expect(page.locator('.story-page.is-live #high-watermark')).toBeVisible()
  await page.getByRole('link', { name: 'Learn', exact: true }).click()
  await expect(page.locator('.unit-card[aria-current]')).toContainText(
    /What does acks=all wait for\? Story · at step \d+ of/,
  )
  await page.reload()
  await expect(progress(page)).toContainText(story.name)
  await expect.poll(measureCards).toEqual(withoutProgress)
  await page.getByRole('link', { name: 'Continue' }).click()
  await expect(page).toHaveURL(/replication\/#high-watermark$/)

  await page.getByRole('link', { name: story.part.name }).click()
  await expect(page.getByRole('heading', { name: story.part.name })).toBeInViewport()
  await page.getByRole('button', { name: 'Reset progress' }).click()
  await expect(page.getByRole('link', { name: 'Start', exact: true })).toBeFocused()
  await page.reload()
  await page.getByRole('link', { name: story.name }).click()
  await stepLink(page, 'Back').click()
  await expect(page).toHaveURL(new RegExp(`/${unitBefore(story)!.href}$`))
})

test('the old anchor of the chapters leads to their part', async ({ page }) => {
  await page.goto('learn/#chapters')
  await expect(page.locator('#chapters').getByRole('heading')).toHaveText('The bytes')
  await expect(page.locator('#chapters')).toBeInViewport()
})

test('a lesson counts once it is read to its end, however it is left', async ({ page }) => {
  const { href } = unitsOfKind('lesson')[0]!
  await page.goto(href)
  await page.getByRole('navigation', { name: 'Units' }).getByRole('link', { name: 'Next unit' }).click()
  await page.goto('learn/')
  await expect(progress(page)).not.toContainText('1 of')
  await page.goto(href)
  await page.locator('.page-end').scrollIntoViewIfNeeded()
  await expect(page.locator('.page-end')).toContainText(`1 of ${UNITS.length} done`)
  await page.getByRole('link', { name: 'The whole course' }).click()
  await expect(progress(page)).toContainText(`1 of ${UNITS.length} done`)
})
