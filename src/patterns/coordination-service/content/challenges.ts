import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, LOSS, violates } from '../../../pattern-parts/goals.ts'
import type { LockSettings } from '../parameters.ts'
import { LONG_WORK, queueUp } from './situations.ts'

export const challenges: readonly Challenge<LockSettings>[] = [
  {
    id: 'two-holders',
    title: { en: 'Get two lock holders', fr: 'Obtenez deux détenteurs du verrou' },
    task: {
      en: 'The clients ignore disconnections. With one network fault, make two of them believe that they hold the lock.',
      fr: 'Les clients ignorent les déconnexions. Avec une seule panne réseau, faites croire à deux d’entre eux qu’ils détiennent le verrou.',
    },
    hint: {
      en: 'When does @zk delete a znode that its owner has not released?',
      fr: 'Dans quel cas @zk supprime-t-il un znode que son propriétaire n’a pas libéré ?',
    },
    setup: {
      variant: 'predecessor',
      parameters: { ...LONG_WORK, stopOnDisconnect: false },
      untilMs: 14_000,
      interventions: queueUp(2),
    },
    limits: { most: 1, kinds: LOSS },
    goal: violates('mutual-exclusion'),
  },
  {
    id: 'lose-a-wake-up',
    title: { en: 'Cause a lost wake-up', fr: 'Provoquez un réveil perdu' },
    task: {
      en: 'The clients ignore the result of exists. With one brief delay, leave @c2 waiting for a lock that nobody holds.',
      fr: 'Les clients ignorent le résultat d’exists. Avec un seul retard passager, faites attendre @c2 alors que personne ne détient le verrou.',
    },
    hint: {
      en: 'What could happen between reading the queue and setting the watch?',
      fr: 'Que peut-il se passer entre la lecture de la file et la pose du watch ?',
    },
    secondHint: {
      en: 'Delay the Exists message of @c2 until @c1 has deleted its znode, but not so long that @c2 reconnects.',
      fr: 'Retardez le message Exists de @c2 jusqu’à ce que @c1 ait supprimé son znode, mais pas au point que @c2 se reconnecte.',
    },
    setup: {
      variant: 'predecessor',
      parameters: { requestRate: 0, recheck: false },
      untilMs: 16_000,
      interventions: ['ask c1 lock at 300ms', 'ask c2 lock at 900ms'],
    },
    limits: { most: 1, kinds: DELAY },
    goal: violates('lock-handover'),
  },
  {
    id: 'outrun-the-holder',
    title: { en: 'Defeat the safety margin', fr: 'Déjouez la marge de sécurité' },
    task: {
      en: 'Every safeguard is on, and you cannot pause a client. Use network faults and clock drift to get two holders.',
      fr: 'Toutes les protections sont activées, et vous ne pouvez mettre aucun client en pause. Obtenez deux détenteurs avec des pannes réseau et une dérive d’horloge.',
    },
    hint: {
      en: 'A holder that is cut off stops after 4 s, and its session expires after 6 s. Which clock measures each duration?',
      fr: 'Un détenteur isolé s’arrête au bout de 4 s, et sa session expire au bout de 6 s. Quelle horloge mesure chacune de ces durées ?',
    },
    secondHint: {
      en: 'Cut off @c1, and make its clock run at half speed.',
      fr: 'Isolez @c1, et faites tourner son horloge deux fois moins vite.',
    },
    setup: { variant: 'predecessor', parameters: LONG_WORK, untilMs: 14_000, interventions: queueUp(2) },
    limits: { most: 2, kinds: [...LOSS, 'drift'] },
    goal: violates('mutual-exclusion'),
  },
]
