// What the captions remember of the registry, and of the instances that join.
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { callerFields } from '../protocol/caller.ts'
import { registryFields } from '../protocol/registry.ts'
import type { RegistryTrace } from '../protocol/trace.ts'

export interface Listing {
  readonly listed: readonly string[]
  /** The time of each instance's last message to the registry (µs). */
  readonly lastSeen: Readonly<Record<string, number>>
  /** The sender of the last such message, if it cancelled a registration. */
  readonly deregistering: string | null
  /** The instances that have been evicted since the caller's list last lost one. */
  readonly evicted: readonly string[]
}

/** The instances that the registry evicts with this event. */
export function evictedBy(event: TraceEvent<RegistryTrace>, before: Listing): readonly string[] {
  const { listed } = registryFields.changedBy(event)
  return listed ? before.listed.filter((id) => !listed.includes(id) && id !== before.deregistering) : []
}

/** The evicted instances that the caller's list no longer has after this event. */
export function forgottenBy(event: TraceEvent<RegistryTrace>, { evicted }: Listing): readonly string[] {
  const { knows } = callerFields.changedBy(event)
  return knows ? evicted.filter((id) => !knows.includes(id)) : []
}

export const listing: TraceFold<Listing, RegistryTrace> = {
  start: { listed: [], lastSeen: {}, deregistering: null, evicted: [] },
  next(before, event) {
    if (event.type === 'node.restarted' && event.node === 'registry') return { ...before, listed: [] }
    if (event.type === 'message.delivered' && event.to === 'registry' && event.message.type !== 'lookup') {
      const deregistering = event.message.type === 'cancel' ? event.from : null
      return { ...before, lastSeen: withKey(before.lastSeen, event.from, event.t), deregistering }
    }
    if (event.type !== 'node.context') return before
    const { listed } = registryFields.changedBy(event)
    if (listed) return { ...before, listed, evicted: [...before.evicted, ...evictedBy(event, before)] }
    return forgottenBy(event, before).length > 0 ? { ...before, evicted: [] } : before
  },
}

export interface RenewalCount {
  readonly renewals: number | null
  readonly threshold: number
  /** The registry's new state, held until the event that carries its count. */
  readonly newState: string | null
}

export const renewalCount: TraceFold<RenewalCount> = {
  start: { renewals: null, threshold: 0, newState: null },
  next(before, event) {
    if (!('node' in event) || event.node !== 'registry') return before
    if (event.type === 'node.restarted') return { ...before, renewals: null }
    if (event.type === 'node.state' && event.previous !== null) return { ...before, newState: event.state }
    if (event.type !== 'node.context') return before
    const { renewals = before.renewals, threshold = before.threshold } = registryFields.changedBy(event)
    return { renewals, threshold, newState: null }
  },
}

/** The join time of each instance that has not received a request yet (µs). */
export const newcomers: TraceFold<Readonly<Record<string, number>>, RegistryTrace> = {
  start: {},
  next(joinedAt, event) {
    if (event.type === 'node.joined') return withKey(joinedAt, event.node, event.t)
    const isFirstCall = event.type === 'message.sent' && event.message.type === 'request' && event.to in joinedAt
    return isFirstCall ? withoutKey(joinedAt, event.to) : joinedAt
  },
}

/** The instances whose link to the registry has been cut. */
export const cutOffInstances: TraceFold<readonly string[]> = {
  start: [],
  next(cut, event) {
    const node = event.type === 'intervention' ? /^cut registry--(\w+) /.exec(event.text)?.[1] : undefined
    return node === undefined ? cut : [...cut, node]
  },
}
