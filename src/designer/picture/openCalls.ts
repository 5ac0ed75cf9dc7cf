// Follows the calls that each node is waiting for, by the rules in messages.ts.
import { SortedMap } from '../../sim/sortedMap.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { type DesignTrace, idIn } from '../messages.ts'

/** For each calling node, the node that each of its calls went to. */
export type OpenCalls = Readonly<Record<string, SortedMap<string>>>

export function followCalls(open: OpenCalls, event: TraceEvent<DesignTrace>): OpenCalls {
  switch (event.type) {
    case 'message.sent': {
      const { from, to, message } = event
      if (message.type === 'request') return { ...open, [from]: callsOf(open, from).set(message.call, to) }
      return message.type === 'cancel' ? close(open, from, message.call) : open
    }
    case 'message.delivered': {
      const { from, to, message } = event
      if (message.type === 'reset')
        return [...callsOf(open, to)].reduce(
          (next, [call, node]) => (node === from ? close(next, to, call) : next),
          open,
        )
      return 'call' in message && 'job' in message ? close(open, to, message.call) : open
    }
    case 'timer.fired':
      return close(open, event.node, idIn('timeout', event.timer))
    case 'node.crashed':
      return { ...open, [event.node]: SortedMap.EMPTY }
    default:
      return open
  }
}

/** A user chooses the ids, so one may be the name of an inherited property. */
export const callsOf = (open: OpenCalls, node: string): SortedMap<string> =>
  (Object.hasOwn(open, node) && open[node]) || SortedMap.EMPTY

function close(open: OpenCalls, node: string, call: number | null): OpenCalls {
  return call === null ? open : { ...open, [node]: callsOf(open, node).delete(call) }
}
