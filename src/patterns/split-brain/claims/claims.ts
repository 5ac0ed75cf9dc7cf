// The claims: the storage rejects stale leaders, and tokens only increase.

import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { SplitBrainSettings } from '../parameters.ts'
import type { SplitBrainTrace } from '../protocol/trace.ts'
import { explainReusedToken, explainStaleWrite } from './accounts.ts'
import { historyFold, termStartedBy, type WriteHistory, writeSettledBy } from './history.ts'

const { start, next } = historyFold

export const claims: readonly Claim<SplitBrainSettings>[] = [
  {
    id: 'no-stale-write-accepted',
    kind: 'safety',
    title: { en: 'Fencing of stale leaders', fr: 'Fencing des leaders obsolètes' },
    sentence: {
      en: 'Once a new leader has contacted the storage, the storage accepts no write from an earlier leader.',
      fr: 'Dès qu’un nouveau leader a contacté le stockage, celui-ci n’accepte plus aucune écriture d’un leader précédent.',
    },
    assumes: {
      en: 'The storage checks tokens, and the latest token is never lost in a disk failure.',
      fr: 'Le stockage vérifie les jetons, et aucune panne de disque n’efface le dernier jeton.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'nobody-compares',
    promised: ({ fencing }) => fencing,
    monitor: () =>
      exercisedBy(
        (_, { state }) => state.counts.refused > 0,
        safetyMonitor<WriteHistory, SplitBrainTrace>(start, (writes, event, id, broken) => {
          if (writeSettledBy(event, writes)?.outcome === 'stale') broken(writes.current.id, id)
          return next(writes, event, id)
        }),
      ),
    explain: explainStaleWrite,
  },
  {
    id: 'generation-monotonic',
    kind: 'safety',
    title: { en: 'Monotonic fencing tokens', fr: 'Croissance stricte des fencing tokens' },
    sentence: {
      en: 'A server never becomes leader with a lower token than before, even after a restart. Two leaders never have the same token.',
      fr: 'Un serveur ne redevient jamais leader avec un jeton inférieur au précédent, même après un redémarrage. Deux leaders n’ont jamais le même jeton.',
    },
    assumes: {
      en: 'The latest token is never lost in a disk failure.',
      fr: 'Aucune panne de disque n’efface le dernier jeton.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'forgotten-number',
    promised: () => true,
    monitor: () =>
      exercisedBy(
        (_, { state }) => state.leaders.length > 1,
        safetyMonitor<WriteHistory, SplitBrainTrace>(start, (writes, event, id, broken) => {
          const now = termStartedBy(event, id)
          const before =
            now &&
            writes.leaders.find(({ node, token }) => (node === now.node ? token > now.token : token === now.token))
          if (before) broken(before.id, id)
          return next(writes, event, id)
        }),
      ),
    explain: explainReusedToken,
  },
]
