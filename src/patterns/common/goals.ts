// What challenges are made of: goals, ways to combine them, and the usual sets of allowed faults.
import type { InterventionKind } from '../../sim/intervention.ts'
import type { Json } from '../../sim/run.ts'
import type { Outcome, TraceEvent } from '../../sim/trace.ts'
import type { Goal } from '../challenge.ts'

export const LOSS: readonly InterventionKind[] = ['partition', 'cut', 'drop', 'dropMessage']
export const DELAY: readonly InterventionKind[] = ['delay', 'delayMessage']
export const NETWORK: readonly InterventionKind[] = [...LOSS, ...DELAY]

type EventOf<Type> = TraceEvent & { readonly type: Type }

/** An event of this type that fits. */
export function happens<Type extends TraceEvent['type']>(type: Type, fits: (event: EventOf<Type>) => boolean): Goal {
  const goal: Goal = (event) => (event.type === type && fits(event as EventOf<Type>) ? 'met' : goal)
  return goal
}

export function violates(claim: string): Goal {
  return happens('claim.violated', (event) => event.claim === claim)
}

/** That node, or any, enters the state. */
export function enters(state: string, node?: string): Goal {
  return happens('node.state', (event) => event.state === state && (node ?? event.node) === event.node)
}

/** A field that the inspector shows of that node, or of any, takes a value that fits. */
export function shows(field: string, fits: (value: Json) => boolean, node?: string): Goal {
  return happens('node.context', (event) => {
    const value = event.changes[field]
    return value !== undefined && fits(value) && (node ?? event.node) === event.node
  })
}

export function atLeast(least: number): (value: Json) => boolean {
  return (value) => Number(value) >= least
}

/** That node, or any, sends a message of this type. */
export function sends(type: string, node?: string): Goal {
  return happens('message.sent', ({ message, from }) => message.type === type && (node ?? from) === from)
}

/** A client's operation ends in one of these ways. */
export function ends(...outcomes: readonly Outcome[]): Goal {
  return happens('operation.completed', ({ outcome }) => outcomes.includes(outcome))
}

/** Each goal is looked for once the one before it is met. */
export function inOrder(first: Goal, ...later: readonly Goal[]): Goal {
  const goal: Goal = (event) => {
    const left = first(event)
    if (left !== 'met') return left === first ? goal : inOrder(left, ...later)
    const [next, ...rest] = later
    return next ? inOrder(next, ...rest) : 'met'
  }
  return goal
}

export function times(count: number, goal: Goal): Goal {
  return inOrder(goal, ...Array<Goal>(count - 1).fill(goal))
}

/** In any order. */
export function allOf(...goals: readonly Goal[]): Goal {
  return (event) => {
    const left = goals.map((goal) => goal(event)).filter((goal) => goal !== 'met')
    return left.length === 0 ? 'met' : allOf(...left)
  }
}
