// The outage of the worst route under a fault. A share of all the requests would hide that one route is down.
import type { Design, SuccessTarget } from '../../designer/design.ts'
import { clientsOf } from '../../designer/document/wiring.ts'
import type { Period } from '../../designer/measurements/gauge.ts'
import type { Outcomes } from '../../designer/measurements/outcomes.ts'
import { roundShare, successTargetsOf } from '../../designer/measurements/recentSuccess.ts'
import { targetIn, WINDOW_US } from '../../designer/objectives/successWindows.ts'
import { ln } from '../../sim/exponential.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import type { Outage, OutageFigures } from '../weakPoints.ts'

/** With fewer requests or misses than these, only counts are given. */
const REQUESTS_MIN = 10
export const MISSES_MIN = 5
/** A recovery needs this gain in log-likelihood, and this many misses before it. Steady losses very rarely have both. */
const GAIN_MIN = 6
const MISSES_BEFORE_MIN = 3
/** Even in a total outage, a request that starts just before the repair gets through. */
const TOTAL_PERCENT = 99
/** A route that loses this share of its requests is no longer mostly served. */
const UNSERVED_PERCENT = 50
/** No request is late on a route that no objective counts, but it can fail. */
const NO_TARGET: SuccessTarget = { percent: 99, withinMs: Number.POSITIVE_INFINITY }

/** Requests that are still waiting could be mistaken for a recovery. */
const UNFINISHED = { successPercent: null, endedAfterMs: null, isLowerBound: true } as const

/** A request is missed if it fails or is late. */
export interface Sample {
  readonly startUs: number
  readonly isMissed: boolean
  /** When its response arrived, if it has one. */
  readonly endUs?: number
}

export type Counts = Pick<Outage, 'requests' | 'missed'>

/** `percent` is the success that its strictest objective wants. `saved` counts the requests that only succeeded after the period. */
type RouteLosses = Outage & { readonly percent: number; readonly saved: number }

/** The counts cover the requests that started in the period, on the routes that an objective counts. */
export interface Losses extends Counts {
  /** In the order of the design. */
  readonly routes: readonly RouteLosses[]
  readonly outage: Outage | null
  /** The same counts for every route. */
  readonly overall: Counts
}

interface MeasuredRoute {
  readonly losses: RouteLosses
  readonly samples: readonly Sample[]
  readonly hasObjective: boolean
}

/**
 * Each route is judged by the strictest objective that counts it. A request that succeeds in time, but only after the period,
 * is left out: a longer fault might have failed it.
 */
export function measureLosses(design: Design, outcomes: Outcomes, period: Period): Losses {
  const measured = measureRoutes(design, outcomes, period)
  const routes = measured.filter(({ hasObjective }) => hasObjective).map(({ losses }) => losses)
  const counts = addUp(routes)
  const isTotal =
    measured.length > 1 &&
    routes.length === measured.length &&
    routes.every((one) => one.missed > 0 && one.endedAfterMs === null) &&
    lostPercent(counts) >= TOTAL_PERCENT
  const widen = (worst: Outage): Outage =>
    isTotal && worst.successPercent !== null ? { ...worst, isTotal } : withAllRoutes(worst, measured, period)
  const worst = worstOutage(routes)
  return { ...counts, routes, outage: worst && widen(worst), overall: addUp(measured.map(({ losses }) => losses)) }
}

function measureRoutes(design: Design, outcomes: Outcomes, period: Period): MeasuredRoute[] {
  const targets = successTargetsOf(design).toSorted((a, b) => a.withinMs - b.withinMs || b.percent - a.percent)
  return clientsOf(design).flatMap(({ id: client, routes: shares }) =>
    Object.keys(shares).map((route) => {
      const strictest = targets.find((one) => client === (one.client ?? client) && route === (one.route ?? route))
      const target = targetIn(design, { ...(strictest ?? NO_TARGET), client, route })
      const tally = outcomes.tally(target, period.fromUs, period.untilUs)
      const missed = new Set(tally.missed)
      // The run does not wait for the requests that no objective counts.
      const started = outcomes
        .startedIn(period)
        .filter(({ invoked, completed }) => target.counts(invoked) && (strictest || completed))
      const samples = started
        .filter((request) => missed.has(request) || (request.completed?.t ?? 0) <= period.untilUs)
        .map((request) => ({ startUs: request.invoked.t, isMissed: missed.has(request), endUs: request.completed?.t }))
      const outage = { ...findOutage(samples, period, target.percent), ...(strictest && tally.open > 0 && UNFINISHED) }
      const losses = { client, route, percent: target.percent, saved: started.length - samples.length, ...outage }
      return { losses, samples, hasObjective: strictest !== undefined }
    }),
  )
}

