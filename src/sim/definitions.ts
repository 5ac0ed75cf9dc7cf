// A machine's transitions in the order that gives them their ids, for the kernel and the statechart alike.
import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate'

const lists = new WeakMap<AnyStateMachine, readonly AnyTransitionDefinition[]>()

/** The state, then each state inside it before its own inner ones. */
export function withInner(node: AnyStateNode): AnyStateNode[] {
  return [node, ...Object.values(node.states).flatMap(withInner)]
}

export function definitionsOf(machine: AnyStateMachine): readonly AnyTransitionDefinition[] {
  // XState keeps `on`, `after` and `onDone` under the machine events they answer.
  const ofState = ({ transitions, always = [] }: AnyStateNode) => [...transitions.values(), always].flat()
  const list = lists.get(machine) ?? withInner(machine.root).flatMap(ofState)
  lists.set(machine, list)
  return list
}

export function transitionId(definition: AnyTransitionDefinition): number {
  return definitionsOf(definition.source.machine).indexOf(definition)
}
