/**
 * `npm run bench:page`: how long the page's main thread works between a key and the painted bytes, for a small document and
 * for a large one; how a capture of 500 MB is read; and how pages load on a slow line. Prints tables, or with `-- --json` the
 * figures as JSON. `--only` measures one of `keys`, `capture`, `loads` and `first-edit`; `--loads 9` loads each page nine
 * times in place of five; `--site FOLDER` measures another build.
 */
// @ts-check
/* global document -- in functions that the browser runs */
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { deflateRawSync } from 'node:zlib'
import { chromium } from '@playwright/test'
import { findBrowser } from '../e2e/support/find-browser.mjs'
import { encodeFrame, encodeRecords } from '../lib/index.js'
import { createStaticServer } from '../cli/tap/page/static-server.mjs'
import { captureTable, measureCapture } from './conversation.mjs'
import { loadTable, measureFirstEdit, measureLoads } from './loads.mjs'

const KEYS = 30
const CLIENT_ID = '[data-side=request] [data-path="header.clientId"]'

/** A Produce request with batches of 1,000 records each, as the end of an address. @param {number} size @param {number} [batches] */
async function largeRequest(size, batches = 1) {
  const value = Uint8Array.from({ length: size / batches / 1000 - 12 }, (_, i) => i % 251)
  const batch = { records: Array.from({ length: 1000 }, () => ({ key: null, value })) }
  const records = await encodeRecords(Array.from({ length: batches }, () => batch))
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 0, topicData }
  const frame = encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
  const head = Buffer.alloc(5)
  head.writeInt32BE(frame.length, 1)
  return `#1.${deflateRawSync(Buffer.concat([head, frame])).toString('base64url')}`
}

/** Milliseconds that the main thread has worked so far. @param {import('@playwright/test').CDPSession} session */
async function taskTime(session) {
  const { metrics } = await session.send('Performance.getMetrics')
  return (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN) * 1000
}

/**
 * Types into the client id, one key after another, and measures each until its byte is painted.
 *
 * @param {import('@playwright/test').Page} page
 */
async function keystrokes(page) {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.locator(`${CLIENT_ID} .row-name`).click()
  const field = page.locator(CLIENT_ID).getByRole('textbox')
  await field.click()
  /** Presses a key and waits for the size of the field. @param {string} key @param {number} size */
  const press = async (key, size) => {
    // What the last key started and nobody waits for, such as the address, is not part of the next one.
    await page.waitForTimeout(500)
    const before = await taskTime(session)
    await field.press(key)
    await page.waitForFunction(
      ([path, text]) => document.querySelector(`${path} .row-size`)?.textContent === text,
      [CLIENT_ID, String(size)],
      { polling: 'raf' },
    )
    return (await taskTime(session)) - before
  }
  /** @type {number[]} */
  const times = []
  /** The measuring itself works in the page: as much as with a key that changes nothing. @type {number[]} */
  const besides = []
  for (let typed = 1; typed <= KEYS; typed++) {
    times.push(await press('a', typed + 2))
    besides.push(await press('Shift', typed + 2))
  }
  const own = besides.sort((a, b) => a - b)[KEYS / 2] ?? 0
  return times.map((time) => time - own).sort((a, b) => a - b)
}

/** @param {import('@playwright/test').Browser} browser @param {string} site */
async function measureKeys(browser, site) {
  const results = []
  for (const [name, address] of [
    ['a small request', 'api/OffsetDelete/'],
    ['a request of 1 MB', `api/Produce/?v=9${await largeRequest(1_000_000)}`],
    // With 250,000 records.
    ['a request of 25 MB', `api/Produce/?v=9${await largeRequest(25_000_000, 250)}`],
  ]) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    await page.goto(site + address)
    const times = await keystrokes(page)
    results.push({ name, median: times[KEYS / 2], slowest: times[KEYS - 1] })
    await page.close()
  }
  return results
}

const {
  json,
  loads: count,
  only,
  site: folder,
} = parseArgs({
  options: {
    json: { type: 'boolean' },
    loads: { type: 'string', default: '5' },
    only: { type: 'string' },
    site: { type: 'string' },
  },
}).values
if (!/^[1-9]\d*$/.test(count)) throw new Error(`--loads must be a number from 1, not ${count}`)
if (!/^(keys|capture|loads|first-edit)?$/.test(only ?? ''))
  throw new Error(`--only must be keys, capture, loads or first-edit, not ${only}`)
const found = findBrowser()
if ('problem' in found) throw new Error(found.problem)
const server = createStaticServer(folder ?? fileURLToPath(new URL('../dist', import.meta.url)), '/')
await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)))
const at = server.address()
const site = `http://127.0.0.1:${typeof at === 'object' ? at?.port : ''}/`
const browser = await chromium.launch({ ...found, chromiumSandbox: process.getuid?.() !== 0 })
/** @param {string} part */
const isWanted = (part) => only === undefined || only === part
const keys = isWanted('keys') ? await measureKeys(browser, site) : undefined
const capture = isWanted('capture') ? await measureCapture(browser, site) : undefined
const loads = isWanted('loads') ? await measureLoads(browser, site, Number(count)) : undefined
const firstEdit = isWanted('first-edit') ? await measureFirstEdit(browser, site, Number(count)) : undefined
await browser.close()
server.close()

if (json) console.log(JSON.stringify({ keys, capture, loads, firstEdit }, null, 2))
else {
  if (keys) console.log('Work of the main thread from a key to painted bytes, in ms\n')
  for (const { name, median = NaN, slowest = NaN } of keys ?? [])
    console.log(
      `${name?.padEnd(20)} median ${median.toFixed(1).padStart(6)}   slowest ${slowest.toFixed(1).padStart(6)}`,
    )
  if (capture) console.log(`${keys ? '\n' : ''}${captureTable(capture)}`)
  if (loads) console.log(`${(keys ?? capture) ? '\n' : ''}${loadTable(loads)}`)
  if (firstEdit) console.table(firstEdit)
}
