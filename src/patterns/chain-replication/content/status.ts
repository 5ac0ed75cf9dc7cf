// The status: whether the master is repairing the chain, and otherwise whether writes and reads get through it.
import type { Status, StatusRules } from '../../../pattern-api/status.ts'
import { isHeavyLoss, strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { formatMs, type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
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

export function statusRules(settings: ChainSettings, variant: string): StatusRules<KnownChains, ChainTrace> {
  return {
    fold: knownChainsFold,
    examines: [...STRAINS, 'duplicate', 'skew'],
    status: (present) =>
      findRepair(present, settings) ??
      findBlockage(present, settings, variant) ??
      findStaleReader(present, variant) ??
      withWholeChain(present, settings),
  }
}

const strainOn = (present: Now) => findStrain(present, Object.keys(present.nodes))

/** A write crosses every link of the chain, and the master needs its replies within its timeout. */
function isNearTimeout(present: Now, { latency, callTimeout, failureTimeout }: ChainSettings): boolean {
  const strain = strainOn(present)
  const hopMs = latency + (strain?.delayMs ?? 0)
  return (SERVERS.length + 1) * hopMs > 0.8 * callTimeout || 2 * hopMs > failureTimeout || isHeavyLoss(strain)
}

function findRepair(present: Now, settings: ChainSettings): Status | undefined {
  const { nodes, flights, canSend, canTalk } = present
  const { chain = [] } = masterFields.of(nodes.master)
  const survivors = chain.filter((server) => isServing(present, server) && canSend(server, 'master'))
  if (survivors.length === 0 || !survivors.every((server) => canSend('master', server))) return undefined
  const willServe = canSend('master', 'reader') && canTalk('reader', tailOf(survivors))
  const status = willServe && !isNearTimeout(present, settings) ? 'degraded' : null
  const silent = chain.filter((server) => !survivors.includes(server))
  if (silent.length > 0) {
    const { en, fr } =
      silent.length > 1 && !silent.some(present.isRunning)
        ? describeMissing(present, silent, chain.length, NOUN)
        : describeSilence(present, silent[0] as string)
    const timeout = formatMs(settings.failureTimeout)
    return say(
      status,
      `${en}. Writes need every server, and @master removes one only after ${timeout.en} without a heartbeat.`,
      `${fr}. Une écriture passe par tous les serveurs, et @master n’en retire un qu’après ${timeout.fr} sans heartbeat.`,
    )
  }
  const isAnnouncing = [...flights.values()].some(({ message }) => message.type === 'newChain')
  if (nodes.master?.state !== 'repairing' && !isAnnouncing) return undefined
  return say(
    status,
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
  const level = (firm: Outlook) => (isNearTimeout(present, settings) ? null : firm)
  const noRepair = describeNoRepair(present, writeObstacle ? 'writer' : 'reader')
  if (!canRead && (writeObstacle || isGapBlocking)) {
    const lost = { en: 'a lost write blocks the chain', fr: 'une écriture perdue bloque la chaîne' }
    const second = readObstacle?.en === writeObstacle?.en ? noRepair : readObstacle
    const { en, fr } = joinClauses([writeObstacle ?? lost, second])
    // Lost heartbeats can make the master remove any server.
    return say(
      strainOn(present)?.lossPercent ? null : 'stopped',
      `${en}, so no request succeeds.`,
      `${fr}, donc aucune requête n’aboutit.`,
    )
  }
  if (writeObstacle) {
    const { en, fr } = joinClauses([writeObstacle, present.isRunning('writer') && noRepair])
    return say(
      level('partly-down'),
      `${en}, so only reads can succeed.`,
      `${fr}, donc seules les lectures peuvent aboutir.`,
    )
  }
  if (gap) {
    const { en, fr } = counted(gap.count, ['# write', '# writes'], ['# écriture', '# écritures'])
    return say(
      level(isGapBlocking ? 'partly-down' : 'behind'),
      `@${gap.server} missed a write, which is never resent. It accepts no later one, and lacks ${en}.`,
      `@${gap.server} a manqué une écriture, qui ne sera pas renvoyée. Il refuse les suivantes, et a ${fr} de retard.`,
    )
  }
  if (!readObstacle) return undefined
  const { en, fr } = joinClauses([readObstacle, present.isRunning('reader') && noRepair])
  return canRead
    ? say(level('partly-down'), `${en}, so some reads fail.`, `${fr}, donc certaines lectures échouent.`)
    : say(level('partly-down'), `${en}, so only writes succeed.`, `${fr}, donc seules les écritures aboutissent.`)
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

function withWholeChain(present: Now, settings: ChainSettings): Status {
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
  const strain = strainOn(present)
  const isNearLimit = isNearTimeout(present, settings)
  if (strain?.lossPercent) {
    const { en, fr } = joinClauses([noMaster, strain.clause])
    return say(
      isNearLimit ? null : 'degraded',
      `${en}. One write lost between servers would block every later one.`,
      `${fr}. Une seule écriture perdue entre deux serveurs bloquerait toutes les suivantes.`,
    )
  }
  if (strain) return strainStatus(strain, isNearLimit, noMaster)
  // A master that only half hears the servers may still reconfigure some of them.
  const isMeddling = noMaster && chain.some((server) => canSend('master', server) && !canSend(server, 'master'))
  const status = isNearLimit || isMeddling ? null : 'working'
  if (noMaster)
    return say(
      status,
      `${noMaster.en}. Requests do not go through it, but nothing would repair the chain after a crash.`,
      `${noMaster.fr}. Les requêtes ne passent pas par lui, mais rien ne réparerait la chaîne après un crash.`,
    )
  const [head, tail] = [headOf(chain), tailOf(chain)]
  if (head === tail)
    return say(
      status,
      `Only @${head} is left in the chain, so one more crash would lose the data.`,
      `Il ne reste que @${head} dans la chaîne\u00a0: une panne de plus ferait perdre les données.`,
    )
  return say(
    status,
    `The chain has ${chain.length} of ${SERVERS.length} servers. Writes enter at @${head}, and commit at @${tail}.`,
    `La chaîne compte ${chain.length} serveurs sur ${SERVERS.length}. Les écritures entrent par @${head}, et sont validées par @${tail}.`,
  )
}
