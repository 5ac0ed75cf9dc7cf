// The claims of the message queue: no loss, exclusive processing and progress.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { QueueSettings } from '../parameters.ts'
import { pollTimeoutMs } from '../protocol/consumer.ts'
import { messageInKey } from '../protocol/names.ts'
import { messageRecords } from '../protocol/queue.ts'
import { timers } from '../protocol/trace.ts'
import { watchCopies } from './copies.ts'
import { explainOverlap, explainStuckMessage } from './deliveryAccounts.ts'
import { explainLoss } from './lossAccount.ts'

/** The longest processing time, in ms. */
const longestWorkMs = (settings: QueueSettings) => workMs(settings.serviceTime, 0xffff_ffff, settings)

/** True if a consumer processes all its prefetched messages within the visibility timeout. */
const endsBeforeLease = (settings: QueueSettings) =>
  settings.prefetch * longestWorkMs(settings) + maxLatencyMs(settings) < settings.visibilityTimeout

/** True if lease extensions arrive in time, unless they are lost. */
const isExtended = (settings: QueueSettings) =>
  settings.extendLease && 2 * maxLatencyMs(settings) < settings.visibilityTimeout / 2

/** Faults that can lose a lease extension, but cannot shorten a lease. */
const LOSSES: readonly InterventionKind[] = ['drop', 'dropMessage', 'cut', 'partition', 'heal', 'duplicate']

/** By consumer, the message that it is processing and the trace event at which it started. */
type Processing = Readonly<Record<string, { readonly message: number; readonly id: number }>>

function watchProcessing({ consumers }: QueueSettings): Monitor<unknown> {
  return exercisedBy(
    (_, { state }) => consumers > 1 && Object.keys(state).length > 0,
    safetyMonitor<Processing>({}, (processing, event, id, violate) => {
      if (event.type === 'node.crashed') return withoutKey(processing, event.node)
      if (event.type !== 'timer.set' && event.type !== 'timer.fired') return processing
      const message = timers.about(event.timer, 'done')
      if (message === undefined) return processing
      const others = withoutKey(processing, event.node)
      if (event.type === 'timer.fired') return others
      for (const other of Object.values(others)) if (other.message === message) violate(other.id, id)
      return { ...others, [event.node]: { message, id } }
    }),
  )
}

