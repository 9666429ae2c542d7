/** Runs the manual's recipe for nginx, as it is printed, on the built site. */
import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { copyTree } from '../../cli/process/folders.ts'
import { freePort } from '../support/free-port.ts'
import { initialScripts } from './site-files.ts'

const RECIPE = /```nginx\n([^]*?)```/.exec(readFileSync('docs/hosting.md', 'utf8'))![1]!
const POLL_INTERVAL_MS = 50
const HAS_NGINX = process.platform === 'linux' && spawnSync('nginx', ['-v']).status === 0

describe.runIf(HAS_NGINX)('with the recipe for nginx', () => {
  let folder = ''
  afterAll(() => rmSync(folder, { recursive: true, force: true }))
  let origin = ''
  const get = (path: string, headers = {}) => fetch(`${origin}/wirescope${path}`, { headers, redirect: 'manual' })

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'wirescope-nginx-'))
    origin = `http://127.0.0.1:${await freePort()}`
    await copyTree('dist', join(folder, 'site'))
    const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path tmp;`)
    const server = `listen ${new URL(origin).host}; ${RECIPE.replace('/srv/wirescope', join(folder, 'site'))}`
    writeFileSync(
      join(folder, 'nginx.conf'),
      `daemon off; master_process off; pid nginx.pid; events {}
      http { access_log off; ${temporary.join(' ')} server { ${server} } }`,
    )
    const nginx = spawn('nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'error.log'])
    while (nginx.exitCode === null && !(await get('/').catch(() => undefined))) await sleep(POLL_INTERVAL_MS)
    expect(nginx.exitCode, readFileSync(join(folder, 'error.log'), 'utf8')).toBeNull()
    return () => void nginx.kill()
  })

  it.each(['/', '/api/Fetch/', '/before-paint.js', '/offline.js'])('a browser must revalidate %s', async (path) => {
    const { status, headers } = await get(path)
    expect([status, headers.get('cache-control')]).toEqual([200, 'no-cache'])
  })

  it('a returning visitor gets the page of a new release', async () => {
    const stored = { 'if-none-match': (await get('/decode/')).headers.get('etag')!, 'cache-control': 'max-age=0' }
    expect((await get('/decode/', stored)).status).toBe(304)
    writeFileSync(join(folder, 'site/decode/index.html'), 'The next release')
    expect(await (await get('/decode/', stored)).text()).toBe('The next release')
  })

  it('scripts are cached for a year, and a sandboxed iframe may load them', async () => {
    const { headers } = await get(`/assets/${basename(initialScripts('index.html').at(-1)!)}`)
    expect(headers.get('cache-control')).toBe('max-age=31536000')
    expect(headers.get('access-control-allow-origin')).toBe('*')
  })

  it.each(['', '/api/Fetch'])('the URL "%s" gets its slash, and keeps its query', async (path) => {
    const { status, headers } = await get(`${path}?v=3`)
    expect([status, headers.get('location')]).toEqual([301, `/wirescope${path}/?v=3`])
  })

  it.each(['/api/', '/nothing/', '/assets/old.js'])('%s gets the error page of the site', async (path) => {
    const response = await get(path)
    expect(response.status).toBe(404)
    expect(await response.text()).toBe(readFileSync('dist/404.html', 'utf8'))
  })
})
