import { expect } from '@playwright/test'
import { isCommonApi, sweep } from '../../codec/testdata/levels.ts'
import apis from '../../codec/catalog/apis.json' with { type: 'json' }
import { findings } from '../support/axe.ts'
import { expectValue, openApi, row, tree } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const AT_ONCE = 16
const sampled = sweep(apis, { landing: isCommonApi })

for (let first = 0; first < sampled.length; first += AT_ONCE) {
  const names = sampled.slice(first, first + AT_ONCE).map(({ name }) => name)
  test(`the examples of ${names[0]!} to ${names.at(-1)!} show the request's body without scrolling`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1280, height: 720 })
    await openApi(page, 'Produce', '?values=example')
    for (const name of names) {
      // Following a link is much quicker than loading the page.
      await page.evaluate((href) => {
        const link = document.body.appendChild(Object.assign(document.createElement('a'), { href }))
        link.click()
        link.remove()
      }, `api/${name}/?values=example`)
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(name)
      await expect(page.locator('.pane.is-current [data-path^="body."]').first(), name).toBeInViewport({ ratio: 1 })
    }
  })
}

test('a narrow description has one line, and the inspector has all of it', async ({ page }) => {
  await page.setViewportSize({ width: 1100, height: 720 })
  await openApi(page, 'Produce', '?values=example')
  const description = row(page, 'request', 'body.Acks').locator('.row-description')
  await expect(description).toContainText('0 gets no response')
  const { width, height } = (await description.boundingBox())!
  expect(width).toBeLessThan(260)
  expect(height).toBeLessThan(30)
  const whole = (await description.textContent())!
  await row(page, 'request', 'body.Acks').locator('.row-name').click()
  await page.getByRole('button', { name: 'More details' }).click()
  await expect(page.getByRole('group', { name: 'Details' }).getByText(whole)).toBeInViewport({ ratio: 1 })
})

test('by keyboard, a new header is in view and takes what is typed', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  const record = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[2]'
  await openApi(page, 'Produce', `?values=example&at=${record}.headerCount`)
  await expect(row(page, 'request', `${record}.headerCount`)).toHaveAttribute('aria-selected', 'true')
  await tree(page, 'request').focus()
  await page.keyboard.press('Insert')
  await page.keyboard.type('trace')
  await expectValue(page, 'request', `${record}.headers[0].key`, '"trace"')
  for (const field of ['key', 'value'])
    await expect(row(page, 'request', `${record}.headers[0].${field}`)).toBeInViewport({ ratio: 0.9 })
})

test('by keyboard, an error code completes from a list that is in view and accessible', async ({ page }) => {
  const path = 'body.Responses[0].Partitions[0].ErrorCode'
  await openApi(page, 'Fetch', `?values=example&side=response&at=${path}`)
  await expect(row(page, 'response', path)).toHaveAttribute('aria-selected', 'true')
  await tree(page, 'response').focus()
  await page.keyboard.press('Enter')
  await page.keyboard.type('not_')
  const first = page.getByRole('listbox', { name: 'Matching names' }).getByRole('option').first()
  await expect(first).toHaveText('NOT_LEADER_OR_FOLLOWER 6')
  await expect(first).toBeInViewport({ ratio: 1 })
  expect(await findings(page)).toEqual([])
  await page.keyboard.press('Enter')
  await expectValue(page, 'response', path, 'int16 6')
})
