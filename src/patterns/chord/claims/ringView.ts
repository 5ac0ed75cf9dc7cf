// The whole ring as an observer sees it, folded from the trace. The picture, captions, charts and metrics share it.

import { withKey } from '../../../pattern-parts/node/records.ts'
import { type HeldRequest, nextHeld } from '../../../pattern-parts/views/heldRequest.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { OperationCompleted, TraceEvent } from '../../../sim/trace.ts'
import { nodeFields } from '../protocol/calls.ts'
import { INITIAL_MEMBERS, nextLiveNodes, ownerAmong, successorAmong } from '../protocol/ring.ts'
import { type ChordTrace, type FindSuccessor, lookupResultOf } from '../protocol/trace.ts'

/** A lookup that a user or the workload has started. */
export interface ObservedLookup {
  readonly id: number
  readonly origin: string
  readonly key: number
  /** The nodes that the lookup has reached, starting with its origin. */
  readonly path: readonly string[]
  readonly status: 'running' | 'correct' | 'wrong' | 'failed'
  /** The node that the lookup returned, and the key's true owner at that time. */
  readonly result?: { readonly returned: string; readonly owner: string }
}

export interface RingView {
  readonly live: readonly string[]
  /** The nodes whose latest state is `joining`. They refuse lookups. */
  readonly joining: readonly string[]
  readonly successors: Readonly<Record<string, string | null>>
  readonly running: SortedMap<ObservedLookup>
  readonly held: HeldRequest
  /** The lookup that is held or else started last, and the one that ended last. */
  readonly latest: ObservedLookup | null
  readonly ended: ObservedLookup | null
}

export const ringFold: TraceFold<RingView, ChordTrace> = {
  start: {
    live: INITIAL_MEMBERS,
    joining: [],
    successors: Object.fromEntries(
      INITIAL_MEMBERS.map((node) => [node, successorAmong(INITIAL_MEMBERS, node) ?? null]),
    ),
    running: SortedMap.EMPTY,
    held: null,
    latest: null,
    ended: null,
  },
  next(view, event) {
    const held = nextHeld(view.held, event)
    return nextView(held === view.held ? view : { ...view, held }, event)
  },
}

function nextView(view: RingView, event: TraceEvent<ChordTrace>): RingView {
  switch (event.type) {
    case 'node.context': {
      const { successor } = nodeFields.changedBy(event)
      if (successor === undefined || successor === view.successors[event.node]) return view
      return { ...view, successors: withKey(view.successors, event.node, successor) }
    }
    case 'node.state': {
      const others = view.joining.filter((node) => node !== event.node)
      return { ...view, joining: event.state === 'joining' ? [...others, event.node] : others }
    }
    case 'operation.invoked': {
      const { id, client: origin, operation } = event
      const lookup = { id, origin, key: operation.key, path: [origin], status: 'running' } as const
      const latest = view.held && view.held.id !== id ? view.latest : lookup
      return { ...view, latest, running: view.running.set(id, lookup) }
    }
    case 'message.delivered':
      return event.message.type === 'FindSuccessor' ? afterHop(view, event.to, event.message) : view
    case 'operation.completed':
      return afterLookup(view, event)
    default: {
      const live = nextLiveNodes(view.live, event)
      if (live === view.live || !('node' in event) || !event.node) return view
      return { ...view, live, successors: withKey(view.successors, event.node, null) }
    }
  }
}

export function isForLatestLookup({ latest }: RingView, { purpose }: FindSuccessor): boolean {
  return purpose !== 'join' && 'operation' in purpose && purpose.operation === latest?.id
}

function afterHop(view: RingView, to: string, request: FindSuccessor): RingView {
  const { latest } = view
  if (latest?.status !== 'running' || !isForLatestLookup(view, request)) return view
  const path = [...latest.path.filter((node) => node !== to && !request.excluded.includes(node)), to]
  return { ...view, latest: { ...latest, path } }
}

function afterLookup(view: RingView, event: OperationCompleted<ChordTrace>): RingView {
  const lookup = view.running.get(event.id)
  if (!lookup) return view
  const value = lookupResultOf(event)
  const owner = ownerAmong(view.live, lookup.key)
  const ended: ObservedLookup =
    value && owner
      ? {
          ...lookup,
          path: value.path,
          status: value.owner === owner ? 'correct' : 'wrong',
          result: { returned: value.owner, owner },
        }
      : { ...lookup, status: 'failed' }
  return {
    ...view,
    ended,
    running: view.running.delete(event.id),
    latest: view.latest?.id === event.id ? ended : view.latest,
  }
}

export const hopsOf = ({ path }: ObservedLookup) => path.length - 1

/** The live nodes whose successor is not the next live node. */
export function misdirectedNodes({ live, successors }: RingView): readonly string[] {
  return live.filter((node) => successors[node] !== successorAmong(live, node))
}

/** The cycles that the live nodes' successor pointers form, each starting from its lowest identifier. */
export function ringsOf({ live, successors }: RingView): readonly (readonly string[])[] {
  const rings: string[][] = []
  for (const start of live) {
    if (rings.some((ring) => ring.includes(start))) continue
    const walk = [start]
    let next = successors[start]
    for (; next && !walk.includes(next); next = successors[next]) walk.push(next)
    if (next === start) rings.push(walk)
  }
  return rings
}
