import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, ends, times, violates } from '../../../pattern-parts/goals.ts'
import type { TimeoutSettings } from '../parameters.ts'

export const challenges: readonly Challenge<TimeoutSettings>[] = [
  {
    id: 'work-for-nobody',
    title: { en: 'Cause wasted work', fr: 'Provoquez du travail inutile' },
    task: {
      en: 'Each caller has its own timeout. Keep a server busy with a call that the client has already abandoned.',
      fr: 'Chaque appelant a son propre timeout. Occupez un serveur avec un appel que le client a déjà abandonné.',
    },
    hint: {
      en: 'The client times out after 1 s, but the servers wait for 3 s.',
      fr: 'Le timeout du client est de 1 s, celui des serveurs de 3 s.',
    },
    setup: { variant: 'fixed', untilMs: 6000 },
    limits: { most: 1, kinds: ['slow', 'slowCall'] },
    goal: violates('no-work-for-nobody'),
  },
  {
    id: 'one-slow-call',
    title: { en: 'Make six requests fail with one message', fr: 'Faites échouer six requêtes avec un seul message' },
    task: {
      en: 'Each server has a single worker. Delay or drop one message so that six requests fail or time out.',
      fr: 'Chaque serveur n’a qu’un worker. Provoquez le retard ou la perte d’un seul message pour que six requêtes échouent ou expirent.',
    },
    hint: {
      en: 'What happens to the other calls while a worker waits for a response?',
      fr: 'Que deviennent les autres appels pendant qu’un worker attend une réponse ?',
    },
    secondHint: {
      en: 'Block a worker. The calls queued behind it are processed even after the client has timed out.',
      fr: 'Bloquez un worker. Les appels en file d’attente seront traités même après le timeout du client.',
    },
    setup: { variant: 'fixed', parameters: { requestRate: 2, arrivals: 'regular' }, untilMs: 10_000 },
    limits: { most: 1, kinds: ['delayMessage', 'dropMessage'] },
    goal: times(6, ends('fail', 'unknown'), {
      en: 'six requests fail or time out',
      fr: 'six requêtes échouent ou expirent',
    }),
  },
  {
    id: 'beat-the-deadline',
    title: { en: 'Keep a server working past the deadline', fr: 'Faites travailler un serveur après la deadline' },
    task: {
      en: 'The deadline is propagated with every call. Even so, keep a server working after the client has timed out.',
      fr: 'La deadline est propagée à chaque appel. Faites malgré tout travailler un serveur après le timeout du client.',
    },
    hint: {
      en: 'Slow work gets cancelled. Which part of the elapsed time is never deducted from the budget?',
      fr: 'Un traitement lent est annulé. Quelle part du temps écoulé n’est jamais déduite du budget ?',
    },
    setup: { variant: 'deadline', untilMs: 6000 },
    limits: { most: 1, kinds: DELAY },
    goal: violates('no-work-for-nobody'),
  },
]
