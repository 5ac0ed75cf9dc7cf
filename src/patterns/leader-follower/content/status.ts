// The status: whether the client has a leader to write to, whether that leader has its followers, and who serves reads.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeMissing, describeOut, findObstacle, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { logLength, logOf } from '../claims/disks.ts'
import type { ReplicationSettings } from '../parameters.ts'
import { serverFields } from '../protocol/context.ts'
import { monitorFields } from '../protocol/monitor.ts'
import { commonPrefixLength } from '../protocol/positions.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'
import { type Beliefs, beliefsFold } from './beliefs.ts'

interface Cluster extends Present<Beliefs, ReplicationTrace> {
  readonly settings: ReplicationSettings
  readonly variant: string
  readonly servers: readonly string[]
  /** According to the client. */
  readonly leader: string
  readonly followers: readonly string[]
}

const SERVERS = { en: 'servers', fr: 'serveurs' }
const FOLLOWERS = { en: 'followers', fr: 'followers' }

export function statusRules(settings: ReplicationSettings, variant: string): StatusRules<Beliefs, ReplicationTrace> {
  return {
    fold: beliefsFold,
    examines: [...STRAINS, 'duplicate', 'skew'],
    status(present) {
      const servers = membersOf(present, 'server')
      const { leader } = present.folded.session
      const cluster = {
        ...present,
        settings,
        variant,
        servers,
        leader,
        followers: servers.filter((id) => id !== leader),
      }
      return (
        findStop(cluster) ??
        findForgottenEpoch(cluster) ??
        findFailover(cluster) ??
        findLeaderTrouble(cluster) ??
        findUnconfirmed(cluster) ??
        findFollowerTrouble(cluster) ??
        withLeader(cluster)
      )
    },
  }
}

const isLeading = ({ nodes }: Cluster, server: string) => ['leader', 'alone'].includes(nodes[server]?.state ?? '')
const termOf = ({ nodes }: Cluster, server: string) => serverFields.of(nodes[server]).term ?? 0
const strainOn = (cluster: Cluster) => findStrain(cluster, Object.keys(cluster.nodes))

