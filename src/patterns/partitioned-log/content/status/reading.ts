// Whether each consumer group reads all the partitions, and keeps up with them.

import { describeErrors } from '../../../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../../../pattern-api/joinClauses.ts'
import { explain, formatMs, say } from '../../../../pattern-api/say.ts'
import type { Ruling } from '../../../../pattern-api/status.ts'
import { describeWithCuts, fallingBehind, isBacklog } from '../../../../pattern-parts/status/messaging.ts'
import { describeOut, findNoReply } from '../../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../../pattern-parts/status/routes.ts'
import { findStrain, type Hop, roundTrip, type Strain } from '../../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { toSentence } from '../../../../text/sentences.ts'
import { CONTROLLER, DATABASE, groupOf, groupsOf } from '../../protocol/config.ts'
import { consumerFields } from '../../protocol/consumer/consumer.ts'
import { committedOffsetIn, groupFields } from '../../protocol/controller/fields.ts'
import { groupLetter } from '../names.ts'
import { findDeposed, type Now } from './survey.ts'

/** Offsets are committed at each heartbeat, so a group that keeps up still has a small lag. */
const USUAL_LAG = { records: 6, seconds: 1.5 }

const assignedTo = ({ nodes }: Now, consumer: string) => consumerFields.of(nodes[consumer]).assigned ?? []
const membersIn = ({ consumers, settings }: Now, group: string) =>
  consumers.filter((id) => groupOf(id, settings) === group)

function totalLagOf({ nodes, folded }: Now, group: string): number {
  const offsets = groupFields.of(nodes[CONTROLLER])
  return Object.entries(folded.watermarks).reduce(
    (sum, [partition, end]) => sum + Math.max(0, end - committedOffsetIn(offsets, group, Number(partition))),
    0,
  )
}

const slowestGroup = (now: Now) =>
  groupsOf(now.settings).sort((a, b) => totalLagOf(now, b) - totalLagOf(now, a))[0] ?? ''

function describeLag(now: Now, group: string): LocalizedText {
  const [letter, lag] = [groupLetter(group), totalLagOf(now, group)]
  return { en: `Group ${letter} has a lag of ${lag}`, fr: `le groupe ${letter} a un lag de ${lag}` }
}

function explainLag(now: Now, group: string, cause: LocalizedText, effect: LocalizedText): Ruling {
  // The offsets are on the controller, so the lag is unknown while it is down.
  const isKnown = now.nodes[CONTROLLER]?.status !== 'crashed'
  return explain({ level: 'behind', cause, effect }, isKnown ? toSentence(describeLag(now, group)) : undefined)
}

export function findUnread(now: Now): Ruling | undefined {
  const groups = groupsOf(now.settings)
  return (
    groups.map((group) => findStall(now, group)).find(Boolean) ??
    (now.strain && findHinderedReads(now, now.strain)) ??
    findFailingWrites(now) ??
    groups.map((group) => findRebalance(now, group)).find(Boolean) ??
    now.consumers.map((consumer) => findOldLeader(now, consumer)).find(Boolean)
  )
}

/** What keeps records in the log until something is repaired. */
function findStall(now: Now, group: string): Ruling | undefined {
  const { nodes, partitions, config } = now
  const members = membersIn(now, group).filter((id) => now.isRunning(id) && nodes[id]?.state !== 'away')
  const waits = { en: 'records wait in the log', fr: 'les messages attendent dans le journal' }
  if (members.length === 0) {
    const letter = groupLetter(group)
    const cause = {
      en: `no consumer of Group ${letter} is active`,
      fr: `aucun consommateur du groupe ${letter} n’est actif`,
    }
    return explainLag(now, group, cause, waits)
  }
  for (const id of members) {
    const leaders = assignedTo(now, id).flatMap((index) => partitions[index]?.acting[0]?.id ?? [])
    const needed = leaders.length > 0 ? [DATABASE, ...leaders] : []
    const mustAskController = config.commitBefore || nodes[id]?.state === 'joining'
    if (mustAskController) needed.push(CONTROLLER)
    const cause = needed.map((node) => findNoReply(now, id, node)).find(Boolean)
    if (cause && leaders.length > 0) return explainLag(now, group, cause, waits)
    if (cause)
      return explainLag(now, group, cause, {
        en: 'a consumer cannot join',
        fr: 'un consommateur ne peut pas rejoindre son groupe',
      })
  }
  return undefined
}

