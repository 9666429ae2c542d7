/** What the editor holds besides its frames outlives a reload, and a page that was left holds nothing. */
import { expect, type Page } from '@playwright/test'
import { encodeFrame, hexEncode } from '#sources'
import { choose, chooseVersion, expectHex, expectValue, hex, openApi, type, valuesMenu } from '../support/editor.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'

const METADATA = '0000001c000300090000000100046d696e650002076f72646572730001000000'

const undo = (page: Page) => page.getByRole('button', { name: 'Undo' })

test('an opened frame is still the start of its document after a reload', async ({ page }) => {
  await page.goto(`?paste#hex=${METADATA}`)
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await expect(valuesMenu(page)).toBeVisible()
  await expect(undo(page)).toBeDisabled()
  await type(page, 'request', 'body.Topics[0].Name', 'abc')
  await expectStored(page, [/^Metadata v9, request edited.*616263/, /./])
  await expect(page).toHaveURL(/values=imported.*#1\./)
  await page.reload()
  await expectValue(page, 'request', 'body.Topics[0].Name', 'abc')
  await expect(valuesMenu(page)).toHaveAccessibleName(/edited/)
  await expect(undo(page)).toBeDisabled()
  await choose(page, valuesMenu(page), 'Reset my edits')
  await expectHex(page, 'request', METADATA)
})

test('a value that a version lacks returns after a reload', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?values=example')
  await type(page, 'request', 'body.GroupInstanceId', 'i1')
  await expectValue(page, 'request', 'body.GroupInstanceId', 'i1')
  const edited = await hex(page, 'request')
  await chooseVersion(page, 2)
  await expectStored(page, [/^Heartbeat v2, request edited/])
  await page.reload()
  await expect(page.getByRole('alert').getByText('The v2 request cannot carry GroupInstanceId.')).toBeVisible()
  await chooseVersion(page, 4)
  await expectHex(page, 'request', edited)
})

test('records that were set aside with zstd follow the next version step after a reload', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await page.getByRole('combobox', { name: /^Compression of/ }).selectOption('zstd')
  await expectStored(page, [/^Produce v9, request edited/])
  await chooseVersion(page, 4)
  await expect(page.getByRole('alert').getByText('The v4 request cannot carry zstd compression.')).toBeVisible()
  const atV4 = await hex(page, 'request')
  await chooseVersion(page, 3)
  await expectStored(page, [/^Produce v3, request edited/])
  const codec = page.waitForResponse(/\/zstd-.*\.js$/)
  await page.reload()
  await page.evaluate((url) => import(url).then(() => undefined), (await codec).url())
  await chooseVersion(page, 4)
  await expectHex(page, 'request', atV4)
})

test('a reload adds no optional field to the example, although that field was selected before', async ({ page }) => {
  await openApi(page, 'Fetch', '?v=16&values=example&side=response&at=body.NodeEndpoints[0].NodeId')
  await expect(page).toHaveURL(/#1\./)
  await choose(page, valuesMenu(page), 'Reset my edits')
  await expect(page).not.toHaveURL(/#1\.|&at=/)
  const example = await hex(page, 'response')
  await page.reload()
  await expectHex(page, 'response', example)
})

test('an undo that shows the other side of a pasted pair leaves the focus on the page', async ({ page }) => {
  const response = hexEncode(
    encodeFrame({ side: 'response', apiKey: 3, version: 9, header: { correlationId: 1 }, body: {} }),
  )
  await page.goto(`?paste#hex=${METADATA}%0A${response}`)
  await page.getByRole('tab', { name: /^Request/ }).click()
  await type(page, 'request', 'body.Topics[0].Name', 'abc')
  await page.getByRole('tab', { name: /^Response/ }).click()
  await page.getByRole('tree').press('ControlOrMeta+z')
  await expect(page.locator('textarea:focus')).toHaveValue(/6f7264657273/)
})

freshTest('going back and forth between the editor and Decode leaves no pages in memory', async ({ page, context }) => {
  const session = await context.newCDPSession(page)
  const countNodes = async (): Promise<number> => {
    await session.send('HeapProfiler.collectGarbage')
    return (await session.send('Memory.getDOMCounters')).nodes
  }
  // A locator's assertion would hold on to the element that it found.
  const waitFor = (main: string) =>
    expect.poll(() => page.evaluate((one) => document.querySelector(`${one} .byte-marks`) !== null, main)).toBe(true)
  const goRounds = async (count: number): Promise<void> => {
    for (let round = 0; round < count; round++) {
      await page.goBack()
      await waitFor('.api-editor')
      await page.goForward()
      await waitFor('.paste-page')
    }
  }
  await openApi(page, 'Heartbeat', '?values=example')
  await page.getByRole('link', { name: 'Decode', exact: true }).click()
  await page.getByRole('main').getByRole('textbox').fill(METADATA)
  await waitFor('.paste-page')
  await goRounds(2)
  const before = await countNodes()
  await goRounds(6)
  // One round leaves about as many nodes as there were, if a page is held.
  await expect.poll(countNodes).toBeLessThan(1.5 * before)
})
