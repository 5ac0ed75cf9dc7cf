// Finds what is allowed in a design, but is probably a mistake.
import { backoffMs } from '../../pattern-parts/algorithms/retryPolicy.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Component, Connection, Design } from '../design.ts'
import { type Arrival, arrivalsCausedBy, nextArrivals, stepsFor } from './arrivals.ts'
import { findOverloads } from './overloads.ts'
import { mostRetriedChain } from './retryChains.ts'
import { screenTexts, type WarningTexts } from './screenWarningTexts.ts'
import { allVisits, type Visit, visitsFrom } from './traffic.ts'
import { isUnwired } from './unfinished.ts'
import { type CachedStep, fileTexts } from './warningTexts.ts'
import { clientsOf, findComponent, routesOf, targetsOf } from './wiring.ts'

export interface DesignWarning {
  readonly kind:
    | 'unfinished'
    | 'no-timeout'
    | 'outlasts-timeout'
    | 'retries-multiply'
    | 'no-time-to-retry'
    | 'unused'
    | 'no-effect'
    | 'write-only-reads'
    | 'fraction'
    | 'overload'
  /** The ids of the components involved. */
  readonly components: readonly string[]
  /** The id of the lesson that explains the risk. */
  readonly lesson?: string
  readonly text: LocalizedText
}

/** The warnings, for a user who edits the design's file. */
export const designWarnings = (design: Design): DesignWarning[] => findWarnings(design, fileTexts)

/** The same warnings, for a user who edits the design in the page. */
export const screenWarnings = (design: Design): DesignWarning[] => findWarnings(design, screenTexts(design))

function findWarnings(design: Design, texts: WarningTexts): DesignWarning[] {
  const visits = allVisits(design)
  return [
    ...unwiredComponents(design, texts),
    ...unusedParts(design, visits, texts),
    ...unusedCancellations(design, texts),
    ...writesThatOnlyRead(design, texts),
    ...overloadedComponents(design, texts),
    ...fractions(design, texts),
    ...missingTimeouts(design, texts),
    ...longInnerCalls(design, texts),
    ...multipliedRetries(design, texts),
    ...retriesWithoutTime(design, texts),
  ]
}

const carries = ({ from, to }: Connection, visit: Visit): boolean => visit.from === from && visit.to === to

function* unwiredComponents(design: Design, texts: WarningTexts): Generator<DesignWarning> {
  for (const component of design.components)
    if (isUnwired(design, component))
      yield { kind: 'unfinished', components: [component.id], text: texts.unwired(component) }
}

function* unusedParts(design: Design, visits: readonly Visit[], texts: WarningTexts): Generator<DesignWarning> {
  for (const component of design.components) {
    const { id, kind } = component
    if (kind === 'client' || isUnwired(design, component)) continue
    const warning = (text: LocalizedText): DesignWarning => ({ kind: 'unused', components: [id], text })
    const received = visits.filter(({ to }) => to === id).map(({ route }) => route)
    const unusedTargets = targetsOf(design, id).filter(
      (to) => !visits.some((visit) => carries({ from: id, to }, visit)),
    )
    const unusedRoutes = routesOf(component).filter((route) => !received.includes(route))
    if (received.length === 0) yield warning(texts.unusedComponent(id))
    else if (kind === 'queue' && targetsOf(design, id).length === 0) yield warning(texts.queueWithoutWorker(id))
    else if (unusedRoutes.length > 0)
      yield* unusedRoutes.map((route) => warning(texts.unusedRoute(id, route, received)))
    else yield* unusedTargets.map((to) => warning(texts.unusedConnection(id, to)))
  }
}

function* unusedCancellations({ components }: Design, texts: WarningTexts): Generator<DesignWarning> {
  for (const { id, cancelsAbandoned } of components.filter((component) => component.kind === 'worker'))
    if (cancelsAbandoned) yield { kind: 'no-effect', components: [id], text: texts.nothingToCancel(id) }
}

/** A step with a cache reads by default, so a write that ends in no other step succeeds without writing anything. */
function* writesThatOnlyRead(design: Design, texts: WarningTexts): Generator<DesignWarning> {
  const steps = new Map<string, DesignWarning>()
  for (const { id: client, writes } of clientsOf(design))
    for (const route of writes) {
      const writing = arrivalsCausedBy(design, { client, route }).filter(({ write }) => write)
      if (writing.some((arrival) => nextArrivals(design, arrival).length === 0)) continue
      for (const read of writing.flatMap((arrival) => readsByDefault(design, arrival))) {
        const text = texts.writeOnlyReads(route, read)
        steps.set(text.en, { kind: 'write-only-reads', components: [read.caller, read.call], text })
      }
    }
  yield* steps.values()
}

function readsByDefault(design: Design, arrival: Arrival): CachedStep[] {
  return stepsFor(design, arrival).flatMap(({ step }) =>
    'call' in step && step.cache !== undefined && step.write === undefined
      ? { caller: arrival.at, call: step.call, cache: step.cache }
      : [],
  )
}

function* overloadedComponents(design: Design, texts: WarningTexts): Generator<DesignWarning> {
  for (const { id, arriving, capacity } of findOverloads(design)) {
    const text = texts.overload(findComponent(design, id) as Component, arriving, capacity)
    yield { kind: 'overload', components: [id], text }
  }
}

