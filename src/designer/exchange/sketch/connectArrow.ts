// Turns one arrow of a sketch into a connection, or says why it cannot be one.
import type { Design } from '../../design.ts'
import { findComponent } from '../../document/wiring.ts'
import { editComponent, findConnection, isCaller } from '../../editing/changes.ts'
import { checkEdit, type EditResult } from '../../editing/checkEdit.ts'
import { connect } from '../../editing/connections.ts'
import { cacheReads, servedSteps, targetToCache } from '../../editing/defaultSteps.ts'
import { link } from '../../editing/links.ts'
import { reaches } from '../../editing/reach.ts'
import { reroute } from '../../editing/reroute.ts'
import * as texts from '../importTexts.ts'
import type { Box } from './sketch.ts'

/** If `to` is a cache, `origins` are the components that its own arrows point to. */
export function connectArrow(
  design: Design,
  { kind, isExact }: Box,
  from: string,
  to: string,
  origins: readonly string[],
): EditResult {
  if (kind === 'cache' || kind === 'database') return { why: texts.storeCallsNothing }
  if (kind === 'third-party') return { why: texts.thirdPartyCallsNothing }
  if (isExact && origins.length === 0) return connectAsDrawn(design, from, to)
  if (reaches(design, to, from, 'calls-and-messages')) return { why: texts.cycle }
  const caller = findComponent(design, from)
  if (!isCaller(caller) || findComponent(design, to)?.kind !== 'cache') return connectAsDrawn(design, from, to)
  const target = targetToCache(design, caller, origins.length > 0 ? origins : undefined)
  // One more cache would add a second read of the same target.
  if (target !== undefined && cacheOf(design, from, target) !== undefined) return { why: texts.secondCache }
  if (origins.length === 0) return connectAsDrawn(design, from, to)
  if (target === undefined) return { why: texts.originNotCalled }
  return checkEdit(editComponent(link(design, from, to), from, cacheReads(design, caller, to, target)))
}

/** An exported cache fronts all the origins that its caller calls, even one that has another cache too. */
export function connectExportedCache(
  design: Design,
  from: string,
  cache: string,
  origins: readonly string[],
): EditResult {
  const readThrough = (current: Design, origin: string) => {
    const caller = findComponent(current, from)
    return isCaller(caller) ? editComponent(current, from, cacheReads(current, caller, cache, origin)) : current
  }
  return checkEdit(origins.reduce(readThrough, link(design, from, cache)))
}

/** Returns the cache through which a component reads its target, if there is one. */
export function cacheOf(design: Design, id: string, target: string): string | undefined {
  const caller = findComponent(design, id)
  const steps = isCaller(caller) ? servedSteps(design, caller) : []
  return steps.flatMap(({ step }) => ('call' in step && step.call === target ? (step.cache ?? []) : []))[0]
}

/** On the canvas, a new line may be turned round or replace another. An import must add this connection and no other. */
function connectAsDrawn(design: Design, from: string, to: string): EditResult {
  const result = connect(design, from, to)
  if ('why' in result) return result
  const expected = link(design, from, to)
  const isAsDrawn = expected.connections.every((wanted) => findConnection(result.design, wanted.from, wanted.to))
  return isAsDrawn ? result : checkEdit(reroute(expected, design))
}
