import { targetsNode } from '../../../pattern-parts/claims/monitors.ts'
import { succeedDespite } from '../../../pattern-parts/claims/succeedDespite.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { GatewaySettings } from '../parameters.ts'
import { maxResponseMs } from '../protocol/gateway.ts'
import { CLIENTS, instanceIds, SERVICES } from '../protocol/nodes.ts'
import { type GatewayTrace, isSuccess, statusOf } from '../protocol/trace.ts'
import { explainExcessRate, explainForgedAccess, explainSilence } from './accounts.ts'
import { rateLimitMonitor } from './rateLimitMonitor.ts'

/** The state maps each call with an invalid token to the trace event that invoked it. Tested once one is refused with a 401. */
const authenticationMonitor = exercisedBy(
  (event) => event.type === 'message.sent' && statusOf(event.message) === 401,
  safetyMonitor<SortedMap<number>, GatewayTrace>(SortedMap.EMPTY, (forged, event, id, violate) => {
    if (event.type === 'operation.invoked' && (event.operation.token ?? 'valid') !== 'valid')
      return forged.set(event.id, id)
    if (event.type !== 'message.sent' || !isSuccess(event.message)) return forged
    const invoked = forged.get(event.message.call)
    if (invoked !== undefined) violate(invoked, id)
    return forged
  }),
)

const GATEWAYS = instanceIds('gateway', 3)

/** Faults on these nodes never excuse a missing response. The gateways are included, so that their outage is a violation. */
const SERVERS = [...GATEWAYS, ...SERVICES.flatMap((id) => instanceIds(id, 2))]

export const claims: readonly Claim<GatewaySettings>[] = [
  {
    id: 'only-authenticated-pass',
    kind: 'safety',
    title: { en: 'Authenticated access only', fr: 'Accès réservé aux clients authentifiés' },
    sentence: {
      en: 'A request without a valid token is never served.',
      fr: 'Une requête sans jeton valide n’est jamais servie.',
    },
    assumes: { en: 'Authentication is on.', fr: 'L’authentification est activée.' },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'open-door',
    explain: explainForgedAccess,
    promised: ({ authentication }) => authentication,
    monitor: () => authenticationMonitor,
  },
  {
    id: 'limit-per-client',
    kind: 'safety',
    title: { en: 'Per-client rate limit', fr: 'Limite de débit par client' },
    sentence: {
      en: 'In any one second, the number of requests admitted for a user never exceeds the rate limit plus the burst size.',
      fr: 'En une seconde, le nombre de requêtes admises pour un utilisateur ne dépasse jamais la somme du débit autorisé et de la taille de rafale.',
    },
    assumes: {
      en: 'Rate limiting is on. There is a single gateway, because gateways do not share their counters. It has an accurate clock, and it does not crash, since it keeps its counters in memory.',
      fr: 'Le rate limiting est activé. Il n’y a qu’une passerelle, car les passerelles ne partagent pas leurs compteurs. Son horloge est juste, et elle ne plante pas, car elle garde ses compteurs en mémoire.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'three-gateways',
    explain: explainExcessRate,
    promised: ({ rateLimit, gateways }, variant, interventions) =>
      rateLimit &&
      variant === 'gateway' &&
      gateways === 1 &&
      !interventions.some((fault) => (fault.kind === 'crash' || fault.kind === 'drift') && fault.node === 'gateway'),
    monitor: ({ rate, burst }) => rateLimitMonitor(rate + burst),
  },
  succeedDespite<GatewaySettings>(() => SERVERS, {
    id: 'answers',
    title: { en: 'Bounded response time', fr: 'Temps de réponse borné' },
    sentence: {
      en: 'Every request gets a response in time, even if it is an error. A service that does not respond never leaves a client waiting indefinitely.',
      fr: 'Chaque requête reçoit une réponse à temps, même si c’est une erreur. Un service muet ne bloque jamais un client.',
    },
    assumes: {
      en: 'The gateway is running, and clients can reach it.',
      fr: 'La passerelle fonctionne, et les clients peuvent la joindre.',
    },
    tolerates: ['crash', 'restart', 'pause', 'slow', 'fail', 'skew'],
    counterexample: 'gateway-down',
    explain: explainSilence,
    promised: (_, variant, interventions) =>
      variant === 'gateway' && !targetsNode(interventions, ...GATEWAYS, ...CLIENTS),
    acceptedOutcomes: ['ok', 'fail'],
    recoveryMs: () => 0,
    withinMs: (settings) => maxResponseMs(settings) + 4 * maxLatencyMs(settings),
  }),
]
