import * as texts from '../importTexts.ts'
import { namesPooler } from '../sketch/guessKind.ts'
import { namesRegistry } from '../sketch/guessTool.ts'
import { arrowBetween, type Box, cluesOf, skipped, sourcesOf, targetsOf } from '../sketch/sketch.ts'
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

/** Leaves out a box that is no component, unless the user keeps it. An arrow carries on through an annotation. */
export const skipBox: Rule = (box, sketch) => {
  if (!box.whySkipped || box.isKept) return box.notes ? { notes: box.notes } : null
  const targets = box.whySkipped === texts.annotation ? targetsOf(sketch, box) : []
  return {
    boxes: [],
    added: sourcesOf(sketch, box).flatMap((source) => targets.map((target) => arrowBetween(source, target))),
    notes: [skipped(box.name, box.whySkipped)],
  }
}
