// The monitor of ring convergence. It also finds the node at which the ring is broken.

import { withKey } from '../../../pattern-parts/node/records.ts'
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { ChordSettings } from '../parameters.ts'
import { nodeFields } from '../protocol/calls.ts'
import { INITIAL_MEMBERS, successorAmong } from '../protocol/ring.ts'
import type { ChordTrace } from '../protocol/trace.ts'
import { HARMLESS, REPAIR_S } from './monitors.ts'
import { misdirectedNodes, type RingView, ringFold } from './ringView.ts'

export interface Convergence {
  readonly ring: RingView
  readonly disturbance: Disturbance
  /** The recipient of each node's latest `Notify` since the last fault, or null if it has since lost its successor. */
  readonly notified: Readonly<Record<string, string | null>>
  /** For each node, the id of the event that gave it its current successor, or left it without one. */
  readonly successorEvents: Readonly<Record<string, number>>
}

/** True if stabilization is frequent enough for each node to send a `Notify` before the deadline. */
const notifiesInTime = ({ stabilize, stabilizeInterval, timeout }: ChordSettings) =>
  stabilize && stabilizeInterval + timeout < REPAIR_S * 1000

/**
 * The nodes that are not known to have the right successor. A `Notify` also shows that the successor responds, so it
 * is the proof wherever one can be expected. Otherwise, the node's own pointer decides.
 */
function unconfirmedNodes({ ring, notified }: Convergence, settings: ChordSettings): readonly string[] {
  if (!notifiesInTime(settings)) return misdirectedNodes(ring)
  return ring.live.filter((node) => notified[node] !== successorAmong(ring.live, node))
}

/** The node to blame: one without a successor, or else one with the wrong successor, or else one that is silent. */
export function findBrokenNode(state: Convergence, settings: ChordSettings): string | undefined {
  const unconfirmed = unconfirmedNodes(state, settings)
  const misdirected = misdirectedNodes(state.ring)
  return (
    unconfirmed.find((node) => !state.ring.successors[node]) ??
    unconfirmed.find((node) => misdirected.includes(node)) ??
    unconfirmed[0]
  )
}

function nextSuccessorEvents(events: Convergence['successorEvents'], event: TraceEvent<ChordTrace>, id: number) {
  const gainsOne = event.type === 'node.context' && Boolean(nodeFields.changedBy(event).successor)
  const hasNone = event.type === 'node.state' && ['joining', 'member.stranded'].includes(event.state)
  return gainsOne || hasNone ? withKey(events, event.node, id) : events
}

// A crash, restart, join or leave is tracked through the node's own event, so its intervention can be ignored.
const trackDisturbance = createDisturbanceTracker({ harmless: [...HARMLESS, 'traffic', 'crash', 'restart', 'do'] })

export const convergenceFold: TraceFold<Convergence, ChordTrace> = {
  start: { ring: ringFold.start, disturbance: UNDISTURBED, notified: {}, successorEvents: {} },
  next: (state, event, id) => {
    const ring = ringFold.next(state.ring, event, id)
    const disturbance = trackDisturbance(state.disturbance, event, id)
    const successorEvents = nextSuccessorEvents(state.successorEvents, event, id)
    let notified = disturbance.last === state.disturbance.last ? state.notified : {}
    if (event.type === 'message.sent' && event.message.type === 'Notify' && notified[event.from] !== event.to)
      notified = withKey(notified, event.from, event.to)
    if (event.type === 'node.context' && nodeFields.changedBy(event).successor === null)
      notified = withKey(notified, event.node, null)
    const isUnchanged = ring === state.ring && disturbance === state.disturbance && notified === state.notified
    return isUnchanged && successorEvents === state.successorEvents
      ? state
      : { ring, disturbance, notified, successorEvents }
  },
}

export function convergenceMonitor(settings: ChordSettings): Monitor<Convergence, ChordTrace> {
  return {
    ...convergenceFold,
    judge: (state) => {
      const { ring, disturbance, notified, successorEvents } = state
      if (!isFaultFree(disturbance, ['crash'])) return DISTURBED
      if (ring.live.length === 0) return isFaultFree(disturbance) ? NOT_EXERCISED : DISTURBED
      // The initial ring needs no confirmation, but a short timeout can break it without any fault.
      const isInitialRing = !hasSeenFault(disturbance) && String(ring.live) === String(INITIAL_MEMBERS)
      const broken = findBrokenNode(state, settings)
      if (!broken) return isInitialRing && Object.keys(notified).length === 0 ? NOT_EXERCISED : HELD
      if (isInitialRing && unconfirmedNodes(state, settings).every((node) => !(node in notified))) return NOT_EXERCISED
      const due = faultFreeSince(disturbance) + REPAIR_S * US_PER_S
      return { verdict: 'pending', due, evidence: [successorEvents[broken] ?? disturbance.last.id] }
    },
  }
}
