// The claim of gossip: every node eventually receives the latest update.

import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import type { GossipSettings } from '../parameters.ts'
import { explainMissedUpdate } from './accounts.ts'
import { NO_KNOWLEDGE, nextKnowledge } from './knowledge.ts'

/** Gossip is random, so no bound is certain. The chance of missing a node for this many rounds is negligible. */
const ROUNDS = 40

/** The rounds, plus time for a last call, its reply and a disk sync. */
const withinMs = (settings: GossipSettings) => ROUNDS * settings.interval + 2 * maxLatencyMs(settings) + 10

/** The faults that can lose a message. */
const LOSSES: readonly InterventionKind[] = ['crash', 'diskFull', 'partition', 'cut', 'drop', 'dropMessage']

export const claims: readonly Claim<GossipSettings>[] = [
  {
    id: 'everyone-hears',
    kind: 'liveness',
    title: { en: 'Eventual delivery to all nodes', fr: 'Diffusion complète à terme' },
    sentence: {
      en: `Once the faults have ended, every node receives the latest update within ${ROUNDS} rounds.`,
      fr: `Une fois les pannes terminées, tous les nœuds reçoivent la dernière mise à jour en ${ROUNDS} tours au plus.`,
    },
    assumes: {
      en: 'The nodes never stop gossiping, and no disk is lost. Flooding sends each message only once, so it also assumes that no message is lost and no node crashes.',
      fr: 'Le gossip ne s’arrête jamais, et aucun disque n’est perdu. L’inondation n’envoie chaque message qu’une fois : elle suppose en plus qu’aucun message ne se perd et qu’aucun nœud ne plante.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'told-too-few',
    promised: ({ keepTelling }, variant, interventions) =>
      variant === 'flooding'
        ? !interventions.some(({ kind }) => LOSSES.includes(kind))
        : variant !== 'push' || keepTelling,
    monitor: (settings) =>
      finishesInTime({
        start: NO_KNOWLEDGE,
        next: nextKnowledge,
        outstanding: ({ latest, since, informed }) => (latest.news > 0 && informed !== settings.nodes ? [since] : []),
        withinMs: withinMs(settings),
        lateMs: 0,
        ignoredFaults: { harmless: ['do', 'skew', 'traffic'] },
      }),
    explain: explainMissedUpdate,
  },
]
