// Cuts a sketch down to a design's limits on components, nodes and names.
import { COMPONENTS_MAX, DISPLAY_NAME_MAX, NODES_MAX } from '../../document/limits.ts'
import { KINDS, targetKindsOf } from '../../kinds.ts'
import * as texts from '../importTexts.ts'
import { adapted, type Box, reachedFrom, type Sketch, skipped, sourcesOf, targetsOf } from '../sketch/sketch.ts'
import { is } from './rule.ts'

/** A longer name hides its neighbours on the canvas. */
const SHORT_NAME_MAX = 24

/** Names a box after the first line of its long label, if no other box starts in the same way. */
export function withShortNames(sketch: Sketch): Sketch {
  const long = sketch.boxes.filter(
    ({ name, heading = name }) =>
      name.length > Math.max(SHORT_NAME_MAX, heading.length) &&
      /\p{L}/u.test(heading) &&
      sketch.boxes.filter((other) => other.heading === heading).length === 1,
  )
  return {
    ...sketch,
    boxes: sketch.boxes.map((box) => (long.includes(box) ? { ...box, name: box.heading ?? box.name } : box)),
    notes: [...sketch.notes, ...long.map(({ heading = '' }) => adapted(heading, texts.shortenedName))],
  }
}

/** The boxes are returned in the order in which requests reach them, so a cycle is broken at the arrow that leads back. */
export function fitLimits(sketch: Sketch): Sketch {
  const ordered = inOrderOfReach(sketch)
  const kept = boxesThatFit(sketch, ordered)
  const dropped = ordered.filter((box) => !kept.includes(box))
  const replicasMax = replicasThatFit(kept)
  const isReduced = ({ replicas = 1 }: Box) => replicas > replicasMax
  const longNames = [sketch, ...kept].flatMap(({ name = '' }) => (name.length > DISPLAY_NAME_MAX ? name : []))
  return {
    name: fitName(sketch.name ?? ''),
    boxes: kept.map((box) => ({ ...box, name: fitName(box.name), ...(isReduced(box) && { replicas: replicasMax }) })),
    arrows: sketch.arrows,
    notes: [
      ...dropped.map(({ name }) => skipped(name, texts.tooManyComponents)),
      ...sketch.notes,
      ...kept.filter(isReduced).map(({ name }) => adapted(name, texts.fewerReplicas)),
      ...longNames.map((name) => adapted(name, texts.shortenedName)),
    ],
  }
}

/** What the user keeps comes first, with a partner if it needs one. A box whose partners were all cut goes too. */
function boxesThatFit(sketch: Sketch, ordered: readonly Box[]): Box[] {
  const wanted = new Set(ordered.filter(({ isKept }) => isKept))
  for (const box of wanted) for (const partner of partnersOf(sketch, box).slice(0, 1)) wanted.add(partner)
  const fitting = new Set([...new Set([...wanted, ...ordered])].slice(0, COMPONENTS_MAX))
  const isStranded = (box: Box) => {
    const partners = partnersOf(sketch, box)
    return partners.length > 0 && !partners.some((partner) => fitting.has(partner))
  }
  for (let box = [...fitting].find(isStranded); box; box = [...fitting].find(isStranded)) fitting.delete(box)
  return ordered.filter((box) => fitting.has(box))
}

/** A client or a proxy cannot run without one of its targets, nor a worker without its queue. */
function partnersOf(sketch: Sketch, box: Box): Box[] {
  if (box.kind === 'worker') return sourcesOf(sketch, box).filter(is('queue'))
  if (box.kind !== 'client' && !KINDS[box.kind].forwards) return []
  return targetsOf(sketch, box).filter(is(...targetKindsOf(box.kind)))
}

/** A breadth-first search from each client in turn, then from the boxes that no request reaches. */
function inOrderOfReach(sketch: Sketch): Box[] {
  const ordered = new Set<Box>()
  const rank = ({ kind }: Box) => (kind === 'client' ? 0 : kind === 'worker' ? 2 : 1)
  for (const start of sketch.boxes.toSorted((a, b) => rank(a) - rank(b)))
    if (!ordered.has(start)) for (const box of reachedFrom(sketch, start)) ordered.add(box)
  return [...ordered]
}

function replicasThatFit(boxes: readonly Box[]): number {
  let max = NODES_MAX
  while (boxes.reduce((nodes, { replicas = 1 }) => nodes + Math.min(replicas, max), 0) > NODES_MAX) max -= 1
  return max
}

function fitName(name: string): string {
  const printable = name.replace(/\p{Cc}/gu, ' ')
  if (printable.length <= DISPLAY_NAME_MAX) return printable
  return `${printable.slice(0, DISPLAY_NAME_MAX - 1).replace(/\p{Surrogate}$/u, '')}…`
}
