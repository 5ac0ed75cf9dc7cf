// Draws the links of a scene between the places of their ends, each with its faults and its messages.
import { group } from 'd3-array'
import type { Faults } from '../../sim/interventions/activeFaults.ts'
import type { Paint, Sheet } from '../canvas/canvas.ts'
import type { Point, Size } from '../canvas/geometry.ts'
import { DASHES, messageColour, OUTLINE } from '../canvas/style.ts'
import type { Context } from '../layout/part.ts'
import { drawSign } from '../parts/badge.ts'
import type { Link, Scene } from '../picture.ts'
import { createPairFinder, faultsOf, NO_FAULTS } from './bundle.ts'
import { drawChannel } from './channels.ts'
import { type DrawnMessage, drawMessages, type Traffic, type Traveller } from './drawMessages.ts'
import { drawFaultMarks, type FaultyLink } from './faultMarks.ts'
import { drawLabels } from './labels.ts'
import type { Route } from './route.ts'
import type { Router } from './router.ts'
import { type Crossings, crossingOf, drawTear, findDivide, type Tear, tearOfDivide } from './tear.ts'
import { isRush, sightMessages, withoutOverlaps } from './traffic.ts'

export interface DrawnLink {
  readonly a: string
  readonly b: string
  /** From `a` to `b`. */
  readonly route: Route
  /** False for a link that appears on demand, and is not in use. */
  readonly isVisible: boolean
}

export interface DrawnLinks {
  readonly links: readonly DrawnLink[]
  readonly messages: readonly DrawnMessage[]
  /** Empty unless a straight line separates the sides of a partition. */
  readonly tear: Tear
  /** True if so many messages flow that the picture's parts change faster than the eye can follow. */
  readonly isRushing: boolean
}

/** The width of the band of a link that has all the traffic. */
const FULL_BAND = { compact: 26, normal: 44 }
/** More links than this would slow playback, so the implied ones without a fault can then be selected only while paused. */
const MAX_LINKS_WHILE_PLAYING = 200
/** With so many links, a picture is rushing if it also has more messages or more nodes than this. */
const RUSHING_COUNT = 100

