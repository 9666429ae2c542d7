/** How pages load on a slow connection and a slow CPU, with nothing cached; a table of `npm run bench:page`. */
// @ts-check

/** @typedef {{ bitsPerSecond: number, latency: number, slowdown?: number }} Connection */
/** @type {Connection} */
const MOBILE = { bitsPerSecond: 1_600_000, latency: 150 }
/** So slow that the network decides, not the CPU. @type {Connection} */
const SLOW = { bitsPerSecond: 400_000, latency: 600 }
const CPU_SLOWDOWN = 4
const REQUEST = '0000000f 0012 0000 00000001 0005 68656c6c6f'

const SCREENS = {
  desktop: { viewport: { width: 1440, height: 900 } },
  phone: { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true },
}
/**
 * `target` is clicked or focused, and `effect` appears once the page has reacted. The prerendered HTML can contain the
 * target before any script runs.
 */
const BYTES = { target: '[role=grid] .run', effect: '[role=treeitem][aria-selected=true]' }
const SEARCH = { target: 'input[role=combobox]', effect: '.search-list' }
const PAGES = { '': SEARCH, 'api/Fetch/': BYTES, 'api/Metadata/': BYTES, 'api/OffsetDelete/': BYTES }

/** The measurements of one load, in ms except for the layout shift. @typedef {Record<string, number>} Figures */

/** Runs in the page from its start: clicks and focuses the target until that has an effect. @param {typeof BYTES} use */
function tryToUse({ target, effect }) {
  if (document.querySelector(effect) !== null) {
    performance.mark('usable')
    return
  }
  const element = document.querySelector(target)
  if (element instanceof HTMLElement) {
    const { left, top } = element.getBoundingClientRect()
    const at = { bubbles: true, clientX: left + 2, clientY: top + 2 }
    element.focus()
    // focus() dispatches focusin only the first time, perhaps before there is a listener.
    for (const type of ['pointerdown', 'click', 'focusin']) element.dispatchEvent(new PointerEvent(type, at))
  }
  setTimeout(tryToUse, 50, { target, effect })
}

/** Runs in the page from its start: types a letter into the client id as soon as it can, until the bytes have it. */
function tryToEdit() {
  const row = document.querySelector('[data-path="header.clientId"]')
  if (row?.querySelector('.row-size')?.textContent === '3') {
    performance.mark('usable')
    return
  }
  const input = /** @type {HTMLInputElement | null | undefined} */ (row?.querySelector('[data-editor]'))
  if (!input) row?.dispatchEvent(new PointerEvent('click', { bubbles: true }))
  else if (input.value === '') {
    input.focus()
    document.execCommand('insertText', false, 'a')
  }
  setTimeout(tryToEdit, 50)
}

/** Runs on the front page: pastes a request three seconds after the load, as a visitor would. @param {string} text */
function tryToPaste(text) {
  const box = document.querySelector('textarea')
  const paste = () => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    const start = performance.now()
    document.body.dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData }))
    const wait = () => {
      if (!document.querySelector('[role=grid] .run')) setTimeout(wait, 10)
      else performance.measure('first paste', { start })
    }
    wait()
  }
  if (box && document.readyState === 'complete') setTimeout(paste, 3000)
  else setTimeout(tryToPaste, 50, text)
}

/** Runs in the decoder from its start: puts a request into the box as soon as that is painted, and waits for its bytes. @param {string} text */
function tryToDecode(text) {
  if (document.querySelector('[role=grid] .run')) {
    performance.mark('usable')
    return
  }
  const box = document.querySelector('textarea')
  const isPainted = performance.getEntriesByName('first-contentful-paint').length > 0
  if (isPainted && box?.value === '') {
    box.focus()
    document.execCommand('insertText', false, text)
  }
  setTimeout(tryToDecode, 20, text)
}

/** Runs in the page. @returns {Figures | undefined} nothing until `tryToPaste` is done */
function readPasted() {
  const [measure] = performance.getEntriesByName('first paste')
  return measure && { 'first paste': measure.duration }
}

/** Runs in the page. @returns {Figures | undefined} nothing until `tryToUse` is done */
function readUsable() {
  const [mark] = performance.getEntriesByName('usable')
  return (
    mark && {
      usable: mark.startTime,
      'first paint': performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN,
    }
  )
}

/** Runs in the page. @returns {Figures | undefined} nothing until the page has rested for three seconds */
function readAtRest() {
  /** @param {string} type */
  const entries = (type) => {
    const observer = new PerformanceObserver(() => undefined)
    observer.observe({ type, buffered: true })
    const records = observer.takeRecords()
    observer.disconnect()
    return /** @type {(PerformanceEntry & { value: number, hadRecentInput: boolean })[]} */ (records)
  }
  const tasks = entries('longtask')
  const paints = entries('largest-contentful-paint')
  const shifts = entries('layout-shift').filter(({ hadRecentInput }) => !hadRecentInput)
  const [first] = performance.getEntriesByName('first-contentful-paint')
  const all = [...performance.getEntries(), ...tasks, ...paints, ...shifts]
  const last = Math.max(...all.map(({ startTime, duration }) => startTime + duration))
  if (first === undefined || performance.now() - last < 3000) return undefined
  return {
    'first paint': first.startTime,
    'largest paint': paints.at(-1)?.startTime ?? NaN,
    'long tasks': tasks.reduce((sum, { duration }) => sum + duration, 0),
    'layout shift': shifts.reduce((sum, { value }) => sum + value, 0),
  }
}

/**
 * Loads a page in a context of its own, so that nothing is cached, until `read` finds its figures there.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {import('@playwright/test').BrowserContextOptions} screen
 * @param {string} url
 * @param {() => Figures | undefined} read
 * @param {[script: (argument: any) => void, argument?: unknown]} [use] runs in the page from its start
 * @param {Connection} [connection]
 */
