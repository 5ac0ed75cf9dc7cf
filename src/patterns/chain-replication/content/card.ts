import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'chain-replication',
  family: 'replication',
  title: { en: 'Chain replication', fr: 'Réplication en chaîne' },
  summary: {
    en: 'Passes each write along a line of servers, and commits it at the last one. Reads are consistent, and a failed server is simply bypassed.',
    fr: 'Fait passer chaque écriture par une suite de serveurs, et la valide sur le dernier. Les lectures sont cohérentes, et il suffit de contourner un serveur en panne.',
  },
  synonyms: ['CRAQ', 'apportioned queries', 'head and tail', 'van Renesse', 'réplication chaînée', 'tête et queue'],
  symptoms: [
    {
      says: {
        en: 'One replica shows a write before it is committed',
        fr: 'Un réplica montre une écriture avant sa validation',
      },
      situation: 'uncommitted-read',
    },
    {
      says: {
        en: 'Writes hang after a replica was removed',
        fr: 'Les écritures restent bloquées après le retrait d’un réplica',
      },
      situation: 'no-resend',
    },
  ],
}
