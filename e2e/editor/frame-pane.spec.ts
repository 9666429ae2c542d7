/** Bytes and tree are always in view together: what is clicked does not move, and the other part shows it whole. */
import { expect, type Page } from '@playwright/test'
import { listApis } from '#sources'
import { sweep } from '../../codec/testdata/levels.ts'
import { test } from '../support/shared-tab.ts'
import { fill, grid, more, openApi, tree } from '../support/editor.ts'

const WIDTHS = [390, 768, 1440, 2560] as const
const CLICKS = 4

/** Centres of elements that are not covered, spread over all that `selector` finds, and the last, which the edge may clip. */
const centres = (page: Page, selector: string): Promise<{ x: number; y: number }[]> =>
  page.evaluate(
    ([selector, maxCount]) => {
      const centres = [...document.querySelectorAll(selector)].flatMap((element) => {
        const { x, y, width, height } = element.getBoundingClientRect()
        const centre = { x: x + Math.min(width / 2, 60), y: y + height / 2 }
        const top = document.elementFromPoint(centre.x, centre.y)
        return width > 0 && top !== null && (element === top || element.contains(top)) ? [centre] : []
      })
      const spread = centres.filter((_, i) => i % Math.max(1, Math.floor(centres.length / maxCount)) === 0)
      return [...spread.slice(0, maxCount), ...centres.slice(-1)]
    },
    [selector, CLICKS] as const,
  )

/** The same, once they stay where they are: after the window got another size, the parts scroll to the selection. */
async function visible(page: Page, selector: string): Promise<{ x: number; y: number }[]> {
  let found = await centres(page, selector)
  const isSame = async (): Promise<boolean> => {
    const before = JSON.stringify(found)
    found = await centres(page, selector)
    return JSON.stringify(found) === before
  }
  await expect.poll(isSame).toBe(true)
  return found
}

/** Marks the element at a point, and reports later how far it has moved. */
const pin = (page: Page, x: number, y: number) =>
  page.evaluate(
    ([x, y]) => {
      const element = document.elementFromPoint(x, y)!.closest('.run, .tree-row')!
      Object.assign(window, { pinned: element, pinnedAt: element.getBoundingClientRect().y })
    },
    [x, y] as const,
  )
/** The row of an editor that was clipped may also stand at the edge of its tree: there the editor is just whole. */
const moved = (page: Page) =>
  page.evaluate(() => {
    const { pinned, pinnedAt } = window as unknown as { readonly pinned: Element; readonly pinnedAt: number }
    const { top } = pinned.getBoundingClientRect()
    const tree = pinned.matches('.is-editing') && pinned.closest('[role=tree]')?.getBoundingClientRect()
    const edges = tree ? [top - tree.top, top + pinned.scrollHeight - tree.bottom] : []
    return Math.min(...[top - pinnedAt, ...edges].map(Math.abs))
  })

/** What is selected: whether its row and the first of its bytes are whole within their scrollers, and how far each is scrolled. */
const selected = (page: Page) =>
  page.evaluate(() => {
    const isWhole = (element: Element | null, scroller: Element | null | undefined): boolean => {
      if (!element || !scroller) return false
      const [inner, outer] = [element.getBoundingClientRect(), scroller.getBoundingClientRect()]
      // A box is drawn around the bytes.
      return inner.height > 0 && inner.top >= outer.top - 3 && inner.bottom <= outer.bottom + 3
    }
    const row = document.querySelector('[role=treeitem].is-selected')
    const pane = row?.closest('.parts')
    const mark = pane?.querySelector('.mark.selected') ?? null
    const editor = document.querySelector('.is-editing > .row-main')
    return {
      path: row?.getAttribute('data-path'),
      row: isWhole(row, row?.closest('[role=tree]')),
      editor: editor === null || isWhole(editor, editor.closest('[role=tree]')),
      bytes: isWhole(mark, pane?.querySelector('[role=grid]')),
      page: document.scrollingElement?.scrollTop,
    }
  })

