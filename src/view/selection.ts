// The things that a user can select on the stage.

/** A node or a link. A link's `a` and `b` are in the same order as in the topology. */
export type TopologyPart =
  { readonly kind: 'node'; readonly id: string } | { readonly kind: 'link'; readonly a: string; readonly b: string }

export type Selection = TopologyPart | { readonly kind: 'message'; readonly id: number }

export function isSameSelection(first: Selection | null, second: Selection | null): boolean {
  if (first === null || second === null || first.kind !== second.kind) return first === second
  if (first.kind === 'link') return second.kind === 'link' && first.a === second.a && first.b === second.b
  return second.kind !== 'link' && first.id === second.id
}
