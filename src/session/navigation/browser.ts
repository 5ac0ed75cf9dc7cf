// The browser APIs that the router needs (URL, history, storage and focus), behind an interface that tests can fake. Storage
// may be unavailable, as in some private windows; that is not an error.
import { keysWithPrefix, readStored, removeStored, writeStored } from '../persistence/storage.ts'

export interface Browser {
  /** Returns the URL from `#` on, or '' if it has no hash. */
  hash(): string
  /** Returns the id of the current history entry, or null if it has none yet. */
  entryId(): number | null
  /** Replaces the hash and id of the current history entry. */
  replace(hash: string, entryId: number | null): void
  /** Pushes a new history entry. */
  push(entryId: number): void
  /** Returns an id that no history entry has. */
  newEntryId(): number
  /** Reads the session that this tab saved for a history entry. */
  readEntry(entryId: number): string | null
  writeEntry(entryId: number, text: string): void
  /** Reads the session saved most recently by any tab. */
  readLast(): string | null
  /** Saves `text` as the most recent session, or the shorter `summary` if storage is full. */
  writeLast(text: string, summary: string): void
  /** Reads the deferred session: one that a version of the app could not open, and set aside for a version that can. */
  readDeferred(): string | null
  writeDeferred(text: string | null): void
  /** Has what is being typed applied to the open run, before that run is left. */
  commitTyping(): void
}

/** The window's event for a form that only applies its text when it closes. */
export const COMMIT_TYPING = 'faultline.commitTyping'

const LAST_KEY = 'faultline.last'
const DEFERRED_KEY = 'faultline.aside'
const ENTRY_KEY_PREFIX = 'faultline.entry.'
/** How many history entries per tab keep a saved session. */
const MAX_SAVED_ENTRIES = 50

export const browser: Browser = {
  hash: () => location.hash,
  entryId: () => (typeof history.state === 'number' ? history.state : null),
  replace: (hash, entryId) => history.replaceState(entryId, '', hash),
  push: (entryId) => history.pushState(entryId, ''),
  newEntryId: () => Date.now(),
  readEntry(entryId) {
    return readStored(ENTRY_KEY_PREFIX + entryId, 'tab')
  },
  writeEntry(entryId, text) {
    const key = ENTRY_KEY_PREFIX + entryId
    // Ids are timestamps, so the sorted keys start with the oldest.
    const otherKeys = keysWithPrefix(ENTRY_KEY_PREFIX, 'tab').filter((other) => other !== key)
    // Evict the oldest sessions until the count is under the limit and the write succeeds.
    while (otherKeys.length >= MAX_SAVED_ENTRIES || !writeStored(key, text, 'tab')) {
      const oldest = otherKeys.shift()
      if (oldest === undefined) return
      removeStored(oldest, 'tab')
    }
  },
  readLast: () => readStored(LAST_KEY),
  writeLast(text, summary) {
    if (!writeStored(LAST_KEY, text)) writeStored(LAST_KEY, summary)
  },
  readDeferred: () => readStored(DEFERRED_KEY),
  writeDeferred: (text) => (text === null ? removeStored(DEFERRED_KEY) : void writeStored(DEFERRED_KEY, text)),
  commitTyping() {
    // Several fields only apply their text when they lose the focus.
    if (document.activeElement instanceof HTMLInputElement) document.activeElement.blur()
    dispatchEvent(new Event(COMMIT_TYPING))
  },
}

/** An embed neither restores nor saves a session. It adds no history entry, since Back belongs to the page around it. */
export const embeddedBrowser: Browser = {
  ...browser,
  push: (entryId) => history.replaceState(entryId, ''),
  readEntry: () => null,
  writeEntry: () => undefined,
  readLast: () => null,
  writeLast: () => undefined,
  readDeferred: () => null,
  writeDeferred: () => undefined,
}
