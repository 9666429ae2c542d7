/** Thumbnails are laid out by CSS alone, so only a browser can tell whether their labels fit. */
import { expect } from '@playwright/test'
import { test } from '../support/shared-tab.ts'

/** Runs in the page: the texts that leave their thumbnail, end in an ellipsis, cross a lifeline, or overlap the name of another lane. */
function findMisfits(): string[] {
  const boxOf = (node: Node): DOMRect => {
    const range = document.createRange()
    range.selectNodeContents(node)
    return range.getBoundingClientRect()
  }
  /** The part of a label that has no room wraps below the label's box. */
  const isLeftOut = (one: Element): boolean =>
    one.getBoundingClientRect().top > (one.closest('[data-essential]')?.getBoundingClientRect().bottom ?? Infinity)
  return [...document.querySelectorAll('.thumbnail')].flatMap((thumbnail) => {
    const frame = thumbnail.getBoundingClientRect()
    const outside = [...thumbnail.querySelectorAll('span, samp, small, i')].filter((one) => {
      const { left, right, top, bottom, width } = boxOf(one)
      const isOutside = left < frame.left || right > frame.right || top < frame.top || bottom > frame.bottom
      return width > 0 && isOutside && !isLeftOut(one)
    })
    const labels = [...thumbnail.querySelectorAll('.mini-arrow > div > *')].filter((one) => !isLeftOut(one))
    const truncated = labels.filter((one) => one.scrollWidth > one.clientWidth + 1)
    const lifelines = [...thumbnail.querySelectorAll('.mini-lanes b')].map((one) => one.getBoundingClientRect().left)
    const crossing = labels.filter((one) => lifelines.some((x) => boxOf(one).left < x && x < boxOf(one).right))
    const lanes = [...thumbnail.querySelectorAll('.mini-lanes span')]
    const overlapping = lanes.filter((one, i) => i > 0 && boxOf(one).left < boxOf(lanes[i - 1]!).right)
    return [...outside, ...truncated, ...crossing, ...overlapping].map(({ textContent }) => textContent)
  })
}

for (const path of ['', 'decode/', 'learn/'])
  test(`the labels of the thumbnails on /${path} fit`, async ({ page }) => {
    await page.goto(path)
    await expect(page.locator('.thumbnail > div').first()).toBeVisible()
    for (const width of [1440, 768, 390]) {
      await page.setViewportSize({ width, height: 900 })
      await expect.poll(() => page.evaluate(findMisfits), `at ${width} px`).toEqual([])
    }
  })
