// The status: whether the service can answer, and what the breaker does with the calls meanwhile.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { sampleDurationMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { isHeavyLoss, strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findBreak } from '../../../pattern-parts/status/routes.ts'
import { formatMs, type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { BreakerSettings } from '../parameters.ts'
import { breakerFields } from '../protocol/breaker.ts'
import { maxServiceTimeMs, serviceFields } from '../protocol/service.ts'
import type { BreakerTrace } from '../protocol/trace.ts'

type Now = Present<unknown, BreakerTrace>

export function statusRules(settings: BreakerSettings, variant: string): StatusRules<unknown, BreakerTrace> {
  return {
    examines: [...STRAINS, 'fail', 'duplicate', 'skew'],
    status: (present) => statusOf(present, settings, variant),
  }
}

function statusOf(present: Now, settings: BreakerSettings, variant: string): Status {
  const state = present.nodes.breaker?.state
  const noBreaker = !present.canTalk('client', 'breaker') && findBreak(present, ['client', 'breaker', 'service'])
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
  const problem = findServiceProblem(present, settings)
  if (problem) {
    const { en, fr } = describeBreaker(present, settings, variant)
    return say(problem.status, `${problem.clause.en}. ${en}`, `${problem.clause.fr}. ${fr}`)
  }
  const strain = findStrain(present, ['client', 'breaker'])
  const isClosed = state === 'closed' || state === 'forcedClosed'
  return strain && isClosed ? strainStatus(strain, strain.delayMs > 0) : withHealthyService(present, settings)
}

interface ServiceProblem {
  readonly status: Outlook
  readonly clause: LocalizedText
}

/** What is wrong with the calls that the breaker lets through. */
function findServiceProblem(present: Now, settings: BreakerSettings): ServiceProblem | undefined {
  if (!present.canTalk('breaker', 'service')) return { status: 'stopped', clause: describeOut(present, 'service') }
  const errors = present.faults.fail.service ?? 0
  if (errors === 100)
    return { status: 'stopped', clause: { en: '@service fails every call', fr: '@service échoue à chaque appel' } }
  const slowdown = present.faults.slow.service ?? 1
  const strain = findStrain({ ...present, faults: { ...present.faults, slow: { service: slowdown } } }, [
    'breaker',
    'service',
  ])
  const { callTimeout, latency, serviceTime, requestRate, serviceWorkers, threadPool } = settings
  const timeout = formatMs(callTimeout)
  if (2 * latency + slowdown * sampleDurationMs(serviceTime, 0) > callTimeout + 2 * settings.jitter)
    return {
      status: 'stopped',
      clause: {
        en: `calls outlast their ${timeout.en} timeout`,
        fr: `les appels dépassent leur timeout de ${timeout.fr}`,
      },
    }
  const networkMs = 2 * (latency + (strain?.delayMs ?? 0))
  const callsIn = (ms: number) => (requestRate * ms) / 1000
  const isNearLimit =
    networkMs + slowdown * maxServiceTimeMs(settings) > callTimeout ||
    callsIn(slowdown * serviceTime) > serviceWorkers ||
    callsIn(networkMs + slowdown * serviceTime) > threadPool
  const status = isNearLimit || isHeavyLoss(strain) ? null : 'degraded'
  if (errors > 0)
    return {
      status,
      clause: {
        en: `@service fails ${errors}% of calls`,
        fr: `@service échoue sur ${frenchPercent(errors)} des appels`,
      },
    }
  if (strain) return { status, clause: strain.clause }
  const nearLimit = {
    en: 'calls are close to their timeout or to capacity',
    fr: 'les appels frôlent leur timeout ou la capacité du système',
  }
  return isNearLimit ? { status, clause: nearLimit } : undefined
}

function describeBreaker({ nodes }: Now, settings: BreakerSettings, variant: string): LocalizedText {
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
  const { en, fr } = describeCount(nodes.breaker, settings)
  return { en: `@breaker is still closed: ${en}.`, fr: `@breaker est encore fermé\u00a0: ${fr}.` }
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

function withHealthyService({ nodes, flights }: Now, settings: BreakerSettings): Status {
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
  const lost = (breakerFields.of(nodes.breaker).inFlight ?? 0) - flights.size - started - queue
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
  const calls = counted(queue, ['# call is', '# calls are'], ['# appel attend', '# appels attendent'])
  if (queue > 0)
    return say(
      'degraded',
      `@service is busy, and ${calls.en} waiting in its queue.`,
      `@service est saturé, et ${calls.fr} dans sa file.`,
    )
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
