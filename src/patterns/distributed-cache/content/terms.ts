import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'cache-aside',
    name: { en: 'cache-aside', fr: 'cache-aside' },
    definition: {
      en: 'A caching strategy in which the application reads the database on a miss, stores the result in the cache, and deletes the entry after a write.',
      fr: 'Stratégie dans laquelle l’application lit la base en cas de miss, stocke le résultat dans le cache, et supprime l’entrée après une écriture.',
    },
    example: { pattern: 'distributed-cache', situation: 'hold-one-message' },
  },
  {
    id: 'write-through',
    name: { en: 'write-through', fr: 'write-through' },
    definition: {
      en: 'A caching strategy in which every write updates both the database and the cache.',
      fr: 'Stratégie dans laquelle chaque écriture met à jour à la fois la base et le cache.',
    },
    example: { pattern: 'distributed-cache', situation: 'two-writers' },
  },
  {
    id: 'cache-hit',
    name: { en: 'cache hit', fr: 'cache hit (succès de cache)' },
    definition: {
      en: 'A read that finds its value in the cache, and so does not need the database.',
      fr: 'Lecture qui trouve sa valeur dans le cache, et n’a donc pas besoin de la base.',
    },
    example: { pattern: 'distributed-cache', situation: 'hold-one-message' },
  },
  {
    id: 'cache-miss',
    name: { en: 'cache miss', fr: 'cache miss (défaut de cache)' },
    definition: {
      en: 'A read that does not find its value in the cache, and so must load it from the database.',
      fr: 'Lecture qui ne trouve pas sa valeur dans le cache, et doit donc la charger depuis la base.',
    },
    example: { pattern: 'distributed-cache', situation: 'stampede' },
  },
  {
    id: 'time-to-live',
    name: { en: 'time to live (TTL)', fr: 'TTL (durée de vie)' },
    forms: ['TTL'],
    definition: {
      en: 'The time after which an entry or a message expires and is discarded.',
      fr: 'Durée au bout de laquelle une entrée ou un message expire et disparaît.',
    },
    example: { pattern: 'distributed-cache', situation: 'never-runs-out' },
  },
  {
    id: 'cache-invalidation',
    name: { en: 'invalidation', fr: 'invalidation' },
    forms: ['cache invalidation'],
    definition: {
      en: 'Removing a cache entry because the data that it copies has changed.',
      fr: 'Suppression d’une entrée du cache parce que la donnée d’origine a changé.',
    },
    example: { pattern: 'distributed-cache', situation: 'lost-delete' },
  },
  {
    id: 'cache-stampede',
    name: { en: 'cache stampede (thundering herd)', fr: 'cache stampede (ruée sur la base)' },
    definition: {
      en: 'A burst of identical database queries that occurs when a popular cache entry disappears and all its readers reload it at once.',
      fr: 'Afflux de requêtes identiques vers la base, quand une entrée très demandée disparaît du cache et que tous ses lecteurs la rechargent en même temps.',
    },
    example: { pattern: 'distributed-cache', situation: 'stampede' },
  },
  {
    id: 'cache-warm-up',
    name: { en: 'cache warm-up', fr: 'préchauffage du cache (warm-up)' },
    definition: {
      en: 'Filling an empty cache in advance, so that its first readers do not all go to the database.',
      fr: 'Remplissage anticipé d’un cache vide, pour que ses premiers lecteurs ne sollicitent pas tous la base.',
    },
    example: { pattern: 'distributed-cache', situation: 'warm-up' },
  },
  {
    id: 'change-data-capture',
    name: { en: 'change data capture (CDC)', fr: 'change data capture (CDC, capture des changements)' },
    forms: ['CDC'],
    definition: {
      en: 'Publishing each change to a database as an event, so that other systems can keep their copies up to date.',
      fr: 'Publication de chaque modification d’une base sous forme d’événement, pour que d’autres systèmes tiennent leurs copies à jour.',
    },
    example: { pattern: 'distributed-cache', situation: 'behind-by-ten-seconds' },
  },
]
