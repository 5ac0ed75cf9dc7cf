// The status: whether an attempt can succeed, and whether retries hide the failures or add to the load.

import { explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { deliveryRatio, findDuplicates } from '../../../pattern-parts/status/duplicates.ts'
import { type Affected, lastingActionFold } from '../../../pattern-parts/status/lastingAction.ts'
import { bottleneckOf, type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { diagnoseRoute, isFatal, NEAR_CAPACITY, queuedAt, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { RetrySettings } from '../parameters.ts'
import type { RetryTrace } from '../protocol/trace.ts'

type Now = Present<Affected, RetryTrace>

const LONG_QUEUE = { en: 'Attempts time out in the queue.', fr: 'Les tentatives expirent dans la file.' }
const SAME_KEY = {
  en: '@service recognizes a copy by its idempotency key',
  fr: '@service reconnaît une copie à sa clé d’idempotence',
}

export function statusRules(settings: RetrySettings): StatusRules<Affected, RetryTrace> {
  return {
    fold: lastingActionFold('failForGood'),
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(['client'], [], settings.idempotencyKey ? { duplicate: SAME_KEY } : {}),
    status: (present) => statusOf(present, settings),
  }
}

function routeOf(present: Now, settings: RetrySettings): Route {
  const perSecond = settings.requestRate * trafficOf(present)
  const stops = [serverStop('service', settings)]
  return { from: 'client', stops, perSecond, timeoutMs: settings.callTimeout, settings }
}

function statusOf(present: Now, settings: RetrySettings): Ruling {
  const route = routeOf(present, settings)
  const trouble = diagnoseRoute(present, route)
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
  const copies = !trouble && !settings.idempotencyKey && findDuplicates(present, [['client', 'service']])
  if (copies)
    return say(
      'degraded',
      `${copies.en}. Without idempotency keys, each copy of a request places another order.`,
      `${copies.fr}. Sans clé d’idempotence, chaque copie d’une requête crée une commande de plus.`,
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
  if (symptom === 'loss' && isSwamped(present, route, settings))
    return explain({ ...trouble, level: 'stopped' }, LONG_QUEUE)
  const policy = symptom === 'errors' || symptom === 'loss' ? describePolicy(settings) : undefined
  return findStorm(present, route, settings) ?? explain(trouble, policy)
}

function describePolicy({ maxAttempts, retryBudget }: RetrySettings): LocalizedText {
  if (maxAttempts === 1) return { en: '@client never retries.', fr: '@client ne réessaie jamais.' }
  if (retryBudget)
    return { en: '@client retries while its budget lasts.', fr: '@client réessaie tant que son budget le permet.' }
  return {
    en: `With no budget, each request gets up to ${maxAttempts} attempts.`,
    fr: `Sans budget, chaque requête a droit à ${maxAttempts} tentatives.`,
  }
}

/** True if far more attempts survive the loss than the service can handle, and its queue has begun to outlast their timeout. */
function isSwamped(present: Now, route: Route, { queue, dropExpired }: RetrySettings): boolean {
  const { arriving, capacity } = bottleneckOf(present, route)
  const timeoutsFor = (attempts: number) => (1000 * attempts) / capacity / route.timeoutMs
  const isOverloaded = arriving * deliveryRatio(present, ['client', 'service']) > 2 * capacity
  return isOverloaded && !dropExpired && timeoutsFor(queuedAt(present, 'service') + 1) > 1 && timeoutsFor(queue) > 3
}

/** Once attempts time out in the queue, retries alone can exceed the capacity, and the queue then never drains. */
function findStorm(present: Now, route: Route, settings: RetrySettings): Ruling | undefined {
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
