// The status: what the limiter does with the traffic, and whether the service can take what it admits.

import { counting, explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findDuplicates } from '../../../pattern-parts/status/duplicates.ts'
import { type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { diagnoseRoute, NEAR_CAPACITY, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { CLIENT_TIMEOUT_MS, type RateLimiterSettings } from '../parameters.ts'
import { limiterFields } from '../protocol/limiter.ts'
import { type RateLimiterTrace, timers } from '../protocol/trace.ts'

type Now = Present<unknown, RateLimiterTrace>

const UNDER_LIMIT = { en: 'the requests stay under the limit', fr: 'les requêtes restent sous la limite' }
const ONLY_BURSTS = {
  en: '@limiter only rejects requests that arrive too close together',
  fr: '@limiter ne rejette que les requêtes trop rapprochées',
}
/** The limiter counts as rejecting requests for this long after its latest rejection. */
const REJECTING_US = 5 * US_PER_S
const COPIES_COUNT = {
  en: 'Each copy counts against the limit.',
  fr: 'Chaque copie compte dans le calcul du débit.',
}

export function statusRules(settings: RateLimiterSettings): StatusRules<unknown, RateLimiterTrace> {
  const usualReason = absorbedByCalls(['client'])
  return {
    examines: ROUTE_FAULTS,
    absorbs(kind, node, present) {
      const isAboutRate = kind === 'traffic' || (kind === 'drift' && node === 'limiter')
      if (!isAboutRate || !settings.limiter) return usualReason(kind, node, present)
      // The limiter measures the rate by its own clock.
      const limit = settings.rate * (present.faults.drift.limiter ?? 1)
      if (routeOf(present, settings).perSecond >= NEAR_CAPACITY * limit) return undefined
      return isRejecting(present) ? ONLY_BURSTS : UNDER_LIMIT
    },
    status: (present) => ({ ...statusOf(present, settings), refusesOnPurpose: true }),
  }
}

function isRejecting({ t, nodes: { limiter } }: Now): boolean {
  return (
    Boolean(limiterFields.of(limiter).refused) && t - (limiterFields.changedAt(limiter).refused ?? 0) < REJECTING_US
  )
}

function routeOf(present: Now, settings: RateLimiterSettings): Route {
  const { limiter, rate, requestRate } = settings
  const perSecond = requestRate * trafficOf(present)
  const service = { ...serverStop('service', settings), perSecond: limiter ? Math.min(rate, perSecond) : perSecond }
  return { from: 'client', stops: [{ id: 'limiter' }, service], perSecond, timeoutMs: CLIENT_TIMEOUT_MS, settings }
}

function statusOf(present: Now, settings: RateLimiterSettings): Ruling {
  const { limiter, rate, requestRate } = settings
  const route = routeOf(present, settings)
  const { perSecond } = route
  const trouble = diagnoseRoute(present, route)
  if (trouble?.symptom === 'overload' && (present.faults.slow.limiter ?? 1) === 1)
    return explain(
      trouble,
      limiter
        ? { en: '@limiter cannot tell.', fr: '@limiter n’en sait rien.' }
        : { en: 'Rate limiting is off.', fr: 'Le rate limiting est désactivé.' },
    )
  // Rejections are the limiter's job, unless extra traffic causes them. They then matter more than the service's queue.
  const isSurge = limiter && perSecond > requestRate
  if (trouble && !(trouble.symptom === 'backlog' && isSurge && perSecond > rate)) return explain(trouble)
  if (!limiter)
    return say(
      'working',
      'Rate limiting is off, so every request reaches @service.',
      'Le rate limiting est désactivé, donc toutes les requêtes parviennent à @service.',
    )
  const copies = findDuplicates(present, [['client', 'limiter']])
  if (copies) return counting(copies, COPIES_COUNT)
  const { en, fr } = describeExcess(present)
  if (perSecond > rate)
    return say(
      isSurge ? 'degraded' : 'working',
      `${Math.ceil(perSecond)} requests arrive each second, and the limit is ${rate}. @limiter ${en}.`,
      `Il arrive ${Math.ceil(perSecond)} requêtes par seconde, et la limite est fixée à ${rate}. @limiter ${fr}.`,
    )
  const limit = counted(rate, ['# request', '# requests'], ['# requête', '# requêtes'])
  return say(
    isSurge && perSecond > NEAR_CAPACITY * rate ? null : 'working',
    `@limiter enforces a limit of ${limit.en} a second, and ${en}.`,
    `@limiter plafonne le débit à ${limit.fr} par seconde, et ${fr}.`,
  )
}

function describeExcess({ nodes }: Now): LocalizedText {
  const { refused = 0 } = limiterFields.of(nodes.limiter)
  const delayed = timers.ofType(nodes.limiter, 'wait').length
  if (refused > 0) return { en: `has rejected ${refused}`, fr: `en a rejeté ${refused}` }
  if (delayed > 0) return { en: `is delaying ${delayed}`, fr: `en fait attendre ${delayed}` }
  return { en: 'has rejected none', fr: 'n’en a rejeté aucune' }
}
