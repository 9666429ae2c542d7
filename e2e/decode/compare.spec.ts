/** Comparing two frames, two versions and two clients. */
import { expect, type Page } from '@playwright/test'
import { encodeFragment, encodeFrame, hexEncode, ordersMetadata } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import { severeFindings } from '../support/axe.ts'
import { test } from '../support/shared-tab.ts'
import { more, openApi, type } from '../support/editor.ts'

const CAPTURES = 'codec/testdata/captures'
const differences = (page: Page) => page.locator('.aligned-row[data-kind]')
const metadata = (names: string[], correlationId: number, allowAutoTopicCreation = true) =>
  hexEncode(
    encodeFrame({
      side: 'request',
      apiKey: 3,
      version: 12,
      header: { correlationId, clientId: 'shop' },
      body: { topics: names.map((name) => ({ name })), allowAutoTopicCreation },
    }),
  )

test('two pastes show their one real difference, a link opens them, and a broken one shows where it departs', async ({
  page,
}) => {
  await page.goto('compare/', { waitUntil: 'networkidle' })
  await page.getByRole('textbox', { name: 'Input A' }).fill(metadata(['a', 'c'], 1))
  await page.getByRole('textbox', { name: 'Input B' }).fill(metadata(['a', 'b', 'c'], 2))
  await expect(differences(page)).toHaveText([/\+ added.*MetadataRequestTopicb$/])
  await page.getByRole('checkbox', { name: 'Show 3 incidental' }).check()
  await expect(differences(page)).toHaveCount(4)
  expect(await severeFindings(page)).toEqual([])
  await page.getByRole('button', { name: 'Share' }).click()
  const link = await page.getByRole('dialog').getByRole('textbox').inputValue()
  await page.goto('about:blank')
  await page.goto(link)
  await expect(differences(page)).toHaveText([/\+ added.*MetadataRequestTopicb$/])
  await page.getByRole('button', { name: 'Inputs' }).click()
  await page.getByRole('textbox', { name: 'Input B' }).fill(metadata(['a', 'c'], 2).replace('73686f7000', '73686f70'))
  await expect(
    page.getByText('B is malformed. Its structure departs from A at 0x0012, in header.tagged_fields.'),
  ).toBeVisible()
})

test('an edit is compared with the original, and edited further by keyboard', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await type(page, 'request', 'body.TimeoutMs', '5')
  await more(page, 'Compare with')
  await page.getByRole('menuitem', { name: /unedited original/i }).press('Enter')
  await expect(differences(page)).toHaveText([/30000.*changed.*TimeoutMs/])
  for (const key of ['n', 'ArrowRight', 'Enter']) await page.getByRole('tree').press(key)
  await expect(page.getByRole('textbox', { name: 'TimeoutMs' })).toBeFocused()
  await page.keyboard.type('30000')
  await expect(page.getByText('The frames are identical')).toBeVisible()
  await expect(page.getByRole('textbox', { name: 'TimeoutMs' })).toBeFocused()
})

test('All fields folds size and header into one row, which Enter opens', async ({ page }) => {
  await page.goto('compare/', { waitUntil: 'networkidle' })
  await page.getByRole('textbox', { name: 'Input A' }).fill(metadata(['a'], 1))
  await page.getByRole('textbox', { name: 'Input B' }).fill(metadata(['b'], 1))
  await page.getByRole('button', { name: 'All fields' }).click()
  const rows = page.getByRole('treeitem')
  await expect(rows.first()).toContainText(/Size and header.*correlation_id 1 · client_id "shop"/)
  await expect(rows.nth(1)).toContainText('Topics')
  for (const key of ['Home', 'Enter']) await page.getByRole('tree').press(key)
  await expect(rows.nth(2)).toContainText('request_api_key')
})

test('a version names its releases, and is one click from the one before', async ({ page }) => {
  await openApi(page, 'JoinGroup', '?v=1&values=example')
  await expect(page.locator('.version-changes')).toContainText('removed in 4.0, back in 4.0.1')
  await page.locator('.version-changes button').click()
  await expect(differences(page)).toHaveText([/changed.*request_api_version/, /added.*RebalanceTimeoutMs/])
  await page.getByRole('combobox', { name: 'Convert B to version' }).selectOption('6')
  await expect(differences(page).filter({ hasText: 'GroupId' })).toContainText('re-encoded')
  await page.goto('releases/')
  await expect(page.getByRole('row', { name: /^11 JoinGroup/ })).toContainText('0-92-90-9')
})

test('the clients of two captures are compared, and those of one are checked against a release', async ({ page }) => {
  await page.goto('compare/', { waitUntil: 'networkidle' })
  await chooseFiles(page.getByLabel('File for A'), `${CAPTURES}/kcat-0.9-0.10.pcap.gz`)
  await chooseFiles(page.getByLabel('File for B'), `${CAPTURES}/kcat-produce-codecs.pcap.gz`)
  await expect(page.getByRole('row', { name: /^≠ Produce API/ })).toContainText(/v[12].*v\d+/)
  await expect(page.getByRole('row', { name: /acks/ })).toContainText('all')
  await page.goto('?capture=missing-records')
  await page.getByRole('tab', { name: 'Upgrade' }).click()
  await expect(page.getByText(/refuses versions used by 0 of/)).toBeVisible()
  await page.getByRole('combobox', { name: 'Kafka release' }).selectOption('0.10.2.2')
  await expect(page.getByRole('table', { name: 'Refused versions' })).toContainText(/Fetch v\d+ \(supported: 0-3\)/)
})

