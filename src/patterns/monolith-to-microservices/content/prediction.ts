// What students predict before the challenge `single-point`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import type { ShopSettings } from '../parameters.ts'

const CRASH = { interventions: ['crash p3 at 1s'] }
const unservedShare = ({ metrics }: Instant) => 1 - (metrics.ok ?? 0) / (metrics.operations ?? 1)

export const replicaPrediction: readonly Step<ShopSettings>[] = [
  {
    id: 'healthy',
    run: CRASH,
    until: 990,
    speed: 0.25,
    leadIn: { en: 'Follow a request through the services.', fr: 'Suivez une requête à travers les services.' },
    says: {
      en: 'The load balancer sends requests to the five product replicas in turn. It has no health checks, and four replicas could handle the load.',
      fr: 'Le load balancer envoie les requêtes aux cinq réplicas du service Produits, à tour de rôle. Il n’a pas de health check, et quatre réplicas suffiraient.',
    },
    short: {
      en: 'The load balancer uses five replicas in turn, without health checks.',
      fr: 'Le load balancer utilise cinq réplicas à tour de rôle, sans health check.',
    },
    question: {
      premise: {
        en: 'Each page of a shop needs one call to a product replica. A load balancer sends these calls to five replicas in turn, with no health checks and no retries. Four replicas could handle the load.',
        fr: 'Chaque page d’une boutique demande un appel à un réplica du service Produits. Un load balancer envoie ces appels à cinq réplicas à tour de rôle, sans health check ni retry. Quatre réplicas suffiraient.',
      },
      asks: {
        en: 'One product replica is about to crash. How many requests will get no page?',
        fr: 'Un réplica du service Produits va planter. Combien de requêtes resteront sans page ?',
      },
      answers: [
        {
          says: { en: 'Hardly any', fr: 'Presque aucune' },
          why: {
            en: 'The other replicas have the capacity, but nothing tells the load balancer to avoid this one.',
            fr: 'Les autres réplicas ont la capacité nécessaire, mais rien ne dit au load balancer d’éviter celui-ci.',
          },
          right: (instant) => unservedShare(instant) < 0.1,
        },
        {
          says: { en: 'One in five', fr: 'Une sur cinq' },
          why: {
            en: 'The crashed replica still gets its turn, and those requests time out.',
            fr: 'Le réplica planté garde son tour, et ces requêtes expirent.',
          },
          right: (instant) => unservedShare(instant) >= 0.1 && unservedShare(instant) < 0.3,
        },
        {
          says: { en: 'Nearly all', fr: 'Presque toutes' },
          why: {
            en: 'A page needs only one of the five replicas.',
            fr: 'Une page n’a besoin que d’un des cinq réplicas.',
          },
          right: (instant) => unservedShare(instant) > 0.7,
        },
      ],
    },
  },
  {
    id: 'replica-down',
    run: CRASH,
    until: 8000,
    speed: 1.2,
    numbers: ({ metrics }) => ({ served: metrics.ok ?? 0, sent: metrics.operations ?? 0 }),
    leadIn: {
      en: 'A replica crashes. Watch where the requests go.',
      fr: 'Un réplica plante. Observez où vont les requêtes.',
    },
    says: {
      en: 'The shop has served {served} of {sent} requests. Replication limits the damage of a crash, but only for the services that are replicated.',
      fr: 'La boutique a servi {served} requêtes sur {sent}. La réplication limite les dégâts d’un crash, mais seulement pour les services répliqués.',
    },
    short: {
      en: 'With one replica down, the shop has served {served} of {sent} requests.',
      fr: 'Avec un réplica en moins, la boutique a servi {served} requêtes sur {sent}.',
    },
  },
]
