// Draws the messages that travel in one direction of a link.
import { range } from 'd3-array'
import type { Canvas } from '../canvas/canvas.ts'
import type { Point } from '../canvas/geometry.ts'
import { circlePath, pathThrough } from '../canvas/primitives.ts'
import { LARGE_TOKEN_SIZE, MESSAGE_SIZE, OUTLINE, TAIL } from '../canvas/style.ts'
import { colourOf, drawHalo, drawToken, legibleColour, type Token } from '../canvas/token.ts'
import { tokenSizeIn } from '../layout/form.ts'
import type { Context } from '../layout/part.ts'
import type { MessageLook } from '../picture.ts'
import { drawCargo } from './cargo.ts'
import type { MessageLabel } from './labels.ts'
import { type Route, shiftRoute } from './route.ts'
import { isSampled, strideFor } from './sampling.ts'
import { drawStream, type StreamDot } from './stream.ts'
import type { Sighting } from './traffic.ts'

export interface Traveller extends Sighting {
  readonly look: MessageLook
}

interface Lane {
  readonly id: string
  readonly route: Route
  /** The fraction of the route at which a blocked message stops, or null if nothing blocks it. */
  readonly barrier: number | null
  /** True if its stream has few dots, which are then larger and can be selected. */
  readonly isSparse?: boolean
}

export interface DrawnMessage extends Point {
  readonly id: number
  /** True for a dot in a stream, whose real flight is already over. */
  readonly hasLanded?: boolean
}

/** Messages keep to the left of their link by this many px, so that a request and a response never collide. */
export const LANE_OFFSET = MESSAGE_SIZE.normal / 2 + 1
/** A loss is marked this many px before the place where it happened, so that it covers neither a tear nor a node. */
const LOSS_CLEARANCE = 18
const SIMILAR_OPACITY = 0.3
/** With less room than this per message, in px, only a sample of them is drawn. */
const MIN_SPACING = 6
/** The most messages that travel abreast. Any others pile up in the first lane. */
const MAX_LANES = 3
const LANE_GAP = 2
/** Enough points along a link to follow its curve. */
const WAYPOINTS = range(7).map((step) => step / 6)

/** What the messages of a frame leave for later. */
export interface Traffic {
  readonly messages: DrawnMessage[]
  readonly labels: MessageLabel[]
  /** Where losses are marked. Messages that are lost at one spot share a cross. */
  readonly crosses: (Point & { readonly opacity: number })[]
}

/** A message, ready to be drawn. */
interface Placed {
  readonly traveller: Traveller
  readonly token: Token
  readonly cargo: readonly Token[] | null
  readonly size: number
  /** How far along its link it is drawn, from 0 to 1. */
  readonly fraction: number
  /** True if its link has so many messages that they are plain dots. */
  readonly isCrowded: boolean
}

export function drawMessages(
  canvas: Canvas,
  context: Context,
  lane: Lane,
  travellers: readonly Traveller[],
  traffic: Traffic,
): void {
  const { moment, isCompact } = context
  const { route, id: track, isSparse } = lane
  const isCrowded = travellers.length > route.length / 24
  const stream: StreamDot[] = []
  const losses: Placed[] = []
  const laneFor = createLaneChooser(lane)
  for (const traveller of sample(travellers, route.length / MIN_SPACING, moment.selectedMessage)) {
    const { flight, kind } = traveller
    const placed = place(context, lane, traveller, isCrowded)
    const { token, size, fraction } = placed
    switch (kind) {
      case 'flying':
        drawFlight(canvas, context, laneFor(placed), placed, traffic)
        break
      case 'trail':
        // A paused frame shows things only where they are.
        if (moment.isPlaying) drawTrail(canvas, lane, placed)
        break
      case 'stream': {
        const { x, y } = route.pointAt(fraction, streamOffsetOf(lane, token))
        const radius = presenceOf(traveller) * (isCompact ? 3.2 : 4) * (isSparse ? 1.35 : 1)
        stream.push({ x, y, message: flight.id, token, radius })
        if (traveller.isOwn && radius > 0) drawHalo(canvas, { x, y }, token, { size: 2 * radius, track })
        if (!isSparse) break
        traffic.messages.push({ id: flight.id, x, y, hasLanded: true })
        if (flight.id === moment.selectedMessage)
          drawSelection(canvas.identified(`message ${flight.id}`), { x, y }, size, track)
        break
      }
      case 'lost':
        losses.unshift(placed)
    }
  }
  for (const loss of losses) drawLoss(canvas, lane, loss, traffic)
  if (stream.length > 0) drawStream(canvas, stream, { track, opacity: moment.isPlaying || isSparse ? 0.9 : 0.4 })
}

