// Precomputes a machine's transitions from its definition, following SCXML's rules as XState does. For each state and
// event type, the table lists the candidate transitions in priority order, with their actions and targets. Each entry
// is computed once, on first use.
// It supports nested states, top-level parallel regions and top-level final states. It does not support nested final
// states, history states or invoked actors.
// XState could step the machines itself, but runs are faster with this table, which is tested to give the same traces.
import type { AnyMachineSnapshot, AnyStateMachine, AnyStateNode, AnyTransitionDefinition, StateValue } from 'xstate'
import {
  type ActionDefinition,
  type CompiledAction,
  type CompiledGuard,
  compileAction,
  compileGuard,
} from './compile.ts'
import { transitionId } from './transitionIds.ts'

type Actions = readonly CompiledAction[]

export interface CompiledTransition {
  /** The transition's id in the statechart. */
  readonly id: number
  readonly guard: CompiledGuard | null
  /** Exit, transition and entry actions run in this order. */
  readonly exitActions: Actions
  readonly transitionActions: Actions
  readonly entryActions: Actions
  /** The leaf state in which the transition ends, or null if it has no target. */
  readonly targetLeaf: AnyStateNode | null
}

/**
 * The candidate transitions for an event. Each region takes its first enabled transition. If no region has any, the
 * root state's transitions are tried.
 */
export interface Candidates {
  readonly regions: readonly (readonly CompiledTransition[])[]
  readonly root: readonly CompiledTransition[]
}

/** A configuration of the machine, that is, one leaf state per region. */
export interface CompiledState {
  /** A snapshot of the machine in this state, with an empty context. */
  readonly snapshot: AnyMachineSnapshot
  on(type: string): Candidates
  /** The eventless transitions. */
  readonly always: Candidates
  stateAfter(transition: CompiledTransition): CompiledState
}

/**
 * Returns a function that maps a snapshot to its compiled state. Returns null instead of a function if the machine uses
 * unsupported features.
 */
export function createStateLookup(machine: AnyStateMachine): ((snapshot: AnyMachineSnapshot) => CompiledState) | null {
  const { root } = machine
  const isParallel = root.type === 'parallel'
  const regions = isParallel ? Object.values(root.states) : [root]
  if (!isSupported(root, isParallel) || (isParallel && root.always)) return null
  const states = new Map<string, CompiledState>()
  // Caches compiled states by XState's `_nodes` array (the active state nodes), which snapshots in the same state
  // usually share.
  const statesByNodes = new WeakMap<readonly AnyStateNode[], CompiledState>()

  function stateOf(leaves: readonly AnyStateNode[]): CompiledState {
    const name = leaves.map(({ id }) => id).join()
    const state = states.get(name) ?? createState(machine, leaves, stateOf)
    states.set(name, state)
    statesByNodes.set(state.snapshot._nodes, state)
    return state
  }

  return ({ _nodes: nodes }) => {
    const cached = statesByNodes.get(nodes)
    if (cached) return cached
    const leaves = nodes.filter(({ type }) => type === 'atomic' || type === 'final')
    const state = stateOf(
      regions.map((region) => leaves.find((node) => selfAndAncestors(node).includes(region)) as AnyStateNode),
    )
    statesByNodes.set(nodes, state)
    return state
  }
}

function isSupported(node: AnyStateNode, isParallel = false): boolean {
  const isPlain = node.type === 'compound' || node.type === 'atomic' || isParallel || isTopLevelFinal(node)
  const hasPartialWildcard = [...node.transitions.keys()].some((type) => type.endsWith('.*'))
  return (
    isPlain &&
    !hasPartialWildcard &&
    node.invoke.length === 0 &&
    Object.values(node.states).every((child) => isSupported(child))
  )
}

/** True for a final state that ends the machine without running any exit action. */
function isTopLevelFinal({ type, parent, exit }: AnyStateNode): boolean {
  return (
    type === 'final' &&
    parent?.parent === undefined &&
    parent?.type === 'compound' &&
    exit.length + parent.exit.length === 0
  )
}

