// Tracks client sessions for the session guarantees (read-your-writes and monotonic reads). A session lasts until its
// client crashes, because the client then forgets what it has seen.
import { EMPTY, lookUp, type PersistentMap, put } from '../persistentMap.ts'
import type { TraceEvent, TraceTypes } from '../trace.ts'
import type { Call } from './calls.ts'

/** The number of times each client has crashed. */
export type Sessions = PersistentMap<number>

export const NO_SESSIONS: Sessions = EMPTY

export function nextSessions(sessions: Sessions, event: TraceEvent<TraceTypes>): Sessions {
  if (event.type !== 'node.crashed') return sessions
  return put(sessions, event.node, (lookUp(sessions, event.node) ?? 0) + 1)
}

/** Returns a map key that identifies the call's session and the key that it accesses. */
export function sessionKeyOf({ client, key }: Call, sessions: Sessions): string {
  return JSON.stringify([client, lookUp(sessions, client) ?? 0, key])
}