/** To name the worst route suggests that the others are mostly served while its outage lasts. If not, adds the figures for all. */
function withAllRoutes(worst: Outage, routes: readonly MeasuredRoute[], period: Period): Outage {
  const endUs = worst.endedAfterMs === null ? period.untilUs : period.fromUs + worst.endedAfterMs * US_PER_MS
  const others = routes
    .filter(({ losses }) => !isSameRoute(losses, worst))
    .map(({ samples }) => countSamples(samples.filter(({ startUs }) => startUs < endUs)))
  if (areMostlyServed(others) || routes.some(({ losses }) => losses.isLowerBound)) return worst
  const samples = routes.flatMap((one) => one.samples).sort((a, b) => a.startUs - b.startUs)
  const figures = findOutage(samples, period, Math.min(...routes.map(({ losses }) => losses.percent)))
  if (figures.successPercent === null) return worst
  // The outage of all the routes has not ended while that of one goes on.
  const lasting = { ...figures, successPercent: roundShare(100 - lostPercent(figures)), endedAfterMs: null }
  return { ...worst, allRoutes: worst.endedAfterMs === null ? lasting : figures }
}

/** The outage for a cell that also names a `bystander`. If the routes that remain are mostly served, those two say it all. */
export function outageBeside(bystander: Outage | null, { outage, routes }: Losses): Outage | null {
  if (!outage || !bystander || isSameRoute(outage, bystander)) return outage
  const { allRoutes: _, ...named } = outage
  const others = routes.filter((route) => !isSameRoute(route, outage) && !isSameRoute(route, bystander))
  return areMostlyServed(others) ? named : outage
}

function areMostlyServed(routes: readonly Counts[]): boolean {
  return addUp(routes.filter((counts) => lostPercent(counts) >= UNSERVED_PERCENT)).missed < MISSES_MIN
}

export const isSameRoute = (a: Outage, b: Outage): boolean => a.client === b.client && a.route === b.route

/** True if a cell gives this outage as that of all the routes. */
export const coversAllRoutes = ({ isTotal, allRoutes }: Outage): boolean => isTotal === true || allRoutes !== undefined

const addUp = (all: readonly Counts[]): Counts => ({
  requests: all.reduce((sum, { requests }) => sum + requests, 0),
  missed: all.reduce((sum, { missed }) => sum + missed, 0),
})

const countSamples = (samples: readonly Sample[]): Counts => ({
  requests: samples.length,
  missed: samples.filter(({ isMissed }) => isMissed).length,
})

/** Returns null if each of these routes meets its objective over the period, and had no outage in it. */
export function worstOutage(routes: readonly RouteLosses[]): Outage | null {
  const [worst] = routes
    .filter((one) => one.endedAfterMs !== null || !meets(one.percent, one.missed, one.requests))
    .map(({ percent: _, saved: __, ...outage }) => outage)
    .sort(
      (a, b) =>
        Number(a.successPercent === null) - Number(b.successPercent === null) || lostPercent(b) - lostPercent(a),
    )
  return worst ?? null
}

/** True if an outage is said to hit all requests, although some were sent so late that the end of the fault saved them. */
export function sparesLastRequests(outage: Outage, { routes }: Losses): boolean {
  const isAllMissed = ({ client, route, successPercent, missed, requests }: Outage) =>
    client === outage.client && route === outage.route && successPercent === 0 && missed === requests
  return routes.some((one) => one.saved > 0 && (outage.isTotal || isAllMissed(one)))
}

