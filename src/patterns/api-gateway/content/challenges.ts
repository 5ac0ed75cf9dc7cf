import type { Challenge } from '../../../pattern-api/challenge.ts'
import { inOrder, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { GatewaySettings } from '../parameters.ts'
import type { GatewayTrace } from '../protocol/trace.ts'

const { sends } = typedConditions<GatewayTrace>()

export const challenges: readonly Challenge<GatewaySettings>[] = [
  {
    id: 'order-behind-an-error',
    title: { en: 'Get an order through despite an error', fr: 'Faites aboutir une commande malgré une erreur' },
    task: {
      en: 'A customer places an order at 1 s. Make the gateway return an error, and have the service create the order afterwards anyway.',
      fr: 'Un visiteur passe commande à 1 s. Faites en sorte que la passerelle renvoie une erreur, puis que le service crée quand même la commande.',
    },
    hint: {
      en: 'When the gateway times out, the service keeps working.',
      fr: 'Quand le timeout de la passerelle expire, le service continue de travailler.',
    },
    setup: {
      variant: 'gateway',
      parameters: { requestRate: 0 },
      untilMs: 5000,
      interventions: ['ask client request path=/orders at 1s'],
    },
    limits: { most: 1, kinds: ['slow', 'slowCall'] },
    goal: inOrder(
      once(sends('error', 'gateway'), { en: 'the gateway returns an error', fr: 'la passerelle renvoie une erreur' }),
      once(sends('rpcResult', 'orders'), {
        en: 'the order is placed anyway',
        fr: 'la commande est tout de même passée',
      }),
    ),
  },
  {
    id: 'twice-the-allowance',
    title: { en: 'Double the rate limit', fr: 'Doublez le débit autorisé' },
    task: {
      en: 'Two gateways each allow a user five requests per second, with a burst of five. Get more than ten of one user’s requests through in a second, without crashing anything.',
      fr: 'Deux passerelles autorisent chacune cinq requêtes par seconde et par utilisateur, avec une rafale de cinq. Faites passer plus de dix requêtes d’un même utilisateur en une seconde, sans rien faire planter.',
    },
    hint: { en: 'The gateways do not share their counters.', fr: 'Les passerelles ne partagent pas leurs compteurs.' },
    setup: { variant: 'gateway', parameters: { gateways: 2, requestRate: 6 }, untilMs: 4000 },
    limits: { most: 1, kinds: ['traffic'] },
    goal: violates('limit-per-client'),
  },
  {
    id: 'forgotten-count',
    title: { en: 'Beat a single gateway’s rate limit', fr: 'Déjouez le rate limiting d’une seule passerelle' },
    task: {
      en: 'The bot is far over its rate limit. Get more of its requests through in one second than the rate and the burst size allow.',
      fr: 'Le bot dépasse largement le débit autorisé. Aidez-le à faire passer, en une seconde, plus de requêtes que ne le permettent ce débit et la taille de rafale.',
    },
    hint: {
      en: 'Where does the gateway store its token buckets, and how full are they when it starts?',
      fr: 'Où la passerelle stocke-t-elle ses seaux à jetons, et que contiennent-ils à son démarrage ?',
    },
    setup: { variant: 'gateway', parameters: { requestRate: 30, botShare: 80 }, untilMs: 3000 },
    limits: { most: 2, kinds: ['crash'] },
    goal: violates('limit-per-client'),
  },
]
