// The page's side of the service worker (src/offline): has it save a copy of the page, and learns of new versions.
import { create } from 'zustand'
import { type Question, SERVICE_WORKER } from '../../offline/protocol.ts'

export interface OfflineCopy {
  readonly status: 'unavailable' | 'incomplete' | 'saved'
  /** The worker of another version that is completely downloaded, until the user takes or declines it. */
  readonly update: ServiceWorker | null
}

/** After a failed download the wait doubles from the first to the second, which is also how often updates are sought. */
const RETRY_MS = 5000
const CHECK_MS = 30 * 60_000

// Browsers have service workers on https and localhost only.
export const useOfflineCopy = create<OfflineCopy>()(() => ({
  status: import.meta.env.PROD && 'serviceWorker' in navigator ? 'incomplete' : 'unavailable',
  update: null,
}))

let started = false
let failures = 0
let timer: ReturnType<typeof setTimeout> | undefined
const watched = new WeakSet<ServiceWorker>()

/** Saves the copy and keeps it up to date. Later calls do nothing. */
export function keepOfflineCopy(): void {
  if (started) return
  started = true
  addEventListener('online', check)
  void check()
}

/** Reloads this tab in the new version; the session keeps the run across a reload. Other tabs stay as they are. */
export function takeUpdate(worker: ServiceWorker): void {
  if (worker.state === 'installed') {
    worker.addEventListener('statechange', () => location.reload(), { once: true })
    void ask(worker, { type: 'activate' })
  } else location.reload()
}

async function check(): Promise<void> {
  checkIn(CHECK_MS)
  try {
    const registration = await navigator.serviceWorker.register(SERVICE_WORKER)
    registration.onupdatefound = () => watch(registration.installing)
    watch(registration.waiting)
    watch(registration.installing)
    if (!registration.active) return
    void maintain(registration.active)
    if (navigator.onLine) await registration.update().catch(() => unregisterIfRemoved(registration))
  } catch (error) {
    // A failing network gives a TypeError. Anything else is a refusal: blocked storage, a sandboxed frame.
    if (error instanceof TypeError) retry()
    else useOfflineCopy.setState({ status: 'unavailable' })
  }
}

function checkIn(ms: number): void {
  clearTimeout(timer)
  timer = setTimeout(check, ms)
}

function retry(): void {
  checkIn(Math.min(RETRY_MS * 2 ** failures++, CHECK_MS))
}

/** Follows a new worker through its installation. */
function watch(worker: ServiceWorker | null): void {
  if (!worker || watched.has(worker)) return
  watched.add(worker)
  const follow = async () => {
    if (worker.state === 'redundant') retry()
    else if (worker.state === 'activated') await maintain(worker)
    else if (worker.state === 'installed') {
      // On a first visit and after a forced reload the tab runs the new version already: there is nothing to offer.
      if (await holdsThisVersion(worker)) await ask(worker, { type: 'activate' })
      else useOfflineCopy.setState({ update: worker })
    }
  }
  worker.addEventListener('statechange', follow)
  void follow()
}

async function maintain(worker: ServiceWorker): Promise<void> {
  if (!(await holdsThisVersion(worker))) return
  const isComplete = await ask(worker, { type: 'maintain' })
  useOfflineCopy.setState({ status: isComplete ? 'saved' : 'incomplete' })
  if (!isComplete) retry()
}

/** The copy would hide for ever what has taken Faultline's place at this address: other projects use localhost:4173. */
async function unregisterIfRemoved(registration: ServiceWorkerRegistration): Promise<void> {
  const { status, ok, headers } = await fetch(SERVICE_WORKER, { cache: 'no-store', redirect: 'error' })
  const isAnotherSite = ok && headers.get('Content-Type')?.includes('text/html')
  if (status !== 404 && status !== 410 && !isAnotherSite) return
  await registration.unregister()
  useOfflineCopy.setState({ status: 'unavailable' })
}

function holdsThisVersion(worker: ServiceWorker): Promise<boolean> {
  const entry = document.querySelector<HTMLScriptElement>('script[type=module][src^="./assets/"]')?.src ?? ''
  return ask(worker, { type: 'holds', entry })
}

function ask(worker: ServiceWorker, question: Question): Promise<boolean> {
  const { port1, port2 } = new MessageChannel()
  worker.postMessage(question, [port2])
  return new Promise((resolve) => {
    port1.onmessage = ({ data }: MessageEvent<boolean>) => resolve(data)
  })
}
