/**
 * `npm run bench:page`: how long the page's main thread works between a key and the painted bytes, for a small document and
 * for a large one; how a capture of 500 MB is read; and how pages load on a slow connection. Prints tables, or with `-- --json` the
 * figures as JSON. `--only` measures one of the `PARTS`;
 * `--loads 9` loads each page nine times in place of five; `--site FOLDER` measures another build; `--against FOLDER`
 * measures all but the loads in a second built checkout too.
 */
// @ts-check
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { chromium } from '@playwright/test'
import { findBrowser } from '../e2e/support/find-browser.mjs'
import { encodeFrame, encodeRecords } from '../lib/index.js'
import { createStaticServer } from '../cli/server/static-server.ts'
import { measureCapture, measureDirectory, measureLog } from './conversation.mjs'
import { measureLargeFrame } from './large-frame.mjs'
import {
  loadTable,
  measureFirstDecode,
  measureFirstEdit,
  measureFirstPaste,
  measureFrontPaint,
  measureLoads,
} from './loads.mjs'
import { mean, withBuildRatios } from './measure.mjs'
import { linkTo, taskTime } from './page-tools.mjs'
import { table } from './table.mjs'

/** @typedef {import('./measure.mjs').Row} Row */

const PARTS = [
  'keys',
  'large-frame',
  'capture',
  'log',
  'directory',
  'loads',
  'front-paint',
  'first-edit',
  'first-paste',
  'first-decode',
]
const KEYS = 30
const TURNS = 3
const CLIENT_ID = '[data-side=request] [role=tree] [data-path="header.clientId"]'

/** A Produce request with 1,000 records, as the end of a URL. @param {number} size */
async function largeRequest(size) {
  const value = Uint8Array.from({ length: size / 1000 - 12 }, (_, i) => i % 251)
  const batch = { records: Array.from({ length: 1000 }, () => ({ key: null, value })) }
  const records = await encodeRecords([batch])
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 0, topicData }
  return linkTo('request', encodeFrame({ side: 'request', apiKey: 0, version: 9, body }))
}

/**
 * Opens the editor of the client id. Returns a function that types a letter and measures it until it is painted.
 *
 * @param {import('@playwright/test').Page} page
 */
async function prepareTyping(page) {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const field = page.locator(CLIENT_ID).getByRole('textbox')
  await field.click()
  /** Presses a key and waits until the decoded row has `length` letters. @param {string} key @param {number} length */
  return async (key, length) => {
    // Deferred work of the previous keystroke, such as updating the URL, must not count for this one.
    await page.waitForTimeout(500)
    const before = await taskTime(session)
    await field.press(key)
    await page.waitForFunction(
      ([path, text]) => document.querySelector(path ?? '')?.ariaLabel?.endsWith(text ?? ''),
      [CLIENT_ID, `"${'a'.repeat(length)}"`],
      { polling: 'raf' },
    )
    return (await taskTime(session)) - before
  }
}

/** @param {import('@playwright/test').Browser} browser @param {Record<string, string>} sites their URLs by name */
async function measureKeys(browser, sites) {
  const results = []
  const at = 'at=header.clientId'
  for (const [name, url] of [
    ['a small request', `api/OffsetDelete/?${at}`],
    ['a request of 1 MB', `api/Produce/?v=9&${at}${await largeRequest(1_000_000)}`],
  ]) {
    const runs = []
    for (const [build, site] of Object.entries(sites)) {
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
      await page.goto(site + url)
      const [times, idle] = /** @type {[number[], number[]]} */ ([[], []])
      runs.push({ build, page, press: await prepareTyping(page), times, idle })
    }
    for (let typed = 1; typed <= KEYS; typed++)
      for (const { press, times, idle } of runs) {
        times.push(await press('a', typed))
        // Measuring causes work in the page too. A key that changes nothing shows how much to subtract.
        idle.push(await press('Shift', typed))
      }
    for (const { build, page, times, idle } of runs) {
      const own = idle.sort((a, b) => a - b)[KEYS / 2] ?? 0
      const sorted = times.map((time) => time - own).sort((a, b) => a - b)
      results.push({ name, build, median: sorted[KEYS / 2], slowest: sorted[KEYS - 1] })
      await page.close()
    }
  }
  return results
}

/**
 * Wall times need the whole machine, so the builds take turns, and the mean of each row counts.
 *
 * @param {(url: string) => Promise<Row[]>} measure @param {{ this: string, other?: string }} sites
 */
