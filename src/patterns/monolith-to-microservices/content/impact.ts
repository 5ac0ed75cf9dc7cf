// How far a fault reaches in each architecture: every page, one replica's share, or only what the cache does not hold.
import type { Effect, ImpactRules, RequestGroups } from '../../../pattern-api/impact.ts'
import { type CallLog, callLogFold } from '../../../pattern-parts/impact/callLog.ts'
import { explainCalls, findOverload } from '../../../pattern-parts/impact/calls.ts'
import {
  causeAnd,
  causeBut,
  isHarmless,
  isOnly,
  OUTAGES,
  strikes,
  strikesOnly,
} from '../../../pattern-parts/impact/reasons.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { NNBSP } from '../../../text/punctuation.ts'
import { counted } from '../../../text/sentences.ts'
import type { ShopSettings } from '../parameters.ts'
import { calleesOf, hasCache, hasReplicas, QUEUE_SIZE, timeoutMs } from '../protocol/architectures.ts'
import { facadeFields } from '../protocol/facade.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { userOf, VISITOR } from '../protocol/workload.ts'

type ShopEffect = Effect<CallLog, ShopTrace>

const byVisibility: RequestGroups<ShopTrace> = {
  keyOf: ({ operation }) => (userOf(operation) === VISITOR ? 'public' : 'private'),
  name(keys) {
    if (keys.length > 1) return { en: 'request', fr: 'requête' }
    return keys[0] === 'public'
      ? { en: 'request from an anonymous visitor', fr: 'requête de visiteur anonyme' }
      : { en: 'request from a signed-in user', fr: 'requête d’utilisateur connecté' }
  },
}

/** The nodes that every page needs. A cache answers some pages alone, and a migration has two routes. */
function requiredBy(settings: ShopSettings, variant: string): readonly string[] {
  const { client = [], gateway = [] } = calleesOf(settings, variant)
  return hasCache(variant) || variant === 'migration' ? client : [...client, ...gateway]
}

export function impact(settings: ShopSettings, variant: string): ImpactRules<CallLog, ShopTrace> {
  const timeouts = ['timeout', 'patience'].map((timer) => ({ timer, ms: timeoutMs(settings) }))
  const chain = { required: requiredBy(settings, variant), timeouts }
  return {
    fold: callLogFold<never, ShopTrace>({ timeouts, overflow: { size: QUEUE_SIZE, reply: 'error' } }),
    ...(hasCache(variant) && { groups: byVisibility }),
    why: (effect) => explainArchitecture(effect, settings, variant) ?? explainCalls(effect, chain),
  }
}

function explainArchitecture(effect: ShopEffect, settings: ShopSettings, variant: string): LocalizedText | undefined {
  if (variant === 'migration') return explainMigration(effect, settings)
  const isBlocked = !isHarmless(effect) && isOnly(effect, ...OUTAGES)
  if (isBlocked && variant === 'monolith' && strikesOnly(effect, 'shop'))
    return causeAnd(effect, {
      en: 'the whole shop runs in this one process',
      fr: 'toute la boutique tourne dans ce seul processus',
    })
  if (isBlocked && !hasCache(variant) && strikesOnly(effect, 'users', 'products'))
    return causeAnd(effect, {
      en: 'every page needs both services, so splitting the monolith did not contain the fault',
      fr: 'chaque page a besoin des deux services, si bien que le découpage ne limite pas la panne',
    })
  if (
    !isHarmless(effect) &&
    hasReplicas(variant) &&
    strikesOnly(effect, ...ids('p', settings.copies)) &&
    !findOverload(effect)
  )
    return causeBut(effect, {
      en: `@balancer has no health checks, and still gives each of the ${settings.copies} replicas its turn`,
      fr: `@balancer, faute de health checks, donne toujours son tour à chacune des ${settings.copies} instances`,
    })
  return hasCache(variant) ? explainCache(effect) : undefined
}

function explainCache(effect: ShopEffect): LocalizedText | undefined {
  const { run, badRequests, kind } = effect
  const hits = run.requests.filter(({ completed }) => completed?.value?.ageMs !== undefined).length
  const arePublicPagesServed = badRequests.every(({ operation }) => userOf(operation) !== VISITOR)
  if (hits === 0 || kind === 'untouched' || !arePublicPagesServed || strikes(effect, 'cache', 'client'))
    return undefined
  if (isOnly(effect, 'traffic') && !isHarmless(effect)) return undefined
  const pages = counted(hits, ['# public page', '# public pages'], ['# page publique', '# pages publiques'])
  return causeBut(effect, {
    en: `@cache has served ${pages.en} on its own${!isHarmless(effect) ? ', which it cannot do for signed-in users' : ''}`,
    fr: `@cache a servi seul ${pages.fr}${!isHarmless(effect) ? ', ce qu’il ne peut pas faire pour un utilisateur connecté' : ''}`,
  })
}

function explainMigration(effect: ShopEffect, { orderData }: ShopSettings): LocalizedText | undefined {
  if (isHarmless(effect) || !isOnly(effect, ...OUTAGES)) return undefined
  if (orderData === 'oneOwner' && strikesOnly(effect, 'users'))
    return causeAnd(effect, {
      en: 'it owns all the orders, so even the pages of @shop need it',
      fr: 'il détient toutes les commandes, si bien que même les pages de @shop en dépendent',
    })
  if (orderData === 'dualWrite' && (strikesOnly(effect, 'users') || strikesOnly(effect, 'shop')))
    return causeAnd(effect, {
      en: 'with dual writes every order needs it, as do the pages that are routed to it',
      fr: 'avec la double écriture, toutes les commandes en dépendent, comme les pages qui lui sont confiées',
    })
  const { share } = facadeFields.of(effect.run.nodes.gateway)
  if (share === undefined || !(strikesOnly(effect, 'shop') || strikesOnly(effect, 'users', 'products')))
    return undefined
  return causeAnd(effect, {
    en: `@gateway keeps to its migration share of ${share}%, without falling back on the other system`,
    fr: `@gateway s’en tient à sa part migrée de ${share}${NNBSP}%, sans se rabattre sur l’autre système`,
  })
}
