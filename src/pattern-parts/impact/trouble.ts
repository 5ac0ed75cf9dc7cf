// What the causes of an impact do to a node or to a link, and the tense in which to say so.
import type { Cause, Effect } from '../../pattern-api/impact.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { selectsLink } from '../../sim/interventions/activeFaults.ts'

type Situation = Pick<Effect, 'causes' | 'isNow'>

const STOPPING_KINDS: readonly Intervention['kind'][] = ['crash', 'kill', 'pause']

/** True if the trouble is going on, and so is one of its causes. */
export const isOngoing = ({ causes, isNow }: Situation): boolean => isNow && causes.some(({ isActive }) => isActive)

export const tenseOf = (effect: Situation) => (present: string, past: string) => (isOngoing(effect) ? present : past)

/** A sentence in the present tense must not rest on a cause that is over. */
const causesOf = (effect: Situation): readonly Cause[] =>
  isOngoing(effect) ? effect.causes.filter(({ isActive }) => isActive) : effect.causes

/** True if a cause of this kind, active or not, strikes one of these nodes. Without nodes, the kind is enough. */
export function hasCause({ causes }: Situation, kind: Intervention['kind'], ...nodes: readonly string[]): boolean {
  const isStruck = (cause: Cause) => nodes.length === 0 || cause.nodes.some((node) => nodes.includes(node))
  return causes.some((cause) => cause.fault.kind === kind && isStruck(cause))
}

/** True if a cause, active or not, crashes or pauses this node. */
export const isStopped = (effect: Situation, node: string): boolean =>
  STOPPING_KINDS.some((kind) => hasCause(effect, kind, node))

/** True if a cause stops either node, or keeps the two apart. */
export function isBlocked(effect: Situation, a: string, b: string): boolean {
  return causesOf(effect).some(({ fault, nodes }) => {
    if (fault.kind === 'cut') return selectsLink({ ...fault.link, way: 'both' }, a, b)
    if (fault.kind !== 'partition')
      return STOPPING_KINDS.includes(fault.kind) && (nodes.includes(a) || nodes.includes(b))
    const sides = fault.groups.filter((group) => group.includes(a) || group.includes(b))
    return sides.length === 2
  })
}

/** True if a cause drops some of the messages between the two nodes. */
export function isLossy(effect: Situation, a: string, b: string): boolean {
  return causesOf(effect).some(
    ({ fault }) => fault.kind === 'drop' && selectsLink({ ...fault.link, way: 'both' }, a, b),
  )
}

export function isSlow(effect: Situation, node: string): boolean {
  return causesOf(effect).some(({ fault, nodes }) => fault.kind === 'slow' && nodes.includes(node))
}
