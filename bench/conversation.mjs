/** How the page works with a capture of 500 MB: `npm run bench:page -- --only capture`. */
// @ts-check
/* global document, requestAnimationFrame, MutationObserver, DataTransfer, DragEvent -- in functions that the browser runs */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeCapture } from './write-capture.mjs'

const SIZE = 500e6
const WORDS = 'Fetch error'
const STEPS = 30

/** @typedef {{ name: string, value: number, unit: string, aim: number }} Figure */

/** @param {import('@playwright/test').Browser} browser @param {string} site @returns {Promise<Figure[]>} */
export async function measureCapture(browser, site) {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  try {
    const file = join(folder, 'large.pcap')
    writeCapture(file, SIZE)
    await page.goto(site)
    // The page is at rest, as when somebody has looked at it for a moment.
    await page.waitForTimeout(2000)
    await page.evaluate(() => {
      const field = document.createElement('input')
      field.type = 'file'
      field.id = 'bench'
      document.body.append(field)
    })
    await page.locator('#bench').setInputFiles(file)
    const first = await page.evaluate(drop)
    const list = page.getByRole('listbox', { name: 'Exchanges' })
    const started = Date.now()
    await page.getByRole('progressbar').waitFor({ state: 'detached', timeout: 300_000 })
    const listed = Date.now() - started + first
    await page.locator('.list-searching').waitFor({ state: 'detached', timeout: 300_000 })
    const searched = Date.now() - started + first
    await page.locator('.overview[aria-busy=false]').waitFor({ timeout: 300_000 })
    const summarised = Date.now() - started + first
    await page.getByRole('tab', { name: 'Exchanges' }).click()
    const keys = await keystrokes(page)
    await page.getByRole('searchbox', { name: 'Filter exchanges' }).fill('')
    await page.waitForTimeout(1000)
    await list.hover()
    const scrolling = await longestFrame(page)
    const opened = Date.now()
    await page.getByRole('tab', { name: 'Sequence' }).click()
    await page.locator('.sequence-tab[aria-busy=false] li').first().waitFor({ timeout: 300_000 })
    const drawn = Date.now() - opened
    await page.getByRole('group', { name: 'Steps' }).hover()
    const sequenceScrolling = await longestFrame(page)
    const steps = await stepTimes(page)
    return [
      { name: 'first rows after the drop', value: first, unit: 'ms', aim: 100 },
      { name: 'all frames listed', value: listed / 1000, unit: 's', aim: NaN },
      { name: 'errors and topics of all known', value: searched / 1000, unit: 's', aim: 15 },
      { name: 'overview complete', value: summarised / 1000, unit: 's', aim: NaN },
      { name: 'a key in the filter, median', value: keys[Math.floor(keys.length / 2)] ?? NaN, unit: 'ms', aim: 50 },
      { name: 'a key in the filter, slowest', value: keys.at(-1) ?? NaN, unit: 'ms', aim: 50 },
      { name: 'longest frame while scrolling', value: scrolling, unit: 'ms', aim: 50 },
      { name: 'sequence drawn', value: drawn / 1000, unit: 's', aim: NaN },
      { name: 'longest frame in the sequence', value: sequenceScrolling, unit: 'ms', aim: 50 },
      { name: 'a step shows its state, median', value: steps[STEPS / 2] ?? NaN, unit: 'ms', aim: 100 },
      { name: 'a step shows its state, slowest', value: steps.at(-1) ?? NaN, unit: 'ms', aim: 100 },
    ]
  } finally {
    await page.close()
    rmSync(folder, { recursive: true })
  }
}

