/** The shortest check that a site works: it needs the page's scripts, lazy parts, workers and static files. */
import { expect, type Page } from '@playwright/test'
import { exchanges, frame, showExchanges, showFrame } from './conversation.ts'
import { expectHex, openApi, type } from './editor.ts'
import { BROKEN, expectBytes, fixButton, paste, pastedGrid, REPAIRED } from './paste.ts'

/** Edits a frame, pastes one, and opens an exchange of a sample capture. Fails on any error of the page. */
export async function doMainTasks(page: Page): Promise<void> {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(`${message.text()} ${message.location().url}`)
  })

  await openApi(page, 'OffsetDelete')
  await type(page, 'request', 'body.GroupId', 'shop')
  await expectHex(page, 'request', '0000001e 002f 0000 00000000 0000 000473686f70 00000001 0000 00000001 00000000')

  await paste(page, BROKEN)
  await fixButton(page).click()
  await expectBytes(pastedGrid(page, 'ApiVersions v5 response'), REPAIRED)

  await page.goto('?capture=first-steps')
  await showExchanges(page)
  await exchanges(page).filter({ hasText: 'Metadata' }).first().click()
  await showFrame(page, 'Request')
  await expect(frame(page, 'Request').locator('[data-path="body.Topics"]')).toBeVisible()

  expect(errors).toEqual([])
}