/** Finds percentages that look like fractions, in the fields where so small a value makes little sense. */
function* fractions({ objectives, connections }: Design, texts: WarningTexts): Generator<DesignWarning> {
  for (const objective of objectives)
    if ('percent' in objective && objective.percent > 0 && objective.percent <= 1)
      yield { kind: 'fraction', components: [], text: texts.fraction('percent', objective.percent) }
  for (const { from, to, breaker, retry } of connections) {
    const fields = { failurePercent: breaker?.failurePercent, budgetPercent: retry?.budgetPercent }
    for (const [field, value = 0] of Object.entries(fields))
      if (value > 0 && value < 1) yield { kind: 'fraction', components: [from, to], text: texts.fraction(field, value) }
  }
}

/** Returns the connections in use on which a caller can wait for ever. */
export function callsWithoutTimeout(design: Design): Connection[] {
  const visits = allVisits(design)
  const calls = design.connections.filter(
    (connection) =>
      findComponent(design, connection.from)?.kind !== 'queue' && visits.some((visit) => carries(connection, visit)),
  )
  // A deadline travels downstream, so it also bounds the calls of a component whose requests all have one.
  const bounded = new Map<string, boolean>()
  const hasDeadline = ({ from, deadlineMs }: Connection): boolean => {
    if (deadlineMs !== undefined) return true
    const incoming = calls.filter(({ to }) => to === from)
    if (!bounded.has(from)) bounded.set(from, incoming.length > 0 && incoming.every(hasDeadline))
    return bounded.get(from) === true
  }
  return calls.filter((call) => call.timeoutMs === undefined && !hasDeadline(call))
}

function* missingTimeouts(design: Design, texts: WarningTexts): Generator<DesignWarning> {
  const unbounded = callsWithoutTimeout(design)
  if (unbounded.length === 0) return
  const components = [...new Set(unbounded.flatMap(({ from, to }) => [from, to]))]
  yield { kind: 'no-timeout', components, lesson: 'timeout', text: texts.noTimeout(unbounded) }
}

function* longInnerCalls(design: Design, texts: WarningTexts): Generator<DesignWarning> {
  const cancelling = design.components.flatMap((one) => (one.kind !== 'client' && one.cancelsAbandoned ? one.id : []))
  for (const { outer, outerMs, inner, innerMs } of outlastedTimeouts(design)) {
    if (cancelling.includes(inner.from) && cancelling.includes(inner.to)) continue
    const text = texts.outlastsTimeout(inner, innerMs, outer, outerMs)
    yield { kind: 'outlasts-timeout', components: [outer.from, outer.to, inner.to], lesson: 'timeout', text }
  }
}

export interface OutlastedTimeout {
  readonly outer: Connection
  readonly outerMs: number
  readonly inner: Connection
  readonly innerMs: number
}

export function* outlastedTimeouts(design: Design): Generator<OutlastedTimeout> {
  const visits = allVisits(design)
  for (const outer of design.connections) {
    const { timeoutMs, deadlineMs = Number.POSITIVE_INFINITY } = outer
    if (timeoutMs === undefined || deadlineMs <= timeoutMs) continue
    const routes = new Set(visits.filter((visit) => carries(outer, visit)).map(({ route }) => route))
    const caused = [...routes].flatMap((route) => visitsFrom(design, outer.to, route))
    for (const inner of design.connections) {
      const innerMs = longestCallMs(inner)
      if (innerMs === undefined || innerMs <= timeoutMs || !caused.some((visit) => carries(inner, visit))) continue
      yield { outer, outerMs: timeoutMs, inner, innerMs }
    }
  }
}

const LARGEST_RANDOM = 0xffff_ffff

/** The time that a call takes if every attempt times out and every delay is the longest. Undefined if it has no limit. */
function longestCallMs({ timeoutMs, deadlineMs, retry, bulkheadWaitMs = 0 }: Connection): number | undefined {
  if (timeoutMs === undefined) return deadlineMs
  let totalMs = bulkheadWaitMs + timeoutMs
  let delayMs = 0
  for (let attempt = 1; retry && attempt < retry.attempts; attempt++) {
    const backoff = { baseMs: retry.backoffMs, capMs: retry.maxBackoffMs, jitter: retry.jitter }
    delayMs = backoffMs(backoff, attempt, delayMs, LARGEST_RANDOM)
    totalMs += delayMs + bulkheadWaitMs + timeoutMs
  }
  return Math.round(Math.min(totalMs, deadlineMs ?? totalMs))
}

function* multipliedRetries(design: Design, texts: WarningTexts): Generator<DesignWarning> {
  const { components, attempts, layers } = mostRetriedChain(design, (retry) => retry.budgetPercent === undefined)
  if (layers > 1)
    yield { kind: 'retries-multiply', components, lesson: 'retry', text: texts.retriesMultiply(components, attempts) }
}

function* retriesWithoutTime({ connections }: Design, texts: WarningTexts): Generator<DesignWarning> {
  for (const connection of connections) {
    const { from, to, retry, timeoutMs, deadlineMs } = connection
    if (!retry || retry.attempts === 1 || timeoutMs === undefined || deadlineMs === undefined || deadlineMs > timeoutMs)
      continue
    const text = texts.noTimeToRetry(connection)
    yield { kind: 'no-time-to-retry', components: [from, to], lesson: 'retry', text }
  }
}
