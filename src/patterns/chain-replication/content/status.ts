// The status: whether the master is repairing the chain, and otherwise whether writes and reads get through it.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { clientFields } from '../../../pattern-parts/roles/client.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { type Damage, LOST_DATA, withDamage } from '../../../pattern-parts/status/damageFold.ts'
import { findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathCut, findOffPathStrain, type Heartbeats } from '../../../pattern-parts/status/offPath.ts'
import { readOrWrite } from '../../../pattern-parts/status/requestKinds.ts'
import { describeStrain, findStrain, type Hop, roundTrips, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { hasSameJson } from '../../../sim/json.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { ChainSettings } from '../parameters.ts'
import { masterFields } from '../protocol/master.ts'
import { type ChainTrace, headOf, SERVERS, tailOf } from '../protocol/trace.ts'
import {
  chainOf,
  describeSilence,
  findGap,
  findReadObstacles,
  findWriteObstacle,
  isServing,
  type KnownChains,
  knownChainsFold,
  type Now,
  readTargets,
  writePath,
} from './paths.ts'

const NOUN = { en: 'servers', fr: 'serveurs' }

const reasonFor = absorbing({
  duplicate: {
    en: 'a server ignores a version that it has, and reads change nothing',
    fr: 'un serveur ignore une version qu’il a déjà, et une lecture ne modifie rien',
  },
  drift: { en: 'the head orders the writes without clocks', fr: 'la tête ordonne les écritures sans horloge' },
  diskFull: { en: 'it is only written when a server is removed', fr: 'il ne sert qu’au retrait d’un serveur' },
  traffic: {
    en: 'a server passes each write on without waiting for the previous one',
    fr: 'un serveur transmet chaque écriture sans attendre la précédente',
  },
})

export function statusRules(settings: ChainSettings, variant: string): StatusRules<KnownChains & Damage, ChainTrace> {
  return {
    fold: withDamage(knownChainsFold),
    examines: [...STRAINS, 'skew'],
    absorbs: reasonFor,
    kindOf: readOrWrite,
    findLoss: (present) =>
      present.folded.violated.includes('durability') || hasLostAll(present) ? LOST_DATA : undefined,
    status(present) {
      const ruling =
        findRepair(present, settings) ??
        findBlockage(present, settings, variant) ??
        findStaleReader(present, variant) ??
        withWholeChain(present, variant)
      return withFullDisk(present, ruling, ['master'])
    },
  }
}

/** The servers keep the writes only in memory. */
const hasLostAll = ({ nodes }: Present) =>
  Boolean(clientFields.of(nodes.writer).done) &&
  SERVERS.every((id) => !isAlive(nodes[id]?.status) || nodes[id]?.state === 'out')

function findRepair(present: Now, settings: ChainSettings): Status | undefined {
  const { nodes, flights, canSend, canTalk } = present
  const { chain = [] } = masterFields.of(nodes.master)
  const survivors = chain.filter((server) => isServing(present, server) && canSend(server, 'master'))
  if (survivors.length === 0 || !survivors.every((server) => canSend('master', server))) return undefined
  const willServe = canSend('master', 'reader') && canTalk('reader', tailOf(survivors))
  const level = willServe && !findStrain(present, Object.keys(nodes)) ? 'degraded' : null
  const silent = chain.filter((server) => !survivors.includes(server))
  if (silent.length > 0) {
    const { en, fr } =
      silent.length > 1 && !silent.some(present.isRunning)
        ? describeMissing(present, silent, chain.length, NOUN)
        : describeSilence(present, silent[0] as string)
    const timeout = formatMs(settings.failureTimeout)
    return say(
      level,
      `${en}. Writes need every server, and @master removes one only after ${timeout.en} without a heartbeat.`,
      `${fr}. Une écriture passe par tous les serveurs, et @master n’en retire un qu’après ${timeout.fr} sans heartbeat.`,
    )
  }
  const isAnnouncing = [...flights.values()].some(({ message }) => message.type === 'newChain')
  if (nodes.master?.state !== 'repairing' && !isAnnouncing) return undefined
  return say(
    level,
    `@master is relinking the chain with ${chain.length} of ${SERVERS.length} servers, and then tells the clients.`,
    `@master reforme la chaîne avec ${chain.length} ${chain.length > 1 ? 'serveurs' : 'serveur'} sur ${SERVERS.length}, puis prévient les clients.`,
  )
}

/** Why the master does not remove the obstacle. */
function describeNoRepair(present: Now, client: string): LocalizedText {
  const { chain = [] } = masterFields.of(present.nodes.master)
  if (!present.isRunning('master')) return describeOut(present, 'master')
  if (!chain.some((server) => isServing(present, server)))
    return { en: 'a removed server never rejoins', fr: 'un serveur retiré ne revient jamais' }
  if (!chain.every((server) => present.canTalk('master', server)))
    return { en: '@master cannot repair the chain', fr: '@master ne peut pas réparer la chaîne' }
  if (chainOf(present, client).length > chain.length)
    return { en: 'news of the repaired chain has not arrived', fr: 'l’annonce de la nouvelle chaîne n’est pas arrivée' }
  return { en: '@master sees nothing to repair', fr: '@master ne voit rien à réparer' }
}

function findBlockage(present: Now, settings: ChainSettings, variant: string): Status | undefined {
  if (!SERVERS.some(present.isRunning)) {
    const { en, fr } = describeMissing(present, SERVERS, SERVERS.length, NOUN)
    return say('stopped', `${en}, so no request succeeds.`, `${fr}, donc aucune requête n’aboutit.`)
  }
  const gap = findGap(present)
  const reads = findReadObstacles(present, variant)
  const readObstacle = reads.find(Boolean)
  const writeObstacle = findWriteObstacle(present, settings.replyFromTail)
  const isGapBlocking = gap !== undefined && settings.replyFromTail
  const canRead = reads.includes(undefined)
  const strain = findStrain(present, Object.keys(present.nodes))
  const level = strain ? null : 'partly-down'
  const noRepair = describeNoRepair(present, writeObstacle ? 'writer' : 'reader')
  if (!canRead && (writeObstacle || isGapBlocking)) {
    const lost = { en: 'a lost write blocks the chain', fr: 'une écriture perdue bloque la chaîne' }
    const second = hasSameJson({ ...readObstacle }, { ...writeObstacle }) ? noRepair : readObstacle
    const { en, fr } = joinClauses([writeObstacle ?? lost, second])
    // Lost heartbeats can make the master remove any server.
    return say(
      strain?.lossPercent ? null : 'stopped',
      `${en}, so no request succeeds.`,
      `${fr}, donc aucune requête n’aboutit.`,
    )
  }
  if (writeObstacle) {
    const { en, fr } = joinClauses([writeObstacle, present.isRunning('writer') && noRepair])
    const path = writePath(present)
    const replier = settings.replyFromTail ? tailOf(path) : headOf(path)
    // A write that reaches the head can commit, even if its reply is lost.
    return present.canSend('writer', headOf(path)) && isServing(present, replier) && !present.canSend(replier, 'writer')
      ? say(level, `${en}, so no write is acknowledged.`, `${fr}, donc aucune écriture n’est acquittée.`)
      : say(level, `${en}, so only reads can succeed.`, `${fr}, donc seules les lectures peuvent aboutir.`)
  }
  if (gap) {
    const { en, fr } = counted(gap.count, ['# write', '# writes'], ['# écriture', '# écritures'])
    return say(
      isGapBlocking ? 'partly-down' : 'behind',
      `@${gap.server} missed a write, which is never resent. It accepts no later one, and lacks ${en}.`,
      `@${gap.server} a manqué une écriture, qui ne sera pas renvoyée. Il refuse les suivantes, et a ${fr} de retard.`,
    )
  }
  if (!readObstacle) return undefined
  const { en, fr } = joinClauses([readObstacle, present.isRunning('reader') && noRepair])
  return canRead
    ? say(level, `${en}, so some reads fail.`, `${fr}, donc certaines lectures échouent.`)
    : say(level, `${en}, so only writes can succeed.`, `${fr}, donc seules les écritures peuvent aboutir.`)
}

function findStaleReader(present: Now, variant: string): Status | undefined {
  const removed = readTargets(present, variant).find((server) => !writePath(present).includes(server))
  if (!removed) return undefined
  return say(
    'behind',
    `@reader still reads from @${removed}, which has left the chain and gets no more writes.`,
    `@reader interroge encore @${removed}, qui a quitté la chaîne et ne reçoit plus les écritures.`,
  )
}

const NO_RESEND = {
  en: 'One write lost between servers would block every later one.',
  fr: 'Une seule écriture perdue entre deux serveurs bloquerait toutes les suivantes.',
}
const FALSE_ALARM = {
  en: 'Missed heartbeats can make @master remove a healthy server.',
  fr: 'Faute de heartbeats, @master peut retirer un serveur qui fonctionne.',
}
const heartbeatsOf = (chain: readonly string[]): Heartbeats[] => [
  { hops: chain.map((server): Hop => [server, 'master']), risk: FALSE_ALARM },
  { hops: SERVERS.map((server): Hop => [server, 'master']), risk: FALSE_ALARM, isSpare: true },
]
const TWICE = { en: 'the head stores some writes twice', fr: 'la tête enregistre certaines écritures deux fois' }

function findStrained(present: Now, variant: string, noMaster: LocalizedText | undefined): Ruling | undefined {
  const chain = writePath(present)
  const removed = SERVERS.find((server) => !chain.includes(server))
  const left = { en: `@${removed} is out of the chain`, fr: `@${removed} ne fait plus partie de la chaîne` }
  const out = noMaster ?? (removed ? left : undefined)
  const forwards = chain.slice(1).map((to, index): Hop => [chain[index] as string, to])
  const strain = findStrain(present, [
    ['writer', headOf(chain)],
    ...forwards,
    [tailOf(chain), 'writer'],
    ...roundTrips(['reader'], readTargets(present, variant)),
    ...roundTrips(variant === 'craq' ? chain : [], [tailOf(chain)]),
  ])
  if (strain)
    return counting(describeStrain(strain, out), findStrain(present, forwards)?.lossPercent ? NO_RESEND : undefined)
  return findOffPathStrain(present, out, heartbeatsOf(chain))
}

function withWholeChain(present: Now, variant: string): Ruling {
  const { canSend, canTalk } = present
  const chain = writePath(present)
  const broken = findWriteObstacle(present, true)
  if (broken)
    return say(
      'behind',
      `${broken.en}, but the head acknowledges writes without waiting for the tail.`,
      `${broken.fr}, mais la tête acquitte les écritures sans attendre la queue.`,
    )
  const noMaster = chain.every((server) => canTalk('master', server)) ? undefined : describeOut(present, 'master')
  const [head, tail] = [headOf(chain), tailOf(chain)]
  const harm = findStrained(present, variant, noMaster) ?? findRepeats(present, [['writer', head]], TWICE)
  if (harm) return harm
  // A master that only half hears the servers may still reconfigure some of them.
  const isMeddling = chain.some((server) => canSend('master', server) && !canSend(server, 'master'))
  if (noMaster)
    return say(
      isMeddling ? null : 'working',
      `${noMaster.en}. Requests do not go through it, but nothing would repair the chain after a crash.`,
      `${noMaster.fr}. Les requêtes ne passent pas par lui, mais rien ne réparerait la chaîne après un crash.`,
    )
  if (head === tail)
    return say(
      'working',
      `Only @${head} is left in the chain, so one more crash would lose the data.`,
      `Il ne reste que @${head} dans la chaîne\u00a0: une panne de plus ferait perdre les données.`,
    )
  const cut = chain.length === SERVERS.length && findOffPathCut(present, { heartbeats: heartbeatsOf(chain) })
  if (cut) return cut
  return say(
    'working',
    `The chain has ${chain.length} of ${SERVERS.length} servers. Writes enter at @${head}, and commit at @${tail}.`,
    `La chaîne compte ${chain.length} serveurs sur ${SERVERS.length}. Les écritures entrent par @${head}, et sont validées par @${tail}.`,
  )
}
