// A simulated browser tab for tests: a test session and a router over a fake URL, history and storage.

import type { Pattern } from '../../pattern-api/definePattern.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import type { ClientEnvironment } from '../../worker/client.ts'
import { createRouter } from '../navigation/router.ts'
import { createTestSession } from './testSession.ts'

export const loadToy = async (id: string): Promise<Pattern | null> => (id === 'toy' ? toyPattern : null)

/**
 * Creates a fake URL, history and storage. `hash` is the initial URL fragment, and `last` is the session that was saved
 * most recently by any tab.
 */
export function createFakeBrowser(hash: string, last: string | null) {
  interface Entry {
    hash: string
    entryId: number | null
  }
  const entries: Entry[] = [{ hash, entryId: null }]
  const savedEntries = new Map<number, string>()
  const browser = {
    entries,
    index: 0,
    last,
    deferred: null as string | null,
    lastEntryId: 0,
    currentEntry: () => entries[browser.index] as Entry,
    /** Simulates typing a URL into the address bar. */
    navigate(newHash: string) {
      entries.splice(browser.index + 1, Number.POSITIVE_INFINITY, { hash: newHash, entryId: null })
      browser.index += 1
    },
    hash: () => browser.currentEntry().hash,
    entryId: () => browser.currentEntry().entryId,
    replace(newHash: string, entryId: number | null) {
      Object.assign(browser.currentEntry(), { hash: newHash, entryId })
    },
    push(entryId: number) {
      browser.navigate(browser.hash())
      browser.currentEntry().entryId = entryId
    },
    newEntryId: () => ++browser.lastEntryId,
    readEntry: (entryId: number) => savedEntries.get(entryId) ?? null,
    writeEntry: (entryId: number, text: string) => void savedEntries.set(entryId, text),
    readLast: () => browser.last,
    writeLast(text: string) {
      browser.last = text
    },
    readDeferred: () => browser.deferred,
    writeDeferred(text: string | null) {
      browser.deferred = text
    },
    commitTyping() {},
  }
  return browser
}

export type FakeBrowser = ReturnType<typeof createFakeBrowser>

type CreateWorkers = (load: typeof loadToy) => ClientEnvironment & { settle(): Promise<void> }

/** Returns a function that opens a tab. Pass the test helper `createFakeWorkers` as `createWorkers`. */
export function createTabOpener(createWorkers: CreateWorkers) {
  return (
    hash: string,
    last: string | null = null,
    load = loadToy,
    browser: FakeBrowser = createFakeBrowser(hash, last),
  ) => {
    const session = createTestSession(createWorkers(load), load)
    const pendingWrites: (() => void)[] = []
    const debounce = (write: () => void) => void pendingWrites.splice(0, 1, write)
    const router = createRouter({
      session,
      playback: session,
      load,
      fallbackPatternId: 'toy',
      hasStartPage: true,
      browser,
      debounce,
    })
    async function flush() {
      await session.settle()
      for (const write of pendingWrites.splice(0)) write()
    }
    return {
      ...session,
      browser,
      pendingWrites,
      router,
      flush,
      state: session.useSession.getState,
      playback: session.usePlayback.getState,
    }
  }
}
