// The service worker that keeps the public pages usable offline. It caches only the files in FILES
// (after checking their digests), the courts' keys and the name of the serving organisation.
const FILES = {} // filled in by the build: path → digest

const CACHE = 'open-pages'
const PAGE = '/open.html'
const CACHED_API_PATHS = ['/open/api/policy', '/open/api/house']
// These scripts (the chart and the QR code reader) are not cached, because their features need the
// network anyway.
const isOnlineOnlyAsset = (path) => /^\/assets\/(chart|qr-reader|zxing_reader)-/.test(path)

/** Caches all files. The previous worker stays active until every file has been fetched. */
const cacheAllFiles = async () => {
  const cache = await caches.open(CACHE)
  const cacheFile = async ([path, integrity]) => {
    const cached = await cache.match(path)
    if (cached?.headers.get('X-Integrity') === integrity) return
    const answer = await fetch(new Request(path, { integrity, cache: 'no-cache' }))
    if (!answer.ok) throw new Error(`${path}: ${answer.status}`)
    const headers = new Headers(answer.headers)
    headers.delete('Content-Encoding') // the cached body is already decompressed
    headers.set('X-Integrity', integrity)
    await cache.put(path, new Response(await answer.blob(), { headers }))
  }
  await Promise.all(
    Object.entries(FILES)
      .filter(([path]) => !isOnlineOnlyAsset(path))
      .map(cacheFile),
  )
  // Cache the API responses now, because the first visit fetched them before this worker existed.
  await Promise.all(CACHED_API_PATHS.map((path) => cache.add(path).catch(() => {})))
  await self.skipWaiting()
}

const deleteStaleCacheEntries = async () => {
  const cache = await caches.open(CACHE)
  for (const request of await cache.keys()) {
    const { pathname } = new URL(request.url)
    if (!(pathname in FILES) && !CACHED_API_PATHS.includes(pathname)) await cache.delete(request)
  }
}

/** Tries the network first, so that a new version applies at once. Offline, uses the cache. */
const fetchNetworkFirst = async (request, path) => {
  const cache = await caches.open(CACHE)
  try {
    const answer = await fetch(request)
    if (CACHED_API_PATHS.includes(path) && answer.ok) await cache.put(path, answer.clone())
    return answer
  } catch (offline) {
    const cached = await cache.match(path)
    if (cached) return cached
    throw offline
  }
}

self.addEventListener('install', (event) => event.waitUntil(cacheAllFiles()))
self.addEventListener('activate', (event) => event.waitUntil(deleteStaleCacheEntries()))
self.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== location.origin) return
  if (request.mode === 'navigate') event.respondWith(fetchNetworkFirst(request, PAGE))
  else if (pathname in FILES || CACHED_API_PATHS.includes(pathname))
    event.respondWith(fetchNetworkFirst(request, pathname))
})
