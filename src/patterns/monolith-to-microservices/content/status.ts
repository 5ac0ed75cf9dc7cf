// The status: how far a fault reaches. It can be every page, one replica's share, or only what the cache does not hold.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing, findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { bottleneckOf, nodesOn, type Route } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../../pattern-parts/status/say.ts'
import { findStrain } from '../../../pattern-parts/status/strain.ts'
import { findTrouble, isFatal, ROUTE_FAULTS, type Trouble, worstOf } from '../../../pattern-parts/status/trouble.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { joinPhrases } from '../../../text/sentences.ts'
import type { ShopSettings } from '../parameters.ts'
import { calleesOf, hasCache, hasReplicas } from '../protocol/architectures.ts'
import { facadeFields } from '../protocol/facade.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { VISITOR } from '../protocol/workload.ts'
import { routesOf } from './journeys.ts'

/** The public pages that the cache is fetching, and when it last stored one (µs). */
type Cached = { readonly misses: SortedMap<true>; readonly storedAt: number | null }
type Now = Present<Cached, ShopTrace>

/** A page takes up to twelve messages, so beyond this loss hardly any gets through. */
const LOSS_LIMIT_PERCENT = 30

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

export function statusRules(settings: ShopSettings, variant: string): StatusRules<Cached, ShopTrace> {
  return {
    fold: cachedFold,
    examines: [...ROUTE_FAULTS, 'duplicate'],
    status(present) {
      const troubles = routesOf(present, settings, variant).map((routes) =>
        routes.map((route) => troubleOn(present, route)),
      )
      const fatal = troubles.flat().filter((trouble): trouble is Trouble => isFatal(trouble))
      const failing = troubles.filter((ofRequest) => ofRequest.some(isFatal)).length
      if (failing === troubles.length)
        return withoutServers(present, settings, variant, causeOf(present, settings, fatal))
      if (failing > 0) return withSomeServers(present, settings, variant, causeOf(present, settings, fatal), failing)
      const trouble = worstOf(troubles.flat())
      return trouble ? explain(trouble) : describeService(present, settings, variant)
    },
  }
}

function troubleOn(present: Now, route: Route): Trouble | undefined {
  const trouble = findTrouble(present, route)
  const lossPercent = findStrain(present, nodesOn(route))?.lossPercent ?? 0
  if (trouble?.level === 'degraded' && lossPercent > LOSS_LIMIT_PERCENT) return { ...trouble, level: null }
  if (trouble?.symptom !== 'overload' || !isFatal(trouble)) return trouble
  // This leaves room to say how far the outage reaches.
  const { id } = bottleneckOf(present, route).stop
  return { ...trouble, cause: { en: `@${id} is overloaded`, fr: `@${id} est en surcharge` } }
}

/** Counts the replicas that are out, and otherwise names up to two obstacles. */
function causeOf(present: Now, { copies }: ShopSettings, fatal: readonly Trouble[]): Trouble['cause'] {
  const out = ids('p', copies).filter((id) => present.isRunning('balancer') && !present.canTalk('balancer', id))
  const causes = fatal.map(({ cause }) => cause)
  const own = causes.filter(({ en }) => !out.some((id) => en.includes(`@${id}`)))
  const replicas =
    own.length < causes.length && describeMissing(present, out, copies, { en: 'replicas', fr: 'réplicas' })
  const [first] = own.toSorted((a, b) => b.en.length - a.en.length)
  const second = own.find(({ en }) => !first?.en.includes(en))
  const isShort = (first?.en.split(' ').length ?? 0) <= 3
  return joinPhrases([first, isShort && (replicas || second)])
}

function withoutServers(present: Now, settings: ShopSettings, variant: string, cause: Trouble['cause']): Status {
  const { storedAt } = present.folded
  const isFresh = storedAt !== null && present.t < storedAt + settings.maxAge * US_PER_S
  if (isFresh && present.canTalk('client', 'cache'))
    return explainWith(
      { level: 'partly-down', cause },
      {
        en: '@cache serves only the public page, until it expires.',
        fr: '@cache ne sert plus que la page publique, jusqu’à son expiration.',
      },
    )
  const outage = {
    level: 'stopped' as const,
    cause,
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
  cause: Trouble['cause'],
  failing: number,
): Status {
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

function describeService(present: Now, settings: ShopSettings, variant: string): Status {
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
    .gateway?.map((id) => findObstacle(present, 'gateway', id))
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
