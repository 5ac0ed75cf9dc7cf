// Checks that every request for `a` succeeds in time. It is tested once one does so during a fault in `b` or its link.
// A fault anywhere else says nothing about `b`, so it excuses the requests that it may have harmed.
import { HELD, type Monitor, NOT_EXERCISED, violatedBy } from '../../../sim/claim.ts'
import { findBarrier } from '../../../sim/interventions/activeFaults.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type BulkheadSettings, clientTimeoutMs } from '../parameters.ts'
import { serviceOf } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'

interface IsolationState {
  /** The faults that test the claim, and those that are not in `b`. */
  readonly disturbance: Disturbance
  readonly elsewhere: Disturbance
  /** When a fault elsewhere last ended or struck a single message (µs). */
  readonly harmedAt: number | null
  readonly open: SortedMap<EventRef & { readonly isDuringFault: boolean }>
  readonly isExercised: boolean
  readonly evidence: readonly number[] | null
}

const isActive = (elsewhere: Disturbance): boolean =>
  !isFaultFree(elsewhere, ['partition']) ||
  ['client', 'a'].some((node) => findBarrier(elsewhere.faults, 'app', node) !== null)

function strikesElsewhere(event: TraceEvent<BulkheadTrace>): boolean {
  if (event.type === 'work.delayed') return event.node !== 'b'
  const isStruck =
    event.type === 'message.delayed' || (event.type === 'message.dropped' && event.reason === 'intervention')
  return isStruck && event.from !== 'b' && event.to !== 'b'
}

export function faultIsolationMonitor(settings: BulkheadSettings): Monitor<IsolationState, BulkheadTrace> {
  const timeoutUs = clientTimeoutMs(settings) * US_PER_MS
  const trackDisturbance = createDisturbanceTracker({ harmless: ['do', 'skew'], observers: ['client', 'a'] })
  const trackElsewhere = createDisturbanceTracker({ harmless: ['do', 'skew', 'traffic'], observers: ['b'] })

  function afterFaults(before: IsolationState, event: TraceEvent<BulkheadTrace>, id: number): IsolationState {
    const disturbance = trackDisturbance(before.disturbance, event, id)
    const elsewhere = trackElsewhere(before.elsewhere, event, id)
    const isHarmed =
      strikesElsewhere(event) || (elsewhere !== before.elsewhere && (isActive(elsewhere) || isActive(before.elsewhere)))
    if (isHarmed) return { ...before, disturbance, elsewhere, harmedAt: event.t, open: SortedMap.EMPTY }
    const isSame = disturbance === before.disturbance && elsewhere === before.elsewhere
    return isSame ? before : { ...before, disturbance, elsewhere }
  }

  return {
    start: {
      disturbance: UNDISTURBED,
      elsewhere: UNDISTURBED,
      harmedAt: null,
      open: SortedMap.EMPTY,
      isExercised: false,
      evidence: null,
    },
    next: (before, event, id) => {
      const state = afterFaults(before, event, id)
      const { disturbance, elsewhere, harmedAt } = state
      if (event.type === 'operation.invoked' && serviceOf(event.operation) === 'a') {
        // The calls that such a fault has stranded keep their permits until they time out.
        if (isActive(elsewhere) || (harmedAt !== null && event.t <= harmedAt + timeoutUs)) return state
        const isDuringFault = !isFaultFree(disturbance) || event.t < faultFreeSince(disturbance)
        return { ...state, open: state.open.set(event.id, { t: event.t, id, isDuringFault }) }
      }
      const request = event.type === 'operation.completed' && state.open.get(event.id)
      if (!request) return state
      if (event.outcome !== 'ok') return { ...state, evidence: [id] }
      return { ...state, open: state.open.delete(event.id), isExercised: state.isExercised || request.isDuringFault }
    },
    judge: ({ open, isExercised, evidence }) => {
      if (evidence) return violatedBy(evidence)
      const oldest = open.first()?.value
      if (!oldest) return isExercised ? HELD : NOT_EXERCISED
      const deadline = { due: oldest.t + timeoutUs, evidence: [oldest.id] }
      return { verdict: 'held', deadline, ...(!isExercised && { untested: 'notExercised' }) }
    },
  }
}