function place(context: Context, { route, barrier }: Lane, traveller: Traveller, isCrowded: boolean): Placed {
  const { moment, isCompact } = context
  const { flight, kind, look, isOwn } = traveller
  const key = look.key ?? `message ${flight.id}`
  const shape = look.shape ?? moment.messages[flight.message.type]?.tone ?? 'news'
  // There can be hundreds of dots, and copying the whole look of each is slow.
  const token: Token = kind === 'stream' ? { key, shape, colour: look.colour } : { ...look, key, shape, hasHalo: isOwn }
  const carried = kind === 'flying' && !isCrowded && look.cargo?.length ? look.cargo : null
  const cargo = carried && isOwn ? carried.map((item) => ({ ...item, hasHalo: true })) : carried
  const size =
    look.isLarge && !isCrowded
      ? tokenSizeIn(context, look.largeSize ?? LARGE_TOKEN_SIZE[isCompact ? 'compact' : 'normal'])
      : sizeOfToken(cargo ? 'cell' : shape, look.isMinor === true || isCrowded, isCompact)
  const exact = towardsBarrier(traveller.progress, barrier)
  const stepped = moment.reducesMotion && kind !== 'lost' ? snapToSteps(exact) : exact
  // A large token stays between the ends of its link, or it would cover what is there.
  const inset = kind === 'flying' && look.isLarge && !cargo ? Math.min(0.25, size / 2 / route.length) : 0
  return { traveller, token, cargo, size, fraction: inset + stepped * (1 - 2 * inset), isCrowded }
}

/**
 * Returns a function that gives each message, from the oldest on, the nearest lane in which it touches no other. A
 * message thus never moves aside for a later one. Each lane is a track, so a change of lane is a glide.
 */
function createLaneChooser(first: Lane): (message: Placed) => Lane {
  const taken: { readonly along: number; readonly aside: number; readonly size: number }[] = []
  return ({ fraction, size }) => {
    const along = fraction * first.route.length
    let aside = 0
    for (let count = 0; count < MAX_LANES; count++) {
      const blocker = taken.find(
        (other) => Math.max(Math.abs(other.along - along), Math.abs(other.aside - aside)) < (other.size + size) / 2,
      )
      if (!blocker) {
        taken.push({ along, aside, size })
        return aside === 0 ? first : { ...first, id: `${first.id} ${aside}`, route: shiftRoute(first.route, aside) }
      }
      aside = blocker.aside + (blocker.size + size) / 2 + LANE_GAP
    }
    return first
  }
}

function drawFlight(canvas: Canvas, { moment, isTall }: Context, lane: Lane, placed: Placed, traffic: Traffic): void {
  const { route, id: track } = lane
  const { traveller, token, cargo, size, fraction, isCrowded } = placed
  const { flight, look } = traveller
  const own = canvas.identified(`message ${flight.id}`)
  const envelope = look.hasEnvelope ? own : undefined
  const at = cargo
    ? drawCargo(canvas, cargo, { route, fraction, track, size, isTall, envelope })
    : route.pointAt(fraction, LANE_OFFSET)
  if (!cargo) drawToken(canvas, at, token, { size, track })
  traffic.messages.push({ id: flight.id, x: at.x, y: at.y })
  if (flight.id === moment.selectedMessage) drawSelection(own, at, size, track)
  if (cargo || isCrowded) return
  if (!moment.reducesMotion && !(look.isMinor && look.isFaded)) {
    const from = Math.max(0, fraction - TAIL.length / route.length)
    drawTail(own.child('tail'), lane, { from, to: fraction, width: Math.min(size, 14), opacity: TAIL.opacity }, token)
  }
  if (look.label && traveller.isReadable) {
    const { label: text, isName = text === flight.message.type } = look
    const colour = legibleColour(colourOf(token))
    traffic.labels.push({ canvas: own, flight, text, colour, isName, route, track, at, size })
  }
}

