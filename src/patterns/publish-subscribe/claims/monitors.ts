// The monitors of the delivery claims, and the time limits that they apply.

import { requestsDuringFaults } from '../../../pattern-parts/claims/faultBacklog.ts'
import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { MAX_GRACE_MS } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import {
  DISTURBED,
  deadlineOf,
  exercisedBy,
  HELD,
  type Judgement,
  type Monitor,
  NOT_EXERCISED,
  SUSPENDED,
  safetyMonitor,
  withDeadline,
} from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { type Faults, findBarrier, selectsLink } from '../../../sim/interventions/activeFaults.ts'
import { createDisturbanceTracker, UNDISTURBED } from '../../../sim/interventions/disturbance.ts'
import { parseLine } from '../../../sim/interventions/syntax/parse.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { Violation } from '../../../sim/violation.ts'
import { HANDLERS, SUBSCRIBERS } from '../content/topology.ts'
import type { PubSubSettings } from '../parameters.ts'
import { isClean, RECONNECT_MS, subscriberFields } from '../protocol/clientHandlers.ts'
import type { PubSubTrace } from '../protocol/trace.ts'
import { type Deliveries, deliveriesFold, receiverOf } from './deliveries.ts'

const FAULTS: readonly TraceEvent<TraceTypes>['type'][] = ['message.dropped', 'message.duplicated', 'node.crashed']

const trackDisturbance = createDisturbanceTracker({ harmless: [] })

const cannotReachBroker = (faults: Faults, node: string) =>
  findBarrier(faults, node, 'broker') !== null ||
  faults.drops.some(({ link, percent }) => percent === 100 && selectsLink(link, node, 'broker'))

/**
 * Checks `isViolation` whenever one of `receivers` handles a message. The claim is tested once one has handled a message, and a
 * packet was lost or duplicated or a node crashed. QoS 0 has no acknowledgement to lose, so it is enough that one would have
 * been lost.
 */
export function checkEachDelivery(
  receivers: readonly string[],
  isViolation: (before: Deliveries, now: Deliveries, node: string) => boolean,
): Monitor<unknown> {
  const { start, next } = deliveriesFold('mqtt')
  const initial = { deliveries: start, disturbance: UNDISTURBED, hasFault: false }
  return exercisedBy(
    (_, { state }) => state.hasFault && receivers.some((id) => receiverOf(state.deliveries, id).handled > 0),
    safetyMonitor(initial, (before, event: TraceEvent<PubSubTrace>, id, violate) => {
      const deliveries = next(before.deliveries, event, id)
      const isIntervention = event.type === 'intervention' || event.type === 'intervention.ended'
      const disturbance = isIntervention ? trackDisturbance(before.disturbance, event, id) : before.disturbance
      let hasFault = before.hasFault || (deliveries.published > 0 && FAULTS.includes(event.type))
      if (event.type === 'node.context' && subscriberFields.changedBy(event).got && receivers.includes(event.node)) {
        if (isViolation(before.deliveries, deliveries, event.node)) violate(id)
        hasFault ||= cannotReachBroker(disturbance.faults, event.node)
      }
      const isSame = deliveries === before.deliveries && hasFault === before.hasFault && !isIntervention
      return isSame ? before : { deliveries, disturbance, hasFault }
    }),
  )
}

export const persistentSubscribers = (settings: PubSubSettings) => SUBSCRIBERS.filter((id) => !isClean(id, settings))

/** The time to notice a broken connection and open a new one (ms). */
const reconnectMs = ({ keepAlive }: PubSubSettings) => 3 * keepAlive

/** Forced writes per message, at the broker and the clients (ms). */
const DISK_MS = 12

/** The time to reconnect after a fault and work through a backlog (ms). */
function recoveryMs(settings: PubSubSettings, backlog: number): number {
  return reconnectMs(settings) + backlog * (1.5 * settings.handleTime + DISK_MS)
}

/** Whether the receivers can recover from these faults within the longest grace period. */
export function recoversInTime(settings: PubSubSettings, interventions: readonly Intervention[]): boolean {
  if (interventions.every(({ kind }) => kind === 'ask')) return true
  return recoveryMs(settings, requestsDuringFaults(settings, interventions, reconnectMs(settings))) <= MAX_GRACE_MS
}

