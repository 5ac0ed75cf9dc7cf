// A gesture comes after every event that is shown. The kernel applies interventions first within an instant, so a gesture
// at the instant of an event would come before it, and could undo it. Times are in µs.
import { UNTIL_MAX_US } from '../../runs/reading/checkRun.ts'
import type { Recording } from '../../sim/replay/recording.ts'
import { eventAt } from '../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { SessionState } from '../state.ts'

/**
 * What a fault does to a node or a message. Anything else is a node that acts, even if a request or a restart made it: a
 * lasting fault holds from the start of its instant, and a sync that takes no time still comes after every intervention.
 */
const EFFECTS_OF_FAULTS: ReadonlySet<TraceEvent['type']> = new Set([
  'node.crashed',
  'node.paused',
  'message.dropped',
  'message.delayed',
  'timer.set',
  'timer.cancelled',
  'operation.completed',
  'disk.lost',
  'disk.corrupted',
])

/** Returns the earliest time for a gesture while `recordings` are shown at `t`. A run that cannot grow keeps it within its end. */
export function findGestureTime(
  t: number,
  recordings: readonly Recording[],
  { run, limit }: Pick<SessionState, 'run' | 'limit'>,
): number {
  const at = Math.ceil(t)
  const lastUs = limit?.t ?? (run?.challenge === undefined ? UNTIL_MAX_US : run.until)
  const mustWait = at === t && at < lastUs && recordings.some((recording) => hasOwnEvent(recording, at))
  return mustWait ? at + 1 : at
}

/** True if more than faults and their effects happened at `t`. Faults in a row thus share an instant, where a repair cancels one. */
function hasOwnEvent({ events, countAt }: Recording, t: number): boolean {
  const count = countAt(t)
  // The step of a statechart's instance can be alone in its instant. The next event then carries it.
  if (events.at(count)?.instances?.some((record) => record.t === t)) return true
  for (let id = count - 1; eventAt(events, id)?.t === t; id--) {
    const event = events.at(id) as TraceEvent
    const cause = eventAt(events, event.cause)
    const isEffect = EFFECTS_OF_FAULTS.has(event.type) && cause?.t === t && isIntervention(cause)
    // A violation does count, since only a later repair is one.
    const isDeadline = event.type === 'claim.pending' || event.type === 'claim.settled'
    if (!isIntervention(event) && !isEffect && !isDeadline) return true
  }
  return false
}

const isIntervention = ({ type }: TraceEvent): boolean => type === 'intervention' || type === 'intervention.ended'
