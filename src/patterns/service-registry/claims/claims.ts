// Callers learn about dead and new instances, and keep working when the registry fails.

import { utilization } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { targetsNode } from '../../../pattern-parts/claims/monitors.ts'
import { peakRequestRate } from '../../../pattern-parts/claims/peakRequestRate.ts'
import { succeedDespite } from '../../../pattern-parts/claims/succeedDespite.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Claim } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { RegistrySettings } from '../parameters.ts'
import { isConsul, leaseDurationMs, maxEvictions, RENEWAL_WINDOW_MS, shouldPreserve } from '../protocol/leases.ts'
import { explainCallToDead, explainFailedRequest, explainUndiscovered } from './accounts.ts'
import { isServer, newcomerIsCalled, noCallToDeadServer, propagationMs } from './monitors.ts'

/** Whether one pass evicts all the instances that crash, however the others join and leave. */
function evictsCrashed(settings: RegistrySettings, interventions: readonly Intervention[]): boolean {
  if (isConsul(settings)) return true
  const count = (kind: string) =>
    new Set(
      interventions.flatMap((one) =>
        'node' in one && (one.kind === 'do' ? one.action : one.kind) === kind ? [one.node] : [],
      ),
    ).size
  const servers = settings.servers
  const renewMs = settings.renewInterval
  const crashed = Math.max(1, count('crash'))
  const staying = servers - count('leave')
  // With enough jitter, every instance may have one renewal slip into the next window.
  const perServer = Math.floor(RENEWAL_WINDOW_MS / renewMs) - (100 * settings.jitter > renewMs ? 1 : 0)
  const renewals = Math.max(0, staying - crashed) * perServer
  const expected = servers + Math.min(1, count('join'))
  return crashed <= maxEvictions(staying) && !shouldPreserve(renewals, expected, settings)
}

/** Whether a healthy instance's lease never expires, and the registry's expectations follow its list. */
function hasSoundLeases(settings: RegistrySettings): boolean {
  const { lease, renewInterval, expectsStruckOut } = settings
  const renewMs = renewInterval
  const outlastsRenewal = lease >= Math.max(2 * renewMs, renewMs + 2 * maxLatencyMs(settings))
  return outlastsRenewal && (isConsul(settings) || !expectsStruckOut)
}

const deadInstancesAreEvicted: Claim<RegistrySettings> = {
  id: 'no-call-to-the-long-dead',
  kind: 'safety',
  title: { en: 'Eviction of dead instances', fr: 'Éviction des instances en panne' },
  sentence: {
    en: 'Within a bounded time, callers stop sending requests to an instance that is down. Its lease must expire, the registry must evict it, and callers must refresh their cache.',
    fr: 'Dans un délai borné, les appelants cessent d’envoyer des requêtes à une instance en panne. Il faut que son bail expire, que le registre l’évince, puis que les appelants rafraîchissent leur cache.',
  },
  assumes: {
    en: 'The only faults are instance crashes, and there are too few to trigger self-preservation. A lease lasts at least two heartbeat intervals. The “Count evicted instances” setting is off.',
    fr: 'Les seules pannes sont des crashs d’instances, trop peu nombreux pour déclencher l’autopréservation. Un bail dure au moins deux intervalles de heartbeat. L’option « Compter les instances évincées » est désactivée.',
  },
  tolerates: ['crash', 'restart', 'fail'],
  counterexample: 'two-die',
  explain: explainCallToDead,
  candidates: ['always-evict', 'consul'],
  promised: (settings, _, interventions) =>
    hasSoundLeases(settings) &&
    evictsCrashed(settings, interventions) &&
    interventions.every((one) => one.kind !== 'crash' || isServer(one.node)),
  monitor: noCallToDeadServer,
}

