// The states and transitions of a statechart that were not reached. Only transitions are recorded: the states follow.
import type { Statechart } from './statechart.ts'
import { entered } from './taken.ts'

export interface Missed {
  /** By path. */
  readonly states: ReadonlySet<string>
  readonly transitions: ReadonlySet<number>
}

/** `taken`: ids of transitions; null where the machine never started, so that even its initial state is missed. */
export function missedIn(chart: Statechart, taken: readonly number[] | null): Missed {
  const targets = taken ? ['', ...taken.flatMap((id) => chart.transitions[id]?.targets ?? [])] : []
  const reached = new Set(targets.flatMap((path) => [...entered(chart, new Set(), path)]))
  return {
    states: new Set(chart.states.map(({ path }) => path).filter((path) => path !== '' && !reached.has(path))),
    transitions: new Set(chart.transitions.map(({ id }) => id).filter((id) => !taken?.includes(id))),
  }
}
