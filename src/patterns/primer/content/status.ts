// The status of the ticket shop, at each stage of its growth: which requests can get through, and whether the servers keep up.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, formatMs, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { serverFields } from '../../../pattern-parts/roles/server.ts'
import { absorbedByCalls } from '../../../pattern-parts/status/absorbedByCalls.ts'
import { findDuplicates } from '../../../pattern-parts/status/duplicates.ts'
import { describeMissing, describeOut, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { READS } from '../../../pattern-parts/status/requestKinds.ts'
import { type Route, timesOf } from '../../../pattern-parts/status/routes.ts'
import { describeStrain, findStrain, type Hop, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { describeTurn, NEAR_CAPACITY } from '../../../pattern-parts/status/trouble.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import type { PrimerSettings } from '../parameters.ts'
import { balancerFields, REMOVAL_MS } from '../protocol/balancer.ts'
import { databaseFields, replicaFields } from '../protocol/database.ts'
import {
  BALANCER,
  CLIENT,
  DATABASE,
  hasBalancer,
  hasDatabase,
  hasReplica,
  REPLICA,
  serversOf,
} from '../protocol/shop.ts'
import { type PrimerTrace, timers } from '../protocol/trace.ts'

const SERVERS = { en: 'servers', fr: 'serveurs' }
const PURCHASES = { en: 'purchases', fr: 'demandes d’achat' }
const LONG_TRIP = {
  en: 'the network and the work take too long',
  fr: 'le réseau et le traitement prennent trop de temps',
}
const ALL_TIME_OUT = { en: 'every request times out', fr: 'toutes les requêtes expirent' }

/** The servers that the load balancer has skipped, and that have not responded since. */
type Suspects = readonly string[]

const suspectsFold: TraceFold<Suspects, PrimerTrace> = {
  start: [],
  next(suspects, event) {
    if (event.type === 'message.delivered' && suspects.includes(event.from))
      return suspects.filter((id) => id !== event.from)
    if (event.type !== 'timer.set' || !timers.hasType(event.timer, 'restore')) return suspects
    return [...new Set([...suspects, event.timer.slice('restore '.length)])]
  },
}

interface Shop extends Present<Suspects, PrimerTrace> {
  readonly settings: PrimerSettings
  readonly variant: string
  readonly servers: readonly string[]
  /** The servers that receive requests and can respond, and those of them that can also read a page. */
  readonly reachable: readonly string[]
  readonly usable: readonly string[]
  /** The node from which pages are read, if there is a database. */
  readonly reader: string | undefined
}

export function statusRules(settings: PrimerSettings, variant: string): StatusRules<Suspects, PrimerTrace> {
  const servers = serversOf(settings, variant)
  const store = hasReplica(variant) && settings.readFromReplica ? REPLICA : DATABASE
  const reader = hasDatabase(variant) ? store : undefined
  return {
    fold: suspectsFold,
    examines: [...STRAINS, 'traffic', 'skew'],
    absorbs: absorbedByCalls([CLIENT, BALANCER], [DATABASE, REPLICA]),
    ...(reader === REPLICA && { kindOf: ({ operation }) => (operation.type === 'buy' ? PURCHASES : READS) }),
    status(present) {
      const reachable = servers.filter((id) => present.canTalk(hasBalancer(variant) ? BALANCER : CLIENT, id))
      const usable = reachable.filter((id) => !reader || present.canTalk(id, reader))
      const shop = { ...present, settings, variant, servers, reachable, usable, reader }
      return (
        findUnserved(shop) ??
        findSlowOrLossy(shop, describeUnusable(shop)) ??
        findMissingServer(shop) ??
        withEveryServer(shop)
      )
    },
  }
}

/** The client's request through this server and the `store`, if any, and then the load balancer's call to that server. */
function routesVia(server: string, store: string | undefined, settings: PrimerSettings, variant: string): Route[] {
  const stops = [{ id: server, workMs: settings.serviceTime }, ...(store ? [{ id: store }] : [])]
  const request = { from: CLIENT, stops, perSecond: 0, timeoutMs: settings.callTimeout, settings }
  if (!hasBalancer(variant)) return [request]
  return [
    { ...request, stops: [{ id: BALANCER }, ...stops] },
    { ...request, from: BALANCER, timeoutMs: settings.serverTimeout },
  ]
}

function findUnserved(shop: Shop): Ruling | undefined {
  const { variant, servers, reachable, usable, reader, isRunning, canTalk } = shop
  const noEntry = findNoReply(shop, CLIENT, hasBalancer(variant) ? BALANCER : 's1')
  const hasNoServer = hasBalancer(variant) && (isRunning(BALANCER) ? reachable.length === 0 : !servers.some(isRunning))
  const noServer = hasNoServer && describeMissing(shop, servers, servers.length, SERVERS)
  if (noEntry || noServer) {
    const { en, fr } = joinPhrases([noServer, noEntry])
    return noServer
      ? say('stopped', `${en}, so every request fails.`, `${fr}, donc toutes les requêtes échouent.`)
      : say(
          'stopped',
          `${en}. There is no other way into the shop, so every request fails.`,
          `${fr}. La boutique n’a pas d’autre entrée, donc toutes les requêtes échouent.`,
        )
  }
  if (!reader) return undefined
  const [canRead, canSell] = [usable.length > 0, reachable.some((id) => canTalk(id, DATABASE))]
  if (canRead && canSell) return undefined
  const out = describeOut(shop, canSell ? reader : DATABASE)
  const { en, fr } = out
  const hindrance = (canRead || canSell) && findSlowOrLossy(shop, out)
  if (hindrance) return hindrance
  if (canRead)
    return say(
      'partly-down',
      `${en}, so purchases fail. Pages are still read from @replica.`,
      `${fr}, donc les achats échouent. Les pages sont toujours lues sur @replica.`,
    )
  if (canSell)
    return say(
      'partly-down',
      `${en}, and every page is read from it, so only purchases can succeed.`,
      `${fr}, et toutes les pages y sont lues\u00a0: seuls les achats peuvent aboutir.`,
    )
  if (reader === REPLICA)
    return say(
      'stopped',
      'The servers can reach neither @db nor @replica, so every request fails.',
      'Les serveurs ne peuvent joindre ni @db ni @replica, donc toutes les requêtes échouent.',
    )
  return say(
    'stopped',
    `${en}, so the servers can neither show nor sell tickets.`,
    `${fr}, donc les serveurs ne peuvent ni afficher ni vendre de billets.`,
  )
}

const removedOf = ({ nodes }: Shop) => balancerFields.of(nodes[BALANCER]).removed ?? []

function describeUnusable(shop: Shop): LocalizedText | undefined {
  const missing = shop.servers.filter((id) => !shop.usable.includes(id))
  return missing.length > 0 ? describeMissing(shop, missing, shop.servers.length, SERVERS) : undefined
}

/** Loss, delay, a slow node or too much traffic on the way of the requests, besides the node that is `out`. */
function findSlowOrLossy(shop: Shop, out: LocalizedText | undefined): Ruling | undefined {
  const { servers, reachable, reader = DATABASE } = shop
  const removed = removedOf(shop)
  const inUse = servers.filter((id) => !removed.includes(id) || removed.length === servers.length)
  const strainVia = (ids: readonly string[]) =>
    findStrain(shop, [CLIENT, BALANCER, ...ids, DATABASE]) ??
    (reader === REPLICA ? findStrain(shop, [...ids, REPLICA]) : undefined)
  const strain = strainVia(reachable)
  if (reachable.every((id) => isTooLate(shop, id, 0))) {
    const unhindered = { ...shop, faults: { ...shop.faults, delays: [], slow: {} } }
    const lossless = { ...shop, faults: { ...shop.faults, drops: [] } }
    const slowness = !isTooLate(unhindered, 's1', 0) && findStrain(lossless, Object.keys(shop.nodes))
    const cause = slowness ? describeStrain(slowness, out) : joinClauses([out, LONG_TRIP])
    return explain({ level: 'stopped', cause, effect: out ? undefined : ALL_TIME_OUT })
  }
  const overload = strain?.lossPercent || strain?.delayMs ? undefined : findOverload(shop, inUse, out)
  if (overload || !strain) return overload
  const [struck, ...others] = reachable.filter((id) => strainVia([id]))
  if (!struck || others.length > 0 || reachable.length === 1 || out) return counting(describeStrain(strain, out))
  const { en, fr } = formatMs(REMOVAL_MS)
  const skips = { en: `@balancer skips @${struck} for ${en}.`, fr: `@balancer écarte @${struck} pendant ${fr}.` }
  const share = inUse.length > 1 ? describeTurn(struck, inUse.length) : undefined
  return explain({ level: 'degraded', cause: strain.clause }, inUse.includes(struck) ? share : skips)
}

/** True if even the quickest response of this server comes after a timeout, once a request has waited that long. */
function isTooLate(shop: Shop, server: string, waitMs: number): boolean {
  const { reader, settings, variant } = shop
  const isLate = (route: Route) => timesOf(shop, route).minMs + waitMs >= route.timeoutMs
  return [reader, reader && DATABASE].every((store) => routesVia(server, store, settings, variant).some(isLate))
}

function findOverload(shop: Shop, inUse: readonly string[], out: LocalizedText | undefined): Ruling | undefined {
  const { settings, reachable, faults, nodes, wasWorking } = shop
  const gapMs = (1000 * inUse.length) / (settings.requestRate * faults.traffic)
  const workAt = (id: string) => meanWorkMs(settings.serviceTime, settings) * (faults.slow[id] ?? 1)
  const queueAt = (id: string) => serverFields.of(nodes[id]).queue ?? 0
  const shareMs = (gapMs * shop.servers.length) / inUse.length
  const isHopeless = reachable.every(
    (id) => workAt(id) > 1.3 * shareMs && isTooLate(shop, id, queueAt(id) * workAt(id)),
  )
  for (const server of reachable.filter((id) => inUse.includes(id))) {
    const [workMs, queue] = [workAt(server), queueAt(server)]
    const [work, gap] = [formatMs(Math.round(workMs)), formatMs(Math.round(Math.min(gapMs, 2 * workMs)))]
    const pace = {
      en: `@${server} needs ${work.en} per request and gets one every ${gap.en}`,
      fr: `@${server} met ${work.fr} par requête et en reçoit une toutes les ${gap.fr}`,
    }
    if (workMs > NEAR_CAPACITY * gapMs)
      return explain({ level: isHopeless ? 'stopped' : null, cause: joinClauses([out, pace]) })
    const backlog = counted(
      queue,
      [`@${server} has # request in its queue`, `@${server} has # requests in its queue`],
      [`@${server} a # requête dans sa file`, `@${server} a # requêtes dans sa file`],
    )
    if (queue > (wasWorking ? 2 : 0)) return counting(joinClauses([out, backlog]))
  }
  return undefined
}

function findMissingServer(shop: Shop): Ruling | undefined {
  const { settings, servers, usable } = shop
  const removed = removedOf(shop)
  const out = describeUnusable(shop)
  const missing = servers.filter((id) => !usable.includes(id))
  const [them, lui, le] = missing.length > 1 ? ['them', 'leur', 'les '] : ['it', 'lui', 'l’']
  if (out && !settings.detectFailures)
    return say(
      'degraded',
      `${out.en}. Without failure detection, @balancer keeps sending ${them} requests, which fail.`,
      `${out.fr}. Sans détection des pannes, @balancer continue de ${lui} envoyer des requêtes, qui échouent.`,
    )
  const [timeout, removal] = [formatMs(settings.serverTimeout), formatMs(REMOVAL_MS)]
  if (out && missing.some((id) => !shop.folded.includes(id)))
    return say(
      'degraded',
      `${out.en}, but @balancer only notices when a request times out, after ${timeout.en}.`,
      `${out.fr}, mais @balancer ne s’en aperçoit que lorsqu’une requête expire, après ${timeout.fr}.`,
    )
  const skipped = usable.find((id) => removed.includes(id))
  if (skipped && removed.length < servers.length)
    return say(
      'degraded',
      `@${skipped} is running, but it missed a timeout, so @balancer skips it for ${removal.en}.`,
      `@${skipped} est en marche, mais a dépassé un timeout\u00a0: @balancer l’écarte pendant ${removal.fr}.`,
    )
  if (!out) return undefined
  // Each time that the load balancer tries a missing server again, a few requests fail.
  return say(
    missing.length > usable.length || skipped ? 'degraded' : 'working',
    `${out.en}. @balancer skips ${them} for ${removal.en} at a time, and the shop carries on.`,
    `${out.fr}. @balancer ${le}écarte ${removal.fr} avant de réessayer, et la boutique continue de tourner.`,
  )
}

function withEveryServer(shop: Shop): Ruling {
  const { variant, settings, servers, canTalk } = shop
  const cutOff = servers.find((id) => hasDatabase(variant) && !canTalk(id, DATABASE))
  if (cutOff)
    return say(
      'partly-down',
      `@${cutOff} cannot reach @db, so the purchases that it gets fail.`,
      `@${cutOff} ne peut pas joindre @db, donc les achats qu’il reçoit échouent.`,
    )
  const copies = hasDatabase(variant) && !settings.deduplicate && findDuplicates(shop, servers.flatMap(hopsOfPurchase))
  if (copies)
    return say(
      'degraded',
      `${copies.en}. Without duplicate detection, each copy of a purchase buys another ticket.`,
      `${copies.fr}. Sans détection des doublons, chaque copie d’un achat prend un billet de plus.`,
    )
  const replication = hasReplica(variant) ? findStaleReplica(shop) : undefined
  if (replication) return replication
  if (servers.length === 1)
    return say(
      'working',
      '@s1 is running, and keeps up with the requests.',
      '@s1 est en marche, et suit le rythme des requêtes.',
    )
  return say(
    'working',
    `@balancer shares the requests among ${servers.length} servers, which keep up.`,
    `@balancer répartit les requêtes entre ${servers.length} serveurs, qui suivent le rythme.`,
  )
}

const hopsOfPurchase = (server: string): Hop[] => [
  [CLIENT, BALANCER],
  [BALANCER, server],
  [server, DATABASE],
]

function findStaleReplica(shop: Shop): Ruling | undefined {
  const { nodes } = shop
  const isCutOff = !shop.canSend(DATABASE, REPLICA)
  const cause = isCutOff ? describeOut(shop, REPLICA) : findStrain(shop, [DATABASE, REPLICA])?.clause
  const lag = (replicaFields.of(nodes[REPLICA]).left ?? 0) - (databaseFields.of(nodes[DATABASE]).left ?? 0)
  const sales = counted(lag, ['# sale', '# sales'], ['# vente', '# ventes'])
  if (isCutOff && lag > 0)
    return say(
      'behind',
      `@replica gets no updates from @db and has missed ${sales.en}, so its count is out of date.`,
      `@replica ne reçoit plus les mises à jour de @db et a manqué ${sales.fr}\u00a0: son compte est périmé.`,
    )
  const reason = {
    en: '@db confirms sales without waiting for @replica',
    fr: '@db confirme les ventes sans attendre @replica',
  }
  return cause && tolerating(cause, reason)
}
