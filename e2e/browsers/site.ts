/** Serves dist/ to one browser for the tests of a suite. */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { resolve } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, expect } from 'vitest'
import { createStaticServer } from '../../cli/server/static-server.ts'
import { locateByte } from '../support/grid-geometry.ts'
import { Launcher, type Send } from './launch.ts'
import { Page } from './page.ts'

/** Call it in a `describe`. Returns the page, and helpers for the editor. */
export function setUpSite(name: 'Firefox' | 'WebKit') {
  const server = createStaticServer(resolve('dist'), '/wirescope/')
  let launcher: Launcher | undefined
  let send: Send
  const page = new Page((...args) => send(...args))
  beforeAll(async () => {
    if (!existsSync('dist')) throw new Error('There is no dist/ to test: run npm run build:site first.')
    await once(server.listen(0, '127.0.0.1'), 'listening')
    page.site = `http://127.0.0.1:${(server.address() as AddressInfo).port}/wirescope/`
    launcher = new Launcher()
    send = await launcher.start(name)
  })
  afterAll(async () => {
    await launcher?.close()
    server.close()
  })
  beforeEach(() => page.resize(1440))
  afterEach(async () => expect(await page.error()).toBe(''))

  const readHex = async (pane = '[data-side=request]') => (await page.text(`${pane} .run`)).replaceAll(' ', '')
  const readBytes = async () => Buffer.from(await readHex(), 'hex')
  const expectHex = (hex: string, pane?: string) => expect.poll(() => readHex(pane)).toBe(hex.replaceAll(' ', ''))
  const expectText = (selector: string, text: string) => expect.poll(() => page.text(selector)).toContain(text)
  const clickByte = (offset: number, column: 'bytes' | 'ascii' = 'bytes') =>
    page.clickAt(() => page.evaluate(locateByte, offset, column), `byte ${offset}`)
  return { page, readHex, readBytes, expectHex, expectText, clickByte }
}
