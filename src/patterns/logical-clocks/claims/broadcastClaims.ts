// The claims of the broadcast variants. The two delivery orders follow Hadzilacos and Toueg 1994.

import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention, InterventionKind } from '../../../sim/intervention.ts'
import { BROADCAST_VARIANTS, type ClockSettings } from '../parameters.ts'
import type { ClockTrace } from '../protocol/trace.ts'
import { explainDisagreement, explainMissingCause, explainUndelivered } from './broadcastAccounts.ts'
import { type Deliveries, type Delivery, deliveriesFold, newDelivery } from './deliveries.ts'

const DELIVERY_WITHIN_MS = 2000

/** The longest chain before a delivery: the message, a lower one sent just before it arrived, and that one's ack. */
const MAX_HOPS = 3

const NO_CRASH_OR_LOSS: readonly InterventionKind[] = [
  'pause',
  'slow',
  'duplicate',
  'delay',
  'delayMessage',
  'reorder',
  'skew',
  'drift',
]

const LOSS: readonly InterventionKind[] = ['drop', 'dropMessage', 'cut', 'partition']

const isLossless = (interventions: readonly Intervention[]) => interventions.every(({ kind }) => !LOSS.includes(kind))
const isFifo = (interventions: readonly Intervention[]) => interventions.every(({ kind }) => kind !== 'reorder')

/** Monitors that `evidenceOf` finds nothing in any delivery. The claim is tested once one passes `exercises`. */
const everyDelivery =
  (evidenceOf: (delivery: Delivery) => readonly number[] | undefined, exercises: (delivery: Delivery) => boolean) =>
  (settings: ClockSettings) => {
    const { start, next } = deliveriesFold(settings)
    const monitor = safetyMonitor<Deliveries, ClockTrace>(start, (before, event, id, reportViolation) => {
      const after = next(before, event, id)
      const delivery = newDelivery(before, after)
      const evidence = delivery && evidenceOf(delivery)
      if (evidence) reportViolation(...evidence, id)
      return after
    })
    return exercisedBy((_, { state: { latest } }) => latest !== undefined && exercises(latest), monitor)
  }

export const broadcastClaims: readonly Claim<ClockSettings>[] = [
  {
    id: 'causal-order',
    kind: 'safety',
    title: { en: 'Causal order', fr: 'Ordre causal' },
    sentence: {
      en: 'If a node broadcasts or delivers message A and then broadcasts message B, no node delivers B before A.',
      fr: 'Si un nœud diffuse ou livre un message A, puis diffuse un message B, aucun nœud ne livre B avant A.',
    },
    assumes: {
      en: 'The hold-back queue is on, and no node crashes. Total order broadcast also needs links that lose no message and keep them in order (FIFO).',
      fr: 'La file de rétention est active, et aucun nœud ne plante. La diffusion totalement ordonnée exige aussi des liens qui ne perdent aucun message et en conservent l’ordre (FIFO).',
    },
    // In causal broadcast, a lost message blocks those that depend on it, which keeps them in order.
    tolerates: [...NO_CRASH_OR_LOSS, ...LOSS],
    counterexample: 'reply-first',
    explain: explainMissingCause,
    variants: BROADCAST_VARIANTS,
    promised: ({ holdBack }, variant, faults) =>
      holdBack && (variant === 'causalBroadcast' || (isFifo(faults) && isLossless(faults))),
    monitor: everyDelivery(
      ({ missingCause }) => missingCause && Object.values(missingCause.deliveries),
      ({ message }) => message.causes.length > 0,
    ),
  },
  {
    id: 'total-order',
    kind: 'safety',
    title: { en: 'Total order', fr: 'Ordre total' },
    sentence: {
      en: 'If two nodes both deliver the same two messages, they deliver them in the same order.',
      fr: 'Si deux nœuds livrent les deux mêmes messages, ils les livrent dans le même ordre.',
    },
    assumes: {
      en: 'The nodes use total order broadcast with the hold-back queue on. Links keep messages in order (FIFO), no node crashes and no message is lost.',
      fr: 'Les nœuds utilisent la diffusion totalement ordonnée, avec sa file de rétention. Les liens conservent l’ordre des messages (FIFO), aucun nœud ne plante et aucun message n’est perdu.',
    },
    tolerates: NO_CRASH_OR_LOSS,
    counterexample: 'different-orders',
    explain: explainDisagreement,
    variants: BROADCAST_VARIANTS,
    promised: ({ holdBack }, variant, faults) => holdBack && variant === 'totalOrderBroadcast' && isFifo(faults),
    monitor: everyDelivery(
      ({ disagreement }) => disagreement && Object.values(disagreement.earlier.deliveries),
      ({ isComparable }) => isComparable,
    ),
  },
  {
    id: 'eventual-delivery',
    kind: 'liveness',
    title: { en: 'Eventual delivery', fr: 'Livraison à terme' },
    sentence: {
      en: 'Every node delivers every message within 2 s of its broadcast. If faults occur, this time limit starts when the last fault ends.',
      fr: 'Chaque nœud livre chaque message dans les 2 s qui suivent sa diffusion. Si des pannes surviennent, ce délai ne commence qu’une fois la dernière panne terminée.',
    },
    assumes: {
      en: 'No node crashes and no message is lost. Even the slowest message crosses the network in less than a third of the 2 s limit.',
      fr: 'Aucun nœud ne plante et aucun message n’est perdu. Même le message le plus lent traverse le réseau en moins d’un tiers du délai de 2 s.',
    },
    tolerates: NO_CRASH_OR_LOSS,
    counterexample: 'lost-broadcast',
    explain: explainUndelivered,
    variants: BROADCAST_VARIANTS,
    promised: (settings) => MAX_HOPS * maxLatencyMs(settings) < DELIVERY_WITHIN_MS,
    monitor: (settings) =>
      finishesInTime({
        ...deliveriesFold(settings),
        outstanding: ({ undelivered }) => undelivered,
        withinMs: DELIVERY_WITHIN_MS,
        ignoredFaults: { harmless: ['skew', 'drift', 'duplicate'] },
      }),
  },
]
