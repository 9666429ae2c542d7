import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { expect, type Page } from '@playwright/test'
import { runWith, encodeFrame, encodeRecords, hexEncode, utf8Encode, pinVersion } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import { findings } from '../support/axe.ts'
import { grid, hex, openApi, row } from '../support/editor.ts'
import { freePort } from '../support/free-port.ts'
import { paste } from '../support/paste.ts'
import { test } from '../support/shared-tab.ts'

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Share' })

async function share(page: Page, ...ways: readonly string[]): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  for (const way of ways) await dialog(page).getByRole('button', { name: way, exact: true }).click()
}

async function saved(page: Page, button: string): Promise<{ readonly name: string; readonly bytes: Buffer }> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    dialog(page).getByRole('button', { name: button }).click(),
  ])
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) }
}

test('a long choice is shown whole', async ({ page }) => {
  await page.goto('learn/crash/#elected')
  await expect(page.getByRole('grid').first()).toBeVisible()
  await share(page, 'Embed')
  const choice = dialog(page).getByRole('button', { name: /^Metadata response to/ })
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 900 })
    expect(await choice.evaluate((button) => button.scrollWidth - button.clientWidth)).toBe(0)
  }
})

test('a long link offers a file, and the page opens it again', async ({ page }) => {
  await openApi(page, 'SaslHandshake')
  await share(page)
  const link = dialog(page).getByRole('textbox', { name: 'Link' })
  await expect(dialog(page)).toContainText(`${String((await link.inputValue()).length)} characters`)
  await expect(dialog(page).getByRole('button', { name: 'Save as a file' })).toHaveCount(0)
  await page.keyboard.press('Escape')

  const noise = Array.from({ length: 9000 }, (_, i) => ((i * i * 7919) % 46656).toString(36)).join('')
  const mechanism = row(page, 'request', 'body.Mechanism')
  await mechanism.click()
  await mechanism.getByRole('textbox').fill(noise)
  await page.keyboard.press('Enter')
  await share(page)
  await expect(dialog(page)).toContainText('truncate links')
  const [, edited] = (await link.inputValue()).split('#')
  const { name, bytes } = await saved(page, 'Save as a file')
  expect(name).toBe('SaslHandshake-v1.jsonl')
  await page.keyboard.press('Escape')
  await paste(page, bytes.toString())
  await expect(page.getByRole('heading', { name: 'Request', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'Open in editor' }).first().click()
  await expect(page.getByRole('heading', { name: 'SaslHandshake', level: 1 })).toBeVisible()
  await share(page)
  expect(await link.inputValue()).toContain(edited)
})

/** Serves a page with a strict policy from another origin, as a blog or a wiki would. */
async function withArticle(body: string, use: (url: string) => Promise<void>): Promise<void> {
  const policy = "default-src 'none'; frame-src http://127.0.0.1:*"
  const server = createServer((_, response) =>
    response
      .writeHead(200, { 'content-type': 'text/html', 'content-security-policy': policy })
      .end(`<!doctype html><p>An article</p>${body}`),
  )
  const port = await freePort()
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
  await use(`http://localhost:${String(port)}/`).finally(() => server.close())
}

for (const [what, query, parts] of [
  ['a frame', '', ['correlation_id', '"orders"']],
  ['one field', '&side=request&at=body.Acks', ['-1 all in-sync replicas', 'The leader responds']],
] as const)
  test(`the code of an embed shows ${what} in another page with a strict policy`, async ({ page }) => {
    await openApi(page, 'Produce', `?v=9&values=example${query}`)
    if (query !== '') await expect(row(page, 'request', 'body.Acks')).toHaveAttribute('aria-selected', 'true')
    await share(page, 'Embed')
    const code = await dialog(page).getByRole('textbox', { name: 'Code' }).inputValue()
    await page.setViewportSize({ width: 336, height: 700 })
    await withArticle(code, async (url) => {
      for (const [colorScheme, paper] of [
        ['light', 'rgb(251, 250, 248)'],
        ['dark', 'rgb(22, 24, 27)'],
      ] as const) {
        await page.emulateMedia({ colorScheme })
        await page.goto(url)
        const frame = page.frameLocator('iframe')
        for (const part of parts) await expect(frame.locator('main')).toContainText(part)
        await expect(frame.getByRole('banner')).toHaveCount(0)
        await expect(frame.locator('body')).toHaveCSS('background-color', paper)
        expect(await frame.locator('html').evaluate((html) => html.scrollWidth - html.clientWidth)).toBe(0)
        const back = frame.getByRole('link', { name: 'Open in Wirescope' })
        await expect(back).toHaveAttribute('href', /\/api\/Produce\/\?v=9(?!.*embed)/)
      }
    })
  })

test('the embed of a story presents it at its step, and keeps the rest of the site outside', async ({ page }) => {
  await page.goto('learn/crash/#elected')
  await share(page, 'Embed')
  const field = dialog(page).getByRole('textbox', { name: 'Code' })
  const code = await field.inputValue()
  await dialog(page)
    .getByRole('button', { name: /^Metadata response/ })
    .click()
  await expect(field).toHaveValue(/Metadata/)
  await page.setViewportSize({ width: 680, height: 800 })
  await withArticle(code, async (url) => {
    await page.goto(url)
    const frame = page.frameLocator('iframe')
    await expect(frame.getByRole('heading', { name: 'The ISR shrinks' })).toBeInViewport()
    await expect(frame.getByRole('region', { name: 'Sequence diagram' })).toBeInViewport()
    const entries = await page.evaluate(() => history.length)
    await frame.getByRole('link', { name: 'Next', exact: true }).click()
    await expect(frame.getByRole('link', { name: 'Open in Wirescope' })).toHaveAttribute(
      'href',
      'learn/crash/#same-offset',
    )
    expect(await page.evaluate(() => history.length)).toBe(entries)
    const [tab] = await Promise.all([
      page.context().waitForEvent('page'),
      frame.getByRole('link', { name: 'Open the whole frame' }).first().click(),
    ])
    await expect(tab).toHaveURL(/paste|decode/)
    await tab.close()
    await frame.getByRole('link', { name: 'acks=all', exact: true }).click()
    await expect(frame.getByText('This producer has acks=all')).toBeVisible()
    await expect(frame.getByRole('banner')).toHaveCount(0)
  })
})

test('the code of an embed has the height of what it shows', async ({ page }) => {
  for (const part of ['request&at=body.Acks', 'response&at=body.Responses[0]']) {
    await page.setViewportSize({ width: 1280, height: 720 })
    await openApi(page, 'Produce', `?v=9&values=example&side=${part}`)
    await share(page, 'Embed', part.endsWith('Acks') ? 'Acks' : 'Responses[0]')
    const code = await dialog(page).getByRole('textbox', { name: 'Code' }).inputValue()
    const height = Number(/height="(\d+)"/.exec(code)![1])
    await page.setViewportSize({ width: 656, height: 720 })
    await withArticle(code, async (url) => {
      await page.goto(url)
      const main = page.frameLocator('iframe').locator('main.embed')
      if (part.endsWith('Acks')) await expect(main).toContainText('The leader responds')
      const shown = await main.evaluate((element) => element.getBoundingClientRect().height)
      expect(shown, part).toBeLessThanOrEqual(height)
      expect(shown, part).toBeGreaterThan(height - 90)
    })
  }
})

test('on a phone, an embed shows its last row, and a long one keeps its type and scrolls', async ({ page }) => {
  for (const [api, query, fits] of [
    ['ApiVersions', '?v=0', true],
    ['Heartbeat', '?v=4&values=example', true],
    ['Heartbeat', '?v=4&side=response', true],
    ['Produce', '?v=9&values=example&side=response&at=body.Responses[0]', true],
    ['Produce', '?v=9&values=example', false],
  ] as const) {
    await page.setViewportSize({ width: 1280, height: 720 })
    await openApi(page, api, query)
    await share(page, 'Embed', ...(query.endsWith(']') ? ['Responses[0]'] : []))
    const code = await dialog(page).getByRole('textbox', { name: 'Code' }).inputValue()
    await page.setViewportSize({ width: 390, height: 720 })
    await withArticle(code, async (url) => {
      await page.goto(url)
      const frame = page.frameLocator('iframe')
      await expect(frame.locator('.field').first()).toBeVisible()
      const isLastRowShown = () =>
        frame.locator('main').evaluate((main) => {
          const boxOf = (selector: string) => main.querySelector(selector)!.getBoundingClientRect()
          return boxOf('.fields').bottom <= boxOf('footer').top + 1
        })
      await expect.poll(isLastRowShown, `${api} ${query}`).toBe(fits)
      if (!fits) await expect(frame.locator('.fields')).toHaveCSS('font-size', '13px')
    })
  }
})

test('the dialog says that a page of the CLI cannot be embedded', async ({ page }) => {
  await page.goto(pinVersion('api/Heartbeat/'))
  await share(page, 'Embed')
  await expect(dialog(page).getByRole('textbox', { name: 'Code' })).toBeVisible()
  await expect(dialog(page)).not.toContainText('cannot embed')
  await page.reload()
  await page.locator('link[rel=manifest]').evaluate((link) => link.remove())
  await share(page, 'Embed')
  await expect(dialog(page)).toContainText('cannot embed')
})

test('a small embed has undo, and keeps the explanation and Reset in view', async ({ page }) => {
  await page.setViewportSize({ width: 680, height: 330 })
  await page.goto('api/Heartbeat/?v=4&side=response&embed')
  const value = page.locator('[data-path="body.ErrorCode"] .field-box')
  await value.click()
  await page.keyboard.type('27\n')
  await expect(value).toHaveText('27')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(value).toHaveText('0')
  await page.keyboard.press('ControlOrMeta+Shift+z')
  await expect(page.getByRole('region', { name: 'About this field' })).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('button', { name: 'Reset' })).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Reset' }).click()
  await expect(value).toHaveText('0')
})

