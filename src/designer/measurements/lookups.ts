import type { DesignMessage } from '../messages.ts'

/** How a cache or a CDN has answered a read. Only a CDN serves a `stale` entry. */
export type Lookup = 'hit' | 'miss' | 'stale'

export function lookupIn(message: DesignMessage): Lookup | null {
  if (message.type !== 'response') return null
  if (message.isStale) return 'stale'
  return message.result === 'hit' || message.result === 'miss' ? message.result : null
}
