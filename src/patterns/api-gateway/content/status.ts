// The status: whether clients have a way in, which routes have a service behind them, and what the filters do.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { serverStop, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../../pattern-parts/status/say.ts'
import { describeDead, findTrouble, isFatal, ROUTE_FAULTS, worstOf } from '../../../pattern-parts/status/trouble.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { GatewaySettings } from '../parameters.ts'
import { gatewayFields, maxResponseMs } from '../protocol/gateway.ts'
import { baseId, CLIENTS, instanceIds, isGateway, SERVICES } from '../protocol/nodes.ts'
import type { GatewayTrace } from '../protocol/trace.ts'

type Now = Present<number, GatewayTrace>

/** About the share of the requests that is for each service. */
const SHARE = 1 / SERVICES.length
const CUSTOMERS = 8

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

export function statusRules(settings: GatewaySettings, variant: string): StatusRules<number, GatewayTrace> {
  return { fold: lastPageFold, examines: ROUTE_FAULTS, status: (present) => statusOf(present, settings, variant) }
}

function statusOf(present: Now, settings: GatewaySettings, variant: string): Status {
  const gateways = membersOf(present, 'gateway')
  const clients = CLIENTS.filter(present.isRunning)
  const perSecond = settings.requestRate * trafficOf(present)
  const timeoutMs = maxResponseMs(settings) + 1000
  const doors = gateways.flatMap((id) =>
    clients.map((from) => ({
      id,
      from,
      trouble: findTrouble(present, {
        from,
        stops: [{ id }],
        perSecond: perSecond / gateways.length,
        timeoutMs,
        settings,
      }),
    })),
  )
  const open = gateways.filter((id) => doors.some((door) => door.id === id && !isFatal(door.trouble)))
  const shut = gateways.filter((id) => !open.includes(id))
  const noGateway =
    shut.length > 0 && describeMissing(present, shut, gateways.length, { en: 'gateways', fr: 'passerelles' })
  if (noGateway && open.length === 0)
    return say(
      'stopped',
      `${noGateway.en}, so no request reaches any service.`,
      `${noGateway.fr}, donc aucune requête ne parvient aux services.`,
    )
  const callers = variant === 'gateway' ? open : clients
  const count = variant === 'gateway' && settings.loadBalancing ? settings.instances : 1
  const route = {
    perSecond: (admittedOf(perSecond, settings, variant) * SHARE) / count,
    timeoutMs: variant === 'gateway' ? settings.callTimeout : timeoutMs,
    settings,
  }
  const instances = SERVICES.flatMap((service) => instanceIds(service, count)).map((id) => {
    const troubles = callers.map((from) => findTrouble(present, { ...route, from, stops: [serverStop(id, settings)] }))
    return { id, isDead: troubles.every(isFatal), trouble: troubles.find(isFatal) ?? worstOf(troubles) }
  })
  const dead = instances.filter(({ isDead }) => isDead)
  const [first] = dead
  if (first) {
    const noun = count > 1 ? { en: 'instances', fr: 'instances' } : { en: 'services', fr: 'services' }
    const cause = describeDead(
      present,
      callers,
      dead.map(({ id }) => id),
      instances.length,
      noun,
    )
    const served = SERVICES.filter((service) => instances.some(({ id, isDead }) => !isDead && baseId(id) === service))
    if (served.length < SERVICES.length || !noGateway)
      return explainRoutes(present, cause, served, first.id, settings, variant)
  }
  if (noGateway)
    return say(
      'degraded',
      `${noGateway.en}, but clients still use all ${gateways.length} in turn, so some requests time out.`,
      `${noGateway.fr}, mais les clients utilisent toujours les ${gateways.length} à tour de rôle, donc des requêtes expirent.`,
    )
  const troubles = [...doors, ...instances].map(({ trouble }) => trouble)
  const blocked = troubles.find(isFatal)
  if (blocked)
    return explain({
      level: 'partly-down',
      cause: blocked.cause,
      effect: { en: 'some requests fail', fr: 'certaines requêtes échouent' },
    })
  const trouble = worstOf(troubles)
  // The other routes still work.
  if (trouble)
    return explain(
      instances.some((other) => !other.trouble) && !doors.some((door) => door.trouble)
        ? { ...trouble, level: 'degraded' }
        : trouble,
    )
  return withHealthyServices(present, settings, variant)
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

function explainRoutes(
  present: Now,
  cause: LocalizedText,
  served: readonly string[],
  instance: string,
  settings: GatewaySettings,
  variant: string,
): Status {
  if (served.length === 0) {
    const isCached =
      variant === 'gateway' && settings.cache && present.t - present.folded < settings.cacheTime * US_PER_MS
    const effect = isCached
      ? { en: 'only cached pages are served', fr: 'seules les pages en cache sont servies' }
      : { en: 'no request succeeds', fr: 'aucune requête n’aboutit' }
    return explain({ level: isCached ? null : 'stopped', cause, effect })
  }
  const isOpen = openBreakers(present).includes(instance)
  if (served.length === SERVICES.length)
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
    served.length > 1
      ? { en: 'only two services still answer', fr: 'seuls deux services répondent encore' }
      : { en: 'only one service still answers', fr: 'un seul service répond encore' }
  const failsFast = {
    en: 'An open breaker returns 503 at once.',
    fr: 'Un disjoncteur ouvert renvoie aussitôt une 503.',
  }
  return explain({ level: 'partly-down', cause, effect }, isOpen ? failsFast : undefined)
}

function withHealthyServices(present: Now, settings: GatewaySettings, variant: string): Status {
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
  const status = isSurge ? 'degraded' : 'working'
  const usual = hasGateway
    ? ['Every route works.', 'Toutes les routes fonctionnent.']
    : ['Clients call the services directly.', 'Les clients appellent directement les services.']
  const [en, fr] = isSurge ? ['Traffic is above normal.', 'Le trafic est plus élevé que d’habitude.'] : usual
  if (!settings.authentication)
    return say(
      status,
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
    status,
    `${en} ${isShared ? '@gateway' : `Each ${each}`} limits every user to ${limit.en} a second.`,
    `${fr} ${isShared ? '@gateway' : `Chaque ${chaque}`} limite chaque utilisateur à ${limit.fr} par seconde.`,
  )
}
