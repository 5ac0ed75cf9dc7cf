// Downloads the code of lazy screens and components, either on demand or ahead of time.

import type { ComponentType } from 'react'
import { useSession } from '../../../session/store.ts'
import { screenHas } from '../state/screenMode.ts'

interface ComponentLoader<Props> {
  /** Returns the component, or null if it has not loaded yet. */
  get(): ComponentType<Props> | null
  /** Downloads the component. Rejects if the download fails, and may then be called again. */
  fetch(): Promise<void>
}

export interface LoadOptions {
  readonly preload?: boolean | 'withStartPage' | 'withDesigner'
}

const preloadQueue: (() => Promise<void>)[] = []
/** The screens to which the start page leads. It preloads nothing else. */
export const startPageQueue: typeof preloadQueue = []
/** The designer's components, which most visits never need. */
export const designerQueue: typeof preloadQueue = []

/** Creates a loader for the component that `load` imports, and by default queues it for preloading. */
export function createComponentLoader<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  preload: LoadOptions['preload'] = true,
): ComponentLoader<Props> {
  let component: ComponentType<Props> | null = null
  const fetch = async () => {
    component ??= await load()
  }
  if (preload === 'withStartPage') startPageQueue.push(fetch)
  if (preload === 'withDesigner') designerQueue.push(fetch)
  else if (preload) preloadQueue.push(fetch)
  return { get: () => component, fetch }
}

/** Preloads all lazy components after the first run has been simulated. Call it once at startup. */
export function schedulePreload(): void {
  if (!screenHas('preloading')) return
  const unsubscribe = useSession.subscribe(({ done }) => {
    if (!done) return
    unsubscribe()
    void preloadSoon()
  })
}

/** Long enough for a screen to fetch and show its own drawings, which preloading would otherwise hold up. */
const PRELOAD_DELAY_MS = 1000

export function giveScreenHeadStart(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, PRELOAD_DELAY_MS))
}

/** Safari cannot tell when the page is idle, and does not wait. */
export function waitUntilIdle(): Promise<unknown> {
  if (typeof requestIdleCallback === 'undefined') return Promise.resolve()
  return new Promise((resolve) => requestIdleCallback(resolve, { timeout: PRELOAD_DELAY_MS }))
}

/** Preloads lazy components in the page's spare time, so that a slow computer gives its frames to the opening. */
export async function preloadSoon(queue = preloadQueue): Promise<void> {
  await giveScreenHeadStart()
  for (const fetch of queue) {
    await waitUntilIdle()
    await preloadAll([fetch])
  }
}

export async function preloadAll(queue = preloadQueue): Promise<void> {
  // Loads the components one after another. Errors are ignored here, because a component that failed is loaded again
  // when it is rendered, and reports the error then. The queue can grow during the loop, because a loaded module may
  // declare further lazy components.
  for (const fetch of queue) await fetch().catch(() => {})
}
