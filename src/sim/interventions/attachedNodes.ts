import type { NodeSpec } from '../model.ts'

type Groups = readonly (readonly string[])[]

/**
 * Takes the attached nodes out of a partition's groups, so that each still reaches the node that it belongs to. A
 * partition that separates only attached nodes is left as it is.
 */
export function withoutAttachedNodes(groups: Groups, nodes: readonly NodeSpec[]): Groups {
  const attached = nodes.filter(({ isAttached }) => isAttached).map(({ id }) => id)
  const others = groups.map((group) => group.filter((id) => !attached.includes(id))).filter((group) => group.length > 0)
  return others.length > 1 ? others : groups
}
