// The liveness claim: how long the service may take to recover, and under which load it must.

import { backoffMs } from '../../../pattern-parts/algorithms/retryPolicy.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { MAX_GRACE_MS, operationsSucceed } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { largestManualBurst } from '../../../pattern-parts/claims/typedRequests.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { BUDGET_WINDOW_S, type RetrySettings, retryPolicyOf } from '../parameters.ts'
import { explainFailedRequest } from './accounts.ts'

const MAX_UTILIZATION = 0.55
const LARGEST_DRAW = 0xffff_ffff

/** Mean time between two responses of a fully loaded service, in ms. */
function msPerAttempt(settings: RetrySettings): number {
  return meanWorkMs(settings.serviceTime, settings) / settings.workers
}

function utilization(settings: RetrySettings, attemptsPerRequest: number): number {
  return (settings.requestRate * attemptsPerRequest * msPerAttempt(settings)) / 1000
}

/** Attempts per request in the long run, if every attempt fails. */
function amplification({ retryBudget, retryPercent, maxAttempts }: RetrySettings): number {
  return Math.min(maxAttempts, retryBudget ? 1 + retryPercent / 100 : Number.POSITIVE_INFINITY)
}

/** Time to drain a full queue under normal traffic, in ms. Infinite if even first attempts overload the service. */
function drainMs(settings: RetrySettings): number {
  const timeFor = (extraAttempts: number, attemptsPerRequest: number) => {
    const spare = Math.max(0, 1 - utilization(settings, attemptsPerRequest))
    return ((settings.queue + 1 + extraAttempts) * msPerAttempt(settings)) / spare
  }
  const unlimited = timeFor(0, settings.maxAttempts)
  // If retries alone can keep the queue full, allow the time that the service would need without them.
  if (!settings.retryBudget) return Number.isFinite(unlimited) ? unlimited : timeFor(0, 1)
  // The client may spend a whole window's budget while the queue drains.
  const earned = (settings.requestRate * BUDGET_WINDOW_S * settings.retryPercent) / 100
  return Math.min(unlimited, timeFor(earned + settings.retryReserve, 1))
}

/** Upper bound on the duration of a request, including all attempts and backoff delays, in ms. */
function longestCallMs(settings: RetrySettings, variant: string): number {
  const { maxAttempts, backoff } = retryPolicyOf(settings, variant)
  let totalMs = maxAttempts * settings.callTimeout
  let delayMs = 0
  for (let retry = 1; backoff && retry < maxAttempts; retry++) {
    delayMs = backoffMs(backoff, retry, delayMs, LARGEST_DRAW)
    totalMs += delayMs
  }
  return Math.ceil(totalMs) + 1
}

/** True if the queue and the timeout can absorb the bursts of normal traffic. */
function absorbsBursts(settings: RetrySettings, interventions: readonly Intervention[]): boolean {
  const timeoutMs = settings.callTimeout
  // In median service times. At MAX_UTILIZATION, a longer backlog is vanishingly unlikely.
  const usual = settings.arrivals === 'poisson' ? 24 : 12
  const backlog = Math.max(usual, usual / 2 + 2 * largestManualBurst(interventions, timeoutMs))
  // Network jitter can deliver together all requests that were sent within its range.
  const bunched = (settings.requestRate * 5 * settings.jitter) / 1000
  return settings.queue >= backlog + bunched && 2 * maxLatencyMs(settings) + backlog * settings.serviceTime < timeoutMs
}

export const recovers = operationsSucceed<RetrySettings>({
  id: 'recovers',
  hasNoNearMisses: true,
  title: { en: 'Recovery after overload or outage', fr: 'Rétablissement après surcharge ou panne' },
  sentence: {
    en: 'Every request succeeds, except during a traffic spike or an outage and while the queue drains afterwards.',
    fr: 'Toutes les requêtes aboutissent, sauf pendant un pic de trafic ou une panne. Le retour à la normale a lieu une fois la file vidée.',
  },
  assumes: {
    en: `The service must have spare capacity: even with retries, it is busy no more than about half the time. This usually requires a retry budget. A normal burst of requests neither fills the queue nor causes timeouts, and no error is permanent. Draining a full queue, retries included, takes at most ${MAX_GRACE_MS / 1000} s.`,
    fr: `Le service doit avoir de la marge : même avec les retries, son taux d’occupation ne dépasse guère 50 %. Cela demande en général un budget de retries. Une rafale ordinaire ne remplit pas la file et ne provoque pas de timeout, et aucune erreur n’est permanente. Une file pleine se vide en ${MAX_GRACE_MS / 1000} s au plus, retries compris.`,
  },
  counterexample: 'rush-without-budget',
  explain: explainFailedRequest,
  candidates: ['retry-budget', 'drop-expired', 'backoff'],
  promised: (settings, _, interventions) =>
    utilization(settings, amplification(settings)) <= MAX_UTILIZATION &&
    absorbsBursts(settings, interventions) &&
    !interventions.some(({ kind }) => kind === 'do'),
  recoveryMs: (settings, variant) => drainMs(settings) + longestCallMs(settings, variant),
  withinMs: longestCallMs,
  acceptsEarlyRecovery: true,
})
