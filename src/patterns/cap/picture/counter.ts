// The counter of an ATM: a lane on which a customer's request comes in, waits, and goes back as a result. The latest
// results stay beside the lane. A request reaches its ATM instantly, so its way in and out is drawn just after the fact,
// like the trail of a message that is too quick to follow.
import {
  addPoints,
  boxAround,
  drawBox,
  drawCountdown,
  drawIcon,
  drawText,
  drawToken,
  enclose,
  lengthIn,
  type Moment,
  moveBox,
  NODE_ICONS,
  OUTLINE,
  type Part,
  type Point,
  padBox,
  pathThrough,
  RADIUS,
  type Remark,
  type Side,
  SPACE,
  stretch,
  type Token,
  textBoxOf,
  textColour,
  toneColour,
} from '../../../drawing/kit.ts'
import type { Visit } from './visits.ts'

/** It is hollow if the customer has no response. */
export interface Receipt extends Remark {
  readonly isHollow?: boolean
}

interface CounterOptions {
  /** The side of the ATM that it is on. */
  readonly side: Side
  readonly visits: readonly Visit[]
  readonly timeoutUs: number
  /** What the latest customer got, and the longest such text. */
  readonly remark: Receipt | undefined
  readonly longestRemark: string
}

const OUTWARDS: Readonly<Record<Side, Point>> = {
  left: { x: -1, y: 0 },
  right: { x: 1, y: 0 },
  above: { x: 0, y: -1 },
  below: { x: 0, y: 1 },
}

const SIZES = { shortestLane: 44, longestLane: 150, token: 16, customer: 34 }

/** In wall-clock seconds. */
const WAY_IN_S = 0.35
const WAY_OUT_S = 0.6
const MAX_WAITING = 3
/** The lane starts this many px early, under the ATM, to bridge the room that a node keeps for its note. */
const OVERLAP = 30

const SHAPES: Readonly<Record<Visit['result'], Token['shape']>> = {
  pending: 'request',
  correct: 'tick',
  wrong: 'error',
  unavailable: 'cross',
}

/** `distance` is the share of the lane between the request and the ATM. */
type Whereabouts =
  { readonly is: 'coming' | 'leaving'; readonly distance: number } | { readonly is: 'waiting' | 'done' }

function whereaboutsOf({ invoked, ended }: Visit, { t, pace, isPlaying, reducesMotion }: Moment): Whereabouts {
  if (!isPlaying || reducesMotion) return { is: ended === undefined ? 'waiting' : 'done' }
  const insideS = pace.seconds(invoked, t) - WAY_IN_S
  if (insideS < 0) return { is: 'coming', distance: -insideS / WAY_IN_S }
  if (ended === undefined) return { is: 'waiting' }
  const distance = Math.min(insideS, pace.seconds(ended, t)) / WAY_OUT_S
  return distance < 1 ? { is: 'leaving', distance } : { is: 'done' }
}

/** Its anchor is the end of the lane that touches the ATM. */
export function counter({ side, visits, timeoutUs, remark, longestRemark }: CounterOptions): Part {
  const outwards = OUTWARDS[side]
  const isLevel = outwards.y === 0
  const pointAt = (along: number, across = 0): Point =>
    isLevel ? { x: outwards.x * along, y: across } : { x: across, y: outwards.y * along }
  return (context) => {
    const { moment, spread } = context
    const size = lengthIn(context, SIZES.token)
    const customer = lengthIn(context, SIZES.customer)
    const lane = stretch(lengthIn(context, SIZES.shortestLane), SIZES.longestLane, isLevel ? spread.x : spread.y)
    const pitch = size + SPACE.text
    const length = lane + customer
    const remarkBox = padBox(textBoxOf(longestRemark, 'note'), SPACE.box)
    const remarkAt = isLevel
      ? pointAt(
          Math.max(length - remarkBox.right, remarkBox.right + SPACE.box),
          remarkBox.top - customer / 2 - SPACE.text,
        )
      : pointAt(length + SPACE.text + remarkBox.bottom)
    const shelf = size + SPACE.box
    return {
      extent: enclose([
        boxAround(pointAt(0), { width: 0, height: 0 }),
        boxAround(pointAt(lane + customer / 2), { width: customer, height: customer }),
        boxAround(pointAt(lane, shelf), { width: size, height: size }),
        moveBox(remarkBox, remarkAt),
      ]),
      draw(door, canvas) {
        const at = (along: number, across = 0) => addPoints(door, pointAt(along, across))
        const line = { path: pathThrough([pointAt(-OVERLAP), pointAt(lane)]), stroke: 'var(--link)' }
        canvas.add('lane', { layer: 'link', ...door, ...line, strokeWidth: OUTLINE.normal })
        const icon = { size: customer, colour: 'var(--ink)' }
        drawIcon(canvas, 'customer', at(lane + customer / 2), NODE_ICONS.client, icon)
        if (remark) {
          const centre = addPoints(door, remarkAt)
          const stroke = textColour(remark.tone ?? 'soft')
          const [fill, colour] = remark.isHollow ? ['var(--surface)', stroke] : [stroke, 'var(--surface)']
          drawBox(canvas, 'receipt', moveBox(remarkBox, centre), {
            radius: RADIUS.cell,
            fill,
            stroke,
            strokeWidth: OUTLINE.strong,
          })
          drawText(canvas, 'remark', centre, remark.text, { style: 'note', colour })
        }

        const places = visits.map((visit) => ({ visit, where: whereaboutsOf(visit, moment) }))
        const tokenOf = ({ call }: Visit, result: Visit['result']) => ({ key: `call ${call}`, shape: SHAPES[result] })
        for (const { visit, where } of places)
          if ('distance' in where) {
            const token = tokenOf(visit, where.is === 'coming' ? 'pending' : visit.result)
            drawToken(canvas, at(size + where.distance * (lane - size)), token, { size, track: where.is })
          }
        const waiting = places.filter(({ where }) => where.is === 'waiting').slice(0, MAX_WAITING)
        for (const [place, { visit }] of waiting.entries()) {
          const position = at(size + place * (pitch + SPACE.text))
          drawToken(canvas, position, tokenOf(visit, 'pending'), { size: size - 2 })
          const timeout = { set: visit.invoked, due: visit.invoked + timeoutUs }
          const ring = { t: moment.t, radius: size / 2 + 3, colour: toneColour('trying') }
          drawCountdown(canvas.identified(`call ${visit.call}`), position, timeout, ring)
        }
        const done = places.filter(({ where }) => where.is === 'done').slice(-Math.floor((lane - size) / pitch))
        for (const [place, { visit }] of done.toReversed().entries())
          drawToken(canvas, at(lane - size / 2 - place * pitch, shelf), tokenOf(visit, visit.result), { size })
      },
    }
  }
}
