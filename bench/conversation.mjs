/** How the page works with a capture of 500 MB, and with a log of a million batches: parts of `npm run bench:page`. */
// @ts-check
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encodeRecords } from '../lib/index.js'
import { mean } from './measure.mjs'
import { writeCapture } from './write-capture.mjs'
import { dropFolder } from '../e2e/support/drop-folder.mjs'
import { withLogDirectory } from './log-directory.mjs'

const SIZE = 500e6
const FILTER = 'Fetch error'
const STEPS = 30
/** The time to the first rows varies by a factor of two between drops. */
const DROPS = 10
const FIRST_ROW = '.traffic-table td'
const BATCHES = 1_000_000

/** @typedef {import('./measure.mjs').Row} Row */

/** @param {import('@playwright/test').Browser} browser @param {string} site @returns {Promise<Row[]>} */
export async function measureCapture(browser, site) {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  try {
    const file = join(folder, 'large.pcap')
    writeCapture(file, SIZE)
    const meanFirst = await measureFirstRows(browser, site, file)
    const first = await dropFile(page, site, file, FIRST_ROW)
    const list = page.getByRole('listbox', { name: 'Exchanges' })
    const started = Date.now()
    await page.getByRole('progressbar').waitFor({ state: 'detached', timeout: 300_000 })
    const listed = Date.now() - started + first
    await page.locator('.list-searching').waitFor({ state: 'detached', timeout: 300_000 })
    const searched = Date.now() - started + first
    await page.locator('.overview[aria-busy=false]').waitFor({ timeout: 300_000 })
    const summarised = Date.now() - started + first
    const finding = await measureFinding(page)
    await page.getByRole('tab', { name: 'Exchanges' }).click()
    const keys = await keystrokes(page)
    await page.getByRole('searchbox', { name: 'Filter exchanges' }).fill('')
    await page.waitForTimeout(1000)
    await list.hover()
    const scrolling = await longestFrame(page)
    return [
      { what: 'first rows after the drop', value: meanFirst, unit: 'ms', maxRatio: 1 },
      { what: 'all frames listed', value: listed / 1000, unit: 's' },
      { what: 'errors and topics of all known', value: searched / 1000, unit: 's', maxRatio: 1 },
      { what: 'overview complete', value: summarised / 1000, unit: 's', maxRatio: 1.05 },
      {
        what: 'keystroke in the filter, median',
        value: keys[Math.floor(keys.length / 2)] ?? NaN,
        unit: 'ms',
        goal: 50,
      },
      { what: 'keystroke in the filter, slowest', value: keys.at(-1) ?? NaN, unit: 'ms', maxRatio: 1 },
      { what: 'longest frame while scrolling', value: scrolling, unit: 'ms', goal: 50 },
      ...finding,
      ...(await measureSequence(page)),
    ]
  } finally {
    await page.close()
    rmSync(folder, { recursive: true })
  }
}

/** @param {import('@playwright/test').Browser} browser @param {string} site @returns {Promise<Row[]>} */
export async function measureLog(browser, site) {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  try {
    const file = join(folder, '00000000000000000000.log')
    const batch = await encodeRecords([{ records: [{ key: null, value: Buffer.from('paid') }] }])
    const segment = Buffer.alloc(batch.length * BATCHES, batch)
    // The checksum does not cover the base offset.
    for (let offset = 0; offset < BATCHES; offset++) segment.writeBigInt64BE(BigInt(offset), offset * batch.length)
    writeFileSync(file, segment)
    await dropFile(page, site, file, '[role=tab]')
    await page.getByRole('tab', { name: 'Batches 1,000,000' }).click({ timeout: 300_000 })
    await page.getByText('% analysed').waitFor({ state: 'detached', timeout: 300_000 })
    await page.getByRole('listbox', { name: 'Batches' }).hover()
    await page.waitForTimeout(1000)
    return [{ what: 'longest frame in a million batches', value: await longestFrame(page), unit: 'ms', goal: 50 }]
  } finally {
    await page.close()
    rmSync(folder, { recursive: true })
  }
}

/** @param {import('@playwright/test').Browser} browser @param {string} site @returns {Promise<Row[]>} */
export const measureDirectory = (browser, site) =>
  withLogDirectory(async (folder) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    const session = await browser.newBrowserCDPSession()
    const cpuTime = async () =>
      (await session.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, one) => sum + one.cpuTime, 0)
    await page.goto(site)
    await page.waitForTimeout(2000)
    const before = await cpuTime()
    await dropFolder(page, folder)
    await page.locator('.list-counts', { hasText: 'segments' }).waitFor({ timeout: 300_000 })
    const value = (await cpuTime()) - before
    await page.close()
    return [{ what: 'from the drop until all is analysed', value, unit: 's' }]
  })

/** @param {import('@playwright/test').Browser} browser @param {string} site @param {string} file */
async function measureFirstRows(browser, site, file) {
  const times = []
  for (let i = 0; i < DROPS; i++) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    times.push(await dropFile(page, site, file, FIRST_ROW))
    await page.close()
  }
  return mean(times)
}

