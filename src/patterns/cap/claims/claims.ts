// Consistency and availability, as Gilbert and Lynch define them (Brewer's conjecture and the feasibility of
// consistent, available, partition-tolerant web services, 2002, §2).

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import {
  ALL_BUT_DISK_LOSS,
  type Claim,
  DISTURBED,
  exercisedBy,
  HELD,
  type Monitor,
  NOT_EXERCISED,
  violatedBy,
} from '../../../sim/claim.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { atmsOf, type CapSettings } from '../parameters.ts'
import type { CapTrace } from '../protocol/trace.ts'
import { explainUnservedRequest, explainWrongResponse } from './accounts.ts'
import { historyFold, type RequestHistory } from './history.ts'

const HARMLESS: readonly InterventionKind[] = ['ask', 'heal', 'restart']

/** True if the primary's reply is sure to arrive before the timeout, even for a request that has to queue. */
function isLightlyLoaded(settings: CapSettings, typedRequests: number): boolean {
  const roundTripMs = 2 * maxLatencyMs(settings)
  return settings.requestRate * roundTripMs <= 200 && (10 + typedRequests) * roundTripMs <= settings.patience
}

interface Availability {
  /** By operation id. */
  readonly open: SortedMap<{ readonly t: number; readonly id: number; readonly client: string }>
  readonly hasAnswered: boolean
  readonly evidence: readonly number[] | null
  /** The ATMs that have crashed or are paused. They are not required to respond. */
  readonly failed: readonly string[]
}

const FAILURES: readonly TraceEvent<CapTrace>['type'][] = ['node.crashed', 'node.paused']
const RECOVERIES: readonly TraceEvent<CapTrace>['type'][] = ['node.restarted', 'node.resumed']

function availabilityMonitor(settings: CapSettings): Monitor<Availability> {
  return {
    start: { open: SortedMap.EMPTY, hasAnswered: false, evidence: null, failed: [] },
    next: (before, event, id) => {
      if (before.evidence) return before
      if (event.type === 'operation.invoked' && before.failed.includes(event.client)) return before
      if (event.type === 'operation.invoked')
        return { ...before, open: before.open.set(event.id, { t: event.t, id, client: event.client }) }
      if ((FAILURES.includes(event.type) || RECOVERIES.includes(event.type)) && 'node' in event) {
        const others = before.failed.filter((id) => id !== event.node)
        const open = [...before.open].reduce(
          (left, [call, { client }]) => (client === event.node ? left.delete(call) : left),
          before.open,
        )
        const failed = FAILURES.includes(event.type) ? [...others, String(event.node)] : others
        return { ...before, open, failed }
      }
      if (event.type !== 'operation.completed') return before
      const request = before.open.get(event.id)
      if (!request) return before
      const evidence = event.outcome === 'ok' ? null : [request.id, id]
      return { ...before, open: before.open.delete(event.id), hasAnswered: true, evidence }
    },
    judge: ({ open, hasAnswered, evidence, failed }) => {
      if (evidence) return violatedBy(evidence)
      if (failed.length === settings.machines) return DISTURBED
      const first = open.first()?.value
      if (!first) return hasAnswered ? HELD : NOT_EXERCISED
      return { verdict: 'pending', due: first.t + settings.patience * US_PER_MS, evidence: [first.id] }
    },
  }
}

export const claims: readonly Claim<CapSettings>[] = [
  {
    id: 'linearizable',
    kind: 'safety',
    title: { en: 'Consistency (linearizability)', fr: 'Cohérence (linéarisabilité)' },
    sentence: {
      en: 'The ATMs respond as if there were a single copy of the account, which handles one request at a time.',
      fr: 'Les distributeurs répondent comme s’il n’existait qu’une copie du compte, qui traite les requêtes une par une.',
    },
    assumes: {
      en: 'An ATM responds only after it has obtained a majority of the votes, and no disk is lost.',
      fr: 'Un distributeur ne répond qu’après avoir obtenu la majorité des voix, et aucun disque n’est perdu.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'both-go-on',
    explain: explainWrongResponse,
    promised: ({ majority }, variant) => variant === 'ca' || (variant === 'cp' && majority),
    monitor: (settings) =>
      exercisedBy<RequestHistory, CapTrace>((event) => event.type === 'operation.completed' && event.outcome === 'ok', {
        ...historyFold(atmsOf(settings)),
        judge: ({ proof, undecided }) =>
          proof ? violatedBy(proof) : undecided ? { verdict: 'held', undecided } : HELD,
      }),
  },
  {
    id: 'always-answers',
    kind: 'liveness',
    title: { en: 'Availability', fr: 'Disponibilité' },
    sentence: {
      en: 'Every ATM that is running serves each request before the timeout. An error does not count as a response.',
      fr: 'Tout distributeur en marche sert chaque requête avant le timeout. Une erreur ne compte pas comme une réponse.',
    },
    assumes: {
      en: 'Each ATM responds from its own replica (AP). If a single ATM decides every request instead, the load must be light, the timeout must be long enough, and no fault may occur.',
      fr: 'Chaque distributeur répond d’après son propre réplica (AP). Si un seul distributeur traite toutes les requêtes, la garantie ne vaut qu’en l’absence de panne, avec une charge faible et un timeout assez long.',
    },
    tolerates: ALL_BUT_DISK_LOSS.filter((kind) => !['slow', 'diskFull', 'diskSlow', 'drift'].includes(kind)),
    counterexample: 'only-one-goes-on',
    explain: explainUnservedRequest,
    promised: (settings, variant, interventions) =>
      variant === 'ap' ||
      ((variant === 'ca' || settings.machines === 2) &&
        interventions.every(({ kind }) => HARMLESS.includes(kind)) &&
        isLightlyLoaded(settings, interventions.length)),
    monitor: availabilityMonitor,
  },
]
