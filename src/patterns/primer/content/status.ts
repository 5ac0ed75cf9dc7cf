// The status of the ticket shop, at each stage of its growth: which requests can get through, and whether the servers keep up.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { serverFields } from '../../../pattern-parts/roles/server.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { describeMissing, describeOut, findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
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

const SERVERS = { en: 'servers', fr: 'serveurs' }

interface Shop extends Present {
  readonly settings: PrimerSettings
  readonly variant: string
  readonly servers: readonly string[]
  /** The servers that receive requests and can respond, and those of them that can also read a page. */
  readonly reachable: readonly string[]
  readonly usable: readonly string[]
  /** The node from which pages are read, if there is a database. */
  readonly reader: string | undefined
}

export function statusRules(settings: PrimerSettings, variant: string): StatusRules {
  const servers = serversOf(settings, variant)
  const store = hasReplica(variant) && settings.readFromReplica ? REPLICA : DATABASE
  const reader = hasDatabase(variant) ? store : undefined
  return {
    examines: [...STRAINS, 'traffic', 'skew'],
    status(present) {
      const reachable = servers.filter((id) => present.canTalk(hasBalancer(variant) ? BALANCER : CLIENT, id))
      const usable = reachable.filter((id) => !reader || present.canTalk(id, reader))
      const shop = { ...present, settings, variant, servers, reachable, usable, reader }
      return findOutage(shop) ?? findOverload(shop) ?? findMissingServer(shop) ?? withEveryServer(shop)
    },
  }
}

function findOutage(shop: Shop): Status | undefined {
  const { variant, servers, reachable, usable, reader, isRunning, canTalk } = shop
  const noEntry = findObstacle(shop, CLIENT, hasBalancer(variant) ? BALANCER : 's1')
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
  const { en, fr } = describeOut(shop, canSell ? reader : DATABASE)
  const partly = shop.settings.serviceTime < timeLeftMs(shop) ? 'partly-down' : null
  if (canRead)
    return say(
      partly,
      `${en}, so purchases fail. Pages are still read from @replica.`,
      `${fr}, donc les achats échouent. Les pages sont toujours lues sur @replica.`,
    )
  if (canSell)
    return say(
      partly,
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

/** The time that the timeouts and the network leave a server for a request. */
function timeLeftMs({ settings: { latency, callTimeout, serverTimeout }, variant, reader }: Shop): number {
  const timeoutMs = hasBalancer(variant) ? Math.min(serverTimeout, callTimeout - 2 * latency) : callTimeout
  return timeoutMs - (reader ? 4 : 2) * latency
}

const removedOf = ({ nodes }: Shop) => balancerFields.of(nodes[BALANCER]).removed ?? []

function describeUnusable(shop: Shop) {
  const missing = shop.servers.filter((id) => !shop.usable.includes(id))
  return missing.length > 0 ? describeMissing(shop, missing, shop.servers.length, SERVERS) : undefined
}

/** The level depends on how many of the late responses still beat their timeout, so these cases have none. */
function findOverload(shop: Shop): Status | undefined {
  const { settings, servers, usable, faults, nodes } = shop
  const kept = servers.filter((id) => !removedOf(shop).includes(id))
  const inUse = kept.length > 0 ? kept : servers
  const gapMs = (1000 * inUse.length) / (settings.requestRate * faults.traffic)
  const out = describeUnusable(shop)
  const [lead, debut] = out ? [`${out.en}. `, `${out.fr}. `] : ['', '']
  const serving = usable.filter((id) => inUse.includes(id))
  for (const server of serving.length > 0 ? serving : usable) {
    const workMs = meanWorkMs(settings.serviceTime, settings) * (faults.slow[server] ?? 1)
    const { queue = 0 } = serverFields.of(nodes[server])
    const [work, gap] = [formatMs(Math.round(workMs)), formatMs(Math.round(Math.min(gapMs, workMs)))]
    const backlog =
      queue > 0
        ? { en: `, and has ${queue} waiting`, fr: `, et en a ${queue} en attente` }
        : { en: ', so requests can pile up', fr: '\u00a0: elles risquent de s’accumuler' }
    if (workMs > gapMs)
      return say(
        null,
        `${lead}@${server} needs ${work.en} per request but gets one every ${gap.en}${backlog.en}.`,
        `${debut}@${server} met ${work.fr} par requête, mais en reçoit une toutes les ${gap.fr}${backlog.fr}.`,
      )
    if (workMs >= timeLeftMs(shop))
      return say(
        null,
        `${lead}@${server} needs ${work.en} per request. With the network’s latency, responses may miss their timeout.`,
        `${debut}@${server} met ${work.fr} par requête. Avec la latence du réseau, ses réponses risquent de dépasser le timeout.`,
      )
    if (queue > 1 && queue * workMs >= timeLeftMs(shop))
      return say(
        null,
        `${lead}@${server} has ${queue} requests in its queue, so new ones may time out.`,
        `${debut}@${server} a ${queue} requêtes dans sa file, donc les suivantes risquent d’expirer.`,
      )
  }
  return undefined
}

function findMissingServer(shop: Shop): Status | undefined {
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
  if (out && missing.some((id) => !removed.includes(id)))
    return say(
      'degraded',
      `${out.en}, but @balancer only notices when a request times out, after ${timeout.en}.`,
      `${out.fr}, mais @balancer ne s’en aperçoit que lorsqu’une requête expire, après ${timeout.fr}.`,
    )
  const strain = findStrain(shop, [CLIENT, BALANCER, ...servers, DATABASE, REPLICA])
  if (strain) return strainStatus(strain, strain.delayMs > 0, out)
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

function withEveryServer(shop: Shop): Status {
  const { variant, servers, nodes, canSend, canTalk } = shop
  const cutOff = servers.find((id) => hasDatabase(variant) && !canTalk(id, DATABASE))
  if (cutOff)
    return say(
      'partly-down',
      `@${cutOff} cannot reach @db, so the purchases that it gets fail.`,
      `@${cutOff} ne peut pas joindre @db, donc les achats qu’il reçoit échouent.`,
    )
  if (hasReplica(variant) && !canSend(DATABASE, REPLICA)) {
    const { en, fr } = describeOut(shop, REPLICA)
    const lag = (replicaFields.of(nodes[REPLICA]).left ?? 0) - (databaseFields.of(nodes[DATABASE]).left ?? 0)
    const sales = counted(lag, ['# sale', '# sales'], ['# vente', '# ventes'])
    return lag > 0
      ? say(
          'behind',
          `@replica gets no updates from @db and has missed ${sales.en}, so its count is out of date.`,
          `@replica ne reçoit plus les mises à jour de @db et a manqué ${sales.fr}\u00a0: son compte est périmé.`,
        )
      : say(
          'working',
          `${en}, but @db confirms sales without waiting for it.`,
          `${fr}, mais @db confirme les ventes sans l’attendre.`,
        )
  }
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
