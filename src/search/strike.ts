// Turns a rule that was set off into interventions, aimed at the node or the link that set it off.
import { randomFault, type Span } from '../sim/check/randomInterventions.ts'
import type { Intervention, InterventionKind } from '../sim/intervention.ts'
import type { Model, Topology } from '../sim/model.ts'
import type { Random } from '../sim/random.ts'
import type { Trigger } from './triggers.ts'

/** The fault, and what ends it; nothing where the kind has no use here. */
export function strike(
  random: Random,
  kind: InterventionKind,
  { node, peer }: Trigger,
  span: Span,
  topology: Topology,
  model: Model,
): readonly Intervention[] {
  // Now and then somebody else is hit; and the node that an operator has to add sets off nothing while it is away.
  if (random.chance(kind === 'do' ? 60 : 10)) return randomFault(kind, random, topology, span, model)
  if (kind === 'partition') return isolation(random, node, span, topology)
  // What happened to a disk shows only when the node reads it again.
  if (kind === 'diskLose' || kind === 'diskCorrupt')
    return [
      { kind: 'crash', node, at: span.from },
      { kind, node, at: span.from },
      { kind: 'restart', node, at: span.to },
    ]
  const nodes = topology.nodes.filter(({ id }) => id === node).map(({ member: _, ...present }) => present)
  const links = topology.links.filter(({ a, b }) => [node, peer].every((end) => end === a || end === b))
  return randomFault(kind, random, { ...topology, nodes, ...(links.length > 0 && { links }) }, span, model)
}

/** Mostly from its peers alone: a node that clients still reach goes on accepting what the others never hear of. */
function isolation(random: Random, node: string, { from, to }: Span, { nodes }: Topology): Intervention[] {
  const role = nodes.find(({ id }) => id === node)?.role
  const others = nodes.filter(({ id }) => id !== node)
  const peers = others.filter((one) => one.role === role)
  const far = peers.length > 0 && random.chance(85) ? peers : others
  return [
    { kind: 'partition', groups: [[node], far.map(({ id }) => id)], at: from },
    { kind: 'heal', at: to },
  ]
}
