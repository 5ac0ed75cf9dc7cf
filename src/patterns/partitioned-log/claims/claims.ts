// The claims and their assumptions. Their monitors are in the files beside this one.

import { requestsDuringFaults } from '../../../pattern-parts/claims/faultBacklog.ts'
import { MAX_GRACE_MS } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { Intervention, InterventionKind } from '../../../sim/intervention.ts'
import type { LogSettings } from '../parameters.ts'
import { configOf } from '../protocol/config.ts'
import { explainLastingLag } from './accounts/lastingLag.ts'
import { explainLostRecord } from './accounts/lostRecord.ts'
import { explainTwoOwners } from './accounts/twoOwners.ts'
import { explainWrongOrder } from './accounts/wrongOrder.ts'
import { ackedNotLost } from './durability.ts'
import { lagDrains } from './lagRecovery.ts'
import { orderPerKey } from './ordering.ts'
import { oneOwnerPerPartition } from './ownership.ts'
import {
  busiestLoad,
  capacity,
  hasSafeTimeouts,
  oneBrokerAtATime,
  progressAfterFaultMs,
  reachesConsumers,
} from './timing.ts'

const without = (...kinds: InterventionKind[]) => ALL_BUT_DISK_LOSS.filter((kind) => !kinds.includes(kind))

/** Faults that can make a consumer miss its session without knowing. */
const STALLS: readonly InterventionKind[] = ['pause', 'slow', 'drift', 'dropMessage', 'delayMessage']

const keepsSessions = (settings: LogSettings, interventions: readonly Intervention[]) =>
  hasSafeTimeouts(settings) &&
  reachesConsumers(settings, interventions) &&
  !interventions.some(({ kind }) => kind === 'slowCall' || STALLS.includes(kind))

const keepsUp = (settings: LogSettings) =>
  hasSafeTimeouts(settings) && busiestLoad(settings) <= 0.7 * capacity(settings)

/** A new owner skips the records that were committed before being processed, and those that retention has deleted. */
function skipsNothing(settings: LogSettings, interventions: readonly Intervention[]): boolean {
  const { commitBefore, retentionMs, retentionRecords } = configOf(settings)
  const backlog = requestsDuringFaults(settings, interventions, progressAfterFaultMs(settings))
  return !commitBefore && retentionMs === 0 && keepsUp(settings) && backlog <= retentionRecords
}

