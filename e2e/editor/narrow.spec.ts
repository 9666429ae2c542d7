import { expect } from '@playwright/test'
import { sweep } from '../../codec/testdata/levels.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { openApi, row } from '../support/editor.ts'
import { pinVersion } from '#sources'

const PAGES = [
  '',
  'api/OffsetDelete/',
  'api/EndQuorumEpoch/',
  'api/Fetch/?v=17',
  'api/Produce/?v=9',
  'api/StreamsGroupTopologyDescriptionUpdate/',
  'api/AlterPartitionReassignments/',
]

for (const [width, fonts] of [
  [360, 'the fonts of the site'],
  [360, 'wider fonts of the system'],
  [390, 'the fonts of the site'],
  [768, 'the fonts of the site'],
  [1000, 'wider fonts of the system'],
] as const)
  test(`nothing overflows at ${width} px with ${fonts}`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 })
    if (fonts !== 'the fonts of the site') await page.route('**/*.woff2', (route) => route.abort())
    for (const url of sweep(PAGES)) {
      await page.goto(url)
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
      if (url !== '') {
        await expect(page.getByRole('tree').first()).toBeVisible()
        await expect(page.locator('.version-changes')).not.toBeEmpty()
      }
      const widest = await page.evaluate(() => document.documentElement.scrollWidth)
      expect(widest, url).toBeLessThanOrEqual(width)
    }
  })

test('a narrow page shows one side at a time, eight bytes a row', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(pinVersion('api/OffsetDelete/'))
  await expect(page.getByRole('grid', { name: 'Bytes of the request' })).toBeVisible()
  await expect(page.getByRole('grid', { name: 'Bytes of the response' })).toBeHidden()
  await expect(
    page.getByRole('grid', { name: 'Bytes of the request' }).getByText('0008', { exact: true }),
  ).toBeVisible()
  await page.getByRole('tab', { name: /Response/ }).click()
  await expect(page.getByRole('grid', { name: 'Bytes of the response' })).toBeVisible()
})

for (const width of [390, 1440])
  test(`the version of a message and the value of the selected field are whole at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: width < 500 ? 844 : 900 })
    await openApi(page, 'Metadata', '?values=example')
    await row(page, 'request', 'body.Topics[0].Name').click()
    // On a phone the selected row is the inspector.
    const extent = width < 500 ? '.row-extent' : '.node-extent'
    for (const part of ['.stepper-now', '.is-selected .editor-input', extent])
      await expect(page.locator(part).first(), part).toBeInViewport({ ratio: 1 })
  })

test.describe('with a finger', () => {
  freshTest.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  freshTest('every control takes taps in a height of 24 px', async ({ page }) => {
    for (const url of ['', 'api/Metadata/?values=example', 'learn/', 'learn/connection/']) {
      await page.goto(url)
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
      const low = await page.locator('button:visible, a:visible').evaluateAll((controls) =>
        controls
          .filter((control) => {
            const { x, y, width, height } = control.getBoundingClientRect()
            const isHitAt = (by: number): boolean =>
              control.contains(document.elementFromPoint(x + width / 2, y + height / 2 + by))
            return isHitAt(0) && !(isHitAt(-11) && isHitAt(11))
          })
          .map((control) => control.textContent),
      )
      expect(low, url).toEqual([])
    }
  })
})

test('on a phone, the front page has its instruction above the figure, and the explanation below it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 800 })
  await page.goto('')
  const figure = page.locator('.first-request')
  await figure.getByText('"lab"').click()
  const explanation = figure.locator('.is-below-figure')
  await expect(explanation).toBeVisible()
  await figure.evaluate((element) => element.scrollIntoView({ block: 'end' }))
  const parts = [figure.getByText('Change the client id'), figure.getByRole('grid'), explanation]
  const [instruction, fields, about] = await Promise.all(parts.map(async (part) => (await part.boundingBox())!))
  expect(instruction!.y).toBeLessThan(fields!.y)
  expect(about!.y).toBeGreaterThanOrEqual(fields!.y + fields!.height)
  expect(about!.width).toBe((await figure.boundingBox())!.width)
})

test('on a phone, a tap on the front page’s bytes shows their explanation, and moves nothing', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 })
  await page.goto('')
  const size = page.locator('.first-request [data-path=size]')
  const before = (await size.boundingBox())!
  await size.locator('.field-bytes').click()
  const explanation = page.getByRole('region', { name: 'About this field' })
  await expect(explanation.getByRole('heading').first()).toBeInViewport({ ratio: 1 })
  expect(await size.boundingBox()).toEqual(before)
  expect((await explanation.boundingBox())!.y).toBeGreaterThanOrEqual(before.y + before.height)
})

test('the side effects of an edit lose no digits', async ({ page }) => {
  await page.setViewportSize({ width: 1100, height: 650 })
  const path = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].timestampDelta'
  await openApi(page, 'Produce', '?v=9&values=example')
  await row(page, 'request', path).locator('.row-value').click()
  await page.keyboard.type('60')
  const column = page.locator('.side-effects')
  const effect = column.getByRole('listitem').filter({ hasText: 'maxTimestamp' }).locator('b')
  await expect(effect).toHaveText('1772443800060')
  const [outer, inner] = [(await column.boundingBox())!, (await effect.boundingBox())!]
  expect(inner.x + inner.width).toBeLessThanOrEqual(outer.x + outer.width)
})
