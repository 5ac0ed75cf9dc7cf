// Says when an objective was violated and, if it is judged by window, what the first window that failed measured.
import type { Monitor } from '../../sim/claim.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Design, Objective } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { databaseCallsMonitor } from '../objectives/databaseCalls.ts'
import { canChangeFaults, recoveryMonitor, successMonitor } from '../objectives/success.ts'
import { targetIn } from '../objectives/successWindows.ts'
import * as texts from './texts.ts'

/** True for the events that `measureFailure` needs. */
export function isMeasured(event: TraceEvent<DesignTrace>): boolean {
  if (event.type === 'message.sent') return event.message.type === 'request'
  return event.type === 'operation.invoked' || event.type === 'operation.completed' || canChangeFaults(event)
}

export function measureFailure(
  design: Design,
  objective: Objective,
  events: readonly TraceEvent<DesignTrace>[],
  atUs: number,
): LocalizedText {
  const stateOf = <State>({ start, next }: Monitor<State>) =>
    events.reduce((state, event, id) => next(state, event, id), start)
  if (objective.kind === 'database-calls') {
    const databases = new Set(design.components.filter(({ kind }) => kind === 'database').flatMap(nodeIdsOf))
    const { end, calls, requests } = stateOf(databaseCallsMonitor(databases, objective.perRequest))
    return texts.measuredCalls(end, calls, requests)
  }
  if (objective.kind === 'success' || objective.kind === 'recovery') {
    const target = targetIn(design, objective)
    const windows =
      objective.kind === 'success'
        ? stateOf(successMonitor(target))
        : stateOf(recoveryMonitor(target, objective.afterMs)).windows
    const failed = windows?.undecided[0]
    if (failed) return texts.measuredSuccess(failed.end, failed.succeeded, failed.started)
  }
  return texts.violatedAt(atUs)
}