for (const { name } of sweep(listApis(), { release: 5 }))
  test(`${name}: a click moves neither bytes nor row, and shows both`, async ({ page }) => {
    await openApi(page, name)
    await fill(page, 'request')
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: width < 500 ? 844 : 900 })
      for (const part of ['grid', 'tree'] as const) {
        const selector = part === 'grid' ? '[data-side=request] .run' : '[data-side=request] .tree-row .row-name'
        for (const i of (await visible(page, selector)).keys()) {
          // An open editor moves the rows below it.
          const points = await centres(page, selector)
          const { x, y } = points[i] ?? points.at(-1)!
          await pin(page, x, y)
          await page.mouse.click(x, y)
          const where = `${name} at ${String(width)} px, ${part} at ${String(x)}, ${String(y)}`
          const other = part === 'grid' ? 'row' : 'bytes'
          await expect.poll(async () => (await selected(page))[other], where).toBe(true)
          expect(await selected(page), where).toMatchObject({ editor: true, page: 0 })
          expect(await moved(page), where).toBeLessThan(2)
        }
      }
    }
  })

test('the row and the bytes of a link are in view, also when the inspector arrives late', async ({ page }) => {
  for (const [api, query, path] of [
    ['Fetch', '?v=13&side=request&at=body.Topics[0].TopicId', 'body.Topics[0].TopicId'],
    ['JoinGroup', '?v=9&side=response&at=body.Members[0].GroupInstanceId', 'body.Members[0].GroupInstanceId'],
  ] as const) {
    await openApi(page, api, query)
    await expect(page.locator('.mark.selected').first()).toBeVisible()
    await expect.poll(async () => selected(page)).toMatchObject({ path, row: true, bytes: true, page: 0 })
  }
})

test('one side has its grid beside its tree, and Both has each above it', async ({ page }) => {
  await openApi(page, 'OffsetDelete', '?tab=both')
  const boxes = async () => [(await grid(page, 'request').boundingBox())!, (await tree(page, 'request').boundingBox())!]
  const [above, below] = await boxes()
  expect(below!.y).toBeGreaterThan(above!.y + above!.height - 1)
  await page.keyboard.press('m')
  await expect(grid(page, 'response')).toBeHidden()
  const [left, right] = await boxes()
  expect(right!.x).toBeGreaterThan(left!.x + left!.width - 1)
  await page.keyboard.press('Escape')
  await expect(grid(page, 'response')).toBeVisible()
  await page.getByRole('tab', { name: 'Response' }).click()
  await expect(grid(page, 'request')).toBeHidden()
  await expect(grid(page, 'response')).toBeVisible()
})

test('the pointer reaches an item of a submenu, in small steps or in one', async ({ page }) => {
  for (const steps of [20, 1]) {
    await openApi(page, 'Produce')
    await more(page, 'Compare with')
    const { x, y, width, height } = (await page.getByRole('menuitem', { name: 'The example' }).boundingBox())!
    await page.mouse.move(x + width / 2, y + height / 2, { steps })
    await page.mouse.down()
    await page.mouse.up()
    await expect(page.getByRole('heading', { level: 1 }), `${steps} steps`).toHaveText('Compare')
  }
})

test('the first byte is high on the screen', async ({ page }) => {
  for (const [width, height, maxCount] of sweep([
    [1440, 900, 240],
    [390, 844, 500],
    // 200 % zoom of a projector.
    [720, 450, 400],
  ] as const)) {
    await page.setViewportSize({ width, height })
    for (const api of sweep(['AlterPartitionReassignments', 'OffsetDelete', 'Fetch'])) {
      await openApi(page, api)
      // In Both, each side has a heading.
      const heading = (await page.locator('[data-both] .pane-head').count()) > 0 ? 34 : 0
      const box = await page.locator('.run').first().boundingBox()
      expect(box!.y + box!.height, `${api} at ${String(width)}`).toBeLessThan(maxCount + heading)
    }
  }
})
