// The claims and their assumptions. The monitors are in safety.ts and recovery.ts.

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Claim } from '../../../sim/claim.ts'
import type { Intervention, InterventionKind } from '../../../sim/intervention.ts'
import type { BreakerSettings } from '../parameters.ts'
import { maxDrainMs, maxServiceTimeMs, QUEUE_PER_WORKER } from '../protocol/service.ts'
import { automaticRecovery } from './recovery.ts'
import { explainNoRecovery } from './recoveryAccount.ts'
import { noCallsWhileOpen, probeLimit, protectsFailingService } from './safety.ts'
import { explainCallWhileOpen, explainExtraProbe, explainUnprotectedService } from './safetyAccounts.ts'

// Every fault except duplicated messages and an inaccurate clock.
const TOLERATED_FAULTS: readonly InterventionKind[] = [
  'crash',
  'restart',
  'pause',
  'slow',
  'partition',
  'heal',
  'cut',
  'drop',
  'delay',
  'reorder',
  'dropMessage',
  'delayMessage',
  'diskLose',
  'diskCorrupt',
  'diskFull',
  'diskSlow',
  'fail',
]

/** True if a healthy service can drain its queue while the breaker is open, then answer a round of probes in time. */
function healthyServicePassesProbes(settings: BreakerSettings, variant: string): boolean {
  if (variant === 'timed') return true
  const workers = settings.serviceWorkers
  const turns = Math.ceil(settings.permittedNumberOfCallsInHalfOpenState / workers)
  const longestMs = 2 * maxLatencyMs(settings) + turns * maxServiceTimeMs(settings)
  const countsSlowCalls = variant === 'rate' || variant === 'adaptive'
  const limitMs = countsSlowCalls
    ? Math.min(settings.callTimeout, settings.slowCallDurationThreshold)
    : settings.callTimeout
  const load = (settings.requestRate * settings.serviceTime) / 1000 / workers
  const drains = settings.waitDurationInOpenState >= maxDrainMs(settings) || load <= 0.25
  return turns <= 1 + QUEUE_PER_WORKER && longestMs < limitMs && drains
}

const crashesBreaker = (interventions: readonly Intervention[]) =>
  interventions.some((one) => one.kind === 'crash' && one.node === 'breaker')

/** True if an operator forces the breaker closed, or resets it while it may lag and so lose later failures. */
function overridesBreaker(interventions: readonly Intervention[]): boolean {
  const does = (action: string) => interventions.some((one) => one.kind === 'do' && one.action === action)
  const mayLag = interventions.some(
    (one) => ['pause', 'slow', 'slowCall'].includes(one.kind) && 'node' in one && one.node === 'breaker',
  )
  return does('forceClose') || (does('reset') && mayLag)
}

