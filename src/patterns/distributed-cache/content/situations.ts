// Ready-made runs for the lesson, and the counterexamples of the claims.

import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { CacheSettings } from '../parameters.ts'

/** Ten reads per second, with exact timing and no background writes. */
export const EXACT = { requestRate: 10, jitter: 0, arrivals: 'regular', writeShare: 0, ttl: 60 } as const

/**
 * The price changes while the first reader loads it. Without a delay, the old price is stored before the invalidation.
 */
const CHANGE = 'ask client put price=12 at 130ms'
/** The reader pauses after reading the old price, and stores it after the invalidation. */
export const STALL = [CHANGE, 'pause app1 from 165ms to 225ms']

/** A popular key that the database takes nearly a second to compute. */
export const HOT_KEY = { ...EXACT, requestRate: 100, serviceTime: 930, workers: 100, ttl: 3, leaseTime: 2000 }

/** Holds back all but the first request for a second, so that the cache is filled before the traffic starts. */
export const QUIET_START = 'traffic x0.01 from 0s to 995ms'
const WARM_START = [QUIET_START, 'ask client get key=price at 0s']

/**
 * A database that cannot handle the traffic without the cache. The cache starts warm, and is then invalidated once.
 */
export const ERROR_LOOP = {
  variant: 'cacheAside',
  parameters: { ...EXACT, requestRate: 100, serviceTime: 100, workers: 2, queue: 5, keepOnError: false },
  untilMs: 12_000,
  interventions: [
    'traffic x0.01 from 0s to 900ms',
    'ask client get key=price at 0s',
    'ask client invalidate key=price at 3s',
  ],
}

