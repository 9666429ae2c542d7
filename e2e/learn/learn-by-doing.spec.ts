/** Live figures, the reference, the exercises and slides. */
import { readFileSync } from 'node:fs'
import { expect, type Locator } from '@playwright/test'
import { BATCH_PARTS, EXERCISES, sentBytes, STAGES, bytesToText } from '#sources'
import { chooseFiles } from '../support/choose-files.ts'
import { severeFindings } from '../support/axe.ts'
import { expectValue, grid, openApi, rowMenu, unfold } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const MAX_TAB_STOPS = 40

/** Reaches a control as a keyboard user does. */
async function tabTo(target: Locator, key = 'Tab'): Promise<void> {
  for (let i = 0; i < MAX_TAB_STOPS && !(await target.evaluate((element) => element.matches(':focus'))); i++)
    await target.page().keyboard.press(key)
  await expect(target).toBeFocused()
}

test('figures are edited in place and reset, and the lesson has its programs', async ({ page }) => {
  await page.goto('learn/connection/#produce')
  const frame = page.getByRole('region', { name: 'Producer to broker: Produce' })
  const size = frame.getByTitle('Save these bytes')
  await frame.getByText('"ping"', { exact: true }).click()
  const value = frame.getByRole('textbox', { name: 'value' })
  await value.clear()
  await expect(size).toHaveText('114 bytes')
  await page.keyboard.type('{"a":1} ')
  await expect(size).toHaveText('122 bytes')
  await expect(page.locator('#produce').getByText('Open in editor')).toHaveAttribute('href', /7b2261223a317d/)
  // Compression removes fields that the text is about.
  await frame
    .getByRole('gridcell', { name: /^attributes/ })
    .first()
    .locator('.field-box')
    .click()
  await frame.getByRole('combobox').first().selectOption({ index: 1 })
  await expect(frame).toContainText('1f 8b')
  await frame.getByRole('button', { name: 'Reset' }).click()
  await expect(size).toHaveText('118 bytes')

  await page.getByRole('link', { name: 'Run it yourself' }).click()
  await page.getByText('write.mjs: the producer').click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download write.mjs' }).click()
  expect(readFileSync(await (await download).path())).toEqual(readFileSync('examples/write.mjs'))
  // Only what the page fetches itself can come from the offline cache.
  const [recording] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'ping.pcap' }).click(),
  ])
  expect(recording.url()).toMatch(/^blob:/)
  expect(readFileSync('dist/offline.js', 'utf8')).toContain('"captures/ping.pcap"')

  await page.getByRole('link', { name: 'Wirescope, front page' }).click()
  await page.getByText('"lab"').click()
  await page.getByRole('textbox', { name: 'client_id' }).fill('my-app')
  await expect(page.getByRole('figure')).toContainText(/00 00 00 20.*00 06\s*6d 79/)
  await page.getByRole('button', { name: 'Reset' }).click()
  await expect(page.getByRole('figure')).toContainText('00 00 00 1d')
  await page.getByRole('link', { name: 'Step through' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Broker 3')
  await expect(page).toHaveURL(/finding=broker-down-1/)
})

test('calculators keep their input through a reload and Back, and their link opens at them', async ({ page }) => {
  await page.goto('reference/partitioner/')
  await page.getByLabel('Key', { exact: true }).fill('Zoë 日本 😀')
  await page.getByLabel('Partition count').fill('50')
  await page.reload()
  await expect(page.getByRole('row', { name: /murmur2/ })).toContainText(/35\s*$/)
  await page.getByRole('link', { name: 'Wire types' }).click()
  const uuid = page.getByRole('group', { name: 'UUID calculator' })
  await uuid.getByLabel('Value').fill('AAAAAAAAAAAAAAAAAAAAAg')
  await expect(page).toHaveURL(/#1\.UUID=AAAAAAAAAAAAAAAAAAAAAg$/)
  const link = page.url()
  await page.goBack()
  await expect(page.getByLabel('Key', { exact: true })).toHaveValue('Zoë 日本 😀')
  await page.goto(link)
  await expect(uuid).toBeInViewport()
  await expect(uuid.getByLabel('Bytes')).toHaveValue(/00 02$/)
})

test('on a phone, a term leads to its calculator, and the menu to the manual', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto('learn/batch/#frame')
  await page.getByRole('link', { name: 'varints', exact: true }).click()
  const calculator = page.getByRole('group', { name: 'VARINT calculator', exact: true })
  await expect(calculator).toBeInViewport()
  await calculator.getByLabel('Value').fill('150')
  await expect(calculator).toContainText('ac 10101100')
  await calculator.getByLabel('Bytes').fill('03')
  await expect(calculator.getByLabel('Value')).toHaveValue('-2')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  for (const name of ['KIPs', 'Request and response headers']) {
    await page.getByRole('link', { name, exact: true }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(name)
    expect(
      await page
        .locator('.prose-table')
        .last()
        .evaluate((table) => table.scrollWidth - table.clientWidth),
    ).toBe(0)
  }
  await page.getByRole('button', { name: 'Show all APIs and pages' }).click()
  await page.getByRole('link', { name: 'CLI', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'picture' })).toBeVisible()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
})

