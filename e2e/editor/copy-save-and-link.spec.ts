import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { hex, openApi, pick, row } from '../support/editor.ts'
import { paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const copied = (page: Page): Promise<string> => page.evaluate(() => navigator.clipboard.readText())

const LANGUAGES = ['C', 'Go', 'Java', 'JavaScript', 'Python', 'Rust', 'Ruby']

/** Copies in one form, and gives the text. */
async function copyAs(page: Page, menu: string, form: string, part?: RegExp): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText('before'))
  await page.getByRole('button', { name: menu }).click()
  if (part) await page.getByRole('menuitemradio', { name: part }).click()
  await pick(page, ...(LANGUAGES.includes(form) ? ['Source code', form] : [form]))
  await expect.poll(() => copied(page)).not.toBe('before')
  return copied(page)
}

const REQUEST = 'Copy the request as'

/** The numbers between the first bracket and the last: what a compiler would read. */
const numbersIn = (commented: string): string => {
  const code = commented.replace(/(?:\/\/|#) .*/g, '')
  const list = code.slice(code.search(/[[{(]\s*\n/) + 1, code.search(/\n[\])}]/))
  return Buffer.from(
    list.split(',').flatMap((number) => (number.trim() === '' ? [] : [Number(number) & 255])),
  ).toString('hex')
}

test('each form of a frame is read back to the same bytes by another parser', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  const bytes = await hex(page, 'request')
  for (const language of LANGUAGES) expect(numbersIn(await copyAs(page, REQUEST, language)), language).toBe(bytes)
  expect((await copyAs(page, REQUEST, 'Hex')).replaceAll(' ', '')).toBe(bytes)
  expect(Buffer.from(await copyAs(page, REQUEST, 'Base64'), 'base64').toString('hex')).toBe(bytes)
  const lines = (await copyAs(page, REQUEST, 'Hex with fields')).split('\n')
  expect(lines.map((line) => line.slice(6, 53).replaceAll(' ', '')).join('')).toBe(bytes)
  expect(lines.join('\n')).toContain('body.GroupId')
  const cells = (await copyAs(page, REQUEST, 'Markdown table')).split('\n').slice(2)
  expect(cells.map((line) => line.split(' | ')[1]!.replace(/[` ]/g, '')).join('')).toBe(bytes)
  const json = JSON.parse(await copyAs(page, REQUEST, 'Kafka JSON')) as object
  expect(json).toMatchObject({ groupId: 'shop', generationId: 1, groupInstanceId: 'shop-1' })
  const shell = await copyAs(page, REQUEST, 'printf | nc')
  const [, format = ''] = /^printf '(.*)' \| nc /.exec(shell) ?? []
  const octal = format.replace(/\\(\d{3})|(.)/g, (_, code: string | undefined, letter: string) =>
    (code === undefined ? letter.charCodeAt(0) : parseInt(code, 8)).toString(16).padStart(2, '0'),
  )
  expect(octal).toBe(bytes)
})

test('what is selected is copied alone', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await row(page, 'request', 'body.GroupId').locator('.row-name').click()
  expect(await copyAs(page, REQUEST, 'Hex', /GroupId, 5 bytes/)).toBe('05 73 68 6f 70')
  expect(await copyAs(page, REQUEST, 'Kafka JSON', /GroupId/)).toBe('"shop"')
})

test('bytes are saved as a file', async ({ page }) => {
  await openApi(page, 'Heartbeat', '?v=4&values=example')
  await page.getByRole('button', { name: REQUEST }).click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: /^Download/ }).click(),
  ])
  expect(download.suggestedFilename()).toBe('Heartbeat-v4-request.bin')
  expect(readFileSync(await download.path()).toString('hex')).toBe(await hex(page, 'request'))
})

test('a pasted frame has the same menu, and its link opens the same bytes', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await paste(page, '00000012 0012 0000 00000007 0008 64656d6f2d617070')
  expect(numbersIn(await copyAs(page, REQUEST, 'Go'))).toBe('0000001200120000000000070008' + '64656d6f2d617070')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const link = await page.getByRole('dialog').getByRole('textbox', { name: 'Link' }).inputValue()
  expect(link).toMatch(/\?paste#hex=000000120012000000000007000864656d6f2d617070$/)
  const other = await context.newPage()
  await other.goto(link)
  await expect(other.getByRole('grid').first()).toContainText('mo-app')
})

test('the links in the manual open their bytes', async ({ page }) => {
  const links = [...readFileSync('docs/site.md', 'utf8').matchAll(/\?paste#\S+/g)]
  expect(links).toHaveLength(2)
  for (const [link] of links) {
    await page.goto('')
    await page.goto(link)
    await expect(page.getByRole('grid', { name: 'Bytes of ApiVersions v0 request' })).toContainText('-app')
  }
})
