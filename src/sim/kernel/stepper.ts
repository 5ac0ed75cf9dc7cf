// Steps an XState machine by its own definition: asks the guards of the ways on (ways.ts), takes the first that is open, and
// does what lies on it. It comes to the same as XState's `transition` (host.test.ts compares them), which works out anew
// at each step what never changes. Of XState's own actions it knows those that a node may have.
import type { AnyMachineSnapshot, AnyStateMachine } from 'xstate'
import { evaluateGuard } from 'xstate/guards'
import type { Action, MachineEvent, Step } from '../step.ts'
import { createStates, type State, type Way, type Ways } from './ways.ts'

/** What an event comes to. Null, or an error, where that is more than is known here: XState has the answer. */
export type Stepper = (
  snapshot: AnyMachineSnapshot,
  event: MachineEvent,
) => (Step & { readonly snapshot: AnyMachineSnapshot }) | null

type Fields = Readonly<Record<string, unknown>>

interface Given {
  readonly context: Fields
  readonly event: MachineEvent
}

/** A value, or what makes it from context, event and the params of its action. */
type Expression<T> = T | ((given: Given, params: unknown) => T)

/** XState's own actions: functions whose fields say all that they do. */
type BuiltIn =
  | { readonly type: 'xstate.assign'; readonly assignment: Expression<Fields> }
  | { readonly type: 'xstate.cancel'; readonly sendId: Expression<string> }
  | { readonly type: 'xstate.enqueueActions'; collect(given: Given & { enqueue: unknown }, params: unknown): void }
  | ({ readonly type: 'xstate.raise'; readonly event: Expression<MachineEvent> } & Delay)

interface Delay {
  readonly id?: string | undefined
  readonly delay?: Expression<number | string | undefined>
}

/** Those with a name in `setup({ actions })`, where effects stand, too. */
type Named = string | Parameterized

interface Parameterized {
  readonly type: string
  readonly params?: Expression<unknown>
}

/** Where a machine is in the midst of a step. */
interface Walk {
  readonly machine: AnyStateMachine
  state: State
  context: Fields
  event: MachineEvent
  wanted: Action[]
  /** What it said to itself and hears within the step. */
  raised: MachineEvent[]
  readonly transitions: number[]
}

/** `most`: how many transitions one event may cause here. */
export function createStepper(machine: AnyStateMachine, most: number): Stepper {
  const stateOf = createStates(machine)
  if (!stateOf) return () => null
  return (snapshot, event) => {
    const start = stateOf(snapshot)
    const walk: Walk = {
      machine,
      state: start,
      context: snapshot.context,
      event,
      wanted: [],
      raised: [],
      transitions: [],
    }
    if (!isFinished(walk, most)) return null
    const { state, context, wanted, transitions } = walk
    if (state === start && context === snapshot.context) return { snapshot, actions: wanted, transitions }
    const next = { ...state.snapshot }
    next.context = context
    return { snapshot: next, actions: wanted, transitions }
  }
}

/** Hears the event, then goes where that needs none, as long as it leads anywhere, and hears what was raised meanwhile. */
function isFinished(walk: Walk, most: number): boolean {
  take(walk, walk.state.on(walk.event.type))
  let isStuck = false
  for (let count = 0; count < most; count++) {
    const { state, context } = walk
    if (!isStuck && take(walk, state.always)) {
      isStuck = walk.state === state && walk.context === context
      continue
    }
    const next = walk.raised.shift()
    if (next === undefined) return true
    walk.event = next
    take(walk, state.on(next.type))
    isStuck = false
  }
  return false
}

function take(walk: Walk, { regions, machine }: Ways): boolean {
  const taken: Way[] = []
  for (const ways of regions) takeFirst(walk, ways, taken)
  if (taken.length === 0) takeFirst(walk, machine, taken)
  for (let at = taken.length - 1; at >= 0; at--) actAll(walk, (taken[at] as Way).left)
  for (const { own } of taken) actAll(walk, own)
  for (const { entered } of taken) actAll(walk, entered)
  for (const way of taken) {
    walk.state = walk.state.after(way)
    walk.transitions.push(way.id)
  }
  return taken.length > 0
}

function takeFirst({ context, event, state }: Walk, ways: readonly Way[], taken: Way[]): void {
  for (const way of ways) {
    if (way.guard !== undefined && !evaluateGuard(way.guard, context, event, state.snapshot)) continue
    taken.push(way)
    return
  }
}

function actAll(walk: Walk, actions: Way['own']): void {
  for (const action of actions) act(walk, action as BuiltIn | Named)
}

function act(walk: Walk, action: BuiltIn | Named): void {
  if (typeof action === 'function') return run(walk, action, undefined)
  const name = typeof action === 'string' ? action : action.type
  const params = typeof action === 'string' ? undefined : resolved(walk, (action as Parameterized).params, undefined)
  const known = walk.machine.implementations.actions[name] as BuiltIn | undefined
  if (known?.type) run(walk, known, params)
  else walk.wanted.push({ type: 'effect', name, params })
}

function resolved<T>({ context, event }: Walk, expression: Expression<T>, params: unknown): T {
  if (typeof expression !== 'function') return expression
  return (expression as (given: Given, params: unknown) => T)({ context, event }, params)
}

function run(walk: Walk, action: BuiltIn, params: unknown): void {
  const { context, event, wanted } = walk
  switch (action.type) {
    case 'xstate.assign':
      return assign(walk, action.assignment, params)
    case 'xstate.cancel':
      wanted.push({ type: 'cancel', id: String(resolved(walk, action.sendId, params)) })
      return
    case 'xstate.enqueueActions':
      return action.collect({ context, event, enqueue: enqueueing(walk) }, params)
    case 'xstate.raise':
      return raise(walk, resolved(walk, action.event, params), action, params)
    default:
      throw new Error('none of the actions that a node may have')
  }
}

// What is enqueued is done at once: whoever enqueues it goes on with the context that it was given.
function enqueueing(walk: Walk) {
  const enqueue = (action: BuiltIn | Named) => act(walk, action)
  enqueue.assign = (assignment: Expression<Fields>) => assign(walk, assignment, undefined)
  enqueue.cancel = (sendId: Expression<string>) => run(walk, { type: 'xstate.cancel', sendId }, undefined)
  enqueue.raise = (event: Expression<MachineEvent>, options?: Delay) =>
    run(walk, { type: 'xstate.raise', event, id: options?.id, delay: options?.delay }, undefined)
  return enqueue
}

function assign(walk: Walk, assignment: Expression<Fields>, params: unknown): void {
  const isWhole = typeof assignment === 'function'
  const changes = resolved(walk, assignment, params)
  const next: Record<string, unknown> = { ...walk.context }
  for (const field in changes) next[field] = isWhole ? changes[field] : resolved(walk, changes[field], params)
  walk.context = next
}

function raise(walk: Walk, event: MachineEvent, { id = event.type, delay }: Delay, params: unknown): void {
  const { delays } = walk.machine.implementations
  const delayMs = resolved(walk, typeof delay === 'string' ? (delays[delay] as Delay['delay']) : delay, params)
  if (typeof delayMs === 'number') walk.wanted.push({ type: 'timer', id, delayMs, event })
  else walk.raised.push(event)
}
