// Recognises what other companies run. Where the arrows do not fit, a box keeps the kind that was first guessed.

import { targetKindsOf } from '../../kinds.ts'
import * as texts from '../importTexts.ts'
import { namesCdn, namesThirdParty } from '../sketch/guessKind.ts'
import { arrowBetween, arrowName, type Box, skipped, sourcesOf, targetsOf } from '../sketch/sketch.ts'
import { is, type Rule } from './rule.ts'

export const findCdn: Rule = (box, sketch) => {
  if (box.isKindChosen || !is('gateway', 'load-balancer', 'service')(box) || !namesCdn(box.name)) return null
  const [callers, origins] = [sourcesOf(sketch, box), targetsOf(sketch, box)]
  const hasOneOrigin = origins.length === 1 && origins.every(is(...targetKindsOf('cdn')))
  return hasOneOrigin && callers.length > 0 && callers.every(is('client')) ? { boxes: [{ ...box, kind: 'cdn' }] } : null
}

export const isOutsider = ({ name, heading = name, isOutside }: Box): boolean =>
  isOutside === true || [name, heading].some(namesThirdParty)

/**
 * A third party has workers to spare, and escapes zone failures and restarts. Taking one of the user's own services for
 * it would hide those faults, so replicas, a container that is not a mock, or calls other than a webhook to its caller
 * and those to other providers rule it out.
 */
export const findThirdParty: Rule = (box, sketch) => {
  const { isKindChosen, replicas = 1, software } = box
  if (isKindChosen || !is('gateway', 'service')(box) || !isOutsider(box)) return null
  const callers = sourcesOf(sketch, box)
  const makesCalls = targetsOf(sketch, box).some((target) => !callers.includes(target) && !isOutsider(target))
  const isOwn = replicas > 1 || makesCalls || (software !== undefined && !/mock/i.test(software))
  const clients = callers.filter((caller) => caller.kind === 'client' && targetsOf(sketch, caller).length > 1)
  const servers = callers.filter((caller) => !clients.includes(caller))
  if (isOwn || servers.length === 0 || !servers.every(is('service', 'worker'))) return null
  return {
    boxes: [{ ...box, kind: 'third-party' }],
    removed: clients.map((client) => arrowBetween(client, box)),
    notes: clients.map((client) => skipped(arrowName(client, box), texts.clientToThirdParty)),
  }
}

/** In `API → OpenRouter → Claude`, the system only ever sees the first provider. */
export const skipSubcontractor: Rule = (box, sketch) => {
  const callers = sourcesOf(sketch, box)
  const isBehind = callers.length > 0 && callers.every(is('third-party')) && isOutsider(box)
  return isBehind && !box.isKept ? { boxes: [], notes: [skipped(box.name, texts.behindThirdParty)] } : null
}
