import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'throttling',
    name: { en: 'throttling', fr: 'throttling (bridage)' },
    forms: ['bridage'],
    definition: {
      en: 'Rejecting or delaying a client’s requests because it has exceeded its rate limit.',
      fr: 'Fait de rejeter ou de retarder les requêtes d’un client qui dépasse sa limite de débit.',
    },
    example: { pattern: 'rate-limiter', situation: 'rush' },
  },
  {
    id: 'token-bucket',
    name: { en: 'token bucket', fr: 'seau à jetons (token bucket)' },
    definition: {
      en: 'A rate limiter in which each request takes a token from a bucket that is refilled at a constant rate.',
      fr: 'Limiteur de débit dans lequel chaque requête consomme un jeton, pris dans un seau qui se remplit à débit constant.',
    },
    example: { pattern: 'rate-limiter', situation: 'rush' },
  },
  {
    id: 'refill-rate',
    name: { en: 'refill rate', fr: 'débit de remplissage (refill rate)' },
    definition: {
      en: 'The number of tokens added to a token bucket per second, which sets the long-term request rate.',
      fr: 'Nombre de jetons ajoutés chaque seconde à un seau à jetons, qui fixe le débit autorisé sur la durée.',
    },
    example: { pattern: 'rate-limiter', situation: 'rush' },
  },
  {
    id: 'burst',
    name: { en: 'burst', fr: 'rafale (burst)' },
    definition: {
      en: 'A group of requests that arrive almost at the same time, well above the average rate.',
      fr: 'Groupe de requêtes qui arrivent presque en même temps, bien au-delà du débit moyen.',
    },
    example: { pattern: 'rate-limiter', situation: 'one-page-ten-images' },
  },
  {
    id: 'leaky-bucket',
    name: { en: 'leaky bucket', fr: 'seau percé (leaky bucket)' },
    definition: {
      en: 'A rate limiter that queues requests, forwards them at a constant rate, and rejects those that find the queue full.',
      fr: 'Limiteur de débit qui met les requêtes en file, les transmet à débit constant et rejette celles qui trouvent la file pleine.',
    },
    example: { pattern: 'rate-limiter', situation: 'burst-is-not-a-second' },
  },
  {
    id: 'traffic-shaping',
    name: { en: 'traffic shaping', fr: 'lissage du trafic (traffic shaping)' },
    definition: {
      en: 'Delaying requests so that bursts become a steady flow.',
      fr: 'Fait de retarder des requêtes pour transformer les rafales en un flux régulier.',
    },
    example: { pattern: 'rate-limiter', situation: 'burst-is-not-a-second' },
  },
  {
    id: 'fixed-window',
    name: { en: 'fixed window', fr: 'fenêtre fixe (fixed window)' },
    definition: {
      en: 'A rate limiter that counts requests in consecutive periods of equal length, and resets its counter at the start of each.',
      fr: 'Limiteur de débit qui compte les requêtes par périodes consécutives de même durée, et remet son compteur à zéro au début de chacune.',
    },
    example: { pattern: 'rate-limiter', situation: 'twice-the-limit' },
  },
  {
    id: 'sliding-window-log',
    name: { en: 'sliding window log', fr: 'journal à fenêtre glissante (sliding window log)' },
    definition: {
      en: 'A rate limiter that stores the time of every admitted request, and counts those in the most recent window, such as the last second.',
      fr: 'Limiteur de débit qui enregistre l’heure de chaque requête admise, et compte celles de la fenêtre la plus récente, par exemple la dernière seconde.',
    },
    example: { pattern: 'rate-limiter', situation: 'twice-the-limit' },
  },
  {
    id: 'sliding-window-counter',
    name: { en: 'sliding window counter', fr: 'compteur à fenêtre glissante (sliding window counter)' },
    definition: {
      en: 'A rate limiter that estimates the recent requests from the counts of the current and the previous fixed window.',
      fr: 'Limiteur de débit qui estime le nombre de requêtes récentes à partir des compteurs de la fenêtre fixe en cours et de la précédente.',
    },
    example: { pattern: 'rate-limiter', situation: 'half-remembered' },
  },
]
