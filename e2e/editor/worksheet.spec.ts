/** Worksheets and the picture of a comparison, from the dialog to the saved file and its printed pages. */
import { readFile } from 'node:fs/promises'
import { pathToFileURL } from 'node:url'
import { expect, type Page } from '@playwright/test'
import { runWith } from '#sources'
import { hex, openApi } from '../support/editor.ts'
import { freshTest as test } from '../support/shared-tab.ts'

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Share' })
const blank = (page: Page, name: string) => page.getByRole('group', { name: 'Leave blank' }).getByLabel(name)

async function openPicture(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialog(page).getByRole('button', { name: 'Picture', exact: true }).click()
}

/** Saves the SVG in the test's folder, under the name that the page gives it. */
async function saveSvg(page: Page): Promise<{ readonly name: string; readonly path: string; readonly text: string }> {
  const downloading = page.waitForEvent('download')
  await dialog(page).getByRole('button', { name: 'Save SVG' }).click()
  const download = await downloading
  const name = download.suggestedFilename()
  const path = test.info().outputPath(name)
  await download.saveAs(path)
  return { name, path, text: await readFile(path, 'utf8') }
}

async function countPrintedPages(page: Page, file: string): Promise<number> {
  const tab = await page.context().newPage()
  await tab.goto(pathToFileURL(file).href)
  const pdf = await tab.pdf({ format: 'A4', margin: { top: '10mm', right: '10mm', bottom: '10mm', left: '10mm' } })
  await tab.close()
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)!.length
}

test('a worksheet is light, has no answer in its name, and prints on one page, as its key does', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  const frame = await hex(page, 'request')
  await openPicture(page)
  await blank(page, 'Values').press('Space')
  const sheet = await saveSvg(page)
  expect(sheet.name).toBe('Worksheet-request.svg')
  expect(sheet.text).toBe((await runWith(['picture', '--brackets', '--blank', 'values'], frame)).out)
  await expect(dialog(page)).not.toContainText('A4')
  await blank(page, 'Values').press('Space')
  const key = await saveSvg(page)
  expect(key.text).toBe((await runWith(['picture', '--brackets'], frame)).out)
  for (const { path } of [sheet, key]) expect(await countPrintedPages(page, path)).toBe(1)
})

test('a worksheet that needs more pages says so', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  await openPicture(page)
  await blank(page, 'Names').check()
  await expect(dialog(page)).toContainText(/does not fit on one A4 page.* such as Record\[0\]/)
  expect(await countPrintedPages(page, (await saveSvg(page)).path)).toBeGreaterThan(1)
})

test('the picture of a comparison has both frames, and the marks of the page', async ({ page }) => {
  await page.goto('compare/')
  await page.getByRole('button', { name: 'Try Fetch v11 against v13' }).click()
  await openPicture(page)
  const { name, text } = await saveSvg(page)
  expect(name).toBe('Fetch-v11-request-and-Fetch-v13-request.svg')
  for (const part of ['>A: Fetch v11', '>B: Fetch v13', '>− Topic<', '>+ TopicId<']) expect(text).toContain(part)
})

for (const [width, height] of [
  [1280, 585],
  [1366, 650],
  [390, 844],
] as const)
  test(`a part's worksheet keeps the choices, and Save in view, at ${width} x ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openApi(page, 'Produce', '?v=13&values=example')
    await openPicture(page)
    const caption = dialog(page).getByRole('textbox', { name: 'Caption' })
    const save = dialog(page).getByRole('button', { name: 'Save SVG' })
    await blank(page, 'Values').check()
    await expect(save).toBeInViewport({ ratio: 0.99 })
    await caption.fill('Week 2')
    await dialog(page).getByRole('button', { name: 'Close' }).click()
    await page.getByRole('tree').getByText('Record[0]', { exact: true }).click()
    await openPicture(page)
    await dialog(page).getByRole('button', { name: 'Record[0]' }).click()
    await expect(blank(page, 'Values')).toBeChecked()
    await expect(caption).toHaveValue('Week 2')
    for (const button of [save, dialog(page).getByRole('button', { name: 'Copy image' })])
      await expect(button).toBeInViewport({ ratio: 0.99 })
  })
