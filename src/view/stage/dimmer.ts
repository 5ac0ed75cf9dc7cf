// A highlight dims everything else, as in pictures.
import type { Targets } from '../geometry/targets.ts'

/** Says whether to dim a node, or a link or a message between two nodes. */
export type Dimmer = (...nodes: readonly string[]) => boolean

/** Ids that are not on the stage are ignored, so that a highlight never dims all of it. */
export function createDimmer(highlighted: readonly string[], { nodes }: Pick<Targets, 'nodes'>): Dimmer {
  const bright = new Set(highlighted.filter((id) => nodes.has(id)))
  return (...ids) => bright.size > 0 && !ids.some((id) => bright.has(id))
}
