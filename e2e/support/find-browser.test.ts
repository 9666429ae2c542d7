/** The order in which a browser is looked for, on machines that have this one or that. */
import { describe, expect, it } from 'vitest'
import { ensureBrowser, findBrowser } from './find-browser.mjs'

const playwrightPath = '/cache/chromium-1255/chrome-linux64/chrome'

const findAmong = (files: string[], env: Record<string, string> = {}, platform: NodeJS.Platform = 'linux') =>
  findBrowser({
    env: { PATH: '/usr/local/bin:/usr/bin', ...env },
    exists: (path) => files.includes(path),
    playwrightPath,
    platform,
  })

describe('findBrowser', () => {
  it('takes the one that E2E_CHROMIUM names before all others', () => {
    const files = ['/mine/chrome', playwrightPath, '/usr/bin/chromium']
    expect(findAmong(files, { E2E_CHROMIUM: '/mine/chrome' })).toEqual({ executablePath: '/mine/chrome' })
  })

  it('says so when E2E_CHROMIUM names nothing, and takes no other', () => {
    expect(findAmong(['/usr/bin/chromium'], { E2E_CHROMIUM: '/mine/chrome' })).toEqual({
      problem: 'E2E_CHROMIUM names /mine/chrome, and there is no such file.',
    })
  })

  it('leaves the choice to Playwright where its headless shell is installed, even without its full browser', () => {
    expect(findAmong(['/cache/chromium_headless_shell-1255', '/usr/bin/chromium'])).toEqual({})
  })

  it("takes Playwright's full browser where its headless shell is missing", () => {
    expect(findAmong([playwrightPath, '/usr/bin/chromium'])).toEqual({ executablePath: playwrightPath })
  })

  it('takes what the system has', () => {
    expect(findAmong(['/usr/bin/google-chrome'])).toEqual({ executablePath: '/usr/bin/google-chrome' })
    const mac = '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'
    expect(findAmong([mac], {}, 'darwin')).toEqual({ executablePath: mac })
    const windows = 'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe'
    expect(findAmong([windows], { PROGRAMFILES: 'C:\\Program Files' }, 'win32')).toEqual({ executablePath: windows })
  })

  it.each([
    ['linux', '/usr/bin/microsoft-edge', '/usr/bin/google-chrome'],
    [
      'darwin',
      '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
    ],
    ['win32', 'C:\\x86\\Microsoft\\Edge\\Application\\msedge.exe', 'C:\\me\\Google\\Chrome\\Application\\chrome.exe'],
  ] as const)('takes Edge on %s if there is no other', (platform, edge, other) => {
    const env = { 'PROGRAMFILES(X86)': 'C:\\x86', LOCALAPPDATA: 'C:\\me' }
    expect(findAmong([edge], env, platform)).toEqual({ executablePath: edge })
    expect(findAmong([edge, other], env, platform)).toEqual({ executablePath: other })
  })

  it('names three cures in one line if there is no browser', () => {
    const found = findAmong([])
    const problem = 'problem' in found ? found.problem : ''
    expect(problem.split('\n')).toHaveLength(1)
    for (const cure of ['npx playwright install chromium', 'apt-get install chromium', 'E2E_CHROMIUM']) {
      expect(problem).toContain(cure)
    }
  })
})

describe('ensureBrowser', () => {
  /** A machine that has a browser once a command matches `installs`, and its libraries once one matches `starts`. */
  async function ensure({ installs = /never/, starts = /^/, isRoot = true, hasApt = true, isNamed = false }) {
    const commands: string[] = []
    const problem = await ensureBrowser({
      isRoot,
      hasApt,
      isNamed,
      find: () => (installs.test(commands.join()) ? { executablePath: 'chromium' } : { problem: 'not found' }),
      log: () => undefined,
      run: (command) => void commands.push(command),
      launchError: () => Promise.resolve(starts.test(commands.join()) ? undefined : 'libnss3.so is missing'),
    })
    return { problem, commands }
  }

  it.each([
    ['nothing if there is a browser', { installs: /^/ }, 0],
    ["Playwright's browser first", { installs: /playwright install / }, 1],
    ['the libraries that it lacks', { installs: /playwright install /, starts: /install-deps/ }, 2],
    ["Debian's headless shell if the download fails", { installs: /apt-get .* chromium-headless-shell$/ }, 2],
    ["Debian's full browser last", { installs: /apt-get .* chromium$/ }, 3],
  ])('installs %s', async (_, machine, count) => {
    const { problem, commands } = await ensure(machine)
    expect(problem).toBeUndefined()
    expect(commands).toHaveLength(count)
  })

  it.each([
    ['sudo apt-get install chromium', { isRoot: false }],
    ['npx playwright install --only-shell chromium', { hasApt: false }],
    ['npx playwright install-deps chromium', { isRoot: false, installs: /playwright/, starts: /never/ }],
  ])('names `%s` when it cannot use apt', async (remedy, machine) => {
    const { problem, commands } = await ensure(machine)
    expect(problem).toContain(remedy)
    expect(problem).toContain('E2E_CHROMIUM')
    expect(commands).toEqual(['npx playwright install --only-shell chromium'])
  })

  it.each([
    [{}, /^Browser tests run in Playwright's headless shell\.$/],
    [{ executablePath: '/usr/bin/chromium-headless-shell' }, /in \/usr\/bin\/chromium-headless-shell\.$/],
    [{ executablePath: '/usr/bin/chromium' }, /in \/usr\/bin\/chromium\. A headless shell needs half the time/],
  ])('says which browser runs: %j', async (browser, expected) => {
    const lines: string[] = []
    const machine = { isRoot: false, hasApt: false, isNamed: false, run: () => undefined }
    const launchError = () => Promise.resolve(undefined)
    await ensureBrowser({ ...machine, launchError, find: () => browser, log: (line) => void lines.push(line) })
    expect(lines).toEqual([expect.stringMatching(expected)])
  })

  it('installs nothing when E2E_CHROMIUM is wrong', async () => {
    expect(await ensure({ isNamed: true })).toEqual({ problem: 'not found', commands: [] })
  })
})
