import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'api-gateway',
  family: 'edge',
  title: { en: 'API gateway', fr: 'API gateway (passerelle API)' },
  summary: {
    en: 'Gives clients a single entry point to many services. It authenticates each request, enforces rate limits and routes the request to the right service.',
    fr: 'Offre aux clients un point d’entrée unique, qui limite le débit, authentifie chaque requête et l’achemine vers le bon service.',
  },
  synonyms: [
    'gateway',
    'reverse proxy',
    'edge service',
    'Kong',
    'Spring Cloud Gateway',
    'Zuul',
    'Envoy',
    'authentication',
    'routing',
    '502 Bad Gateway',
    '503 Service Unavailable',
    '504 Gateway Timeout',
    'passerelle',
    'passerelle API',
    'point d’entrée unique',
    'routage',
    'integration patterns',
    'patterns d’intégration',
  ],
  symptoms: [
    {
      says: {
        en: 'The client got a 504, but the order went through',
        fr: 'Le client a reçu une erreur 504, mais la commande est passée',
      },
      situation: 'order-without-answer',
    },
    {
      says: {
        en: 'Every service is healthy, but the site is down',
        fr: 'Tous les services fonctionnent, mais le site est inaccessible',
      },
      situation: 'gateway-down',
    },
  ],
}
