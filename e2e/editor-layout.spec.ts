/** The editor has room on a laptop, shows what can be edited, and changes its layout only on request. */
import { expect, type Locator } from '@playwright/test'
import { test } from './support/shared-tab.ts'
import { expectHex, grid, hex, openApi, row, tree } from './support/workbench.ts'

const LAPTOP = { width: 1280, height: 720 }
const VALUE = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].value'
const overflowOf = (element: Locator) =>
  element.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)

test('a laptop shows three rows of bytes and eight of the body, below a folded header', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  for (const api of ['Metadata', 'Fetch', 'Produce']) {
    await openApi(page, api, '?values=example')
    await expect(grid(page, 'request').getByRole('row').nth(2)).toBeInViewport({ ratio: 1 })
    await expect(tree(page, 'request').locator('[data-path^="body."]').nth(7)).toBeInViewport({ ratio: 1 })
  }
  await page.getByRole('treeitem', { name: /^Size \d+ · Header v2 · id 7 · "shop-1"$/ }).click()
  await expect(row(page, 'request', 'header.clientId')).toBeVisible()
  await grid(page, 'response').locator('.run').nth(1).click()
  await expect(row(page, 'response', 'header.correlationId')).toHaveAttribute('aria-selected', 'true')
})

test('OffsetDelete shows both trees and all descriptions, which can wrap', async ({ page }) => {
  await openApi(page, 'OffsetDelete')
  const descriptions = page.locator('.tree-row[data-path]:not([data-path=""], [data-path="body"]) .row-words')
  await expect(descriptions.filter({ visible: true })).toHaveCount(21)
  expect([await overflowOf(tree(page, 'request')), await overflowOf(tree(page, 'response'))]).toEqual([0, 0])
  await page.getByRole('checkbox', { name: 'Wrap descriptions' }).first().check()
  expect(await descriptions.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length)).toBe(0)
})

test('hovering previews every field of Produce without scrolling the inspector', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApi(page, 'Produce', '?v=9&values=example')
  await row(page, 'request', 'body.Acks').hover()
  await expect(page.locator('.readout')).toContainText(/Acks.*Preview.*Replicas that must acknowledge/)
  const overflowing = await page.locator('.tree-row[data-path]').evaluateAll(async (rows) => {
    const paths = []
    for (const one of rows) {
      one.dispatchEvent(new MouseEvent('mousemove', { bubbles: true }))
      await Promise.resolve()
      const { scrollHeight, clientHeight } = document.querySelector('.readout-columns')!
      if (!one.matches('.is-hovered') || scrollHeight > clientHeight) paths.push(one.dataset.path)
    }
    return paths
  })
  expect(overflowing).toEqual([])
})

test('splitters move by pointer and by key, and are remembered', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const splitters = ['Request width', 'Grid height', 'Inspector height'].map((name) =>
    page.getByRole('separator', { name }).first(),
  )
  const positions = () =>
    Promise.all(splitters.map(async (one, i) => Math.round((await one.boundingBox())![i === 0 ? 'x' : 'y'])))
  const [x, gridY, inspectorY] = (await positions()) as [number, number, number]
  await page.mouse.move(x, 500)
  await page.mouse.down()
  await page.mouse.move(x + 40, 500)
  await page.mouse.up()
  await splitters[1]!.press('ArrowUp')
  await splitters[2]!.press('ArrowUp')
  const moved = await positions()
  for (const [i, expected] of [x + 40, gridY - 30, inspectorY - 30].entries())
    expect(Math.abs(moved[i]! - expected)).toBeLessThan(2)
  await page.reload()
  await expect.poll(positions).toEqual(moved)
  for (const splitter of splitters) await splitter.press('Enter')
  expect(await positions()).toEqual([x, gridY, inspectorY])
})

test('JSON is edited formatted in a wide editor, and only what is typed changes', async ({ page }) => {
  await openApi(page, 'Produce', '?v=9&values=example')
  const before = await hex(page, 'request')
  const editor = row(page, 'request', VALUE).getByRole('textbox')
  await row(page, 'request', VALUE).locator('.row-value').click()
  await expect(editor).toBeFocused()
  await expect(editor).toHaveValue('{\n  "item": "kettle",\n  "quantity": 1\n}')
  expect((await editor.boundingBox())!.width).toBeGreaterThan(450)
  await page.keyboard.press('Tab')
  await page.keyboard.press('Shift+Tab')
  await expect(editor).toBeFocused()
  await expectHex(page, 'request', before)
  await editor.fill((await editor.inputValue()).replace('1', '25'))
  await expect
    .poll(() => hex(page, 'request'))
    .toContain(Buffer.from('{"item":"kettle","quantity":25}').toString('hex'))
})
