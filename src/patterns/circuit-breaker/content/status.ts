// The status: whether the service can answer, and what the breaker does with the calls meanwhile.

import { counting, explain, explainWith, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findBrokenPath, type Route, timesOf, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { findStrain } from '../../../pattern-parts/status/strain.ts'
import { describeCapacity, diagnoseRoute, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { BreakerSettings } from '../parameters.ts'
import { breakerFields } from '../protocol/breaker.ts'
import { DEADLINE_MARGIN_MS } from '../protocol/client.ts'
import { serviceFields } from '../protocol/service.ts'
import type { BreakerTrace } from '../protocol/trace.ts'

type Now = Present<boolean, BreakerTrace>

/** True if the breaker has closed again since the latest fault, repair or operator's action began. */
const reclosedFold: TraceFold<boolean, BreakerTrace> = {
  start: false,
  next(before, event) {
    if (event.type === 'intervention' && !event.text.startsWith('ask ')) return false
    return event.type === 'node.state' && event.node === 'breaker' ? event.state === 'closed' : before
  },
}

/** These leave room for the count of the requests. */
const STATES: Readonly<Record<string, LocalizedText>> = {
  closed: { en: '@breaker is closed.', fr: '@breaker est fermé.' },
  open: {
    en: '@breaker is open, so calls fail fast.',
    fr: '@breaker est ouvert\u00a0: les appels échouent tout de suite.',
  },
  halfOpen: {
    en: '@breaker is half-open, and sends only probes.',
    fr: '@breaker est semi-ouvert et n’envoie que des appels de test.',
  },
  forcedClosed: { en: '@breaker is off.', fr: '@breaker est désactivé.' },
}

export function statusRules(settings: BreakerSettings, variant: string): StatusRules<boolean, BreakerTrace> {
  return {
    fold: reclosedFold,
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(['client', 'breaker']),
    status: (present) => statusOf(present, settings, variant),
  }
}

/** The calls of the breaker, and those of the client. The service's times vary even without jitter. */
function routesOf(present: Now, settings: BreakerSettings): [Route, Route] {
  const service = { id: 'service', workMs: settings.serviceTime, workers: settings.serviceWorkers }
  const shared = { perSecond: settings.requestRate * trafficOf(present), settings: { jitter: 1 } }
  const timeoutMs = settings.callTimeout
  return [
    { ...shared, from: 'breaker', stops: [service], timeoutMs },
    { ...shared, from: 'client', stops: [{ id: 'breaker' }, service], timeoutMs: timeoutMs + DEADLINE_MARGIN_MS },
  ]
}

function statusOf(present: Now, settings: BreakerSettings, variant: string): Ruling {
  const state = present.nodes.breaker?.state ?? ''
  const noBreaker = !present.canTalk('client', 'breaker') && findBrokenPath(present, ['client', 'breaker', 'service'])
  if (noBreaker)
    return say(
      'stopped',
      `${noBreaker.en}, so every call ends in the fallback.`,
      `${noBreaker.fr}, donc chaque appel se termine par la réponse de repli.`,
    )
  if (state === 'forcedOpen')
    return say(
      'stopped',
      'An operator has forced @breaker open, so it rejects every call.',
      'Un opérateur a forcé l’ouverture de @breaker, qui rejette donc tous les appels.',
    )
  const breaker = describeBreaker(present, settings, variant)
  if (!present.canSend('breaker', 'service'))
    return explainWith({ level: 'stopped', cause: describeOut(present, 'service') }, breaker)
  const [ofBreaker, ofClient] = routesOf(present, settings)
  const behind = diagnoseRoute(present, ofBreaker)
  const trouble = behind?.symptom === 'tooSlow' ? behind : diagnoseRoute(present, ofClient)
  if (trouble?.symptom === 'tooSlow') return explain(trouble, STATES[state])
  // What the breaker has counted is the effect, if every failure is one that it sees.
  const isStrained = findStrain(present, ['client', 'breaker', 'service'])
  if (trouble && (['broken', 'failing'].includes(trouble.symptom) || (trouble.symptom === 'errors' && !isStrained)))
    return explainWith(trouble, breaker)
  if (trouble) return counting(trouble.cause, STATES[state])
  const capacity = (1000 * settings.threadPool) / timesOf(present, ofClient).meanMs
  const threads = { stop: { id: 'client' }, arriving: ofClient.perSecond, capacity, isSwamped: false }
  const pool = { en: 'Its thread pool is too small.', fr: 'Son pool de threads est trop petit.' }
  if (threads.arriving > capacity) return counting(describeCapacity(present, threads), pool)
  return withHealthyService(present, settings)
}

function describeBreaker({ nodes, folded }: Now, settings: BreakerSettings, variant: string): LocalizedText {
  const state = nodes.breaker?.state
  if (state === 'open')
    return {
      en: '@breaker is open, so calls fail fast instead of being sent.',
      fr: '@breaker est ouvert\u00a0: les appels échouent tout de suite, sans être envoyés.',
    }
  if (state === 'halfOpen')
    return {
      en: '@breaker is half-open, and lets only its probes through.',
      fr: '@breaker est semi-ouvert et ne laisse passer que ses appels de test.',
    }
  if (!settings.breaker || state === 'forcedClosed')
    return {
      en: '@breaker is off, so every call is still sent.',
      fr: '@breaker est désactivé, donc tous les appels partent quand même.',
    }
  if (variant === 'manual')
    return {
      en: '@breaker stays closed unless an operator opens it.',
      fr: '@breaker reste fermé tant qu’un opérateur ne l’ouvre pas.',
    }
  // A restart closes it too, but clears its count of rejections.
  const hasReclosed = folded && (breakerFields.of(nodes.breaker).rejected ?? 0) > 0
  if (hasReclosed && variant === 'timed')
    return {
      en: '@breaker opened, but is closed again, since its timer closes it without a probe.',
      fr: '@breaker s’est ouvert, puis refermé, car son temporisateur le referme sans appel de test.',
    }
  const { en, fr } = describeCount(nodes.breaker, settings)
  return hasReclosed
    ? { en: `@breaker is closed again: ${en}.`, fr: `@breaker s’est refermé\u00a0: ${fr}.` }
    : { en: `@breaker is still closed: ${en}.`, fr: `@breaker est encore fermé\u00a0: ${fr}.` }
}

/** How far a closed breaker is from opening. */
function describeCount(breaker: NodeSnapshot | undefined, settings: BreakerSettings): LocalizedText {
  const { failures, calls = 0, failureRate, threshold } = breakerFields.of(breaker)
  if (failures !== undefined)
    return {
      en: `it opens at ${threshold} failures, and has counted ${failures}`,
      fr: `il s’ouvre à ${threshold} échecs et en a compté ${failures}`,
    }
  if (typeof failureRate === 'number') {
    const [rate, limit] = [Math.floor(failureRate), Math.ceil(threshold ?? 0)]
    return {
      en: `it opens at a ${limit}% failure rate, and measures ${rate}%`,
      fr: `il s’ouvre à ${frenchPercent(limit)} d’échecs et en mesure ${frenchPercent(rate)}`,
    }
  }
  const minimum = Math.min(settings.minimumNumberOfCalls, settings.slidingWindowSize)
  return {
    en: `it needs ${minimum} results to judge, and has ${calls}`,
    fr: `il lui faut ${minimum} résultats pour juger, et il en a ${calls}`,
  }
}

function withHealthyService({ nodes, flights }: Now, settings: BreakerSettings): Ruling {
  const state = nodes.breaker?.state
  const wait = formatMs(settings.waitDurationInOpenState)
  if (state === 'open')
    return say(
      'degraded',
      `@service is working, but @breaker is still open, and rejects calls until its ${wait.en} wait ends.`,
      `@service fonctionne, mais @breaker est encore ouvert et rejette les appels jusqu’à la fin de ses ${wait.fr} d’attente.`,
    )
  if (state === 'halfOpen')
    return say(
      'degraded',
      '@service is working. @breaker is half-open, and closes once its probes succeed.',
      '@service fonctionne. @breaker est semi-ouvert, et se refermera si ses appels de test réussissent.',
    )
  const { queue = 0, working: started = 0 } = serviceFields.of(nodes.service)
  const travelling = [...flights.values()].filter(({ from, to }) => from === 'service' || to === 'service').length
  const lost = (breakerFields.of(nodes.breaker).inFlight ?? 0) - travelling - started - queue
  if (lost > 0) {
    const { en, fr } = counted(
      lost,
      ['# call that was lost', '# calls that were lost'],
      ['# appel perdu va', '# appels perdus vont'],
    )
    return say(
      'degraded',
      `@service is working, but ${en} will still time out.`,
      `@service fonctionne, mais ${fr} encore expirer.`,
    )
  }
  return state === 'forcedClosed'
    ? say(
        'working',
        '@service is working, and with @breaker off, every call reaches it.',
        '@service fonctionne et reçoit tous les appels, car @breaker est désactivé.',
      )
    : say(
        'working',
        '@service is working, and @breaker is closed, so every call goes through.',
        '@service fonctionne, et @breaker est fermé\u00a0: tous les appels passent.',
      )
}