export function drawLinks(
  { canvas: root, shapes, places, ways }: Sheet,
  context: Context,
  scene: Scene,
  { router, area }: { readonly router: Router; readonly area: Size },
): DrawnLinks {
  const { moment, isTall, isCompact } = context
  const { faults } = moment
  const travellersOf = groupTravellers(context, scene, places)
  const pairsOf = createPairFinder(places)
  const isSparse = scene.usualRate !== undefined
  const thin = (travellers: Traveller[]) =>
    isSparse && travellers.length > 1 ? withoutOverlaps(travellers) : travellers
  const divide = faults.partition && findDivide(faults.partition, places)
  const partitioned = (faults.partition ?? []).flat()
  const crossings: Crossings = { blocked: [], open: [] }
  const hiddenCrossings: Point[] = []
  const hasFaults = hasFaultyLinks(faults)
  const faulty: FaultyLink[] = []
  const links: DrawnLink[] = []
  const traffic: Traffic = { messages: [], labels: [], crosses: [] }

  const all = scene.links ?? (moment.topology.links as readonly Link[])
  const hasTooManyLinks = moment.isPlaying && all.length > MAX_LINKS_WHILE_PLAYING
  const skipsIdleLinks = hasTooManyLinks && !hasFaults
  const placed = all.flatMap((link) => {
    const { a, b, from = a, to = b } = link
    const sent = thin(travellersOf(link, a, b))
    const returned = thin(travellersOf(link, b, a))
    if (skipsIdleLinks && link.look === 'implied' && sent.length + returned.length === 0) return []
    const start = places.get(from)
    const end = places.get(to)
    return start && end ? [{ link, start, end, sent, returned }] : []
  })
  const travellers = placed.flatMap(({ sent, returned }) => [...sent, ...returned])
  const isRushing = isRush(travellers) || (hasTooManyLinks && Math.max(travellers.length, places.size) > RUSHING_COUNT)
  // Among so many dots, a trail would only be noise.
  const calm = (traveller: Traveller): Traveller =>
    isRushing && traveller.kind === 'trail' ? { ...traveller, kind: 'stream' } : traveller

  for (const { link, start, end, sent, returned } of placed) {
    const { a, b, from = a, to = b, share } = link
    const id = `link ${from} ${to}`
    const pairs = pairsOf(link)
    const linkFaults = hasFaults ? faultsOf(pairs, moment) : NO_FAULTS
    const { tags, isBlocked = false, isPartlyBlocked, isCut } = linkFaults
    const isBusy = sent.length + returned.length > 0
    const isImplied = link.look === 'implied' && !isBlocked && tags.length === 0
    const isVisible = isImplied ? isBusy : link.look !== 'onDemand' || isBusy || isCut || tags.length > 0
    const isSelectable = !(isImplied && hasTooManyLinks)
    if (!isVisible && !isSelectable) continue
    const way = ways.find((way) => way.a === a && way.b === b)
    const { route, reversed, path } = router(id, { link, start, end, way, isTall })
    if (isSelectable) for (const [a, b] of pairs) links.push({ a, b, route, isVisible })
    const isBypass = divide && !isBlocked && !pairs.flat().every((node) => partitioned.includes(node))
    const bypass = isBypass ? crossingOf(route, divide) : null
    if (bypass !== null) (isVisible ? crossings.open : hiddenCrossings).push(route.pointAt(bypass))
    if (!isVisible) continue

    // A link belongs to both of its ends, so it is hidden with either one.
    const canvas = root.identified(id).within(...start.parts, ...end.parts, ...(link.id ? [link.id] : []))
    if (share) {
      const strokeWidth = Math.round(share * FULL_BAND[isCompact ? 'compact' : 'normal'])
      const band = { stroke: link.colour ?? messageColour('request'), strokeWidth, opacity: 0.11, hasFlatEnds: true }
      canvas.add('band', { layer: 'link', x: 0, y: 0, path, ...band })
    }
    const paint = paintOf(link, isBusy && !isSparse, isBlocked)
    if (!isImplied && !link.channel) canvas.add('line', { layer: 'link', x: 0, y: 0, path, ...paint })
    const crossing = isBlocked && !isCut && divide ? crossingOf(route, divide) : null
    if (crossing !== null) crossings.blocked.push(route.pointAt(crossing))
    const isTorn = isBlocked && crossing === null
    if (isTorn || isPartlyBlocked || tags.length > 0)
      faulty.push({ canvas, pair: `${a} ${b}`, route, faults: linkFaults, isTorn })

    const there = link.channel ? drawChannel(canvas.child(a), context, route, link.channel(a, b), paint) : route
    const back = link.channel ? drawChannel(canvas.child(b), context, reversed, link.channel(b, a), paint) : reversed
    if (sent.length > 0) {
      const lane = { id: `${id} there`, route: there, barrier: crossing, isSparse }
      drawMessages(canvas, context, lane, sent.map(calm), traffic)
    }
    if (returned.length > 0) {
      const lane = { id: `${id} back`, route: back, barrier: crossing === null ? null : 1 - crossing, isSparse }
      drawMessages(canvas, context, lane, returned.map(calm), traffic)
    }
    if (link.sign) drawSign(canvas, route.pointAt(isBlocked || isPartlyBlocked ? 0.8 : 0.5), link.sign)
  }
  // The tear belongs to the nodes that it separates, but must not vanish with one that a story hides.
  const separated = partitioned.filter((id) => places.has(id))
  const tear = divide ? tearOfDivide(divide, crossings, hiddenCrossings) : []
  if (tear.length > 0) drawTear(root.identified('partition').within(...separated), tear)
  if (faulty.length > 0) drawFaultMarks(faulty, places)
  drawLabels(traffic.labels, moment, shapes, area)
  return { links, messages: traffic.messages, tear, isRushing }
}

function hasFaultyLinks({ partition, cuts, drops, delays, duplicates, reorders }: Faults): boolean {
  return partition !== null || [cuts, drops, delays, duplicates, reorders].some((list) => list.length > 0)
}

function paintOf({ look, colour }: Link, isBusy: boolean, isBlocked: boolean): Paint {
  const isDashed = isBlocked || look === 'unused'
  return {
    stroke: colour ?? (isBusy && !isDashed ? 'var(--link-busy)' : 'var(--link)'),
    strokeWidth: OUTLINE.normal,
    dashes: isDashed ? DASHES : undefined,
  }
}

/** Returns a function that lists the messages which a link carries from one node to the other. */
function groupTravellers(
  { moment }: Context,
  scene: Scene,
  places: Sheet['places'],
): (link: Link, from: string, to: string) => Traveller[] {
  const endOf = (node: string) => places.get(node)?.stack ?? node
  const byDirection = group(
    sightMessages(moment, (flight) => scene.message?.(flight) === null, scene.usualRate),
    ({ flight }) => endOf(flight.from),
    ({ flight }) => endOf(flight.to),
  )
  return ({ message = scene.message }, from, to) => {
    const travellers: Traveller[] = []
    for (const { flight, kind, progress, age = 0, isReadable = false, weight = 1 } of byDirection.get(from)?.get(to) ??
      []) {
      const look = message ? message(flight) : {}
      if (!look || (look.skipsStreams && kind === 'stream')) continue
      const shown = kind === 'flying' ? (look.progress ?? progress) : progress
      const isOwn = moment.ownMessages?.has(flight.id) ?? false
      travellers.push({ flight, kind, progress: shown, age, isReadable, weight, isOwn, look })
    }
    return travellers
  }
}