/** A probe must be answered before the monitor's patience ends. */
function isNearTimeout(cluster: Cluster): boolean {
  const { latency, failoverAfter } = cluster.settings
  return 2 * (latency + (strainOn(cluster)?.delayMs ?? 0)) > Math.min(failoverAfter / 2, 1000)
}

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
  const isFirm = !strainOn(cluster)
  if (!answerNow && !answerLater)
    return say(isFirm ? 'stopped' : null, `${cause.en}. No request succeeds.`, `${cause.fr}. Aucune requête n’aboutit.`)
  return say(
    answerLater && !isNearTimeout(cluster) ? 'partly-down' : null,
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

function findFailover(cluster: Cluster): Status | undefined {
  const { servers, leader, nodes, settings, isRunning, canSend, canTalk } = cluster
  const named = monitorFields.of(nodes.monitor).leader
  if (!isRunning('monitor') || (named && canTalk('monitor', named))) return undefined
  const voters = servers.filter((server) => canTalk('monitor', server))
  const needed = settings.promoteLatest ? servers.length - 1 : 1
  if (voters.length < needed) {
    const heard = counted(voters.length, ['# server', '# servers'], ['# serveur', '# serveurs'])
    const tooFew = {
      en: `@monitor hears ${voters.length > 0 ? heard.en : 'no server'}, while a failover needs ${needed}`,
      fr: `@monitor ${voters.length > 0 ? `entend ${heard.fr}` : 'n’entend aucun serveur'}, alors qu’un failover en exige ${needed}`,
    }
    if (!isRunning(leader)) return withoutWrites(cluster, joinClauses([describeOut(cluster, leader), tooFew]))
    if (!canTalk('client', leader) || !isLeading(cluster, leader)) return withoutWrites(cluster, tooFew)
    // A monitor that reaches nobody fences nobody off.
    if (!servers.some((server) => canSend('monitor', server))) return undefined
    return say(null, `@${leader} still leads, but ${tooFew.en}.`, `@${leader} est encore leader, mais ${tooFew.fr}.`)
  }
  const isHeard = canSend('monitor', 'client') && voters.every((voter) => canTalk('client', voter))
  const status = isHeard && !isNearTimeout(cluster) ? 'degraded' : null
  if (!named)
    return say(
      status,
      '@monitor is comparing the servers’ logs to choose a new leader.',
      '@monitor compare les journaux des serveurs pour choisir un nouveau leader.',
    )
  const { en, fr } = describeOut(cluster, named)
  const silence = formatMs(settings.failoverAfter)
  return say(
    status,
    `${en}. @monitor replaces a leader only after ${silence.en} of silence.`,
    `${fr}. @monitor ne remplace un leader qu’après ${silence.fr} de silence.`,
  )
}

function findLeaderTrouble(cluster: Cluster): Status | undefined {
  const { leader, nodes, isRunning, canSend, canTalk } = cluster
  const obstacle = findObstacle(cluster, 'client', leader)
  const named = isRunning('monitor') ? monitorFields.of(nodes.monitor).leader : null
  if (named && named !== leader) {
    const status = canSend('monitor', 'client') && canTalk('client', named) ? 'degraded' : null
    return say(
      status,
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

function lagOf({ leader, folded: { history } }: Cluster, follower: string): LocalizedText | undefined {
  const lag = logLength(history.disks, leader) - logLength(history.disks, follower)
  return lag > 0 ? counted(lag, ['# entry', '# entries'], ['# entrée', '# entrées']) : undefined
}

function findFollowerTrouble(cluster: Cluster): Status | undefined {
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
  const stale = readers.find((reader) => reader !== leader && !isCopying(cluster, reader))
  if (!stale) return undefined
  const entries = lagOf(cluster, stale)
  const lag = entries
    ? { en: `@${stale} lacks ${entries.en}`, fr: `@${stale} a ${entries.fr} de retard` }
    : { en: `@${stale} may fall behind`, fr: `@${stale} risque de prendre du retard` }
  const risk = settings.readFromLeader ? { en: 'fail', fr: 'd’échouer' } : { en: 'be stale', fr: 'd’être obsolètes' }
  return say(
    'behind',
    `${lag.en}, because it has lost contact with the leader. Its reads may ${risk.en}.`,
    `${lag.fr}, faute de contact avec le leader. Ses lectures risquent ${risk.fr}.`,
  )
}

function withLeader(cluster: Cluster): Status {
  const { leader, followers, folded, canTalk } = cluster
  const missing = followers.filter((follower) => !isCopying(cluster, follower))
  const absent = missing.length > 0 ? describeMissing(cluster, missing, followers.length, FOLLOWERS) : undefined
  const noMonitor = canTalk('monitor', leader) ? undefined : describeOut(cluster, 'monitor')
  const strain = strainOn(cluster)
  if (strain) return strainStatus(strain, isNearTimeout(cluster), absent ?? noMonitor)
  const isNew = folded.session.term > 1
  const lead = {
    en: `@${leader} is the ${isNew ? 'new ' : ''}leader`,
    fr: `@${leader} est le ${isNew ? 'nouveau ' : ''}leader`,
  }
  const withLead = ({ en, fr }: LocalizedText) =>
    say(isNearTimeout(cluster) ? null : 'working', `${lead.en}${en}.`, `${lead.fr}${fr}.`)
  const lost = folded.history.lost.size
  if (lost > 0)
    return withLead(
      counted(
        lost,
        [', but it lacks # write that was acknowledged', ', but it lacks # writes that were acknowledged'],
        [', mais il lui manque # écriture acquittée', ', mais il lui manque # écritures acquittées'],
      ),
    )
  if (noMonitor) {
    const { en, fr } = joinClauses([absent, noMonitor])
    return withLead({
      en: `, but ${en}, so no failover is possible`,
      fr: `, mais ${fr}, donc aucun failover n’est possible`,
    })
  }
  if (!absent)
    return withLead({ en: ', and every follower copies its log', fr: ', et chaque follower copie son journal' })
  const lag = missing.length === 1 && lagOf(cluster, missing[0] as string)
  return withLead({
    en: `, and serves writes although ${absent.en}${lag ? ` and lacks ${lag.en}` : ''}`,
    fr: `, et accepte les écritures alors que ${absent.fr}${lag ? `, avec ${lag.fr} de retard` : ''}`,
  })
}
