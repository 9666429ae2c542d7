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
  up: '\uE013',
}

interface Point {
  readonly x: number
  readonly y: number
}

type Locate = () => Promise<Point | null>

export const MIDDLE_BUTTON = 1

export class Page {
  /** The base of relative URLs. */
  site: string | undefined

  constructor(private readonly send: Send) {}

  /** Runs a function in the page. It can use only its arguments. */
  evaluate<A extends unknown[], R>(run: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    const script = `return (${String(run)})(...arguments)`
    return this.send('ExecuteScript', { script, args }) as Promise<Awaited<R>>
  }

  /** Loads a URL anew, and waits for React and the fonts. */
  async goto(url: string): Promise<void> {
    await this.send('Navigate', { url: 'about:blank' })
    await this.send('Navigate', { url: new URL(url, this.site).href })
    await this.waitUntilReady()
  }

  async reload(): Promise<void> {
    await this.send('Refresh', {})
    await this.waitUntilReady()
  }

  private async waitUntilReady(): Promise<void> {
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
  click(selector: string, text = '', button = 0): Promise<void> {
    const locate = (selector: string, text: string): Point | null => {
      const element = [...document.querySelectorAll(selector)].find((e) => e.textContent.includes(text))
      if (!element || element.matches(':disabled')) return null
      element.scrollIntoView({ block: 'nearest' })
      const box = element.getBoundingClientRect()
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
      return element.contains(document.elementFromPoint(x, y)) ? { x, y } : null
    }
    return this.clickAt(() => this.evaluate(locate, selector, text), `${selector} ${text}`, button)
  }

  async clickAt(locate: Locate, message: string, button = 0): Promise<void> {
    await this.perform('pointer', [
      await this.aim(locate, message),
      { type: 'pointerDown', button },
      { type: 'pointerUp', button },
    ])
  }

  async drag(from: Locate, to: Locate): Promise<void> {
    await this.perform('pointer', [
      await this.aim(from, 'start of the drag'),
      { type: 'pointerDown', button: 0 },
      await this.aim(to, 'end of the drag'),
      { type: 'pointerUp', button: 0 },
    ])
  }

  /** The move to a point, once that is the same in two successive frames. */
  private async aim(locate: Locate, message: string): Promise<object> {
    let point: Point | null = null
    const isStable = async (): Promise<boolean> => {
      const before = await locate()
      await this.evaluate(() => new Promise((resolve) => window.requestAnimationFrame(resolve)))
      point = await locate()
      return point !== null && point.x === before?.x && point.y === before.y
    }
    await expect.poll(isStable, { message }).toBe(true)
    return { type: 'pointerMove', x: Math.round(point!.x), y: Math.round(point!.y), duration: 0 }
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

  /** Copies a text by key, from a box that is there only meanwhile. The focus returns. */
  async copy(text: string): Promise<void> {
    await this.evaluate((value) => {
      const focused = document.activeElement as HTMLElement
      const box = Object.assign(document.createElement('textarea'), { value, id: 'copied' })
      box.style.cssText = 'position: fixed; top: 0'
      box.addEventListener('keyup', () => {
        box.remove()
        focused.focus()
      })
      document.body.append(box)
      box.focus()
      box.select()
    }, text)
    await this.press(KEY.control, 'c')
    await expect.poll(() => this.evaluate(() => document.getElementById('copied') === null)).toBe(true)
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