test('each exercise refuses a wrong solution and accepts a right one', async ({ page }) => {
  await page.goto('exercises/correlation-id/')
  const result = page.getByRole('status', { name: 'Result' })
  const check = () => page.getByRole('button', { name: 'Check' }).press('Enter')
  const click = (hex: string) => () =>
    grid(page, 'request').locator('.run').getByText(hex, { exact: true }).first().click()
  const write = (hex: string) => () => page.getByLabel(/in hex/).fill(hex)
  const setNull = (index: number) => async () => {
    const record = `body.TopicData[0].PartitionData[0].Records.batch[0].records[${index}]`
    const value = `${record}.value`
    if (index > 0) await unfold(page, 'request', record)
    await rowMenu(page, 'request', value, 'Set to null')
    await expectValue(page, 'request', value, 'null')
  }
  const repaired = '0012 0003 00000007 0003 6c6162 00 05 64656d6f 04 312e30 00'
  const solutions = [
    [click('00 00 00 19'), 'size', click('00 00 00 07')],
    [write('e8 03 00 00'), 'not 1000', write('00 00 03 e8')],
    [write('0004 63616665'), 'not "café"', write('0005 636166c3a9')],
    [click('00 09'), 'request_api_version', click('03')],
    [write('04 66656564'), 'length', write('05 66656564')],
    [write('c8 01'), 'length', write('c9 01')],
    [write('00'), 'not 1', write('01 05 02 68 69')],
    [write(`00000017 ${repaired}`), 'size', write(`00000018 ${repaired}`)],
    [write('0a000000 0012 0000 00000001 ffff'), 'little-endian', write('0000000a 0012 0000 00000001 ffff')],
    [setNull(1), 'not null', setNull(0)],
    [write('ac 02'), 'odd', write('ab 02')],
    [write('00000000'), 'does not match', write(BATCH_PARTS[1])],
  ] as const
  for (const [i, [wrong, hint, right]] of solutions.entries()) {
    const { title, around } = EXERCISES[i]!
    if (i > 0) await page.getByRole('navigation', { name: 'Pages of this section' }).getByText(title).press('Enter')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title)
    await expect(result).toBeEmpty()
    if (around) await expect(page.locator('.exercise-slot textarea')).toBeEmpty()
    await wrong()
    await check()
    await expect(result).toContainText(new RegExp(`^Not yet.*${hint}`))
    await expect(page.getByRole('group', { name: 'Verdict' })).toHaveCount(0)
    await right()
    await check()
    await expect(result).toContainText('Correct.')
  }
  await expect(result).toContainText('Next: How does a client find the new leader?')
  expect(await severeFindings(page)).toEqual([])
  await page.goto('exercises/varint/')
  await expect(page.getByLabel(/in hex/)).toHaveValue('c9 01')
  await expect(page.getByRole('img', { name: 'solved' })).toHaveCount(solutions.length)
})