const newInstancesAreDiscovered: Claim<RegistrySettings> = {
  id: 'newcomer-is-found',
  kind: 'liveness',
  title: { en: 'Discovery of new instances', fr: 'Découverte des nouvelles instances' },
  sentence: {
    en: 'Callers soon send requests to a new instance, with no change to their configuration.',
    fr: 'Les appelants envoient rapidement des requêtes à une nouvelle instance, sans qu’il faille les reconfigurer.',
  },
  assumes: {
    en: 'The registry is up, callers get its list before they time out, and a lease lasts at least two heartbeat intervals.',
    fr: 'Le registre fonctionne, les appelants reçoivent sa liste avant leur timeout, et un bail dure au moins deux intervalles de heartbeat.',
  },
  tolerates: ['crash', 'restart', 'pause', 'skew', 'fail'],
  counterexample: 'registry-down',
  explain: explainUndiscovered,
  promised: (settings, _, interventions) =>
    hasSoundLeases(settings) &&
    (settings.clientCache || 2 * maxLatencyMs(settings) < settings.callTimeout) &&
    !targetsNode(interventions, 'registry'),
  monitor: newcomerIsCalled,
}

/** Whether half of the instances can do all the work, and a call usually ends well within its timeout. */
function hasSpareCapacity(settings: RegistrySettings, interventions: readonly Intervention[]): boolean {
  const half = Math.floor(settings.servers / 2)
  const responseMs = 4 * maxLatencyMs(settings) + 6 * settings.serviceTime
  const load = utilization({ ...settings, requestRate: peakRequestRate(settings, interventions) })
  return load < half / 2 && responseMs < settings.callTimeout && settings.queue >= 16
}

/** Whether Eureka notices that renewals are missing before a lease can expire. That takes up to two windows. */
function preservesInTime(settings: RegistrySettings): boolean {
  const renewMs = settings.renewInterval
  return (
    settings.selfPreservation &&
    !isConsul(settings) &&
    renewMs <= RENEWAL_WINDOW_MS &&
    leaseDurationMs(settings, true) - renewMs >= 2 * RENEWAL_WINDOW_MS
  )
}

/** A restarted registry starts empty, and hands out an empty list if the instances cannot reach it to register again. */
function mayLoseItsList(interventions: readonly Intervention[]): boolean {
  const restarts = interventions.some((one) => one.kind === 'restart' && one.node === 'registry')
  return restarts && interventions.some(({ kind }) => kind === 'cut' || kind === 'partition')
}

const requestsSucceed = succeedDespite<RegistrySettings>(() => ['registry'], {
  title: { en: 'Availability despite registry failure', fr: 'Disponibilité malgré une panne du registre' },
  sentence: {
    en: 'As long as the instances are healthy, requests succeed, even if the registry is down or unreachable.',
    fr: 'Tant que les instances sont saines, les requêtes aboutissent, même si le registre est en panne ou injoignable.',
  },
  assumes: {
    en: 'Callers cache the list and do not crash. With Eureka, leases are long enough for self-preservation to start before any of them expires. The registry may restart or a link may be cut, but not both in the same run. No instance joins or leaves, and half of the instances are enough to handle the load.',
    fr: 'Les appelants gardent la liste en cache et ne plantent pas. Avec Eureka, les baux sont assez longs pour que l’autopréservation se déclenche avant leur expiration. Le registre peut redémarrer ou un lien peut être coupé, mais pas les deux dans la même simulation. Aucune instance n’est ajoutée ni retirée, et la moitié des instances suffit à absorber la charge.',
  },
  tolerates: ['crash', 'restart', 'pause', 'partition', 'cut', 'heal'],
  counterexample: 'registry-down-without-copy',
  explain: explainFailedRequest,
  candidates: ['cache-list', 'self-preservation'],
  promised: (settings, _, interventions) =>
    settings.clientCache &&
    preservesInTime(settings) &&
    hasSoundLeases(settings) &&
    !mayLoseItsList(interventions) &&
    hasSpareCapacity(settings, interventions) &&
    !targetsNode(interventions, 'client', 'router') &&
    !interventions.some(({ kind }) => kind === 'do'),
  recoveryMs: (settings) => settings.callTimeout + propagationMs(settings),
  withinMs: (settings) => 2 * settings.callTimeout + 2 * maxLatencyMs(settings),
})

export const claims: readonly Claim<RegistrySettings>[] = [
  deadInstancesAreEvicted,
  newInstancesAreDiscovered,
  requestsSucceed,
]
