/** axe finds nothing at all on any kind of page, in any of its states, in both themes. */
import { expect, type Page } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { findings } from '../support/axe.ts'
import { drop, exchanges, frame } from '../support/conversation.ts'
import { BROKEN, paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'
import { grid, openApi, row, rowMenu, valuesMenu, showView } from '../support/editor.ts'

const WELL = '00000012 0012 0000 00000007 0008 64656d6f2d617070'
/** Metadata v4, and a response in v1. */
const METADATA_REQUEST = '00000017000300040000000000000000000100066f726465727301'
const OLDER_RESPONSE =
  '0000003000000000000000010000000100056b61666b6100002384ffff0000000100000001000000066f72646572730000000000'
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click()

/** Types one text after another into the search. */
async function search(page: Page, ...texts: readonly string[]): Promise<void> {
  await openApi(page, 'OffsetDelete')
  await page.keyboard.press('/')
  const field = page.getByRole('combobox', { name: /find an api/i })
  await expect(field).toBeFocused()
  for (const text of texts) {
    await field.fill(text)
    await expect(
      page
        .getByRole('option')
        .or(page.getByText(/^Nothing matches/))
        .first(),
    ).toBeVisible()
  }
}

/** Selects a field that can be edited. */
async function select(page: Page): Promise<void> {
  await openApi(page, 'OffsetDelete')
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  await expect(page.locator('.inspector')).toContainText('GroupId')
  await expect(row(page, 'request', 'body.GroupId').getByRole('textbox')).toBeVisible()
}

const STATES: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'the front page': (page) => page.goto(''),
  'an API': (page) => openApi(page, 'Fetch', '?v=17'),
  records: (page) => openApi(page, 'Produce', '?values=example'),
  'a pasted frame': (page) => paste(page, WELL),
  'several pasted frames': (page) => paste(page, `${WELL} ${WELL} ${BROKEN}`),
  'the page without pasted bytes': (page) => page.goto('?paste'),
  'a capture with a selected exchange': async (page) => {
    await page.goto('')
    await drop(page, 'kcat-group-sll.pcap')
    await exchanges(page).filter({ hasText: 'UNSUPPORTED_VERSION' }).first().click()
    await page.getByRole('tab', { name: /^Response/ }).click()
    await expect(frame(page, 'Response').getByRole('tree')).toBeVisible()
  },
  'the filters of a capture': async (page) => {
    await page.goto('?capture=rebalance&filter=nothing')
    await expect(page.getByText('No exchange matches this filter.')).toBeVisible()
    await press(page, 'More filters')
    await expect(page.getByRole('menuitem', { name: /^Retries/ })).toBeVisible()
  },
  'a capture that is not here': (page) => page.goto('?capture=trace.pcap'),
  'the illustrated connection with all exchanges open': async (page) => {
    await page.goto('learn/connection/')
    await press(page, 'Open all')
    await page
      .getByRole('gridcell', { name: /^client_id/ })
      .first()
      .getByText('client_id')
      .click()
    await expect(page.getByRole('region', { name: 'About this field' })).toContainText('client_id')
  },
  'the course, with progress': async (page) => {
    await page.goto('learn/retry/#end')
    await expect(page.getByText(/^[1-9]\d* of \d+ done$/)).toBeVisible()
    await page.getByRole('link', { name: 'The whole course' }).click()
    await expect(page.getByRole('link', { name: 'Continue' })).toBeVisible()
  },
  'a chapter': (page) => page.goto('learn/compression/'),
  'an unknown page': (page) => page.goto('api/OffsetRemove/'),
  'the results of a search': (page) => search(page, 'group'),
  'a search without results after one with some': (page) => search(page, 'group', 'zzzz'),
  'an open diagnosis': async (page) => {
    await paste(page, BROKEN)
    await page.getByText(/other explanation/).click()
    await expect(page.getByText('decodes to the last byte after the fix')).toBeVisible()
  },
  'the changes of a fix': async (page) => {
    await paste(page, `${METADATA_REQUEST}\n${OLDER_RESPONSE}`)
    await page.getByRole('tab', { name: 'Response' }).click()
    await page.getByText('What the fix changes').click()
    await expect(page.locator('ins').first()).toBeVisible()
  },
  'one side alone': async (page) => {
    await select(page)
    await page.getByRole('tab', { name: 'Request' }).click()
    await expect(grid(page, 'response')).toBeHidden()
  },
  'a schema': async (page) => {
    await openApi(page, 'OffsetDelete')
    await showView(page, 'Schema')
    await expect(page.getByRole('region', { name: /^Message schema/ })).toBeVisible()
  },
  'a field that is edited': async (page) => {
    await select(page)
    await row(page, 'request', 'body.GroupId').getByRole('textbox').fill('shop')
  },
  'a selected row on a phone': async (page) => {
    await page.setViewportSize({ width: 390, height: 844 })
    await select(page)
  },
  'the inspector of a phone': async (page) => {
    await page.setViewportSize({ width: 390, height: 844 })
    await select(page)
    await press(page, 'Encoding')
    await expect(page.getByRole('button', { name: 'Close the inspector' })).toBeVisible()
  },
  'the whole inspector': async (page) => {
    await select(page)
    await press(page, 'More details')
  },
  'an open menu': async (page) => {
    await openApi(page, 'OffsetDelete')
    await valuesMenu(page).click()
    await expect(page.getByRole('menu')).toBeVisible()
  },
  'a table with a selected cell': async (page) => {
    await openApi(page, 'Metadata', '?values=example&side=response')
    await row(page, 'response', 'body.Brokers[1].Port').click()
    await expect(page.locator('.table-cell').getByRole('textbox')).toBeFocused()
  },
  'the Fields view': async (page) => {
    await openApi(page, 'Produce', '?values=example')
    await press(page, 'Fields')
    await page.getByRole('gridcell', { name: /^TimeoutMs/ }).click()
  },
  'the menu of a row': async (page) => {
    await openApi(page, 'Produce', '?values=example')
    await rowMenu(page, 'request', `${BATCH}.records[0].value`, 'Read as')
    await expect(page.getByRole('menu')).toHaveCount(2)
  },
  'a problem': async (page) => {
    await openApi(page, 'Produce', `?values=example&side=request&at=${BATCH}.crc`)
    await grid(page, 'request').focus()
    await page.keyboard.type('00')
    await expect(page.getByRole('button', { name: 'Apply fix' })).toBeEnabled()
  },
  'the menu of versions': async (page) => {
    await openApi(page, 'Fetch')
    await press(page, /^Version: /)
    await expect(page.getByRole('menu')).toBeVisible()
  },
  'the list of APIs': async (page) => {
    await openApi(page, 'OffsetDelete')
    await press(page, 'APIs')
    await expect(
      page
        .getByRole('dialog')
        .getByRole('link', { name: /Fetch$/ })
        .first(),
    ).toBeVisible()
  },
  'a dialog': async (page) => {
    await openApi(page, 'OffsetDelete')
    await press(page, 'Share')
    await expect(page.getByRole('dialog')).toBeVisible()
  },
}

for (const [state, reach] of sweep(Object.entries(STATES)))
  test(`axe finds nothing on ${state}`, async ({ page }) => {
    await reach(page)
    await expect(page.locator('h1')).toBeVisible()
    expect(await findings(page)).toEqual([])
    await page.emulateMedia({ colorScheme: 'dark' })
    expect(await findings(page, ['color-contrast'])).toEqual([])
  })