test('each stage of the broker track gives hints in steps, and its answer survives a reload', async ({ page }) => {
  await page.goto('exercises/broker/')
  await page
    .getByRole('main')
    .getByRole('link', { name: /^Stage 1:/ })
    .click()
  const result = page.getByRole('status', { name: 'Result' })
  const box = page.getByLabel(/^Paste your program’s response/)
  const submit = async (bytes: Uint8Array): Promise<void> => {
    await box.fill(bytesToText(bytes, 'base64'))
    await box.press('ControlOrMeta+Enter')
  }
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download the request' }).click()
  expect([...readFileSync(await (await download).path())]).toEqual([...STAGES[0]!.request])
  for (const [i, stage] of STAGES.entries()) {
    const { title, solution } = stage
    if (i > 0) await result.getByRole('link', { name: /^Next/ }).press('Enter')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title)
    await expect(page.getByText(bytesToText(sentBytes(stage), 'printf'))).toBeVisible()
    await submit(solution.with(7, 0))
    await expect(result).toContainText(/^Not yet\. The correlation id[^\d]*$/)
    await result.getByRole('button', { name: 'Show where' }).press('Enter')
    await expect(result).toContainText('correlation_id, at offset 0x0004')
    await expect(result).not.toContainText('solution')
    await page.keyboard.press('Enter')
    await expect(result).toContainText('One correct solution')
    if (i > 0) {
      await submit(Uint8Array.of(...solution, 0).with(3, solution[3]! + 1))
      await expect(result).toContainText(/^Not yet\. (?!The correlation id|The size)/)
      await expect(result).not.toContainText('0x')
    }
    await submit(solution)
    await expect(result).toContainText(
      stage.unchecked === undefined ? 'Correct.' : `not enough to check ${stage.unchecked}`,
    )
  }
  await expect(result).toContainText('Next: A real client')
  expect(await severeFindings(page)).toEqual([])
  await page.reload()
  await expect(box).toHaveValue(bytesToText(STAGES.at(-1)!.solution, 'base64'))
  await expect(page.getByRole('img', { name: 'solved' })).toHaveCount(STAGES.length)
  await chooseFiles(page.getByLabel('A file with the response'), {
    name: 'response.bin',
    mimeType: 'application/octet-stream',
    buffer: Buffer.from(STAGES.at(-1)!.solution),
  })
  await expect(box).toHaveValue(/^00 00 00 /)
})

test('each check scrolls its verdict into view, and nothing else scrolls', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 585 })
  await page.goto(`exercises/${STAGES[2]!.id}/`)
  const box = page.getByLabel(/^Paste your program/)
  const result = page.getByRole('status', { name: 'Result' })
  const readScroll = () =>
    page.evaluate(
      () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => resolve(scrollY)))),
    )
  await expect(box).toBeVisible()
  expect(await readScroll()).toBe(0)
  await box.fill('00000004 00000001')
  for (let round = 0; round < 2; round++) {
    await box.evaluate((element) => element.scrollIntoView({ block: 'end' }))
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(result).toContainText('Not yet.')
    await expect(result).toBeInViewport({ ratio: 0.98 })
    await expect(box).toBeFocused()
  }
  await box.evaluate((element) => element.scrollIntoView({ block: 'end' }))
  const scrolled = await readScroll()
  for (const key of ['0', 'Backspace']) await page.keyboard.press(key)
  await expect(result).toContainText('Not yet.')
  expect(await readScroll()).toBe(scrolled)
})

for (const [width, height] of [
  [390, 750],
  [1280, 585],
] as const)
  test(`at ${width}x${height}, the tree of a solved exercise leaves the verdict in view`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await page.goto('exercises/correlation-id/')
    await grid(page, 'request').locator('.run').getByText('00 00 00 07').click()
    await expect(page.getByRole('tree')).toBeVisible()
    await expect(page.getByText('Correct.')).toBeInViewport({ ratio: 1 })
  })

test('an exercise of one click has no tools, and its result stays in view below the bytes', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.goto('exercises/correlation-id/')
  const bytes = grid(page, 'request').locator('.run').getByText('00 00 00 07')
  const { y } = (await bytes.boundingBox())!
  expect((await page.getByRole('button', { name: 'Check' }).boundingBox())!.y).toBeGreaterThan(y)
  await expect(page.getByRole('group', { name: 'Edits' })).toBeHidden()
  await bytes.click()
  await expect(page.getByText('Correct.')).toBeInViewport()
})