test('the verdict gets the focus when undo removes the splitter of a diagnosis', async ({ page }) => {
  await page.goto('compare/', { waitUntil: 'networkidle' })
  for (const name of ['Input A', 'Input B']) await page.getByRole('textbox', { name }).fill(metadata(['a'], 1))
  const pane = page.locator('.pane').first()
  // The count of topics.
  await pane
    .locator('.run', { hasText: /^\s*02\s*$/ })
    .first()
    .click()
  await page.keyboard.type('7f')
  await expect(pane.locator('.causes')).toBeVisible()
  await pane.getByRole('separator').first().focus()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(pane.getByRole('separator')).toHaveCount(0)
  await expect(page.locator('.verdict p')).toBeFocused()
})

test('the editors are those of the tree: for an unknown SASL token, and with Down to the next row', async ({
  page,
}) => {
  const token = (last: string): string => `00000016002400010000000100016300000007c1c2c3c4c5c6${last}`
  const inB = (path: string) => page.locator(`.aligned-side:last-child[data-path="${path}"]`)
  await page.goto('compare/')
  await page.getByRole('textbox', { name: 'Input A' }).fill(token('c7'))
  await page.getByRole('textbox', { name: 'Input B' }).fill(token('c8'))
  await page.getByRole('button', { name: 'All fields' }).click()
  await inB('body.AuthBytes').locator('.row-value').click()
  await expect(inB('body.AuthBytes').getByRole('textbox')).toBeFocused()
  await page.getByRole('textbox', { name: 'Input A' }).fill(metadata(['a'], 1))
  await page.getByRole('textbox', { name: 'Input B' }).fill(metadata(['b'], 1))
  await inB('body.Topics[0].Name').locator('.row-value').click()
  await page.keyboard.type('x')
  await page.keyboard.press('ArrowDown')
  await expect(inB('body.Topics[0].Name').locator('.row-value')).toHaveText('"x"')
  await expect(page.locator('.aligned-side.is-selected')).toHaveAttribute(
    'data-path',
    /^body\.(?:Topics\[0\]\._tags|AllowAuto)/,
  )
})

/** Differences in six fields, with one of them selected. */
function linkToManyDifferences(): string {
  const changes = Array.from({ length: 12 }, () => ({
    leaderId: 2,
    leaderEpoch: 4,
    errorCode: 5,
    isrNodes: [1, 2],
    replicaNodes: [1, 2, 3, 7],
    offlineReplicas: [2],
  }))
  const fragment = encodeFragment({
    request: ordersMetadata(changes.map(() => ({}))),
    response: ordersMetadata(changes),
  })
  const spec = 'size%2Bheader%2Bbody~response~3~12'
  return `compare/?a=${spec}&b=${spec}&at=body.Topics[0].Partitions[9].LeaderId#${fragment}`
}

for (const viewport of [
  { width: 390, height: 844 },
  { width: 1280, height: 585 },
]) {
  test(`a link's selected field is in view at ${viewport.width} x ${viewport.height}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await page.goto(linkToManyDifferences())
    await expect(page.locator('.aligned-side.is-selected')).toBeInViewport({ ratio: 0.99 })
    if (viewport.width > 767)
      await expect(page.getByText('Metadata v12 response').first()).toBeInViewport({ ratio: 0.99 })
  })

  test(`so is a link's field in the last element at ${viewport.width} x ${viewport.height}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await page.goto(linkToManyDifferences().replace('Partitions[9]', 'Partitions[11]'))
    await expect(page.locator('.aligned-side.is-selected')).toBeInViewport({ ratio: 0.99 })
  })
}

test('the counts by field are shown whole, with an ellipsis for the rest, which Tab reaches', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await page.goto(linkToManyDifferences())
  const counts = page.getByRole('group', { name: 'Differences by field' }).getByRole('button')
  await expect(counts.last()).toHaveCSS('opacity', '0')
  for (const shown of await page.locator('.compare-fields > :not([data-after]) button').all())
    await expect(shown).toBeInViewport({ ratio: 0.99 })
  const firstHidden = page.locator('.compare-fields > [data-after]').first()
  expect(await firstHidden.evaluate((count) => getComputedStyle(count, '::before').content)).toBe('"…"')
  await counts.first().focus()
  for (const count of await counts.all()) {
    await expect(count).toBeFocused()
    await expect(count).toHaveCSS('opacity', '1')
    await expect(count).toBeInViewport({ ratio: 0.99 })
    await page.keyboard.press('Tab')
  }
})
