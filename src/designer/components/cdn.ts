// A CDN answers a read from its cache while the entry is fresh, and otherwise asks the origin. If the origin then fails
// or times out, it may serve the expired entry (RFC 5861, section 4, `stale-if-error`). Writes pass through.
// Simplified: every read can be cached, a write invalidates nothing, and concurrent misses each reach the origin.
import type { Cdn } from '../design.ts'
import { isFailure, type Request, type Result } from '../messages.ts'
import { startCall } from '../policies/calls.ts'
import { type CacheData, entryOf, startCache } from './cache.ts'
import { readEntry, writeEntry } from './cacheEntries.ts'
import { forward } from './gateway.ts'
import type { Behaviour } from './program.ts'
import { respond, serverHandlers } from './server.ts'
import type { Job, Turn } from './turn.ts'

type CdnTurn = Turn<Cdn, CacheData>

function serve(turn: CdnTurn, job: Job<Request>): void {
  const origin = turn.onlyDependency()
  const id = entryOf(turn.state, job.message)
  if (!origin || job.message.write || id === null) return forward(turn, job, origin)
  if (hasEntry(turn, id, 0)) return respond(turn, job, 'hit')
  startCall(turn, origin, job.message, job, (later, result) => respond(later, job, afterOrigin(later, id, result)))
}

/** True if it holds the entry, which may have expired up to `staleMs` ago. */
function hasEntry({ state, elapsed }: CdnTurn, id: number, staleMs: number): boolean {
  const entries = readEntry(state.data.entries, id, elapsed - staleMs)
  if (entries) state.data = { ...state.data, entries }
  return entries !== null
}

/** Only a full response is stored. */
function afterOrigin(turn: CdnTurn, id: number, result: Result): Result {
  const { state, elapsed } = turn
  if (isFailure(result)) return hasEntry(turn, id, state.component.staleIfErrorMs ?? 0) ? 'degraded' : result
  if (result === 'degraded') return result
  state.data = { ...state.data, entries: writeEntry(state.data.entries, id, elapsed) }
  return 'miss'
}

export const cdn: Behaviour<Cdn, CacheData> = {
  start: startCache,
  on: serverHandlers(serve),
  show: ({ data }) => ({ entries: data.entries.size }),
}
