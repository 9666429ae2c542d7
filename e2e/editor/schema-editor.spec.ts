/** The schema editor loses nothing unasked, and says what Kafka would make of a draft. */
import { expect, type Page } from '@playwright/test'
import { chooseVersion, expectValue, openApi, showView, type } from '../support/editor.ts'
import { editSchema, openFresh, panel, press, schemaLine, share, textBox } from '../support/own-schemas.ts'
import { freshTest as test } from '../support/shared-tab.ts'

const addZone = (page: Page, versions: string, tag: number) =>
  editSchema(
    page,
    '"fields": [',
    `"fields": [\n{ "name": "Zone", "type": "string", "taggedVersions": "${versions}", "tag": ${tag} },`,
  )

const useKafka = (page: Page) => schemaLine(page).getByRole('button', { name: 'Use Kafka’s schema' }).click()

test('warns of what Kafka would not build, until it is mended', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await addZone(page, '4+', 10_000)
  await expect(schemaLine(page)).toContainText('your schema')
  await page.reload()
  await expect(panel(page).getByRole('status')).toContainText(/line 9: Kafka would not build .* Use tag 0/)
  await editSchema(page, '10000', '0')
  await expect(panel(page).getByRole('button', { name: 'Edit', exact: true })).toBeVisible()
  await expect(panel(page).getByRole('status')).toHaveCount(0)
})

test('Cancel drops only the typing, and Discard edit says what goes', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await showView(page, 'Schema')
  await press(page, 'Edit')
  await expect(textBox(page)).toBeVisible()
  await expect(panel(page).getByRole('button', { name: 'Discard edit' })).toHaveCount(0)
  await editSchema(page, '"0-4"', '"0-5"')
  await expect(page).toHaveURL(/v=5/)
  await press(page, 'Edit')
  await textBox(page).fill('typed')
  await press(page, 'Cancel')
  await expect(schemaLine(page)).toContainText('your schema')
  await showView(page, 'Grid')
  await type(page, 'request', 'body.GroupId', 'mine')
  await page.keyboard.press('Enter')
  await showView(page, 'Schema')
  await press(page, 'Edit')
  await expect(textBox(page)).toHaveValue(/"0-5"/)
  await textBox(page).fill('typed')
  await press(page, 'Discard edit')
  await expect(panel(page).getByRole('alert')).toHaveText(
    /deletes your applied edit, HeartbeatRequest.edited.json, and what you have typed since.* no v5, so your edited frames/,
  )
  await press(page, 'Keep editing')
  await expect(textBox(page)).toHaveValue('typed')
  await press(page, 'Discard edit')
  await press(page, 'Discard')
  await expect(page).toHaveURL(/v=4/)
  await expect(schemaLine(page)).toHaveCount(0)
})

test('Use Kafka’s schema asks before it gives up hidden values', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=12&values=example')
  await addZone(page, '12+', 2)
  await expect(schemaLine(page)).toBeVisible()
  await showView(page, 'Grid')
  await type(page, 'request', 'body.Topics[0].Topic', 'billing')
  await page.keyboard.press('Enter')
  await chooseVersion(page, 13)
  await useKafka(page)
  await expect(schemaLine(page).getByRole('alert')).toContainText('hidden')
  await schemaLine(page).getByRole('button', { name: 'Cancel' }).click()
  await chooseVersion(page, 12)
  await expectValue(page, 'request', 'body.Topics[0].Topic', 'billing')
  await chooseVersion(page, 13)
  await useKafka(page)
  await schemaLine(page).getByRole('button', { name: 'Switch anyway' }).click()
  await expect(schemaLine(page)).toHaveCount(0)
})

test('Use Kafka’s schema keeps the file of a link', async ({ page, browser }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await addZone(page, '4+', 0)
  await expect(schemaLine(page)).toBeVisible()
  const other = await openFresh(browser, await share(page))
  await useKafka(other)
  await other.reload()
  await showView(other, 'Schema')
  await schemaLine(other).getByRole('button', { name: 'Schemas' }).click()
  await other.getByRole('button', { name: 'Use HeartbeatRequest.edited.json' }).click()
  await expect(other.getByRole('link', { name: 'Heartbeat v4 request' })).toBeVisible()
  await other.close()
})

test('a reload before the schema of a link is read does not lose it', async ({ page, browser }) => {
  await openApi(page, 'Heartbeat', '?v=4')
  await addZone(page, '4+', 0)
  await expect(schemaLine(page)).toBeVisible()
  const [link, other] = [await share(page), await browser.newPage({ serviceWorkers: 'block' })]
  await other.route('**/schema-library-*.js', () => undefined)
  await other.goto(link, { waitUntil: 'commit' })
  await expect.poll(() => other.url()).not.toContain('schemas=')
  await other.unrouteAll({ behavior: 'ignoreErrors' })
  await other.reload()
  await expect(schemaLine(other)).toBeVisible()
  await other.close()
})

test('a draft under one of Kafka’s keys has a page of its own name', { tag: '@root' }, async ({ page, browser }) => {
  await openApi(page, 'UnregisterController', '?v=0')
  await editSchema(page, 'UnregisterControllerRequest', 'ReserveBerthRequest')
  await expect(page).toHaveURL(/api\/ReserveBerth\//)
  await showView(page, 'Grid')
  await type(page, 'request', 'body.ControllerId', '77')
  await page.keyboard.press('Enter')
  const other = await openFresh(browser, await share(page))
  for (const one of [other, page]) {
    await one.reload()
    await expect(one.getByRole('heading', { level: 1 })).toHaveText('ReserveBerth')
    await expectValue(one, 'request', 'body.ControllerId', '77')
  }
  await other.close()
  await useKafka(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('UnregisterController')
  await expectValue(page, 'request', 'body.ControllerId', '77')
})
