/** A key, click or paste goes where the user aimed it. */
import { expect, type Page } from '@playwright/test'
import {
  choose,
  chooseVersion,
  expectHex,
  expectValue,
  grid,
  hex,
  more,
  openApi,
  row,
  valuesMenu,
} from '../support/editor.ts'
import { freshTest, test } from '../support/shared-tab.ts'

async function selectGroupId(page: Page): Promise<string> {
  await openApi(page, 'Heartbeat', '?values=example')
  await page.locator('h1').dblclick({ position: { x: 10, y: 10 } })
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  return hex(page, 'request')
}

test('a middle click pastes only into the text field under the pointer', async ({ page }) => {
  test.skip(process.platform !== 'linux', 'Only Linux pastes on a middle click.')
  const before = await selectGroupId(page)
  const name = row(page, 'request', 'body.MemberId').locator('.row-name')
  for (const target of [page.getByRole('tab', { name: 'Response' }), name, grid(page, 'request')])
    await target.click({ button: 'middle' })
  await more(page, 'Go to offset')
  await page.getByLabel('Go to offset').click({ button: 'middle' })
  await expect(page.getByLabel('Go to offset')).toHaveValue('Heartbeat')
  // An editor keeps the focus during a press on another row.
  await row(page, 'request', 'body.GroupId').getByRole('textbox').click()
  await name.click({ button: 'middle' })
  await expectHex(page, 'request', before)
})

for (const item of ['Find in the frame', 'Go to offset'])
  freshTest(`keys right after "${item}" go to its input, however late timers run`, async ({ page }) => {
    const before = await selectGroupId(page)
    await page.getByRole('button', { name: 'More actions' }).click()
    await page.getByRole('menuitem', { name: item }).hover()
    await page.evaluate(() => void Object.assign(window, { setTimeout: () => 0 }))
    await page.mouse.down()
    await page.mouse.up()
    await page.keyboard.type('12')
    await expect(page.locator('.grid-bar input')).toHaveValue('12')
    await expectHex(page, 'request', before)
  })

freshTest('a search result opens in a new tab by Ctrl+click and by the middle button', async ({ page, context }) => {
  const before = await selectGroupId(page)
  await page.keyboard.type('/saslhand')
  for (const options of [{ modifiers: ['ControlOrMeta' as const] }, { button: 'middle' as const }]) {
    const opened = context.waitForEvent('page')
    await page
      .getByRole('option', { name: /SaslHandshake/ })
      .first()
      .click(options)
    await expect(await opened).toHaveURL(/api\/SaslHandshake/)
    await expect(page.locator('#search')).toHaveValue('saslhand')
  }
  await expectHex(page, 'request', before)
})

for (const ending of ['a key', 'a move of the pointer'])
  test(`a second click hits Add, and names get their room after ${ending}`, async ({ page }) => {
    await openApi(page, 'Produce', '?v=8')
    await choose(page, valuesMenu(page), 'Kafka’s defaults')
    await chooseVersion(page, 9)
    const topics = row(page, 'request', 'body.TopicData')
    await topics.locator('.row-add').click()
    await expect(page.locator('[data-too-narrow]')).toHaveCount(1)
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
    await expectValue(page, 'request', 'body.TopicData', '2 ')
    if (ending === 'a key') await page.keyboard.type('a')
    else await topics.locator('.row-name').hover()
    const listWrapped = (names: Element[]) =>
      names
        .filter((one) => {
          const text = new Range()
          text.selectNodeContents(one)
          return text.getBoundingClientRect().height > 30
        })
        .map((one) => one.textContent)
    await expect(page.locator('[data-too-narrow]')).toHaveCount(0)
    expect(await page.locator('.pane.is-current .row-name').evaluateAll(listWrapped)).toEqual([])
  })
