import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { type IncomingHttpHeaders, request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { encodeFrame, FrameList, readConversation } from '../../codec/index.ts'
import { TappedConversation } from '../tap/tapped-conversation.ts'
import { hostsOf, newSecret, servePage, type Page } from './page-server.ts'
import { tapRoutes } from '../tap/tap-page.ts'

const secret = newSecret()
const conversation = new TappedConversation({ keep: 1 << 20, showSecrets: false, note: () => undefined })
let site = ''
let page: Page
let port = 0

beforeAll(async () => {
  site = await mkdtemp(join(tmpdir(), 'page-server-'))
  await writeFile(join(site, 'index.html'), 'the page')
  await writeFile(join(site, 'main.js'), 'the script')
  const tap = { address: '127.0.0.1:9092', brokers: ['kåfka-1:9092'], keep: 1 << 20 }
  page = await servePage({
    site,
    port: 0,
    secret,
    query: 'live',
    routes: tapRoutes({ buffer: conversation.buffer, tap }),
  })
  port = Number(new URL(page.url).port)
})
afterAll(async () => {
  conversation.buffer.end()
  await page.close()
  await rm(site, { recursive: true })
})

interface HttpResponse {
  readonly status: number | undefined
  readonly headers: IncomingHttpHeaders
  readonly text: string
}

/** Sends exactly these headers, which fetch() would not. For an endless response, it returns the first bytes. */
const sendRequest = (path: string, headers: Record<string, string> = {}, method = 'GET'): Promise<HttpResponse> =>
  new Promise((resolve, reject) => {
    const all = { host: `127.0.0.1:${String(port)}`, ...headers }
    const sent = request({ host: '127.0.0.1', port, path, method, headers: all, agent: false }, (response) => {
      const done = (data?: Buffer): void => {
        resolve({ status: response.statusCode, headers: response.headers, text: data?.toString('latin1') ?? '' })
        sent.destroy()
      }
      response.on('data', done).on('end', done)
    })
    sent.on('error', reject).end()
  })

const own = () => ({ 'x-wirescope-secret': secret, origin: `http://127.0.0.1:${String(port)}` })

describe('the server of the page', () => {
  it('gives what the tap sees only to its own page', async () => {
    expect(await sendRequest('/live/frames', own())).toMatchObject({ status: 200 })
    const hostile: Record<string, string>[] = [
      { 'x-wirescope-secret': '' },
      { 'x-wirescope-secret': secret.slice(1) },
      { 'x-wirescope-secret': newSecret() },
      { origin: 'http://evil.example' },
      { origin: 'null' },
      { origin: `http://127.0.0.1:${String(port + 1)}` },
      { origin: `https://127.0.0.1:${String(port)}` },
      { origin: `http://localhost:${String(port)}` },
      { 'sec-fetch-site': 'cross-site' },
      { 'sec-fetch-site': 'same-site' },
      { host: 'evil.example' },
      { host: `evil.example:${String(port)}`, origin: `http://evil.example:${String(port)}` },
      { host: '127.0.0.1' },
    ]
    for (const [path, method] of [
      ['/live/frames', 'GET'],
      ['/live/clear', 'POST'],
      ['/live/anything', 'GET'],
    ] as const)
      for (const headers of hostile) {
        const response = await sendRequest(path, { ...own(), ...headers }, method)
        expect([response.status, response.text], `${path} ${JSON.stringify(headers)}`).toEqual([403, ''])
      }
    expect(conversation.buffer.cleared).toBe(0)
  })

  it('gives its files to no other host name, which could be a rebound one', async () => {
    expect(await sendRequest('/')).toMatchObject({ status: 200, text: 'the page' })
    expect(await sendRequest('/', { host: `localhost:${String(port)}` })).toMatchObject({ status: 200 })
    for (const host of ['evil.example', `evil.example:${String(port)}`, '127.0.0.1'])
      expect(await sendRequest('/', { host })).toMatchObject({ status: 403, text: '' })
  })

  it('has the names that browsers send, which leave out port 80', () => {
    expect(hostsOf(80)).toEqual(['127.0.0.1', 'localhost'])
    expect(hostsOf(8080)).toEqual(['127.0.0.1:8080', 'localhost:8080'])
  })

  it('forbids frames, referrers and other origins with each response', async () => {
    const responses = [
      ...(await Promise.all(['/', '/main.js', '/nothing.js', '/api/Fetch/'].map((path) => sendRequest(path)))),
      await sendRequest('/', {}, 'POST'),
      await sendRequest('/live/frames', own()),
      await sendRequest('/live/frames'),
      await sendRequest('/live/clear', own(), 'POST'),
    ]
    expect(responses.map(({ status }) => status)).toEqual([200, 200, 404, 200, 405, 200, 403, 204])
    for (const { headers } of responses) {
      expect(headers).toMatchObject({
        ...{ 'x-frame-options': 'DENY', 'content-security-policy': "frame-ancestors 'none'" },
        ...{ 'referrer-policy': 'no-referrer', 'cross-origin-resource-policy': 'same-origin' },
      })
      expect(Object.keys(headers).filter((name) => name.startsWith('access-control'))).toEqual([])
    }
  })

  it('sends one page for all page URLs, and says of missing files that they are missing', async () => {
    expect(await sendRequest('/api/Fetch/?v=3')).toMatchObject({ status: 200, text: 'the page' })
    expect(await sendRequest('/learn/groups')).toMatchObject({ status: 200, text: 'the page' })
    expect(await sendRequest('/assets/old.js')).toMatchObject({ status: 404 })
  })

  it('leads a browser to the page once, without the token in the URL that others can see', async () => {
    const ticket = page.createOneTimeUrl()
    expect(ticket).not.toContain(secret)
    const { pathname } = new URL(ticket)
    expect(await sendRequest(pathname, { host: 'evil.example' })).toMatchObject({ status: 403 })
    expect(await sendRequest(pathname)).toMatchObject({ status: 302, headers: { location: `/?live#secret=${secret}` } })
    expect((await sendRequest(pathname)).headers.location).toBeUndefined()
  })

  it('gives the frames that the tap has, then new ones at once, and ends with the tap', async () => {
    const connection = conversation.connected({ client: '127.0.0.1:43122', broker: 'kafka-1:9092' })
    const send = (correlationId: number): void =>
      connection.bytes(
        false,
        encodeFrame({ side: 'request', apiKey: 18, version: 3, header: { correlationId }, body: {} }),
      )
    send(1)
    expect(await sendRequest('/live/clear', own(), 'POST')).toMatchObject({ status: 204, text: '' })
    send(2)
    const response = await fetch(new URL('/live/frames', page.url), { headers: { 'x-wirescope-secret': secret } })
    expect(JSON.parse(response.headers.get('x-wirescope-tap')!)).toEqual({
      ...{ address: '127.0.0.1:9092', brokers: ['kåfka-1:9092'], keep: 1 << 20, dropped: 0 },
      since: Math.round(conversation.list.start / 1000),
    })
    const list = new FrameList()
    const ids: number[] = []
    const remarks: string[] = []
    await readConversation({ name: 'live', chunks: response.body! }, list, {
      onRemark: (text) => remarks.push(text),
      sink: (index) => {
        ids.push(list.correlationId(index))
        if (ids.length === 1) send(3)
        else {
          conversation.remark('kafka-2:9092 refused the connection.')
          connection.closed()
          conversation.buffer.end()
        }
      },
    })
    expect(ids).toEqual([2, 3])
    expect(remarks).toEqual(['kafka-2:9092 refused the connection.'])
    expect(list.connections.map(({ names, isOpen }) => [...names, isOpen])).toEqual([
      ['127.0.0.1:43122', 'kafka-1:9092', false],
    ])
  })
})
