// The monitor of termination: while a busy proposer can reach a majority in time, some proposer returns a value.

import { ids } from '../../../pattern-parts/topologies.ts'
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED, SUSPENDED } from '../../../sim/claim.ts'
import type { Intervention, LinkSelector } from '../../../sim/intervention.ts'
import { findBarrier, selectsLink } from '../../../sim/interventions/activeFaults.ts'
import type { Disturbance } from '../../../sim/interventions/disturbance.ts'
import { createDisturbanceTracker, faultFreeSince, UNDISTURBED } from '../../../sim/interventions/disturbance.ts'
import { US_PER_MS, US_PER_S } from '../../../sim/time.ts'
import { type PaxosSettings, phaseMs } from '../parameters.ts'
import { majorityOf } from '../protocol/messages.ts'

const WITHIN_US = 5 * US_PER_S

/** True if the deadline leaves time for enough attempts that backoff is all but certain to end a duel. */
export function allowsManyAttempts(settings: PaxosSettings, interventions: readonly Intervention[]): boolean {
  const lastingDelaysUs = interventions.map((fault) =>
    fault.kind === 'delay' && (fault.to ?? Number.POSITIVE_INFINITY) - fault.from >= WITHIN_US ? fault.byUs : 0,
  )
  const delayMs = lastingDelaysUs.reduce((sum, us) => sum + us, 0) / US_PER_MS
  return settings.timeout <= 1000 && phaseMs(settings) + 2 * delayMs <= 200
}

/** True if the acceptors may respond too late even without a fault. */
const isTimeoutTooShort = (settings: PaxosSettings) => phaseMs(settings) >= settings.timeout

function reachesMajority(proposer: string, { faults, down }: Disturbance, settings: PaxosSettings): boolean {
  const isHealthy = (node: string) =>
    !(node in down || faults.paused.includes(node) || faults.diskFull.includes(node)) &&
    [faults.slow, faults.diskSlow, faults.drift].every((factors) => (factors[node] ?? 1) === 1)
  const addedMs = (from: string, to: string) => {
    const applies = (link: LinkSelector) => selectsLink(link, from, to)
    const isUnreliable = [...faults.drops.map(({ link }) => link), ...faults.reorders].some(applies)
    if (isUnreliable || findBarrier(faults, from, to)) return Number.POSITIVE_INFINITY
    return faults.delays.reduce((sum, { link, byUs }) => sum + (applies(link) ? byUs / US_PER_MS : 0), 0)
  }
  const respondsInTime = (acceptor: string) =>
    isHealthy(acceptor) &&
    phaseMs(settings) + addedMs(proposer, acceptor) + addedMs(acceptor, proposer) < settings.timeout
  return (
    isHealthy(proposer) && ids('a', settings.acceptors).filter(respondsInTime).length >= majorityOf(settings.acceptors)
  )
}

interface OpenRequest {
  readonly operation: number
  readonly proposer: string
  readonly t: number
  readonly eventId: number
}

interface Progress {
  readonly disturbance: Disturbance
  readonly open: readonly OpenRequest[]
  /** When the countdown last restarted (µs): at a returned value, or at a change in the faults. */
  readonly since: number
  readonly isTested: boolean
}

export function termination(settings: PaxosSettings, withinUs = WITHIN_US): Monitor<Progress> {
  const trackDisturbance = createDisturbanceTracker({ harmless: ['skew', 'duplicate', 'traffic'] })
  return {
    start: { disturbance: UNDISTURBED, open: [], since: 0, isTested: false },
    next: (before, event, eventId) => {
      const disturbance = trackDisturbance(before.disturbance, event, eventId)
      const after = disturbance === before.disturbance ? before : { ...before, disturbance }
      const restartAt = (t: number) => ({ ...after, since: Math.max(before.since, t) })
      if (event.type === 'operation.invoked')
        return {
          ...after,
          open: [...before.open, { operation: event.id, proposer: event.client, t: event.t, eventId }],
        }
      if (event.type === 'operation.completed') {
        const open = before.open.filter(({ operation }) => operation !== event.id)
        return event.outcome === 'ok' ? { ...restartAt(event.t), open, isTested: true } : { ...after, open }
      }
      // Only a change restarts the countdown, because a constant delay would otherwise postpone it forever.
      const hasChanged = disturbance.last !== before.disturbance.last || event.type.endsWith('.delayed')
      return hasChanged ? restartAt(faultFreeSince(disturbance)) : after
    },
    judge: ({ disturbance, open, since, isTested }) => {
      if (open.length === 0) return isTested ? HELD : NOT_EXERCISED
      const viable = open.filter(({ proposer }) => reachesMajority(proposer, disturbance, settings))
      // A proposer whose clock runs fast barely backs off, so it may interrupt every ballot of the others.
      const hasFastClock = open.some(({ proposer }) => (disturbance.faults.drift[proposer] ?? 1) > 1)
      if (!viable[0] && isTimeoutTooShort(settings)) return SUSPENDED
      if (!viable[0] || hasFastClock) return DISTURBED
      const due = Math.max(since, viable[0].t) + withinUs
      return { verdict: 'pending', due, evidence: viable.map(({ eventId }) => eventId) }
    },
  }
}
