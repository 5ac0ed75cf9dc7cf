// The status: whether each partition takes writes, and then whether each group reads them.

import { formatMs, say } from '../../../../pattern-api/say.ts'
import type { Loss, Present, Ruling, StatusRules } from '../../../../pattern-api/status.ts'
import { ONLY_TIMEOUTS } from '../../../../pattern-parts/status/absorbed.ts'
import { findRepeats } from '../../../../pattern-parts/status/duplicates.ts'
import { absorbingWithDisks } from '../../../../pattern-parts/status/fullDisk.ts'
import { describeMissing, describeOut, membersOf } from '../../../../pattern-parts/status/obstacles.ts'
import { WRITES } from '../../../../pattern-parts/status/requestKinds.ts'
import { findStrain, type Hop, roundTrips, STRAINS } from '../../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../../text/sentences.ts'
import type { LogSettings } from '../../parameters.ts'
import { countSkipped } from '../../picture/skippedRecords.ts'
import { CONTROLLER, configOf, DATABASE, groupsOf } from '../../protocol/config.ts'
import type { LogTrace } from '../../protocol/trace.ts'
import { groupLetter } from '../names.ts'
import { findLag, findUnread } from './reading.ts'
import { type Decided, decidedFold, describeCluster, type Now, survey } from './survey.ts'
import { findBlockedWrites, findHinderedWrites } from './writing.ts'

const UNHINDERED = {
  en: 'writes do not wait for it, and the consumers keep up',
  fr: 'les écritures n’en dépendent pas, et les consommateurs tiennent le rythme',
}
const absorbs = absorbingWithDisks({
  slow: UNHINDERED,
  delay: { en: 'records do not travel that way', fr: 'les messages du topic ne passent pas par là' },
  drift: ONLY_TIMEOUTS,
  skew: { en: 'only timestamps and retention depend on it', fr: 'seuls les horodatages et la rétention en dépendent' },
  traffic: {
    en: 'the log absorbs it, and the consumers keep up',
    fr: 'le journal l’absorbe, et les consommateurs tiennent le rythme',
  },
  duplicate: {
    en: 'request numbers and offsets let each node ignore the copies',
    fr: 'chaque nœud écarte les copies grâce aux numéros de requête et aux offsets',
  },
})

export function statusRules(settings: LogSettings): StatusRules<Decided, LogTrace> {
  return {
    fold: decidedFold(settings),
    examines: [...STRAINS, 'fail'],
    absorbs(kind, node = '', present) {
      if (kind === 'diskLose' || kind === 'diskCorrupt') return describeDisk(present, node, settings)
      return (kind === 'delay' && describeDelay(present, settings)) || absorbs(kind, node, present)
    },
    findLoss: ({ folded }) => findLoss(folded, settings),
    kindOf: ({ client }) =>
      settings.producers > 1 ? { en: `writes from @${client}`, fr: `écritures de @${client}` } : WRITES,
    status(present) {
      const now = survey(present, settings)
      return (
        findBlockedWrites(now) ??
        findHinderedWrites(now) ??
        findUnread(now) ??
        findSilentProducer(now) ??
        findLag(now) ??
        findDuplicateRecords(now) ??
        flowing(now)
      )
    },
  }
}

function findLoss({ lost, skipped }: Decided, settings: LogSettings): Loss | undefined {
  const group = groupsOf(settings).find((id) => countSkipped(skipped, id) > 0)
  if (lost.count === 0 && !group) return undefined
  const [en, fr] = settings.acks === '0' ? ['sent', 'envoyé'] : ['acknowledged', 'acquitté']
  const letter = groupLetter(group ?? '')
  const clause = joinPhrases([
    lost.count > 0 &&
      counted(
        lost.count,
        [`# ${en} record is lost`, `# ${en} records are lost`],
        [`# message ${fr} est perdu`, `# messages ${fr}s sont perdus`],
      ),
    group !== undefined &&
      counted(
        countSkipped(skipped, group),
        [`Group ${letter} has skipped # record`, `Group ${letter} has skipped # records`],
        [`le groupe ${letter} a sauté # message`, `le groupe ${letter} a sauté # messages`],
      ),
  ])
  return { ...clause, count: groupsOf(settings).reduce((sum, id) => sum + countSkipped(skipped, id), lost.count) }
}

