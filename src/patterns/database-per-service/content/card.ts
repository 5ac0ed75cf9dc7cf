import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'database-per-service',
  family: 'data',
  title: { en: 'Database per service', fr: 'Base de données par service' },
  summary: {
    en: 'Gives each service its own database, so that it cannot slow down or break the others. In exchange, joins and transactions no longer span services.',
    fr: 'Donne à chaque service sa propre base, pour qu’il ne puisse ni ralentir ni casser les autres. En contrepartie, on perd les jointures et les transactions entre services.',
  },
  synonyms: [
    'shared database',
    'microservices',
    'connection pool',
    'schema change',
    'migration',
    'data ownership',
    'base de données par service',
    'base de données partagée',
    'polyglot persistence',
    'noisy neighbour',
    'noisy neighbor',
    'join',
    'database',
    'base partagée',
    'base de données',
    'pool de connexions',
    'changement de schéma',
    'jointure',
    'voisin bruyant',
  ],
  symptoms: [
    {
      says: { en: 'A slow report blocks every order', fr: 'Un rapport lent bloque toutes les commandes' },
      situation: 'one-slow-report',
    },
    {
      says: {
        en: 'One team’s schema change breaks another team’s service',
        fr: 'Le changement de schéma d’une équipe casse le service d’une autre',
      },
      situation: 'a-column-renamed',
    },
    {
      says: { en: 'An order is stored without its payment', fr: 'Une commande est enregistrée sans son paiement' },
      situation: 'bought-and-not-paid',
    },
  ],
}
