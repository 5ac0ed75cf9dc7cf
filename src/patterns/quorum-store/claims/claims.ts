// The store's claims and their assumptions. Their monitors are in the files beside this one.

import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import { linearizabilityMonitor } from '../../../sim/history/linearizable.ts'
import type { Intervention, InterventionKind } from '../../../sim/intervention.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { copyCount, type QuorumSettings, quorumsOverlap } from '../parameters.ts'
import { replicasConverge } from './convergence.ts'
import { ackedNotLost } from './durability.ts'
import { accessOf, staleReadMonitor } from './history.ts'
import { explainStaleRead } from './readAccount.ts'
import { explainLostWrite, explainStaleReplica } from './storageAccounts.ts'

const CLOCK_FAULTS: readonly InterventionKind[] = ['skew', 'drift']
const HINT_LOSING_FAULTS: readonly InterventionKind[] = ['crash', 'diskFull', 'diskLose', 'diskCorrupt']

/** A wrong clock can pick the wrong winner under last write wins. Version vectors do not use clocks. */
function clocksMatter({ conflict }: QuorumSettings, faults: readonly Intervention[]): boolean {
  return conflict === 'lww' && faults.some(({ kind }) => CLOCK_FAULTS.includes(kind))
}

const lostDiskCount = (faults: readonly Intervention[]) =>
  new Set(faults.flatMap((fault) => (fault.kind === 'diskLose' ? [fault.node] : []))).size

const endOf = (fault: Intervention) =>
  'from' in fault ? (fault.to ?? Number.POSITIVE_INFINITY) : 'at' in fault ? (fault.at ?? 0) : 0

/** Anti-entropy repairs everything. Hints suffice only if none is lost and the hint window never closes. */
function repairsEverything(settings: QuorumSettings, variant: string, faults: readonly Intervention[]): boolean {
  // If each write goes to only W replicas, a key that is written often never converges.
  if (settings.fanOut === 'quorum') return false
  if (settings.antiEntropy > 0) return true
  const endsInWindow = (fault: Intervention) =>
    variant !== 'cassandra' || endOf(fault) <= settings.maxHintWindow * US_PER_MS
  return (
    settings.hintedHandoff && faults.every((fault) => !HINT_LOSING_FAULTS.includes(fault.kind) && endsInWindow(fault))
  )
}

export const claims: readonly Claim<QuorumSettings>[] = [
  {
    id: 'read-your-quorum',
    title: { en: 'Quorum consistency (regular register)', fr: 'Cohérence par quorum (registre régulier)' },
    kind: 'safety',
    sentence: {
      en: 'Once a write has been acknowledged, no read that starts afterwards returns an older value. The value returned comes either from that write or from a concurrent or newer one.',
      fr: 'Une fois une écriture acquittée, aucune nouvelle lecture ne renvoie de valeur plus ancienne. La valeur lue provient soit de cette écriture, soit d’une écriture concurrente ou plus récente.',
    },
    assumes: {
      en: 'R + W > N, the quorums are strict, and no disk loses data. With last write wins, the clients’ clocks must also agree.',
      fr: 'R + W > N, les quorums sont stricts et aucun disque ne perd de données. Avec last write wins, les horloges des clients doivent aussi être synchronisées.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'stale-reads',
    explain: explainStaleRead,
    promised: (settings, _, interventions) => quorumsOverlap(settings) && !clocksMatter(settings, interventions),
    monitor: () => staleReadMonitor,
  },
  {
    id: 'linearizable',
    title: { en: 'Linearizability', fr: 'Linéarisabilité' },
    kind: 'safety',
    sentence: {
      en: 'The store behaves as if each key had a single copy. In particular, once a read has returned a value, no later read returns an older one.',
      fr: 'La base se comporte comme si chaque clé n’avait qu’une copie. En particulier, dès qu’une lecture a renvoyé une valeur, aucune lecture ultérieure n’en renvoie une plus ancienne.',
    },
    assumes: {
      en: 'The assumptions of quorum consistency hold, and conflicts are resolved by last write wins. In addition, read repair is blocking and R is more than half of N (Attiya, Bar-Noy and Dolev, 1995).',
      fr: 'Les hypothèses de la cohérence par quorum sont vérifiées, et les conflits sont résolus par la règle last write wins. De plus, le read repair est bloquant et R dépasse la moitié de N (Attiya, Bar-Noy et Dolev, 1995).',
    },
    tolerates: ALL_BUT_DISK_LOSS.filter((kind) => !CLOCK_FAULTS.includes(kind)),
    counterexample: 'goes-back',
    explain: explainStaleRead,
    variants: ['cassandra'],
    promised: (settings) =>
      quorumsOverlap(settings) &&
      settings.conflict === 'lww' &&
      settings.readRepair === 'blocking' &&
      2 * settings.R > copyCount(settings),
    monitor: () => linearizabilityMonitor(accessOf),
  },
  {
    id: 'acked-not-lost',
    title: { en: 'Durability of acknowledged writes', fr: 'Durabilité des écritures acquittées' },
    kind: 'safety',
    sentence: {
      en: 'Every acknowledged write stays on at least one disk until a newer write replaces it. With version vectors, only a client that has seen a write may replace it.',
      fr: 'Toute écriture acquittée reste sur au moins un disque jusqu’à ce qu’une écriture plus récente la remplace. Avec les vecteurs de versions, seul un client qui a vu une écriture peut la remplacer.',
    },
    assumes: {
      en: 'Replicas sync each write to disk before they acknowledge it. Fewer than W disks are lost, and none is corrupted. With last write wins, the clients’ clocks must also agree.',
      fr: 'Les réplicas enregistrent chaque écriture sur disque avant de l’acquitter. Moins de W disques sont perdus, et aucun n’est corrompu. Avec last write wins, les horloges des clients doivent aussi être synchronisées.',
    },
    tolerates: [...ALL_BUT_DISK_LOSS, 'diskLose'],
    counterexample: 'skewed-clock',
    explain: explainLostWrite,
    promised: (settings, _, interventions) =>
      lostDiskCount(interventions) < settings.W && !clocksMatter(settings, interventions),
    monitor: (settings) => ackedNotLost(settings.conflict),
  },
  {
    id: 'replicas-converge',
    title: { en: 'Replica convergence', fr: 'Convergence des réplicas' },
    kind: 'liveness',
    sentence: {
      en: 'Once the faults have ended, all the replicas of a key hold the same versions within a bounded time.',
      fr: 'Une fois les pannes terminées, tous les réplicas d’une clé détiennent les mêmes versions au bout d’un temps borné.',
    },
    assumes: {
      en: 'Writes are sent to all N replicas, and anti-entropy is on. Without anti-entropy, hinted handoff is enough on two conditions. First, no node crashes or loses its disk. Second, every other fault, such as a partition, ends within the hint window.',
      fr: 'Les écritures sont envoyées aux N réplicas, et l’anti-entropie est activée. Sans anti-entropie, le hinted handoff suffit à deux conditions. D’une part, aucun nœud ne plante ni ne perd son disque. D’autre part, tout autre incident, comme une partition, se termine pendant la fenêtre de création des hints.',
    },
    tolerates: [...ALL_BUT_DISK_LOSS, 'diskLose', 'diskCorrupt'],
    counterexample: 'window-exceeded',
    explain: explainStaleReplica,
    candidates: ['hints', 'hintWindow'],
    promised: repairsEverything,
    monitor: replicasConverge,
  },
]
