import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'goodput',
    name: { en: 'goodput', fr: 'débit utile (goodput)' },
    definition: {
      en: 'The number of requests per second that get a successful response in time to be useful.',
      fr: 'Nombre de requêtes par seconde qui aboutissent assez tôt pour que leur réponse soit utile.',
    },
    example: { pattern: 'load-shedding', situation: 'collapse' },
  },
  {
    id: 'offered-load',
    name: { en: 'offered load', fr: 'charge offerte' },
    definition: {
      en: 'The number of requests per second that clients send, whether or not the server can handle them.',
      fr: 'Nombre de requêtes par seconde qu’envoient les clients, que le serveur puisse les traiter ou non.',
    },
    example: { pattern: 'load-shedding', situation: 'rising-traffic' },
  },
  {
    id: 'criticality',
    name: { en: 'criticality', fr: 'criticité' },
    definition: {
      en: 'A label on a request that says how much it matters, so that an overloaded server can shed the least important first.',
      fr: 'Étiquette qui indique l’importance d’une requête, pour qu’un serveur surchargé refuse d’abord les moins importantes.',
    },
    example: { pattern: 'load-shedding', situation: 'critical-shed' },
  },
  {
    id: 'controlled-delay',
    name: { en: 'controlled delay (CoDel)', fr: 'délai contrôlé (CoDel)' },
    definition: {
      en: 'Limiting how long requests wait in a queue, with a tighter limit once the queue has stopped draining.',
      fr: 'Limitation du temps d’attente dans une file, qui devient plus stricte quand la file ne se vide plus.',
    },
    example: { pattern: 'load-shedding', situation: 'controlled-delay' },
  },
  {
    id: 'adaptive-lifo',
    name: { en: 'adaptive LIFO', fr: 'LIFO adaptatif' },
    definition: {
      en: 'Serving the newest request first while a queue is congested, because its client is the most likely to be still waiting.',
      fr: 'Traitement de la requête la plus récente en premier quand la file est congestionnée, car son client a le plus de chances d’attendre encore.',
    },
    example: { pattern: 'load-shedding', situation: 'controlled-delay' },
  },
]