test('exercises are solved by keyboard alone', async ({ page }) => {
  const result = page.getByRole('status', { name: 'Result' })
  const { keyboard } = page
  await page.goto('exercises/correlation-id/')
  await tabTo(grid(page, 'request'))
  for (let i = 0; i < 9; i++) await keyboard.press('ArrowRight')
  await expect(page.getByText('correlation_id', { exact: true })).toBeHidden()
  await keyboard.press('Enter')
  await expect(result).toContainText('Correct.')
  await keyboard.press('ArrowDown')
  await expect(result).toContainText('Correct.')

  await tabTo(page.getByRole('link', { name: /^10\./ }))
  await keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1 })).toContainText('tombstone')
  await tabTo(grid(page, 'request'))
  // Offset 0x80 is inside the first record's value.
  for (let i = 0; i < 8; i++) await keyboard.press('ArrowDown')
  await tabTo(page.getByLabel('ProduceRequest object tree'))
  await keyboard.press('Delete')
  await tabTo(page.getByRole('button', { name: 'Check' }), 'Shift+Tab')
  await keyboard.press('Enter')
  await expect(result).toContainText('Correct.')

  await tabTo(page.getByRole('link', { name: /^9\./ }))
  await keyboard.press('Enter')
  await tabTo(page.getByLabel(/in hex/))
  await keyboard.type('0000000a # size\n0012000000000001ffff')
  await keyboard.press('ControlOrMeta+Enter')
  await expect(result).toContainText('Correct.')
})

test('a teacher previews an embed, copies a slide and presents the frame', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApi(page, 'Produce', '?v=9&values=example&tab=both')
  const press = (name: string) => page.getByRole('button', { name, exact: true }).press('Enter')
  for (const name of ['Share', 'Embed']) await press(name)
  const preview = page.getByRole('region', { name: 'Preview' })
  const code = await page.getByRole('textbox', { name: 'Code' }).inputValue()
  expect(code).toContain(`height="${await preview.evaluate((element) => element.clientHeight)}"`)
  const embed = await context.newPage()
  await embed.setViewportSize({ width: 640, height: 600 })
  await embed.goto(/src="(.*?)"/.exec(code)![1]!.replaceAll('&amp;', '&'))
  await expect(embed.getByRole('main')).toContainText('"orders"')
  // The preview is read-only, so it has no Add buttons.
  const readEmbed = () =>
    embed.getByRole('main').evaluate((main) => {
      const copy = main.cloneNode(true) as HTMLElement
      for (const button of copy.querySelectorAll('[aria-label^="Add to "]')) button.remove()
      return copy.textContent
    })
  await expect.poll(readEmbed).toBe(await preview.textContent())
  await embed.getByRole('gridcell', { name: /^Acks/ }).getByText('Acks').click()
  await expect(embed.getByRole('region', { name: 'About this field' })).toBeInViewport()
  await embed.close()
  // The preset stays when another frame is chosen.
  for (const name of ['Picture', '16:9 slide', 'Response', 'Request']) await press(name)
  await page.getByLabel('Width', { exact: true }).fill('640')
  await tabTo(page.getByRole('button', { name: 'Copy image' }))
  await page.keyboard.press('Enter')
  await expect(page.getByText('The image is copied').first()).toBeVisible()
  const size = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read()
    const { width, height } = await createImageBitmap(await item!.getType('image/png'))
    return [width, height]
  })
  expect(size).toEqual([1280, 720])
  await expect(page.getByRole('dialog')).toContainText('PNG 1280 × 720')
  await press('Present')
  for (const key of ['ArrowRight', ']', 'PageDown', 'Space', '[']) await page.keyboard.press(key)
  await expect(page.getByRole('region', { name: 'About this field' })).toContainText('correlation_id')
  await page.keyboard.press('End')
  await expect(page.locator('.presentation .field.is-active')).toBeInViewport()
})

test('a presented story hides the times together with the note on their unit', async ({ page }) => {
  await page.goto('learn/replication/')
  await page
    .locator('.is-live .story-rows')
    .getByRole('link', { name: /^Step 4:/ })
    .click()
  const time = page.locator('.is-current .step-time').first()
  await expect(time).toBeVisible()
  await page.locator('.story-present').click()
  await expect(page.locator('.is-slide .story-rows .is-current')).toBeVisible()
  await expect(time).toBeHidden()
})
