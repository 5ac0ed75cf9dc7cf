// Diagrams draw each replica as a box of its own, whereas a design has one component with a number of replicas.
import type { LocalizedText } from '../../../text/localizedText.ts'
import * as texts from '../importTexts.ts'
import { adapted, type Box, distinctArrows, type Sketch, sourcesOf, targetsOf } from '../sketch/sketch.ts'
import { isOutsider } from './providerRules.ts'

const NUMBER = /[ _#-]*\d{1,2}$|[ _-]N$|(?<=(?:[Ss]erver|[Ii]nstance|[Nn]ode|[Rr]eplica|[Ww]orker)) [A-F]$/
/** “Bank A” and “Bank B” differ, so such an ending needs more evidence than a number. */
const LETTER = /[ _-](?:[A-Fa-f]|[Bb]lue|[Gg]reen|[Ee]ast|[Ww]est|[Oo]ne|[Tt]wo|[Tt]hree)$|(?<=[a-z])[A-F]$/
const ENDING = new RegExp(`${NUMBER.source}|${LETTER.source}`)
/** A number before the details of a name: “Worker 1 ffmpeg”, “Web 2 (nginx)”. */
const INNER_NUMBER = /[ _#-]+(?:\d{1,2}|N)(?=[ _(:,-])/
/** Shards and versions are numbered too, but one cannot stand in for another. */
const NOT_A_REPLICA = /(?:shard|partition|step|group|\bv)$/i
/** “Service 1” and “Service 2” are usually different services. */
const GENERIC_NAME = /^(?:(?:micro)?service|db|database|queue|topic|subscriber)$/i

/** Returns what comes before and after the number or the letter that tells replicas apart. */
function partsOf({ name, heading = '' }: Box): string[] {
  if (ENDING.test(heading)) return [heading.replace(ENDING, '')]
  return ENDING.test(name) ? [name.replace(ENDING, '')] : name.split(INNER_NUMBER)
}
const stemOf = (box: Box): string => partsOf(box).join('')

/** Merges the boxes whose names differ at most in a number or a letter, if they are behind one load balancer or are wired alike. */
export function mergeReplicas(sketch: Sketch): Sketch {
  for (const box of sketch.boxes) {
    const twins = twinsOf(box, sketch)
    if (twins.length < 2) continue
    // Two regions that each have replicas must not end up with one name.
    const isStemTaken = sketch.boxes.some((other) => stemOf(other) === stemOf(box) && areApart(box, other, sketch))
    return mergeReplicas(merge(twins, isStemTaken ? box.name : stemOf(box), sketch, texts.mergedReplicas))
  }
  return sketch
}

/** A number after the role counts the standbys, whereas one before it belongs to the database: “Shard 1 replica 2”. */
const STANDBY =
  /[ _-]?(?:read[ _-]?)?(?:replicas?|réplicas?|stand-?by|secondary|secondaire|slave|follower)(?![a-z])(?:[ _#-]*(?:\d{1,2}|N)\b)?/gi
const PRIMARY = /[ _-]?(?:primary|primaire|master|leader)(?![a-z])/gi
const isStandby = ({ name }: Box): boolean => name.search(STANDBY) >= 0
const withoutRole = ({ name }: Box): string =>
  name
    .replace(STANDBY, '')
    .replace(PRIMARY, '')
    .replace(/\(\s*\)|^[\s_-]+|[\s_-]+$/g, '')
    .trim()
const withoutNumber = (box: Box): string => withoutRole(box).replace(NUMBER, '')
/** Two such databases each have a primary, so neither is a replica of the other. */
const hasStandbys = ({ kind, replicas = 1 }: Box): boolean => kind === 'database' && replicas > 1

/** Merges each database with those that are named as its standbys or read replicas. */
export function mergeStandbys(sketch: Sketch): Sketch {
  const databases = sketch.boxes.filter(({ kind, isExact }) => kind === 'database' && !isExact)
  const primaries = databases.filter((box) => !isStandby(box))
  const primaryOf = (standby: Box) => {
    const neighbours = [...sourcesOf(sketch, standby), ...targetsOf(sketch, standby)]
    const stem = withoutNumber(standby)
    const choices = [
      primaries.filter((box) => neighbours.includes(box)),
      primaries.filter((box) => withoutRole(box) === withoutRole(standby)),
      NOT_A_REPLICA.test(stem) ? [] : primaries.filter((box) => withoutNumber(box) === stem),
      stem === '' ? primaries : [],
    ]
    return choices.find((boxes) => boxes.length === 1)?.[0]
  }
  return primaries.reduce((current, primary) => {
    const standbys = databases.filter((box) => isStandby(box) && primaryOf(box) === primary)
    const name = withoutNumber(primary) === '' ? primary.name : withoutRole(primary)
    return standbys.length > 0 ? merge([primary, ...standbys], name, current, texts.mergedStandbys) : current
  }, sketch)
}

function twinsOf(box: Box, sketch: Sketch): Box[] {
  const stem = stemOf(box)
  const [counted = '', ...details] = partsOf(box)
  if (box.isExact || box.kind === 'client' || counted.length < 2 || NOT_A_REPLICA.test(counted)) return []
  // “Shard 1 zone 2” does not say which number counts the replicas.
  if (details.length > 1) return []
  if (hasStandbys(box)) return []
  const isBalanced = sourcesOf(sketch, box).some(({ kind }) => kind === 'load-balancer')
  const isPlain = ({ name }: Box) => name === stem
  // A provider that is drawn twice is called twice. With replicas, it would be taken for the user's own service.
  if (isPlain(box) && isOutsider(box)) return []
  // A repeated name is as much evidence as a number.
  const isNumbered = isPlain(box) || NUMBER.test(box.name) || NUMBER.test(box.heading ?? '') || details.length > 0
  if (GENERIC_NAME.test(counted) && !(isBalanced && isNumbered)) return []
  if (!isNumbered && !isBalanced && box.kind !== 'worker') return []
  const sharesSource = (other: Box) =>
    sourcesOf(sketch, other).some((source) => sourcesOf(sketch, box).includes(source))
  const targetNames = (of: Box) => [...new Set(targetsOf(sketch, of).map(stemOf))].sort().join()
  const isAlike = (other: Box) =>
    isBalanced && isNumbered
      ? sharesSource(other)
      : targetNames(other) === targetNames(box) && (sharesSource(other) || targetNames(box) !== '')
  const twins = sketch.boxes.filter(
    (other) =>
      other.kind === box.kind &&
      other.software === box.software &&
      other.inlineDockerfile === box.inlineDockerfile &&
      stemOf(other) === stem &&
      !other.isExact &&
      // Two queues may each have a “Worker”, and a “Bank” does not make replicas of “Bank A” and “Bank B”.
      (isPlain(other) ? sharesSource(other) : !isPlain(box)) &&
      !hasStandbys(other) &&
      isAlike(other),
  )
  const isSplit = twins.some((one) => twins.some((other) => areApart(one, other, sketch)))
  return isSplit ? twins.filter((other) => !hasOwnData(box, other, sketch) && !hasOwnData(other, box, sketch)) : twins
}

/** Boxes that each use a database of their own, as shards or regions do, cannot stand in for one another. */
function areApart(one: Box, other: Box, sketch: Sketch): boolean {
  return hasOwnData(one, other, sketch) && hasOwnData(other, one, sketch)
}

function hasOwnData(one: Box, other: Box, sketch: Sketch): boolean {
  const othersTargets = targetsOf(sketch, other)
  return targetsOf(sketch, one).some((target) => target.kind === 'database' && !othersTargets.includes(target))
}

/** Returns the sketch with one box for all the `twins`, in the place of the first. */
function merge(twins: readonly Box[], name: string, sketch: Sketch, explain: (name: string) => LocalizedText): Sketch {
  const first = twins[0] as Box
  const merged = { ...first, name, replicas: twins.reduce((sum, { replicas = 1 }) => sum + replicas, 0) }
  const rekey = (key: string) => (twins.some((twin) => twin.key === key) ? first.key : key)
  const arrows = sketch.arrows.map(({ from, to }) => ({ from: rekey(from), to: rekey(to) }))
  return {
    ...sketch,
    boxes: sketch.boxes.flatMap((box) => (box === first ? [merged] : twins.includes(box) ? [] : [box])),
    arrows: distinctArrows(arrows.filter(({ from, to }) => from !== first.key || to !== first.key)),
    notes: [...sketch.notes, adapted(twins.map((twin) => twin.name).join(', '), explain(name))],
  }
}
