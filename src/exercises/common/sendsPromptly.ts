import type { Monitor } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { backlogDeadlines, deadlineMonitor } from './ruleMonitor.ts'

/** A node that reacts immediately may still have to wait for a few disk syncs. */
export const REACTION_US = 50 * US_PER_MS

interface RequiredMessage<T extends TraceTypes = TraceTypes> {
  readonly from: string
  readonly to: string
  readonly type: T['message']['type']
}

interface Obligations<State> {
  readonly state: State
  /** The messages that have yet to be sent, oldest first, each with the event that made it necessary. */
  readonly open: readonly (RequiredMessage & EventRef)[]
}

/**
 * A monitor for rules of the form "when this happens, send that". `requiredBy` receives an event and the state of
 * `fold` before it. A crash releases a node from its obligations, but a pause or a slowdown does not.
 */
export function sendsPromptly<State, T extends TraceTypes = TraceTypes>(
  fold: TraceFold<State, T>,
  requiredBy: (event: TraceEvent<T>, before: State) => readonly RequiredMessage<T>[],
): Monitor<unknown> {
  const obligationsFold: TraceFold<Obligations<State>, T> = {
    start: { state: fold.start, open: [] },
    next: (before, event, id) => {
      const state = fold.next(before.state, event, id)
      const added = requiredBy(event, before.state).map((message) => ({ ...message, id, t: event.t }))
      const remaining = before.open.filter((message) => !isSettledBy(event, message))
      if (state === before.state && added.length === 0 && remaining.length === before.open.length) return before
      return { state, open: [...remaining, ...added] }
    },
  }
  return deadlineMonitor(
    obligationsFold,
    (_, { open }) => open.length > 0,
    ({ open }) => backlogDeadlines(open[0], REACTION_US),
  )
}

function isSettledBy(event: TraceEvent<TraceTypes>, { from, to, type }: RequiredMessage): boolean {
  if (event.type === 'node.crashed') return event.node === from
  return event.type === 'message.sent' && event.from === from && event.to === to && event.message.type === type
}
