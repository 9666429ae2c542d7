/** Send, against a scripted broker. e2e/kafka/send.test.ts does it against the real one. */
import { readFile } from 'node:fs/promises'
import { test as base, expect, type Page } from '@playwright/test'
import { runWith, requestOf, type ScriptedBroker, startScriptedBroker, TOPIC_ID } from '#sources'
import { severeFindings } from '../support/axe.ts'
import { startCli } from '../support/start-cli.ts'
import { expectValue, hex, more, row, type } from '../support/editor.ts'

const status = (page: Page) => page.getByRole('region', { name: 'Broker' }).getByRole('status')
const sendButton = (page: Page) => page.getByRole('button', { name: 'Send', exact: true })
const origin = (page: Page) => page.locator('.response-origin')
const go = (page: Page, path: string) => page.goto(new URL(path, page.url()).href)

const test = base.extend<{ broker: ScriptedBroker; flags: string[] }>({
  flags: [[], { option: true }],
  broker: async ({ page, flags }, provide) => {
    const broker = await startScriptedBroker()
    const { child, url } = await startCli(['serve', '--broker', broker.address, ...flags])
    await page.goto(url.href)
    await expect(status(page)).toContainText('This broker supports ApiVersions v0-')
    await provide(broker)
    child.kill()
    await broker.close()
  },
})

test('edits, sends, follows the leader and saves the conversation', async ({ page, broker }) => {
  expect(page.url()).not.toContain('secret')
  const lookups = broker.lookups.length
  await go(page, '/api/Fetch/?v=13&values=example')
  await expect(page.getByText(/^This broker: v/)).toBeVisible()
  await page.getByRole('button', { name: 'Version: v13' }).click()
  await expect(page.getByRole('menuitemradio', { name: /^v13 .*not supported by this broker/ })).toBeVisible()
  await page.keyboard.press('Escape')
  await row(page, 'request', 'body.Topics[0].TopicId').click()
  await row(page, 'request', 'body.Topics[0].TopicId').getByRole('combobox').waitFor()
  await row(page, 'request', 'body.Topics[0].TopicId').getByRole('textbox').press('Alt+ArrowDown')
  await page.keyboard.press('ArrowDown')
  await expectValue(page, 'request', 'body.Topics[0].TopicId', TOPIC_ID)
  await type(page, 'request', 'body.MaxWaitMs', '12x')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('Not sent: this value does not fit').first()).toBeVisible()
  expect([broker.received, broker.lookups.length]).toEqual([[], lookups])

  broker.respond = () => ({ responses: [{ topicId: TOPIC_ID, partitions: [{ errorCode: 6 }] }] })
  await page.keyboard.press('Backspace')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(status(page)).toContainText('The leader of invoices-0 is node 7')
  await page.getByRole('tab', { name: /^Request/ }).click()
  expect(broker.received.map((bytes) => bytes.toString('hex'))).toEqual([await hex(page, 'request')])
  expect(await severeFindings(page)).toEqual([])

  broker.respond = () => ({ throttleTimeMs: 77 })
  await page.getByRole('button', { name: 'Send to node 7' }).click()
  await expectValue(page, 'response', 'body.ThrottleTimeMs', '77')
  await expect(origin(page)).toHaveText(/^Real · [\d.]+ m?s$/)
  await type(page, 'response', 'body.ThrottleTimeMs', '1')
  await expect(origin(page)).toHaveText('Changed')

  await page.getByRole('link', { name: 'Conversation' }).click()
  await expect(page.getByRole('tab', { name: /Exchanges/ })).toContainText('2')
  await page.getByRole('button', { name: /^Save/ }).click()
  const download = page.waitForEvent('download')
  await page
    .getByRole('menuitem', { name: /JSON Lines/ })
    .first()
    .click()
  expect((await readFile(await (await download).path(), 'utf8')).match(/"dir":/g)).toHaveLength(4)

  await page.setViewportSize({ width: 1280, height: 720 })
  await page.getByText('NOT_LEADER_OR_FOLLOWER').first().click()
  await page.getByRole('tab', { name: /^Response/ }).click()
  await more(page, 'Compare with', 'The example')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Compare')
  await expect(page.getByRole('main')).toContainText('NOT_LEADER_OR_FOLLOWER')
})

