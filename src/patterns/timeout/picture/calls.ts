// The picture's fold: the servers' work, and how the latest call ended for the client and for the bank.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { OperationCompleted } from '../../../sim/trace.ts'
import { LAST_SERVER, type Work, workFold } from '../claims/work.ts'
import type { TimeoutTrace } from '../protocol/trace.ts'

export interface Calls {
  readonly work: Work
  readonly latest: OperationCompleted<TimeoutTrace> | null
  readonly succeeded: number
  /** The latest call that the last server has executed. */
  readonly executed: number | null
}

export const callsFold: TraceFold<Calls, TimeoutTrace> = {
  start: { work: workFold.start, latest: null, succeeded: 0, executed: null },
  next(calls, event, id) {
    const work = workFold.next(calls.work, event, id)
    if (event.type === 'message.sent' && event.from === LAST_SERVER && event.message.type === 'response')
      return { ...calls, work, executed: event.message.call }
    if (event.type !== 'operation.completed') return work === calls.work ? calls : { ...calls, work }
    return { ...calls, work, latest: event, succeeded: calls.succeeded + (event.outcome === 'ok' ? 1 : 0) }
  },
}
