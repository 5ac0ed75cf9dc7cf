// The status: whether a call gets through the chain in time, and how long the servers hold on to one that does not.

import { counting, explain, explainWith, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs, workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { deliveryRatio } from '../../../pattern-parts/status/duplicates.ts'
import { type Load, nodesOn, type Route, timesOf, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { findStrain, type Hop } from '../../../pattern-parts/status/strain.ts'
import {
  describeCapacity,
  describeLongCalls,
  diagnoseRoute,
  isFatal,
  queuedAt,
  ROUTE_FAULTS,
} from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { chainFields, SERVICE_TIME_PARAMETERS } from '../protocol/server.ts'
import { type TimeoutTrace, timers } from '../protocol/trace.ts'

type Now = Present<unknown, TimeoutTrace>

/** Each server that calls another, with that other. */
const CALLERS = [
  ['shop', 'payment'],
  ['payment', 'bank'],
] as const

const SAME_CALL = {
  en: 'a server ignores a copy of a call that it is handling',
  fr: 'un serveur ignore toute copie d’un appel qu’il est en train de traiter',
}

const usualReason = absorbedByCalls(['client', 'shop', 'payment'], [], { duplicate: SAME_CALL })

export function statusRules(settings: TimeoutSettings, variant: string): StatusRules<unknown, TimeoutTrace> {
  return {
    examines: ROUTE_FAULTS,
    // The client's timeout leaves little margin here, so the marks judge a clock that shortens it.
    absorbs: (kind, node, present) =>
      kind === 'drift' && (present.faults.drift.client ?? 1) > 1 ? undefined : usualReason(kind, node, present),
    status: (present) => statusOf(present, settings, variant),
  }
}

/** The calls that the client makes, and then those of the shop and of the payment service. */
function routesOf(present: Now, settings: TimeoutSettings, variant: string): [Route, Route, Route] {
  const stops = Object.entries(SERVICE_TIME_PARAMETERS).map(([id, parameter]) => ({ id, workMs: settings[parameter] }))
  const routeFrom = (from: string, first: number): Route => {
    const ownMs = first > 0 && variant === 'fixed' ? settings.serverTimeout : settings.callTimeout
    const perSecond = settings.requestRate * trafficOf(present)
    return { from, stops: stops.slice(first), perSecond, timeoutMs: settings.timeouts ? ownMs : Infinity, settings }
  }
  return [routeFrom('client', 0), routeFrom('shop', 1), routeFrom('payment', 2)]
}

function statusOf(present: Now, settings: TimeoutSettings, variant: string): Ruling {
  const [route, ofShop] = routesOf(present, settings, variant)
  const trouble = diagnoseRoute(present, route)
  if (trouble?.symptom === 'broken') return explainWith(trouble, describeWait(present, settings, variant))
  if (trouble?.symptom === 'tooSlow')
    return explain(
      trouble,
      variant === 'deadline'
        ? { en: 'The servers then cancel it.', fr: 'Les serveurs l’annulent alors.' }
        : { en: 'The servers work on for nothing.', fr: 'Les serveurs continuent de travailler pour rien.' },
    )
  if (trouble && isFatal(trouble)) return explain(trouble)
  const blocked = findBlockedWorkers(present, settings)
  if (blocked?.level === 'stopped') return blocked
  const load = loadOfShop(present, settings, ofShop)
  const queued = queuedAt(present, 'shop')
  // If three calls in four are too long anyway, more workers are no remedy.
  const isTooLong = outlastsTimeout(present, route, 1 / 4)
  const overload = isTooLong ? describeLongCalls(present, [route]) : describeCapacity(present, load)
  const cause = trouble?.cause ?? (load.arriving > load.capacity ? overload : undefined)
  // Only a deadline removes a call from the queue once its client has given up.
  const isHopeless =
    load.arriving > 1.2 * load.capacity && (1000 * (queued + 1)) / load.capacity > route.timeoutMs && queued > 0
  if (cause && isHopeless && variant === 'fixed' && trouble?.symptom !== 'errors' && trouble?.symptom !== 'loss') {
    const { en, fr } = formatMs(route.timeoutMs)
    const effect = isTooLong
      ? { en: `calls outlast their ${en} timeout`, fr: `les appels dépassent leur timeout de ${fr}` }
      : { en: 'calls time out while they wait for a worker', fr: 'les appels expirent en attendant un worker' }
    // A delay gets no blame for calls that are too long without it.
    const unstrained = { ...present, faults: { ...present.faults, slow: {}, delays: [] } }
    const isLongAnyway = isTooLong && outlastsTimeout(unstrained, route, 1 / 2)
    return explain({ level: 'stopped', cause: isLongAnyway ? overload : cause, effect })
  }
  const isLossy = findStrain(present, nodesOn(ofShop))?.lossPercent
  if (trouble) return explain(trouble, isLossy ? describeBlocking(ofShop) : undefined)
  if (blocked) return blocked
  if (isTooLong) return counting(overload)
  const backlog = counted(
    queued,
    ['# call is queued at @shop', '# calls are queued at @shop'],
    ['# appel attend dans la file de @shop', '# appels attendent dans la file de @shop'],
  )
  if (cause || queued > (present.wasWorking ? 2 * settings.workers : 0)) return counting(cause ?? backlog, HELD_WORKER)
  const mean = formatMs(10 * Math.round(timesOf(present, route).meanMs / 10))
  return say(
    'working',
    `All three servers are working, and a call through them takes about ${mean.en}.`,
    `Les trois serveurs fonctionnent, et un appel les traverse en ${mean.fr} environ.`,
  )
}

/** True if a call that waits for no worker still times out, when its service times are at this quantile. */
function outlastsTimeout(present: Now, route: Route, quantile: number): boolean {
  const random = quantile * 0x1_0000_0000
  const stops = route.stops.map((stop) => ({ ...stop, workMs: workMs(stop.workMs ?? 0, random, route.settings) }))
  return timesOf(present, { ...route, stops, settings: { ...route.settings, jitter: 0 } }).meanMs > route.timeoutMs
}

const HELD_WORKER = {
  en: 'Each call holds a worker until the whole chain answers.',
  fr: 'Chaque appel occupe un worker jusqu’à la réponse de toute la chaîne.',
}

/** A call holds a worker of the shop until the rest of the chain answers or, if a message is lost, until its timeout. */
function loadOfShop(present: Now, settings: TimeoutSettings, route: Route): Load {
  const hops = CALLERS.flatMap(([from, to]): Hop[] => [
    [from, to],
    [to, from],
  ])
  const answered = hops.reduce((share, hop) => share * Math.min(1, deliveryRatio(present, hop)), 1)
  const waitMs = Math.min(timesOf(present, route).meanMs, route.timeoutMs)
  const lostMs = answered < 1 ? (1 - answered) * route.timeoutMs : 0
  const holdMs = meanWorkMs(settings.workShop, settings) + answered * waitMs + lostMs
  const arriving = route.perSecond * Math.min(1, deliveryRatio(present, ['client', 'shop']))
  return { stop: { id: 'shop' }, arriving, capacity: (1000 * settings.workers) / holdMs, isSwamped: false }
}

function describeBlocking({ timeoutMs }: Route): LocalizedText {
  if (timeoutMs === Infinity)
    return { en: 'One loss can block a worker forever.', fr: 'Une seule perte peut bloquer un worker pour toujours.' }
  const { en, fr } = formatMs(timeoutMs)
  return { en: `One loss can block a worker for ${en}.`, fr: `Une seule perte peut bloquer un worker pendant ${fr}.` }
}

function describeWait(present: Now, settings: TimeoutSettings, variant: string): LocalizedText {
  if (!settings.timeouts) {
    const waiting = present.openRequests().length
    if (waiting === 0)
      return { en: 'Without timeouts, calls would hang.', fr: 'Sans timeout, un appel resterait bloqué.' }
    return counted(
      waiting,
      ['Without timeouts, # call is left hanging.', 'Without timeouts, # calls are left hanging.'],
      ['Sans timeout, # appel reste bloqué.', 'Sans timeout, # appels restent bloqués.'],
    )
  }
  const [patience, hold] = [formatMs(settings.callTimeout), formatMs(settings.serverTimeout)]
  if (variant === 'deadline')
    return {
      en: `Every call is abandoned at its ${patience.en} deadline.`,
      fr: `Chaque appel est abandonné à sa deadline de ${patience.fr}.`,
    }
  if (!present.canTalk('client', 'shop') || settings.serverTimeout <= settings.callTimeout)
    return { en: `Every call fails within ${patience.en}.`, fr: `Chaque appel échoue en ${patience.fr} au plus.` }
  return {
    en: `@client gives up after ${patience.en}, but @shop waits ${hold.en}.`,
    fr: `@client abandonne après ${patience.fr}, mais @shop attend ${hold.fr}.`,
  }
}

/** A worker is blocked if it has forwarded a call that is no longer anywhere else. */
function findBlockedWorkers({ nodes, flights }: Now, { timeouts, workers }: TimeoutSettings): Ruling | undefined {
  const inFlight = [...flights.values()].map(({ message }) => message.call)
  const counts = CALLERS.map(([server, next]) => {
    const { calls = [], queue = [] } = chainFields.of(nodes[next])
    const alive = [
      ...inFlight,
      ...calls,
      ...queue,
      ...timers.allRunning(nodes[server], 'worked').map(({ about }) => about),
    ]
    return { server, count: chainFields.of(nodes[server]).calls?.filter((call) => !alive.includes(call)).length ?? 0 }
  })
  const { server, count } = counts.reduce((most, other) => (other.count > most.count ? other : most))
  if (count === 0) return undefined
  if (timeouts)
    return say(
      'degraded',
      `The servers are working, but @${server} still waits for a lost response, until a timeout frees its worker.`,
      `Les serveurs fonctionnent, mais @${server} attend encore une réponse perdue, jusqu’à ce qu’un timeout libère son worker.`,
    )
  return count === workers
    ? say(
        'stopped',
        `Without a timeout, @${server} waits forever for a lost response, and has no worker left.`,
        `Sans timeout, @${server} attend indéfiniment une réponse perdue, et n’a plus de worker libre.`,
      )
    : say(
        'degraded',
        `Without a timeout, lost responses block ${count} of the ${workers} workers of @${server} forever.`,
        `Sans timeout, des réponses perdues bloquent pour toujours ${count} des ${workers} workers de @${server}.`,
      )
}
