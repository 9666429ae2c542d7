/** Lists typed into an element, one fix for one mistake, new rows in view, and commented source code. */
import { expect, type Locator, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { expectValue, hex, openApi, pick, row } from '../support/editor.ts'
import { fixButton, paste, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const TOPIC = 'body.Topics[0]'
const BROKERS = `${TOPIC}.Assignments[0].BrokerIds`

const input = (page: Page): Locator => page.locator('[data-editor]:focus')

async function typeInto(page: Page, path: string, text: string): Promise<void> {
  await row(page, 'request', path).locator('.row-name').click()
  await page.keyboard.type(text)
}

test('a list typed into an element takes its place, as one undo step', async ({ page }) => {
  await openApi(page, 'CreateTopics', '?v=7&values=smallest')
  const start = await hex(page, 'request')
  await typeInto(page, `${BROKERS}[0]`, '1, 2\n')
  await expectValue(page, 'request', BROKERS, '2 elements')
  await typeInto(page, `${BROKERS}[0]`, '7,8, 9\n')
  await expect.poll(() => hex(page, 'request')).toContain('0500000007000000080000000900000002')
  await page.keyboard.press('ControlOrMeta+z')
  await expectValue(page, 'request', BROKERS, '2 elements')
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => hex(page, 'request')).toBe(start)

  await typeInto(page, `${BROKERS}[0]`, '1,000')
  await expect(input(page)).toHaveAttribute('aria-invalid', 'true')
  await expect(input(page)).toHaveValue('1,000')
  await expect.poll(() => hex(page, 'request')).toBe(start)
  await page.keyboard.press('Escape')

  await typeInto(page, `${TOPIC}.NumPartitions`, '1, 2')
  await expect(input(page)).toHaveAttribute('aria-invalid', 'true')
  await page.keyboard.press('Escape')

  // More than an array shows by itself.
  await typeInto(page, `${BROKERS}[0]`, '1, 2, 3, 4, 5, 6, 7, 8, 9')
  await expectValue(page, 'request', BROKERS, '9 elements')
  await expect(input(page)).toHaveValue('1, 2, 3, 4, 5, 6, 7, 8, 9')
  await page.keyboard.press('Escape')
  await expect.poll(() => hex(page, 'request')).toBe(start)

  const many = Array.from({ length: 500 }, (_, i) => i).join(', ')
  await typeInto(page, `${BROKERS}[0]`, '0')
  await input(page).fill(many)
  await page.keyboard.press('Enter')
  await expectValue(page, 'request', BROKERS, '500 elements')
})

for (const width of sweep([1050, 1280, 1366, 800]))
  test(`at ${width} px the verdict shows the error's name, and one fix corrects both counts`, async ({ page }) => {
    await page.setViewportSize({ width, height: 650 })
    await openApi(page, 'CreateTopics', '?v=7&values=smallest')
    const name = row(page, 'request', `${TOPIC}.Name`)
    await name.locator('.row-name').click()
    const { y } = (await name.boundingBox())!
    await page.keyboard.type('!')
    await expect(verdict(page).getByText('INVALID_TOPIC_EXCEPTION')).toBeInViewport({ ratio: 0.99 })
    await expect.poll(async () => Math.abs((await name.boundingBox())!.y - y)).toBeLessThanOrEqual(1)
    await input(page).fill('t')
    await page.keyboard.press('Enter')
    await expect(verdict(page).getByText('INVALID_REQUEST')).toBeInViewport({ ratio: 0.99 })
    const before = await hex(page, 'request')
    await expect(fixButton(page)).toHaveAttribute('title', /ReplicationFactor/)
    await fixButton(page).click()
    await expect(page.locator('.message')).toContainText('NumPartitions and ReplicationFactor')
    await expect.poll(() => hex(page, 'request')).toContain('0274ffffffffffff')
    await page.keyboard.press('ControlOrMeta+z')
    await expect.poll(() => hex(page, 'request')).toBe(before)
  })

test('tagged fields that are added come into view', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApi(page, 'Produce', '?v=10&values=example&side=response')
  for (const [field, last] of [
    ['CurrentLeader', 'body.Responses[0].PartitionResponses[0].CurrentLeader.LeaderEpoch'],
    ['NodeEndpoints', 'body.NodeEndpoints[0].Rack'],
  ] as const) {
    await page.getByRole('button', { name: `Add ${field}` }).click()
    await expect(row(page, 'response', last)).toBeInViewport({ ratio: 0.9 })
  }
})

test('source code has comments up to 60 fields, until the user switches them', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const comments = page.getByRole('menuitemcheckbox', { name: 'Comments' })
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText())
  const openLanguages = async (): Promise<void> => {
    await page.getByRole('button', { name: /^Copy the re\w+ as$/ }).click()
    await page.getByRole('menuitem', { name: 'Source code' }).press('ArrowRight')
  }
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await openLanguages()
  await expect(comments).toBeChecked()
  await pick(page, 'Go')
  await expect.poll(readClipboard).toContain('// GroupId = "shop"')

  await openApi(page, 'Metadata', '?v=12&values=example&side=response')
  await openLanguages()
  await expect(comments).not.toBeChecked()
  await comments.press('Enter')
  await expect(comments).toBeChecked()
  await pick(page, 'Python')
  await expect.poll(readClipboard).toContain('# Brokers[0].NodeId = 1')
  await paste(page, await readClipboard())
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Metadata response v12')
})
