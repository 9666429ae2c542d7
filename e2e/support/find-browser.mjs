/** Finds the Chromium that the tests drive (one named by E2E_CHROMIUM, Playwright's own, or the system's), or installs one. */
// @ts-check
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { posix } from 'node:path'
import { chromium } from '@playwright/test'

const NAME_A_BROWSER = 'set E2E_CHROMIUM to the path of Chromium, Chrome or Edge'
const NO_BROWSER_MESSAGE =
  'No Chromium found for the browser tests: run `npx playwright install chromium`, or install one' +
  ` (\`apt-get install chromium\`), or ${NAME_A_BROWSER}.`

/**
 * @typedef {object} Environment what the search depends on; tests override it
 * @property {Readonly<Record<string, string | undefined>>} env
 * @property {(path: string) => boolean} exists
 * @property {string} playwrightPath where Playwright's own full browser would lie
 * @property {NodeJS.Platform} platform
 */

/**
 * The browser to launch, or one line that says how to get one. Without `executablePath`, Playwright launches its own.
 * @param {Partial<Environment>} [overrides]
 * @returns {{ executablePath?: string } | { problem: string }}
 */
export function findBrowser(overrides) {
  const { env, exists, playwrightPath, platform } = {
    env: process.env,
    exists: existsSync,
    playwrightPath: chromium.executablePath(),
    platform: process.platform,
    ...overrides,
  }
  const named = env['E2E_CHROMIUM']
  if (named !== undefined && named !== '') {
    return exists(named)
      ? { executablePath: named }
      : { problem: `E2E_CHROMIUM names ${named}, and there is no such file.` }
  }
  // Headless tests start the shell beside the full browser; either can be installed without the other.
  if (exists(shellFolder(playwrightPath))) return {}
  if (exists(playwrightPath)) return { executablePath: playwrightPath }
  const executablePath = systemBrowsers(env, platform).find(exists)
  return executablePath === undefined ? { problem: NO_BROWSER_MESSAGE } : { executablePath }
}

const PLAYWRIGHT_INSTALL = 'npx playwright install --only-shell chromium'
const PLAYWRIGHT_LIBRARIES = 'npx playwright install-deps chromium'
const APT_INSTALL = 'apt-get install -y --no-install-recommends -o DPkg::Lock::Timeout=300'

/** What the installation does to the machine; tests replace it. */
const MACHINE = {
  find: () => findBrowser(),
  isNamed: Boolean(process.env['E2E_CHROMIUM']),
  isRoot: process.getuid?.() === 0,
  hasApt: existsSync('/usr/bin/apt-get'),
  /** @param {string} text */
  log: (text) => console.log(text),
  /** @param {string} command */
  run(command) {
    console.log(`$ ${command}`)
    spawnSync(command, { shell: true, stdio: 'inherit', env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } })
  },
  /** @param {{ executablePath?: string }} browser @returns {Promise<string | undefined>} */
  async launchError(browser) {
    try {
      await (await chromium.launch(browser)).close()
      return undefined
    } catch (error) {
      return String(error)
    }
  },
}

/**
 * Installs a browser if there is none: Playwright's, or Debian's if that download fails and apt can be used.
 * @param {typeof MACHINE} [machine]
 * @returns {Promise<string | undefined>} why there is still no browser that starts, and the command that helps
 */
export async function ensureBrowser({ find, isNamed, isRoot, hasApt, log, run, launchError } = MACHINE) {
  const canUseApt = isRoot && hasApt
  let browser = find()
  if ('problem' in browser) {
    if (isNamed) return browser.problem
    log('No Chromium found for the browser tests. Installing one.')
  }
  // Not every Debian release has the headless shell.
  const withApt = [`apt-get update; ${APT_INSTALL} chromium-headless-shell`, `${APT_INSTALL} chromium`]
  for (const command of [PLAYWRIGHT_INSTALL, ...(canUseApt ? withApt : [])]) {
    if (!('problem' in browser)) break
    run(command)
    browser = find()
  }
  if ('problem' in browser) {
    const remedy = hasApt && !isRoot ? 'sudo apt-get install chromium' : PLAYWRIGHT_INSTALL
    return `Chromium could not be installed. Check the network connection and run \`${remedy}\`, or ${NAME_A_BROWSER}.`
  }
  let error = await launchError(browser)
  // Playwright's download does not include the system libraries that it needs.
  if (error !== undefined && canUseApt) {
    run(PLAYWRIGHT_LIBRARIES)
    error = await launchError(browser)
  }
  if (error !== undefined)
    return `${error}\nChromium does not start. Run \`${PLAYWRIGHT_LIBRARIES}\`, or ${NAME_A_BROWSER}.`
  log(describeBrowser(browser))
  return undefined
}

/** @param {{ executablePath?: string }} browser */
function describeBrowser({ executablePath = "Playwright's headless shell" }) {
  const advice = ` A headless shell needs half the time: \`${PLAYWRIGHT_INSTALL}\`.`
  return `Browser tests run in ${executablePath}.${/headless.shell/.test(executablePath) ? '' : advice}`
}

/** `…/chromium-1255/chrome-linux64/chrome` -> `…/chromium_headless_shell-1255` @param {string} path */
function shellFolder(path) {
  return path.replace(/([\\/])chromium-(\d+)[\\/].*$/, '$1chromium_headless_shell-$2')
}

/** @param {Environment['env']} env @param {NodeJS.Platform} platform @returns {string[]} */
function systemBrowsers(env, platform) {
  if (platform === 'darwin') {
    return ['Chromium', 'Google Chrome', 'Microsoft Edge'].map(
      (name) => `/Applications/${name}.app/Contents/MacOS/${name}`,
    )
  }
  if (platform === 'win32') {
    const folders = [env['PROGRAMFILES'], env['PROGRAMFILES(X86)'], env['LOCALAPPDATA']]
    return ['Google\\Chrome\\Application\\chrome.exe', 'Microsoft\\Edge\\Application\\msedge.exe'].flatMap((program) =>
      folders.flatMap((folder) => (folder === undefined ? [] : [`${folder}\\${program}`])),
    )
  }
  const folders = [...(env['PATH'] ?? '').split(posix.delimiter), '/usr/bin', '/opt/google/chrome'].filter(
    (path) => path !== '',
  )
  // The headless shell needs half the CPU time.
  const names = [
    'chromium-headless-shell',
    'chromium',
    'chromium-browser',
    'google-chrome-stable',
    'google-chrome',
    'chrome',
    'microsoft-edge-stable',
    'microsoft-edge',
  ]
  return names.flatMap((name) => folders.map((folder) => posix.join(folder, name)))
}
