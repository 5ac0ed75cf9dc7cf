// The log shipper's claims (no log loss, eventual delivery) and the proxy's (availability, no duplicates, job completion).

import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { targetsNode } from '../../../pattern-parts/claims/monitors.ts'
import { operationsSucceed } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { peakRequestRate } from '../../../pattern-parts/claims/peakRequestRate.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { nodesOf } from '../content/topology.ts'
import type { SidecarSettings } from '../parameters.ts'
import { CIRCUIT_OPEN_MS, maxResponseMs } from '../protocol/forwarding.ts'
import { type SidecarTrace, timers } from '../protocol/trace.ts'
import { BATCH_SIZE } from '../protocol/volume.ts'
import { executedOrder, executions, logLines, removedLines } from './folds.ts'
import { explainLateLine, explainLostLine } from './logAccounts.ts'
import { podCalls } from './podCalls.ts'
import { explainDuplicateOrder, explainFailedCall, explainLingeringSidecar } from './proxyAccounts.ts'

const noLineLost = exercisedBy(
  (event) => removedLines(event).length > 0,
  safetyMonitor(logLines.start, (lines, event: TraceEvent<SidecarTrace>, id, violate) => {
    for (const line of removedLines(event)) {
      const written = lines.unshipped.get(line)
      if (written) violate(written.id, id)
    }
    return logLines.next(lines, event, id)
  }),
)

function linesArrive(settings: SidecarSettings, variant: string): Monitor<unknown> {
  const drainMs = (settings.diskSize / BATCH_SIZE + 2) * (2 * maxLatencyMs(settings) + 10)
  const shipMs = settings.shipInterval + drainMs
  return finishesInTime({
    ...logLines,
    // A line that is discarded stays in `unshipped`, and so misses its deadline.
    outstanding: ({ unshipped }) => unshipped,
    withinMs: 2 * shipMs,
    lateMs: shipMs,
    ignoredFaults: {
      harmless: ['do', 'skew', 'fail'],
      observers: ['client', 'collector'],
      nodes: nodesOf(settings, variant),
    },
  })
}

/** Tested by a timeout, after which the caller cannot know whether the order was executed. */
const executedOnce = exercisedBy(
  (event) => event.type === 'timer.fired' && event.node !== 'client' && timers.hasType(event.timer, 'patience'),
  safetyMonitor(executions.start, (before, event: TraceEvent<SidecarTrace>, id, violate) => {
    const order = executedOrder(event)
    const first = order === null ? undefined : before.first.get(order)
    if (first !== undefined) violate(first, id)
    return executions.next(before, event, id)
  }),
)

/** Each line takes a synchronous write of 1 ms. This many per second leave the disk time to serve the sidecar. */
const MAX_LINES_PER_SECOND = 500

/** When the app ended, and whether its sidecar has. */
interface Exits {
  readonly app: EventRef | null
  readonly sidecar: boolean
}