export const situations: readonly SituationSpec<CacheSettings>[] = [
  {
    id: 'time-saved',
    title: { en: 'A hit is faster than a miss', fr: 'Un hit est plus rapide qu’un miss' },
    summary: {
      en: 'A client reads the same price again and again. Only the first read has to wait for the database, until the cache entry expires.',
      fr: 'Un client lit plusieurs fois le même prix. Seule la première lecture doit attendre la base, tant que l’entrée du cache n’a pas expiré.',
    },
    tryThis: {
      en: 'Crash the cache. How long does a read take now?',
      fr: 'Faites planter le cache. Combien de temps prend alors une lecture ?',
    },
    showMe: {
      interventions: ['crash cache at 815ms'],
      fromMs: 815,
      answeredAtMs: 1700,
      answer: {
        en: '410 ms instead of 60 ms. The app waits 200 ms for the cache, and then has to query the database.',
        fr: '410 ms au lieu de 60 ms. L’appli attend le cache pendant 200 ms, puis doit interroger la base.',
      },
    },
    variant: 'cacheAside',
    parameters: { ...EXACT, requestRate: 4, latency: 15, serviceTime: 150, workers: 6, ttl: 3 },
    untilMs: 5000,
    interventions: [],
    atMs: 249,
    point: {
      mainEventMs: 295,
      madeAtMs: 815,
      says: {
        en: 'The miss had to wait for the database. The hits were four times faster.',
        fr: 'Le miss a dû attendre la base. Les hits ont été quatre fois plus rapides.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The cache answers most reads, and the database is only needed after a write or an expiry.',
      fr: 'Le cache répond à la plupart des lectures, et la base ne sert qu’après une écriture ou une expiration.',
    },
    tryThis: {
      en: 'Crash the cache. Do the reads fail, or only slow down?',
      fr: 'Faites planter le cache. Les lectures échouent-elles, ou sont-elles seulement plus lentes ?',
    },
    yourTurn: { speed: 0.25 },
    parameters: {
      requestRate: 3,
      arrivals: 'regular',
      latency: 60,
      jitter: 0,
      serviceTime: 120,
      writeShare: 5,
      ttl: 5,
      workers: 6,
    },
    untilMs: 15_000,
    atMs: 320,
    interventions: [],
  },
  {
    id: 'miss-then-hit',
    title: { en: 'A miss, then hits', fr: 'Un miss, puis des hits' },
    summary: {
      en: 'The first read finds the cache empty, so it loads the price from the database. The following reads get it from the cache, until the entry expires.',
      fr: 'La première lecture trouve le cache vide, et charge donc le prix depuis la base. Les suivantes l’obtiennent du cache, jusqu’à l’expiration de l’entrée.',
    },
    tryThis: {
      en: 'Crash the cache. Where do the reads go now?',
      fr: 'Faites planter le cache. Où vont alors les lectures ?',
    },
    showMe: {
      interventions: ['crash cache at 920ms'],
      fromMs: 920,
      answeredAtMs: 1700,
      answer: {
        en: 'To the database, once the app has waited 200 ms for the cache. They still succeed, but take 410 ms instead of 160 ms.',
        fr: 'Vers la base, après 200 ms passées à attendre le cache. Elles aboutissent toujours, mais en 410 ms au lieu de 160 ms.',
      },
    },
    variant: 'cacheAside',
    parameters: { ...EXACT, requestRate: 4, latency: 40, serviceTime: 50, workers: 6, ttl: 3 },
    untilMs: 10_000,
    interventions: [],
    atMs: 248,
    point: {
      mainEventMs: 370,
      madeAtMs: 920,
      says: {
        en: 'Only the first read reached the database. The cache answered the others.',
        fr: 'Seule la première lecture a atteint la base. Le cache a répondu aux autres.',
      },
    },
  },
  {
    id: 'late-store',
    title: { en: 'A race leaves a stale price', fr: 'Une race condition laisse un prix obsolète' },
    summary: {
      en: '@app1 reads €10 from the database, then pauses for 60 ms. Meanwhile, @app2 updates the price and invalidates the cache. @app1 then stores its stale €10.',
      fr: '@app1 lit 10 € dans la base, puis se fige 60 ms. Pendant ce temps, @app2 modifie le prix et invalide le cache. @app1 y stocke ensuite ses 10 €, devenus obsolètes.',
    },
    variant: 'cacheAside',
    parameters: EXACT,
    untilMs: 10_000,
    interventions: STALL,
    atMs: 88,
  },
  {
    id: 'hold-one-message',
    title: { en: 'Cause the race yourself', fr: 'Provoquez vous-même la race condition' },
    summary: {
      en: 'Nothing goes wrong in this run unless you step in. When @app1 sends a “set” message to the cache, press and hold that message to delay it. Then release the message and speed up the simulation. The old price stays in the cache.',
      fr: 'Tout se passe bien tant que vous n’intervenez pas. Quand @app1 envoie un message « set » au cache, retardez ce message par un appui long, puis relâchez-le. Accélérez ensuite la simulation : l’ancien prix reste dans le cache.',
    },
    variant: 'cacheAside',
    // With so few readers, no other load is in progress that could correct the entry.
    parameters: { ...EXACT, requestRate: 2 },
    untilMs: 10_000,
    interventions: ['ask client put price=12 at 530ms'],
    atMs: 545,
    speed: 0.005,
  },
  {
    id: 'lost-delete',
    title: { en: 'A lost invalidation', fr: 'Une invalidation perdue' },
    summary: {
      en: 'The database has the new price, but the invalidation never reaches the cache. The cache keeps serving the old price.',
      fr: 'La base contient le nouveau prix, mais l’invalidation n’atteint jamais le cache. Celui-ci continue de servir l’ancien prix.',
    },
    variant: 'leases',
    parameters: EXACT,
    untilMs: 10_000,
    interventions: ['ask client put price=12 at 2s', 'drop 100% on app2->cache from 2s to 2.1s'],
  },
  {
    id: 'delete-first',
    title: { en: 'Invalidating before the write', fr: 'Invalider avant d’écrire' },
    summary: {
      en: 'A read arrives after the invalidation but before the write. It loads the old price and puts it back in the cache.',
      fr: 'Une lecture arrive après l’invalidation, mais avant l’écriture. Elle charge l’ancien prix et le remet dans le cache.',
    },
    variant: 'deleteFirst',
    parameters: EXACT,
    untilMs: 10_000,
    interventions: ['ask client put price=12 at 1990ms'],
  },
  {
    id: 'two-writers',
    title: { en: 'Two concurrent writes', fr: 'Deux écritures concurrentes' },
    summary: {
      en: '@app1 writes €11, then @app2 writes €12. The two updates reach the cache in the opposite order, so the cache keeps €11.',
      fr: '@app1 écrit 11 €, puis @app2 écrit 12 €. Les deux mises à jour parviennent au cache dans l’ordre inverse : il garde donc 11 €.',
    },
    variant: 'writeThrough',
    parameters: EXACT,
    untilMs: 10_000,
    interventions: [
      'ask client put price=11 by=app1 at 2.01s',
      'ask client put price=12 by=app2 at 2.02s',
      'delay +50ms on app1->cache from 2.05s to 2.07s',
    ],
  },
  {
    id: 'late-store-refused',
    title: { en: 'A lease rejects a stale price', fr: 'Un bail écarte un prix obsolète' },
    summary: {
      en: '@app1 reads €10, then pauses. Meanwhile, an invalidation cancels its lease, so the cache rejects the stale price.',
      fr: '@app1 lit 10 €, puis se fige. Entre-temps, une invalidation annule son bail : le cache refuse donc le prix obsolète.',
    },
    variant: 'leases',
    parameters: EXACT,
    untilMs: 10_000,
    interventions: STALL,
  },
  {
    id: 'never-runs-out',
    demonstrates: ['expiry'],
    title: { en: 'A stale entry that never expires', fr: 'Une entrée obsolète qui n’expire jamais' },
    summary: {
      en: 'A race leaves a stale price in the cache. It would normally expire after 5 s, but expiry is off, so it stays indefinitely.',
      fr: 'Une race condition laisse un prix obsolète dans le cache. Il devrait expirer au bout de 5 s, mais l’expiration est désactivée : il reste donc indéfiniment.',
    },
    variant: 'cacheAside',
    parameters: { ...EXACT, ttl: 5, expiry: false },
    untilMs: 10_000,
    interventions: STALL,
  },
  {
    id: 'stampede',
    title: { en: 'Cache stampede', fr: 'Cache stampede (ruée sur la base)' },
    summary: {
      en: 'A price is read 100 times per second, and its cache entry expires. Until the first reader has reloaded it, every other reader queries the database too.',
      fr: 'Un prix est lu 100 fois par seconde, et son entrée dans le cache expire. Tant que le premier lecteur ne l’a pas rechargé, tous les autres interrogent aussi la base.',
    },
    variant: 'cacheAside',
    parameters: HOT_KEY,
    untilMs: 8000,
    interventions: WARM_START,
  },
  {
    id: 'one-for-all',
    title: { en: 'A lease prevents the stampede', fr: 'Un bail évite le cache stampede' },
    summary: {
      en: 'A popular cache entry expires, and one reader gets the lease to reload the price. The other readers wait, then find the price in the cache.',
      fr: 'Une entrée très demandée expire, et un seul lecteur obtient le bail pour recharger le prix. Les autres attendent, puis trouvent le prix dans le cache.',
    },
    variant: 'leases',
    parameters: HOT_KEY,
    untilMs: 8000,
    interventions: WARM_START,
  },
  {
    id: 'changes-too-often',
    title: { en: 'Frequent writes keep readers waiting', fr: 'Des écritures fréquentes font attendre les lecteurs' },
    summary: {
      en: 'The price changes four times per second, but the cache grants only one lease per second. The cache is usually empty, so readers must wait. Try turning on “Serve stale values”.',
      fr: 'Le prix change quatre fois par seconde, mais le cache n’accorde qu’un bail par seconde. Le cache est donc presque toujours vide, et les lecteurs attendent. Essayez d’activer « Servir les valeurs obsolètes ».',
    },
    variant: 'leases',
    parameters: { ...EXACT, requestRate: 20, writeShare: 20 },
    untilMs: 10_000,
    interventions: [],
  },
  {
    id: 'feeds-itself',
    demonstrates: ['keepOnError'],
    harmOutlastsViolations: true,
    title: { en: 'A stampede that never ends', fr: 'Un cache stampede sans fin' },
    summary: {
      en: 'One invalidation overloads the database, which starts to return errors. The app deletes the cache entry after each error, so the overload never ends.',
      fr: 'Une seule invalidation surcharge la base, qui se met à renvoyer des erreurs. L’application supprime l’entrée du cache à chaque erreur : la surcharge ne cesse donc jamais.',
    },
    ...ERROR_LOOP,
  },
  {
    id: 'behind-by-ten-seconds',
    title: { en: 'The event stream is cut', fr: 'Le flux d’événements est coupé' },
    summary: {
      en: 'For ten seconds, no event reaches the cache, so it serves a stale price. When the link is restored, the cache fetches the changes that it missed.',
      fr: 'Pendant dix secondes, aucun événement n’atteint le cache, qui sert donc un prix obsolète. Une fois le lien rétabli, il récupère les changements manqués.',
    },
    variant: 'eventFed',
    parameters: EXACT,
    untilMs: 15_000,
    interventions: ['cut db->cache from 2s to 12s', 'ask client put price=12 at 2.5s'],
  },
  {
    id: 'asks-now-and-then',
    demonstrates: ['events'],
    title: { en: 'Polling instead of events', fr: 'Polling au lieu d’événements' },
    summary: {
      en: 'The database sends no events, so the cache asks for changes every five seconds. After a write, the price is stale until the next poll.',
      fr: 'La base n’envoie pas d’événements : le cache lui demande donc les changements toutes les cinq secondes. Après une écriture, le prix reste obsolète jusqu’à la demande suivante.',
    },
    variant: 'eventFed',
    parameters: { ...EXACT, events: false },
    untilMs: 15_000,
    interventions: ['ask client put price=12 at 6s'],
  },
  {
    id: 'warm-up',
    title: { en: 'Cache warm-up', fr: 'Préchauffage du cache' },
    summary: {
      en: 'The cache crashes and loses its contents. When it restarts, it loads all prices from the database. It then applies each new event as before.',
      fr: 'Le cache plante et perd son contenu. Au redémarrage, il charge tous les prix depuis la base, puis recommence à appliquer les événements qu’il reçoit.',
    },
    variant: 'eventFed',
    parameters: { ...EXACT, keys: 5 },
    untilMs: 8000,
    interventions: [
      'crash cache at 2s',
      'ask client put price=12 at 2.5s',
      'restart cache at 3s',
      'ask client put price=13 at 5s',
    ],
  },
]
