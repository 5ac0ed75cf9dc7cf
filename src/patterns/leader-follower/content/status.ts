// The status: whether the client has a leader to write to, whether that leader has its followers, and who serves reads.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import {
  type Damage,
  describeLostWrites,
  explainDamagedDisk,
  withDamage,
} from '../../../pattern-parts/status/damageFold.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import {
  describeMissing,
  describeOut,
  findNoReply,
  hasCrashSince,
  membersOf,
} from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathCut, findOffPathStrain, type Heartbeats } from '../../../pattern-parts/status/offPath.ts'
import { readOrWrite } from '../../../pattern-parts/status/requestKinds.ts'
import { describeStrain, findStrain, roundTrips, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import { logLength, logOf } from '../claims/disks.ts'
import type { ReplicationSettings } from '../parameters.ts'
import { countWrites } from '../picture/history.ts'
import { serverFields } from '../protocol/context.ts'
import { monitorFields } from '../protocol/monitor.ts'
import { commonPrefixLength } from '../protocol/positions.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'
import { type Beliefs, beliefsFold } from './beliefs.ts'

type Folded = Beliefs & Damage

interface Cluster extends Present<Folded, ReplicationTrace> {
  readonly settings: ReplicationSettings
  readonly variant: string
  readonly servers: readonly string[]
  /** According to the client. */
  readonly leader: string
  readonly followers: readonly string[]
}

const SERVERS = { en: 'servers', fr: 'serveurs' }
const FOLLOWERS = { en: 'followers', fr: 'followers' }

const describeCopy = (server: string, leader: string): LocalizedText =>
  server === leader
    ? {
        en: 'that server leads, and its followers match its log',
        fr: 'ce serveur est le leader, et ses followers suivent son journal',
      }
    : {
        en: `@${server} has copied the log of the leader, @${leader}`,
        fr: `@${server} a recopié le journal du leader, @${leader}`,
      }
const BY_LOG = { en: 'the log orders the writes without clocks', fr: 'le journal ordonne les écritures sans horloge' }

const reasonFor = absorbing({
  duplicate: { en: 'no write is appended twice to a log', fr: 'aucune écriture n’entre deux fois dans un journal' },
  drift: BY_LOG,
  skew: BY_LOG,
  traffic: {
    en: 'the leader keeps up with the writes, and followers take the reads',
    fr: 'le leader tient le rythme des écritures, et les followers se chargent des lectures',
  },
})

export function statusRules(settings: ReplicationSettings, variant: string): StatusRules<Folded, ReplicationTrace> {
  return {
    fold: withDamage(beliefsFold),
    examines: [...STRAINS, 'diskLose', 'diskCorrupt', 'diskFull'],
    absorbs: (kind, node, { folded }) =>
      (kind === 'diskLose' || kind === 'diskCorrupt') && node && node !== 'monitor'
        ? explainDamagedDisk(folded, node, describeCopy(node, folded.session.leader))
        : reasonFor(kind),
    kindOf: readOrWrite,
    findLoss: ({ folded: { history } }) => (history.lost.size > 0 ? describeLostWrites(history.lost.size) : undefined),
    status(present) {
      const servers = membersOf(present, 'server')
      const { leader } = present.folded.session
      const followers = servers.filter((id) => id !== leader)
      const cluster = { ...present, settings, variant, servers, leader, followers }
      const ruling =
        findStop(cluster) ??
        findForgottenEpoch(cluster) ??
        findFailover(cluster) ??
        findLeaderTrouble(cluster) ??
        findUnconfirmed(cluster) ??
        findFollowerTrouble(cluster) ??
        withLeader(cluster)
      return withFullDisk(present, ruling)
    },
  }
}

const isLeading = ({ nodes }: Cluster, server: string) => ['leader', 'alone'].includes(nodes[server]?.state ?? '')
const termOf = ({ nodes }: Cluster, server: string) => serverFields.of(nodes[server]).term ?? 0

const hasLostLog = ({ folded }: Cluster, server: string) =>
  folded.damagedDisks[server] !== undefined && logLength(folded.history.disks, server) === 0
const describeLostLog = (server: string) => ({ en: `@${server} lost its log`, fr: `@${server} a perdu son journal` })

function hasDiverged({ settings, leader, folded: { history } }: Cluster, follower: string): boolean {
  if (settings.rewind) return false
  return (
    commonPrefixLength(logOf(history.disks, follower), logOf(history.disks, leader)) <
    logLength(history.disks, follower)
  )
}

const isCopying = (cluster: Cluster, follower: string) =>
  cluster.canTalk(cluster.leader, follower) &&
  termOf(cluster, follower) <= termOf(cluster, cluster.leader) &&
  !hasDiverged(cluster, follower)

/** The servers that get reads, if the monitor has reported these as up. */
function readersOf({ leader, followers }: Cluster, up: readonly string[]): readonly string[] {
  const readers = followers.filter((follower) => up.length === 0 || up.includes(follower))
  return readers.length > 0 ? readers : [leader]
}

function answersReads(cluster: Cluster, server: string): boolean {
  const { nodes, folded, settings, canSend } = cluster
  const { applied = 0, log = [], leader } = serverFields.of(nodes[server])
  const needed = settings.readFromLeader ? folded.session.seen.lastLogIndex : 0
  const isFresh = applied >= needed && (applied > 0 || log.length === 0)
  const forwards = leader && isLeading(cluster, leader) && canSend(server, leader) && canSend(leader, 'client')
  const catchesUp = leader && canSend(leader, server) && leader !== server
  return canSend('client', server) && Boolean(forwards || ((isFresh || catchesUp) && canSend(server, 'client')))
}

/** The status when `cause` stops the writes until something is repaired. */
function withoutWrites(cluster: Cluster, cause: LocalizedText): Status {
  const { servers, nodes, folded, canSend, canTalk } = cluster
  const answerNow = readersOf(cluster, folded.session.up).some((server) => answersReads(cluster, server))
  const getsNews = canSend('monitor', 'client') && nodes.monitor?.state === 'watching'
  const up = getsNews ? servers.filter((server) => canTalk('monitor', server)) : folded.session.up
  const answerLater = readersOf(cluster, up).some((server) => answersReads(cluster, server))
  const isFirm = !findStrain(cluster, Object.keys(nodes))
  if (!answerNow && !answerLater)
    return say(isFirm ? 'stopped' : null, `${cause.en}. No request succeeds.`, `${cause.fr}. Aucune requête n’aboutit.`)
  return say(
    answerLater ? 'partly-down' : null,
    `${cause.en}. Only reads can succeed.`,
    `${cause.fr}. Seules les lectures peuvent aboutir.`,
  )
}

function findStop(cluster: Cluster): Status | undefined {
  const { servers, isRunning, canSend } = cluster
  if (servers.some((id) => canSend('client', id)) && servers.some((id) => canSend(id, 'client'))) return undefined
  const { en, fr } = servers.some(isRunning)
    ? { en: '@client is cut off from the servers', fr: '@client est coupé des serveurs' }
    : describeMissing(cluster, servers, servers.length, SERVERS)
  return say('stopped', `${en}, so no request succeeds.`, `${fr}, donc aucune requête n’aboutit.`)
}

function findForgottenEpoch(cluster: Cluster): Status | undefined {
  const { term } = monitorFields.of(cluster.nodes.monitor)
  const latest = Math.max(...cluster.servers.map((server) => termOf(cluster, server)))
  if (!cluster.isRunning('monitor') || term === undefined || term >= latest) return undefined
  return say(
    null,
    `@monitor has forgotten epoch ${latest}, so the servers in that epoch ignore it.`,
    `@monitor a oublié l’époque ${latest}, donc les serveurs qui y sont passés l’ignorent.`,
  )
}

function findFailover(cluster: Cluster): Ruling | undefined {
  const { servers, nodes, folded, settings, isRunning, canSend, canTalk } = cluster
  const named = monitorFields.of(nodes.monitor).leader
  if (!isRunning('monitor') || (named && canTalk('monitor', named))) return undefined
  const candidates = servers.filter((server) => canTalk('monitor', server) && server !== folded.resigned)
  const needed = settings.promoteLatest ? servers.length - 1 : 1
  if (candidates.length < needed) return withStuckFailover(cluster, candidates.length, needed)
  const isHeard = canSend('monitor', 'client') && candidates.every((server) => canTalk('client', server))
  const level = isHeard ? 'degraded' : null
  if (!named) {
    const { en, fr } = describeFailoverCause(cluster)
    return say(
      level,
      `${en}. @monitor is comparing the servers’ logs to choose a new leader.`,
      `${fr}. @monitor compare les journaux des serveurs pour choisir un nouveau leader.`,
    )
  }
  const { en, fr } = describeOut(cluster, named)
  const silence = formatMs(settings.failoverAfter)
  return say(
    level,
    `${en}. @monitor replaces a leader only after ${silence.en} of silence.`,
    `${fr}. @monitor ne remplace un leader qu’après ${silence.fr} de silence.`,
  )
}

function describeFailoverCause(cluster: Cluster): LocalizedText {
  const { leader } = cluster.folded.history
  if (hasLostLog(cluster, leader)) return describeLostLog(leader)
  if (!cluster.canTalk('monitor', leader)) return describeOut(cluster, leader)
  return (
    findStrain(cluster, ['monitor', leader])?.brief ?? {
      en: `@${leader} is reachable again, but too late`,
      fr: `@${leader} est de nouveau joignable, mais trop tard`,
    }
  )
}

function withStuckFailover(cluster: Cluster, count: number, needed: number): Ruling | undefined {
  const { servers, leader, nodes, folded, isRunning, canSend, canTalk } = cluster
  if (folded.resigned)
    return withoutWrites(cluster, {
      en: `@${folded.resigned} lost its log and resigned. A failover needs ${needed} of the others, and finds ${count}`,
      fr: `@${folded.resigned} a perdu son journal et s’est retiré. Un failover exige ${needed} des autres serveurs, et en trouve ${count}`,
    })
  const heard = counted(count, ['# server', '# servers'], ['# serveur', '# serveurs'])
  const tooFew = {
    en: `@monitor hears ${count > 0 ? heard.en : 'no server'}, while a failover needs ${needed}`,
    fr: `@monitor ${count > 0 ? `entend ${heard.fr}` : 'n’entend aucun serveur'}, alors qu’un failover en exige ${needed}`,
  }
  if (!isRunning(leader)) return withoutWrites(cluster, joinClauses([describeOut(cluster, leader), tooFew]))
  if (!canTalk('client', leader) || !isLeading(cluster, leader)) return withoutWrites(cluster, tooFew)
  // A monitor that reaches nobody fences nobody off.
  if (!servers.some((server) => canSend('monitor', server))) return undefined
  const fenced = servers.find((id) => isRunning(id) && serverFields.of(nodes[id]).leader === null)
  if (!fenced)
    return counting({
      en: `@${leader} still leads, but ${tooFew.en}`,
      fr: `@${leader} est encore leader, mais ${tooFew.fr}`,
    })
  return counting({
    en: `@${fenced} waits for a failover, but @monitor hears ${count} of the ${needed} servers needed`,
    fr: `@${fenced} attend un failover, mais @monitor entend ${count} des ${needed} serveurs requis`,
  })
}

function findLeaderTrouble(cluster: Cluster): Ruling | undefined {
  const { leader, nodes, isRunning, canSend, canTalk } = cluster
  const obstacle = findNoReply(cluster, 'client', leader)
  const named = isRunning('monitor') ? monitorFields.of(nodes.monitor).leader : null
  if (named && named !== leader) {
    const willHear = canSend('monitor', 'client')
    if (!willHear && (obstacle || !isLeading(cluster, leader)))
      return withoutWrites(cluster, {
        en: `@${named} is the new leader, but @monitor cannot tell @client`,
        fr: `@${named} est le nouveau leader, mais @monitor ne peut pas en informer @client`,
      })
    return say(
      willHear && canTalk('client', named) ? 'degraded' : null,
      `@${named} is the new leader, but @client has not heard so, and still writes to @${leader}.`,
      `@${named} est le nouveau leader, mais @client l’ignore, et envoie encore ses écritures à @${leader}.`,
    )
  }
  if (!obstacle && isLeading(cluster, leader)) return undefined
  if (!named) {
    const lost = obstacle ?? { en: `@${leader} no longer leads`, fr: `@${leader} n’est plus leader` }
    const { en, fr } = describeOut(cluster, 'monitor')
    return withoutWrites(cluster, {
      en: `${lost.en}, and no failover is possible while ${en}`,
      fr: `${lost.fr}, et aucun failover n’est possible tant que ${fr}`,
    })
  }
  if (obstacle)
    return withoutWrites(cluster, {
      en: `${obstacle.en}, but @monitor still hears that leader, and keeps it`,
      fr: `${obstacle.fr}, mais @monitor entend encore ce leader, et le garde`,
    })
  if (hasLostLog(cluster, leader))
    return say(
      'degraded',
      `@${leader} is back without its log, so it accepts no writes and will resign.`,
      `@${leader} est revenu sans son journal\u00a0: il refuse les écritures, et va se retirer.`,
    )
  return say(
    'degraded',
    `@${leader} accepts no writes until @monitor tells it that it leads.`,
    `@${leader} n’accepte aucune écriture tant que @monitor ne lui a pas annoncé qu’il est leader.`,
  )
}

function findUnconfirmed(cluster: Cluster): Status | undefined {
  const { leader, followers, nodes, settings, variant } = cluster
  if (nodes[leader]?.state === 'alone')
    return say(
      'behind',
      `@${leader} has stopped waiting for its followers, so a failover could lose acknowledged writes.`,
      `@${leader} a cessé d’attendre ses followers\u00a0: un failover pourrait perdre des écritures acquittées.`,
    )
  const count = followers.filter((follower) => isCopying(cluster, follower)).length
  if (variant === 'async' || count >= settings.acks) return undefined
  const acks = counted(settings.acks, ['# follower', '# followers'], ['# follower', '# followers'])
  const cause = {
    en: `a write must reach ${acks.en}, and @${leader} has ${count > 0 ? `only ${count}` : 'none left'}`,
    fr: `une écriture doit atteindre ${acks.fr}, et @${leader} ${count > 0 ? `en a seulement ${count}` : 'n’en a plus aucun'}`,
  }
  if (variant === 'sync') return withoutWrites(cluster, cause)
  const timeout = formatMs(settings.timeout)
  return say(
    'degraded',
    `${cause.en}. After ${timeout.en}, it acknowledges the write anyway.`,
    `${cause.fr}. Au bout de ${timeout.fr}, il l’acquitte quand même.`,
  )
}

const lagOf = ({ leader, folded: { history } }: Cluster, follower: string) =>
  countWrites(history, leader) - countWrites(history, follower)

function describeLag(cluster: Cluster, follower: string): LocalizedText | undefined {
  const lag = lagOf(cluster, follower)
  const { en, fr } = counted(lag, ['# entry', '# entries'], ['# entrée', '# entrées'])
  return lag > 0 ? { en: `@${follower} lacks ${en}`, fr: `@${follower} a ${fr} de retard` } : undefined
}

function findFollowerTrouble(cluster: Cluster): Ruling | undefined {
  const { leader, followers, folded, settings, canSend, canTalk } = cluster
  const readers = readersOf(cluster, folded.session.up)
  const silent = readers.filter((reader) => !canTalk('client', reader))
  if (silent.length > 0) {
    const { en, fr } = describeMissing(cluster, silent, followers.length, FOLLOWERS)
    const isReported =
      canTalk('monitor', leader) && canSend('monitor', 'client') && !silent.some((id) => canTalk('monitor', id))
    return isReported
      ? say(
          'degraded',
          `${en}, and reads sent there fail until @monitor reports it.`,
          `${fr}, et les lectures qui y sont envoyées échouent tant que @monitor ne l’a pas signalé.`,
        )
      : say(
          'partly-down',
          `${en}, but @monitor does not tell @client, so reads sent there fail.`,
          `${fr}, mais @monitor n’en informe pas @client\u00a0: les lectures qui y sont envoyées échouent.`,
        )
  }
  const diverged = followers.find((follower) => canTalk(leader, follower) && hasDiverged(cluster, follower))
  if (diverged)
    return say(
      'behind',
      `@${diverged} has writes that the new leader never received, and cannot follow it without truncating its log.`,
      `@${diverged} a des écritures que le nouveau leader n’a jamais reçues, et ne peut pas le suivre sans tronquer son journal.`,
    )
  const wiped = followers.find((id) => hasLostLog(cluster, id) && canTalk(leader, id) && lagOf(cluster, id) > 0)
  if (wiped) {
    const entries = counted(lagOf(cluster, wiped), ['# entry', '# entries'], ['# entrée', '# entrées'])
    const effect = { en: `it must copy ${entries.en} from the leader`, fr: `il doit recopier ${entries.fr} du leader` }
    return explain({ level: 'behind', cause: describeLostLog(wiped), effect })
  }
  const stale = readers.find((reader) => reader !== leader && !isCopying(cluster, reader))
  if (!stale) return undefined
  const lost = { en: `@${stale} has lost contact with the leader`, fr: `@${stale} a perdu le contact avec le leader` }
  const risk = { en: 'Its reads may be stale.', fr: 'Ses lectures risquent d’être obsolètes.' }
  const cause = joinClauses([lost, describeLag(cluster, stale)])
  return explain({ level: 'behind', cause }, settings.readFromLeader ? undefined : risk)
}

const FALSE_ALARM = {
  en: 'Missed heartbeats can make @monitor replace a healthy leader.',
  fr: 'Faute de heartbeats, @monitor peut remplacer un leader qui fonctionne.',
}
const MISSED_FOLLOWER = {
  en: 'Missed heartbeats can make @monitor consider a healthy server down.',
  fr: 'Faute de heartbeats, @monitor peut croire en panne un serveur qui fonctionne.',
}

const heartbeatsOf = ({ leader, followers }: Cluster): Heartbeats[] => [
  { hops: roundTrips(['monitor'], [leader]), risk: FALSE_ALARM },
  { hops: roundTrips(['monitor'], followers), risk: MISSED_FOLLOWER, isSpare: true },
]

function findStrained(cluster: Cluster, out: LocalizedText | undefined): Ruling | undefined {
  const { leader, followers, folded } = cluster
  const onRequests = findStrain(cluster, roundTrips(['client'], [leader, ...readersOf(cluster, folded.session.up)]))
  const onLog = findStrain(cluster, roundTrips([leader], followers))
  const [last = leader] = followers
    .filter((id) => isCopying(cluster, id))
    .sort((a, b) => lagOf(cluster, b) - lagOf(cluster, a))
  const lag = describeLag(cluster, last)
  if (onRequests) return counting(describeStrain(onRequests, out), onLog && lag && toSentence(lag))
  if (onLog) return explain({ level: 'behind', cause: describeStrain(onLog, out) }, lag && toSentence(lag))
  return findOffPathStrain(cluster, out, heartbeatsOf(cluster))
}

function withLeader(cluster: Cluster): Ruling {
  const { leader, followers, folded, canTalk } = cluster
  const missing = followers.filter((follower) => !isCopying(cluster, follower))
  const absent = missing.length > 0 ? describeMissing(cluster, missing, followers.length, FOLLOWERS) : undefined
  const noMonitor = canTalk('monitor', leader) ? undefined : describeOut(cluster, 'monitor')
  const strained = findStrained(cluster, absent ?? noMonitor)
  if (strained) return strained
  const hasFailedOver = folded.session.term > 1
  const isNew = hasFailedOver && !hasCrashSince(cluster, leader)
  const withLead = (en: string, fr: string) =>
    say(
      'working',
      `@${leader} is the ${isNew ? 'new ' : ''}leader, ${en}.`,
      `@${leader} est le ${isNew ? 'nouveau ' : ''}leader, ${fr}.`,
    )
  if (noMonitor) {
    const { en, fr } = joinClauses([absent, noMonitor])
    return withLead(`but ${en}, so no failover is possible`, `mais ${fr}, donc aucun failover n’est possible`)
  }
  if (absent) {
    const { en, fr } = joinClauses([absent, missing.length === 1 && describeLag(cluster, missing[0] as string)])
    return withLead(`and serves writes although ${en}`, `et accepte les écritures alors que ${fr}`)
  }
  const cut = hasFailedOver ? undefined : findOffPathCut(cluster, { heartbeats: heartbeatsOf(cluster) })
  return cut ?? withLead('and every follower copies its log', 'et chaque follower copie son journal')
}