export const claims: readonly Claim<SidecarSettings>[] = [
  {
    id: 'no-log-lost',
    kind: 'safety',
    title: { en: 'No log loss', fr: 'Absence de perte de logs' },
    sentence: {
      en: 'A log line is removed from the volume only after the collector has received it.',
      fr: 'Une ligne de log n’est supprimée du volume qu’après sa réception par le collecteur.',
    },
    assumes: {
      en: 'No line is dropped when the volume is full, and the volume survives crashes.',
      fr: 'Aucune ligne n’est supprimée quand le volume est plein, et le volume survit aux crashs.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'oldest-thrown-away',
    explain: explainLostLine,
    candidates: ['keep-every-line'],
    variants: ['logShipper'],
    promised: ({ keepEveryLine }) => keepEveryLine,
    monitor: () => noLineLost,
  },
  {
    id: 'logs-arrive',
    kind: 'liveness',
    title: { en: 'Eventual log delivery', fr: 'Livraison des logs à terme' },
    sentence: {
      en: 'Every line written to the volume reaches the collector within a bounded time.',
      fr: 'Toute ligne écrite sur le volume parvient au collecteur dans un délai borné.',
    },
    assumes: {
      en: 'The collector is up and reachable, no line is discarded, and the app writes at most 500 lines per second.',
      fr: 'Le collecteur fonctionne et reste joignable, aucune ligne n’est supprimée faute de place, et l’application écrit au plus 500 lignes par seconde.',
    },
    tolerates: ['crash', 'restart', 'pause', 'skew', 'fail'],
    counterexample: 'collector-cut-off',
    explain: explainLateLine,
    variants: ['logShipper'],
    promised: (settings, _, interventions) =>
      !targetsNode(interventions, 'collector') &&
      settings.keepEveryLine &&
      peakRequestRate(settings, interventions) <= MAX_LINES_PER_SECOND,
    monitor: linesArrive,
  },
  operationsSucceed<SidecarSettings>({
    title: { en: 'Availability from startup', fr: 'Disponibilité dès le démarrage' },
    variants: ['proxy'],
    sentence: {
      en: 'While the pod and the service are up, every call through the sidecar succeeds, including the first ones after the pod starts and those in progress when it stops.',
      fr: 'Tant que le pod et le service fonctionnent, tout appel qui passe par le sidecar aboutit, y compris juste après le démarrage du pod et pendant son arrêt.',
    },
    assumes: {
      en: 'The sidecar is native. It never crashes or restarts unless the app does too. The service has enough spare capacity to respond well within the timeout.',
      fr: 'Le sidecar est natif. Il ne plante et ne redémarre qu’en même temps que l’application. Le service a assez de marge pour répondre bien avant le timeout.',
    },
    tolerates: ['crash', 'restart', 'skew'],
    counterexample: 'proxy-too-late',
    explain: explainFailedCall,
    candidates: ['native-sidecar'],
    promised: (settings, _, interventions) =>
      settings.nativeSidecar &&
      hasSpareCapacity(settings, interventions) &&
      // Kubernetes does not hold back a running app while only its sidecar restarts.
      !interventions.some(
        (one) => (one.kind === 'crash' || one.kind === 'restart') && targetsNode([one], 'app', 'sidecar'),
      ),
    // After a fault, the sidecar may still be starting, or a last timeout may open the circuit breaker.
    recoveryMs: ({ proxyStart, callTimeout }) => Math.max(proxyStart, callTimeout + CIRCUIT_OPEN_MS) + callTimeout,
    withinMs: maxResponseMs,
    scope: podCalls,
    nodes: nodesOf,
  }),
  {
    id: 'no-duplicate-order',
    kind: 'safety',
    title: { en: 'No duplicate orders', fr: 'Absence de commandes en double' },
    sentence: {
      en: 'The service executes each order at most once.',
      fr: 'Le service exécute chaque commande au plus une fois.',
    },
    assumes: {
      en: 'Neither the proxy nor the app retries, and the network does not duplicate messages.',
      fr: 'Ni le proxy ni l’application ne font de nouvelle tentative, et le réseau ne duplique aucun message.',
    },
    tolerates: ALL_BUT_DISK_LOSS.filter((kind) => kind !== 'duplicate'),
    counterexample: 'duplicate-orders',
    explain: explainDuplicateOrder,
    variants: ['proxy'],
    promised: ({ proxyRetries, appRetries }) => proxyRetries === 0 && appRetries === 0,
    monitor: () => executedOnce,
  },
  {
    id: 'job-completes',
    kind: 'liveness',
    title: { en: 'Job completion', fr: 'Terminaison du job' },
    sentence: {
      en: 'After the app exits, its sidecar exits too.',
      fr: 'Quand l’application se termine, son sidecar se termine aussi.',
    },
    assumes: { en: 'The sidecar is native.', fr: 'Le sidecar est natif.' },
    tolerates: ['skew', 'fail', 'slow', 'pause'],
    counterexample: 'job-never-ends',
    explain: explainLingeringSidecar,
    variants: ['proxy'],
    promised: ({ nativeSidecar }) => nativeSidecar,
    monitor: (settings, variant) =>
      finishesInTime<Exits>({
        start: { app: null, sidecar: false },
        next: (exits, event, id) => {
          if (event.type !== 'node.state') return exits
          const hasExited = event.state === 'ended'
          if (event.node === 'app') return { ...exits, app: hasExited ? { t: event.t, id } : null }
          return event.node === 'sidecar' ? { ...exits, sidecar: hasExited } : exits
        },
        outstanding: ({ app, sidecar }) => (app && !sidecar ? [app] : []),
        withinMs: 100,
        lateMs: 0,
        ignoredFaults: {
          harmless: ['do', 'skew', 'fail'],
          observers: ['client', 'sidecar2', 'service'],
          nodes: nodesOf(settings, variant),
        },
      }),
  },
]

/** Random arrivals can queue up this many calls at a service that is half idle. */
const RANDOM_BURST = 24

/** Whether the service is at least half idle, and can absorb the largest burst of calls within their timeout. */
function hasSpareCapacity(settings: SidecarSettings, interventions: readonly Intervention[]): boolean {
  const { serviceTime: workMs, workers } = settings
  const perMs = peakRequestRate(settings, interventions) / 1000
  const responseMs = 2 * maxLatencyMs(settings) + 4 * settings.proxyTime + 6 * workMs
  // The calls that waited for the pod to start arrive together.
  const waited = 2 * perMs * settings.proxyStart
  const typed = interventions.filter(({ kind }) => kind === 'ask').length
  const burst = Math.max(waited, perMs > 0 ? RANDOM_BURST : 0) + typed
  return (
    perMs * workMs < workers / 2 &&
    responseMs + (burst * workMs) / workers < settings.callTimeout &&
    burst < workers + settings.queue
  )
}
