import type { Language } from '../../../text/localizedText.ts'
import * as texts from '../importTexts.ts'
import {
  type Arrow,
  arrowBetween,
  type Box,
  reachedFrom,
  type Sketch,
  skipped,
  sourcesOf,
  targetsOf,
} from '../sketch/sketch.ts'
import { applyChange, convert, is, isCallable, isDatabaseProxy, isProxy, type Rule } from './rule.ts'

/** In `Gateway → Users → Database`, “Users” is a service. */
export const settleClient: Rule = (box, sketch) => {
  if (box.kind !== 'client') return null
  const reached = reachedFrom(withoutReplies(box, sketch), box)
  const callers = sourcesOf(sketch, box).filter((source) => source.kind !== 'client' && !reached.includes(source))
  const isCalled = reached.length > 1 ? callers.length > 0 : callers.some(isProxy)
  return isCalled ? convert(box, 'service', texts.clientAsService) : null
}

/** Leaves out the arrows by which a box answers: they go back along an earlier arrow, from a box that other clients reach. */
function withoutReplies(box: Box, sketch: Sketch): Sketch {
  const { boxes, arrows } = sketch
  const others = { ...sketch, arrows: arrows.filter(({ from }) => from !== box.key) }
  const served = boxes
    .filter((other) => other !== box && other.kind === 'client')
    .flatMap((one) => reachedFrom(others, one))
  const isReply = ({ from, to }: Arrow, index: number) =>
    from === box.key &&
    served.some(({ key }) => key === to) &&
    arrows.slice(0, index).some((call) => call.from === to && call.to === from)
  return { ...sketch, arrows: arrows.filter((arrow, index) => !isReply(arrow, index)) }
}

/** In `User → Browser → API`, only the browser sends requests. */
export const skipIdleClient: Rule = (box, sketch) => {
  const isIdle = box.kind === 'client' && !box.isKindChosen && !box.isKept && targetsOf(sketch, box).every(is('client'))
  return isIdle ? { boxes: [], notes: [skipped(box.name, texts.idleClient)] } : null
}

export const splitClient: Rule = (box, sketch) => {
  const targets = targetsOf(sketch, box).filter((target) => isCallable(target) || is('cdn', 'queue')(target))
  if (box.kind !== 'client' || targets.length < 2) return null
  const others = targets.slice(1)
  const clientOf = (target: Box) => ({ ...box, key: `${box.key}\n${target.key}`, name: `${box.name} (${target.name})` })
  return {
    boxes: [box, ...others.map(clientOf)],
    removed: others.map((target) => arrowBetween(box, target)),
    added: others.map((target) => arrowBetween(clientOf(target), target)),
  }
}

/** If nothing sends requests, each entrance of the system gets a client. */
export function withClients(sketch: Sketch, lang: Language): Sketch {
  const sends = (box: Box) => box.kind === 'client' && (box.isExact || targetsOf(sketch, box).length > 0)
  if (sketch.boxes.some(sends)) return sketch
  const entrances = entrancesOf(sketch)
  return entrances.reduce((current, box) => {
    const suffix = entrances.length > 1 ? ` (${box.name})` : ''
    // An id chooses its node's random stream, so it must not depend on the language.
    const client: Box = { key: `\n${box.key}`, id: `users${suffix}`, name: texts.users[lang] + suffix, kind: 'client' }
    return applyChange(current, box, { boxes: [client, box], added: [arrowBetween(client, box)] })
  }, sketch)
}

/** Databases, their poolers and the services behind another often publish a port too, but only for developers. */
function entrancesOf(sketch: Sketch): Box[] {
  const servers = sketch.boxes.filter((box) => (isProxy(box) || is('cdn', 'service')(box)) && !box.isBackground)
  const isUncalled = (box: Box) => sourcesOf(sketch, box).every((source) => source.isBackground)
  const published = servers.filter((box) => box.isPublic && !isDatabaseProxy(sketch, box))
  const isBehind = (box: Box, others: readonly Box[]) =>
    others.some((other) => other !== box && reachedFrom(sketch, other).includes(box))
  const proxies = published.filter((box) => box.kind !== 'service')
  const choices = [
    published.filter((box) => !isBehind(box, box.kind === 'service' ? published : proxies)),
    published.slice(0, 1),
    servers.filter((box) => isUncalled(box) && targetsOf(sketch, box).length > 0),
    [...servers, ...(['queue', 'service', 'database'] as const).flatMap((kind) => sketch.boxes.filter(is(kind)))].slice(
      0,
      1,
    ),
  ]
  return choices.find((boxes) => boxes.length > 0) ?? []
}