test('a picture has the chosen look, theme and caption, as SVG and as PNG', async ({ page }) => {
  await openApi(page, 'ApiVersions', '?v=3&values=example&tab=both')
  await share(page, 'Picture', 'Response', '32 bits per row', 'Dark')
  await dialog(page).getByRole('textbox', { name: 'Caption' }).fill('What a broker <can> do')
  const svg = await saved(page, 'Save SVG')
  expect(svg.name).toBe('ApiVersions-v3-response.svg')
  expect(svg.bytes.toString()).toContain('What a broker &lt;can&gt; do')
  const png = await saved(page, 'Save PNG')
  const [, width] = /width="(\d+)"/.exec(svg.bytes.toString())!
  expect(png.bytes.readUInt32BE(16)).toBe(2 * Number(width))
  const shown = await page.evaluate(async (data) => {
    const image = new Image()
    image.src = `data:image/png;base64,${data}`
    await image.decode()
    const canvas = document.createElement('canvas')
    ;[canvas.width, canvas.height] = [image.width, image.height]
    const context = canvas.getContext('2d')!
    context.drawImage(image, 0, 0)
    const pixels = new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer)
    return new Set(pixels).size
  }, png.bytes.toString('base64'))
  expect(shown).toBeGreaterThan(20)
})

test('the page and the CLI make the same picture', async ({ page }) => {
  await openApi(page, 'ApiVersions', '?v=3&values=example')
  const frame = await hex(page, 'request')
  await share(page, 'Picture', 'Request')
  const { bytes } = await saved(page, 'Save SVG')
  expect(bytes.toString()).toBe((await runWith(['picture', '--brackets'], frame)).out)
})

