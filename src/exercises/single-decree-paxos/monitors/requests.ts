// What a proposer owes to the requests that it receives.
import type { PaxosSettings } from '../../../patterns/paxos/parameters.ts'
import type { Deadline } from '../../../sim/claim.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { OperationCompleted, TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { deadlineMonitor, dueAfter, ruleMonitor } from '../../common/ruleMonitor.ts'

interface OpenRequest {
  readonly id: number
  readonly client: string
  readonly mayBeRefused: boolean
}

const isCompletion = (event: TraceEvent<TraceTypes>): event is OperationCompleted<TraceTypes> =>
  event.type === 'operation.completed'

const openRequestsFold: TraceFold<readonly OpenRequest[]> = {
  start: [],
  next(open, event) {
    if (event.type === 'node.crashed') return open.filter(({ client }) => client !== event.node)
    if (isCompletion(event)) return open.filter(({ id }) => id !== event.id)
    if (event.type !== 'operation.invoked') return open
    const { id, client } = event
    return [...open, { id, client, mayBeRefused: open.some((request) => request.client === client) }]
  },
}

export const neverGivesUp = () =>
  ruleMonitor(openRequestsFold, isCompletion, ({ id, outcome }, open) =>
    open.some((request) => request.id === id && !request.mayBeRefused) ? outcome === 'ok' : null,
  )

/** Only the first request of a run has this deadline, and a second request lifts it. */
export function decidesPromptly({ timeout }: PaxosSettings) {
  const fold: TraceFold<readonly Deadline[] | null> = {
    start: null,
    next(deadlines, event, id) {
      if (event.type === 'operation.invoked') return deadlines ? [] : [dueAfter({ id, t: event.t }, 2 * timeout)]
      return isCompletion(event) ? [] : deadlines
    },
  }
  return deadlineMonitor(fold, isCompletion, (deadlines) => deadlines ?? [])
}
