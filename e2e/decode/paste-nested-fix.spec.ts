/** Mistakes inside a nested format or a tagged field are named, marked and fixed like those of a frame. */
import { expect } from '@playwright/test'
import { causes, diagnosis, expectBytes, fixButton, paste, pastedGrid, verdict } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const SYNC_REQUEST =
  '00000030000e0005000000030003617070000862696c6c696e6700000001046d2d310009636f6e73756d65720672616e67650100'
const synced = (size: string, length: string, userData: string): string =>
  `${size} 00000003 00 00000000 0000 09636f6e73756d6572 0672616e6765 ${length} 0000 00000001 00066f7264657273 00000002 00000000 00000001 ${userData} 00`

test('an assignment without UserData gets a row for it, and a fix with all lengths', async ({ page }) => {
  await paste(page, `${SYNC_REQUEST}\n${synced('00000036', '1b', '').replaceAll(' ', '')}`)
  await expect(causes(page)).toHaveText(['Field missing'])
  await expect(verdict(page)).toContainText('Malformed ConsumerProtocolAssignment v0.')
  await expect(page.locator('.mark-name.cause')).toHaveText(['4 bytes missing'])
  await expect(page.locator('.tree .is-error')).toHaveAttribute('data-path', 'body.Assignment.UserData')

  await fixButton(page).click()
  await expectBytes(pastedGrid(page, 'SyncGroup v5 response'), synced('0000003a', '1f', 'ffffffff'))
  await expect(diagnosis(page)).toBeHidden()
})

const PRODUCE_REQUEST = '000000170000000a0000000300036170700000ffff000075300100'
const produced = (size: string): string =>
  `00000022 00000003 00 01 00000000 01 00 ${size} 02 00000003 0a3132372e302e302e31 00007e93 00 00`

test('a tagged field with a stale size is named, and its size is marked', async ({ page }) => {
  await paste(page, `${PRODUCE_REQUEST}\n${produced('1f').replaceAll(' ', '')}`)
  await expect(causes(page)).toHaveText(['Wrong size of a tagged field'])
  await expect(diagnosis(page)).toContainText('The tagged field NodeEndpoints has 21 bytes')
  await expect(page.locator('.tree .is-error')).toHaveAttribute('data-path', 'body._tags[0].size')

  await fixButton(page).click()
  await expectBytes(pastedGrid(page, 'Produce v10 response'), produced('15'))
  await expect(diagnosis(page)).toBeHidden()
})
