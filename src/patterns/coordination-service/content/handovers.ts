// How long a free lock takes to reach the client that is next. Unlike a request's duration, it does not depend on the queue.
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { isHolding } from '../protocol/client.ts'
import type { LockTrace } from '../protocol/trace.ts'

/** Times are in µs, and 0 until they are known. */
interface Handovers {
  readonly releasedAt: number
  readonly askedAt: Readonly<Record<string, number>>
  readonly latestDuration: number
}

export const handoversFold: TraceFold<Handovers, LockTrace> = {
  start: { releasedAt: 0, askedAt: {}, latestDuration: 0 },
  next(handovers, event) {
    if (event.type !== 'node.state') return handovers
    const { t, node, state, previous } = event
    if (state === 'creating') return { ...handovers, askedAt: withKey(handovers.askedAt, node, t) }
    if (isHolding(previous)) return { ...handovers, releasedAt: t }
    const since = Math.max(handovers.releasedAt, handovers.askedAt[node] ?? 0)
    return isHolding(state) && since > 0 ? { ...handovers, latestDuration: t - since } : handovers
  },
}
