import * as texts from '../importTexts.ts'
import { namesPooler } from '../sketch/guessKind.ts'
import { namesRegistry } from '../sketch/guessTool.ts'
import {
  arrowBetween,
  arrowName,
  type Box,
  cluesOf,
  type Sketch,
  skipped,
  sourcesOf,
  targetsOf,
} from '../sketch/sketch.ts'
import { is, type Rule } from './rule.ts'

/** A service that is called “discovery” is a registry, unless it has data, as one that recommends products would. */
export const markRegistry: Rule = (box, sketch) => {
  if (box.kind !== 'service' || box.whySkipped || !namesRegistry(box.heading ?? box.name)) return null
  const isStore = (other: Box) => is('cache', 'database', 'queue')(other) || namesPooler(cluesOf(other))
  const hasStore = [...targetsOf(sketch, box), ...sourcesOf(sketch, box)].some(isStore)
  // Its database may be one that the file only gives the address of.
  const callsOutside = box.notes?.some(({ why }) => why === texts.outsideAddress)
  return hasStore || callsOutside ? null : { boxes: [{ ...box, whySkipped: texts.tooling }] }
}

/**
 * A name server only tells its callers where to go. One that points to a store may be the system being designed, and one
 * that a server calls, and that leads nowhere, may be an API that manages records. Those two stay.
 */
export const markNameServer: Rule = (box, sketch) => {
  if (!box.isNameServer || box.whySkipped) return null
  const targets = resolvedBy(sketch, box)
  const isInPath =
    targets.length > 0 || sourcesOf(sketch, box).every((source) => source.kind === 'client' || source.isNameServer)
  if (!isInPath || targets.some(is('cache', 'database', 'queue'))) return null
  return { boxes: [{ ...box, whySkipped: texts.nameServer }] }
}

/** What a name server points to, apart from the callers that it answers. */
function resolvedBy(sketch: Sketch, box: Box): Box[] {
  const callers = sourcesOf(sketch, box)
  return targetsOf(sketch, box).filter((target) => !callers.includes(target))
}

/** Leaves out a box that is no component, unless the user keeps it. An arrow carries on through an annotation or a name server. */
export const skipBox: Rule = (box, sketch) => {
  if (!box.whySkipped || box.isKept) return box.notes ? { notes: box.notes } : null
  const sources = sourcesOf(sketch, box)
  const isNameServer = box.whySkipped === texts.nameServer
  const targets = isNameServer
    ? resolvedBy(sketch, box)
    : box.whySkipped === texts.annotation
      ? targetsOf(sketch, box)
      : []
  // The HTTP methods on its arrows go with it.
  const labelled = isNameServer && box.access ? sources : []
  return {
    boxes: [],
    added: sources.flatMap((source) => targets.map((target) => arrowBetween(source, target))),
    notes: [
      skipped(box.name, box.whySkipped),
      ...labelled.map((source) => skipped(arrowName(source, box), texts.arrowLabel)),
    ],
  }
}
