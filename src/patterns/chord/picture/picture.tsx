// The identifier ring, on which each node points to its successor. The latest lookup hops along it towards its key, and
// the dashed arrows are the fingers from which it chooses its next hop.

import {
  boxAround,
  drawToken,
  type Form,
  hashRing,
  invisibleIf,
  type Link,
  type MessageLook,
  messageColour,
  named,
  note,
  ORIGIN,
  type Part,
  type Picture,
  panels,
  peer,
  pointOnCircle,
  type Scene,
  type Seat,
  toneColour,
} from '../../../drawing/kit.ts'
import { findBarrier } from '../../../sim/interventions/activeFaults.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import { misdirectedNodes, type RingView, ringFold } from '../claims/ringView.ts'
import { describeLookup } from '../content/captions.ts'
import type { ChordSettings } from '../parameters.ts'
import { FINGER_OFFSETS, identifierOf, NODES, ownerAmong, successorAmong } from '../protocol/ring.ts'
import type { ChordTrace } from '../protocol/trace.ts'
import { arrowsOf, EXAMPLE, isFinalReply, isOfLookup, type Props, ringColour } from './arrows.ts'
import { KEY_SIZE, nodeSizeOn, pointer, positionOf } from './pointers.ts'
import { lookupProgress } from './progress.ts'

const TEXTS = {
  successors: { en: 'Each node’s successor', fr: 'Successeur de chaque nœud' },
}

/** Red for a node without a successor. Otherwise, the lookup's result or its route, or else the node's ring. */
function nodeColour(props: Props, id: string): string | undefined {
  const { live, joining, successors, latest } = props.folded
  if (!live.includes(id)) return undefined
  if (!successors[id] && !joining.includes(id)) return toneColour('bad')
  if (id === latest?.result?.returned) return toneColour(latest.status === 'correct' ? 'good' : 'bad')
  return latest?.path.includes(id) ? messageColour('request') : ringColour(props, id)
}

function nodeSeat(props: Props, id: string, radius: number): Seat {
  const look = { isNamed: true, colour: nodeColour(props, id) }
  const { status, since } = props.snapshot.nodes[id] ?? {}
  const hasNeverJoined = status === 'away' && since === 0
  return { at: positionOf(identifierOf(id)), part: invisibleIf(hasNeverJoined, peer(id, nodeSizeOn(radius), look)) }
}

/** Marks the identifiers whose owners are the fingers of the example. The first two are too close to be side by side. */
function offsetSeats(radius: number): Seat[] {
  return FINGER_OFFSETS.map((offset) => ({
    at: positionOf(identifierOf(EXAMPLE) + offset),
    distance: radius + nodeSizeOn(radius) / 2 + (offset === 2 ? 38 : 17),
    part: named('fingers', note(`+${offset}`, { hue: 'ink' })),
  }))
}

/** A key is outside the ring, away from the arrows, except at the top and the bottom, where there is no room for it. */
function keySeat(key: number, radius: number): Seat {
  const at = positionOf(key)
  const side = Math.abs(pointOnCircle(at, 1).y) > 0.8 ? -1 : 1
  const token = { key: 'key', shape: 'cell', colour: toneColour('leading'), text: String(key) } as const
  const tile: Part = () => ({
    extent: boxAround(ORIGIN, { width: KEY_SIZE, height: KEY_SIZE }),
    draw: (centre, canvas) => drawToken(canvas, centre, token, { size: KEY_SIZE, track: 'ring' }),
  })
  return { at, distance: radius + side * (nodeSizeOn(radius) / 2 + 15), part: named('key', tile) }
}

/** The band over the identifiers that belong to the owner of the latest key, from its predecessor to itself. */
function ownerArcs({ folded: { latest, live } }: Props) {
  const owner = latest && ownerAmong(live, latest.key)
  if (!owner) return []
  const predecessor = live.at(live.indexOf(owner) - 1) ?? owner
  const [from, to] = [positionOf(identifierOf(predecessor)), positionOf(identifierOf(owner))]
  return [{ from, to, colour: 'var(--tone-leading-band)' }]
}

function identifierRing(props: Props & Form): Part {
  const { latest } = props.folded
  const arrows = arrowsOf(props)
  const showsOffsets = props.selectedPart === EXAMPLE && latest?.status === 'running' && props.variant === 'fingerTable'
  return hashRing({
    minRadius: props.isLow ? 124 : 135,
    rim: 46,
    verticalRim: 26,
    arcs: ownerArcs(props),
    seats: (radius) => [
      ...NODES.map((id) => nodeSeat(props, id, radius)),
      // An arrow is drawn from the centre of the ring.
      ...arrows.map((arrow) => ({ at: 0, distance: 0, part: pointer(arrow, radius) })),
      ...(latest ? [keySeat(latest.key, radius)] : []),
      ...(showsOffsets ? offsetSeats(radius) : []),
    ],
  })
}

/** Every pair of nodes is linked. To keep the ring visible, a partition tears only the links between neighbours. */
function links({ topology, faults, folded: { live } }: Props): Link[] {
  const areNeighbours = (a: string, b: string) => successorAmong(live, a) === b || successorAmong(live, b) === a
  return topology.links
    .filter(({ a, b }) => findBarrier(faults, a, b) !== 'partition' || areNeighbours(a, b))
    .map(({ a, b }) => ({ a, b, look: 'implied' }))
}

/**
 * Of a lookup's messages, only its answer and a lost request are shown. Stabilization would bury a lookup, so it appears
 * beside one only while it has a successor to repair.
 */
function lookOf(props: Props, flight: Flight<ChordTrace>): MessageLook | null {
  const { message } = flight
  const { type } = message
  if (isOfLookup(props, flight)) return props.snapshot.lostMessages.some((lost) => lost.flight === flight) ? {} : null
  if (isFinalReply(props, flight)) return { key: 'lookup' }
  const isJoin =
    (type === 'FindSuccessor' && message.purpose === 'join') ||
    (type === 'FindSuccessorReply' && props.folded.joining.includes(flight.to))
  const isStabilization = type === 'GetNeighbors' || type === 'Neighbors'
  const showsStabilization = !props.folded.latest || misdirectedNodes(props.folded).length > 0
  return isJoin || (isStabilization && showsStabilization) ? { isMinor: true } : null
}

function scene(props: Props & Form): Scene<ChordTrace> {
  const progress =
    !props.hidden.includes('hops') &&
    lookupProgress(props.folded.latest, props.lang, props.variant === 'fingerTable' ? 4 : 8)
  return {
    content: panels([identifierRing(props), progress], { gap: 'box' }),
    links: links(props),
    message: (flight) => lookOf(props, flight),
  }
}

function describe({ folded: { latest, live, successors }, lang }: Props): string {
  const pointers = live.map((id) => `${id} → ${successors[id] ?? '?'}`).join(', ')
  const lookup = latest ? describeLookup(latest).says[lang].replaceAll('@', '') : ''
  return `${lookup} ${TEXTS.successors[lang]} (${pointers}).`.trim()
}

export const picture: Picture<RingView, ChordSettings, ChordTrace> = { fold: () => ringFold, scene, describe }
