/** One tab of a walk: real mouse and keys, and what the page showed when it was last at rest. */
import { type BrowserContext, expect, type Page } from '@playwright/test'
import { installClock } from './clock.ts'
import { installProbe, type PageState, type Target } from './probe.ts'

/** It only ends a walk that hangs. */
const HANG_MS = 60_000

/** What an action needs is not on the page. That breaks no rule. */
export class Unavailable extends Error {}

export function need(condition: unknown): asserts condition {
  if (!condition) throw new Unavailable()
}

export async function prepareContext(context: BrowserContext): Promise<BrowserContext> {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await context.addInitScript(installClock)
  await context.addInitScript(installProbe)
  return context
}

export class Tab {
  now!: PageState
  readonly #errors: string[] = []
  /** The URLs that are loading, by request id. */
  readonly #requests = new Map<string, string>()
  readonly #newModules: string[] = []
  #finishedCount = 0

  private constructor(readonly page: Page) {
    page.on('pageerror', ({ message }) => this.#errors.push(message))
  }

  /**
   * The page cannot see its own imports. Playwright's events would include those of workers, which never end if the
   * worker is terminated. The page's clock waits for workers anyway.
   */
  async #watchRequests(): Promise<void> {
    const session = await this.page.context().newCDPSession(this.page)
    const finish = ({ requestId }: { requestId: string }): void => {
      if (this.#requests.delete(requestId)) this.#finishedCount++
    }
    session.on('Network.requestWillBeSent', ({ requestId, request: { url } }) => {
      if (url.includes('-worker-')) return
      if (/\/assets\/.*\.js$/.test(url)) this.#newModules.push(url)
      else this.#requests.set(requestId, url)
    })
    session.on('Network.loadingFinished', finish).on('Network.loadingFailed', finish)
    await session.send('Network.enable')
  }

  static async open(context: BrowserContext, url: string): Promise<Tab> {
    const tab = new Tab(await context.newPage())
    await tab.#watchRequests()
    await tab.page.goto(url)
    await tab.settle()
    return tab
  }

  async settle(): Promise<PageState> {
    const deadline = Date.now() + HANG_MS
    while (Date.now() < deadline) {
      const finishedBefore = this.#finishedCount
      try {
        this.now = await this.page.evaluate((modules) => probe.settle(modules), this.#newModules.splice(0))
      } catch (error) {
        if (!String(error).includes('context was destroyed')) throw error
        continue
      }
      expect(this.#errors, 'Rule: no error is thrown').toEqual([])
      const isLoaded = this.#requests.size === 0 && this.#newModules.length === 0
      if (isLoaded && this.#finishedCount === finishedBefore) return this.now
    }
    throw new Error(`The page keeps loading: ${[...this.#requests.values()].join(', ')}`)
  }

  /** Checks a rule. `findFault` returns what is wrong, or nothing. */
  async check(rule: string, findFault: (now: PageState) => unknown): Promise<void> {
    if (!(await findFault(this.now))) return
    await expect
      .poll(async () => (await findFault(await this.settle())) || null, { message: `Rule: ${rule}` })
      .toBeNull()
  }

  /** `onAimed` runs once the target is in view. */
  async click(target: Target, { button = 'left', onAimed }: ClickOptions = {}): Promise<void> {
    const locate = async (): Promise<[x: number, y: number]> => {
      const found = await this.page.evaluate((one) => probe.locate(one), target)
      need(found)
      return found
    }
    let point = await locate()
    // Columns widen when the pointer leaves Add, long before a hand arrives at its next target.
    if ((await this.page.locator('[data-too-narrow]').count()) > 0) {
      await this.page.mouse.move(...point)
      await this.settle()
      point = await locate()
    }
    await onAimed?.()
    await this.page.mouse.click(...point, { button })
    await this.settle()
  }

  clickButton(name: string): Promise<void> {
    return this.click({ selector: 'button, [role=tab]', name })
  }

  /** Opens a menu by its button, and picks an item of each level. */
  async choose(button: string, ...items: string[]): Promise<void> {
    await this.clickButton(button)
    for (const name of items) await this.click({ selector: '[role^=menuitem]', name })
  }

  async press(...keys: string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key)
    await this.settle()
  }

  async type(text: string): Promise<void> {
    await this.page.keyboard.type(text)
    await this.settle()
  }

  async paste(text: string): Promise<void> {
    await this.page.evaluate((one) => navigator.clipboard.writeText(one), text)
    await this.press('ControlOrMeta+v')
  }

  /** What `copy` puts on the clipboard. */
  async readCopied(copy: () => Promise<void>): Promise<string> {
    const read = (): Promise<string> => this.page.evaluate(() => navigator.clipboard.readText())
    await this.page.evaluate(() => navigator.clipboard.writeText(''))
    await copy()
    await expect.poll(read, { message: 'Rule: copying fills the clipboard' }).not.toBe('')
    return read()
  }
}

interface ClickOptions {
  readonly button?: 'left' | 'middle' | 'right'
  readonly onAimed?: () => Promise<void>
}
