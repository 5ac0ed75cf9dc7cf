// The monitors of completeness and accuracy: they compare the nodes that n1 declares dead with those that really are.

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { DISTURBED, exercisedBy, HELD, type Monitor } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  faultFreeSince,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import { CHECK_INTERVAL_MS, detectorFields } from '../protocol/detector.ts'
import { MONITOR } from '../protocol/messages.ts'
import type { HeartbeatTrace } from '../protocol/trace.ts'
import { peerIndex } from './fields.ts'
import { type Observations, observationsFold, restartGraceUs } from './observations.ts'

interface Detection {
  readonly disturbance: Disturbance
  readonly observed: Observations
  /** The timeout that the phi accrual detector has learned for each of the other nodes, in ms. */
  readonly learned: readonly number[]
}

/** Tested once the monitor has declared a failed server dead. */
export function detectsFailures(settings: HeartbeatSettings, variant: string): Monitor<unknown> {
  const fold = observationsFold(settings, variant)
  // The nodes serve no requests, ignore the time of day and use no disk.
  const trackDisturbance = createDisturbanceTracker({
    harmless: ['do', 'traffic', 'fail', 'skew', 'diskFull', 'diskSlow', 'diskLose', 'diskCorrupt'],
  })
  const tripMs = maxLatencyMs(settings)
  // In SWIM the last ack may travel through another server, and then a whole period must pass without one.
  const slackMs = CHECK_INTERVAL_MS + 10 + (variant === 'swim' ? 2 * (tripMs + settings.interval) : tripMs)
  const timeoutMs = (node: string, learned: readonly number[]) =>
    variant === 'phiAccrual'
      ? (learned[peerIndex(node)] ?? 0)
      : variant === 'swim'
        ? settings.suspicion
        : settings.timeout
  return exercisedBy<Detection, HeartbeatTrace>(
    (_, { observed }) => observed.declared.some((node) => node in observed.failed),
    {
      start: { disturbance: UNDISTURBED, observed: fold.start, learned: [] },
      next: (before, event, id) => {
        const disturbance = trackDisturbance(before.disturbance, event, id)
        const observed = fold.next(before.observed, event, id)
        const learned = detectorFields.changedBy(event).patience
        if (disturbance === before.disturbance && observed === before.observed && !learned) return before
        return { disturbance, observed, learned: learned ?? before.learned }
      },
      judge: ({ disturbance, observed: { failed, declared }, learned }) => {
        if (MONITOR in disturbance.down || !isFaultFree(disturbance, ['crash'])) return DISTURBED
        const [earliest] = Object.entries(failed)
          .filter(([node]) => !declared.includes(node))
          .map(([node, { t, id }]) => ({
            due: Math.max(t, faultFreeSince(disturbance)) + Math.ceil((timeoutMs(node, learned) + slackMs) * US_PER_MS),
            evidence: [id],
          }))
          .sort((one, other) => one.due - other.due)
        return earliest ? { verdict: 'pending', ...earliest } : HELD
      },
    },
  )
}

interface Accuracy {
  readonly observed: Observations
  readonly isPaused: boolean
  readonly falsePositive: number | null
}

/**
 * Violated when n1 declares a working node dead, or still does so once a restarted node has had time to be heard. Tested once
 * n1 has waited for a sign of life and received it.
 */
export function hasNoFalsePositives(settings: HeartbeatSettings, variant: string): Monitor<unknown> {
  const fold = observationsFold(settings, variant)
  return exercisedBy<Accuracy, HeartbeatTrace>((event) => event.type === 'message.delivered' && event.to === MONITOR, {
    start: { observed: fold.start, isPaused: false, falsePositive: null },
    next: (before, event, id) => {
      const observed = fold.next(before.observed, event, id)
      if (observed === before.observed) return before
      const isPaused = observed.lastPause === before.observed.lastPause ? before.isPaused : event.type === 'node.paused'
      return {
        observed,
        isPaused,
        falsePositive: before.falsePositive ?? (observed.falsePositives > before.observed.falsePositives ? id : null),
      }
    },
    judge: ({ observed: { declared, failed, restarts }, isPaused, falsePositive }) => {
      if (falsePositive !== null) return { verdict: 'violated', evidence: [falsePositive] }
      const [restart] = declared
        .flatMap((node) => (node in failed ? [] : (restarts[node] ?? [])))
        .sort((a, b) => a.t - b.t)
      if (!restart || isPaused) return HELD
      return {
        verdict: 'held',
        deadline: { due: restart.t + restartGraceUs(settings, variant), evidence: [restart.id] },
      }
    },
  })
}
