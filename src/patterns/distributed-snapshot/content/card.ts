import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'distributed-snapshot',
  family: 'coordination',
  title: { en: 'Distributed snapshot', fr: 'Snapshot distribué' },
  summary: {
    en: 'Records a consistent state of the whole system, including the messages in transit, without stopping it and without a shared clock.',
    fr: 'Enregistre un état cohérent de tout le système, messages en transit compris, sans l’arrêter et sans horloge commune.',
  },
  synonyms: [
    'Chandy-Lamport',
    'global snapshot',
    'global state',
    'consistent cut',
    'marker',
    'coordinated checkpointing',
    'checkpoint barrier',
    'Flink',
    'instantané distribué',
    'instantané global',
    'état global',
    'coupe cohérente',
    'coupure cohérente',
    'marqueur',
  ],
  symptoms: [
    {
      says: {
        en: 'Every server’s figure is right, but the total is wrong',
        fr: 'Le chiffre de chaque serveur est juste, mais le total est faux',
      },
      situation: 'polling-counts-twice',
    },
    {
      says: { en: 'The backup misses the messages in transit', fr: 'La sauvegarde oublie les messages en transit' },
      situation: 'balances-only',
    },
    {
      says: { en: 'A checkpoint never finishes', fr: 'Un checkpoint ne se termine jamais' },
      situation: 'lost-marker',
    },
  ],
}
