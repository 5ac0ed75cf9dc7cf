// The replicas of a service, drawn as one node with a lamp for each. Users select and break a replica by its lamp, and
// a link to the stack stands for the links to all of them.

import {
  addPoints,
  boxAround,
  CROWN_ICON,
  drawIcon,
  drawToken,
  enclose,
  faultToneOf,
  icon,
  kindOf,
  type Moment,
  moveBox,
  NODE_ICONS,
  NODE_SIZE,
  type NodeOptions,
  node,
  notableToneOf,
  ORIGIN,
  OUTLINE,
  type Part,
  RADIUS,
  ROUTINE_TONES,
  roundedPath,
  SPACE,
  sizeOf,
  type Token,
  toneColour,
} from '../../drawing/kit.ts'
import type { Tone } from '../../pattern-api/role.ts'
import { isAlive } from '../../sim/replay/nodeSnapshot.ts'
import type { Phase } from '../control/configuration.ts'
import { PHASE_NAMES } from '../control/phaseNames.ts'
import { isSpare } from '../control/shownPlan.ts'

interface Replica {
  readonly id: string
  /** Replaces the tone of its state. */
  readonly tone?: Tone | undefined
  readonly phase?: Phase | undefined
  /** The share of its start that is still to come. */
  readonly timeLeft?: number
}

type StackOptions = Pick<NodeOptions, 'name' | 'note' | 'noteWidth' | 'faultNote' | 'tone' | 'inlet' | 'detail'>

/** How far the card at the back sticks out. */
const BACK = { x: 4, y: -5 }
const SIZES = { compact: { icon: 18, lamp: 7, pitch: 10 }, normal: { icon: 28, lamp: 9, pitch: 13 } }

/** `id` names the stack as a whole, for links and stories. It looks down only if all its started replicas are. */
export function stack(id: string, replicas: readonly Replica[], options: StackOptions = {}): Part {
  const ids = replicas.map((replica) => replica.id)
  return (context) => {
    const { moment } = context
    const started = replicas.filter(({ phase }) => phase !== 'off').map((replica) => replica.id)
    const front = started.find((replica) => isAlive(moment.nodeOf(replica)?.status)) ?? started[0]
    const frontNode = front === undefined ? undefined : moment.nodeOf(front)
    const isAway = replicas.every(({ phase }) => isSpare(phase))
    const face = faceOf(id, replicas, isAway || !isAlive(frontNode?.status))(context)
    const faults = started.flatMap((replica) => moment.faultTags.ofNode(replica))
    const asOneNode: Moment = {
      ...moment,
      roleOf: () => moment.roleOf(ids[0] ?? id),
      nodeOf: () => frontNode,
      faultTags: { ...moment.faultTags, ofNode: () => faults },
    }
    const card = node(id, { ...options, isAway, symbol: () => face })({ ...context, moment: asOneNode })
    return {
      extent: enclose([card.extent, moveBox(face.extent, BACK)]),
      draw(at, parent) {
        const canvas = parent.within(...ids)
        const path = roundedPath(sizeOf(face.extent), RADIUS.node)
        const paint = { fill: 'var(--surface)', stroke: 'var(--link)', strokeWidth: OUTLINE.normal }
        canvas.within(id).add('back', { layer: 'box', ...addPoints(at, BACK), path, ...paint })
        card.draw(at, canvas)
      },
    }
  }
}

/** The icon, above the lamps. The card grows if they are many. */
function faceOf(id: string, replicas: readonly Replica[], isGrey: boolean): Part {
  const perRow = replicas.length <= 4 ? replicas.length : Math.ceil(Math.sqrt(1.5 * replicas.length))
  const rows = Math.ceil(replicas.length / perRow)
  return (context) => {
    const { moment, isCompact } = context
    const form = isCompact ? 'compact' : 'normal'
    const { icon: iconSize, lamp, pitch } = SIZES[form]
    const width = Math.max(NODE_SIZE[form], (perRow - 1) * pitch + lamp + 2 * SPACE.box)
    const extent = boxAround(ORIGIN, { width, height: NODE_SIZE[form] + (rows - 1) * pitch })
    const symbol = icon(NODE_ICONS[kindOf(moment.roleOf(replicas[0]?.id ?? id))], iconSize, isGrey)
    return {
      extent,
      draw(at, canvas) {
        symbol(context).draw({ x: at.x, y: at.y - (rows * pitch) / 2 }, canvas)
        for (const [index, replica] of replicas.entries()) {
          const x = at.x + ((index % perRow) - (perRow - 1) / 2) * pitch
          const y = at.y + extent.bottom - SPACE.box - lamp / 2 - (rows - 1 - Math.floor(index / perRow)) * pitch
          const token = lampOf(replica, moment)
          if (replica.phase === 'primary' && token.shape === 'news')
            drawIcon(canvas, 'crown', { x, y }, CROWN_ICON, { size: pitch, colour: 'var(--crown)', isFilled: true })
          else drawToken(canvas, { x, y }, token, { size: lamp })
          canvas.place(replica.id, { box: boxAround({ x, y }, { width: lamp, height: lamp }), stack: id })
        }
      },
    }
  }
}

/**
 * A dot while all is well, a cross when the replica is down, and a triangle for any other trouble. It is a ring while
 * the replica is off or starting, and a diamond while it drains or takes over.
 */
function lampOf({ id, tone, phase, timeLeft }: Replica, moment: Moment): Token {
  const { status = 'up', state = '' } = moment.nodeOf(id) ?? {}
  const faults = moment.faultTags.ofNode(id)
  const facts = [moment.nameOf(id), phase && PHASE_NAMES[phase][moment.lang], ...faults.map(({ text }) => text)]
  const lamp = { key: `lamp ${id}`, detail: facts.filter(Boolean).join(', ') }
  if (phase === 'off') return { ...lamp, shape: 'news', colour: 'var(--link)', isHollow: true }
  if (!isAlive(status)) return { ...lamp, shape: 'cross' }
  if (phase === 'starting') return { ...lamp, shape: 'request', colour: toneColour('trying'), isHollow: true, timeLeft }
  if (phase === 'draining') return { ...lamp, shape: 'vote', colour: toneColour('waiting') }
  if (phase === 'promoting') return { ...lamp, shape: 'vote', colour: toneColour('trying') }
  const shown = faults[0] ? faultToneOf(faults[0].icon) : (tone ?? notableToneOf(moment.roleOf(id), state))
  if (ROUTINE_TONES.includes(shown)) return { ...lamp, shape: 'news', colour: 'var(--node-outline)' }
  return { ...lamp, shape: 'error', colour: toneColour(shown) }
}
