// Draws a card: a node or a stack of replicas, with its queue in front and at most one note.
import {
  CROWN_ICON,
  drawIcon,
  FADED,
  NODE_SIZE,
  node,
  type Part,
  stretch,
  textWidthOf,
  timeLeftOf,
  truncateText,
} from '../../drawing/kit.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { isReplicated } from '../control/configuration.ts'
import { PHASE_NAMES } from '../control/phaseNames.ts'
import { autoscaleOf, nodeIdsOf } from '../nodeIds.ts'
import { backlog } from './backlog.ts'
import type { Card } from './cards.ts'
import { hasOverdueMessage } from './lateMessages.ts'
import { loadOf } from './load.ts'
import { remarksOn } from './notes.ts'
import type { Props } from './props.ts'
import { stack } from './stack.ts'
import { TEXTS } from './texts.ts'

/** The room for a name and for a note, in px. A compact picture gives them the first of its spare room. */
const NAME_WIDTH = { tight: 89, min: 108, max: 170 }
const NOTE_WIDTH = { min: 66, max: 108, forChanges: 126 }
const CROWN_SIZE = 20

/** In a tight picture, the names in a zone are shorter, and only a message queue has a tube. */
export function cardPart(card: Card, props: Props, isTight: boolean): Part {
  const { id, component, nodes } = card
  const { name = component.id } = component
  const autoscale = autoscaleOf(component)
  const isStack = nodes.length > 1 || id !== nodes[0]
  const load = loadOf(card, props)
  const isNarrow = isTight && card.zone !== null
  const isOverdue = hasOverdueMessage(props.folded.late, component.id, props.t)
  const isPromoting = !isStack && props.phases[id] === 'promoting'
  const isHidden = !load.hasWaitedLately && component.kind !== 'queue'
  const options = {
    note: remarksOn(card, load, props)[0],
    faultNote:
      load.down > 0 && load.down < load.replicas ? TEXTS[props.lang].down(load.down, load.replicas) : undefined,
    tone: isPromoting ? ('trying' as const) : toneOf(isOverdue || load.saturated.length > 0),
    detail: describeCard(card, props),
    inlet:
      load.room > 0 &&
      (!isTight || component.kind === 'queue') &&
      backlog(id, { count: load.waiting, capacity: load.capacity, room: load.room, isHidden }),
  }
  const replicas = nodes.map((replica) => {
    const due = (props.readyAt[replica] ?? 0) * US_PER_MS
    return {
      id: replica,
      tone: toneOf(isOverdue || load.saturated.includes(replica)),
      phase: props.phases[replica],
      timeLeft: timeLeftOf({ set: due - (autoscale?.startMs ?? 0) * US_PER_MS, due }, props.t),
    }
  })
  return (context) => {
    const room = context.isCompact ? Math.min(1, 4 * context.spread.x) : 1
    const nameRoom = stretch(isNarrow ? NAME_WIDTH.tight : NAME_WIDTH.min, NAME_WIDTH.max, room)
    const suffixFor = (count: number) =>
      isStack ? (count > 0 && !context.isCompact ? ` × ${count}` : '') : numberOf(card)
    const shortName = truncateText(name, 'label', nameRoom - textWidthOf(suffixFor(nodes.length), 'label'))
    const noteRoom = stretch(
      isNarrow ? NAME_WIDTH.tight : NOTE_WIDTH.min,
      autoscale || isReplicated(component) ? NOTE_WIDTH.forChanges : NOTE_WIDTH.max,
      room,
    )
    const labels = {
      name: shortName + suffixFor(load.replicas),
      // The number of replicas may change, but the room for it must not.
      noteWidth: Math.max(noteRoom, textWidthOf(shortName + suffixFor(nodes.length), 'label')),
    }
    const { extent, draw } = (
      isStack ? stack(id, replicas, { ...options, ...labels }) : node(id, { ...options, ...labels })
    )(context)
    return {
      extent,
      draw(at, canvas) {
        draw(at, id === component.id ? canvas : canvas.within(component.id))
        if (isStack || !(isPromoting || props.phases[id] === 'primary')) return
        // The crown is on a corner, since a queue may be above the node.
        const half = NODE_SIZE[context.isCompact ? 'compact' : 'normal'] / 2
        const paint = { size: CROWN_SIZE, colour: 'var(--crown)', isFilled: true, opacity: isPromoting ? FADED : 1 }
        drawIcon(
          canvas.within(id).identified(`primary ${component.id}`),
          'crown',
          { x: at.x - half + 2, y: at.y - half - 2 },
          CROWN_ICON,
          paint,
        )
      },
    }
  }
}

const toneOf = (isBehind: boolean) => (isBehind ? ('warning' as const) : ('neutral' as const))

/** What follows the component's name on the card of one of its replicas, as in the replica's own name. */
function numberOf({ id, component }: Card): string {
  if (id === component.id) return ''
  return `${component.name === undefined ? '-' : ' '}${nodeIdsOf(component).indexOf(id) + 1}`
}

/** Its full name and its exact load, for the pointer and for screen readers. */
export function describeCard(card: Card, props: Props): string {
  const { id, component, nodes } = card
  const name = nodes.includes(id) ? props.nameOf(id) : (component.name ?? component.id)
  const texts = TEXTS[props.lang]
  const load = loadOf(card, props)
  const up = load.replicas - load.down
  const phaseOf = (replica: string) =>
    `${props.nameOf(replica)} (${PHASE_NAMES[props.phases[replica] ?? 'lost'][props.lang]})`
  const facts = [
    autoscaleOf(component) && up > 0 && texts.running(up),
    load.down > 0 && texts.down(load.down, load.replicas),
    component.kind !== 'client' && up > 0 && texts.busy(load.busy, up * component.workers),
    ...(load.down > 0 && up + load.starting === 0 ? [] : remarksOn(card, load, props).map(({ text }) => text)),
    ...(isReplicated(component) && nodes.length > 1 ? nodes.map(phaseOf) : []),
  ].filter(Boolean)
  return facts.length > 0 ? texts.about(name, facts.join(', ')) : name
}
