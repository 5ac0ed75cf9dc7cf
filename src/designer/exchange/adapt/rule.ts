// A rule looks at one box of a sketch, and says what to change and what to tell the user.
import type { LocalizedText } from '../../../text/localizedText.ts'
import {
  type Arrow,
  adapted,
  type Box,
  distinctArrows,
  type ImportNote,
  type Kind,
  type Sketch,
  targetsOf,
} from '../sketch/sketch.ts'

interface Change {
  /** These take the place of the box. */
  readonly boxes?: readonly Box[]
  readonly removed?: readonly Arrow[]
  readonly added?: readonly Arrow[]
  readonly notes?: readonly ImportNote[]
}

/** `initial` is the sketch before this rule changed any box. */
export type Rule = (box: Box, sketch: Sketch, initial: Sketch) => Change | null

export function applyRule(initial: Sketch, rule: Rule): Sketch {
  return initial.boxes.reduce((sketch, box) => {
    const change = box.isExact ? null : rule(box, sketch, initial)
    return change ? applyChange(sketch, box, change) : sketch
  }, initial)
}

export function applyChange(
  sketch: Sketch,
  box: Box,
  { boxes = [box], removed = [], added = [], notes = [] }: Change,
): Sketch {
  const kept = sketch.arrows.filter((arrow) => !removed.some(({ from, to }) => from === arrow.from && to === arrow.to))
  return {
    ...sketch,
    boxes: sketch.boxes.flatMap((other) => (other === box ? boxes : [other])),
    arrows: distinctArrows([...kept, ...added]),
    notes: [...sketch.notes, ...notes],
  }
}

export const is =
  (...kinds: Kind[]) =>
  (box: Box) =>
    kinds.includes(box.kind)
export const isProxy = is('gateway', 'load-balancer')
export const isCallable = is('gateway', 'load-balancer', 'service', 'database', 'third-party')

/** True for a connection pooler, or another proxy that only leads to databases. */
export function isDatabaseProxy(sketch: Sketch, box: Box): boolean {
  const targets = targetsOf(sketch, box)
  return isProxy(box) && targets.length > 0 && targets.every(is('database'))
}

export function convert(box: Box, kind: Kind, why: LocalizedText): Change | null {
  return box.isKindChosen ? null : { boxes: [{ ...box, kind }], notes: [adapted(box.name, why)] }
}
