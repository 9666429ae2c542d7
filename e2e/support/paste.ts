/** What the specs do with pasted bytes: fill the box, read it, and look at the frame that is shown. */
import { expect, type Locator, type Page } from '@playwright/test'

export const box = (page: Page): Locator => page.getByRole('textbox', { name: 'Bytes in any form' })

/** Puts a text into the box of the front page, which hands it over to the paste page. */
export async function paste(page: Page, text: string): Promise<void> {
  await page.goto('')
  await box(page).fill(text)
  await expect(page).toHaveURL(/decode\/$/)
  await expect(page.getByRole('button', { name: 'Change', exact: true })).toBeVisible()
}

/** Pastes a text with the keyboard, wherever the focus is. */
export async function pressPaste(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await page.keyboard.press('ControlOrMeta+v')
}

/** The rows of the list of what was found. */
export const items = (page: Page): Locator =>
  page.getByRole('listbox', { name: 'Found in the text' }).getByRole('option')

/** The line beside the heading that says how the text was read. */
export const reading = (page: Page): Locator => page.locator('.paste-reading > p')

/** Opens the choices of input format and frame. */
export const openChange = (page: Page): Promise<void> =>
  page.getByRole('button', { name: 'Change', exact: true }).click()

/** The grid of a pasted frame, by what the frame is called. */
export const pastedGrid = (page: Page, title: string | RegExp): Locator =>
  page.getByRole('grid', { name: typeof title === 'string' ? `Bytes of ${title}` : title })

export const verdict = (page: Page): Locator => page.getByRole('group', { name: 'Verdict' })
export const diagnosis = (page: Page): Locator => page.getByRole('region', { name: 'Diagnosis' })

/** The headings of the causes, which are always shown for a malformed frame. */
export const causes = (page: Page): Locator => diagnosis(page).getByRole('heading', { level: 3 })

/** The verdict's own button. Other explanations have theirs. */
export const fixButton = (page: Page): Locator => verdict(page).getByRole('button', { name: 'Apply fix' })

/** The bytes in a grid, as digits without spaces. */
export async function expectBytes(grid: Locator, expected: string): Promise<void> {
  await expect
    .poll(async () => (await grid.locator('.run').allTextContents()).join('').replace(/\s/g, ''))
    .toBe(expected.replace(/\s/g, ''))
}

/** An ApiVersions v5 response whose array length lacks the plus one. */
export const BROKEN = '00000013 00000001 0000 01 0012 0000 0004 00 00000000 00'
/** The same with the correct length. */
export const REPAIRED = '00000013 00000001 0000 02 0012 0000 0004 00 00000000 00'

/** A Metadata v12 request whose client id has a compact length, which its header does not use. */
export const COMPACT =
  '0000002f0003000c000000050a676f2d636c69656e74000200000000000000000000000000000000076f726465727300010000'

/** A Metadata v12 request whose size counts itself, and whose header lacks its tag buffer. */
export const TWO_MISTAKES = `0000004a
0003 000c 00000007 0006 73686f702d31
03 00000000000000000000000000000000 07 6f7264657273 00
00000000000000000000000000000000 09 7061796d656e7473 00 01 00 00`