test('sends a pasted request on a phone, cancels, and is refused a write and a masked login', async ({
  page,
  broker,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const request = requestOf('DescribeGroups', 5, { groups: ['billing'] })
  await go(page, `/#hex=${request.toString('hex')}`)
  broker.respond = () => undefined
  await more(page, 'Send')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect.poll(() => broker.received).toEqual([request])
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(status(page)).toContainText('Cancelled')
  broker.respond = () => ({})
  await more(page, 'Send')
  await expect(origin(page)).toContainText('Real')
  await expect(origin(page)).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)

  await go(page, '/api/DeleteTopics/')
  await more(page, 'Send')
  await expect(status(page)).toContainText('needs --allow-writes')
  await expect(status(page).getByText('--allow-writes', { exact: true })).toHaveCSS('white-space', 'nowrap')
  await page.getByRole('tab', { name: /^Response/ }).click()
  await expect(origin(page)).toHaveText('Not sent')

  const login = requestOf('SaslAuthenticate', 1, { authBytes: new TextEncoder().encode('\0user\0password') })
  await go(page, '/#hex=00')
  await page.locator('textarea').fill((await runWith(['decode', '-f', 'hex'], login)).out)
  await expect(status(page)).toContainText('SaslAuthenticate')
  await more(page, 'Send')
  await expect(status(page)).toContainText('leaves out or masks bytes')
  expect(broker.received).toEqual([request, request])
})

test('a double click sends once, and behind the Response tab a failure is in view', async ({ page, broker }) => {
  await page.setViewportSize({ width: 1100, height: 720 })
  const request = requestOf('DescribeGroups', 5, { groups: ['billing'] })
  await go(page, `/#hex=${request.toString('hex')}`)
  broker.respond = () => ({})
  // The second click comes after the response, as with a fast broker.
  await sendButton(page).click()
  await expect(origin(page)).toContainText('Real')
  await sendButton(page).dispatchEvent('click', { detail: 2 })
  await expect(page.getByRole('tab', { name: /^Response/ })).toHaveAttribute('aria-selected', 'true')

  broker.respond = () => undefined
  await expect(origin(page)).toContainText('Real')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect.poll(() => broker.received).toEqual([request, request])
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(status(page)).toContainText('Cancelled')
  await expect(status(page)).toBeInViewport()
})

test.describe('with --allow-writes', () => {
  test.use({ flags: ['--allow-writes'] })

  test('asks before it deletes, and reports a mixed response', async ({ page, broker }) => {
    const dialog = page.getByRole('dialog', { name: 'Delete topics?' })
    await go(page, '/api/DeleteTopics/?values=example')
    await expect(status(page)).toContainText('DeleteTopics')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(dialog).toContainText(broker.address)
    await expect(dialog.getByRole('listitem')).toHaveText([/^orders/, /^payments/])
    expect(await severeFindings(page)).toEqual([])
    await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused()
    await page.keyboard.press('Tab')
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(dialog.getByRole('button', { name: 'Delete topics' })).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(dialog).toBeHidden()

    const request = requestOf('DeleteTopics', 5, { topicNames: ['a', 'b'] })
    await go(page, `/#hex=${request.toString('hex')}`)
    broker.respond = () => ({
      responses: [
        { name: 'a', errorCode: 0 },
        { name: 'b', errorCode: 3 },
      ],
    })
    await sendButton(page).click()
    await dialog.getByRole('button', { name: 'Delete topics' }).click()
    await expect(status(page)).toContainText('1 deleted, 1 failed with UNKNOWN_TOPIC_OR_PARTITION (b)')
    expect(broker.received).toEqual([request])
  })
})
