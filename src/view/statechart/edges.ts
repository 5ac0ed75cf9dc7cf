// Groups a statechart's transitions for drawing. Transitions with the same source and target share an edge. An edge
// that crosses the borders of compound states is split into one segment per state.
import type { ChartState, ChartTransition, Statechart } from '../../sim/machine/statechart.ts'

/** An arrow between two states. An edge from a state to one of its descendants starts at its "any state" box. */
export interface Edge {
  readonly source: string
  readonly target: string
  /** Ids of the transitions that it represents. */
  readonly ids: readonly number[]
}

/** The part of an edge inside the state `parent`: between two of its children, or between a child and its border. */
export interface EdgeSegment {
  readonly edgeIndex: number
  readonly parent: string
  readonly from: Endpoint
  readonly to: Endpoint
  /** Whether the edge's label is on this segment. */
  readonly hasLabel: boolean
}

/** The path of a child state, `ANY_STATE` for the "any state" box, or `BORDER` for the parent's border. */
export type Endpoint = string

export const ANY_STATE = '(any)'
export const BORDER = '(border)'

export interface GroupedTransitions {
  readonly edges: readonly Edge[]
  /** Ids of the self-transitions, by state path. */
  readonly loops: ReadonlyMap<string, readonly number[]>
  /** The transitions without a target. */
  readonly internal: readonly ChartTransition[]
}

export function groupTransitions({ transitions }: Statechart): GroupedTransitions {
  const edges = new Map<string, { source: string; target: string; ids: number[] }>()
  const loops = new Map<string, number[]>()
  const internal: ChartTransition[] = []
  for (const transition of transitions) {
    const { id, source, targets, ruledOut } = transition
    if (ruledOut) continue
    if (targets.length === 0) internal.push(transition)
    for (const target of targets) {
      if (target === source) loops.set(source, [...(loops.get(source) ?? []), id])
      else {
        const key = `${source} → ${target}`
        const existing = edges.get(key)
        if (existing) existing.ids.push(id)
        else edges.set(key, { source, target, ids: [id] })
      }
    }
  }
  return { edges: [...edges.values()], loops, internal }
}

type States = ReadonlyMap<string, ChartState>

/** Returns the paths from the root down to a state: '', 'a', 'a.b'. */
function ancestryOf(path: string, states: States): string[] {
  const chain: string[] = []
  for (
    let current: string | null | undefined = path;
    typeof current === 'string';
    current = states.get(current)?.parent
  )
    chain.unshift(current)
  return chain
}

/** Returns the segments of an edge, from source to target. */
export function splitIntoSegments({ source, target }: Edge, edgeIndex: number, states: States): readonly EdgeSegment[] {
  const sourceChain = ancestryOf(source, states)
  const targetChain = ancestryOf(target, states)
  let commonDepth = 0
  while (
    commonDepth < sourceChain.length &&
    commonDepth < targetChain.length &&
    sourceChain[commonDepth] === targetChain[commonDepth]
  )
    commonDepth += 1
  const parent = sourceChain[commonDepth - 1] as string
  const from = sourceChain[commonDepth] ?? ANY_STATE
  const to = targetChain[commonDepth] ?? BORDER
  const leaving = sourceChain.slice(commonDepth, -1).map((state, index): EdgeSegment => {
    return {
      edgeIndex,
      parent: state,
      from: sourceChain[commonDepth + index + 1] as string,
      to: BORDER,
      hasLabel: false,
    }
  })
  const entering = targetChain.slice(commonDepth, -1).map((state, index): EdgeSegment => {
    return {
      edgeIndex,
      parent: state,
      from: BORDER,
      to: targetChain[commonDepth + index + 1] as string,
      hasLabel: false,
    }
  })
  return [...leaving.reverse(), { edgeIndex, parent, from, to, hasLabel: true }, ...entering]
}
