// The status: which parts of the page, or which offers, arrive before the deadline.

import { counting, explain, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { explainGaps, markPartial } from '../../../pattern-parts/status/gaps.ts'
import { type Affected, lastingActionFold } from '../../../pattern-parts/status/lastingAction.ts'
import { diagnoseOpenRoutes } from '../../../pattern-parts/status/partialFaults.ts'
import { findFatalFault, type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeDead, diagnoseRoute, isFatal, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { CompositionSettings } from '../parameters.ts'
import { responseTimeoutMs } from '../protocol/client.ts'
import { gathererOf, NEED_ORDER_IDS, partsOf, serviceOf } from '../protocol/composers.ts'
import { SERVICES, SHOPS } from '../protocol/services.ts'
import type { CompositionTrace } from '../protocol/trace.ts'
import { warnings } from './warnings.ts'

type Now = Present<Affected, CompositionTrace>

export function statusRules(settings: CompositionSettings, variant: string): StatusRules<Affected, CompositionTrace> {
  const parts = partsOf(settings, variant)
  const calls = parts.map(serviceOf)
  const healthy = warnings(settings, variant).length > 0 ? tooSlow(settings, calls) : describeHealthy(variant, calls)
  return {
    fold: lastingActionFold('misprice'),
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(['client', gathererOf(variant)], [], offRoute(ONLY_RENAMES)),
    findLoss: findMissedName,
    markOf: (request) => markPartial(request, parts.length),
    status: (present) =>
      findMissingParts(present, settings, variant, calls) ?? findWrongOffer(present, settings, calls) ?? healthy,
  }
}

const ONLY_RENAMES = { en: 'only a change of name goes that way', fr: 'seul un changement de nom passe par là' }
const NO_RETRY = { en: 'A failed call is not retried.', fr: 'Un appel qui échoue n’est pas relancé.' }

const describeWait = (variant: string, count: number): LocalizedText =>
  variant === 'sequential'
    ? { en: `The times of the ${count} calls add up.`, fr: `Les durées des ${count} appels s’additionnent.` }
    : {
        en: `A response waits for the slowest of ${count} calls.`,
        fr: `Une réponse attend le plus lent des ${count} appels.`,
      }

function describeHealthy(variant: string, { length }: readonly string[]): Ruling {
  const { en, fr } = describeWait(variant, length)
  return variant === 'withRules'
    ? say(
        'working',
        `All ${length} shops answer, and @aggregator returns the cheapest offer.`,
        `Les ${length} vendeurs répondent, et @aggregator renvoie l’offre la moins chère.`,
      )
    : say('working', `Every service answers. ${en}`, `Tous les services répondent. ${fr}`)
}

function tooSlow({ deadline }: CompositionSettings, { length }: readonly string[]): Ruling {
  const { en, fr } = formatMs(deadline)
  return counting({
    en: `the ${en} deadline is too short for the ${length} calls`,
    fr: `la deadline de ${fr} est trop courte pour les ${length} appels`,
  })
}

/** `calls` has the source of each part, in the order of the calls. */
function findMissingParts(present: Now, settings: CompositionSettings, variant: string, calls: readonly string[]) {
  const gatherer = gathererOf(variant)
  const perSecond = settings.requestRate * trafficOf(present)
  const stops = [{ id: gatherer, events: calls.length + 1 }]
  const front = { from: 'client', stops, perSecond, timeoutMs: responseTimeoutMs(settings), settings }
  const atFront = diagnoseRoute(present, front)
  if (atFront && isFatal(atFront)) return explain(atFront)
  const routeTo = (id: string): Route => ({
    from: gatherer,
    stops: [serverStop(id, { ...settings, serviceTime: (SERVICES[id] ?? SHOPS[id])?.ms ?? 0 })],
    perSecond: perSecond * calls.filter((source) => source === id).length,
    timeoutMs: settings.deadline,
    settings,
  })
  const sources = [...new Set(calls)]
  const dead = sources.filter((id) => findFatalFault(present, [gatherer, id]))
  const noun = variant === 'withRules' ? { en: 'shops', fr: 'vendeurs' } : { en: 'services', fr: 'services' }
  const out = dead.length > 0 ? describeDead(present, [gatherer], dead, sources.length, noun) : undefined
  const gaps = out && describeGaps(present, out, dead, settings, variant, calls)
  const hindrance = diagnoseOpenRoutes(present, [front, ...sources.map(routeTo)], out)
  if (!hindrance || gaps?.level === 'stopped') return gaps
  if (atFront) return explain(hindrance)
  return explain(hindrance, hindrance.isLossy ? NO_RETRY : describeWait(variant, calls.length))
}

function describeGaps(
  present: Now,
  cause: LocalizedText,
  dead: readonly string[],
  settings: CompositionSettings,
  variant: string,
  calls: readonly string[],
): Ruling {
  // An error comes at once, whereas silence holds up the later calls until the deadline.
  const isSilent = (id: string) => !present.canTalk(gathererOf(variant), id)
  const lacksIds = (id: string) => settings.idsFromOrder && dead.includes('order') && NEED_ORDER_IDS.includes(id)
  const isHeldUp = (index: number) => variant === 'sequential' && calls.slice(0, index).some(isSilent)
  const missing = calls.filter((id, index) => dead.includes(id) || lacksIds(id) || isHeldUp(index))
  const holdsUp = missing.some((id) => !dead.includes(id))
  if (holdsUp && missing.length === calls.length) {
    const effect = { en: 'every request fails', fr: 'toutes les requêtes échouent' }
    return explain({ level: 'stopped', cause, effect }, HELD_UP)
  }
  const { en, fr } = formatMs(settings.deadline)
  const late = { en: `They wait for the ${en} deadline.`, fr: `Elles attendent la deadline de ${fr}.` }
  const then = holdsUp ? HELD_UP : dead.some(isSilent) ? late : undefined
  return explainGaps(cause, missing.length, calls.length, settings, then)
}

const HELD_UP = {
  en: 'One missing answer holds up later calls.',
  fr: 'Une réponse manquante bloque les appels suivants.',
}

function findWrongOffer({ folded }: Now, settings: CompositionSettings, calls: readonly string[]): Ruling | undefined {
  const mispriced = calls.filter((id) => folded[id] === 'affected')
  const [shop] = mispriced
  if (!shop) return undefined
  if (!settings.checkOffers)
    return say(
      'degraded',
      `@${shop} offers €0 by mistake, and without validation, that offer always wins.`,
      `@${shop} propose 0\u00a0€ par erreur, et faute de validation, cette offre l’emporte toujours.`,
    )
  const cause = {
    en: `@aggregator discards the €0 offer of @${shop}`,
    fr: `@aggregator écarte l’offre à 0\u00a0€ de @${shop}`,
  }
  return explainGaps(cause, mispriced.length, calls.length, settings)
}

function findMissedName({ nodes, flights }: Now): LocalizedText | undefined {
  const isRenamed = (id: string) => nodes[id]?.disk.name !== undefined
  if (!isRenamed('customer') || isRenamed('order')) return undefined
  if ([...flights.values()].some(({ message }) => message.type === 'renamed')) return undefined
  return {
    en: '@order has missed the customer’s new name',
    fr: '@order n’a pas reçu le nouveau nom du client',
  }
}
