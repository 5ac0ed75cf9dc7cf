import type { Challenge } from '../../../pattern-api/challenge.ts'
import { NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { VersioningSettings } from '../parameters.ts'

export const challenges: readonly Challenge<VersioningSettings>[] = [
  {
    id: 'wrong-order',
    title: { en: 'Deploy in the wrong order', fr: 'Déployez dans le mauvais ordre' },
    task: {
      en: 'The new schema is backward compatible. Make a consumer reject a message by upgrading just one node.',
      fr: 'Le nouveau schéma est rétrocompatible. Mettez à jour un seul nœud, de sorte qu’un consommateur rejette un message.',
    },
    hint: {
      en: 'Backward compatibility means that new consumers can read old messages. It does not mean that old consumers can read new messages.',
      fr: 'La rétrocompatibilité signifie que les nouveaux consommateurs lisent les anciens messages. Elle ne garantit pas que les anciens consommateurs lisent les nouveaux messages.',
    },
    setup: { variant: 'backward', untilMs: 5000 },
    limits: { most: 1, kinds: ['do'] },
    goal: violates('no-message-refused'),
  },
  {
    id: 'right-order-still-fails',
    title: { en: 'Break a correct rollout', fr: 'Faites échouer un déploiement correct' },
    task: {
      en: 'The producers are upgraded at 2 s and the consumers at 4 s, which is the right order. Make a consumer reject a message anyway.',
      fr: 'Les producteurs sont mis à jour à 2 s et les consommateurs à 4 s, ce qui est le bon ordre. Amenez quand même un consommateur à rejeter un message.',
    },
    hint: {
      en: 'This order only works if the consumers have read all the old messages before they are upgraded.',
      fr: 'Cet ordre ne fonctionne que si les consommateurs ont lu tous les anciens messages avant leur mise à jour.',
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
    title: { en: 'Break full compatibility', fr: 'Déjouez la compatibilité totale' },
    task: {
      en: 'Each schema version is compatible with the previous one and with the next. Make a consumer reject a message.',
      fr: 'Chaque version du schéma est compatible avec la précédente et avec la suivante. Amenez un consommateur à rejeter un message.',
    },
    hint: {
      en: 'Is version 3 compatible with version 1?',
      fr: 'La version 3 est-elle compatible avec la version 1 ?',
    },
    setup: { variant: 'full', parameters: { compatibility: 'full' }, untilMs: 6000 },
    limits: { most: 3, kinds: ['do'] },
    goal: violates('no-message-refused'),
  },
]
