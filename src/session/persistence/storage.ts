// Wraps localStorage (scope 'browser') and sessionStorage (scope 'tab'). Nothing here throws if storage is unavailable,
// as it is in some private windows.

export type StorageScope = 'browser' | 'tab'

const storageOf = (scope: StorageScope) => (scope === 'tab' ? sessionStorage : localStorage)

export function readStored(key: string, scope: StorageScope = 'browser'): string | null {
  try {
    return storageOf(scope).getItem(key)
  } catch {
    return null
  }
}

/** Returns false if storage is full or unavailable. The previous value is then unchanged. */
export function writeStored(key: string, text: string, scope: StorageScope = 'browser'): boolean {
  try {
    storageOf(scope).setItem(key, text)
    return true
  } catch {
    return false
  }
}

export function removeStored(key: string, scope: StorageScope = 'browser'): void {
  try {
    storageOf(scope).removeItem(key)
  } catch {
    // Storage is unavailable, so there is nothing to remove.
  }
}

/** Returns the sorted keys that start with `prefix`. */
export function keysWithPrefix(prefix: string, scope: StorageScope = 'browser'): string[] {
  try {
    return Object.keys(storageOf(scope))
      .filter((key) => key.startsWith(prefix))
      .sort()
  } catch {
    return []
  }
}