/** Compiles one configuration of the machine. `leaves` holds the active leaf state of each region. */
function createState(
  machine: AnyStateMachine,
  leaves: readonly AnyStateNode[],
  stateOf: (leaves: readonly AnyStateNode[]) => CompiledState,
): CompiledState {
  const { root } = machine
  const candidatesOf = (transitionsOf: (node: AnyStateNode) => readonly AnyTransitionDefinition[]): Candidates => ({
    regions: leaves.map((from) =>
      selfAndAncestors(from, root).flatMap((node) =>
        transitionsOf(node).map((transition) => compileTransition(from, transition)),
      ),
    ),
    // Any leaf will do: with several regions, only root transitions without a target are supported.
    root: transitionsOf(root).map((transition) => compileTransition(leaves[0] as AnyStateNode, transition)),
  })
  const byType = new Map<string, Candidates>()
  const next = new Map<AnyStateNode, CompiledState>()
  const state: CompiledState = {
    snapshot: machine.resolveState({ value: stateValue(root, leaves), context: {} }) as AnyMachineSnapshot,
    on(type) {
      const cached = byType.get(type)
      if (cached) return cached
      const candidates = candidatesOf(({ transitions }) => transitionsFor(transitions, type))
      byType.set(type, candidates)
      return candidates
    },
    always: candidatesOf(({ always = [] }) => always),
    stateAfter({ targetLeaf }) {
      if (targetLeaf === null) return state
      const cached = next.get(targetLeaf)
      if (cached) return cached
      const isReplaced = (node: AnyStateNode) => leaves.length === 1 || node.path[0] === targetLeaf.path[0]
      const target = stateOf(leaves.map((node) => (isReplaced(node) ? targetLeaf : node)))
      next.set(targetLeaf, target)
      return target
    },
  }
  return state
}

function stateValue(root: AnyStateNode, leaves: readonly AnyStateNode[]): StateValue {
  const nestedValue = ([key, ...inner]: readonly string[]): StateValue => {
    if (key === undefined) return {}
    return inner.length === 0 ? key : { [key]: nestedValue(inner) }
  }
  if (root.type !== 'parallel') return nestedValue(leaves[0]?.path ?? [])
  return Object.fromEntries(leaves.map(({ path: [region = '', ...inner] }) => [region, nestedValue(inner)]))
}

/** Returns the state and its ancestors, innermost first, up to `stopAt` (exclusive) or the root (inclusive). */
function selfAndAncestors(node: AnyStateNode, stopAt?: AnyStateNode): AnyStateNode[] {
  const nodes: AnyStateNode[] = []
  for (let ancestor: AnyStateNode | undefined = node; ancestor && ancestor !== stopAt; ancestor = ancestor.parent)
    nodes.push(ancestor)
  return nodes
}

function transitionsFor(transitions: AnyStateNode['transitions'], type: string): readonly AnyTransitionDefinition[] {
  return [...(transitions.get(type) ?? []), ...(transitions.get('*') ?? [])]
}

function compileTransition(from: AnyStateNode, transition: AnyTransitionDefinition): CompiledTransition {
  const { machine } = from
  const compileAll = (actions: readonly ActionDefinition[]) =>
    Array.from(actions, (action) => compileAction(machine, action))
  const guard = compileGuard(machine, transition.guard)
  const transitionActions = compileAll(transition.actions)
  const id = transitionId(transition)
  const target = transition.target?.[0]
  if (!target) return { id, guard, exitActions: [], transitionActions, entryActions: [], targetLeaf: null }
  const domain = transitionDomain(transition, target)
  const initialDescendants: AnyStateNode[] = []
  for (let node = target; node.type === 'compound'; initialDescendants.push(node))
    node = node.initial.target[0] as AnyStateNode
  const enteredStates = [...selfAndAncestors(target, domain).reverse(), ...initialDescendants]
  return {
    id,
    guard,
    exitActions: selfAndAncestors(from, domain).flatMap(({ exit }) => compileAll(exit)),
    transitionActions,
    entryActions: enteredStates.flatMap((node) => {
      const entersInitialChild = node.type === 'compound' && (node === target || initialDescendants.includes(node))
      return compileAll(entersInitialChild ? [...node.entry, ...node.initial.actions] : node.entry)
    }),
    targetLeaf: initialDescendants.at(-1) ?? target,
  }
}

/** Returns the innermost state that the transition neither exits nor enters, or undefined if it re-enters the root. */
function transitionDomain(
  { source, reenter }: AnyTransitionDefinition,
  target: AnyStateNode,
): AnyStateNode | undefined {
  const sourceAncestors = selfAndAncestors(source)
  const targetAncestors = selfAndAncestors(target)
  const common = targetAncestors.find((node) => node !== target && node !== source && sourceAncestors.includes(node))
  const domain = !reenter && targetAncestors.includes(source) ? source : common
  // Exiting and entering all regions at once follows separate rules, which are left to XState.
  if (source.machine.root.type === 'parallel' && !domain?.parent)
    throw new Error('a transition out of a parallel region is not supported')
  return domain ?? (reenter ? undefined : source.machine.root)
}
