// The status: whether clients have a way in, which routes have a service behind them, and what the filters do.

import { explain, explainWith, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { SECOND_RESPONSE } from '../../../pattern-parts/status/absorbed.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { diagnoseOpenRoutes } from '../../../pattern-parts/status/partialFaults.ts'
import { findFatalFault, nodesOn, type Route, serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeDead, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { GatewaySettings } from '../parameters.ts'
import { gatewayFields } from '../protocol/gateway.ts'
import { baseId, CLIENTS, instanceIds, isGateway, SERVICES } from '../protocol/nodes.ts'
import { requestFieldsOf, serviceOf } from '../protocol/requests.ts'
import type { GatewayTrace } from '../protocol/trace.ts'

type Now = Present<number, GatewayTrace>

/** About the share of the requests that is for each service. */
const SHARE = 1 / SERVICES.length
const CUSTOMERS = 8
const GATEWAYS = { en: 'gateways', fr: 'passerelles' }

/** When a gateway last received a product page, which its cache can then serve. */
const lastPageFold: TraceFold<number, GatewayTrace> = {
  start: -Infinity,
  next: (last, event) =>
    event.type === 'message.delivered' &&
    event.message.type === 'response' &&
    baseId(event.from) === 'products' &&
    isGateway(event.to)
      ? event.t
      : last,
}

const KINDS: Readonly<Record<string, LocalizedText>> = {
  users: { en: 'Accounts requests', fr: 'requêtes vers Comptes' },
  products: { en: 'Products requests', fr: 'requêtes vers Produits' },
  orders: { en: 'Orders requests', fr: 'requêtes vers Commandes' },
}
const ONLY_BOT = { en: 'Customers are not affected.', fr: 'Les visiteurs ne sont pas touchés.' }
const RETRY = { en: 'A failed read is retried once.', fr: 'Une lecture qui échoue est relancée une fois.' }
const FAILS_FAST = { en: 'An open breaker returns 503 at once.', fr: 'Un disjoncteur ouvert renvoie aussitôt une 503.' }

export function statusRules(settings: GatewaySettings, variant: string): StatusRules<number, GatewayTrace> {
  // Only a gateway ignores the copy of a request. A service would count it against the rate limit.
  const duplicate = variant === 'gateway' ? SECOND_RESPONSE : undefined
  const callers = [...CLIENTS, ...instanceIds('gateway', settings.gateways)]
  return {
    fold: lastPageFold,
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(callers, [], { ...offRoute(), duplicate }),
    // The filters are there to reject the bot's requests.
    kindOf({ client, operation, invoked, completed }) {
      // A failure that is too quick to have reached a service comes from the gateway's rate limit, with or without faults.
      const isQuick = completed?.outcome === 'fail' && completed.t - invoked < 3 * settings.latency * US_PER_MS
      if (client === 'bot' || (isQuick && variant === 'gateway')) return null
      return KINDS[serviceOf(requestFieldsOf(operation, client).path) ?? ''] ?? null
    },
    status: (present) => findFault(present, settings, variant) ?? withHealthyServices(present, settings, variant),
  }
}

function findFault(present: Now, settings: GatewaySettings, variant: string): Ruling | undefined {
  const gateways = membersOf(present, 'gateway')
  const clients = CLIENTS.filter(present.isRunning)
  const open = gateways.filter((id) => clients.some((client) => present.canTalk(client, id)))
  const shut = gateways.filter((id) => !open.includes(id))
  const noGateway = shut.length > 0 ? describeMissing(present, shut, gateways.length, GATEWAYS) : undefined
  if (noGateway && open.length === 0)
    return say(
      'stopped',
      `${noGateway.en}, so no request reaches any service.`,
      `${noGateway.fr}, donc aucune requête ne parvient aux services.`,
    )
  const callers = variant === 'gateway' ? open : clients
  const count = variant === 'gateway' && settings.loadBalancing ? settings.instances : 1
  const instances = SERVICES.flatMap((service) => instanceIds(service, count))
  const dead = instances.filter((id) => callers.every((caller) => findFatalFault(present, [caller, id])))
  const noun = count > 1 ? { en: 'instances', fr: 'instances' } : { en: 'services', fr: 'services' }
  const noService = dead.length > 0 ? describeDead(present, callers, dead, instances.length, noun) : undefined
  const served = new Set(instances.filter((id) => !dead.includes(id)).map(baseId)).size
  if (noService && served === 0) return withoutServices(present, noService, settings, variant)

  const perSecond = settings.requestRate * trafficOf(present)
  const door = { perSecond: perSecond / gateways.length, timeoutMs: Infinity, settings }
  const doors = clients.flatMap((from) => open.map((id): Route => ({ ...door, from, stops: [{ id }] })))
  const admitted = (admittedOf(perSecond, settings, variant) * SHARE) / count
  const call = { perSecond: admitted, timeoutMs: variant === 'gateway' ? settings.callTimeout : Infinity, settings }
  const calls = callers.flatMap((from) => instances.map((id) => ({ ...call, from, stops: [serverStop(id, settings)] })))
  const routes = [...doors, ...calls]
  const out = noService ?? noGateway ?? routes.map((route) => findFatalFault(present, nodesOn(route))).find(Boolean)
  const hindrance = diagnoseOpenRoutes(present, routes, out)
  const isOpen = openBreakers(present).length > 0
  if (hindrance) {
    const ofCustomers = routes.filter(({ from }) => from !== 'bot')
    if (!out && !diagnoseOpenRoutes(present, ofCustomers)) return explain(hindrance, ONLY_BOT)
    if (isOpen && count === 1) return explain(hindrance, FAILS_FAST)
    const isRetried =
      variant === 'gateway' && settings.retry && hindrance.isLossy && !diagnoseOpenRoutes(present, doors)
    return explain(hindrance, isRetried ? RETRY : undefined)
  }
  if (noService && (served < SERVICES.length || !noGateway)) return explainRoutes(noService, served, isOpen)
  if (noGateway)
    return say(
      'degraded',
      `${noGateway.en}, but clients still use all ${gateways.length} in turn, so some requests time out.`,
      `${noGateway.fr}, mais les clients utilisent toujours les ${gateways.length} à tour de rôle, donc des requêtes expirent.`,
    )
  const effect = { en: 'requests that go that way fail', fr: 'les requêtes qui passent par là échouent' }
  return out && explain({ level: 'partly-down', cause: out, effect })
}

/** The requests per second that get past the rate limit. */
function admittedOf(
  perSecond: number,
  { rateLimit, rate, botShare, gateways }: GatewaySettings,
  variant: string,
): number {
  const limit = rateLimit ? rate * (variant === 'gateway' ? gateways : SERVICES.length) : Infinity
  const fromBot = (perSecond * botShare) / 100
  return Math.min(limit, fromBot) + Math.min(CUSTOMERS * limit, perSecond - fromBot)
}

const openBreakers = (present: Now) =>
  membersOf(present, 'gateway').flatMap((id) => gatewayFields.of(present.nodes[id]).broken ?? [])

function withoutServices(present: Now, cause: LocalizedText, settings: GatewaySettings, variant: string): Ruling {
  const isCached =
    variant === 'gateway' && settings.cache && present.t - present.folded < settings.cacheTime * US_PER_MS
  const effect = isCached
    ? { en: 'only cached pages are served', fr: 'seules les pages en cache sont servies' }
    : { en: 'no request succeeds', fr: 'aucune requête n’aboutit' }
  return explain({ level: isCached ? null : 'stopped', cause, effect })
}

/** `served` counts the services that still have an instance, and `isOpen` is about a breaker. */
function explainRoutes(cause: LocalizedText, served: number, isOpen: boolean): Ruling {
  if (served === SERVICES.length)
    return explainWith(
      { level: 'degraded', cause },
      isOpen
        ? {
            en: 'An open breaker diverts requests to another instance.',
            fr: 'Un disjoncteur ouvert détourne les requêtes vers une autre instance.',
          }
        : {
            en: 'Another instance works, but calls may still go to the wrong one.',
            fr: 'Une autre instance fonctionne, mais des appels peuvent encore partir vers la mauvaise.',
          },
    )
  const effect =
    served > 1
      ? { en: 'only two services still answer', fr: 'seuls deux services répondent encore' }
      : { en: 'only one service still answers', fr: 'un seul service répond encore' }
  return explain({ level: 'partly-down', cause, effect }, isOpen ? FAILS_FAST : undefined)
}

function withHealthyServices(present: Now, settings: GatewaySettings, variant: string): Ruling {
  const hasGateway = variant === 'gateway'
  if (hasGateway && !settings.transformation)
    return say(
      'partly-down',
      'Without protocol translation, @orders cannot read its requests, so they all fail.',
      'Sans traduction de protocole, @orders ne comprend pas ses requêtes, qui échouent toutes.',
    )
  const [broken] = openBreakers(present)
  if (broken)
    return say(
      'degraded',
      `@${broken} is working, but its breaker stays open until a trial call succeeds.`,
      `@${broken} fonctionne, mais son disjoncteur reste ouvert jusqu’à ce qu’un appel de test réussisse.`,
    )
  const absent = CLIENTS.find((client) => !present.isRunning(client))
  if (absent) {
    const { en, fr } = describeOut(present, absent)
    return say(
      null,
      `${en}, and sends no requests. Every service is working.`,
      `${fr} et n’envoie plus rien. Tous les services fonctionnent.`,
    )
  }
  const isSurge = settings.rateLimit && trafficOf(present) > 1
  const level = isSurge ? 'degraded' : 'working'
  const usual = hasGateway
    ? ['Every route works.', 'Toutes les routes fonctionnent.']
    : ['Clients call the services directly.', 'Les clients appellent directement les services.']
  const [en, fr] = isSurge ? ['Traffic is above normal.', 'Le trafic est plus élevé que d’habitude.'] : usual
  if (!settings.authentication)
    return say(
      level,
      `${en} Without authentication, forged tokens get through.`,
      `${fr} Sans authentification, les jetons falsifiés passent.`,
    )
  if (!settings.rateLimit)
    return say(
      'working',
      `${en} Without a rate limit, nothing holds back @bot.`,
      `${fr} Sans rate limiting, rien ne freine @bot.`,
    )
  const [each, chaque] = hasGateway ? ['gateway', 'passerelle'] : ['service', 'service']
  const limit = counted(settings.rate, ['# request', '# requests'], ['# requête', '# requêtes'])
  const isShared = hasGateway && settings.gateways === 1
  return say(
    level,
    `${en} ${isShared ? '@gateway' : `Each ${each}`} limits every user to ${limit.en} a second.`,
    `${fr} ${isShared ? '@gateway' : `Chaque ${chaque}`} limite chaque utilisateur à ${limit.fr} par seconde.`,
  )
}
