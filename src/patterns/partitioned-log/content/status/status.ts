// The status: whether each partition takes writes, and then whether each group reads them.
import type { Status, StatusRules } from '../../../../pattern-api/status.ts'
import { allowingFor, strainedDelivery } from '../../../../pattern-parts/status/messaging.ts'
import { describeMissing, describeOut } from '../../../../pattern-parts/status/obstacles.ts'
import { say } from '../../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../../pattern-parts/status/strain.ts'
import { counted } from '../../../../text/sentences.ts'
import type { LogSettings } from '../../parameters.ts'
import { CONTROLLER } from '../../protocol/config.ts'
import type { LogTrace } from '../../protocol/trace.ts'
import { findLag, findUnread } from './reading.ts'
import { type Decided, decidedFold, describeCluster, type Now, survey } from './survey.ts'
import { findBlockedWrites, findRecovery } from './writing.ts'

export function statusRules(settings: LogSettings): StatusRules<Decided, LogTrace> {
  return {
    fold: decidedFold,
    examines: [...STRAINS, 'traffic', 'duplicate', 'skew'],
    status(present) {
      const now = survey(present, settings)
      const strain = findStrain(present, Object.keys(present.nodes))
      const status =
        findBlockedWrites(now) ??
        findRecovery(now) ??
        findUnread(now) ??
        findSilentProducer(now) ??
        findLag(now, strain?.clause) ??
        (strain && strainedDelivery(strain, describeCluster(now))) ??
        flowing(now)
      return allowingFor(strain, status)
    },
  }
}

function findSilentProducer(now: Now): Status | undefined {
  const silent = now.producers.filter((id) => !now.isRunning(id))
  if (silent.length === 0) return undefined
  const { en, fr } = describeMissing(now, silent, now.producers.length, { en: 'producers', fr: 'producteurs' })
  return say(
    'partly-down',
    `${en}, so some records are not sent. The others still flow.`,
    `${fr}, donc certains messages ne partent pas. Les autres circulent toujours.`,
  )
}

function flowing(now: Now): Status {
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
