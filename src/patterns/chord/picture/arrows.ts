// Chooses the arrows on the ring: each node's successor, the hops of the latest lookup, and the fingers that it chooses from.
// pointers.ts draws them.
import { messageColour, type SceneProps, seriesColour, toneColour } from '../../../drawing/kit.ts'
import { type Flight, flightProgress } from '../../../sim/replay/runSnapshot.ts'
import { isForLatestLookup, type ObservedLookup, type RingView, ringsOf } from '../claims/ringView.ts'
import type { ChordSettings } from '../parameters.ts'
import { nodeFields } from '../protocol/calls.ts'
import { NODES, successorAmong } from '../protocol/ring.ts'
import type { ChordTrace } from '../protocol/trace.ts'
import type { Pointer } from './pointers.ts'

export type Props = SceneProps<RingView, ChordSettings, ChordTrace>

/** The node whose tables the stories explain, as in the paper's figures. */
export const EXAMPLE = 'n8'
const SPARE = toneColour('neutral')
const HOP = { colour: messageColour('request'), look: 'hop' } as const

/** Every arrow on the ring. A hop of the lookup replaces a successor pointer that takes the same shortcut. */
export function arrowsOf(props: Props): Pointer[] {
  const route = lookupPointers(props)
  const isRetraced = (arrow: Pointer) =>
    arrow.look === 'skipping' &&
    route.some(({ from, to, look }) => look === 'hop' && from === arrow.from && to === arrow.to)
  return [...successorPointers(props).filter((arrow) => !isRetraced(arrow)), ...route]
}

/** Arrows from a node to those in one of its tables, except for its successor, to which it already points. */
function tablePointers(props: Props, from: string, field: 'fingers' | 'successors'): Pointer[] {
  const { live, successors } = props.folded
  const table = nodeFields.of(props.snapshot.nodes[from])[field] ?? []
  const others = [...new Set(table)].filter((to) => to !== from && to !== successors[from])
  return others.flatMap((to) => (to && live.includes(from) ? { from, to, colour: SPARE, look: 'spare' } : []))
}

/** If the nodes form several rings, each has its own colour. */
export function ringColour({ folded }: Props, id: string): string | undefined {
  const rings = ringsOf(folded)
  const index = rings.findIndex((nodes) => nodes.includes(id))
  return rings.length > 1 && index >= 0 ? seriesColour(2 + 3 * index) : undefined
}

/** A wrong pointer is red. If it leads to a crashed node, the rest of the successor list appears too. */
function successorPointers(props: Props): Pointer[] {
  const { folded, selectedPart } = props
  const members = NODES.filter((id) => props.snapshot.nodes[id]?.status !== 'away')
  return folded.live.flatMap((from): Pointer[] => {
    const to = folded.successors[from]
    if (!to) return []
    const isRight = to === successorAmong(folded.live, from)
    const colour = ringColour(props, from) ?? (isRight ? SPARE : toneColour('bad'))
    const look = to === successorAmong(members, from) ? 'neighbour' : 'skipping'
    const showsList = !folded.live.includes(to) || (from === EXAMPLE && selectedPart === EXAMPLE && !folded.latest)
    return [{ from, to, colour, look }, ...(showsList ? tablePointers(props, from, 'successors') : [])]
  })
}

export function isOfLookup({ folded }: Props, { message }: Flight<ChordTrace>): boolean {
  return message.type === 'FindSuccessor' && isForLatestLookup(folded, message)
}

/** The reply in which the last node on the route names the key's owner. */
export function isFinalReply({ folded: { latest } }: Props, { from, to, message }: Flight<ChordTrace>): boolean {
  if (latest?.status !== 'running' || message.type !== 'FindSuccessorReply') return false
  return from === latest.path.at(-1) && to === latest.origin && message.owner !== null
}

/**
 * The origin sends every request itself, so a hop is two messages: the reply that names the next node, and the request
 * to that node. The picture follows the lookup instead, which covers half of the hop during each of them.
 */
function currentHop(props: Props, { origin, path, key }: ObservedLookup): Pointer[] {
  const from = path.at(-1) ?? origin
  const rider = { key: 'lookup', shape: 'cell', text: String(key) } as const
  const hopOf = ({ id }: Flight<ChordTrace>) => ({
    ...HOP,
    from,
    rider: { ...rider, hasHalo: props.ownMessages?.has(id) },
  })
  return [...props.snapshot.flights.values()]
    .flatMap((flight): Pointer | [] => {
      const progress = flightProgress(flight, props.t)
      if (isOfLookup(props, flight) && !path.includes(flight.to))
        return { ...hopOf(flight), to: flight.to, progress: from === origin ? progress : (1 + progress) / 2 }
      if (flight.message.type !== 'FindSuccessorReply' || flight.from !== from || flight.to !== origin) return []
      const { next } = flight.message
      return next ? { ...hopOf(flight), to: next, progress: progress / 2 } : []
    })
    .slice(0, 1)
}

/** The hops so far, and the one that is under way. The owner is named rather than visited, so no arrow leads to it. */
function lookupPointers(props: Props): Pointer[] {
  const { folded } = props
  if (!folded.latest) return []
  const { path, origin, status } = folded.latest
  const last = path.at(-1) ?? origin
  const isRunning = status === 'running'
  const isAnswering = [...props.snapshot.flights.values()].some((flight) => isFinalReply(props, flight))
  const arrows: Pointer[] = [
    ...(isAnswering || ringsOf(folded).length > 1 ? [] : tablePointers(props, isRunning ? last : origin, 'fingers')),
    ...path.slice(1).map((to, index) => ({ ...HOP, from: path[index] ?? origin, to })),
    ...(isRunning ? currentHop(props, folded.latest) : []),
  ]
  return arrows.filter(({ from, to }) => from !== to)
}