/** What the embed shows whose code is in the dialog. Closes the dialog. */
async function embedded(page: Page): Promise<string> {
  const [embed] = await Promise.all([
    page.waitForEvent('popup'),
    dialog(page).getByRole('link', { name: 'Preview' }).click(),
  ])
  const text = await embed.locator('main.embed').innerText()
  await embed.close()
  await page.keyboard.press('Escape')
  return text
}

test('an embed of selected bytes has exactly these', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example&side=request&at=header.clientId')
  await expect(row(page, 'request', 'header.clientId')).toHaveAttribute('aria-selected', 'true')
  await grid(page, 'request').focus()
  await page.keyboard.press('ArrowRight')
  for (let i = 0; i < 5; i++) await page.keyboard.press('Shift+ArrowRight')
  await share(page, 'Embed')
  const shown = await embedded(page)
  expect(shown).toContain('68 6f 70 2d 31')
  expect(shown).toContain('part of "shop-1"')
  expect(shown).toContain('6 of 245 bytes')
  expect(shown).not.toContain('correlation_id')
})

test('a field in compressed records of a pasted record set is embedded, and so are selected bytes of it', async ({
  page,
}) => {
  const records = [{ key: null, value: utf8Encode('inner word') }]
  await paste(page, hexEncode(await encodeRecords([{ attributes: 4, records }])))
  await page.locator('[data-path$="records[0].value"]').first().click()
  await share(page, 'Embed')
  expect(await embedded(page)).toContain('"inner word"')

  await page.getByRole('grid').last().focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Shift+ArrowRight')
  await share(page, 'Embed')
  const shown = await embedded(page)
  expect(shown).toContain('part of "inner word"')
  expect(shown).toContain('decompressed: 2 of')
})