/** Runs in the page: drops the file and waits until rows are painted. */
async function drop() {
  const field = /** @type {HTMLInputElement} */ (document.getElementById('bench'))
  const dataTransfer = new DataTransfer()
  const [file] = field.files ?? []
  if (file) dataTransfer.items.add(file)
  const options = { dataTransfer, bubbles: true, cancelable: true }
  document.body.dispatchEvent(new DragEvent('dragenter', options))
  document.body.dispatchEvent(new DragEvent('dragover', options))
  // Nobody drops a file in the same moment in which it comes over the page.
  await new Promise((resolve) => setTimeout(resolve, 1000))
  const isThere = new Promise((resolve) =>
    new MutationObserver(() => document.querySelector('.traffic-table td') && resolve(undefined)).observe(
      document.body,
      {
        childList: true,
        subtree: true,
      },
    ),
  )
  const start = performance.now()
  document.body.dispatchEvent(new DragEvent('drop', options))
  await isThere
  // The callback runs before the rows are painted, and the message behind it after that.
  await new Promise(requestAnimationFrame)
  await new Promise((resolve) => setTimeout(resolve))
  return performance.now() - start
}

/** From each key to the painted rows of that filter. @param {import('@playwright/test').Page} page */
async function keystrokes(page) {
  const field = page.getByRole('searchbox', { name: 'Filter exchanges' })
  await field.click()
  const times = []
  for (let length = 1; length <= WORDS.length; length++) {
    const painted = page.evaluate(async () => {
      const field = /** @type {HTMLInputElement} */ (document.activeElement)
      await new Promise((resolve) => field.addEventListener('input', resolve, { once: true }))
      const start = performance.now()
      // The list says for which filter it is.
      while (document.querySelector('[data-filter]')?.getAttribute('data-filter') !== field.value)
        await new Promise(requestAnimationFrame)
      await new Promise(requestAnimationFrame)
      return performance.now() - start
    })
    await page.waitForTimeout(50)
    await page.keyboard.type(WORDS[length - 1] ?? '')
    times.push(await painted)
    await page.waitForTimeout(300)
  }
  return times.sort((a, b) => a - b)
}

/** From J to the painted state, in the middle of the sequence. @param {import('@playwright/test').Page} page */
async function stepTimes(page) {
  const list = page.getByRole('group', { name: 'Steps' })
  await list.evaluate((element) => element.scrollTo(0, element.scrollHeight / 2))
  await page.waitForTimeout(1000)
  const times = []
  for (let step = 0; step < STEPS; step++) {
    const painted = page.evaluate(async () => {
      const selected = () => document.querySelector('.sequence-rows [aria-current]')?.getAttribute('value')
      const before = selected()
      const start = await new Promise((resolve) =>
        document.addEventListener('keydown', () => resolve(performance.now()), { once: true, capture: true }),
      )
      const hasState = () => {
        const state = document.querySelector('[data-state-frame]')
        return state !== null && state.getAttribute('data-state-frame') === state.getAttribute('data-step-frame')
      }
      while (selected() === before || !hasState()) await new Promise(requestAnimationFrame)
      await new Promise((resolve) => setTimeout(resolve))
      return performance.now() - start
    })
    await page.waitForTimeout(50)
    await page.keyboard.press('j')
    times.push(await painted)
    await page.waitForTimeout(150)
  }
  return times.sort((a, b) => a - b)
}

/** The longest time between two frames while the list is scrolled by wheel. @param {import('@playwright/test').Page} page */
async function longestFrame(page) {
  const longest = page.evaluate(async () => {
    let [longest, last] = [0, performance.now()]
    for (const end = last + 4000; last < end;) {
      await new Promise(requestAnimationFrame)
      const now = performance.now()
      longest = Math.max(longest, now - last)
      last = now
    }
    return longest
  })
  for (let turn = 0; turn < 100; turn++) {
    await page.mouse.wheel(0, turn % 2 === 0 ? 400 : 1500)
    await page.waitForTimeout(30)
  }
  return longest
}

/** @param {readonly Figure[]} figures */
export const captureTable = (figures) =>
  [
    'A capture of 500 MB, by the clock\n',
    ...figures.map(({ name, value, unit, aim }) => {
      const text = `${name.padEnd(34)} ${value.toFixed(unit === 's' ? 1 : 0).padStart(6)} ${unit}`
      return Number.isNaN(aim) ? text : `${text}  (aim ${aim}${value > aim ? ', missed' : ''})`
    }),
  ].join('\n')
