/** The Schema view, and the links that carry a user's schemas. */
import type { Browser, Page } from '@playwright/test'
import { showView } from './editor.ts'

export const schemaLine = (page: Page) => page.getByRole('note', { name: 'Schema' }).first()
export const panel = (page: Page) => page.getByRole('region', { name: /^Message schema of \w+Request/ })
export const textBox = (page: Page) => panel(page).getByRole('textbox')
export const press = (page: Page, name: string) => panel(page).getByRole('button', { name, exact: true }).click()

export async function editSchema(page: Page, from: string | RegExp, to: string): Promise<void> {
  await showView(page, 'Schema')
  if (!(await textBox(page).isVisible())) await press(page, 'Edit')
  await textBox(page).fill((await textBox(page).inputValue()).replace(from, to))
  await press(page, 'Apply')
}

export async function share(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue()
  await page.keyboard.press('Escape')
  return link
}

export async function openFresh(browser: Browser, link: string): Promise<Page> {
  const page = await browser.newPage()
  await page.goto(link)
  return page
}
