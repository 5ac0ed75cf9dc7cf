// The bulkhead's claims: a fault in one service does not affect the other, and no service exceeds its concurrency limit.

import { largestManualBurst } from '../../../pattern-parts/claims/typedRequests.ts'
import { LOSS } from '../../../pattern-parts/goals.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { type Claim, exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { BulkheadSettings } from '../parameters.ts'
import { hasBulkheads, poolLimits, SERVICES, serviceOf } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'
import { explainFailedCheckout, explainTooManyCalls } from './accounts.ts'
import { faultIsolationMonitor } from './faultIsolation.ts'
import { callsOfPool, type ServiceCalls, serviceCallsFold } from './serviceCalls.ts'

/** Counts calls at the services, not in the app's pools. Tested once the limit is reached or the app rejects a call. */
function concurrencyLimitMonitor(settings: BulkheadSettings, variant: string): Monitor<unknown> {
  const { maxSize } = poolLimits(settings, variant)
  const isIsolated = hasBulkheads(settings, variant)
  const loadAfter = (event: TraceEvent<BulkheadTrace>, calls: ServiceCalls) =>
    event.type === 'message.delivered' ? callsOfPool(calls, event.to, isIsolated).length : 0
  return exercisedBy(
    (event, { state }) =>
      loadAfter(event, state) >= maxSize || (event.type === 'message.sent' && event.message.type === 'rejected'),
    safetyMonitor<ServiceCalls, BulkheadTrace>(serviceCallsFold.start, (before, event, id, violate) => {
      const calls = serviceCallsFold.next(before, event, id)
      if (loadAfter(event, calls) > maxSize) violate(id)
      return calls
    }),
  )
}

/** The longest time that a call holds its permit, in ms, with `calls` concurrent calls and no faults. */
function maxHoldMs(settings: BulkheadSettings, calls: number): number {
  const turns = Math.ceil(calls / settings.workers)
  // Work takes up to 2.8 times its usual length (serviceTime.ts).
  return 2 * maxLatencyMs(settings) + 2.8 * settings.serviceTime * turns
}

/** True if calls to `a` can never need more permits than its bulkhead has. */
function hasCapacityForA(settings: BulkheadSettings, variant: string, interventions: readonly Intervention[]): boolean {
  if (!hasBulkheads(settings, variant) || settings.arrivals === 'poisson') return false
  // In a real system, calls waiting for a permit for `b` would block the caller's threads, which `a` needs too.
  if (variant === 'semaphore' && settings.maxWaitDuration > 0) return false
  const { coreSize } = poolLimits(settings, variant)
  const holdMs = maxHoldMs(settings, coreSize)
  // Requests start at least half an interval apart, and network jitter can bring them closer together.
  const minGapMs = 500 / Math.max(1, settings.requestRate)
  const maxConcurrent = 1 + Math.floor((holdMs + 5 * settings.jitter) / minGapMs)
  const typedForA = interventions.filter(
    (intervention) => intervention.kind === 'ask' && serviceOf(Object.fromEntries(intervention.arguments)) === 'a',
  )
  const typed = largestManualBurst(typedForA, holdMs + 5 * settings.jitter)
  const needed = (settings.requestRate === 0 ? 0 : Math.ceil((maxConcurrent * settings.shareOfA) / 100)) + typed
  const capacity = Math.min(coreSize, settings.workers + settings.queue)
  return needed <= capacity && holdMs < settings.callTimeout
}

const affectsOnlyB = (interventions: readonly Intervention[]) =>
  interventions.every((intervention) => {
    if ('link' in intervention) return intervention.link.a === 'b' || intervention.link.b === 'b'
    return 'node' in intervention
      ? intervention.node === 'b'
      : intervention.kind === 'heal' || intervention.kind === 'ask'
  })

/** Whether every call that reaches a service is answered before the app's timeout. */
function isNeverAbandoned(
  settings: BulkheadSettings,
  variant: string,
  interventions: readonly Intervention[],
): boolean {
  const { coreSize, queueSize, maxSize } = poolLimits(settings, variant)
  // A thread pool's timeout includes the wait for a thread, and a lost message makes that wait last almost until the timeout.
  const turnsInQueue = variant === 'threadPool' ? Math.ceil(queueSize / coreSize) : 0
  const losesMessages = interventions.some(({ kind }) => LOSS.includes(kind))
  if (turnsInQueue > 0 && losesMessages) return false
  return (1 + turnsInQueue) * maxHoldMs(settings, SERVICES.length * maxSize) < settings.callTimeout
}

export const claims: readonly Claim<BulkheadSettings>[] = [
  {
    id: 'a-unharmed',
    kind: 'safety',
    title: { en: 'Fault isolation of @a', fr: 'Isolation de @a face aux pannes' },
    sentence: {
      en: 'Whatever happens to @b, every request that needs @a succeeds before the client’s timeout. Requests that meet a fault elsewhere do not count.',
      fr: 'Quoi qu’il arrive à @b, toute requête destinée à @a aboutit avant le timeout du client. Les requêtes qui subissent une autre panne ne comptent pas.',
    },
    assumes: {
      en: 'Each service has its own bulkhead. @a and its bulkhead have enough capacity, even for a burst. No call blocks the caller’s thread while waiting for a permit. Faults affect only @b.',
      fr: 'Chaque service a son bulkhead. @a et son bulkhead ont une capacité suffisante, même en cas de rafale. Aucun appel ne bloque le thread de l’appelant en attendant un permis. Les pannes ne touchent que @b.',
    },
    tolerates: ['crash', 'restart', 'pause', 'slow', 'cut', 'drop', 'duplicate', 'delay', 'reorder', 'fail', 'heal'],
    counterexample: 'one-hold',
    explain: explainFailedCheckout,
    candidates: ['bulkheads', 'thread-pools'],
    promised: (settings, variant, interventions) =>
      hasCapacityForA(settings, variant, interventions) && affectsOnlyB(interventions),
    monitor: faultIsolationMonitor,
  },
  {
    id: 'never-more-than-allowed',
    kind: 'safety',
    title: { en: 'Concurrency limit', fr: 'Limite de concurrence' },
    sentence: {
      en: 'A service never has more calls in progress or queued than the shop’s pool allows. If two services share a pool, the limit applies to their total.',
      fr: 'Un service n’a jamais plus d’appels en cours ou en file que le pool de la boutique n’en autorise. Si deux services partagent un pool, la limite porte sur leur total.',
    },
    assumes: {
      en: 'No call times out while the service is still processing it. Otherwise, its permit would be released while the work continues. With a thread pool, the network must not lose messages either. A lost message blocks a thread, so the calls in the queue start late and may time out.',
      fr: 'Aucun appel n’expire pendant que le service le traite. Sinon, son permis serait rendu alors que le travail continue. Avec un pool de threads, il faut aussi qu’aucun message ne se perde. Un message perdu bloque un thread : les appels en file partent alors en retard et peuvent dépasser leur timeout.',
    },
    tolerates: ['partition', 'heal', 'cut', 'drop', 'skew', 'fail'],
    counterexample: 'given-up-and-going-on',
    explain: explainTooManyCalls,
    candidates: ['long-timeout'],
    promised: isNeverAbandoned,
    monitor: concurrencyLimitMonitor,
  },
]
