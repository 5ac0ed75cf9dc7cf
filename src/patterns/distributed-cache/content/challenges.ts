import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, inOrder, LOSS, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { CacheSettings } from '../parameters.ts'
import type { CacheTrace } from '../protocol/trace.ts'

const { happens } = typedConditions<CacheTrace>()

export const challenges: readonly Challenge<CacheSettings>[] = [
  {
    id: 'stampede',
    title: { en: 'Start a cache stampede', fr: 'Déclenchez un cache stampede' },
    task: {
      en: 'The cached price expires every 2 s. Make two requests load it from the database at the same time.',
      fr: 'Le prix en cache expire toutes les 2 s. Faites en sorte que deux requêtes le chargent en même temps depuis la base.',
    },
    hint: {
      en: 'How long does the cache stay empty after the price expires, and what does that depend on?',
      fr: 'Combien de temps le cache reste-t-il vide après l’expiration du prix, et de quoi cette durée dépend-elle ?',
    },
    secondHint: {
      en: 'A read arrives every 250 ms. Slow the database down so that it takes longer than that to respond.',
      fr: 'Une lecture arrive toutes les 250 ms. Ralentissez la base pour qu’elle mette plus longtemps que cela à répondre.',
    },
    setup: {
      variant: 'cacheAside',
      parameters: { requestRate: 4, arrivals: 'regular', writeShare: 0, ttl: 2 },
      untilMs: 6000,
    },
    limits: { most: 1, kinds: ['slow', 'slowCall'] },
    goal: violates('one-loader-per-key'),
  },
  {
    id: 'stale-despite-leases',
    title: { en: 'Keep a stale price despite leases', fr: 'Gardez un prix obsolète malgré les baux' },
    task: {
      en: 'The price changes in the database at 2 s. Make the cache keep serving the old price.',
      fr: 'Le prix change dans la base à 2 s. Faites en sorte que le cache continue de servir l’ancien prix.',
    },
    hint: {
      en: 'How does the cache learn that the price has changed?',
      fr: 'Comment le cache apprend-il que le prix a changé ?',
    },
    secondHint: {
      en: 'The cache only learns about the change from the “delete” message that @app1 sends. Keep that message from arriving.',
      fr: 'Le cache n’apprend le changement que grâce au message « delete » envoyé par @app1. Empêchez ce message d’arriver.',
    },
    setup: {
      variant: 'leases',
      parameters: { requestRate: 2, writeShare: 0, ttl: 60 },
      untilMs: 8000,
      interventions: ['ask client put price=12 by=app1 at 2s'],
    },
    limits: { most: 1, kinds: LOSS },
    goal: violates('never-stale-for-good'),
  },
  {
    id: 'late-set',
    title: { en: 'Store a stale price after the invalidation', fr: 'Stockez un prix obsolète après l’invalidation' },
    task: {
      en: 'A read starts at 1 s, and a write at 1.3 s. Leave the old price in the cache, even though the writer’s invalidation arrives.',
      fr: 'Une lecture commence à 1 s, et une écriture à 1,3 s. Faites en sorte que le cache reçoive bien l’invalidation, mais contienne quand même l’ancien prix à la fin.',
    },
    hint: {
      en: 'An invalidation only removes what the cache already holds. Who puts the price there, and when?',
      fr: 'Une invalidation ne supprime que ce qui est déjà dans le cache. Qui y place le prix, et quand ?',
    },
    secondHint: {
      en: '@app1 reads the old price, then stores it in the cache with a “set” message. Delay that message until after the invalidation.',
      fr: '@app1 lit l’ancien prix, puis le stocke dans le cache par un message « set ». Retardez ce message pour qu’il arrive après l’invalidation.',
    },
    setup: {
      variant: 'cacheAside',
      parameters: { requestRate: 0, ttl: 60 },
      untilMs: 8000,
      interventions: ['ask client get key=price by=app1 at 1s', 'ask client put price=12 by=app2 at 1300ms'],
    },
    limits: { most: 1, kinds: [...DELAY, 'pause'] },
    goal: inOrder(
      once(
        happens('message.delivered', ({ message }) => message.type === 'delete'),
        { en: 'the invalidation reaches the cache', fr: 'l’invalidation parvient au cache' },
      ),
      violates('never-stale-for-good'),
    ),
  },
]
