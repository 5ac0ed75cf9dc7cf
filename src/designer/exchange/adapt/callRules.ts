import * as texts from '../importTexts.ts'
import { namesPooler } from '../sketch/guessKind.ts'
import {
  adapted,
  arrowBetween,
  arrowName,
  type Box,
  cluesOf,
  reachedFrom,
  type Sketch,
  skipped,
  sourcesOf,
  targetsOf,
} from '../sketch/sketch.ts'
import { applyChange, convert, is, isCallable, isDatabaseProxy, isProxy, type Rule } from './rule.ts'

/** A container that is called `storage` or `queue` is no store if it depends on others. */
export const settleStore: Rule = (box, sketch) => {
  if (!box.isKnownByNameOnly || box.isKindChosen || !is('cache', 'database', 'queue')(box)) return null
  if (targetsOf(sketch, box).length > 0) return convert(box, 'service', texts.storeAsService)
  return { notes: [adapted(box.name, texts.kindFromName)] }
}

export const settlePooler: Rule = (box, sketch) => {
  if (!isProxy(box) || !namesPooler(cluesOf(box))) return null
  if (targetsOf(sketch, box).length === 0) return convert(box, 'database', texts.poolerAsDatabase)
  return { notes: [adapted(box.name, texts.poolerAsProxy)] }
}

/** Of two arrows between a cache and a database, the response is the one from the database. */
export const skipResponses: Rule = (box, sketch) => {
  const callers = sourcesOf(sketch, box).filter((source) => source.kind !== 'database')
  const answered = targetsOf(sketch, box).filter(
    (target) =>
      target.kind === 'client' ||
      (is('cache', 'database')(box) && callers.includes(target) && target.kind !== box.kind),
  )
  if (box.kind === 'client') return null
  return {
    removed: answered.map((target) => arrowBetween(box, target)),
    notes: answered.map((target) => skipped(arrowName(box, target), texts.response)),
  }
}

/** An arrow from a database, or from a cache to a worker, shows where its data goes. The request goes the other way. */
export const readFromStore: Rule = (box, sketch) => {
  if (!is('cache', 'database')(box)) return null
  const readers = targetsOf(sketch, box).filter(box.kind === 'cache' ? is('worker') : is('service', 'worker'))
  return {
    removed: readers.map((reader) => arrowBetween(box, reader)),
    added: readers.map((reader) => arrowBetween(reader, box)),
    notes: readers.map((reader) => adapted(arrowName(box, reader), texts.readFromStore)),
  }
}

/** `API → Cache → Database` becomes two connections from the API, and the cache remembers its origin. */
export const lookAside: Rule = (box, sketch) => {
  const callers = sourcesOf(sketch, box).filter((source) => !is('cache', 'database', 'queue')(source))
  if (box.kind !== 'cache' || callers.length === 0) return null
  const origins = targetsOf(sketch, box).filter(isCallable)
  if (origins.length === 0) return null
  return {
    boxes: [{ ...box, isKindChosen: true, origins: origins.map(({ key }) => key) }],
    removed: origins.map((origin) => arrowBetween(box, origin)),
    added: callers.flatMap((caller) => origins.map((origin) => arrowBetween(caller, origin))),
  }
}

/** An exported cache gives its callers no connection. Each of them reads through it the origins that it already calls. */
export function withExportedOrigins(sketch: Sketch): Sketch {
  const caches = sketch.boxes.filter(({ kind, isExact }) => kind === 'cache' && isExact)
  return caches.reduce((current, cache) => {
    const called = sourcesOf(current, cache).flatMap((caller) => targetsOf(current, caller))
    const origins = targetsOf(current, cache).filter((target) => isCallable(target) && called.includes(target))
    return applyChange(current, cache, {
      boxes: [{ ...cache, origins: origins.map(({ key }) => key) }],
      removed: origins.map((origin) => arrowBetween(cache, origin)),
    })
  }, sketch)
}

export const settleProxy: Rule = (box, sketch) => {
  if (!isProxy(box)) return null
  const targets = targetsOf(sketch, box)
  if (targets.length === 0 || targets.some(is('cache'))) return convert(box, 'service', texts.proxyAsService)
  return targets.length > 1 && !box.isKindChosen ? { boxes: [{ ...box, kind: 'gateway' }] } : null
}

/** A gateway's first target gets the main routes, so it should be one that has data, or at least one that calls something. */
export const orderTargets: Rule = (box, sketch) => {
  if (box.kind !== 'gateway') return null
  const behind = { ...sketch, arrows: sketch.arrows.filter(({ to }) => to !== box.key) }
  const rank = (target: Box) => {
    const called = reachedFrom(behind, target).slice(1)
    return called.some(is('database')) ? 0 : called.length > 0 ? 1 : 2
  }
  const targets = targetsOf(sketch, box).toSorted((a, b) => rank(a) - rank(b))
  const arrows = targets.map((target) => arrowBetween(box, target))
  return { removed: arrows, added: arrows }
}

/** The loss of a cache is harmless only if each caller can read the data elsewhere. Otherwise it is a store. */
export const settleCache: Rule = (box, _, initial) => {
  if (box.kind !== 'cache') return null
  const callers = sourcesOf(initial, box).filter((source) => !is('cache', 'database', 'queue')(source))
  const leadsToData = (target: Box) => target.kind === 'database' || isDatabaseProxy(initial, target)
  if (callers.every((caller) => targetsOf(initial, caller).some(leadsToData))) return null
  const hasOrigin = (caller: Box) => targetsOf(initial, caller).some(isCallable)
  // Redis may hold the only copy of its data, but Memcached, or what is called a cache, does not.
  const staysCache = box.isKindChosen
    ? callers.some(hasOrigin)
    : /cache/i.test(cluesOf(box)) && callers.every(hasOrigin)
  return staysCache ? null : convert(box, 'database', texts.cacheAsDatabase)
}
