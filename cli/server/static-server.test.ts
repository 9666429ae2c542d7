/** Tests that the server behaves like GitHub Pages, so that a site that works here works there. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createStaticServer } from './static-server.ts'

const FILES = {
  'site/index.html': 'front',
  'site/404.html': 'no such page',
  'site/about.html': 'about',
  'site/api/Fetch/index.html': 'fetch',
  'site/assets/main.js': 'export {}',
  'site/assets/worker-C5CCK-C-.js': 'export {}',
  'site/assets/font.woff2': 'font',
  'secret.txt': 'secret',
  'site-of-another/secret.txt': 'secret',
}

let folder: string
const servers = new Map<string, { port: number; close: () => void }>()

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'static-server-'))
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(join(folder, dirname(path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  for (const mount of ['/', '/wirescope/']) {
    const server = createStaticServer(join(folder, 'site'), mount)
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    servers.set(mount, { port: (server.address() as AddressInfo).port, close: () => server.close() })
  }
})

afterAll(() => {
  for (const server of servers.values()) server.close()
  rmSync(folder, { recursive: true })
})

/** Sends the path unchanged: fetch() would remove `..` before the server could see it. */
const get = (path: string, { mount = '/', method = 'GET' } = {}) =>
  new Promise<{ status: number | undefined; type: string | undefined; location: string | undefined; text: string }>(
    (resolve, reject) => {
      const sent = request(
        { host: '127.0.0.1', port: servers.get(mount)?.port, path, method, agent: false },
        (response) => {
          let text = ''
          response.setEncoding('utf8')
          response.on('data', (part: string) => (text += part))
          response.on('end', () => {
            const { 'content-type': type, location } = response.headers
            resolve({ status: response.statusCode, type, location, text })
          })
        },
      )
      sent.on('error', reject).end()
    },
  )

describe('the static server', () => {
  it('serves the index of a folder', async () => {
    expect(await get('/')).toMatchObject({ status: 200, type: 'text/html; charset=utf-8', text: 'front' })
    expect(await get('/api/Fetch/?v=9')).toMatchObject({ status: 200, text: 'fetch' })
  })

  it.each([
    ['/assets/worker-C5CCK-C-.js', 'max-age=31536000, immutable'],
    ['/assets/missing-1234567.js', 'no-cache'],
    ['/assets/main.js', 'no-cache'],
    ['/api/Fetch/', 'no-cache'],
  ])('lets browsers cache only files with a hash in their name: %s', async (path, expected) => {
    const response = await fetch(`http://127.0.0.1:${servers.get('/')!.port}${path}`, { method: 'HEAD' })
    expect(response.headers.get('cache-control')).toBe(expected)
  })

  it('adds the slash that a folder lacks and keeps the query', async () => {
    expect(await get('/api/Fetch?v=9&at=a?b')).toMatchObject({ status: 301, location: '/api/Fetch/?v=9&at=a?b' })
  })

  it('finds a page without its .html', async () => {
    expect(await get('/about')).toMatchObject({ status: 200, text: 'about' })
  })

  it('finds the type of a file from its name', async () => {
    expect(await get('/assets/main.js')).toMatchObject({ type: 'text/javascript; charset=utf-8' })
    expect(await get('/assets/font.woff2')).toMatchObject({ type: 'font/woff2' })
  })

  it('compresses text for those who accept that, and sends a changed file anew', async () => {
    const page = `http://127.0.0.1:${servers.get('/')?.port}/changing.txt`
    for (const text of ['before', 'and after']) {
      writeFileSync(join(folder, 'site/changing.txt'), text)
      const response = await fetch(page)
      expect([response.headers.get('content-encoding'), await response.text()]).toEqual(['gzip', text])
      const plain = await fetch(page, { headers: { 'accept-encoding': 'identity' } })
      expect([plain.headers.get('content-encoding'), await plain.text()]).toEqual([null, text])
    }
    const font = await fetch(new URL('assets/font.woff2', page))
    expect([font.headers.get('content-encoding'), await font.text()]).toEqual([null, 'font'])
  })

  it('responds with 404.html for everything that does not exist, also for a folder without an index', async () => {
    for (const path of ['/nope', '/api/Nope/', '/assets/', '/about.html/', '/api/Fetch/index.html/x']) {
      expect(await get(path), path).toMatchObject({ status: 404, text: 'no such page' })
    }
  })

  it('sends nothing from outside its folder', async () => {
    for (const path of [
      '/../secret.txt',
      '/%2e%2e/secret.txt',
      '/..%2fsecret.txt',
      '/api/../../site-of-another/secret.txt',
    ]) {
      expect((await get(path)).text, path).not.toContain('secret')
    }
    for (const path of ['/..%5csecret.txt', '/%00', '/%', '/%c0%ae']) expect((await get(path)).status, path).toBe(400)
  })

  it('redirects to no other host', async () => {
    expect(await get('//api//Fetch')).toMatchObject({ status: 301, location: '/api/Fetch/' })
  })

  it('serves only under its sub-path', async () => {
    const mount = '/wirescope/'
    expect(await get('/wirescope/api/Fetch/', { mount })).toMatchObject({ status: 200, text: 'fetch' })
    expect(await get('/wirescope/api/Fetch', { mount })).toMatchObject({
      status: 301,
      location: '/wirescope/api/Fetch/',
    })
    expect(await get('/wirescope', { mount })).toMatchObject({ status: 301, location: '/wirescope/' })
    expect(await get('/api/Fetch/', { mount })).toMatchObject({ status: 404 })
  })

  it('sends no body for HEAD and refuses to write', async () => {
    expect(await get('/', { method: 'HEAD' })).toMatchObject({ status: 200, text: '' })
    expect(await get('/', { method: 'POST' })).toMatchObject({ status: 405 })
  })
})
