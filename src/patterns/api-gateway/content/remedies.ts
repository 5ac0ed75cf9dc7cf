// The changes that can prevent a violation, best first.
import type { Measure, Remedy } from '../../../pattern-api/remedy.ts'
import type { GatewaySettings } from '../parameters.ts'

const REACHED: Measure = {
  metric: 'reached',
  name: {
    en: 'the number of requests that reach the services',
    fr: 'le nombre de requêtes qui atteignent les services',
  },
}

export const remedies: readonly Remedy<GatewaySettings>[] = [
  {
    id: 'authenticate',
    title: { en: 'Check the token of every request', fr: 'Vérifier le jeton de chaque requête' },
    improves: [REACHED],
    cost: {
      en: 'Tokens must be issued and renewed, and checking one adds work to every request.',
      fr: 'Il faut émettre et renouveler les jetons, et leur vérification alourdit chaque requête.',
    },
    refusesWrongRequests: true,
    parameters: { authentication: true },
  },
  {
    id: 'limit-rate',
    title: { en: 'Limit the rate of each user', fr: 'Limiter le débit de chaque utilisateur' },
    improves: [REACHED],
    cost: {
      en: 'A legitimate user who sends a large burst is rejected too.',
      fr: 'Un utilisateur légitime qui envoie une grosse rafale est rejeté lui aussi.',
    },
    parameters: { rateLimit: true },
  },
  {
    id: 'one-gateway',
    title: {
      en: 'Send every request through a single gateway',
      fr: 'Faire passer toutes les requêtes par une seule passerelle',
    },
    cost: {
      en: 'That gateway is a single point of failure, and can become a bottleneck.',
      fr: 'Cette passerelle est un point de défaillance unique, et peut devenir un goulot d’étranglement.',
    },
    variant: 'gateway',
    parameters: { gateways: 1 },
  },
]
