// The status: which parts of the page, or which offers, arrive before the deadline.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { behindFront, explainGaps, markPartial } from '../../../pattern-parts/status/gaps.ts'
import { type Affected, lastingActionFold } from '../../../pattern-parts/status/lastingAction.ts'
import { type Route, serverStop, timesOf, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import {
  describeDead,
  findTrouble,
  isFatal,
  ROUTE_FAULTS,
  type Trouble,
  worstOf,
} from '../../../pattern-parts/status/trouble.ts'
import type { CompositionSettings } from '../parameters.ts'
import { responseTimeoutMs } from '../protocol/client.ts'
import { gathererOf, NEED_ORDER_IDS, partsOf, serviceOf } from '../protocol/composers.ts'
import { SERVICES, SHOPS } from '../protocol/services.ts'
import type { CompositionTrace } from '../protocol/trace.ts'

type Now = Present<Affected, CompositionTrace>

export function statusRules(settings: CompositionSettings, variant: string): StatusRules<Affected, CompositionTrace> {
  const parts = partsOf(settings, variant)
  return {
    fold: lastingActionFold('misprice'),
    examines: ROUTE_FAULTS,
    markOf: (request) => markPartial(request, parts.length),
    status: (present) => statusOf(present, settings, variant, parts.map(serviceOf)),
  }
}

/** `calls` has the source of each part, in the order of the calls. */
function statusOf(present: Now, settings: CompositionSettings, variant: string, calls: readonly string[]): Status {
  const gatherer = gathererOf(variant)
  const perSecond = settings.requestRate * trafficOf(present)
  const stops = [{ id: gatherer, events: calls.length + 1 }]
  const front = findTrouble(present, {
    from: 'client',
    stops,
    perSecond,
    timeoutMs: responseTimeoutMs(settings),
    settings,
  })
  if (front && isFatal(front)) return explain(front)
  const routeTo = (id: string): Route => ({
    from: gatherer,
    stops: [serverStop(id, { ...settings, serviceTime: (SERVICES[id] ?? SHOPS[id])?.ms ?? 0 })],
    perSecond: perSecond * calls.filter((source) => source === id).length,
    timeoutMs: settings.deadline,
    settings,
  })
  const troubles = new Map(calls.map((id) => [id, findTrouble(present, routeTo(id))]))
  const gaps = findGaps(present, troubles, settings, variant, calls)
  if (gaps) return behindFront(gaps, front)
  const wrong = findWrongData(present, settings, calls)
  if (wrong) return wrong
  const times = calls.map((id) => timesOf(present, routeTo(id)).meanMs)
  const isSequential = variant === 'sequential'
  const isTight = isSequential && times.reduce((sum, ms) => sum + ms) > settings.deadline
  const trouble = worstOf([front, ...troubles.values()])
  const rule = isSequential
    ? {
        en: `The times of the ${calls.length} calls add up.`,
        fr: `Les durées des ${calls.length} appels s’additionnent.`,
      }
    : {
        en: `A response waits for the slowest of ${calls.length} calls.`,
        fr: `Une réponse attend le plus lent des ${calls.length} appels.`,
      }
  if (isTight) {
    const { en, fr } = formatMs(settings.deadline)
    const cause = trouble?.cause ?? {
      en: 'the calls run one after another',
      fr: 'les appels se font l’un après l’autre',
    }
    const effect = { en: `pages may miss the ${en} deadline`, fr: `des pages risquent de rater la deadline de ${fr}` }
    return explain({ level: settings.gaps === 'refused' ? null : (trouble?.level ?? 'degraded'), cause, effect })
  }
  if (trouble) return trouble.symptom === 'slow' ? explainWith(trouble, rule) : explain(trouble)
  return variant === 'withRules'
    ? say(
        'working',
        `All ${calls.length} shops answer, and @aggregator returns the cheapest offer.`,
        `Les ${calls.length} vendeurs répondent, et @aggregator renvoie l’offre la moins chère.`,
      )
    : say('working', `Every service answers. ${rule.en}`, `Tous les services répondent. ${rule.fr}`)
}

function findGaps(
  present: Now,
  troubles: ReadonlyMap<string, Trouble | undefined>,
  settings: CompositionSettings,
  variant: string,
  calls: readonly string[],
): Status | undefined {
  const dead = [...troubles.keys()].filter((id) => isFatal(troubles.get(id)))
  if (dead.length === 0) return undefined
  const noun = variant === 'withRules' ? { en: 'shops', fr: 'vendeurs' } : { en: 'services', fr: 'services' }
  const cause = describeDead(present, [gathererOf(variant)], dead, troubles.size, noun)
  // An error comes at once, whereas silence holds up the later calls until the deadline.
  const isSilent = (id: string) => dead.includes(id) && troubles.get(id)?.symptom !== 'failing'
  const lacksIds = (id: string) => settings.idsFromOrder && dead.includes('order') && NEED_ORDER_IDS.includes(id)
  const isHeldUp = (index: number) => variant === 'sequential' && calls.slice(0, index).some(isSilent)
  const missing = calls.filter((id, index) => dead.includes(id) || lacksIds(id) || isHeldUp(index))
  if (missing.length === calls.length && dead.length < troubles.size) {
    const effect = { en: 'every request fails', fr: 'toutes les requêtes échouent' }
    return explain({ level: 'stopped', cause, effect }, HELD_UP)
  }
  const { en, fr } = formatMs(settings.deadline)
  const late = { en: `They wait for the ${en} deadline.`, fr: `Elles attendent la deadline de ${fr}.` }
  if (missing.some((id) => !dead.includes(id)))
    return explainGaps(cause, missing.length, calls.length, settings, HELD_UP)
  return explainGaps(cause, missing.length, calls.length, settings, dead.some(isSilent) ? late : undefined)
}

const HELD_UP = {
  en: 'One missing answer holds up later calls.',
  fr: 'Une réponse manquante bloque les appels suivants.',
}

function findWrongData(
  { folded, nodes, flights }: Now,
  settings: CompositionSettings,
  calls: readonly string[],
): Status | undefined {
  const mispriced = calls.filter((id) => folded[id] === 'affected')
  const [shop] = mispriced
  if (shop && settings.checkOffers) {
    const cause = {
      en: `@aggregator discards the €0 offer of @${shop}`,
      fr: `@aggregator écarte l’offre à 0\u00a0€ de @${shop}`,
    }
    return explainGaps(cause, mispriced.length, calls.length, settings)
  }
  if (shop)
    return say(
      'degraded',
      `@${shop} offers €0 by mistake, and without validation, that offer always wins.`,
      `@${shop} propose 0\u00a0€ par erreur, et faute de validation, cette offre l’emporte toujours.`,
    )
  const isRenamed = (id: string) => nodes[id]?.disk.name !== undefined
  if (!isRenamed('customer') || isRenamed('order')) return undefined
  const isOnItsWay = [...flights.values()].some(({ message }) => message.type === 'renamed')
  return say(
    'behind',
    `@order ${isOnItsWay ? 'has not yet heard of' : 'has missed'} the customer’s new name, so pages show two names.`,
    `@order ${isOnItsWay ? 'ignore encore' : 'n’a pas reçu'} le nouveau nom du client, donc les pages affichent deux noms.`,
  )
}