/** Leaves out a cross that would lie on one about as strong, so a lane's latest losses must come first. */
function drawLoss(canvas: Canvas, { route, id: track }: Lane, placed: Placed, { crosses }: Traffic): void {
  const { flight, age = 0 } = placed.traveller
  const at = route.pointAt(Math.max(0, placed.fraction - LOSS_CLEARANCE / route.length), LANE_OFFSET)
  const size = Math.min(placed.size, 15)
  const opacity = Math.min(1, 2 * (1 - age))
  const touches = ({ x, y }: Point) => Math.max(Math.abs(x - at.x), Math.abs(y - at.y)) < size
  if (crosses.some((other) => touches(other) && other.opacity >= opacity - SIMILAR_OPACITY)) return
  crosses.push({ ...at, opacity })
  drawToken(canvas, at, { key: `lost ${flight.id}`, shape: 'cross' }, { size, opacity, track })
}

function drawTrail(canvas: Canvas, lane: Lane, { traveller, token, size, fraction }: Placed): void {
  const { route, id: track } = lane
  const { id } = traveller.flight
  const opacity = Math.min(0.9, presenceOf(traveller))
  const width = Math.min(size, 14)
  const head = { ...token, key: `echo ${id}` }
  const ahead = WAYPOINTS.map((share) => route.pointAt(fraction + share * (1 - fraction), LANE_OFFSET))
  const echo = { of: token.key, from: route.pointAt(0), to: route.pointAt(1), ahead }
  drawToken(canvas, ahead[0] as Point, head, { size: width, opacity, track, echo })
  const tail = { from: Math.max(0, fraction - 0.5), to: fraction, width, opacity: 0.35 * opacity }
  drawTail(canvas.identified(`message ${id}/trail`), lane, tail, head)
}

/** Sparse requests have their link almost to themselves, so they travel on it rather than beside it. */
function streamOffsetOf({ isSparse }: Lane, { shape }: Token): number {
  if (!isSparse) return LANE_OFFSET
  return shape === 'request' ? 0 : 1.5 * LANE_OFFSET
}

function drawSelection(canvas: Canvas, at: Point, size: number, track: string): void {
  const outline = { stroke: 'var(--accent)', strokeWidth: OUTLINE.strong }
  canvas.add('selection', { layer: 'mark', ...at, path: circlePath(size / 2 + 6), track, ...outline })
}

/** A trail or a dot in a stream shows a flight that is already over, so it appears and vanishes gradually. */
function presenceOf({ progress }: Traveller): number {
  return Math.min(1, 8 * progress, 8 * (1 - progress))
}

function sizeOfToken(shape: Token['shape'], isSmall: boolean, isCompact: boolean): number {
  if (isSmall) return isCompact ? 7 : 9
  if (shape === 'cell') return isCompact ? 19 : 24
  return isCompact ? MESSAGE_SIZE.compact : MESSAGE_SIZE.normal
}

/** Samples by message id, so that the same messages are chosen in every frame. Otherwise they would flicker. */
function sample(travellers: readonly Traveller[], max: number, selected: number | undefined): readonly Traveller[] {
  const stride = strideFor(travellers.length, Math.max(1, max))
  const isChosen = ({ flight, isOwn }: Traveller) => isOwn || flight.id === selected || isSampled(flight.id, stride)
  return stride === 1 ? travellers : travellers.filter(isChosen)
}

/** The simulator drops a blocked message halfway through its flight. This makes it reach the barrier at that time. */
function towardsBarrier(progress: number, barrier: number | null): number {
  if (barrier === null) return progress
  return progress <= 0.5 ? 2 * progress * barrier : barrier + 2 * (progress - 0.5) * (1 - barrier)
}

/** Snaps a fraction to one of four positions, for users who prefer reduced motion. */
export function snapToSteps(fraction: number): number {
  return (Math.min(3, Math.floor(fraction * 4)) + 0.5) / 4
}

interface Tail {
  /** Fractions of the route. The tail is pointed at `from` and widest at `to`. */
  readonly from: number
  readonly to: number
  readonly width: number
  readonly opacity: number
}

function drawTail(canvas: Canvas, { id, route }: Lane, { from, to, width, opacity }: Tail, token: Token): void {
  const steps = route.points.length > 2 ? Math.ceil(((to - from) * route.length) / 16) + 1 : 1
  const outline: Point[] = []
  // From one corner of its wide end to its point, and back to the other corner.
  for (let step = -steps; step <= steps; step++) {
    const share = step / steps
    outline.push(route.pointAt(from + (to - from) * Math.abs(share), LANE_OFFSET + TAIL.halfWidth * width * share))
  }
  const path = `${pathThrough(outline)}Z`
  canvas.add('tail', { layer: 'link', x: 0, y: 0, path, fill: colourOf(token), opacity, track: id, tailOf: token.key })
}
