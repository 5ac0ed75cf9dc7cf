import type { SettingsOf } from '../../pattern-api/parameter.ts'
import {
  callTimeout,
  commonParameters,
  maxAttempts,
  number,
  safeguard,
  serviceTime,
  toggle,
} from '../../pattern-parts/parameters.ts'

/** Each variant adds something to the one before. */
const WITH_BALANCER = ['balanced', 'database', 'replicated']
export const WITH_DATABASE = ['database', 'replicated']

export const parameters = [
  number('servers', 'nodes', [1, 4], 3, {
    title: { en: 'Servers', fr: 'Serveurs' },
    help: {
      en: 'The number of servers behind the load balancer. Each handles one request at a time.',
      fr: 'Nombre de serveurs derrière le load balancer. Chacun traite une requête à la fois.',
    },
    variants: WITH_BALANCER,
  }),
  safeguard('detectFailures', {
    title: { en: 'Failure detection', fr: 'Détection des pannes' },
    help: {
      en: 'If a server does not respond in time, the load balancer stops using it for five seconds. If off, it keeps sending requests to a server that has crashed.',
      fr: 'Si un serveur ne répond pas à temps, le load balancer cesse de l’utiliser pendant cinq secondes. Sinon, il continue d’envoyer des requêtes à un serveur en panne.',
    },
    variants: WITH_BALANCER,
  }),
  safeguard('deduplicate', {
    title: { en: 'Duplicate detection', fr: 'Détection des doublons' },
    help: {
      en: 'The database recognizes a purchase that it has already made, and returns the same ticket. If off, a retry buys a second ticket.',
      fr: 'La base reconnaît un achat qu’elle a déjà enregistré, et renvoie le même billet. Sinon, un retry achète un second billet.',
    },
    variants: WITH_DATABASE,
  }),
  toggle('readFromReplica', true, {
    title: { en: 'Read from the replica', fr: 'Lire sur le réplica' },
    help: {
      en: 'If on, the servers ask the replica how many tickets are left. Purchases always go to the database.',
      fr: 'Si l’option est activée, les serveurs demandent au réplica combien il reste de billets. Les achats vont toujours à la base.',
    },
    variants: ['replicated'],
  }),
  number('serverTimeout', 'ms', [10, 10_000, 10], 400, {
    title: { en: 'Load balancer timeout', fr: 'Timeout du load balancer' },
    help: {
      en: 'How long the load balancer waits for a server before it returns an error.',
      fr: 'Durée pendant laquelle le load balancer attend un serveur avant de renvoyer une erreur.',
    },
    variants: WITH_BALANCER,
  }),
  callTimeout(1000, { title: { en: 'Client timeout', fr: 'Timeout du client' } }),
  maxAttempts(1),
  serviceTime(100),
  ...commonParameters({ requestRate: 6, requestRateMax: 40, latency: 60, jitter: 0 }),
] as const

export type PrimerSettings = SettingsOf<typeof parameters>
