import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'distributed-cache',
  family: 'data',
  title: { en: 'Distributed cache', fr: 'Cache distribué' },
  summary: {
    en: 'Keeps recent database results in a memory that all servers share. Reads become faster, but they may return stale data.',
    fr: 'Garde les résultats récents de la base dans une mémoire commune à tous les serveurs. Les lectures sont plus rapides, mais peuvent renvoyer des données obsolètes.',
  },
  synonyms: [
    'memcached',
    'Redis',
    'ElastiCache',
    'cache-aside',
    'lazy loading',
    'write-through',
    'cache invalidation',
    'cache stampede',
    'thundering herd',
    'dogpile',
    'lease',
    'TTL',
    'stale set',
    'invalidation de cache',
    'mise en cache',
    'ruée sur la base',
    'donnée périmée',
    'expiration',
    'caching',
    'caching service',
  ],
  symptoms: [
    {
      says: {
        en: 'I updated a price, but the site still shows the old one',
        fr: 'J’ai modifié un prix, mais le site affiche toujours l’ancien',
      },
      situation: 'late-store',
    },
    {
      says: {
        en: 'The database is overloaded whenever a popular cache entry expires',
        fr: 'La base est surchargée dès qu’une entrée très demandée expire',
      },
      situation: 'stampede',
    },
    {
      says: {
        en: 'The cache was cleared once, and the site never recovered',
        fr: 'Le cache a été vidé une fois, et le site ne s’en est pas remis',
      },
      situation: 'feeds-itself',
    },
  ],
  parts: [
    {
      id: 'event-fed-cache',
      title: { en: 'Event-fed cache', fr: 'Cache alimenté par événements' },
      summary: {
        en: 'Holds a full copy of the data and receives each change as an event, instead of polling the database every few minutes.',
        fr: 'Garde une copie complète des données et reçoit chaque changement sous forme d’événement, au lieu d’interroger la base à intervalles réguliers.',
      },
      synonyms: [
        'Kafka compacted topic',
        'polling',
        'warm-up',
        'cache en mémoire',
        'préchauffage',
        'warmup',
        'queue comme système d’événements',
      ],
      says: {
        en: 'The cached list of users is several minutes out of date',
        fr: 'La liste des utilisateurs en cache a plusieurs minutes de retard',
      },
      situation: 'behind-by-ten-seconds',
    },
  ],
}
