import { exercisedBy, HELD, type Monitor, violatedBy, withDeadline } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { CallMessage, ProxyTrace } from './proxiedCalls.ts'
import { backlogDeadlines } from './ruleMonitor.ts'
import { REACTION_US } from './sendsPromptly.ts'
import { sendingTests } from './sentBy.ts'

interface Calls {
  /** Oldest first. */
  readonly waiting: readonly (EventRef & { readonly call: number })[]
  /** The id of the first reaction to a call that was not waiting. */
  readonly unprompted: number | null
}

/**
 * A monitor that requires the node to react immediately to each message of type `trigger`, with exactly one message of
 * the types `reactions` that has the same `call`. The types in `repeatable` may also be sent later, for other purposes.
 */
export function handlesOnce(
  node: string,
  trigger: CallMessage['type'],
  reactions: readonly CallMessage['type'][],
  repeatable: readonly CallMessage['type'][] = [],
): Monitor<unknown> {
  const isReaction = sendingTests<ProxyTrace>().sentBy(node, ...reactions)
  const monitor: Monitor<Calls, ProxyTrace> = {
    start: { waiting: [], unprompted: null },
    next: (calls, event, id) => {
      if (event.type === 'message.delivered' && event.to === node && event.message.type === trigger)
        return { ...calls, waiting: [...calls.waiting, { call: event.message.call, id, t: event.t }] }
      if (!isReaction(event)) return calls
      const index = calls.waiting.findIndex(({ call }) => call === event.message.call)
      if (index === -1 && repeatable.includes(event.message.type)) return calls
      if (index === -1) return { ...calls, unprompted: calls.unprompted ?? id }
      return { ...calls, waiting: calls.waiting.toSpliced(index, 1) }
    },
    judge: ({ waiting, unprompted }) =>
      unprompted === null ? withDeadline(HELD, backlogDeadlines(waiting[0], REACTION_US)[0]) : violatedBy([unprompted]),
  }
  return exercisedBy(isReaction, monitor)
}
