/** Drives a page with real pointer and key events, over WebDriver commands. */
import { expect } from 'vitest'
import type { Send } from './launch.ts'

/** WebDriver's code points of keys. */
export const KEY = {
  backspace: '\uE003',
  down: '\uE015',
  control: '\uE009',
  enter: '\uE007',
  escape: '\uE00C',
  home: '\uE011',
  shift: '\uE008',
  tab: '\uE004',
}

interface Point {
  readonly x: number
  readonly y: number
}

export class Page {
  constructor(
    private readonly send: Send,
    private readonly site: string,
  ) {}

  /** Runs a function in the page. It can use only its arguments. */
  evaluate<A extends unknown[], R>(run: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    const script = `return (${String(run)})(...arguments)`
    return this.send('ExecuteScript', { script, args }) as Promise<Awaited<R>>
  }

  /** Loads a URL anew, and waits for React and the fonts. */
  async goto(url: string): Promise<void> {
    await this.send('Navigate', { url: 'about:blank' })
    await this.send('Navigate', { url: new URL(url, this.site).href })
    await this.evaluate(() => {
      const record = (error: unknown) => (document.documentElement.dataset.error = String(error))
      window.addEventListener('error', ({ message }) => record(message))
      window.addEventListener('unhandledrejection', ({ reason }) => record(reason))
    })
    const isReady = (): boolean =>
      Object.keys(document.querySelector('main') ?? {}).some((key) => key.startsWith('__reactProps')) &&
      document.fonts.status === 'loaded'
    await expect.poll(() => this.evaluate(isReady)).toBe(true)
  }

  /** The last uncaught error since the page was loaded, or an empty string. */
  error(): Promise<string> {
    return this.evaluate(() => document.documentElement.dataset.error ?? '')
  }

  async resize(width: number): Promise<void> {
    await this.send('SetWindowRect', { width, height: 980 })
    await expect.poll(() => this.evaluate(() => window.innerWidth)).toBe(width)
  }

  /** The text of all elements that match. */
  text(selector: string): Promise<string> {
    return this.evaluate((all) => [...document.querySelectorAll(all)].map((e) => e.textContent).join(' '), selector)
  }

  /** Clicks the first match that contains `text`, once nothing covers it. */
  click(selector: string, text = ''): Promise<void> {
    const locate = (selector: string, text: string): Point | null => {
      const element = [...document.querySelectorAll(selector)].find((e) => e.textContent.includes(text))
      if (!element || element.matches(':disabled')) return null
      element.scrollIntoView({ block: 'nearest' })
      const box = element.getBoundingClientRect()
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
      return element.contains(document.elementFromPoint(x, y)) ? { x, y } : null
    }
    return this.clickAt(() => this.evaluate(locate, selector, text), `${selector} ${text}`)
  }

  /** Clicks a point once it is the same in two successive frames. */
  async clickAt(locate: () => Promise<Point | null>, message: string): Promise<void> {
    let point: Point | null = null
    const isStable = async (): Promise<boolean> => {
      const before = await locate()
      await this.evaluate(() => new Promise((resolve) => window.requestAnimationFrame(resolve)))
      point = await locate()
      return point !== null && point.x === before?.x && point.y === before.y
    }
    await expect.poll(isStable, { message }).toBe(true)
    await this.perform('pointer', [
      { type: 'pointerMove', x: Math.round(point!.x), y: Math.round(point!.y), duration: 0 },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ])
  }

  /** Presses keys together. */
  press(...keys: string[]): Promise<void> {
    return this.perform('key', [
      ...keys.map((value) => ({ type: 'keyDown', value })),
      ...keys.toReversed().map((value) => ({ type: 'keyUp', value })),
    ])
  }

  async type(text: string): Promise<void> {
    for (const key of text) await this.press(key)
  }

  async chooseFile(path: string): Promise<void> {
    const find = () => this.evaluate((): object | null => document.querySelector('input[type=file]'))
    await expect.poll(find).not.toBeNull()
    await this.send('ElementSendKeys', { id: Object.values((await find())!)[0], text: path })
  }

  private async perform(type: 'pointer' | 'key', actions: object[]): Promise<void> {
    await this.send('PerformActions', { actions: [{ type, id: type, actions }] })
  }
}
