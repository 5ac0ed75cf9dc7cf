// The claims compare the disks of the database, the broker and the consumer.

import { requestsDuringFaults } from '../../../pattern-parts/claims/faultBacklog.ts'
import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { BATCH_SIZE, cursorOf, type OutboxSettings } from '../parameters.ts'
import type { OutboxTrace } from '../protocol/trace.ts'
import { explainDoubleShipment, explainPhantom, explainWrongOrder } from './accounts.ts'
import { explainLostEvent } from './lostEventAccount.ts'
import { type Orders, ordersFold, storedOrder } from './orders.ts'

const DEADLINE_MS = 5000

/** True if the relay can publish the largest likely backlog before the deadline, at one event per round trip. */
function relayKeepsUp(settings: OutboxSettings, variant: string, interventions: readonly Intervention[]): boolean {
  const manualOrders = interventions.filter(({ kind }) => kind === 'ask').length
  // Twice the average, because orders can arrive in bursts.
  const regularOrders = (2 * settings.requestRate * DEADLINE_MS) / 1000
  const backlog = manualOrders + regularOrders + requestsDuringFaults(settings, interventions, 0)
  const roundTripMs = 2 * maxLatencyMs(settings) + 3
  const readMs = roundTripMs + (variant === 'pollingPublisher' ? settings.pollInterval : 0)
  return settings.retryTimeout + (2 + backlog / BATCH_SIZE) * readMs + backlog * roundTripMs <= DEADLINE_MS
}

/** A safety monitor over the orders. `evidenceOf` returns the earlier events that prove a violation, if there is one. */
function ordersMonitor(
  isTested: (orders: Orders) => boolean,
  evidenceOf: (event: TraceEvent<OutboxTrace>, orders: Orders) => readonly number[] | undefined,
) {
  return exercisedBy(
    (_, { state }) => isTested(state),
    safetyMonitor<Orders, OutboxTrace>(ordersFold.start, (before, event, id, reportViolation) => {
      const orders = ordersFold.next(before, event, id)
      const evidence = evidenceOf(event, orders)
      if (evidence) reportViolation(...evidence.filter((other) => other !== id), id)
      return orders
    }),
  )
}

/** The commit of an unpublished order, and the last loss of its event, if there was one. */
function evidenceOfLostEvent({ byId, unpublished }: Orders, commit: EventRef): readonly number[] {
  const id = unpublished.get(commit.id)?.order
  const loss = id === undefined ? undefined : lookUp(byId, id)?.loss
  return loss === undefined ? [commit.id] : [commit.id, loss].sort((a, b) => a - b)
}

export const claims: readonly Claim<OutboxSettings>[] = [
  {
    id: 'no-lost-event',
    kind: 'liveness',
    title: { en: 'No lost events', fr: 'Aucun événement perdu' },
    sentence: {
      en: 'Once an order is committed, the broker stores its event within 5 s. If there is a fault, this time is counted from the end of the fault.',
      fr: 'Le broker enregistre l’événement de chaque commande validée en 5 s au plus. Après une panne, ces 5 s sont comptées à partir du retour à la normale.',
    },
    assumes: {
      en: 'The service uses an outbox. The relay waits for acknowledgements. A polling relay also marks each event as sent. The relay is fast enough to publish all the waiting events in 5 s. Disks keep their data.',
      fr: 'Le service utilise une outbox. Le relais attend les acquittements. S’il fonctionne par polling, il marque aussi chaque événement comme publié. Le relais est assez rapide pour publier en 5 s tous les événements en attente. Les disques conservent leurs données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainLostEvent,
    counterexample: 'lost-event',
    promised: (settings, variant, interventions) =>
      variant !== 'dualWrite' &&
      settings.awaitAck &&
      cursorOf(settings, variant) !== 'sequence' &&
      relayKeepsUp(settings, variant, interventions),
    monitor: () =>
      finishesInTime({
        ...ordersFold,
        outstanding: ({ unpublished }) => unpublished,
        evidenceOf: evidenceOfLostEvent,
        withinMs: DEADLINE_MS,
        lateMs: 1000,
        ignoredFaults: { harmless: [] },
      }),
  },
  {
    id: 'no-phantom-event',
    kind: 'safety',
    title: { en: 'No phantom events', fr: 'Aucun événement fantôme' },
    sentence: {
      en: 'The broker never stores an event before its order is committed. It only delivers the events that it has stored.',
      fr: 'Le broker n’enregistre jamais un événement avant que sa commande soit validée. Il ne transmet que les événements qu’il a enregistrés.',
    },
    assumes: {
      en: 'The service uses an outbox, or publishes after the commit. Disks keep their data.',
      fr: 'Le service utilise une outbox, ou publie après le commit. Les disques conservent leurs données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainPhantom,
    counterexample: 'phantom-event',
    promised: ({ publishAfterCommit }, variant) => variant !== 'dualWrite' || publishAfterCommit,
    monitor: () =>
      ordersMonitor(
        // A rollback that publishes nothing tests the claim too.
        ({ totals, hasSilentRollback }) => totals.event > 0 || hasSilentRollback,
        (event, orders) => {
          const order = storedOrder(event, 'event', orders)
          return order && !order.commit ? [] : undefined
        },
      ),
  },
  {
    id: 'applied-once',
    kind: 'safety',
    title: { en: 'At-most-once effect', fr: 'Effet au plus une fois' },
    sentence: {
      en: 'The warehouse never ships an order twice, even if it receives the event twice.',
      fr: 'L’entrepôt n’expédie jamais deux fois la même commande, même s’il reçoit l’événement en double.',
    },
    assumes: {
      en: 'The warehouse ignores the events that it has already processed. Disks keep their data.',
      fr: 'L’entrepôt ignore les événements qu’il a déjà traités. Les disques conservent leurs données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainDoubleShipment,
    counterexample: 'shipped-twice',
    promised: ({ deduplicate }) => deduplicate,
    monitor: () =>
      ordersMonitor(
        ({ totals }) => totals.applied > 0,
        (event, orders) => {
          const applications = storedOrder(event, 'applied', orders)?.applications ?? []
          return applications.length > 1 ? applications : undefined
        },
      ),
  },
  {
    id: 'commit-order',
    kind: 'safety',
    title: { en: 'Publication in commit order', fr: 'Publication dans l’ordre des commits' },
    sentence: {
      en: 'Apart from duplicates, the broker stores events in the order in which their transactions committed.',
      fr: 'Doublons mis à part, le broker enregistre les événements dans l’ordre où leurs transactions ont été validées.',
    },
    assumes: {
      en: 'The relay reads the database’s log, and waits for each acknowledgement. Disks keep their data.',
      fr: 'Le relais lit le journal de la base et attend chaque acquittement. Les disques conservent leurs données.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainWrongOrder,
    counterexample: 'out-of-order',
    promised: ({ awaitAck }, variant) => variant === 'logTailing' && awaitAck,
    monitor: () =>
      ordersMonitor(
        ({ totals, unpublished }) => totals.order - unpublished.size > 1,
        (event, orders) => {
          const order = storedOrder(event, 'event', orders) ?? storedOrder(event, 'order', orders)
          const other = order?.swappedWith
          return other && order.commit && [order.commit.id, other.commit.id, other.publication.id]
        },
      ),
  },
]
