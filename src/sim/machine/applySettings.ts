// Narrows a statechart to the protocol of one run, by leaving out what its settings rule out.
import type { ChartTransition, Statechart } from './statechart.ts'
import { findUnreached } from './unreached.ts'

/**
 * Whether an event can arrive or a guard can hold, by its name. The key `not name` says whether that guard can fail.
 * The key `state: name` concerns only that state's own transitions. Whatever is not listed is possible.
 */
export type Possibilities = Readonly<Record<string, boolean>>

/**
 * Returns the chart without the states that cannot be entered and the guards that are decided. An id is an index, so
 * the transitions that cannot be taken stay in the list, marked `ruledOut`.
 */
export function applySettings(chart: Statechart, possibilities: Possibilities): Statechart {
  const isPossible = (name: string): boolean => possibilities[name] !== false
  const canFail = (guard: string): boolean => isPossible(`not ${guard}`)
  const isPossibleIn = (state: string, name: string): boolean => isPossible(name) && isPossible(`${state}: ${name}`)
  const allowed = chart.transitions.filter(
    ({ source, trigger, guard, earlierGuards, ruledOut }) =>
      !ruledOut &&
      (trigger.kind !== 'event' || isPossibleIn(source, trigger.name)) &&
      (guard === null || isPossibleIn(source, guard)) &&
      earlierGuards.every(canFail),
  )
  const reachable = findReachable(chart, allowed, [])
  const unreached = findUnreached(chart, reachable).states
  const narrow = (transition: ChartTransition): ChartTransition => {
    const { id, guard, earlierGuards } = transition
    if (!reachable.includes(id)) return { ...transition, ruledOut: true }
    return {
      ...transition,
      guard: guard !== null && canFail(guard) ? guard : null,
      earlierGuards: earlierGuards.filter(isPossible),
    }
  }
  return {
    ...chart,
    states: chart.states.filter(({ path }) => !unreached.has(path)),
    transitions: chart.transitions.map(narrow),
  }
}

/** Returns the ids of the `allowed` transitions whose source can be reached, given some that are `known` already. */
function findReachable(chart: Statechart, allowed: readonly ChartTransition[], known: readonly number[]): number[] {
  const unreached = findUnreached(chart, known).states
  const ids = allowed.filter(({ source }) => !unreached.has(source)).map(({ id }) => id)
  return ids.length === known.length ? ids : findReachable(chart, allowed, ids)
}
