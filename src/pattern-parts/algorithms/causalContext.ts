// A causal context is the set of writes to a key that a client has seen. In Dynamo, `get` returns the context and the
// client passes it to `put` (§4.4). The set must be exact, because it can have gaps: a read can return an actor's
// second write without its first, and a writer knows its own write but not the previous one. A plain version vector
// would include the unseen write, and a `put` with that vector would overwrite it. So for each actor (a node that
// accepts writes) the context stores a contiguous prefix, as in a vector, plus individual writes, called dots (Preguiça
// et al. 2010; in this form, the clocks of Gonçalves, Almeida, Baquero and Fonte, "Concise server-wide causality
// management for eventually consistent data stores", 2015).

/**
 * For each actor: the end of the contiguous prefix of its writes, then the counters seen after a gap, in ascending
 * order.
 */
export type CausalContext = { readonly [actor: string]: ActorHistory }

type ActorHistory = readonly [upTo: number, ...beyond: number[]]

/** Identifies a write: the `n`-th write to this key that the actor `by` accepted. */
interface Dot {
  readonly by: string
  readonly n: number
}

const EMPTY_HISTORY: ActorHistory = [0]

export function hasSeen(context: CausalContext, { by: actor, n }: Dot): boolean {
  const history = context[actor] ?? EMPTY_HISTORY
  return n <= history[0] || history.includes(n)
}

/** Returns the union of two contexts. */
export function joinContexts(a: CausalContext, b: CausalContext): CausalContext {
  const context: Record<string, ActorHistory> = { ...a }
  for (const [actor, history] of Object.entries(b)) context[actor] = union(context[actor] ?? EMPTY_HISTORY, history)
  return context
}

/** Returns the context with one more write. */
export function withDot(context: CausalContext, { by: actor, n }: Dot): CausalContext {
  return { ...context, [actor]: union(context[actor] ?? EMPTY_HISTORY, [0, n]) }
}

/** Returns the union of two histories of one actor, by merging their sorted lists in linear time. */
function union(a: ActorHistory, b: ActorHistory): ActorHistory {
  if (a === b) return a
  const history: [number, ...number[]] = [Math.max(a[0], b[0])]
  for (let i = 1, j = 1; i < a.length || j < b.length;) {
    const dot = Math.min(a[i] ?? Number.POSITIVE_INFINITY, b[j] ?? Number.POSITIVE_INFINITY)
    if (a[i] === dot) i += 1
    if (b[j] === dot) j += 1
    // A dot that closes the gap extends the prefix.
    if (dot === history[0] + 1) history[0] = dot
    else if (dot > history[0]) history.push(dot)
  }
  return history
}
