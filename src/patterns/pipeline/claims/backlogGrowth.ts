// The monitor of backlog growth. It compares the backlog with its lowest level since the last fault, so a large backlog
// that is shrinking does not count.
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED, TOO_EARLY } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { PipelineTrace } from '../protocol/trace.ts'
import { type Flow, flowFold } from './flow.ts'

/** The growth (orders) that random arrivals may cause in a pipeline that keeps up. */
export const MAX_GROWTH = 40
/** How long a larger growth may last. */
export const GROWTH_LIMIT_S = 10
/** After a fault, the orders that it held back arrive in a burst. They are not counted as growth during this time. */
export const SETTLE_S = 5

interface Growth {
  readonly flow: Flow
  readonly disturbance: Disturbance
  /** The lowest backlog since the pipeline settled, or null if it has not settled yet. */
  readonly lowest: number | null
  /** The event since which the backlog has been more than `MAX_GROWTH` above `lowest`. */
  readonly excess: EventRef | null
}

// A worker that joins or leaves is tracked through its own event, so the operator's action can be ignored.
const trackDisturbance = createDisturbanceTracker({ harmless: ['do', 'skew'] })

function isSettled(disturbance: Disturbance, t: number): boolean {
  if (!isFaultFree(disturbance)) return false
  return !hasSeenFault(disturbance) || t >= faultFreeSince(disturbance) + SETTLE_S * US_PER_S
}

export const backlogGrowthMonitor: Monitor<Growth, PipelineTrace> = {
  start: { flow: flowFold.start, disturbance: UNDISTURBED, lowest: 0, excess: null },
  next: (before, event, id) => {
    const flow = flowFold.next(before.flow, event, id)
    const disturbance = trackDisturbance(before.disturbance, event, id)
    const isMeasuring = isSettled(disturbance, event.t)
    const wasMeasuring = before.lowest !== null
    if (flow === before.flow && disturbance === before.disturbance && isMeasuring === wasMeasuring) return before
    if (!isMeasuring) return { flow, disturbance, lowest: null, excess: null }
    const backlog = flow.inProgress.size
    const lowest = Math.min(before.lowest ?? backlog, backlog)
    const excess = backlog > lowest + MAX_GROWTH ? (before.excess ?? { t: event.t, id }) : null
    return { flow, disturbance, lowest, excess }
  },
  judge: ({ flow, disturbance, lowest, excess }) => {
    if (!isFaultFree(disturbance)) return DISTURBED
    if (excess) return { verdict: 'pending', due: excess.t + GROWTH_LIMIT_S * US_PER_S, evidence: [excess.id] }
    if (flow.stored.size === 0) return NOT_EXERCISED
    return lowest === null ? TOO_EARLY : HELD
  },
}
