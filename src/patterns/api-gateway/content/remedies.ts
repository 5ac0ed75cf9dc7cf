// The changes that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { GatewaySettings } from '../parameters.ts'

export const remedies: readonly Remedy<GatewaySettings>[] = [
  {
    id: 'authenticate',
    title: { en: 'Check the token of every request', fr: 'Vérifier le jeton de chaque requête' },
    cost: {
      en: 'Tokens must be issued and renewed, and checking one adds work to every request.',
      fr: 'Il faut émettre et renouveler les jetons, et leur vérification alourdit chaque requête.',
    },
    parameters: { authentication: true },
  },
  {
    id: 'limit-rate',
    title: { en: 'Limit the rate of each user', fr: 'Limiter le débit de chaque utilisateur' },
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
