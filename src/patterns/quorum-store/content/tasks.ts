import type { Challenge } from '../../../pattern-api/challenge.ts'
import { endsWith, onlySettings } from '../../../pattern-parts/goals.ts'
import type { QuorumSettings } from '../parameters.ts'

export const tasks: readonly Challenge<QuorumSettings>[] = [
  {
    id: 'overlap-the-quorums',
    title: {
      en: 'Which quorum sizes prevent stale reads?',
      fr: 'Quelles tailles de quorum évitent les lectures périmées ?',
    },
    task: {
      en: 'There are three replicas. With R = 1 and W = 1, many reads miss the latest write. Prevent stale reads. Then state the general rule, and say which sizes would survive the crash of a replica.',
      fr: 'Il y a trois réplicas. Avec R = 1 et W = 1, de nombreuses lectures ne voient pas la dernière écriture. Évitez les lectures périmées. Énoncez ensuite la règle générale, et indiquez quelles tailles résisteraient au crash d’un réplica.',
    },
    hint: {
      en: 'A read must reach a replica that took part in the write.',
      fr: 'Une lecture doit atteindre un réplica qui a participé à l’écriture.',
    },
    setup: {
      variant: 'cassandra',
      parameters: {
        replicas: 3,
        requestRate: 10,
        jitter: 0,
        readRepair: 'off',
        hintedHandoff: false,
        antiEntropy: 0,
        R: 1,
        W: 1,
        fanOut: 'quorum',
        latency: 5,
      },
      seed: 1,
      untilMs: 10_000,
    },
    limits: onlySettings('R', 'W'),
    goal: endsWith('staleReads', { max: 0 }, { en: 'no read is stale', fr: 'aucune lecture n’est périmée' }),
  },
]
