/** A step to another version: the selection stays or goes to the successor, and rows say what the step did to them. */
import { expect, type Page } from '@playwright/test'
import { test } from '../support/shared-tab.ts'
import { openExample } from '../support/built-frame.ts'
import { choose, chooseVersion, more, openApi, row, showSide, valuesMenu } from '../support/editor.ts'

const inspector = (page: Page) => page.getByRole('complementary', { name: 'Selected field' })

async function expectSelected(page: Page, path: string): Promise<void> {
  await expect(row(page, 'request', path)).toHaveAttribute('aria-selected', 'true')
  await expect(page).toHaveURL((url) => url.searchParams.get('at') === path)
}

test('the selection stays, also where its bytes have moved', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=11')
  await row(page, 'request', 'body.Topics[0].Partitions[0].FetchOffset').locator('.row-name').click()
  for (const version of [12, 13, 17, 5]) {
    await chooseVersion(page, version)
    await expectSelected(page, 'body.Topics[0].Partitions[0].FetchOffset')
    await expect(page.locator('.mark.selected').first()).toBeInViewport()
    await expect(inspector(page).locator('.inspector-note')).toHaveCount(0)
  }
})

for (const [width, height] of [
  [1366, 650],
  [1280, 585],
  [390, 800],
] as const) {
  test(`the editor and Compare show a loss without scrolling at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    const fetch = await openExample(page, 'Fetch', 11)
    await fetch.type('body.RackId', 'east')
    await fetch.stepTo(10)
    await expectUncovered(page, 'The v10 request cannot carry RackId.')
    await fetch.stepTo(11)
    await more(page, 'Compare with', 'Another version')
    await expect(page.getByRole('heading', { level: 1, name: 'Compare' })).toBeVisible()
    await expectUncovered(page, 'The v10 request cannot carry RackId.')
  })
}

async function expectUncovered(page: Page, text: string): Promise<void> {
  const notice = page.getByRole('alert').getByText(text)
  await expect(notice).toBeInViewport({ ratio: 1 })
  const isOnTop = (element: Element): boolean => {
    const { left, bottom } = element.getBoundingClientRect()
    return document.elementFromPoint(left + 1, bottom - 2) === element
  }
  await expect.poll(() => notice.evaluate(isOnTop)).toBe(true)
}

test('Error is judged against its request', async ({ page }) => {
  const create = await openExample(page, 'CreateTopics', 4)
  await choose(page, valuesMenu(page), 'Error')
  await expect(row(page, 'response', 'body.Topics[0].ErrorCode')).toBeVisible()
  await showSide(page, 'request')
  await create.type('body.Topics[0].Name', 'mine')
  await showSide(page, 'response')
  await expect(page.getByRole('main')).toContainText(/mine/)
  await expect(page.getByText('Well-formed')).toHaveCount(0)
})
