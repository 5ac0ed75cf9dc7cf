// The titles and sentences of the objectives.

import type { Claim } from '../../sim/claim.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { formatExactDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { formatNumber } from '../../text/numbers.ts'
import { pluralize } from '../../text/pluralize.ts'
import { withDecimalComma } from '../../text/punctuation.ts'
import { joinSentences } from '../../text/sentences.ts'
import type { Design, Objective, SuccessTarget } from '../design.ts'
import { clientsOf } from '../document/wiring.ts'
import { WINDOW_REQUESTS_MIN, WINDOW_US } from './successWindows.ts'

type Wording = Pick<Claim, 'title' | 'sentence'>

const SMALL_WINDOW: LocalizedText = {
  en: `A window with fewer than ${WINDOW_REQUESTS_MIN} requests only fails if it would also fail with ${WINDOW_REQUESTS_MIN}.`,
  fr: `Une fenêtre de moins de ${WINDOW_REQUESTS_MIN} requêtes n’est en échec que si elle le serait aussi avec ${WINDOW_REQUESTS_MIN}.`,
}

/** Requests per second. A window then has twice the minimum on average, so chance almost never leaves it short. */
const TESTABLE_RATE = 8

export function describeObjective(objective: Objective): Wording {
  switch (objective.kind) {
    case 'success': {
      const { goal, scope, rule } = describeTarget(objective)
      const outage = objective.maxOutageMs === undefined ? null : formatMs(objective.maxOutageMs)
      const except = outage
        ? { en: `, except for ${outage.en} after a fault`, fr: `, sauf pendant ${outage.fr} après une panne` }
        : { en: '', fr: '' }
      return {
        title: { en: `${goal.en}${scope.en}${except.en}`, fr: `${goal.fr}${scope.fr}${except.fr}` },
        sentence: joinSentences([
          { en: `In ${rule.en}`, fr: `Dans ${rule.fr}` },
          outage && {
            en: `The requests that a fault interrupts, or that start in its first ${outage.en}, do not count.`,
            fr: `Les requêtes qu’une panne interrompt, ou qui partent moins de ${outage.fr} après son début, ne comptent pas.`,
          },
        ]),
      }
    }
    case 'recovery': {
      const { scope, rule } = describeTarget(objective)
      const after = formatMs(objective.afterMs)
      return {
        title: { en: `Recovery within ${after.en}${scope.en}`, fr: `Rétablissement en ${after.fr}${scope.fr}` },
        sentence: {
          en: `From ${after.en} after the end of the last fault, in ${rule.en}`,
          fr: `À partir de ${after.fr} après la fin de la dernière panne, dans ${rule.fr}`,
        },
      }
    }
    case 'backlog': {
      const limit = formatMs(objective.withinMs)
      const { queue } = objective
      const scope = queue === undefined ? '' : ` (${queue})`
      return {
        title: { en: `Messages processed within ${limit.en}${scope}`, fr: `Messages traités en ${limit.fr}${scope}` },
        sentence: {
          en: `Every message that ${queue ?? 'a queue'} accepts is processed and acknowledged within ${limit.en}. A dead letter counts as never processed.`,
          fr: `Tout message accepté par ${queue ?? 'une file'} est traité et acquitté en ${limit.fr} au plus. Un message mis en file de rebut compte comme jamais traité.`,
        },
      }
    }
    case 'database-calls':
      return describeDatabaseCalls(objective.perRequest)
    case 'no-duplicate-write':
      return {
        title: { en: 'No duplicate write', fr: 'Aucune écriture en double' },
        sentence: {
          en: 'A database applies each write of a request at most once, even if a call is retried or a message is redelivered.',
          fr: 'Une base de données applique au plus une fois chaque écriture d’une requête, même si un appel est retenté ou si un message est livré à nouveau.',
        },
      }
    case 'no-lost-message':
      return {
        title: { en: 'No lost message', fr: 'Aucun message perdu' },
        sentence: {
          en: 'A queue keeps every message that it has accepted, until it is acknowledged. It keeps dead letters too.',
          fr: 'Une file conserve tout message accepté jusqu’à son acquittement, y compris les messages mis au rebut.',
        },
      }
    case 'no-lost-write':
      return {
        title: { en: 'No lost write', fr: 'Aucune écriture perdue' },
        sentence: {
          en: 'A database keeps every write that it has acknowledged, even through a failover.',
          fr: 'Une base de données conserve toute écriture qu’elle a acquittée, même après un basculement.',
        },
      }
    case 'fresh-reads':
      return describeFreshReads(objective.staleMs)
  }
}

