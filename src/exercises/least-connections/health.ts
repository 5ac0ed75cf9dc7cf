// The reference model of one server's health, given the checks that the load balancer has sent it and their replies.
import type { LoadBalancingSettings } from '../../patterns/load-balancing/parameters.ts'
import type { CheckReply } from '../../patterns/load-balancing/protocol/trace.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import { US_PER_MS } from '../../sim/time.ts'

export interface Health {
  readonly isInRotation: boolean
  /** The number of consecutive health checks that have contradicted `isInRotation`. */
  readonly streak: number
  /** Null before the first health check. */
  readonly lastCheck: EventRef | null
  /** The `call` of the last health check, until its reply arrives, however late. */
  readonly unanswered: number | null
  /** True until the result of the last health check has been counted. */
  readonly isAwaited: boolean
}

export const INITIAL_HEALTH: Health = {
  isInRotation: true,
  streak: 0,
  lastCheck: null,
  unanswered: null,
  isAwaited: false,
}

function afterResult(health: Health, hasPassed: boolean, settings: LoadBalancingSettings): Health {
  const streak = hasPassed === health.isInRotation ? 0 : health.streak + 1
  const isEnough = streak >= (hasPassed ? settings.healthyThreshold : settings.unhealthyThreshold)
  return { ...health, isAwaited: false, ...(isEnough ? { isInRotation: hasPassed, streak: 0 } : { streak }) }
}

/** Counts the awaited health check as failed if it has timed out by the time `t` (µs). */
export function healthAt(health: Health, t: number, settings: LoadBalancingSettings): Health {
  const hasExpired = health.lastCheck !== null && t >= health.lastCheck.t + settings.checkTimeout * US_PER_MS
  return health.isAwaited && hasExpired ? afterResult(health, false, settings) : health
}

export function afterCheck(health: Health, check: EventRef, call: number, settings: LoadBalancingSettings): Health {
  return { ...healthAt(health, check.t, settings), lastCheck: check, unanswered: call, isAwaited: true }
}

export function afterReply(before: Health, message: CheckReply, t: number, settings: LoadBalancingSettings): Health {
  if (message.call !== before.unanswered) return before
  const health = { ...healthAt(before, t, settings), unanswered: null }
  return health.isAwaited ? afterResult(health, message.type === 'healthy', settings) : health
}
