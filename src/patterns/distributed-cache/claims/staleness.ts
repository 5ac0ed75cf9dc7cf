// The monitors for outdated values in the cache: that they are invalidated, and that none outlives the TTL.

import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import { exercisedBy, HELD, type Monitor, NOT_EXERCISED, violatedBy } from '../../../sim/claim.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type CacheTrace, expiringKeyOf, type Values } from '../protocol/trace.ts'
import { type Copies, isOutdated, NO_COPIES, nextCopies, servedIn } from './copies.ts'

interface Invalidations {
  readonly copies: Copies
  /** When an expired value became stale. It still has not been invalidated. */
  readonly expired: EventRef | null
  /** True once an outdated value has reached the cache, whether or not it was stored. */
  readonly hasStaleSet: boolean
}

function nextInvalidations(before: Invalidations, event: TraceEvent<CacheTrace>, id: number): Invalidations {
  const copies = nextCopies(before.copies, event, id)
  const key = event.type === 'timer.fired' ? expiringKeyOf(event.timer) : null
  const isInvalidated = event.type === 'message.sent' && event.message.type === 'done'
  const expired = isInvalidated ? null : (before.expired ?? (key === null ? null : ownValue(copies.stale, key)) ?? null)
  const hasStaleSet = before.hasStaleSet || isStaleSet(event, copies)
  const isSame = copies === before.copies && expired === before.expired && hasStaleSet === before.hasStaleSet
  return isSame ? before : { copies, expired, hasStaleSet }
}

function isStaleSet(event: TraceEvent<CacheTrace>, { db }: Copies): boolean {
  if (event.type !== 'message.delivered' || event.message.type !== 'set') return false
  return isOutdated(db, event.message.key, event.message.value)
}

const HARMLESS: readonly InterventionKind[] = ['do', 'skew', 'fail']
const LOSSES: readonly InterventionKind[] = ['cut', 'partition', 'heal', 'drop', 'duplicate', 'traffic']

/**
 * Every outdated value is invalidated in time. A cache that is fed by events catches up after a fault. An app never repeats
 * an invalidation, so only faults that delay one are a reason to wait.
 */
export function invalidatedWithin(withinMs: number, catchesUp: boolean): Monitor<unknown> {
  const monitor = finishesInTime<Invalidations, CacheTrace>({
    start: { copies: NO_COPIES, expired: null, hasStaleSet: false },
    next: nextInvalidations,
    outstanding: ({ copies, expired }) => [...Object.values(copies.stale), ...(expired ? [expired] : [])],
    withinMs,
    lateMs: 0,
    ignoredFaults: { harmless: catchesUp ? HARMLESS : [...HARMLESS, ...LOSSES], observers: ['client'] },
    ...(!catchesUp && { outageMs: 0 }),
  })
  // An outdated value that the cache rejects leaves nothing to invalidate, but it tests the claim too.
  const judge: typeof monitor.judge = (progress) => {
    const judgement = monitor.judge(progress)
    return judgement === NOT_EXERCISED && progress.state.hasStaleSet ? HELD : judgement
  }
  return { ...monitor, judge }
}

interface Lifetimes {
  readonly copies: Copies
  /** The last value stored under each key. After a delete, it may still be served as a stale copy. */
  readonly stored: Values
  /** When each of those values became stale. Storing it again starts a new TTL. */
  readonly outdated: Readonly<Record<string, EventRef>>
  /** When each key's expiry timer is due (µs). */
  readonly expiresAt: Readonly<Record<string, number>>
  /** The trace event of the latest intervention. Clock drift moves timers without storing anything. */
  readonly intervention: number
  readonly evidence: readonly number[] | null
}

function nextLifetimes(before: Lifetimes, event: TraceEvent<CacheTrace>, id: number, ttlUs: number): Lifetimes {
  const now = { t: event.t, id }
  const served = servedIn(event)
  if (served) {
    const since = ownValue(before.outdated, served.key)
    return since && event.t > since.t + ttlUs ? { ...before, evidence: before.evidence ?? [since.id, id] } : before
  }
  if (event.type === 'intervention' || event.type === 'intervention.ended') return { ...before, intervention: id }
  const key = event.type === 'timer.set' ? expiringKeyOf(event.timer) : null
  if (key !== null && event.type === 'timer.set') {
    const isRenewed = event.cause !== before.intervention && ownValue(before.outdated, key)
    const outdated = isRenewed ? { ...before.outdated, [key]: now } : before.outdated
    return { ...before, outdated, expiresAt: { ...before.expiresAt, [key]: event.due } }
  }
  const copies = nextCopies(before.copies, event, id)
  if (copies === before.copies) return before
  const stored = { ...before.stored, ...copies.cache }
  const isNew = (entryKey: string) =>
    Object.hasOwn(copies.cache, entryKey) && ownValue(before.copies.cache, entryKey) !== stored[entryKey]
  const outdated = Object.keys(stored)
    .filter((entryKey) => isOutdated(copies.db, entryKey, stored[entryKey]))
    .map((entryKey) => [entryKey, isNew(entryKey) ? now : (ownValue(before.outdated, entryKey) ?? now)])
  return { ...before, copies, stored, outdated: Object.fromEntries(outdated) }
}

export const lifetimesFold = (ttlUs: number): TraceFold<Lifetimes, CacheTrace> => ({
  start: { copies: NO_COPIES, stored: {}, outdated: {}, expiresAt: {}, intervention: -1, evidence: null },
  next: (before, event, id) => nextLifetimes(before, event, id, ttlUs),
})

/**
 * No value is served, or kept, after it has been outdated for `ttlMs`, whatever faults are active. A paused cache cannot
 * remove anything, so a value whose timer is due in time is judged only by whether it is served.
 */
export function outdatedAtMost(ttlMs: number): Monitor<unknown> {
  const ttlUs = Math.ceil(ttlMs * US_PER_MS) + 1
  return exercisedBy<Lifetimes, CacheTrace>((_, { copies }) => Object.keys(copies.stale).length > 0, {
    ...lifetimesFold(ttlUs),
    judge: ({ copies, outdated, expiresAt, evidence }) => {
      if (evidence) return violatedBy(evidence)
      const [oldest] = Object.entries(outdated)
        .filter(([key]) => Object.hasOwn(copies.cache, key))
        .filter(([key, { t }]) => (ownValue(expiresAt, key) ?? Number.POSITIVE_INFINITY) > t + ttlUs)
        .map(([, since]) => since)
        .sort((a, b) => a.t - b.t)
      return oldest ? { verdict: 'pending', due: oldest.t + ttlUs, evidence: [oldest.id] } : HELD
    },
  })
}
