// Builds the monitor of a rule of the form "when this happens, get into that state".
import type { Monitor } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { backlogDeadlines, deadlineMonitor } from './ruleMonitor.ts'
import { REACTION_US } from './sendsPromptly.ts'

interface Reactions<State, Duty> {
  readonly state: State
  /** The duties that have yet to be done, oldest first, each with the event that created it. */
  readonly open: readonly (Duty & EventRef)[]
  readonly isTested: boolean
}

/**
 * `dutyAfter` receives an event and the state of `fold` before it, and returns what a node now has to do, if anything.
 * `isDone` must then be true at some point within `REACTION_US`, unless the node crashes.
 */
export function reactsPromptly<State, Duty extends { readonly node: string }, T extends TraceTypes = TraceTypes>(
  fold: TraceFold<State, T>,
  dutyAfter: (event: TraceEvent<T>, before: State) => Duty | null,
  isDone: (duty: Duty, state: State) => boolean,
): Monitor<unknown> {
  const reactionsFold: TraceFold<Reactions<State, Duty>, T> = {
    start: { state: fold.start, open: [], isTested: false },
    next: (before, event, id) => {
      const state = fold.next(before.state, event, id)
      const added = dutyAfter(event, before.state)
      if (state === before.state && !added && event.type !== 'node.crashed') return before
      const duties = added ? [...before.open, { ...added, id, t: event.t }] : before.open
      const crashed = event.type === 'node.crashed' ? event.node : null
      const open = duties.filter((duty) => duty.node !== crashed && !isDone(duty, state))
      return { state, open, isTested: before.isTested || added !== null }
    },
  }
  return deadlineMonitor(
    reactionsFold,
    (_, { isTested }) => isTested,
    ({ open }) => backlogDeadlines(open[0], REACTION_US),
  )
}
