// The status: how far a fault reaches. It can be every page, one replica's share, or only what the cache does not hold.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { explain, explainWith, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbedByCalls, offRoute } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { findFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { diagnoseOpenRoutes, findPartialFault, type PartialFault } from '../../../pattern-parts/status/partialFaults.ts'
import { findFatalFault, nodesOn, type Route } from '../../../pattern-parts/status/routes.ts'
import type { Hop } from '../../../pattern-parts/status/strain.ts'
import { describeDead, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { type Consistency, consistency } from '../claims/consistency.ts'
import type { ShopSettings } from '../parameters.ts'
import { calleesOf, hasCache, hasReplicas } from '../protocol/architectures.ts'
import { facadeFields } from '../protocol/facade.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { userOf, VISITOR } from '../protocol/workload.ts'
import { type Routed, routesOf } from './journeys.ts'

/** The public pages that the cache is fetching, and when it last stored one (µs). */
type Cached = { readonly misses: SortedMap<true>; readonly storedAt: number | null }
type Shop = { readonly cached: Cached; readonly pages: Consistency }
type Now = Present<Shop, ShopTrace>

const WRITERS = ['shop', 'users']
const REPLICAS = { en: 'replicas', fr: 'réplicas' }
const ORDERS = { en: 'orders', fr: 'commandes' }
const PAGES = { en: 'pages', fr: 'pages' }
const PUBLIC_PAGES = { en: 'public pages', fr: 'pages publiques' }
const PERSONAL_PAGES = { en: 'personal pages', fr: 'pages personnelles' }

const COLD: Cached = { misses: SortedMap.EMPTY, storedAt: null }
const cachedFold: TraceFold<Cached, ShopTrace> = {
  start: COLD,
  next(cached, event) {
    if (event.type === 'node.crashed' && event.node === 'cache') return COLD
    if (event.type !== 'message.sent' || event.from !== 'cache') return cached
    const { message } = event
    if (message.type === 'request' && message.user === VISITOR)
      return { ...cached, misses: cached.misses.set(message.call, true) }
    if (!cached.misses.has(message.call)) return cached
    return {
      misses: cached.misses.delete(message.call),
      storedAt: message.type === 'response' ? event.t : cached.storedAt,
    }
  },
}

export function statusRules(settings: ShopSettings, variant: string): StatusRules<Shop, ShopTrace> {
  return {
    fold: {
      start: { cached: cachedFold.start, pages: consistency.start },
      next: ({ cached, pages }, event, id) => ({
        cached: cachedFold.next(cached, event, id),
        pages: variant === 'migration' ? consistency.next(pages, event, id) : pages,
      }),
    },
    examines: ROUTE_FAULTS,
    absorbs: absorbedByCalls(Object.keys(calleesOf(settings, variant)), WRITERS, offRoute()),
    findLoss: ({ folded: { pages } }) =>
      pages.wrongPages === 0
        ? undefined
        : counted(
            pages.wrongPages,
            ['# page has left out an order', '# pages have left out an order'],
            ['# page a omis une commande', '# pages ont omis une commande'],
          ),
    kindOf({ operation }) {
      if (operation.type === 'order') return ORDERS
      if (!hasCache(variant)) return PAGES
      return userOf(operation) === VISITOR ? PUBLIC_PAGES : PERSONAL_PAGES
    },
    status: (present) =>
      findFault(present, settings, variant) ??
      (variant === 'migration' ? (findFullDisk(present, WRITERS) ?? findRepeatedOrders(present)) : undefined) ??
      describeService(present, settings, variant),
  }
}

function findFault(present: Now, settings: ShopSettings, variant: string): Ruling | undefined {
  const journeys = routesOf(present, settings, variant)
  const open = journeys.filter(({ routes }) => !routes.some((route) => findFatalFault(present, nodesOn(route))))
  const routesIn = (some: readonly Routed[]) => some.flatMap(({ routes }) => routes)
  const obstacles = open.length < journeys.length ? listObstacles(present, routesIn(journeys), settings) : []
  const out = obstacles.length > 0 ? joinClauses(obstacles.slice(0, 2)) : undefined
  if (out && open.length === 0) return withoutServers(present, settings, variant, obstacles)
  const hindrance = diagnoseOpenRoutes(present, routesIn(open), out)
  if (hindrance) return explain(hindrance, out ? undefined : describeReach(present, open, hindrance))
  if (out && obstacles.length > 1) return explain({ level: 'partly-down', cause: out })
  return out && withSomeServers(present, settings, variant, out, journeys.length - open.length)
}

/** Names the first node that each route cannot get past, and counts those that are replicas. */
function listObstacles(present: Now, routes: readonly Route[], { copies }: ShopSettings): LocalizedText[] {
  const byNode = new Map<string, LocalizedText>()
  for (const path of routes.map(nodesOn))
    for (const [index, node] of path.slice(1).entries()) {
      const outage = findFatalFault(present, [path[index] as string, node])
      if (!outage) continue
      byNode.set(node, outage)
      break
    }
  const replicas = ids('p', copies).filter((id) => byNode.delete(id))
  const others = [...byNode.values()]
  return replicas.length > 0 ? [...others, describeDead(present, ['balancer'], replicas, copies, REPLICAS)] : others
}

function describeReach(
  present: Now,
  journeys: readonly Routed[],
  { isLossy }: PartialFault,
): LocalizedText | undefined {
  const affected = journeys.filter(({ routes }) => findPartialFault(present, routes.map(nodesOn)))
  if (isLossy || affected.length === 0 || affected.length === journeys.length) return undefined
  const percent = Math.round(100 * affected.reduce((sum, { share }) => sum + share, 0))
  const share = frenchPercent(percent)
  return { en: `This delays about ${percent}% of requests.`, fr: `Cela retarde environ ${share} des requêtes.` }
}

/** A proxy ignores the copy of a request that it is handling, but a server does not. */
function findRepeatedOrders(present: Now): Ruling | undefined {
  const hops = WRITERS.map((id): Hop => ['gateway', id])
  return findRepeats(present, hops, {
    en: 'a duplicated order is stored twice',
    fr: 'une commande dupliquée est enregistrée deux fois',
  })
}

function withoutServers(present: Now, settings: ShopSettings, variant: string, obstacles: LocalizedText[]): Ruling {
  const { storedAt } = present.folded.cached
  const isFresh = storedAt !== null && present.t < storedAt + settings.maxAge * US_PER_S
  if (isFresh && present.canTalk('client', 'cache'))
    return explainWith(
      { level: 'partly-down', cause: obstacles[0] as LocalizedText },
      {
        en: '@cache serves only the public page, until it expires.',
        fr: '@cache ne sert plus que la page publique, jusqu’à son expiration.',
      },
    )
  const outage = {
    level: 'stopped' as const,
    cause: joinClauses(obstacles.slice(0, 2)),
    effect: { en: 'no page is served', fr: 'aucune page n’est servie' },
  }
  if (variant === 'monolith')
    return explain(outage, {
      en: 'The whole shop runs in this one process.',
      fr: 'Toute la boutique tourne dans ce seul processus.',
    })
  if (variant === 'migration' || hasCache(variant) || !present.canTalk('client', 'gateway')) return explain(outage)
  return explain(outage, { en: 'Pages need both services.', fr: 'Chaque page a besoin des deux services.' })
}

function withSomeServers(
  present: Now,
  settings: ShopSettings,
  variant: string,
  cause: LocalizedText,
  failing: number,
): Ruling {
  const because = (en: string, fr: string) => explainWith({ level: 'partly-down', cause }, { en, fr })
  if (hasReplicas(variant))
    return because(
      `Without health checks, @balancer skips no replica, so ${failing} in ${settings.copies} of its calls ${failing > 1 ? 'fail' : 'fails'}.`,
      `Sans health checks, @balancer n’écarte aucun réplica, donc ${failing} de ses appels sur ${settings.copies} ${failing > 1 ? 'échouent' : 'échoue'}.`,
    )
  if (settings.orderData === 'dualWrite' && ['shop', 'users'].some((id) => !present.canTalk('gateway', id)))
    return because(
      'Some pages still work, but every order needs both sides.',
      'Certaines pages peuvent encore être servies, mais chaque commande a besoin des deux côtés.',
    )
  return because(
    'Requests routed there do not succeed, since @gateway has no fallback.',
    'Les requêtes qui passent par là n’aboutissent pas, car @gateway ne se rabat jamais sur l’autre système.',
  )
}

function describeService(present: Now, settings: ShopSettings, variant: string): Ruling {
  if (hasCache(variant))
    return say(
      'working',
      '@cache serves the public page, and passes the other requests on.',
      '@cache sert la page publique et transmet les autres requêtes.',
    )
  if (variant === 'monolith')
    return say(
      'working',
      '@shop serves every page by itself, and keeps up.',
      '@shop sert toutes les pages à lui seul, et suit la cadence.',
    )
  if (variant !== 'migration')
    return say(
      'working',
      'Every page goes through both services, and they keep up.',
      'Chaque page passe par les deux services, qui suivent la cadence.',
    )
  const { share = 0 } = facadeFields.of(present.nodes.gateway)
  const unused = calleesOf(settings, variant)
    .gateway?.map((id) => findNoReply(present, 'gateway', id))
    .find(Boolean)
  if (unused)
    return say(
      'working',
      `${unused.en}, but at a share of ${share}%, no request goes there.`,
      `${unused.fr}, mais avec une part de ${frenchPercent(share)}, aucune requête ne passe par là.`,
    )
  return settings.sticky
    ? say(
        'working',
        `Both sides are running, and @gateway sends ${share}% of users to the new services.`,
        `Les deux systèmes sont en marche, et @gateway envoie ${frenchPercent(share)} des utilisateurs aux nouveaux services.`,
      )
    : say(
        'working',
        `@gateway sends ${share}% of requests to the new services at random, whoever the user is.`,
        `@gateway envoie au hasard ${frenchPercent(share)} des requêtes aux nouveaux services, quel que soit l’utilisateur.`,
      )
}
