import type { SettingsOf, SettingsWarning } from '../../pattern-api/parameter.ts'
import { commonParameters, number, safeguard, serverParameters, toggle } from '../../pattern-parts/parameters.ts'

/** How long an app waits for the cache before it carries on without it. */
export const CACHE_TIMEOUT_MS = 200

/** The variants in which readers fill the cache after a miss. */
export const LAZY_LOADING_VARIANTS = ['cacheAside', 'deleteFirst', 'writeThrough', 'leases']

export const parameters = [
  safeguard('expiry', {
    title: { en: 'Entries expire', fr: 'Expiration des entrées' },
    help: {
      en: 'Expiry limits how long an entry can be stale. If off, an entry that misses its invalidation can stay wrong forever.',
      fr: 'L’expiration limite le temps pendant lequel une entrée reste obsolète. Sans elle, une entrée qui manque son invalidation peut rester fausse indéfiniment.',
    },
    variants: LAZY_LOADING_VARIANTS,
  }),
  safeguard('keepOnError', {
    title: { en: 'Keep entries on database errors', fr: 'Garder les entrées en cas d’erreur' },
    help: {
      en: 'If off, an app deletes the cache entry whenever the database returns an error. The misses that follow keep an overloaded database from recovering.',
      fr: 'Sans cette protection, l’application supprime l’entrée du cache dès que la base renvoie une erreur. Les défauts de cache qui s’ensuivent empêchent une base surchargée de se rétablir.',
    },
    variants: LAZY_LOADING_VARIANTS,
  }),
  safeguard('events', {
    title: { en: 'Change events', fr: 'Événements de modification' },
    help: {
      en: 'The database sends each change to the cache. If off, the cache polls the database, and serves stale values until its next poll.',
      fr: 'La base envoie chaque changement au cache. Sinon, le cache l’interroge à intervalles réguliers, et sert entre-temps des valeurs obsolètes.',
    },
    variants: ['eventFed'],
  }),
  number('ttl', 's', [1, 600], 10, {
    title: { en: 'Time to live (TTL)', fr: 'Durée de vie (TTL)' },
    help: {
      en: 'How long the cache keeps an entry before it expires (the EX option in Redis).',
      fr: 'Durée pendant laquelle le cache garde une entrée avant qu’elle expire (option EX de Redis).',
    },
    variants: LAZY_LOADING_VARIANTS,
  }),
  number('ttlSpread', '%', [0, 50], 0, {
    title: { en: 'TTL jitter', fr: 'Jitter du TTL' },
    help: {
      en: 'Each entry’s TTL varies at random by up to this percentage, so that entries do not all expire together.',
      fr: 'Le TTL de chaque entrée varie au hasard, dans la limite de ce pourcentage, pour que les entrées n’expirent pas toutes ensemble.',
    },
    variants: LAZY_LOADING_VARIANTS,
  }),
  number('leaseTime', 'ms', [100, 10_000, 100], 1000, {
    title: { en: 'Lease duration', fr: 'Durée d’un bail' },
    help: {
      en: 'After granting a lease for a key, the cache waits this long before it grants another. Facebook uses 10 s.',
      fr: 'Après avoir accordé un bail sur une clé, le cache attend cette durée avant d’en accorder un autre. Facebook utilise 10 s.',
    },
    variants: ['leases'],
  }),
  toggle('oldCopies', false, {
    title: { en: 'Serve stale values', fr: 'Servir les valeurs obsolètes' },
    help: {
      en: 'While one reader reloads a value, the others receive the old value instead of waiting. This only applies after an invalidation, and only until the old value’s TTL expires.',
      fr: 'Pendant qu’un lecteur recharge une valeur, les autres reçoivent l’ancienne au lieu d’attendre. Cela ne vaut qu’après une invalidation, et tant que le TTL de l’ancienne valeur n’est pas écoulé.',
    },
    variants: ['leases'],
  }),
  number('pollInterval', 's', [1, 60], 5, {
    title: { en: 'Polling interval', fr: 'Intervalle de polling' },
    help: {
      en: 'How often the cache asks for changes when events are off. One second here stands for a minute in a real system.',
      fr: 'Quand les événements sont désactivés, le cache demande les changements à la base à cet intervalle. Une seconde représente ici une minute d’un vrai système.',
    },
    variants: ['eventFed'],
  }),
  number('keys', null, [1, 20], 1, {
    title: { en: 'Number of prices', fr: 'Nombre de prix' },
    help: {
      en: 'The number of keys in the database. They are named price, price2, price3 and so on.',
      fr: 'Nombre de clés dans la base. Elles s’appellent price, price2, price3, etc.',
    },
  }),
  number('writeShare', '%', [0, 20], 1, {
    title: { en: 'Share of writes', fr: 'Part des écritures' },
    help: {
      en: 'The percentage of requests that update a price. All other requests are reads.',
      fr: 'Pourcentage des requêtes qui modifient un prix. Toutes les autres sont des lectures.',
    },
  }),
  ...commonParameters({ requestRate: 20, requestRateMax: 100, latency: 10, jitter: 2 }),
  ...serverParameters({ serviceTimeMs: 20, workers: 20, queue: 100 }),
]

export type CacheSettings = SettingsOf<typeof parameters>

export function warnings(settings: CacheSettings, variant: string): readonly SettingsWarning<CacheSettings>[] {
  const { latency, serviceTime, leaseTime, expiry, ttl } = settings
  const loadMs = 4 * latency + serviceTime
  const slowCache: SettingsWarning<CacheSettings> = {
    parameters: ['latency'],
    text: {
      en: `An app waits only ${CACHE_TIMEOUT_MS} ms for the cache, which is not enough for a round trip, so reads go to the database. Set the latency below ${CACHE_TIMEOUT_MS / 2} ms.`,
      fr: `Une application n’attend le cache que ${CACHE_TIMEOUT_MS} ms, ce qui ne suffit pas pour un aller-retour : les lectures vont donc à la base. Choisissez une latence inférieure à ${CACHE_TIMEOUT_MS / 2} ms.`,
    },
  }
  const shortLease: SettingsWarning<CacheSettings> = {
    parameters: ['leaseTime', 'serviceTime', 'latency'],
    text: {
      en: `Loading a value takes about ${loadMs} ms, which outlasts the lease. Under steady traffic, each lease is replaced before it is used and the cache stays empty. Choose a longer lease.`,
      fr: `Charger une valeur prend environ ${loadMs} ms, soit plus que le bail. Sous un trafic soutenu, chaque bail est remplacé avant d’avoir servi et le cache reste vide. Choisissez un bail plus long.`,
    },
  }
  const longLease: SettingsWarning<CacheSettings> = {
    parameters: ['leaseTime', 'ttl'],
    text: {
      en: 'Values expire sooner than the cache grants a new lease, so readers have to wait for the next one. Choose a lease shorter than the TTL.',
      fr: 'Les valeurs expirent avant que le cache n’accorde un nouveau bail : les lecteurs doivent donc attendre le suivant. Choisissez un bail plus court que le TTL.',
    },
  }
  return [
    ...(variant === 'leases' && expiry && leaseTime > 1000 * ttl ? [longLease] : []),
    ...(2 * latency >= CACHE_TIMEOUT_MS ? [slowCache] : []),
    ...(variant === 'leases' && loadMs > leaseTime ? [shortLease] : []),
  ]
}
