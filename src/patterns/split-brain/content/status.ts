// The status: who leads, whether it may and can sell, and whether the other servers lead the client to it.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, formatMs, type Outlook, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing, ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import {
  describeMissing,
  describeOut,
  findNoReply,
  hasCrashSince,
  membersOf,
} from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathCut, findOffPathStrain, type Heartbeats } from '../../../pattern-parts/status/offPath.ts'
import { describeTooFew, largestGroup, majorityOf } from '../../../pattern-parts/status/quorum.ts'
import { describeStrain, findStrain, type Hop, roundTrips, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { historyFold, type WriteHistory } from '../claims/history.ts'
import type { SplitBrainSettings } from '../parameters.ts'
import { sellerFields } from '../protocol/leadership.ts'
import { storageFields } from '../protocol/storage.ts'
import type { SplitBrainTrace } from '../protocol/trace.ts'

interface Cluster extends Present<WriteHistory, SplitBrainTrace> {
  readonly settings: SplitBrainSettings
  readonly variant: string
  readonly servers: readonly string[]
  /** The running servers that consider themselves the leader, with the highest token first. */
  readonly leaders: readonly string[]
}

const SERVERS = { en: 'servers', fr: 'serveurs' }

const tokenOf = ({ nodes }: Pick<Present, 'nodes'>, server: string) => sellerFields.of(nodes[server]).token ?? 0

const reasonFor = absorbing({
  duplicate: {
    en: 'a write counts only once, and a repeated heartbeat changes nothing',
    fr: 'une écriture ne compte qu’une fois, et un heartbeat répété ne change rien',
  },
  drift: ONLY_TIMEOUTS,
  diskFull: { en: 'only a new token is ever written there', fr: 'seul un nouveau jeton s’y écrirait' },
  traffic: { en: 'the leader handles its sales in parallel', fr: 'le leader traite ses ventes en parallèle' },
})

const describeMissingSales = (count: number) =>
  counted(
    count,
    ['# sale is missing from the count', '# sales are missing from the count'],
    ['# vente manque au total', '# ventes manquent au total'],
  )

export function statusRules(settings: SplitBrainSettings, variant: string): StatusRules<WriteHistory, SplitBrainTrace> {
  return {
    fold: historyFold,
    examines: [...STRAINS, 'skew'],
    absorbs: reasonFor,
    findLoss: ({ folded }) => (folded.forgotten > 0 ? describeMissingSales(folded.forgotten) : undefined),
    status(present) {
      const servers = membersOf(present, 'node')
      const leaders = servers
        .filter((server) => present.isRunning(server) && present.nodes[server]?.state === 'leader')
        .sort((a, b) => tokenOf(present, b) - tokenOf(present, a))
      const cluster = { ...present, settings, variant, servers, leaders }
      const seller = leaders.find((id) => mayLead(cluster, id) && !findBlock(cluster, id) && !isFenced(cluster, id))
      const ruling = findStop(cluster) ?? (seller ? withSeller(cluster, seller) : withoutSeller(cluster))
      return withFullDisk(present, ruling, [...servers, 'lock'])
    },
  }
}

/** True if the server can get a lease, or needs none. */
function mayLead({ variant, servers, isRunning, canTalk }: Cluster, server: string): boolean {
  if (variant === 'lease') return canTalk(server, 'lock')
  if (variant === 'quorum')
    return servers.filter((other) => canTalk(server, other)).length >= majorityOf(servers.length)
  return isRunning(server)
}

const isFenced = (cluster: Cluster, server: string) =>
  cluster.settings.fencing && tokenOf(cluster, server) < (storageFields.of(cluster.nodes.storage).token ?? 0)

/** What would keep this server from selling, as leader. Another server can forward the client's requests to it. */
function findBlock(cluster: Cluster, server: string): LocalizedText | undefined {
  const { servers, canSend } = cluster
  const isServing = canSend(server, 'client') && servers.some((via) => canSend('client', via) && canSend(via, server))
  return findNoReply(cluster, server, 'storage') ?? (isServing ? undefined : findNoReply(cluster, 'client', server))
}

function describeNoLease(cluster: Cluster): LocalizedText {
  const { variant, servers } = cluster
  if (variant === 'lease') return describeOut(cluster, 'lock')
  return describeTooFew(cluster, servers, largestGroup(cluster, servers).length, SERVERS)
}

function findStop(cluster: Cluster): Status | undefined {
  const { servers, leaders, variant, isRunning, canTalk, canSend } = cluster
  const noSale = ({ en, fr }: LocalizedText) =>
    say('stopped', `${en}, so no sale can be confirmed.`, `${fr}, donc aucune vente ne peut être confirmée.`)
  if (!servers.some(isRunning)) return noSale(describeMissing(cluster, servers, servers.length, SERVERS))
  if (!servers.some((server) => canSend('client', server)) || !servers.some((server) => canSend(server, 'client')))
    return noSale({ en: '@client is cut off from the servers', fr: '@client est coupé des serveurs' })
  const noLease = !servers.some((server) => mayLead(cluster, server)) && describeNoLease(cluster)
  if (!servers.some((server) => canTalk(server, 'storage'))) {
    const { en, fr } = describeOut(cluster, 'storage')
    if (noLease) return noSale(joinClauses([{ en, fr }, noLease]))
    return say(
      'stopped',
      `${en}, and no sale can be confirmed without a record there.`,
      `${fr}, et aucune vente ne peut être confirmée sans y être enregistrée.`,
    )
  }
  if (!noLease) return undefined
  const holder = leaders.find((leader) => !findBlock(cluster, leader))
  if (holder)
    return say(
      'degraded',
      `${noLease.en}, so @${holder} cannot renew its lease, and must stop selling when it expires.`,
      `${noLease.fr}\u00a0: @${holder} ne peut pas renouveler son bail, et devra cesser de vendre à son expiration.`,
    )
  const needed = majorityOf(servers.length)
  return variant === 'lease'
    ? say(
        'stopped',
        `${noLease.en}, and no server may sell without a lease.`,
        `${noLease.fr}, et aucun serveur ne peut vendre sans bail.`,
      )
    : say(
        'stopped',
        `${noLease.en}, and a lease needs ${needed} votes.`,
        `${noLease.fr}, et il faut ${needed} voix pour obtenir un bail.`,
      )
}

/** Why the latest leader does not sell. */
function describeVacancy(cluster: Cluster): LocalizedText {
  const { leaders, folded, isRunning } = cluster
  const [leader] = leaders
  const last = folded.leaders.at(-1)?.node
  if (!leader)
    return last && !isRunning(last)
      ? describeOut(cluster, last)
      : { en: 'no server leads', fr: 'aucun serveur n’est leader' }
  const block = findBlock(cluster, leader)
  if (block) return block
  return isFenced(cluster, leader)
    ? { en: `@storage rejects the stale token of @${leader}`, fr: `@storage rejette le jeton périmé de @${leader}` }
    : { en: `@${leader} cannot renew its lease`, fr: `@${leader} ne peut pas renouveler son bail` }
}

function withoutSeller(cluster: Cluster): Ruling {
  const { servers, leaders, variant, settings, canSend } = cluster
  const { en, fr } = describeVacancy(cluster)
  if (variant === 'manual')
    return say(
      'stopped',
      `${en}, and only an operator can appoint a new leader.`,
      `${fr}, et seul un opérateur peut désigner un nouveau leader.`,
    )
  const strain = findStrain(cluster, Object.keys(cluster.nodes))
  if (strain) return counting(describeStrain(strain, { en, fr }))
  const incumbent = leaders.find((leader) => mayLead(cluster, leader) && findBlock(cluster, leader))
  const rivals = servers.filter((server) => mayLead(cluster, server) && server !== incumbent)
  const successors = incumbent
    ? rivals.filter((rival) => variant === 'generation' && !canSend(incumbent, rival))
    : rivals
  if (incumbent && successors.length === 0) {
    const isOutranked = servers.some(
      (server) => variant !== 'lease' && tokenOf(cluster, server) > tokenOf(cluster, incumbent),
    )
    return say(
      isOutranked ? null : 'stopped',
      `${en}, so no sale is confirmed. @${incumbent} still looks healthy, so it stays leader.`,
      `${fr}, donc aucune vente n’est confirmée. @${incumbent} semble en bonne santé, et reste donc leader.`,
    )
  }
  const blocked = successors.filter((server) => findBlock(cluster, server))
  const isHopeless = blocked.length === successors.length && leaders.every((leader) => findBlock(cluster, leader))
  if (isHopeless)
    return say(
      'stopped',
      `${en}, and no server that could take over reaches both @client and @storage.`,
      `${fr}, et aucun successeur possible ne peut joindre à la fois @client et @storage.`,
    )
  const lease = formatMs(settings.lease)
  return say(
    blocked.length > 0 ? null : 'degraded',
    `${en}. A new leader can take over only after ${lease.en} of silence from the last one.`,
    `${fr}. Un nouveau leader ne prend le relais qu’après ${lease.fr} de silence du précédent.`,
  )
}

const SOLD_TWICE = { en: 'some requests are counted as two sales', fr: 'certaines requêtes comptent pour deux ventes' }
const FORWARDED = {
  en: 'Some requests go through a follower, which forwards them.',
  fr: 'Certaines requêtes passent par un follower, qui les transmet.',
}
const FALSE_ALARM = {
  en: 'If its heartbeats fail, a healthy leader is replaced.',
  fr: 'Faute de heartbeats, un leader qui fonctionne est remplacé.',
}
const MISSED_LEASE = {
  en: 'A follower needs this link to take over the lease.',
  fr: 'Un follower a besoin de ce lien pour reprendre le bail.',
}
const MISSED_LEADER = {
  en: 'A follower that misses heartbeats may not know who leads.',
  fr: 'Faute de heartbeats, un follower peut ignorer qui est leader.',
}

/** The ways of a request to sell: to any server, which forwards it to the leader. */
const requestHops = ({ servers }: Cluster, leader: string): Hop[] =>
  servers.flatMap((id): Hop[] =>
    id === leader
      ? [['client', id]]
      : [
          ['client', id],
          [id, leader],
        ],
  )

function findStrained(cluster: Cluster, leader: string, out: LocalizedText | undefined): Ruling | undefined {
  const { nodes } = cluster
  const hops = [...requestHops(cluster, leader), ...roundTrips([leader], ['storage', 'client'])]
  const strain = out ? findStrain(cluster, Object.keys(nodes)) : findStrain(cluster, hops)
  if (strain) {
    const isOfFollowers = !out && !findStrain(cluster, roundTrips([leader], ['storage', 'client']))
    return counting(describeStrain(strain, out), isOfFollowers ? FORWARDED : undefined)
  }
  return findOffPathStrain(cluster, undefined, heartbeatsOf(cluster, leader))
}

function heartbeatsOf({ servers, variant }: Cluster, leader: string): Heartbeats[] {
  const others = servers.filter((server) => server !== leader)
  if (variant === 'manual') return [{ hops: roundTrips([leader], others), risk: MISSED_LEADER, isSpare: true }]
  if (variant !== 'lease') return [{ hops: roundTrips([leader], others), risk: FALSE_ALARM }]
  return [
    { hops: roundTrips([leader], ['lock']), risk: FALSE_ALARM },
    { hops: roundTrips(others, ['lock']), risk: MISSED_LEASE, isSpare: true },
  ]
}

function withSeller(cluster: Cluster, leader: string): Ruling {
  const { servers, leaders, nodes, folded, settings, variant, canSend } = cluster
  const rival = leaders.find((other) => other !== leader)
  const split = rival
    ? { en: `@${rival} and @${leader} both act as leader`, fr: `@${rival} et @${leader} se croient tous deux leader` }
    : undefined
  const deadEnds = servers.filter((server) => !canSend('client', server) || !canSend(server, leader))
  const missing = deadEnds.length > 0 ? describeMissing(cluster, deadEnds, servers.length, SERVERS) : undefined
  const strained = findStrained(cluster, leader, split ?? missing)
  if (strained && strained.level !== 'working') return strained
  if (rival && split) {
    const mechanism = settings.fencing
      ? {
          en: '@storage accepts only the highest token that it has seen.',
          fr: '@storage n’accepte que le plus grand jeton qu’il a vu.',
        }
      : {
          en: 'Without fencing, each can overwrite the other’s sales.',
          fr: 'Sans fencing, chacun peut écraser les ventes de l’autre.',
        }
    return { ...say(findBlock(cluster, rival) ? 'partly-down' : 'degraded', `${split.en}.`, `${split.fr}.`), mechanism }
  }
  const isNew = folded.leaders.some(({ node }) => node !== leader) && !hasCrashSince(cluster, leader)
  const status = (level: Outlook, en: string, fr: string) =>
    say(
      level,
      `@${leader} is the ${isNew ? 'new ' : ''}leader${en}.`,
      `@${leader} est le ${isNew ? 'nouveau ' : ''}leader${fr}.`,
    )
  if (missing)
    return status(
      'partly-down',
      `, but ${missing.en}, and requests sent there get no answer`,
      `, mais ${missing.fr}, et les requêtes qui y sont envoyées restent sans réponse`,
    )
  const deaf = servers.find((server) => !canSend(leader, server))
  if (deaf && variant === 'generation')
    return status(
      'degraded',
      `, but @${deaf} misses its heartbeats, and will appoint itself too`,
      `, mais @${deaf} ne reçoit pas ses heartbeats, et va se proclamer leader à son tour`,
    )
  const misled = servers.find((server) => sellerFields.of(nodes[server]).leader !== leader)
  if (misled)
    return status(
      'degraded',
      `, but @${misled} does not know it, so requests sent there fail`,
      `, mais @${misled} l’ignore, donc les requêtes qui lui sont envoyées échouent`,
    )
  const token = tokenOf(cluster, leader)
  return (
    findRepeats(cluster, requestHops(cluster, leader), SOLD_TWICE) ??
    strained ??
    (isNew ? undefined : findOffPathCut(cluster, { heartbeats: heartbeatsOf(cluster, leader) })) ??
    status(
      'working',
      `, with token ${token}, and the other servers forward their requests to it`,
      `, avec le jeton ${token}, et les autres serveurs lui transmettent leurs requêtes`,
    )
  )
}
