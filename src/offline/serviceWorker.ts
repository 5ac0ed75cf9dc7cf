// The service worker: keeps one build of the page in a cache of its own, and answers from there before the network.
// A new build installs beside it and waits until a tab asks for it, or until all tabs are closed.
import type { Manifest, Question } from './protocol.ts'

declare const self: ServiceWorkerGlobalScope
/** Filled in by build/offline.ts. */
declare const MANIFEST: Manifest

const PAGE = 'index.html'
/** Browsers open six connections to a host: half of them stay free for what the user opens meanwhile. */
const PARALLEL_DOWNLOADS = 3

const { scope } = self.registration
// Caches belong to the whole origin, which other copies of Faultline and other sites may share.
const CACHE_PREFIX = `faultline ${scope} `
const CACHE = CACHE_PREFIX + MANIFEST.version

self.addEventListener('install', (event) => event.waitUntil(saveMissingFiles()))

// The tab of the first visit was loaded without a service worker, and has to work offline too.
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()))

self.addEventListener('fetch', (event) => {
  const path = pathOf(event.request.url)
  if (event.request.method !== 'GET' || path === null) return
  if (path === PAGE || isAsset(path) || Object.hasOwn(MANIFEST.files, path))
    event.respondWith(findSaved(path).then((saved) => saved ?? fetch(event.request)))
})

self.addEventListener('message', (event) => {
  const answered = answer(event.data).catch(() => false)
  event.waitUntil(answered.then((value) => event.ports[0]?.postMessage(value)))
})

async function answer(question: Question): Promise<boolean> {
  switch (question.type) {
    case 'holds':
      return pathOf(question.entry) === MANIFEST.entry
    case 'activate':
      await self.skipWaiting()
      return true
    case 'maintain':
      // Another site on this origin may have emptied the cache.
      await saveMissingFiles()
      await deleteUnusedVersions()
      return true
  }
}

/** Relative to the folder of this copy; null outside it. */
function pathOf(url: string): string | null {
  return url.startsWith(scope) ? url.slice(scope.length).replace(/[?#].*/, '') || PAGE : null
}

/** The name of an asset is a hash of its content, so it means the same in every version. */
function isAsset(path: string): boolean {
  return path.startsWith('assets/')
}

/** Assets come from any version: a tab that has not been updated still finds its own, and an update reuses them. */
function findSaved(path: string): Promise<Response | undefined> {
  // Hosts send `Vary: Origin` and the like for files that never vary.
  const options = { ignoreVary: true, ...(!isAsset(path) && { cacheName: CACHE }) }
  return caches.match(scope + path, options).catch(() => undefined)
}

/** Saves file by file, so that the next attempt resumes where this one fails. */
async function saveMissingFiles(): Promise<void> {
  const cache = await caches.open(CACHE)
  const saved = new Set((await cache.keys()).map(({ url }) => pathOf(url)))
  // The page comes last: it is of no use without the rest.
  const missing = [...Object.keys(MANIFEST.files), PAGE].filter((path) => !saved.has(path))
  const saveInTurn = async () => {
    for (let path = missing.shift(); path !== undefined; path = missing.shift())
      await cache.put(scope + path, (await findSaved(path)) ?? (await download(path)))
  }
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, saveInTurn))
}

/** Rejects whatever is not the file of this build: a login page, half an upload, another version. */
async function download(path: string): Promise<Response> {
  if (path === PAGE) return downloadPage()
  const options: RequestInit = { integrity: MANIFEST.files[path], priority: 'low' }
  // What the tab has loaded is in the HTTP cache already; the second try is for when that holds something stale.
  return fetch(scope + path, options).catch(() => fetch(scope + path, { ...options, cache: 'reload' }))
}

/** Some hosts add to every HTML page, so it is known by the script that it starts and not by a hash. */
async function downloadPage(): Promise<Response> {
  const response = await fetch(scope + PAGE, { cache: 'reload' })
  const html = await response.text()
  if (!response.ok || !html.includes(MANIFEST.entry)) throw new Error(`${PAGE} is not of version ${MANIFEST.version}`)
  // Hosts redirect index.html to its folder, and browsers refuse a redirected response for a navigation.
  return new Response(html, { headers: response.headers })
}

/** Only while the tab that asks is alone: any other may still run an earlier version. */
async function deleteUnusedVersions(): Promise<void> {
  const tabs = await self.clients.matchAll({ type: 'window' })
  const { installing, waiting } = self.registration
  if (installing || waiting || tabs.filter(({ url }) => pathOf(url) === PAGE).length > 1) return
  // In the order of their creation. A later one is an update whose download is to be resumed.
  const names = (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX))
  for (const name of names.slice(0, Math.max(0, names.indexOf(CACHE)))) await caches.delete(name)
}
