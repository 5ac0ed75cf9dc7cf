// The status: whether an attempt can succeed, and whether retries hide the failures or add to the load.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { type Affected, lastingActionFold } from '../../../pattern-parts/status/lastingAction.ts'
import { bottleneckOf, type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, say } from '../../../pattern-parts/status/say.ts'
import { findTrouble, isFatal, NEAR_CAPACITY, queuedAt, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { RetrySettings } from '../parameters.ts'
import type { RetryTrace } from '../protocol/trace.ts'

type Now = Present<Affected, RetryTrace>

export function statusRules(settings: RetrySettings): StatusRules<Affected, RetryTrace> {
  return {
    fold: lastingActionFold('failForGood'),
    examines: ROUTE_FAULTS,
    status: (present) => statusOf(present, settings),
  }
}

function statusOf(present: Now, settings: RetrySettings): Status {
  const perSecond = settings.requestRate * trafficOf(present)
  const stops = [serverStop('service', settings)]
  const route = { from: 'client', stops, perSecond, timeoutMs: settings.callTimeout, settings }
  const trouble = findTrouble(present, route)
  if (trouble?.symptom !== 'broken' && present.folded.service === 'affected')
    return settings.tellErrorsApart || settings.maxAttempts === 1
      ? say(
          'stopped',
          '@service returns a permanent error. No retry could fix it, so @client gives up at once.',
          '@service renvoie une erreur permanente. Aucun retry n’y changerait rien, donc @client abandonne aussitôt.',
        )
      : say(
          'stopped',
          '@service returns a permanent error. No retry can fix it, but @client retries anyway.',
          '@service renvoie une erreur permanente. Aucun retry n’y changera rien, mais @client réessaie quand même.',
        )
  if (!trouble)
    return say(
      'working',
      '@service answers in time, so new requests succeed on their first attempt.',
      '@service répond à temps, donc les nouvelles requêtes aboutissent dès la première tentative.',
    )
  const { symptom } = trouble
  if (isFatal(trouble) && symptom !== 'overload') {
    const effect = { en: 'every attempt fails', fr: 'toutes les tentatives échouent' }
    return explain(symptom === 'tooSlow' ? trouble : { ...trouble, effect }, describePolicy(settings))
  }
  const storm = findStorm(present, route, settings)
  if (storm) return storm
  if (symptom !== 'errors' && symptom !== 'loss') return explain(trouble)
  const effect = { en: 'attempts may fail', fr: 'des tentatives risquent d’échouer' }
  return explain({ ...trouble, effect }, describePolicy(settings))
}

function describePolicy({ maxAttempts, retryBudget, retryPercent, budgetRule }: RetrySettings): LocalizedText {
  if (maxAttempts === 1) return { en: '@client never retries.', fr: '@client ne réessaie jamais.' }
  if (!retryBudget)
    return {
      en: `With no budget, each request gets up to ${maxAttempts} attempts.`,
      fr: `Sans budget, chaque requête a droit à ${maxAttempts} tentatives.`,
    }
  const [en, fr] = budgetRule === 'successes' ? ['successes', 'succès'] : ['requests', 'requêtes']
  return {
    en: `The budget limits retries to about ${retryPercent}% of ${en}.`,
    fr: `Le budget limite les retries à environ ${frenchPercent(retryPercent)} des ${fr}.`,
  }
}

/** Once attempts time out in the queue, retries alone can exceed the capacity, and the queue then never drains. */
function findStorm(present: Now, route: Route, settings: RetrySettings): Status | undefined {
  const { retryBudget, maxAttempts, callTimeout, dropExpired } = settings
  const queued = queuedAt(present, 'service')
  const { capacity } = bottleneckOf(present, route)
  const load = (route.perSecond * maxAttempts) / capacity
  const timeouts = (1000 * queued) / capacity / callTimeout
  if (retryBudget || maxAttempts === 1 || dropExpired || load < NEAR_CAPACITY || timeouts < 1) return undefined
  return say(
    load > 1.2 && timeouts > 4 ? 'stopped' : null,
    `With no budget, a retry storm keeps ${queued} attempts queued at @service, and they time out before their turn.`,
    `Sans budget, une tempête de retries maintient ${queued} tentatives dans la file de @service, où elles expirent avant leur tour.`,
  )
}