function findHinderedReads(now: Now, anywhere: Strain): Ruling | undefined {
  const { partitions, producers, consumers, config } = now
  const hops = partitions.flatMap(({ index, acting: [leader] }): Hop[] => {
    if (!leader) return []
    const readers = consumers.filter((id) => assignedTo(now, id).includes(index))
    return [
      ...[...producers, ...leader.isr, ...readers].flatMap((id) => roundTrip(id, leader.id)),
      ...readers.flatMap((id) => [
        ...roundTrip(id, DATABASE),
        ...(config.commitBefore ? roundTrip(id, CONTROLLER) : []),
      ]),
    ]
  })
  const strain = findStrain(now, hops)
  const effect = { en: 'reading takes longer', fr: 'la lecture prend plus de temps' }
  if (strain && strain.lossPercent + strain.delayMs > 0)
    return explainLag(now, slowestGroup(now), describeWithCuts(now, strain), effect)
  if (anywhere.lossPercent === 0) return undefined
  const { en, fr } = formatMs(config.sessionMs)
  return fallingBehind(describeWithCuts(now, anywhere), {
    en: `a node loses its partitions after ${en} without heartbeats`,
    fr: `un nœud perd ses partitions après ${fr} sans heartbeat`,
  })
}

function findFailingWrites(now: Now): Ruling | undefined {
  const percent = now.faults.fail[DATABASE]
  const effect = { en: 'consumers must retry their writes', fr: 'les consommateurs doivent retenter leurs écritures' }
  return percent ? explainLag(now, slowestGroup(now), describeErrors(DATABASE, percent), effect) : undefined
}

function findRebalance(now: Now, group: string): Ruling | undefined {
  const { nodes, partitions, config } = now
  const members = membersIn(now, group)
  const running = members.filter(now.isRunning)
  const isUnread = partitions.some(({ index }) => !running.some((id) => assignedTo(now, id).includes(index)))
  const absent = members.find((id) => !now.isRunning(id))
  const isJoining = running.some((id) => nodes[id]?.state === 'joining')
  if (isUnread && absent && !isJoining) {
    const { en, fr } = formatMs(config.sessionMs)
    const effect = running.some((id) => now.canTalk(id, CONTROLLER))
      ? {
          en: `its partitions go unread until its ${en} session expires`,
          fr: `personne ne lit ses partitions avant la fin de sa session de ${fr}`,
        }
      : {
          en: 'its partitions go unread until @controller is back',
          fr: 'personne ne lit ses partitions avant le retour de @controller',
        }
    return explainLag(now, group, describeOut(now, absent), effect)
  }
  if (isUnread) {
    const [letter, lag] = [groupLetter(group), totalLagOf(now, group)]
    return say(
      'behind',
      `Group ${letter} is rebalancing, so some partitions go unread. Its lag is ${lag}.`,
      `Le groupe ${letter} est en plein rééquilibrage, donc certaines partitions ne sont pas lues. Son lag est de ${lag}.`,
    )
  }
  const isolated = running.find((id) => assignedTo(now, id).length > 0 && !now.canTalk(id, CONTROLLER))
  if (!isolated || !now.hasController) return undefined
  return say(
    'degraded',
    `@${isolated} is out of touch with @controller, but keeps reading its partitions, so records may be processed twice.`,
    `@${isolated} ne communique plus avec @controller, mais lit toujours ses partitions\u00a0: des messages risquent d’être traités deux fois.`,
  )
}

function findOldLeader(now: Now, consumer: string): Ruling | undefined {
  for (const partition of now.partitions.filter(({ index }) => assignedTo(now, consumer).includes(index))) {
    const deposed = findDeposed(now, partition, consumer)
    if (deposed)
      return say(
        'behind',
        `@${consumer} still fetches partition ${partition.index} from its former leader, @${deposed}, and gets no new records until it refreshes its metadata.`,
        `@${consumer} lit encore la partition ${partition.index} sur son ancien leader, @${deposed}, et ne reçoit rien de nouveau avant d’actualiser ses métadonnées.`,
      )
  }
  return undefined
}

export function findLag(now: Now): Ruling | undefined {
  const { settings, strain } = now
  // Nothing is committed, so the lag says nothing about the consumers.
  if (!now.hasController) return undefined
  const arriving = Math.round(settings.requestRate * trafficOf(now))
  const group = slowestGroup(now)
  const readers = membersIn(now, group).filter((id) => now.isRunning(id) && assignedTo(now, id).length > 0)
  const rateOf = (id: string) => 1000 / (settings.processingTime * (now.faults.slow[id] ?? 1))
  const capacity = Math.floor(readers.reduce((sum, id) => sum + rateOf(id), 0))
  const cause = joinClauses([strain?.brief, describeLag(now, group)])
  if (arriving > capacity)
    return fallingBehind(cause, {
      en: `it can process only ${capacity} of ${arriving} records a second`,
      fr: `sa capacité est de ${capacity} par seconde, pour ${arriving} messages qui arrivent`,
    })
  if (!isBacklog(now, totalLagOf(now, group), USUAL_LAG.records + USUAL_LAG.seconds * arriving)) return undefined
  return fallingBehind(cause, {
    en: 'its consumers read the log at their own pace',
    fr: 'ses consommateurs lisent le journal à leur rythme',
  })
}