async function load(browser, screen, url, read, use, { bitsPerSecond, latency, slowdown = CPU_SLOWDOWN } = MOBILE) {
  const context = await browser.newContext(screen)
  const page = await context.newPage()
  const session = await context.newCDPSession(page)
  const network = { latency, downloadThroughput: bitsPerSecond / 8, uploadThroughput: -1 }
  await session.send('Network.emulateNetworkConditions', { offline: false, ...network })
  await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
  if (use) await page.addInitScript(...use)
  await page.goto(url, { waitUntil: 'commit' })
  const figures = await page.waitForFunction(read, undefined, { polling: 500, timeout: 120_000 })
  const values = await figures.jsonValue()
  await context.close()
  return values
}

/**
 * Loads each page on each screen `count` times; the best and the median of each figure.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {string} site
 * @param {number} count
 */
export async function measureLoads(browser, site, count) {
  const results = []
  for (const [screen, options] of Object.entries(SCREENS))
    for (const [page, use] of Object.entries(PAGES)) {
      /** @type {Figures[]} */
      const loads = []
      while (loads.length < count) {
        const atRest = await load(browser, options, site + page, readAtRest)
        // In a load of its own, because the code that a click or the focus loads delays the largest paint.
        loads.push({ ...atRest, ...(await load(browser, options, site + page, readUsable, [tryToUse, use])) })
      }
      const figures = Object.keys(loads[0] ?? {}).map((name) => {
        const values = loads.map(({ [name]: value = NaN }) => value).sort((a, b) => a - b)
        return { name, best: values[0] ?? NaN, median: values[count >> 1] ?? NaN }
      })
      results.push({ screen, page, figures })
    }
  return results
}

/**
 * The medians of each site's figures. The sites take turns, so that all meet the same machine.
 *
 * @param {Record<string, string>} sites their URLs by name
 * @param {number} count
 * @param {(site: string) => Promise<Figures | undefined>} measure
 */
async function compareSites(sites, count, measure) {
  const runs = Object.entries(sites).map(([build, url]) => ({ build, url, loads: /** @type {Figures[]} */ ([]) }))
  for (let round = 0; round < count; round++) for (const { url, loads } of runs) loads.push((await measure(url)) ?? {})
  return runs.map(({ build, loads }) => {
    const median = (/** @type {string} */ name) =>
      Math.round(loads.map((figures) => figures[name] ?? NaN).sort((a, b) => a - b)[count >> 1] ?? NaN)
    return { build, ...Object.fromEntries(Object.keys(loads[0] ?? {}).map((name) => [name, median(name)])) }
  })
}

/**
 * The median times from a cold start to the first paint and to the first edited byte, in ms, on each connection.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {Record<string, string>} sites
 * @param {number} count
 */
export async function measureFirstEdit(browser, sites, count) {
  const results = []
  for (const connection of [MOBILE, SLOW]) {
    const builds = await compareSites(sites, count, (site) =>
      load(browser, SCREENS.desktop, `${site}api/OffsetDelete/`, readUsable, [tryToEdit], connection),
    )
    results.push(...builds.map((figures) => ({ ...connection, ...figures })))
  }
  return results
}

/** Runs in the page. @returns {Figures | undefined} nothing until the page has painted */
function readPainted() {
  const [paint] = performance.getEntriesByName('first-contentful-paint')
  return paint && { 'front page, first paint': paint.startTime }
}

/**
 * The median time from a cold start to the first paint of the front page, in ms, on each connection.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {Record<string, string>} sites
 * @param {number} count
 */
export async function measureFrontPaint(browser, sites, count) {
  const results = []
  for (const connection of [MOBILE, SLOW]) {
    const builds = await compareSites(sites, count, (site) =>
      load(browser, SCREENS.desktop, site, readPainted, undefined, connection),
    )
    results.push(...builds.map((figures) => ({ ...connection, ...figures })))
  }
  return results
}

/**
 * The median time from a first visit's paste to its bytes in the grid, in ms, with the CPU at full speed.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {Record<string, string>} sites
 * @param {number} count
 */
export const measureFirstPaste = (browser, sites, count) =>
  compareSites(sites, count, (site) =>
    load(browser, SCREENS.desktop, site, readPasted, [tryToPaste, REQUEST], { ...MOBILE, slowdown: 1 }),
  )

/**
 * The median times from a cold start of `decode/` to its first paint and to the bytes of a paste, in ms, with the CPU at full speed.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {Record<string, string>} sites
 * @param {number} count
 */
export const measureFirstDecode = (browser, sites, count) =>
  compareSites(sites, count, (site) =>
    load(browser, SCREENS.desktop, `${site}decode/`, readUsable, [tryToDecode, REQUEST], { ...MOBILE, slowdown: 1 }),
  )

/** The results as lines of text. @param {Awaited<ReturnType<typeof measureLoads>>} results */
export function loadTable(results) {
  const rows = results.map(({ screen, page, figures }) => {
    const cells = figures.map(({ name, best, median }) => {
      const digits = name === 'layout shift' ? 3 : 0
      return best.toFixed(digits).padStart(10) + median.toFixed(digits).padStart(7)
    })
    return `${screen.padEnd(9)}${(page || 'front page').padEnd(17)}${cells.join('')}`
  })
  const heads = results[0]?.figures.map(({ name }) => name.padStart(17)) ?? []
  return [
    'Loading of pages, best and median, in ms, with nothing cached:',
    `${MOBILE.bitsPerSecond / 1e6} Mbit/s, ${MOBILE.latency} ms latency, a CPU slowed ${CPU_SLOWDOWN} times\n`,
    ' '.repeat(26) + heads.join(''),
    ...rows,
  ].join('\n')
}