/**
 * Drops a file on the front page; the time until `selector` is painted.
 * @param {import('@playwright/test').Page} page @param {string} site @param {string} file @param {string} selector
 */
async function dropFile(page, site, file, selector) {
  await page.goto(site)
  // Let the page become idle, as it is when a visitor has looked at it for a moment.
  await page.waitForTimeout(2000)
  await page.evaluate(() => {
    const field = document.createElement('input')
    field.type = 'file'
    field.id = 'bench'
    document.body.append(field)
  })
  await page.locator('#bench').setInputFiles(file)
  return page.evaluate(drop, selector)
}

/**
 * From the click on Step through until the first step has its arrows and its bytes. No rows for a build without it.
 * @param {import('@playwright/test').Page} page @returns {Promise<Row[]>}
 */
async function measureFinding(page) {
  const button = page.getByRole('button', { name: 'Step through' }).first()
  if ((await button.count()) === 0) return []
  const clicked = Date.now()
  await button.click()
  await page.locator('.finding-story[aria-busy=false] .story-part').first().waitFor({ timeout: 300_000 })
  const opened = Date.now() - clicked
  await page.locator('.finding-place > a').first().click()
  return [{ what: 'a finding opens', value: opened, unit: 'ms', goal: 1000 }]
}

/**
 * No rows for a build without the Sequence tab. @param {import('@playwright/test').Page} page @returns {Promise<Row[]>}
 */
async function measureSequence(page) {
  const tab = page.getByRole('tab', { name: 'Sequence' })
  if ((await tab.count()) === 0) return []
  const opened = Date.now()
  await tab.click()
  await page.locator('.sequence-tab[aria-busy=false] li').first().waitFor({ timeout: 300_000 })
  const drawn = Date.now() - opened
  await page.getByRole('group', { name: 'Steps' }).hover()
  const scrolling = await longestFrame(page)
  const steps = await stepTimes(page)
  return [
    { what: 'sequence drawn', value: drawn / 1000, unit: 's' },
    { what: 'longest frame in the sequence', value: scrolling, unit: 'ms', goal: 50 },
    { what: 'a step shows its state, median', value: steps[STEPS / 2] ?? NaN, unit: 'ms', goal: 100 },
    { what: 'a step shows its state, slowest', value: steps.at(-1) ?? NaN, unit: 'ms', goal: 100 },
  ]
}

/** Runs in the page: drops the file and waits until `selector` is painted. @param {string} selector */
async function drop(selector) {
  const field = /** @type {HTMLInputElement} */ (document.getElementById('bench'))
  const dataTransfer = new DataTransfer()
  const [file] = field.files ?? []
  if (file) dataTransfer.items.add(file)
  const options = { dataTransfer, bubbles: true, cancelable: true }
  document.body.dispatchEvent(new DragEvent('dragenter', options))
  document.body.dispatchEvent(new DragEvent('dragover', options))
  // A real drag hovers over the page for a moment before the drop.
  await new Promise((resolve) => setTimeout(resolve, 1000))
  const isThere = new Promise((resolve) =>
    new MutationObserver(() => document.querySelector(selector) && resolve(undefined)).observe(document.body, {
      childList: true,
      subtree: true,
    }),
  )
  const start = performance.now()
  document.body.dispatchEvent(new DragEvent('drop', options))
  await isThere
  // The animation frame's callback runs before the rows are painted, and the timeout after that.
  await new Promise(requestAnimationFrame)
  await new Promise((resolve) => setTimeout(resolve))
  return performance.now() - start
}

/** The time from each keystroke until the filtered rows are painted. @param {import('@playwright/test').Page} page */
async function keystrokes(page) {
  const field = page.getByRole('searchbox', { name: 'Filter exchanges' })
  await field.click()
  const times = []
  for (let length = 1; length <= FILTER.length; length++) {
    const painted = page.evaluate(async () => {
      const field = /** @type {HTMLInputElement} */ (document.activeElement)
      await new Promise((resolve) => field.addEventListener('input', resolve, { once: true }))
      const start = performance.now()
      // `data-filter` holds the filter that the list currently shows.
      while (document.querySelector('[data-filter]')?.getAttribute('data-filter') !== field.value)
        await new Promise(requestAnimationFrame)
      await new Promise(requestAnimationFrame)
      return performance.now() - start
    })
    await page.waitForTimeout(50)
    await page.keyboard.type(FILTER[length - 1] ?? '')
    times.push(await painted)
    await page.waitForTimeout(300)
  }
  return times.sort((a, b) => a - b)
}

/**
 * The time from pressing J until the state is painted, in the middle of the sequence.
 * @param {import('@playwright/test').Page} page
 */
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
  for (let step = 0; step < 100; step++) {
    await page.mouse.wheel(0, step % 2 === 0 ? 400 : 1500)
    await page.waitForTimeout(30)
  }
  return longest
}