export function lostPercent({ requests, missed }: Counts): number {
  return requests === 0 ? 0 : (100 * missed) / requests
}

/** A table compares dozens of cells, so two standard deviations would mark one of them by chance. */
const CHANCE_DEVIATIONS = 3

/** By how many points two runs' shares of missed requests can differ by chance, as in a two-proportion z-test. */
export function chancePoints(a: Counts | null, b: Counts | null): number {
  if (!a?.requests || !b?.requests) return 0
  const share = (a.missed + b.missed) / (a.requests + b.requests)
  return 100 * CHANCE_DEVIATIONS * Math.sqrt(share * (1 - share) * (1 / a.requests + 1 / b.requests))
}

/** A change that halves the losses of one route only counts if it leaves at most this share of all the losses. */
export const REMAINING_SHARE_MAX = 0.75

/** True if the change ends an outage that lasted, or halves the losses of a route. */
export function reducesLosses(before: Losses, after: Losses): boolean {
  if (before.outage?.endedAfterMs === null && after.outage?.endedAfterMs && lostPercent(after) < lostPercent(before))
    return true
  const halves = (old: Losses['routes'][number], index: number) =>
    old.missed >= MISSES_MIN && lostPercent(after.routes[index] ?? old) <= lostPercent(old) / 2
  return before.routes.some(halves) && lostPercent(after) <= REMAINING_SHARE_MAX * lostPercent(before)
}

const meets = (percent: number, missed: number, requests: number): boolean => 100 * missed <= (100 - percent) * requests

/** `samples` are in order of time, and `percent` is the success that the objective wants. */
export function findOutage(samples: readonly Sample[], period: Period, percent: number): OutageFigures {
  const { requests, missed } = countSamples(samples)
  if (requests < REQUESTS_MIN || missed < MISSES_MIN)
    return { requests, missed, successPercent: null, endedAfterMs: null }
  const split = bestSplit(samples, missed)
  const missedAfter = missed - split.missed
  const hasEnded =
    split.gain >= GAIN_MIN &&
    split.missed >= MISSES_BEFORE_MIN &&
    period.untilUs - split.atUs >= WINDOW_US &&
    (missedAfter <= 1 || meets(percent, missedAfter, requests - split.requests)) &&
    lostPercent(split) > lostPercent({ requests, missed })
  const lengthUs = split.atUs + firstWaitUs(samples.slice(split.requests)) - period.fromUs
  return {
    requests,
    missed,
    successPercent: roundShare(100 - lostPercent(hasEnded ? split : { requests, missed })),
    endedAfterMs: hasEnded ? 1000 * Math.max(1, Math.round(lengthUs / US_PER_S)) : null,
  }
}

/** Requests that wait for the end of an outage can still be in time, but it lasts until one of them gets its response. */
function firstWaitUs(later: readonly Sample[]): number {
  const endsUs = later.flatMap(({ isMissed, startUs, endUs = startUs }) => (isMissed ? [] : endUs))
  return later[0] && endsUs.length > 0 ? endsUs.reduce((a, b) => Math.min(a, b)) - later[0].startUs : 0
}

/**
 * Splits the requests into a before and an after, with the largest gain in binomial log-likelihood, and counts those before.
 * Source: Hinkley and Hinkley, "Inference about the change-point in a sequence of binomial variables" (Biometrika, 1970).
 */
function bestSplit(samples: readonly Sample[], allMissed: number) {
  const unsplit = logLikelihood(allMissed, samples.length)
  let best = { gain: 0, atUs: 0, requests: 0, missed: 0 }
  let missed = 0
  for (const [index, { startUs, isMissed }] of samples.entries()) {
    const requests = index + 1
    missed += Number(isMissed)
    const gain =
      logLikelihood(missed, requests) + logLikelihood(allMissed - missed, samples.length - requests) - unsplit
    if (gain > best.gain) best = { gain, atUs: startUs, requests, missed }
  }
  return best
}

function logLikelihood(missed: number, requests: number): number {
  const term = (count: number) => (count === 0 ? 0 : count * ln(count / requests))
  return term(missed) + term(requests - missed)
}
