/** Helpers for the editor, the page of an API: read the bytes as they are shown, find rows, and edit them. */
import { expect, type Locator, type Page } from '@playwright/test'
import { pinVersion } from '#sources'

export type Side = 'request' | 'response'

/** Opens an API's page and waits until it is hydrated. Earlier input would take effect only a moment later. */
export async function openApi(page: Page, name: string, query = ''): Promise<void> {
  await page.goto(pinVersion(`api/${name}/${query}`))
  await expect(page.getByRole('heading', { level: 1, name })).toBeVisible()
  await expect(page.getByRole('grid').first()).toBeVisible()
  await page.locator('.object-tree[data-hydrated=true]').first().waitFor({ state: 'attached' })
  await page.evaluate(() => document.fonts.ready)
}

export const grid = (page: Page, side: Side): Locator => page.getByRole('grid', { name: `Bytes of the ${side}` })
export const tree = (page: Page, side: Side): Locator =>
  page.getByRole('region', { name: side === 'request' ? 'Request' : 'Response', exact: true }).getByRole('tree')

/** All bytes that the grid shows, as hexadecimal digits without spaces. */
export async function hex(page: Page, side: Side): Promise<string> {
  const runs = await grid(page, side).locator('.run').allTextContents()
  return runs.join('').replace(/\s/g, '')
}

export async function expectHex(page: Page, side: Side, expected: string): Promise<void> {
  await expect.poll(() => hex(page, side)).toBe(expected.replace(/\s/g, ''))
}

/** The tree row of a path. */
export const row = (page: Page, side: Side, path: string): Locator => tree(page, side).locator(`[data-path="${path}"]`)

/** Selects a row and replaces the text in its editor, by clicking and typing. */
export async function type(page: Page, side: Side, path: string, text: string): Promise<void> {
  // A table's cell has no name.
  await row(page, side, path)
    .locator('.row-name')
    .or(row(page, side, path).and(page.locator('.table-cell')))
    .click()
  const input = row(page, side, path).getByRole('textbox')
  await input.click()
  await input.fill('')
  await input.pressSequentially(text)
}

/** Makes a side the one that commands act on: by its tab, or in Both by the focus. */
export async function showSide(page: Page, side: Side): Promise<void> {
  const name = side === 'request' ? 'Request' : 'Response'
  if (await page.getByRole('tab', { name: 'Both', selected: true }).isVisible()) await grid(page, side).focus()
  else await page.getByRole('tab', { name }).click()
}

export const showView = (page: Page, name: 'Grid' | 'Fields' | 'Schema'): Promise<void> =>
  page.getByRole('group', { name: 'View' }).getByRole('button', { name }).click()

export const valuesMenu = (page: Page): Locator => page.getByRole('button', { name: /^Values/ })

/** Opens a menu, and picks an item of each level by its label. */
export async function choose(page: Page, button: Locator, ...labels: string[]): Promise<void> {
  await button.click()
  await pick(page, ...labels)
}

/** Picks an item of each level of the open menu. */
export async function pick(page: Page, ...labels: string[]): Promise<void> {
  for (const [level, label] of labels.entries()) {
    const item = page.getByRole('menu').last().getByText(label, { exact: true })
    // By key in a submenu, so that both ways are used.
    if (level === 0) await item.click()
    else await item.locator('..').press('Enter')
  }
}

/** Picks from the pane's "…" menu. */
export const more = (page: Page, ...labels: string[]): Promise<void> =>
  choose(page, page.getByRole('button', { name: 'More actions' }), ...labels)

/** Picks from the menu of a row or a cell. */
export async function rowMenu(page: Page, side: Side, path: string, ...labels: string[]): Promise<void> {
  await row(page, side, path).dispatchEvent('contextmenu')
  await pick(page, ...labels)
}

/** Fills a side with the example. */
export async function fill(page: Page, side: Side): Promise<void> {
  await showSide(page, side)
  await choose(page, valuesMenu(page), 'Fill only this side', 'Example')
}

/** Waits until a row has a value, also while its editor is in the place of the text. */
export async function expectValue(page: Page, side: Side, path: string, value: string): Promise<void> {
  await expect.poll(() => row(page, side, path).getAttribute('aria-label')).toContain(value)
}

/** Opens a folded row by its arrow, which leaves the selection alone. */
export async function unfold(page: Page, side: Side, path: string): Promise<void> {
  await expect(row(page, side, path)).toHaveAttribute('aria-expanded', 'false')
  await row(page, side, path).locator('.row-twist').click()
}

/** Picks a version from the stepper's menu. */
export async function chooseVersion(page: Page, version: number): Promise<void> {
  await page.getByRole('button', { name: /^Version: / }).click()
  await page.getByRole('menuitemradio', { name: new RegExp(`^v${String(version)}\\b`) }).click()
  await expect(page.getByRole('button', { name: `Version: v${String(version)}`, exact: true })).toBeVisible()
}
