// One claim for each model. Every variant is checked against all five, but guarantees only some of them.

import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import {
  checkCausal,
  checkLinearizable,
  checkSerializable,
  checkSnapshotIsolation,
  monitorOf,
} from '../../../sim/history/consistencyModels.ts'
import type { ConsistencySettings } from '../parameters.ts'
import { explainAnomaly, explainDivergentRead } from './accounts.ts'
import { convergenceMonitor } from './convergence.ts'

export const claims: readonly Claim<ConsistencySettings>[] = [
  {
    id: 'linearizable',
    kind: 'safety',
    title: { en: 'Linearizability', fr: 'Linéarisabilité' },
    sentence: {
      en: 'Once an operation has read or written a version of a key, later reads return that version or a newer one. Any write that starts later creates a newer version.',
      fr: 'Dès qu’une opération a lu ou écrit une version d’une clé, les lectures suivantes renvoient cette version ou une plus récente. Toute écriture qui commence ensuite crée une version plus récente.',
    },
    assumes: {
      en: 'The store is the strong one, in which a single replica serves every operation.',
      fr: 'Le stockage est à cohérence forte : un seul réplica sert toutes les opérations.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'stale-read',
    explain: explainAnomaly(checkLinearizable),
    promised: (_, variant) => variant === 'strong',
    monitor: () => monitorOf(checkLinearizable),
  },
  {
    id: 'causal',
    kind: 'safety',
    title: { en: 'Causal consistency', fr: 'Cohérence causale' },
    sentence: {
      en: 'Once a client has seen or made a write, its reads return that version or a newer one. The client also sees everything that the author of that write had seen.',
      fr: 'Dès qu’un client a vu ou fait une écriture, ses lectures renvoient cette version ou une plus récente. Ce client voit aussi tout ce que l’auteur de cette écriture avait vu.',
    },
    assumes: {
      en: 'The store is the causal one or the strong one.',
      fr: 'Le stockage est à cohérence causale ou forte.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'answer-before-question',
    explain: explainAnomaly(checkCausal),
    promised: (_, variant) => variant !== 'eventual',
    monitor: () => monitorOf(checkCausal),
  },
  {
    id: 'eventual',
    kind: 'liveness',
    title: { en: 'Eventual consistency', fr: 'Cohérence à terme' },
    sentence: {
      en: 'Once the faults have ended, a write reaches every reader within one anti-entropy interval plus one round trip.',
      fr: 'Une fois les pannes terminées, toute écriture parvient à tous les lecteurs. Le délai ne dépasse pas la période de l’anti-entropie, plus un aller-retour.',
    },
    assumes: {
      en: 'Anti-entropy is on, or the store is the strong one.',
      fr: 'L’anti-entropie est active, ou le stockage est à cohérence forte.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'never-repaired',
    explain: explainDivergentRead,
    promised: ({ antiEntropy }, variant) => antiEntropy || variant === 'strong',
    monitor: convergenceMonitor,
  },
  {
    id: 'snapshotIsolation',
    kind: 'safety',
    title: { en: 'Snapshot isolation', fr: 'Snapshot isolation (par instantané)' },
    sentence: {
      en: 'Each transaction reads the store as it was at one instant. It never overwrites a value that was committed after that instant.',
      fr: 'Chaque transaction lit le stockage tel qu’il était à un instant donné. Elle n’écrase jamais une valeur validée après cet instant.',
    },
    assumes: {
      en: 'The store is the strong one, and the isolation level is snapshot isolation or serializable.',
      fr: 'Le stockage est à cohérence forte, et le niveau d’isolation est snapshot isolation ou sérialisable.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'lost-update',
    explain: explainAnomaly(checkSnapshotIsolation),
    promised: ({ isolation }, variant) => variant === 'strong' && isolation !== 'readCommitted',
    monitor: () => monitorOf(checkSnapshotIsolation),
  },
  {
    id: 'serializable',
    kind: 'safety',
    title: { en: 'Serializability', fr: 'Sérialisabilité' },
    sentence: {
      en: 'The transactions could have run one after the other, in some order, with the same results.',
      fr: 'Les transactions auraient pu s’exécuter l’une après l’autre, dans un certain ordre, avec les mêmes résultats.',
    },
    assumes: {
      en: 'The store is the strong one, and the isolation level is serializable.',
      fr: 'Le stockage est à cohérence forte, et le niveau d’isolation est sérialisable.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'write-skew',
    explain: explainAnomaly(checkSerializable),
    promised: ({ isolation }, variant) => variant === 'strong' && isolation === 'serializable',
    monitor: () => monitorOf(checkSerializable),
  },
]