export const claims: readonly Claim<QueueSettings>[] = [
  {
    id: 'not-lost',
    kind: 'safety',
    title: { en: 'No message loss', fr: 'Absence de perte de messages' },
    sentence: {
      en: 'The queue never loses a message that it has accepted. Until the message is processed, it is always held by the queue, a worker or the dead-letter queue.',
      fr: 'La file ne perd jamais un message qu’elle a accepté. Tant qu’il n’est pas traité, il reste dans la file, chez un worker ou dans la dead-letter queue.',
    },
    assumes: {
      en: 'Workers acknowledge messages after processing them, and the queue’s disk loses no data.',
      fr: 'Les workers acquittent les messages après les avoir traités, et le disque de la file ne perd aucune donnée.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'gone-with-its-worker',
    explain: explainLoss,
    promised: ({ acknowledge }) => acknowledge,
    monitor: watchCopies,
  },
  {
    id: 'one-at-a-time',
    kind: 'safety',
    title: { en: 'Exclusive processing', fr: 'Traitement exclusif' },
    sentence: {
      en: 'Two workers never process the same message at the same time.',
      fr: 'Deux workers ne traitent jamais le même message en même temps.',
    },
    assumes: {
      en: 'Workers acknowledge messages after processing them. Either they finish within the visibility timeout, or they extend it and the network loses nothing.',
      fr: 'Les workers acquittent les messages après les avoir traités. Soit ils terminent avant la fin du délai de visibilité, soit ils le prolongent et le réseau ne perd rien.',
    },
    tolerates: ['crash', 'restart', 'fail', 'skew', ...LOSSES],
    counterexample: 'longer-than-the-lease',
    explain: explainOverlap,
    candidates: ['extend', 'longer-timeout'],
    promised: (settings, _, interventions) =>
      settings.acknowledge &&
      (endsBeforeLease(settings) || (isExtended(settings) && !interventions.some(({ kind }) => LOSSES.includes(kind)))),
    monitor: watchProcessing,
  },
  {
    id: 'queue-drains',
    kind: 'liveness',
    title: { en: 'Queue progress', fr: 'Progression de la file' },
    sentence: {
      en: 'Once all faults have ended, no message stays in the queue forever. After a message becomes the oldest, it is processed or moved to the dead-letter queue within a set time. The queue itself may still grow.',
      fr: 'Une fois les pannes terminées, aucun message ne reste indéfiniment dans la file. Dès qu’il devient le plus ancien, il est traité ou déplacé dans la dead-letter queue dans un délai donné. La file peut toutefois continuer de s’allonger.',
    },
    assumes: {
      en: 'The dead-letter queue is enabled.',
      fr: 'La dead-letter queue est activée.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'poison-at-the-head',
    explain: explainStuckMessage,
    promised: ({ deadLetterQueue }) => deadLetterQueue,
    monitor: (settings) =>
      finishesInTime<Queued>({
        start: { arrivals: SortedMap.EMPTY, messages: SortedMap.EMPTY, volatile: [] },
        next: nextQueued,
        outstanding: ({ arrivals }) => arrivals,
        timedFrom: 'head',
        lateMs: settings.visibilityTimeout + attemptMs(settings),
        withinMs: attemptMs(settings) + maxDeliveries(settings) * (settings.visibilityTimeout + attemptMs(settings)),
        // A consumer whose request was lost waits this long before it polls again.
        graceMs: () => pollTimeoutMs(settings),
        ignoredFaults: { harmless: ['do', 'skew'], syncMs: 0 },
      }),
  },
]

/** The messages on the queue's disk, without the dead letters. */
interface Queued {
  /** By the trace event that first wrote the message, so the oldest comes first. */
  readonly arrivals: SortedMap<EventRef>
  /** By message, its key in `arrivals`. */
  readonly messages: SortedMap<number>
  /** Messages whose record has not been synced yet, or was lost or damaged. They are gone when the queue restarts. */
  readonly volatile: readonly number[]
}

function remove(queued: Queued, message: number): Queued {
  const { arrivals, messages } = queued
  return { ...queued, arrivals: arrivals.delete(messages.get(message) ?? -1), messages: messages.delete(message) }
}

function nextQueued(before: Queued, event: TraceEvent<TraceTypes>, id: number): Queued {
  switch (event.type) {
    case 'disk.written': {
      const message = messageInKey(event.key)
      if (messageRecords.writtenBy(event)?.isSetAside) return remove(before, message)
      if (before.messages.has(message)) return before
      return {
        arrivals: before.arrivals.set(id, { t: event.t, id }),
        messages: before.messages.set(message, id),
        volatile: [...before.volatile, message],
      }
    }
    case 'disk.synced': {
      const synced = event.keys.map(messageInKey)
      return { ...before, volatile: before.volatile.filter((message) => !synced.includes(message)) }
    }
    case 'disk.erased':
      return event.keys.map(messageInKey).reduce(remove, before)
    case 'disk.lost':
    case 'disk.corrupted':
      return { ...before, volatile: [...before.volatile, ...event.keys.map(messageInKey)] }
    case 'node.restarted':
      return event.node === 'queue' ? before.volatile.reduce(remove, { ...before, volatile: [] }) : before
    default:
      return before
  }
}

/** The longest time (ms) for a consumer to have room, fetch a message, work through its prefetched messages and reply. */
function attemptMs(settings: QueueSettings): number {
  return (settings.prefetch + 1) * longestWorkMs(settings) + 4 * maxLatencyMs(settings)
}

/** Without a dead-letter queue there is no limit, and a message counts as stuck after this many deliveries. */
const DELIVERIES_UNTIL_STUCK = 5

function maxDeliveries({ deadLetterQueue, maxReceiveCount }: QueueSettings): number {
  return deadLetterQueue ? maxReceiveCount : DELIVERIES_UNTIL_STUCK
}
