/**
 * The service worker: the site works without a network, and an open page keeps the files of its release. The build puts the
 * list of these files in front of it (scripts/site/offline-files.ts).
 */

const { id, files, page } = self.RELEASE
const site = self.registration.scope
// Several sites can share an origin.
const cachePrefix = `wirescope ${new URL(site).pathname} `
/** How long a request that the cache can answer waits for the network's response to begin. */
const TIMEOUT_MS = 5000

/** Whether a request has timed out since the network last delivered a page. Cached files then do not wait again. */
let isNetworkSilent = false

self.addEventListener('install', (event) => {
  // The browser may still have a file that never changes.
  const requests = files.map((file) => new Request(site + file, isImmutable(file) ? {} : { cache: 'no-cache' }))
  event.waitUntil(caches.open(cachePrefix + id).then((cache) => cache.addAll(requests)))
})

// It becomes active when no page is open that the last worker serves, so nobody needs the files of older releases.
self.addEventListener('activate', (event) => {
  const clean = async () => {
    const old = (await caches.keys()).filter((name) => name.startsWith(cachePrefix) && name !== cachePrefix + id)
    await Promise.all(old.map((name) => caches.delete(name)))
    await self.clients.claim()
  }
  event.waitUntil(clean())
})

self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET' || !request.url.startsWith(site)) return
  event.respondWith(request.mode === 'navigate' ? loadPage(request) : loadFile(request))
})

/** Whether the name of a file has a hash of its content. */
const isImmutable = (url) => url.includes('assets/')

/** A file is the same for every request, whatever the host says in `Vary`. */
const findCached = (request) => caches.match(request, { ignoreVary: true })

/** Every page tries the network, which may have a newer release. */
async function loadPage(request) {
  try {
    const response = await fetchInTime(request)
    isNetworkSilent = false
    return response
  } catch {
    return (await findCached(request)) ?? offlinePage()
  }
}

async function loadFile(request) {
  const cached = await findCached(request)
  if (!cached) return fetch(request)
  if (isImmutable(request.url) || isNetworkSilent) return cached
  return fetchInTime(request).catch(() => cached)
}

/** Aborts a request that times out. It would otherwise hold one of the browser's few connections to the host. */
async function fetchInTime(request) {
  const controller = new AbortController()
  const timer = setTimeout(() => {
    isNetworkSilent = true
    controller.abort()
  }, TIMEOUT_MS)
  const response = await fetch(request, { signal: controller.signal }).finally(() => clearTimeout(timer))
  // A proxy responds like this when it cannot reach the host. A 403 or 404 is meant for the visitor.
  if (response.status >= 500) throw new Error(`HTTP status ${response.status}`)
  return response
}

/** The cached empty page, whose scripts render any URL. */
async function offlinePage() {
  const found = await findCached(site + page)
  if (!found) return Response.error()
  const html = (await found.text()).replace('<base href="./"', () => `<base href="${site}"`)
  return new Response(html, { headers: { 'content-type': 'text/html; charset=utf-8' } })
}
