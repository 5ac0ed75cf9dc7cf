// The types of a pattern's `coverage.ts`. Every state machine transition must be taken by a situation or by a run in
// that file, or be listed there as unreachable with a reason. tests/patterns/coverage.ts enforces this, so the
// inspector can rely on the list. The transitions that `reducerMachine` generates between derived states are exempt.
import type { ChartTransition, Trigger } from '../sim/machine/statechart.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { Situation } from './definePattern.ts'

/** Transition names, as `transitionName` formats them, by role. Those of its `instances` are under `roleInstance`. */
export type Transitions = Readonly<Record<string, readonly string[]>>

/** A short run written to take transitions that no situation takes. */
export interface TargetedRun extends Partial<Pick<Situation, 'variant' | 'parameters' | 'seed' | 'interventions'>> {
  /** The transitions that the run must take. Omit it if the run only exists to reach a branch of a handler. */
  readonly reaches?: Transitions
  readonly untilMs: number
}

export interface Unreached {
  readonly transitions: Transitions
  readonly why: LocalizedText
}

export interface TestCoverage {
  readonly runs?: readonly TargetedRun[]
  readonly unreached?: readonly Unreached[]
}

/**
 * Formats a transition as its state, its trigger, and any guard and target: `open: after wait [guard] -> halfOpen`, or
 * `any state: on reset` for a message or a timer. Unlike an id, this name survives changes to the rest of the machine.
 */
export function transitionName({ source, trigger, guard, targets }: ChartTransition): string {
  const condition = guard === null ? '' : ` [${guard}]`
  const arrow = targets.length === 0 ? '' : ` -> ${targets.join(', ')}`
  return `${source || 'any state'}: ${triggerName(trigger)}${condition}${arrow}`
}

function triggerName(trigger: Trigger): string {
  if (trigger.kind === 'event') return `on ${trigger.name}`
  return trigger.kind === 'after' ? `after ${trigger.delay}` : trigger.kind
}

/**
 * Returns the reason that `unreached` gives for why no test takes this transition, or undefined if it is not listed.
 */
export function whyUnreached(
  { unreached }: TestCoverage,
  role: string,
  transition: ChartTransition,
): LocalizedText | undefined {
  const name = transitionName(transition)
  return unreached?.find(({ transitions }) => transitions[role]?.includes(name))?.why
}