async function measureInTurns(measure, sites) {
  if (sites.other === undefined) return measure(sites.this)
  const [own, other] = /** @type {[Row[], Row[]]} */ ([[], []])
  for (let turn = 0; turn < TURNS; turn++) {
    own.push(...(await measure(sites.this)))
    other.push(...(await measure(sites.other)))
  }
  return withBuildRatios(averageTurns(own), averageTurns(other))
}

/** @param {readonly Row[]} rows those of all turns */
function averageTurns(rows) {
  return rows.slice(0, rows.length / TURNS).map((row) => ({
    ...row,
    value: mean(rows.filter(({ what }) => what === row.what).map(({ value }) => value)),
  }))
}

const {
  against,
  json,
  loads: count,
  only,
  site: folder,
} = parseArgs({
  options: {
    against: { type: 'string' },
    json: { type: 'boolean' },
    loads: { type: 'string', default: '5' },
    only: { type: 'string' },
    site: { type: 'string' },
  },
}).values
if (!/^[1-9]\d*$/.test(count)) throw new Error(`--loads must be a number from 1, not ${count}`)
if (only !== undefined && !PARTS.includes(only))
  throw new Error(`--only must be one of ${PARTS.join(', ')}, not ${only}`)
const found = findBrowser()
if ('problem' in found) throw new Error(found.problem)
/** @type {import('node:http').Server[]} */
const servers = []
/** Serves a build and returns its URL. @param {string} root */
async function serve(root) {
  if (!existsSync(join(root, 'api'))) throw new Error(`${root} is not a built site. Run npm run build in its checkout.`)
  const server = createStaticServer(root, '/')
  servers.push(server)
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)))
  const at = server.address()
  return `http://127.0.0.1:${typeof at === 'object' ? at?.port : ''}/`
}
const site = await serve(folder ?? fileURLToPath(new URL('../dist', import.meta.url)))
const sites = { this: site, ...(against !== undefined && { other: await serve(join(against, 'dist')) }) }
const browser = await chromium.launch(found)
/** @param {string} part */
const isWanted = (part) => only === undefined || only === part
const keys = isWanted('keys') ? await measureKeys(browser, sites) : undefined
const largeFrame = isWanted('large-frame') ? await measureLargeFrame(browser, sites, Number(count)) : undefined
const capture = isWanted('capture') ? await measureInTurns((url) => measureCapture(browser, url), sites) : undefined
const log = isWanted('log') ? await measureInTurns((url) => measureLog(browser, url), sites) : undefined
const directory = isWanted('directory')
  ? await measureInTurns((url) => measureDirectory(browser, url), sites)
  : undefined
const loads = isWanted('loads') ? await measureLoads(browser, site, Number(count)) : undefined
const frontPaint = isWanted('front-paint') ? await measureFrontPaint(browser, sites, Number(count)) : undefined
const firstEdit = isWanted('first-edit') ? await measureFirstEdit(browser, sites, Number(count)) : undefined
const firstPaste = isWanted('first-paste') ? await measureFirstPaste(browser, sites, Number(count)) : undefined
const firstDecode = isWanted('first-decode') ? await measureFirstDecode(browser, sites, Number(count)) : undefined
await browser.close()
for (const server of servers) server.close()

if (json)
  console.log(
    JSON.stringify(
      { keys, largeFrame, capture, log, directory, loads, frontPaint, firstEdit, firstPaste, firstDecode },
      null,
      2,
    ),
  )
else {
  if (keys) console.log('Work of the main thread from a key to painted bytes, in ms\n')
  for (const { name, build, median = NaN, slowest = NaN } of keys ?? [])
    console.log(
      `${name?.padEnd(20)} ${build.padEnd(6)} median ${median.toFixed(1).padStart(6)}   slowest ${slowest.toFixed(1).padStart(6)}`,
    )
  if (largeFrame) console.table(largeFrame)
  if (capture) console.log(`${keys ? '\n' : ''}A capture of 500 MB, in wall time\n\n${table(capture).join('\n')}`)
  if (log) console.log(`${keys ? '\n' : ''}A log, in wall time\n\n${table(log).join('\n')}`)
  if (directory) console.log(`\nA broker's directory, in CPU time of the browser\n\n${table(directory).join('\n')}`)
  if (loads) console.log(`${(keys ?? capture) ? '\n' : ''}${loadTable(loads)}`)
  if (frontPaint) console.table(frontPaint)
  if (firstEdit) console.table(firstEdit)
  if (firstPaste) console.table(firstPaste)
  if (firstDecode) console.table(firstDecode)
}
