/** Find, an edit and scrolling in a Metadata response with 10,000 partitions. */
// @ts-check
import { encodeFrame } from '../lib/index.js'
import { linkTo, taskTime } from './page-tools.mjs'

/** @typedef {import('@playwright/test').Page} Page */

const [TOPICS, PARTITIONS] = [200, 50]
const TURNS = 15
/** Deferred work of one action must not count for the next. */
const REST_MS = 500
const QUERIES = ['LEADER_NOT_AVAILABLE', 'Orders.T150', 'IsrNodes', '9092']

function largeResponse() {
  const topics = Array.from({ length: TOPICS }, (_, topic) => ({
    name: `orders.t${topic}`,
    partitions: Array.from({ length: PARTITIONS }, (__, partitionIndex) => ({
      partitionIndex,
      errorCode: topic === TOPICS - 1 ? 5 : 0,
      leaderId: 1,
      replicaNodes: [1, 2, 3],
      isrNodes: [1, 2, 3],
    })),
  }))
  const brokers = [1, 2, 3].map((nodeId) => ({ nodeId, host: `kafka-${nodeId}`, port: 9092 }))
  return encodeFrame({ side: 'response', apiKey: 3, version: 12, body: { brokers, clusterId: 'c', topics } })
}

/** @param {number[]} times */
const median = (times) => Math.round(times.toSorted((a, b) => a - b)[times.length >> 1] ?? NaN)

/** @param {import('@playwright/test').Browser} browser @param {string} site */
async function open(browser, site) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } })
  await page.goto(`${site}api/Metadata/?v=12&side=response&at=body.ClusterId${linkTo('response', largeResponse())}`)
  await page.locator('[data-path="body.ClusterId"]').getByRole('textbox').click()
  await page.waitForLoadState('networkidle')
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  return { page, session }
}

/** Wall time from the input of the whole query until its first match is painted. @param {Page} page @param {string} query */
async function timeQuery(page, query) {
  await page.keyboard.press('ControlOrMeta+f')
  await page.getByRole('button', { name: /^Next match/ }).waitFor()
  await page.waitForTimeout(REST_MS)
  return page.evaluate(async (text) => {
    const start = performance.now()
    document.execCommand('insertText', false, text)
    do await new Promise(requestAnimationFrame)
    while (!document.querySelector('.mark-found.is-shown'))
    await new Promise((resolve) => setTimeout(resolve))
    return performance.now() - start
  }, query)
}

/** @type {Record<string, (page: Page) => Promise<void>>} */
const ACTIONS = {
  'a keystroke, CPU time': (page) => page.keyboard.press('a'),
  'scrolling by 200 px, CPU time': (page) => page.mouse.wheel(0, 200),
}

/**
 * Medians in milliseconds. The builds take turns. Only this build gets the queries, each as the first of a new page.
 *
 * @param {import('@playwright/test').Browser} browser @param {{ this: string, other?: string }} sites @param {number} loads
 */
export async function measureLargeFrame(browser, sites, loads) {
  const rows = []
  const tabs = []
  for (const [build, site] of Object.entries(sites)) tabs.push({ build, ...(await open(browser, site)) })
  for (const [what, act] of Object.entries(ACTIONS)) {
    const runs = tabs.map((tab) => ({ ...tab, times: /** @type {number[]} */ ([]) }))
    for (let turn = 0; turn < TURNS; turn++)
      for (const { page, session, times } of runs) {
        const before = await taskTime(session)
        await act(page)
        await page.waitForTimeout(REST_MS)
        times.push((await taskTime(session)) - before)
      }
    rows.push({ what, ...Object.fromEntries(runs.map(({ build, times }) => [build, median(times)])) })
  }
  for (const { page } of tabs) await page.close()
  for (const query of QUERIES) {
    const times = []
    for (let load = 0; load < loads; load++) {
      const { page } = await open(browser, sites.this)
      times.push(await timeQuery(page, query))
      await page.close()
    }
    rows.push({ what: `first match of ${query}, wall time`, this: median(times), goal: 200 })
  }
  return rows
}
