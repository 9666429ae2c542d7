/**
 * Serves the site, and the data of `tap` or `serve`, only to this machine and only to our own page. Other sites in the
 * same browser can send requests here too, so each request is checked: its Host against DNS rebinding, and its Origin
 * and token against other pages and other users of this machine.
 */
import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createFileHandler } from './static-server.ts'
import { node } from '../process/node-modules.ts'
import type { Io } from '../process/io.ts'
import { UsageError } from '../process/command.ts'
import { describeSocketError } from '../broker/remarks.ts'

export type RouteHandler = (response: ServerResponse) => void | Promise<void>

/** By method and path. Everything under /live/ needs the token. */
export type Routes = Readonly<Record<string, RouteHandler>>

export interface PageOptions {
  /** The folder of the built site. */
  readonly site: string
  /** 0 for any free port. */
  readonly port: number
  readonly secret: string
  /** Tells the page what to show. Without it the URL is that of the front page, which needs no token. */
  readonly query: string | undefined
  /** The path of the first page. */
  readonly path?: string
  readonly routes: Routes
}

export interface Page {
  /** The page's URL, with the token. */
  readonly url: string
  /**
   * A single-use URL that redirects to the page. The browser gets this one, because other users can see its arguments.
   */
  readonly createOneTimeUrl: () => string
  /** Resolves when open pages have received the buffered frames, or after a timeout. */
  readonly close: () => Promise<void>
}

/** How long open pages get to receive the last frames. */
const CLOSE_TIMEOUT_MS = 500

const SECURITY_HEADERS: Readonly<Record<string, string>> = {
  'x-frame-options': 'DENY',
  'content-security-policy': "frame-ancestors 'none'",
  'referrer-policy': 'no-referrer',
  'cross-origin-resource-policy': 'same-origin',
  'cross-origin-opener-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
}

/** Rejects if the port is taken. */
export async function servePage({
  site,
  port,
  secret,
  query,
  path: firstPath = '/',
  routes,
}: PageOptions): Promise<Page> {
  const files = createFileHandler(site, { page: 'index.html', headers: SECURITY_HEADERS })
  const oneTimePaths = new Set<string>()
  const server = node.http.createServer((request, response) => {
    const host = request.headers.host ?? ''
    const [path = ''] = (request.url ?? '').split('?')
    if (!hosts.includes(host)) refuse(response)
    else if (oneTimePaths.delete(path)) response.writeHead(302, { ...SECURITY_HEADERS, ...NO_STORE, location }).end()
    else if (!path.startsWith('/live/')) files(request, response)
    else if (isFromPage(request, host, secret)) void respond(response, routes[`${request.method ?? ''} ${path}`])
    else refuse(response)
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  const { port: own } = server.address() as AddressInfo
  const hosts = hostsOf(own)
  const location = query === undefined ? '/' : `${firstPath}?${query}#secret=${secret}`

  return {
    url: `http://${hosts[0]!}${location}`,
    createOneTimeUrl: () => {
      const path = `/open/${newSecret()}`
      oneTimePaths.add(path)
      return `http://${hosts[0]!}${path}`
    },
    close: async () => {
      const closed = once(server, 'close')
      server.close()
      const timer = setTimeout(() => server.closeAllConnections(), CLOSE_TIMEOUT_MS)
      await closed
      clearTimeout(timer)
    },
  }
}

async function respond(response: ServerResponse, route: RouteHandler | undefined): Promise<void> {
  for (const [name, value] of Object.entries({ ...SECURITY_HEADERS, ...NO_STORE })) response.setHeader(name, value)
  try {
    if (route) await route(response)
    else response.writeHead(404).end()
  } catch (error) {
    // A stream also fails when the page is closed.
    if (response.headersSent) response.destroy()
    else response.writeHead(500, { 'content-type': 'text/plain; charset=utf-8' }).end((error as Error).message)
  }
}

/** The valid values of the Host header, as browsers write them: without port 80. */
export const hostsOf = (port: number): string[] =>
  ['127.0.0.1', 'localhost'].map((name) => new URL(`http://${name}:${String(port)}`).host)

export const newSecret = (): string => node.crypto.randomBytes(24).toString('base64url')

const NO_STORE = { 'cache-control': 'no-store' }

const refuse = (response: ServerResponse): void =>
  void response.writeHead(403, { ...SECURITY_HEADERS, ...NO_STORE }).end()

/** Browsers send Origin with each request that can change something, and Sec-Fetch-Site with all of them. */
function isFromPage({ headers }: IncomingMessage, host: string, secret: string): boolean {
  const { origin = `http://${host}`, 'sec-fetch-site': site = 'same-origin' } = headers
  const given = Buffer.from(String(headers['x-wirescope-secret'] ?? ''))
  const right = Buffer.from(secret)
  return (
    origin === `http://${host}` &&
    site === 'same-origin' &&
    given.length === right.length &&
    node.crypto.timingSafeEqual(given, right)
  )
}

interface OpenPageOptions extends Omit<PageOptions, 'site' | 'port'> {
  /** The port that the user chose. It is an error if it is in use. */
  readonly port: number | undefined
  /** Tried first if the user chose none; then any free port. */
  readonly defaultPort: number
  readonly opensBrowser: boolean
}

/** Starts the page's server for `tap` or `serve`, prints its URL and opens the browser. */
export async function openPage(
  io: Io,
  { port, defaultPort, opensBrowser, ...options }: OpenPageOptions,
): Promise<Page> {
  const listen = (on: number): Promise<Page> => servePage({ ...options, site: io.site, port: on })
  const page = await listen(port ?? defaultPort).catch((error: unknown) => {
    if (port === undefined) return listen(0)
    throw new UsageError(`port ${port} cannot be used for the page: ${describeSocketError(error)}`)
  })
  io.note(`Page:    ${page.url}`)
  if (opensBrowser && !(await io.openUrl(page.createOneTimeUrl())))
    io.note('The browser could not be opened: open the URL yourself.')
  return page
}
