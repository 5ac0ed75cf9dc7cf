// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { NETWORK, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'wrong-order',
    title: { en: 'Deploy in the wrong order', fr: 'Déployez dans le mauvais ordre' },
    task: {
      en: 'The new schema is backward compatible. With one upgrade, make a consumer refuse a message.',
      fr: 'Le nouveau schéma est compatible en arrière. Par une seule mise à jour, faites refuser un message à un consommateur.',
    },
    hint: {
      en: 'Backward means that new readers understand old messages. It says nothing of old readers.',
      fr: 'En arrière veut dire que les nouveaux lecteurs comprennent les anciens messages. Cela ne dit rien des anciens lecteurs.',
    },
    setup: { variant: 'backward', untilMs: 5000 },
    limits: { most: 1, kinds: ['do'] },
    goal: violates('no-message-refused'),
  },
  {
    id: 'right-order-still-fails',
    title: { en: 'Spoil a correct rollout', fr: 'Gâchez un déploiement correct' },
    task: {
      en: 'Producers are upgraded at 2 s and consumers at 4 s, as forward compatibility demands. Have a message refused all the same.',
      fr: 'Les producteurs sont mis à jour à 2 s et les consommateurs à 4 s, comme le veut la compatibilité en avant. Faites quand même refuser un message.',
    },
    hint: {
      en: 'The order is safe only if the old messages were read before the readers change.',
      fr: 'Cet ordre n’est sûr que si les anciens messages sont lus avant que les lecteurs changent.',
    },
    setup: {
      variant: 'forward',
      untilMs: 7000,
      interventions: ['do p1 upgrade at 2s', 'do p2 upgrade at 2s', 'do c1 upgrade at 4s', 'do c2 upgrade at 4s'],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('no-message-refused'),
  },
  {
    id: 'two-steps-apart',
    title: { en: 'Break full compatibility', fr: 'Brisez la compatibilité complète' },
    task: {
      en: 'Each version can read the one before it and the one after. Make a consumer refuse a message.',
      fr: 'Chaque version lit la précédente et la suivante. Faites refuser un message à un consommateur.',
    },
    hint: {
      en: 'Compatible with its neighbour is not compatible with all.',
      fr: 'Compatible avec sa voisine ne veut pas dire compatible avec toutes.',
    },
    setup: { variant: 'full', parameters: { compatibility: 'full' }, untilMs: 6000 },
    limits: { most: 3, kinds: ['do'] },
    goal: violates('no-message-refused'),
  },
]