for (const query of ['api/Produce/?v=9&values=example&embed', '?embed#hex=00000010001200000000000100066d792d617070'])
  test(`a frame with a sandbox shows ${query}`, async ({ page, baseURL }) => {
    const url = new URL(query, baseURL).href.replaceAll('&', '&amp;')
    await withArticle(`<iframe sandbox="allow-scripts" src="${url}"></iframe>`, async (article) => {
      const errors: string[] = []
      page.on('pageerror', ({ message }) => errors.push(message))
      await page.goto(article)
      await expect(page.frameLocator('iframe').locator('main.embed')).toContainText('correlation_id')
      expect(errors).toEqual([])
    })
  })

test('bytes that are too large for a link are offered as a file, and an embed says so', async ({ page }) => {
  const header = { clientId: 'c'.repeat(30_000) }
  const topics = Array.from({ length: 40 }, () => ({ name: 't'.repeat(30_000) }))
  const frame = encodeFrame({ side: 'request', apiKey: 3, version: 1, header, body: { topics } })
  await page.goto('')
  await chooseFiles(page.getByLabel('A file with bytes'), {
    name: 'frame.bin',
    mimeType: '',
    buffer: Buffer.from(frame),
  })
  await expect(page.getByRole('heading', { level: 1, name: /(request|response) v\d/ })).toBeVisible()
  const check = async (): Promise<void> => {
    await share(page)
    await expect(dialog(page)).toContainText('more than a link can carry')
    await expect(dialog(page).getByRole('button', { name: 'Save as a file' })).toBeVisible()
    await dialog(page).getByRole('button', { name: 'Embed', exact: true }).click()
    await expect(dialog(page)).toContainText('too large for a URL')
    await page.keyboard.press('Escape')
  }
  await check()
  await page.getByRole('button', { name: 'Open in editor' }).first().click()
  await expect(page.getByRole('heading', { name: 'Metadata', level: 1 })).toBeVisible()
  await check()
})

test('Present edits a frame of 10,000 partitions, and survives a reload', async ({ page }) => {
  const partitions = Array.from({ length: 10_000 }, (_, partitionIndex) => ({ partitionIndex }))
  const body = { groupId: 'g', topics: [{ name: 't', partitions }] }
  await paste(page, hexEncode(encodeFrame({ side: 'request', apiKey: 47, version: 0, body })))
  await share(page, 'Present')
  await page.reload()
  const fields = page.getByRole('dialog').getByRole('grid')
  await expect(fields).toBeFocused()
  await page.keyboard.press('End')
  const last = fields.locator('[data-path$="[9999].PartitionIndex"]')
  await expect(last).toBeInViewport()
  expect(await fields.getByRole('gridcell').count()).toBeLessThan(1000)
  await page.keyboard.press('Enter')
  await page.keyboard.type('255')
  await page.keyboard.press('Enter')
  await expect(last).toContainText('00 00 00 ff')
  expect(await findings(page)).toEqual([])
})