export const claims: readonly Claim<BreakerSettings>[] = [
  {
    id: 'open-lets-nothing-through',
    title: { en: 'No calls while open', fr: 'Aucun appel à l’état ouvert' },
    kind: 'safety',
    sentence: {
      en: 'Once open, the breaker sends the service nothing until the open period ends or an operator acts.',
      fr: 'Une fois ouvert, le disjoncteur n’envoie rien au service avant la fin de la période d’ouverture ou l’intervention d’un opérateur.',
    },
    assumes: {
      en: 'The breaker’s clock is accurate, and the breaker does not crash, since a restart would close it.',
      fr: 'Le disjoncteur a une horloge juste et ne plante pas, car un redémarrage le refermerait.',
    },
    tolerates: [...TOLERATED_FAULTS, 'duplicate', 'skew'],
    counterexample: 'fast-clock',
    explain: explainCallWhileOpen,
    promised: (_settings, _variant, interventions) => !crashesBreaker(interventions),
    monitor: noCallsWhileOpen,
  },
  {
    id: 'half-open-limits-probes',
    title: { en: 'Half-open probe limit', fr: 'Limite d’appels de test à l’état semi-ouvert' },
    kind: 'safety',
    sentence: {
      en: 'Each time the breaker is half-open, it sends the service no more than the permitted number of probes.',
      fr: 'À chaque passage à l’état semi-ouvert, le disjoncteur n’envoie pas au service plus d’appels de test que le nombre autorisé.',
    },
    assumes: {
      en: 'The network does not duplicate messages.',
      fr: 'Le réseau ne duplique pas les messages.',
    },
    tolerates: [...TOLERATED_FAULTS, 'skew', 'drift'],
    counterexample: 'copied-probes',
    explain: explainExtraProbe,
    variants: ['rate', 'consecutive', 'count', 'adaptive'],
    promised: () => true,
    monitor: probeLimit,
  },
  {
    id: 'recovers',
    title: { en: 'Automatic recovery', fr: 'Rétablissement automatique' },
    kind: 'liveness',
    sentence: {
      en: 'Once the service has recovered, the breaker closes within one open period and two rounds of probes. The first round may still fail, while the service drains its queue.',
      fr: 'Une fois le service rétabli, il faut au plus une période d’ouverture et deux séries d’appels de test pour que le disjoncteur se referme. La première série peut encore échouer, le temps que le service vide sa file.',
    },
    assumes: {
      en: 'No other fault is active, and calls keep arriving. The service can drain its queue while the breaker is open. It then answers every probe fast enough that none times out or counts as slow.',
      fr: 'Aucune autre panne n’est en cours et les appels continuent d’arriver. Le service peut vider sa file pendant que le disjoncteur est ouvert, et répondre à temps à toute une série d’appels de test.',
    },
    tolerates: [...TOLERATED_FAULTS, 'duplicate', 'skew', 'drift'],
    failure: {
      en: 'No fault is active any more, but too few calls have succeeded for the breaker to close.',
      fr: 'Les pannes sont terminées, mais trop peu d’appels ont réussi pour que le disjoncteur se referme.',
    },
    suspension: {
      en: 'The breaker needs calls in order to close. Its time limit starts with the first call after traffic is back to normal.',
      fr: 'Le disjoncteur a besoin d’appels pour se refermer. Son délai ne court qu’à partir du premier appel qui suit le retour à un trafic normal.',
    },
    counterexample: 'no-traffic',
    explain: explainNoRecovery,
    variants: ['rate', 'consecutive', 'timed', 'count', 'adaptive'],
    promised: (settings, variant) => settings.requestRate >= 1 && healthyServicePassesProbes(settings, variant),
    monitor: automaticRecovery,
  },
  {
    id: 'failing-service-shielded',
    title: { en: 'Protection of the failing service', fr: 'Protection du service défaillant' },
    kind: 'safety',
    sentence: {
      en: 'After enough consecutive failures, the breaker protects the service for one open period. During that time, it sends the service no more calls than the permitted number of probes. The protection ends early if the probes succeed or an operator steps in.',
      fr: 'Après un nombre suffisant d’échecs consécutifs, le disjoncteur protège le service pendant la durée d’une période d’ouverture. Il ne lui envoie alors pas plus d’appels que le nombre d’appels de test autorisé. Cette protection cesse plus tôt si les tests réussissent ou si un opérateur intervient.',
    },
    assumes: {
      en: 'The breaker is enabled, does not crash and has an accurate clock. No operator forces it closed. An operator may reset it, but only in a run where it is never paused or slowed down. The network does not duplicate messages.',
      fr: 'Le disjoncteur est activé, ne plante pas et a une horloge juste. Aucun opérateur ne force sa fermeture. Un opérateur peut le réarmer, à condition que le disjoncteur ne soit ni mis en pause ni ralenti pendant la simulation. Le réseau ne duplique pas les messages.',
    },
    tolerates: TOLERATED_FAULTS,
    counterexample: 'cascade',
    explain: explainUnprotectedService,
    variants: ['rate', 'consecutive', 'timed', 'count', 'adaptive'],
    promised: (settings, _, interventions) =>
      settings.breaker && !crashesBreaker(interventions) && !overridesBreaker(interventions),
    monitor: protectsFailingService,
  },
]