/** For a delay of the heartbeats, or of the records that a follower copies. */
function describeDelay(present: Present<Decided, LogTrace>, settings: LogSettings): LocalizedText | undefined {
  const [brokers, consumers] = [membersOf(present, 'broker'), membersOf(present, 'consumer')]
  const isDelayed = (hops: readonly Hop[]) => Boolean(findStrain(present, hops)?.delayMs)
  if (!isDelayed(roundTrips([CONTROLLER], [...brokers, ...consumers])))
    return isDelayed(roundTrips(brokers, brokers)) ? UNHINDERED : undefined
  const { en, fr } = formatMs(configOf(settings).sessionMs)
  return {
    en: `a node loses its partitions only after ${en} without heartbeats`,
    fr: `un nœud ne perd ses partitions qu’après ${fr} sans heartbeat`,
  }
}

/** The rules know what a broker does without its disk, but not the other nodes. */
function describeDisk({ folded, topology }: Present<Decided, LogTrace>, node: string, settings: LogSettings) {
  if (!topology.nodes.some(({ id, role }) => id === node && role === 'broker')) return undefined
  if (!folded.restarts[node])
    return { en: 'it still has its logs in memory', fr: 'il a toujours ses journaux en mémoire' }
  return folded.lost.count > 0 || configOf(settings).replicationFactor === 1
    ? { en: 'every partition takes writes again', fr: 'toutes les partitions acceptent de nouveau les écritures' }
    : {
        en: 'it has copied its records back from the other replicas',
        fr: 'il a recopié ses messages depuis les autres réplicas',
      }
}

function findDuplicateRecords(now: Now): Ruling | undefined {
  const { faults, config, producers, brokers, consumers } = now
  if (faults.duplicates.length === 0) return undefined
  const hops = [
    ...(config.idempotence ? [] : producers.flatMap((id) => brokers.map((broker): Hop => [id, broker]))),
    ...(config.idempotentConsumer ? [] : consumers.map((id): Hop => [id, DATABASE])),
  ]
  return findRepeats(now, hops, {
    en: 'without idempotence, some records are stored twice',
    fr: 'faute d’idempotence, certains messages sont stockés deux fois',
  })
}

function findSilentProducer(now: Now): Ruling | undefined {
  const silent = now.producers.filter((id) => !now.isRunning(id))
  if (silent.length === 0) return undefined
  const { en, fr } = describeMissing(now, silent, now.producers.length, { en: 'producers', fr: 'producteurs' })
  return say(
    'partly-down',
    `${en}, so some records are not sent. The others still flow.`,
    `${fr}, donc certains messages ne partent pas. Les autres circulent toujours.`,
  )
}

function flowing(now: Now): Ruling {
  if (!now.hasController) {
    const { en, fr } = describeOut(now, CONTROLLER)
    return say(
      'working',
      `${en}, but records do not go through it. No offset can be committed, and no leader replaced.`,
      `${fr}, mais les messages ne passent pas par lui. Impossible de valider un offset ou de remplacer un leader.`,
    )
  }
  const inSync = counted(
    Math.min(...now.partitions.map(({ isr }) => isr.length)),
    ['# in-sync replica', '# in-sync replicas'],
    ['# réplica synchronisé', '# réplicas synchronisés'],
  )
  const obstacle = describeCluster(now)
  if (obstacle)
    return say(
      'working',
      `${obstacle.en}, but every partition still has a leader and at least ${inSync.en}.`,
      `${obstacle.fr}, mais chaque partition garde un leader et au moins ${inSync.fr}.`,
    )
  const absent = now.consumers.filter((id) => !now.isRunning(id))
  if (absent.length > 0) {
    const { en, fr } = describeMissing(now, absent, now.consumers.length, { en: 'consumers', fr: 'consommateurs' })
    return say(
      'working',
      `${en}, but every partition is assigned to a running consumer.`,
      `${fr}, mais chaque partition est attribuée à un consommateur en marche.`,
    )
  }
  return say(
    'working',
    `Every partition has a leader and at least ${inSync.en}, and the consumers keep up.`,
    `Chaque partition a un leader et au moins ${inSync.fr}, et les consommateurs tiennent le rythme.`,
  )
}
