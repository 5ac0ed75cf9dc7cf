// The monitor of the `database-calls` objective: in each window, the calls sent to databases are at most a multiple of
// the new requests. Every attempt counts, even if it is lost or rejected.
import { HELD, type Monitor, NOT_EXERCISED } from '../../sim/claim.ts'
import type { DesignTrace } from '../messages.ts'
import { WINDOW_REQUESTS_MIN, WINDOW_US, windowEnd } from './successWindows.ts'

interface CallWindow {
  /** The end of the window, exclusive (µs). */
  readonly end: number
  readonly requests: number
  readonly calls: number
  /** The id of the event that sent the latest call. */
  readonly lastCall: number
  readonly hasOnePassed: boolean
}

/** `nodes` are the replicas of all the databases. */
export function databaseCallsMonitor(nodes: ReadonlySet<string>, perRequest: number): Monitor<CallWindow, DesignTrace> {
  const isTested = ({ requests }: CallWindow) => requests >= WINDOW_REQUESTS_MIN
  const isExceeded = (window: CallWindow) => isTested(window) && window.calls / window.requests > perRequest
  return {
    start: { end: WINDOW_US, requests: 0, calls: 0, lastCall: 0, hasOnePassed: false },
    next: (before, event, id) => {
      const isCall = event.type === 'message.sent' && event.message.type === 'request' && nodes.has(event.to)
      if (!isCall && event.type !== 'operation.invoked') return before
      const isOver = event.t >= before.end
      if (isOver && isExceeded(before)) return before
      return {
        end: windowEnd(0, event.t),
        requests: (isOver ? 0 : before.requests) + (isCall ? 0 : 1),
        calls: (isOver ? 0 : before.calls) + (isCall ? 1 : 0),
        lastCall: isCall ? id : before.lastCall,
        hasOnePassed: before.hasOnePassed || (isOver && isTested(before)),
      }
    },
    judge: (window) => {
      if (isExceeded(window)) return { verdict: 'pending', due: window.end, evidence: [window.lastCall] }
      return window.hasOnePassed ? HELD : NOT_EXERCISED
    },
  }
}
