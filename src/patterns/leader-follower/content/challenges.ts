import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, LOSS, NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { ReplicationSettings } from '../parameters.ts'

export const challenges: readonly Challenge<ReplicationSettings>[] = [
  {
    id: 'miss-your-own-write',
    title: { en: 'Hide a write from its author', fr: 'Cachez une écriture à son auteur' },
    task: {
      en: 'The client writes x=1 at 1 s, and reads x from @f1 at 2 s. Make that read fail to return x=1.',
      fr: 'Le client écrit x=1 à 1 s, puis lit x sur @f1 à 2 s. Faites en sorte que cette lecture ne renvoie pas x=1.',
    },
    hint: {
      en: 'Which servers have the write at the moment when it is acknowledged?',
      fr: 'Quels serveurs possèdent l’écriture au moment où elle est confirmée ?',
    },
    secondHint: {
      en: 'The leader acknowledges the write without waiting for its followers. Delay the copy that it sends to @f1.',
      fr: 'Le leader acquitte l’écriture sans attendre ses followers. Retardez la copie qu’il envoie à @f1.',
    },
    setup: {
      variant: 'async',
      parameters: { readFromLeader: false, requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client put x=1 at 1s', 'ask client get key=x by=f1 at 2s'],
    },
    limits: { most: 1, kinds: DELAY },
    goal: violates('read-your-writes'),
  },
  {
    id: 'time-runs-backwards',
    title: { en: 'Break monotonic reads', fr: 'Violez la garantie de lectures monotones' },
    task: {
      en: 'The client reads from @f1, then from @f2. Make the second read return an older value than the first.',
      fr: 'Le client lit sur @f1, puis sur @f2. Faites en sorte que la seconde lecture renvoie une valeur plus ancienne que la première.',
    },
    hint: {
      en: 'Do all the followers have the same replication lag?',
      fr: 'Le retard de réplication est-il le même pour tous les serveurs ?',
    },
    secondHint: {
      en: 'The write at 1.5 s must reach @f1, but not @f2.',
      fr: 'L’écriture faite à 1,5 s doit atteindre @f1, mais pas @f2.',
    },
    setup: {
      variant: 'async',
      parameters: { readFromLeader: false, requestRate: 0 },
      untilMs: 5000,
      interventions: [
        'ask client put x=1 at 500ms',
        'ask client put x=2 at 1500ms',
        'ask client get key=x by=f1 at 2500ms',
        'ask client get key=x by=f2 at 3s',
      ],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('monotonic-reads'),
  },
  {
    id: 'semi-sync-gives-up',
    title: { en: 'Lose a semi-synchronous write', fr: 'Perdez une écriture en semi-synchrone' },
    task: {
      en: 'The leader waits up to 1 s for a follower before it acknowledges a write. Cause a failover that loses an acknowledged write.',
      fr: 'Le leader attend un follower pendant 1 s au plus avant d’acquitter une écriture. Provoquez un failover qui fait perdre une écriture acquittée.',
    },
    hint: {
      en: 'What does the leader do once that second is over?',
      fr: 'Que fait le leader une fois cette seconde écoulée ?',
    },
    secondHint: {
      en: 'After the timeout, the leader acknowledges writes that no follower has. First cut the leader off from its followers. Wait until it acknowledges a write, then crash it.',
      fr: 'Après le timeout, le leader acquitte des écritures qu’aucun follower ne possède. Isolez le leader de ses followers, attendez qu’il acquitte une écriture, puis faites-le planter.',
    },
    setup: { variant: 'semiSync', parameters: { timeout: 1000, requestRate: 2 }, untilMs: 9000 },
    limits: { most: 3, kinds: ['crash', ...LOSS] },
    goal: violates('acked-survives-failover'),
  },
]