export const claims: readonly Claim<LogSettings>[] = [
  {
    id: 'acked-not-lost',
    title: { en: 'Durability of acknowledged records', fr: 'Durabilité des messages acquittés' },
    kind: 'safety',
    sentence: {
      en: 'Once a record has been acknowledged, every future leader of its partition has that record. It is deleted only when the retention limit is reached.',
      fr: 'Une fois qu’un message est acquitté, tous les futurs leaders de sa partition le possèdent. Il n’est supprimé que lorsque la limite de rétention est atteinte.',
    },
    assumes: {
      en: 'The producers use acks=all, and at least two replicas must be in sync (min.insync.replicas). Unclean leader election is off, so an out-of-date replica cannot become leader. A crashed broker restarts and catches up before any other broker crashes. Data that has been written to disk is never lost.',
      fr: 'Les producteurs utilisent acks=all, et au moins deux réplicas doivent être synchronisés (min.insync.replicas). Un réplica en retard n’a pas le droit de devenir leader. Un broker en panne redémarre et rattrape son retard avant qu’un autre ne plante. Les données écrites sur un disque ne sont jamais perdues.',
    },
    tolerates: without('diskFull'),
    counterexample: 'acks-one',
    explain: explainLostRecord,
    candidates: ['flush'],
    promised: (settings, _, interventions) =>
      settings.acks === 'all' &&
      settings.minInsyncReplicas >= 2 &&
      Math.min(settings.replicationFactor, settings.brokers) >= 2 &&
      !settings.uncleanLeaderElection &&
      oneBrokerAtATime(settings, interventions),
    monitor: ackedNotLost,
  },
  {
    id: 'order-per-key',
    title: { en: 'Per-key ordering', fr: 'Ordre par clé' },
    kind: 'safety',
    sentence: {
      en: 'When a producer sends several records with the same key, each group processes them in the order in which they were sent. After a crash or a rebalance, a group may process some of them again.',
      fr: 'Quand un producteur envoie plusieurs messages de même clé, chaque groupe les traite dans l’ordre d’envoi. Après un crash ou un rebalance, un groupe peut en traiter certains une seconde fois.',
    },
    assumes: {
      en: 'The key determines the partition, and the number of partitions does not change. The producers are idempotent, which requires acks=all. If a consumer can be paused or disconnected, two more conditions apply: consumers commit after processing, and no record is deleted before it is read. Otherwise, a consumer that was expelled from its group could process old records that its replacement has skipped.',
      fr: 'La clé détermine la partition, et le nombre de partitions ne change pas. Les producteurs sont idempotents, ce qui exige acks=all. Si un consommateur peut subir une pause ou une coupure réseau, deux conditions s’ajoutent : les offsets sont validés après le traitement, et aucun message n’est supprimé avant d’être lu. Sinon, un consommateur exclu de son groupe risquerait de traiter d’anciens messages que son remplaçant a sautés.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'keys-ignored',
    explain: explainWrongOrder,
    promised: (settings, _, interventions) =>
      settings.partitioner !== 'roundRobin' &&
      configOf(settings).idempotence &&
      (keepsSessions(settings, interventions) || skipsNothing(settings, interventions)),
    monitor: () => orderPerKey,
  },
  {
    id: 'one-consumer-per-partition',
    title: { en: 'Exclusive partition ownership', fr: 'Attribution exclusive des partitions' },
    kind: 'safety',
    sentence: {
      en: 'Within a group, each partition is assigned to one consumer at a time. No other consumer in that group reads the partition, processes its records or commits its offset.',
      fr: 'Dans un groupe, chaque partition est attribuée à un seul consommateur à la fois. Ce consommateur est le seul du groupe à lire la partition, à traiter ses messages et à valider son offset.',
    },
    assumes: {
      en: 'Each consumer’s heartbeats reach the controller in time, and the responses come back in time. Otherwise, a consumer may keep working without knowing that its partition has been reassigned. It may then process the same records as its replacement, although it cannot commit offsets.',
      fr: 'Les heartbeats de chaque consommateur parviennent à temps au contrôleur, et les réponses reviennent à temps. Sinon, un consommateur peut continuer à travailler sans savoir que sa partition a été réattribuée. Il ne peut plus valider d’offset, mais il risque de traiter les mêmes messages que son remplaçant.',
    },
    tolerates: without(...STALLS),
    counterexample: 'zombie',
    explain: explainTwoOwners,
    promised: (settings, _, interventions) => keepsSessions(settings, interventions),
    monitor: oneOwnerPerPartition,
  },
  {
    id: 'lag-drains',
    title: { en: 'Consumer lag recovery', fr: 'Résorption du lag' },
    kind: 'liveness',
    sentence: {
      en: 'Once the faults are over, each group catches up. Its lag, the number of records waiting, returns to normal. The group also reads every record that is written from then on.',
      fr: 'Une fois les pannes terminées, chaque groupe rattrape son retard. Son lag, le nombre de messages en attente, revient à la normale. Le groupe lit aussi tous les messages écrits par la suite.',
    },
    assumes: {
      en: 'Each consumer must be able to process records much faster than they arrive. Each timeout must leave enough time for a request and its response. After a crash, the group must be able to resume and process a batch of records within a minute. Any consumer that left its group must have rejoined it.',
      fr: 'Chaque consommateur doit pouvoir traiter les messages nettement plus vite qu’ils n’arrivent. Chaque timeout doit laisser le temps d’envoyer une requête et d’en recevoir la réponse. Après un crash, le groupe doit pouvoir reprendre sa lecture et traiter un lot de messages en une minute au plus. Tout consommateur qui a quitté son groupe doit y être revenu.',
    },
    suspension: {
      en: 'A group is behind, but it is only required to catch up once all its consumers are present.',
      fr: 'Un groupe est en retard, mais il n’est tenu de rattraper ce retard que si tous ses consommateurs sont présents.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'overload',
    explain: explainLastingLag,
    candidates: ['scale-out'],
    promised: (settings, _, interventions) =>
      keepsUp(settings) &&
      (interventions.every(({ kind }) => kind === 'ask') || progressAfterFaultMs(settings) <= MAX_GRACE_MS),
    monitor: lagDrains,
  },
]
