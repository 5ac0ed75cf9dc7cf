// The status: what the limiter does with the traffic, and whether the service can take what it admits.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, say } from '../../../pattern-parts/status/say.ts'
import { findTrouble, NEAR_CAPACITY, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { CLIENT_TIMEOUT_MS, type RateLimiterSettings } from '../parameters.ts'
import { limiterFields } from '../protocol/limiter.ts'
import { type RateLimiterTrace, timers } from '../protocol/trace.ts'

type Now = Present<unknown, RateLimiterTrace>

export function statusRules(settings: RateLimiterSettings): StatusRules<unknown, RateLimiterTrace> {
  return { examines: ROUTE_FAULTS, status: (present) => statusOf(present, settings) }
}

function statusOf(present: Now, settings: RateLimiterSettings): Status {
  const { limiter, rate, requestRate } = settings
  const perSecond = requestRate * trafficOf(present)
  const service = { ...serverStop('service', settings), perSecond: limiter ? Math.min(rate, perSecond) : perSecond }
  const stops = [{ id: 'limiter' }, service]
  const trouble = findTrouble(present, { from: 'client', stops, perSecond, timeoutMs: CLIENT_TIMEOUT_MS, settings })
  if (trouble?.symptom === 'overload' && (present.faults.slow.limiter ?? 1) === 1)
    return explain(
      trouble,
      limiter
        ? { en: '@limiter cannot tell.', fr: '@limiter n’en sait rien.' }
        : { en: 'Rate limiting is off.', fr: 'Le rate limiting est désactivé.' },
    )
  if (trouble) return explain(trouble)
  if (!limiter)
    return say(
      'working',
      'Rate limiting is off, so every request reaches @service.',
      'Le rate limiting est désactivé, donc toutes les requêtes parviennent à @service.',
    )
  // Rejections are the limiter's job, unless extra traffic causes them.
  const isSurge = perSecond > requestRate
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
