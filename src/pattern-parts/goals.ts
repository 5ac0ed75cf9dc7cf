// The building blocks of challenges: common sets of allowed faults, conditions on the trace, and goals.

import type { Challenge, Condition, Goal, GoalPart } from '../pattern-api/challenge.ts'
import type { InterventionKind } from '../sim/intervention.ts'
import type { Outcome, TraceEvent, TraceTypes } from '../sim/trace.ts'
import type { EventOf } from '../sim/violation.ts'
import type { LocalizedText } from '../text/localizedText.ts'

export const LOSS: readonly InterventionKind[] = ['partition', 'cut', 'drop', 'dropMessage']
export const DELAY: readonly InterventionKind[] = ['delay', 'delayMessage']
export const NETWORK: readonly InterventionKind[] = [...LOSS, ...DELAY]

/** The limits of a task: these settings may change, and nothing else. */
export function onlySettings(...settings: readonly string[]): Challenge['limits'] {
  return { most: 0, kinds: [], settings }
}

/** Met by an event of this type for which `matches` returns true. */
export function happens<Type extends TraceEvent<TraceTypes>['type'], T extends TraceTypes = TraceTypes>(
  type: Type,
  matches: (event: EventOf<Type, T>) => boolean,
): Condition {
  const condition: Condition = (event) =>
    event.type === type && matches(event as EventOf<Type, T>) ? 'met' : condition
  return condition
}

/** Met when `node` (or any node) enters the state. */
export function enters(state: string, node?: string): Condition {
  return happens('node.state', (event) => event.state === state && (node ?? event.node) === event.node)
}

/** Returns `happens` and `sends` for a pattern's own messages, timers and operations. */
export function typedConditions<T extends TraceTypes>() {
  return {
    happens: <Type extends TraceEvent<TraceTypes>['type']>(type: Type, matches: (event: EventOf<Type, T>) => boolean) =>
      happens(type, matches),
    /** Met when `node` (or any node) sends a message of this type. */
    sends: (type: T['message']['type'], node?: string) =>
      happens('message.sent', ({ message, from }) => message.type === type && (node ?? from) === from),
  }
}

/** Met when a client operation completes with one of these outcomes. */
export function ends(...outcomes: readonly Outcome[]): Condition {
  return happens('operation.completed', ({ outcome }) => outcomes.includes(outcome))
}

function goalOf(part: GoalPart): Goal {
  return { parts: [part], isOrdered: false }
}

/** The goal of violating the claim with this id. */
export function violates(claim: string): Goal {
  return goalOf({ kind: 'violation', claim })
}

/** The goal of meeting a condition. `says` describes it as a clause: "the breaker opens". */
export function once(when: Condition, says: LocalizedText): Goal {
  return times(1, when, says)
}

/** The goal of meeting a condition several times. `says` includes the number: "ten requests fail". */
export function times(needed: number, when: Condition, says: LocalizedText): Goal {
  return goalOf({ kind: 'count', needed, when, says })
}

/** The goal of raising a displayed field of `node` (or of any node) to at least `needed`. */
export function reaches(needed: number, { field, node }: { field: string; node?: string }, says: LocalizedText): Goal {
  return goalOf({ kind: 'level', needed, field, node, says })
}

/** The goal of ending the run with one of the pattern's metrics within bounds, which are included. */
export function endsWith(metric: string, bounds: { min?: number; max?: number }, says: LocalizedText): Goal {
  return goalOf({ kind: 'metric', metric, min: 0, max: Number.POSITIVE_INFINITY, ...bounds, says })
}

/** Combines single-part goals that must be reached one after another. */
export function inOrder(...goals: readonly Goal[]): Goal {
  return { parts: goals.flatMap(({ parts }) => parts), isOrdered: true }
}

/** Combines single-part goals that may be reached in any order. */
export function allOf(...goals: readonly Goal[]): Goal {
  return { parts: goals.flatMap(({ parts }) => parts), isOrdered: false }
}
