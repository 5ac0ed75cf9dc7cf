import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'coordination-service',
  family: 'coordination',
  title: { en: 'Coordination service (ZooKeeper)', fr: 'Service de coordination (ZooKeeper)' },
  summary: {
    en: 'Builds a lock from a queue of numbered entries that vanish with their owners. Each release wakes only the next client.',
    fr: 'Construit un verrou avec une file d’entrées numérotées, qui disparaissent avec leur propriétaire. Chaque libération ne réveille que le client suivant.',
  },
  synonyms: [
    'ZooKeeper',
    'Curator',
    'znode',
    'ephemeral node',
    'lock recipe',
    'herd effect',
    'nœud éphémère',
    'effet de troupeau',
  ],
  symptoms: [
    {
      says: { en: 'A crashed process never releases its lock', fr: 'Un processus planté ne libère jamais son verrou' },
      situation: 'abandoned-lock',
    },
    {
      says: {
        en: 'Every waiting client wakes up at each release',
        fr: 'Chaque libération réveille tous les clients en attente',
      },
      situation: 'herd-effect',
    },
    {
      says: {
        en: 'A client keeps working after its session has expired',
        fr: 'Un client travaille encore après l’expiration de sa session',
      },
      situation: 'two-holders',
    },
  ],
}
