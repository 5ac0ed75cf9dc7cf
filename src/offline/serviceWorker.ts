// The service worker. It stores one build of the page in a cache of its own, and serves files from the cache before
// trying the network. A new build installs alongside it, and waits until a tab activates it or all tabs are closed.
// It is written by hand because a tab must run one version throughout, which needs more glue than a library would save.
import { cachePrefixOf, isServedByMoodle, type Manifest, type ServiceWorkerRequest } from './protocol.ts'

declare const self: ServiceWorkerGlobalScope
/** Filled in by build/offline.ts. */
declare const MANIFEST: Manifest

const INDEX_PAGE = 'index.html'
/** A plain HTML lesson or their index (build/lessonPages). */
const PLAIN_LESSON = /^lessons\/(\w+)\/(?:index\.html|([\w-]+)\.html)?$/
/** A page that only forwards a shared link to the app (build/previews). */
const FORWARDING_PAGE = /^share\/.+\.html$/
/**
 * Browsers open up to six connections per host. Use only half of them, so that the page stays responsive during the
 * download.
 */
const PARALLEL_DOWNLOADS = 3

const { scope } = self.registration
const CACHE_PREFIX = cachePrefixOf(scope)
const CACHE_NAME = CACHE_PREFIX + MANIFEST.version

self.addEventListener('install', (event) => event.waitUntil(saveMissingFiles()))

// Take control of open tabs immediately. On a first visit the tab was loaded without a service worker, and it must work
// offline too.
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()))

self.addEventListener('fetch', (event) => {
  const path = pathOf(event.request.url)
  if (event.request.method !== 'GET' || path === null) return
  if (path === INDEX_PAGE || isAsset(path) || Object.hasOwn(MANIFEST.files, path))
    event.respondWith(findCachedResponse(path).then((saved) => saved ?? fetch(event.request)))
  else if (PLAIN_LESSON.test(path)) event.respondWith(fetch(event.request).catch(() => redirectToLiveLesson(path)))
  else if (FORWARDING_PAGE.test(path)) event.respondWith(forwardSharedLink(event.request))
})

/**
 * Only a link without a fragment needs the page, which knows what to open. The redirect repeats the fragment, because
 * older versions of Safari drop it otherwise, and the run with it.
 */
async function forwardSharedLink(request: Request): Promise<Response> {
  const { search, hash } = new URL(request.url)
  const redirect = () => Response.redirect(scope + search + hash)
  return hash ? redirect() : fetch(request).catch(redirect)
}

/** The plain HTML lessons are not cached, since the app has the same text. */
function redirectToLiveLesson(path: string): Response {
  const [, language, id] = PLAIN_LESSON.exec(path) ?? []
  return Response.redirect(`${scope}?lang=${language}#/${id ? `lesson/${id}` : ''}`)
}

self.addEventListener('message', (event) => {
  const response = handleRequest(event.data).catch(() => false)
  event.waitUntil(response.then((value) => event.ports[0]?.postMessage(value)))
})

async function handleRequest(request: ServiceWorkerRequest): Promise<boolean> {
  switch (request.type) {
    case 'holds':
      return pathOf(request.entry) === MANIFEST.entry
    case 'activate':
      await self.skipWaiting()
      return true
    case 'maintain':
      // Check for missing files again, because another site on this origin may have emptied the cache.
      await saveMissingFiles()
      await deleteUnusedVersions()
      return true
  }
}

/** Returns the path relative to the folder that Faultline is served from, or null for a URL outside it. */
function pathOf(url: string): string | null {
  return url.startsWith(scope) ? url.slice(scope.length).replace(/[?#].*/, '') || INDEX_PAGE : null
}

/**
 * True for a file in assets/. These files are named after a hash of their content, so the same name means the same file
 * in every version.
 */
function isAsset(path: string): boolean {
  return path.startsWith('assets/')
}

/**
 * Returns the cached response for a path, if any. Assets are looked up in every version's cache, so that old tabs still
 * find their files and an update can reuse them.
 */
function findCachedResponse(path: string): Promise<Response | undefined> {
  // Ignore the Vary header, because some hosts send `Vary: Origin` and the like for files that never vary.
  const options = { ignoreVary: true, ...(!isAsset(path) && { cacheName: CACHE_NAME }) }
  return caches.match(scope + path, options).catch(() => undefined)
}

/**
 * Caches the files that are not cached yet. Each is stored as soon as it arrives, so that after a failure the next
 * attempt resumes where this one stopped.
 */
async function saveMissingFiles(): Promise<void> {
  // In Moodle, this worker only replaces that of an earlier release. With nothing cached, it lets the current page load,
  // which then removes it.
  if (isServedByMoodle(scope)) return
  const cache = await caches.open(CACHE_NAME)
  const saved = new Set((await cache.keys()).map(({ url }) => pathOf(url)))
  // The page is queued last, because it is useless without the other files.
  const missing = [...Object.keys(MANIFEST.files), INDEX_PAGE].filter((path) => !saved.has(path))
  const downloadQueuedFiles = async () => {
    for (let path = missing.shift(); path !== undefined; path = missing.shift())
      await cache.put(scope + path, (await findCachedResponse(path)) ?? (await download(path)))
  }
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, downloadQueuedFiles))
}

/**
 * Downloads a file of this build. Rejects any other response, such as a login page, a partial upload or another
 * version.
 */
async function download(path: string): Promise<Response> {
  if (path === INDEX_PAGE) return downloadPage()
  const options: RequestInit = { integrity: MANIFEST.files[path], priority: 'low' }
  // Files that the tab has loaded are already in the HTTP cache. The second attempt bypasses it, in case it is stale.
  return fetch(scope + path, options).catch(() => fetch(scope + path, { ...options, cache: 'reload' }))
}

/**
 * Downloads index.html. Some hosts inject content into every HTML page, so it is verified by the name of its entry
 * script instead of a hash.
 */
async function downloadPage(): Promise<Response> {
  const response = await fetch(scope + INDEX_PAGE, { cache: 'reload' })
  const html = await response.text()
  if (!response.ok || !html.includes(MANIFEST.entry))
    throw new Error(`${INDEX_PAGE} is not of version ${MANIFEST.version}`)
  // Copy the response to clear its `redirected` flag. Some hosts redirect index.html to its folder, and browsers refuse
  // a redirected response for a navigation.
  return new Response(html, { headers: response.headers })
}

/**
 * Deletes the caches of earlier versions. Does nothing while an update is pending, or if another tab is open, because
 * that tab may still run an earlier version.
 */
async function deleteUnusedVersions(): Promise<void> {
  const tabs = await self.clients.matchAll({ type: 'window' })
  const { installing, waiting } = self.registration
  if (installing || waiting || tabs.filter(({ url }) => pathOf(url) === INDEX_PAGE).length > 1) return
  // Caches are listed in order of creation. Those after ours belong to updates whose download may still be resumed.
  const names = (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX))
  for (const name of names.slice(0, Math.max(0, names.indexOf(CACHE_NAME)))) await caches.delete(name)
}
