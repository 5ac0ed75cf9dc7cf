// The monitor of eventual consistency. Unlike the other checks it tracks faults, because it requires nothing until they
// end.

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { DISTURBED, HELD, type Judgement, type Monitor, NOT_EXERCISED, TOO_EARLY } from '../../../sim/claim.ts'
import { checkEventual, type Finding, followsWrite, judgementAfter } from '../../../sim/history/consistencyModels.ts'
import { type History, NO_HISTORY, nextHistory } from '../../../sim/history/transactions.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { ConsistencySettings } from '../parameters.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'

export interface Convergence {
  readonly history: History
  readonly disturbance: Disturbance
  /** The finding for the latest response. */
  readonly finding: Finding
  readonly judgement: Judgement
  /** When it last checked a read that had a write to see (µs); −1 if it never has. */
  readonly testedAt: number
  /** True if the latest read came during a fault or too soon after one. */
  readonly isEarly: boolean
}

// Versions come from logical clocks, so the time of day does not matter.
const nextDisturbance = createDisturbanceTracker({ harmless: ['skew'] })

export function convergenceMonitor(settings: ConsistencySettings): Monitor<Convergence, ConsistencyTrace> {
  // Within one interval every replica sends its copy to all. The extra millisecond puts a read strictly after the arrival.
  const withinUs = (settings.syncInterval + 2 * maxLatencyMs(settings) + 1) * US_PER_MS
  const check = checkEventual(withinUs)
  return {
    start: {
      history: NO_HISTORY,
      disturbance: UNDISTURBED,
      finding: null,
      judgement: HELD,
      testedAt: -1,
      isEarly: false,
    },
    next: (before, event, id) => {
      const disturbance = nextDisturbance(before.disturbance, event, id)
      const history = nextHistory(before.history, event, id)
      if (history === before.history) return disturbance === before.disturbance ? before : { ...before, disturbance }
      const read = history.changed.find(({ readList }) => readList.length > 0)
      const isDue = read && isFaultFree(disturbance) && faultFreeSince(disturbance) + withinUs <= read.invoked.t
      if (!isDue)
        return {
          history,
          disturbance,
          finding: null,
          isEarly: read ? hasSeenFault(disturbance) : before.isEarly,
          judgement: before.judgement,
          testedAt: before.testedAt,
        }
      const finding = check(history, read)
      return {
        history,
        disturbance,
        finding,
        isEarly: false,
        judgement: judgementAfter(before.judgement, finding, id),
        testedAt: followsWrite(history, read, ({ t }) => t + withinUs <= read.invoked.t) ? event.t : before.testedAt,
      }
    },
    judge: ({ judgement, disturbance, testedAt, isEarly }) => {
      if (judgement !== HELD) return judgement
      if (!isFaultFree(disturbance)) return DISTURBED
      if (testedAt >= disturbance.last.t) return HELD
      return isEarly ? TOO_EARLY : NOT_EXERCISED
    },
  }
}
