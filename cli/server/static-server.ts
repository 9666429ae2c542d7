/**
 * Serves a folder like GitHub Pages: adds the slash after folders, sends 404.html for missing files, compresses text, and
 * sends nothing from outside the folder. The CLI serves its page with it, and `npm start` the whole site.
 */
import { createReadStream } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import type { RequestListener, Server, ServerResponse } from 'node:http'
import { extname, join, posix, resolve, sep } from 'node:path'
import { pipeline } from 'node:stream'
import { promisify } from 'node:util'
import { node } from '../process/node-modules.ts'

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.map': 'application/json; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
  '.wasm': 'application/wasm',
}

/** Vite puts a hash of the content in these names, so a browser can cache the files and their compiled code. */
const HASHED_ASSET = /[\\/]assets[\\/][^\\/]+-[\w-]{7,8}\.\w+$/
const IMMUTABLE = { 'cache-control': 'max-age=31536000, immutable' }

/**
 * A server for everything in `folder`, as a public host has it. It does not listen yet.
 * `mount` is the path under which it serves the folder, with a slash at both ends: `/` or `/wirescope/`.
 */
export function createStaticServer(folder: string, mount = '/'): Server {
  // A frame with a sandbox has no origin, and an embed in it loads its scripts from here.
  return node.http.createServer(createFileHandler(folder, { mount, headers: { 'access-control-allow-origin': '*' } }))
}

interface FileOptions {
  mount?: string
  /** The file that is sent for URLs of pages that have no file of their own. */
  page?: string
  /** Sent with each response. */
  headers?: Readonly<Record<string, string>>
}

/** Responds with the files of a folder. */
export function createFileHandler(folder: string, { mount = '/', page, headers = {} }: FileOptions): RequestListener {
  const root = resolve(folder)
  return (request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { ...headers, allow: 'GET, HEAD' }).end()
      return
    }
    const zipped = /\bgzip\b/.test(String(request.headers['accept-encoding']))
    const url = request.url ?? '/'
    findReply(root, mount, url)
      .then(async (reply) => {
        const isPage = page !== undefined && reply.status === 404 && extname(url.split('?')[0] ?? '') === ''
        return (isPage ? await fileReply(200, join(root, page)) : undefined) ?? reply
      })
      .then((reply) => (zipped ? compress(reply) : reply))
      .then(
        (reply) => send(response, { ...reply, headers: { ...headers, ...reply.headers } }, request.method === 'HEAD'),
        () => response.writeHead(500, headers).end(),
      )
  }
}

interface Reply {
  status: number
  headers: Record<string, string | number>
  file?: string
  /** When the file was last written. */
  changed?: number
  /** What is sent in place of the file. */
  body?: Buffer
}

async function findReply(root: string, mount: string, url: string): Promise<Reply> {
  const [rawPath = '/', ...query] = url.split('?')
  const path = readPath(rawPath)
  if (path === undefined) return { status: 400, headers: {} }
  if (`${path}/` === mount) return redirect(mount, query)
  if (!path.startsWith(mount)) return notFound(root)
  const target = join(root, path.slice(mount.length))
  if (target !== root && !target.startsWith(root + sep)) return notFound(root)
  const found = await stat(target).catch(() => undefined)
  if (found?.isDirectory() === true) {
    if (!path.endsWith('/')) return redirect(`${path.split('/').map(encodeURIComponent).join('/')}/`, query)
    return (await fileReply(200, join(target, 'index.html'))) ?? notFound(root)
  }
  if (path.endsWith('/')) return notFound(root)
  return (await fileReply(200, target)) ?? (await fileReply(200, `${target}.html`)) ?? notFound(root)
}

/** The decoded path without `..`, double slashes and the like; `undefined` if it is not valid. */
function readPath(raw: string): string | undefined {
  try {
    const path = decodeURIComponent(raw)
    return path.startsWith('/') && !/[\0\\]/.test(path) ? posix.normalize(path) : undefined
  } catch {
    return undefined
  }
}

function redirect(path: string, query: readonly string[]): Reply {
  return { status: 301, headers: { location: query.length === 0 ? path : `${path}?${query.join('?')}` } }
}

async function notFound(root: string): Promise<Reply> {
  return (await fileReply(404, join(root, '404.html'))) ?? { status: 404, headers: {} }
}

async function fileReply(status: number, file: string): Promise<Reply | undefined> {
  const found = await stat(file).catch(() => undefined)
  if (found?.isFile() !== true) return undefined
  const type = CONTENT_TYPES[extname(file).toLowerCase()] ?? 'application/octet-stream'
  const headers = { 'content-type': type, 'content-length': found.size, ...(HASHED_ASSET.test(file) && IMMUTABLE) }
  return { status, headers, file, changed: found.mtimeMs }
}

/** Compressed files by name and time of change. */
const compressed = new Map<string, Buffer>()

/** The reply with its text compressed. */
async function compress(reply: Reply): Promise<Reply> {
  const { headers, file, changed } = reply
  if (file === undefined || !/^text|json|svg/.test(String(headers['content-type']))) return reply
  const key = `${changed} ${file}`
  const body = compressed.get(key) ?? (await promisify(node.zlib.gzip)(await readFile(file)))
  compressed.set(key, body)
  return { ...reply, headers: { ...headers, 'content-encoding': 'gzip', 'content-length': body.length }, body }
}

function send(response: ServerResponse, { status, headers, file, body }: Reply, headOnly: boolean): void {
  response.writeHead(status, {
    'x-content-type-options': 'nosniff',
    'cache-control': 'no-cache',
    vary: 'accept-encoding',
    ...headers,
  })
  if (file === undefined || headOnly) response.end()
  else if (body !== undefined) response.end(body)
  else pipeline(createReadStream(file), response, () => undefined)
}