/** One monitor per receiver, each of which ignores faults of the other receivers. */
function watchEach(
  receivers: readonly string[],
  settings: PubSubSettings,
  variant: string,
): readonly Monitor<unknown>[] {
  const handleMs = settings.handleTime
  const networkMs = 10 * maxLatencyMs(settings)
  return receivers.map((id) =>
    finishesInTime<Deliveries>({
      ...deliveriesFold(variant),
      outstanding: (deliveries) => receiverOf(deliveries, id).owed,
      lateMs: RECONNECT_MS + networkMs + 3 * handleMs,
      // Even a receiver that keeps up has a queue when messages arrive at random.
      withinMs: 2 * RECONNECT_MS + networkMs + Math.min(30 * handleMs, MAX_GRACE_MS / 2),
      graceMs: (deliveries) =>
        variant === 'inTurn' ? 0 : Math.min(MAX_GRACE_MS, recoveryMs(settings, receiverOf(deliveries, id).peakOwed)),
      isSuspended: (deliveries) => receiverOf(deliveries, id).isAway,
      ignoredFaults: { harmless: ['do', 'skew'], observers: receivers.filter((other) => other !== id) },
    }),
  )
}

/** The receiver that has missed its deadline. Others may lack the same message, but have more time. */
export function findOverdueReceiver(violation: Violation<PubSubSettings>, receivers: readonly string[]) {
  const dues = watchEach(receivers, violation.settings, violation.variant).map(
    (monitor) => deadlineOf(monitor.judge(violation.fold(monitor)))?.due ?? Number.POSITIVE_INFINITY,
  )
  return receivers[dues.indexOf(Math.min(...dues))]
}

/** Runs the monitors side by side. The earliest deadline applies; `settle` chooses among their other judgements. */
function combine(
  monitors: readonly Monitor<unknown>[],
  settle: (all: readonly Judgement[]) => Judgement,
): Monitor<readonly unknown[]> {
  return {
    start: monitors.map(({ start }) => start),
    next: (before, event, id) => {
      const now = monitors.map(({ next }, index) => next(before[index], event, id))
      return now.some((state, index) => state !== before[index]) ? now : before
    },
    judge: (states) => {
      const all = monitors.map(({ judge }, index) => judge(states[index]))
      const [deadline] = all
        .map(deadlineOf)
        .filter((candidate) => candidate !== undefined)
        .sort((a, b) => a.due - b.due)
      if (!deadline) return settle(all)
      const { due, evidence } = deadline
      if (all.some(({ verdict }) => verdict === 'pending')) return { verdict: 'pending', due, evidence }
      return withDeadline(settle(all), deadline)
    },
  }
}

const isTestedAndHeld = (judgement: Judgement) => judgement.verdict === 'held' && !judgement.untested

/** Why some receiver need not make progress, if there is such a receiver. */
const findExcuse = (all: readonly Judgement[]) => [DISTURBED, SUSPENDED].find((excuse) => all.includes(excuse))

/** Every receiver gets every message. While one of them is cut off, that is still open. */
export function everyReceiverGetsAll(
  receivers: readonly string[],
  settings: PubSubSettings,
  variant: string,
): Monitor<unknown> {
  return combine(
    watchEach(receivers, settings, variant),
    (all) => findExcuse(all) ?? (all.some(isTestedAndHeld) ? HELD : NOT_EXERCISED),
  )
}

function hitsHandler(event: TraceEvent<TraceTypes>): boolean {
  const parsed = event.type === 'intervention' ? parseLine(event.text) : null
  if (!parsed?.ok) return false
  const fault = parsed.intervention
  if ('link' in fault) return [fault.link.a, fault.link.b].some((node) => node === '*' || HANDLERS.includes(node))
  if (fault.kind === 'do' && fault.action === 'join') return false
  return fault.kind === 'partition' || ('node' in fault && HANDLERS.includes(fault.node))
}

/** Every healthy handler gets every event. This is tested once a fault has hit a handler. */
export function healthyHandlersGetAll(settings: PubSubSettings, variant: string): Monitor<unknown> {
  return exercisedBy(
    hitsHandler,
    combine(watchEach(HANDLERS, settings, variant), (all) =>
      all.some(isTestedAndHeld) ? HELD : (findExcuse(all) ?? NOT_EXERCISED),
    ),
  )
}
