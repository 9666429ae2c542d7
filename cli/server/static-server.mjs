/**
 * Serves a folder like GitHub Pages: adds the slash after folders, sends 404.html for missing files, compresses text, and
 * sends nothing from outside the folder. The CLI serves its page with it, and `npm start` the whole site.
 */
// @ts-check
import { createReadStream } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { extname, join, posix, resolve, sep } from 'node:path'
import { pipeline } from 'node:stream'
import { promisify } from 'node:util'

/** The CLI includes this file, and importing `node:http` would delay the start of every command. */
const load = createRequire(import.meta.url)

/** @type {Readonly<Record<string, string>>} */
const CONTENT_TYPES = {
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
 * @param {string} folder
 * @param {string} [mount] the path under which it serves the folder, with a slash at both ends: `/` or `/wirescope/`
 */
export function createStaticServer(folder, mount = '/') {
  // A frame with a sandbox has no origin, and an embed in it loads its scripts from here.
  /** @type {typeof import('node:http')} */
  const { createServer } = load('node:http')
  return createServer(createFileHandler(folder, { mount, headers: { 'access-control-allow-origin': '*' } }))
}

/**
 * Responds with the files of a folder.
 * @param {string} folder
 * @param {object} options
 * @param {string} [options.mount]
 * @param {string} [options.page] the file that is sent for URLs of pages that have no file of their own
 * @param {Readonly<Record<string, string>>} [options.headers] sent with each response
 * @returns {import('node:http').RequestListener}
 */
export function createFileHandler(folder, { mount = '/', page, headers = {} }) {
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

/**
 * @typedef {object} Reply
 * @property {number} status
 * @property {Record<string, string | number>} headers
 * @property {string} [file]
 * @property {number} [changed] when the file was last written
 * @property {Buffer} [body] what is sent in place of the file
 */

/** @param {string} root @param {string} mount @param {string} url @returns {Promise<Reply>} */
async function findReply(root, mount, url) {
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

/**
 * The decoded path without `..`, double slashes and the like; `undefined` if it is not valid.
 * @param {string} raw
 */
function readPath(raw) {
  try {
    const path = decodeURIComponent(raw)
    return path.startsWith('/') && !/[\0\\]/.test(path) ? posix.normalize(path) : undefined
  } catch {
    return undefined
  }
}

/** @param {string} path @param {string[]} query @returns {Reply} */
function redirect(path, query) {
  return { status: 301, headers: { location: query.length === 0 ? path : `${path}?${query.join('?')}` } }
}

/** @param {string} root @returns {Promise<Reply>} */
async function notFound(root) {
  return (await fileReply(404, join(root, '404.html'))) ?? { status: 404, headers: {} }
}

/** @param {number} status @param {string} file @returns {Promise<Reply | undefined>} */
async function fileReply(status, file) {
  const found = await stat(file).catch(() => undefined)
  if (found?.isFile() !== true) return undefined
  const type = CONTENT_TYPES[extname(file).toLowerCase()] ?? 'application/octet-stream'
  const headers = { 'content-type': type, 'content-length': found.size, ...(HASHED_ASSET.test(file) && IMMUTABLE) }
  return { status, headers, file, changed: found.mtimeMs }
}

/** Compressed files by name and time of change. @type {Map<string, Buffer>} */
const compressed = new Map()

/** The reply with its text compressed. @param {Reply} reply @returns {Promise<Reply>} */
async function compress(reply) {
  const { headers, file, changed } = reply
  if (file === undefined || !/^text|json|svg/.test(String(headers['content-type']))) return reply
  const key = `${changed} ${file}`
  /** @type {typeof import('node:zlib')} */
  const { gzip } = load('node:zlib')
  const body = compressed.get(key) ?? (await promisify(gzip)(await readFile(file)))
  compressed.set(key, body)
  return { ...reply, headers: { ...headers, 'content-encoding': 'gzip', 'content-length': body.length }, body }
}

/** @param {import('node:http').ServerResponse} response @param {Reply} reply @param {boolean} headOnly */
function send(response, { status, headers, file, body }, headOnly) {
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