function describeFreshReads(staleMs: number): Wording {
  const { en, fr } = formatMs(staleMs)
  const isStrict = staleMs === 0
  return {
    title: isStrict
      ? { en: 'No stale read', fr: 'Aucune lecture périmée' }
      : { en: `Reads at most ${en} stale`, fr: `Lectures périmées de ${fr} au plus` },
    sentence: {
      en: `A read from a database, a cache or a CDN sees every write of its key that was acknowledged ${isStrict ? 'before' : `more than ${en} earlier`}.`,
      fr: `Une lecture servie par une base, un cache ou un CDN voit toute écriture de sa clé acquittée ${isStrict ? 'auparavant' : `plus de ${fr} auparavant`}.`,
    },
  }
}

function describeDatabaseCalls(perRequest: number): Wording {
  const window = formatExactDuration(WINDOW_US)
  const en = `${perRequest} database ${pluralize('en', perRequest, 'call', 'calls')} per request`
  const fr = `${withDecimalComma(perRequest)} ${pluralize('fr', perRequest, 'appel', 'appels')} à la base par requête`
  return {
    title: { en: `At most ${en}`, fr: `Au plus ${fr}` },
    sentence: {
      en: `In each window of ${window.en}, the system makes at most ${en}, including retries. ${SMALL_WINDOW.en}`,
      fr: `Dans chaque fenêtre de ${window.fr}, le système fait au plus ${fr}, nouvelles tentatives comprises. ${SMALL_WINDOW.fr}`,
    },
  }
}

function describeTarget(target: SuccessTarget): Record<'goal' | 'scope' | 'rule', LocalizedText> {
  const { client, route } = target
  const share = { en: `${target.percent}%`, fr: `${withDecimalComma(target.percent)} %` }
  const quota =
    target.percent === 100
      ? { en: 'all', fr: 'toutes les' }
      : { en: `at least ${share.en} of the`, fr: `au moins ${share.fr} des` }
  const limit = formatMs(target.withinMs)
  const window = formatExactDuration(WINDOW_US)
  const names = [client, route].filter((name) => name !== undefined).join(', ')
  const scope = names && ` (${names})`
  const requests = nameRequests(target)
  return {
    goal: { en: `${share.en} success within ${limit.en}`, fr: `${share.fr} de réussite en ${limit.fr}` },
    scope: { en: scope, fr: scope },
    rule: {
      en: `each window of ${window.en}, ${quota.en} new ${requests.en} succeed within ${limit.en}. ${SMALL_WINDOW.en}`,
      fr: `chaque fenêtre de ${window.fr}, ${quota.fr} nouvelles ${requests.fr} réussissent en ${limit.fr} au plus. ${SMALL_WINDOW.fr}`,
    },
  }
}

type Scope = Pick<SuccessTarget, 'client' | 'route'>

function nameRequests({ client, route }: Scope): LocalizedText {
  return {
    en: `requests${client ? ` from ${client}` : ''}${route ? ` on the route ${route}` : ''}`,
    fr: `requêtes${client ? ` du client ${client}` : ''}${route ? ` sur la route ${route}` : ''}`,
  }
}

/** Says why an objective that is judged by window was not tested, and what rate would test it. */
export function describeTooFewRequests(design: Design, objective: Objective): LocalizedText {
  const scope = 'percent' in objective ? objective : {}
  const { en, fr } = nameRequests(scope)
  const rate = Number(rateOf(design, scope).toPrecision(2))
  const needed = Math.max(TESTABLE_RATE, Math.ceil(2 * rate))
  return {
    en: `A window had fewer than ${WINDOW_REQUESTS_MIN} ${en}, which is too few to tell. Raise their rate from ${formatNumber(rate, 'en')} to about ${needed} per second.`,
    fr: `Une fenêtre comptait moins de ${WINDOW_REQUESTS_MIN} ${fr}, trop peu pour conclure. Portez leur débit de ${formatNumber(rate, 'fr')} à environ ${needed} par seconde.`,
  }
}

/** Says why `fresh-reads` was not tested, if only an outage or a slow call can make an entry staler than it allows. */
export function describeTooShortRun(staleMs: number): LocalizedText {
  const { en, fr } = formatMs(staleMs)
  return {
    en: `A cached entry may be more than ${en} out of date, but no read has come that long after a write. Only a longer run can test this.`,
    fr: `Une entrée en cache pourrait avoir plus de ${fr} de retard, mais aucune lecture n’a eu lieu aussi longtemps après une écriture. Seule une exécution plus longue peut le tester.`,
  }
}

function rateOf(design: Design, { client, route }: Scope): number {
  return clientsOf(design)
    .filter(({ id }) => id === (client ?? id))
    .reduce((sum, { rate, routes }) => {
      const total = Object.values(routes).reduce((all, share) => all + share, 0)
      return sum + (route === undefined ? rate : (rate * (routes[route] ?? 0)) / total)
    }, 0)
}

export function formatMs(ms: number): LocalizedText {
  return formatExactDuration(Math.round(ms * US_PER_MS))
}
