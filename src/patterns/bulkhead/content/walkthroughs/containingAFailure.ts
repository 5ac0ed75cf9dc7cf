// Shows how a hung service exhausts a shared pool, how bulkheads contain the failure, and what they cost.

import { type Instant, type RunInstant, secondsSince, type Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { BulkheadSettings } from '../../parameters.ts'
import { appFields } from '../../protocol/app.ts'
import { UNHURRIED } from '../situations.ts'

const HANGS_AT_MS = 2000
/** Two steps quote the shared pool's rejections, so both count them at this instant. */
const COUNTED_AT_MS = 9000

const rejectedCheckouts = ({ metrics }: RunInstant) => Number(metrics.refusedA)
const rejectionsInBothRuns = (now: Instant) => ({
  isolated: rejectedCheckouts(now),
  shared: now.twin ? rejectedCheckouts(now.twin) : 0,
})

export const containingAFailure: Walkthrough<BulkheadSettings> = {
  id: 'ship-that-does-not-sink',
  title: { en: 'How do bulkheads contain a failure?', fr: 'Comment les bulkheads isolent-ils une panne ?' },
  minutes: 4,
  run: { variant: 'shared', parameters: UNHURRIED, untilMs: 11_000, interventions: [`pause b from ${HANGS_AT_MS}ms`] },
  shows: 'picture',
  steps: [
    {
      id: 'shared-permits',
      fromMs: 180,
      until: 1800,
      speed: 0.2,
      leadIn: {
        en: 'Blue dots are calls for @[a], and pink diamonds for @[b]. Watch the slots in the shop.',
        fr: 'Les points bleus sont des appels pour @a, et les losanges roses pour @b. Regardez les cases de la boutique.',
      },
      says: {
        en: 'This shop calls two services, @a and @b. Each call takes a **permit** from a shared pool of 10, and returns it when the response arrives. Both services respond quickly, so only {used} permits are in use and no request is rejected.',
        fr: 'Cette boutique appelle deux services, @a et @b. Chaque appel prend un **permis** dans un pool partagé de 10, et le rend à l’arrivée de la réponse. Les deux services répondent vite : seuls {used} permis sont pris, et aucune requête n’est rejetée.',
      },
      short: {
        en: 'Each call holds a permit until its response arrives. Most permits are free.',
        fr: 'Chaque appel garde un permis jusqu’à sa réponse. La plupart des permis sont libres.',
      },
      numbers: ({ nodes }) => {
        const { toA = 0, toB = 0 } = appFields.of(nodes.app)
        return { used: toA + toB }
      },
      hides: ['outcomes-a', 'outcomes-b'],
      holds: [(now) => rejectedCheckouts(now) === 0],
      advice: {
        en: 'Most students expect @a to be unaffected. Before correcting them, ask what a call holds on to while it waits for a response.',
        fr: 'La plupart des étudiants pensent que @a sera épargné. Avant de les corriger, demandez ce qu’un appel immobilise tant qu’il attend sa réponse.',
      },
      question: {
        premise: {
          en: 'A shop calls @a and @b, each 2 or 3 times per second. Every call takes a permit from one pool of 10, until its response arrives or 10 s have passed. A request that finds no free permit is rejected.',
          fr: 'Une boutique appelle @a et @b, chacun 2 à 3 fois par seconde. Chaque appel prend un permis dans un même pool de 10, jusqu’à sa réponse ou pendant 10 s au plus. Une requête qui ne trouve aucun permis libre est rejetée.',
        },
        asks: {
          en: 'Suppose @b stops responding. What happens to the requests that only need @a?',
          fr: 'Supposons que @b cesse de répondre. Qu’arrive-t-il aux requêtes qui n’ont besoin que de @a ?',
        },
        answers: [
          {
            says: { en: 'They keep succeeding', fr: 'Elles continuent d’aboutir' },
            why: {
              en: '@a is healthy, but the shop needs a free permit to call it.',
              fr: '@a fonctionne, mais la boutique a besoin d’un permis libre pour l’appeler.',
            },
            right: (now) => rejectedCheckouts(now) === 0,
          },
          {
            says: { en: 'They soon fail too', fr: 'Elles échouent bientôt, elles aussi' },
            why: {
              en: 'The calls that are waiting for @b end up holding every permit.',
              fr: 'Les appels qui attendent @b finissent par détenir tous les permis.',
            },
            right: (now) => rejectedCheckouts(now) > 0,
          },
        ],
      },
    },
    {
      id: 'permits-exhausted',
      until: (now) => appFields.of(now.nodes.app).toB === 10 && rejectedCheckouts(now) > 0,
      speed: 0.45,
      leadIn: {
        en: '@b is about to hang. Watch who holds the permits.',
        fr: '@b va se bloquer. Regardez qui détient les permis.',
      },
      says: {
        en: '@b has stopped responding, so calls to it keep their permits. After only {seconds} seconds they hold all 10, and the shop has to reject requests for @a too. This is **pool exhaustion**.',
        fr: '@b ne répond plus, si bien que les appels qui l’attendent gardent leur permis. En {seconds} s, ils ont pris les 10, et la boutique doit aussi rejeter les requêtes destinées à @a. C’est l’**épuisement du pool**.',
      },
      short: {
        en: 'Calls to @b hold all 10 permits, so none is left for @a.',
        fr: 'Les appels vers @b détiennent les 10 permis : il n’en reste aucun pour @a.',
      },
      numbers: (now) => ({ seconds: secondsSince(HANGS_AT_MS, now) }),
      nodes: ['app', 'b'],
      parts: ['outcomes-a'],
      hides: ['outcomes-b'],
    },
    {
      id: 'failure-spreads',
      until: COUNTED_AT_MS,
      speed: 0.4,
      leadIn: {
        en: 'Customers keep trying to pay. Follow a blue dot.',
        fr: 'Les clients essaient toujours de payer. Suivez un point bleu.',
      },
      says: {
        en: '@a is healthy and idle, yet the shop has rejected {rejected} requests meant for it. A fault in @b has spread through the shared pool, and now customers cannot pay. This is a **cascading failure**.',
        fr: '@a fonctionne et n’a rien à traiter, et pourtant la boutique a rejeté {rejected} requêtes qui lui étaient destinées. La panne de @b s’est propagée par le pool partagé, et les clients ne peuvent plus payer. C’est une **panne en cascade**.',
      },
      short: {
        en: 'The failure spreads: @a is healthy, but requests for it are rejected.',
        fr: 'La panne se propage : @a est sain, mais les requêtes qui lui sont destinées sont rejetées.',
      },
      numbers: (now) => ({ rejected: rejectedCheckouts(now) }),
      nodes: ['a', 'app'],
      parts: ['outcomes-a'],
      holds: [({ nodes }) => nodes.a?.state === 'idle'],
      question: {
        premise: {
          en: 'A shop’s calls to @a and @b share a pool of 10 permits. Checkout calls need only one or two at a time. When @b hung, its calls took every permit, and {rejected} Checkout requests were rejected.',
          fr: 'Les appels d’une boutique vers @a et @b partagent un pool de 10 permis. Les paiements n’en demandent qu’un ou deux à la fois. Quand @b s’est bloqué, ses appels ont pris tous les permis, et {rejected} requêtes de paiement ont été rejetées.',
        },
        asks: {
          en: 'Let’s split the pool into two compartments, or **bulkheads**, with 5 permits for each service. When @b hangs again, how many @[a] requests will be rejected?',
          fr: 'Divisons le pool en deux compartiments, ou **bulkheads**, de 5 permis par service. Quand @b se bloquera de nouveau, combien de requêtes vers @a seront rejetées ?',
        },
        answers: [
          {
            says: { en: 'None', fr: 'Aucune' },
            why: {
              en: 'Calls to @b can only take the 5 permits of their own bulkhead.',
              fr: 'Les appels vers @b ne peuvent prendre que les 5 permis de leur propre bulkhead.',
            },
            right: (now) => rejectedCheckouts(now) === 0,
          },
          {
            says: { en: 'Half as many as with one pool', fr: 'Deux fois moins qu’avec un seul pool' },
            why: {
              en: '@a keeps half of the permits, which is more than it needs.',
              fr: '@a conserve la moitié des permis, ce qui lui suffit largement.',
            },
            right: (now) => rejectedCheckouts(now) > 0,
          },
        ],
      },
    },
    {
      id: 'with-bulkheads',
      run: { variant: 'semaphore' },
      twin: { variant: 'shared' },
      fromMs: HANGS_AT_MS - 50,
      until: COUNTED_AT_MS,
      speed: 0.767,
      leadIn: {
        en: '@b hangs again, with and without a wall between the permits.',
        fr: '@b se bloque de nouveau, avec et sans cloison entre les permis.',
      },
      says: {
        en: 'Calls to @b fill their own **bulkhead**, but cannot take the other 5 permits. The number of rejected @[a] requests drops from {shared} with the shared pool to {isolated}. This is **fault isolation**: the failure stays where it started.',
        fr: 'Les appels vers @b remplissent leur **bulkhead**, mais ne peuvent pas prendre les 5 autres permis. Le nombre de rejets pour @a tombe à {isolated}, contre {shared} avec le pool partagé. C’est l’**isolation des pannes** : la panne ne se propage plus.',
      },
      short: {
        en: 'With bulkheads, @a keeps its own permits and its requests succeed.',
        fr: 'Avec des bulkheads, @a garde ses propres permis et ses requêtes aboutissent.',
      },
      numbers: rejectionsInBothRuns,
      nodes: ['a', 'app'],
      parts: ['outcomes-a'],
      holds: [(now) => rejectedCheckouts(now) === 0, (now) => rejectionsInBothRuns(now).shared > 3],
      question: {
        premise: {
          en: 'A shop calls @a and @b. Each call holds a permit until its response arrives. The shop’s 10 permits are split into two bulkheads, with 5 for each service.',
          fr: 'Une boutique appelle @a et @b. Chaque appel occupe un permis jusqu’à sa réponse. Les 10 permis de la boutique sont répartis en deux bulkheads, de 5 permis par service.',
        },
        asks: {
          en: 'Now both services are healthy, but a sale sends 90% of the traffic to @a. What happens when it needs a sixth permit?',
          fr: 'Les deux services fonctionnent, mais pendant les soldes, 90 % du trafic va vers @a. Que se passe-t-il quand il lui faut un sixième permis ?',
        },
        answers: [
          {
            says: { en: 'It borrows one from @b', fr: 'Il en emprunte un à @b' },
            why: {
              en: 'If a service could borrow permits, a hung one could take them all again.',
              fr: 'Si l’emprunt était possible, un service bloqué pourrait de nouveau prendre tous les permis.',
            },
            right: (now) => rejectedCheckouts(now) === 0,
          },
          {
            says: { en: 'The request is rejected', fr: 'La requête est rejetée' },
            why: {
              en: 'A bulkhead enforces its limit even when nothing has failed.',
              fr: 'Un bulkhead applique sa limite même en l’absence de panne.',
            },
            right: (now) => rejectedCheckouts(now) > 0,
          },
        ],
      },
    },
    {
      id: 'unused-permits',
      run: {
        variant: 'semaphore',
        parameters: { ...UNHURRIED, requestRate: 12, shareOfA: 90 },
        interventions: [],
      },
      twin: { variant: 'shared' },
      fromMs: 0,
      until: ({ t, nodes }) => t > 3200 * US_PER_MS && appFields.of(nodes.app).toA === 5,
      speed: 0.38,
      leadIn: {
        en: 'The sale begins. Compare the two sides of the wall.',
        fr: 'Les soldes commencent. Comparez les deux côtés de la cloison.',
      },
      says: {
        en: 'The @[a] bulkhead is full while permits for @b sit unused. The shop has rejected {isolated} @[a] requests, compared with {shared} for the shared pool. The price of isolation is lower **utilization**.',
        fr: 'Le bulkhead de @a est plein, alors que des permis de @b restent libres. La boutique a rejeté {isolated} requêtes vers @a, contre {shared} avec le pool partagé. L’isolation se paie par un **taux d’utilisation** plus faible.',
      },
      short: {
        en: 'Isolation has a price: one bulkhead is full while the other has free permits.',
        fr: 'L’isolation a un prix : un bulkhead est plein alors que l’autre a des permis libres.',
      },
      numbers: rejectionsInBothRuns,
      nodes: ['app'],
      parts: ['outcomes-a'],
      holds: [(now) => rejectedCheckouts(now) > 3 && rejectionsInBothRuns(now).shared === 0],
    },
  ],
  limits: {
    en: 'Bulkheads protect the healthy services, but they do not repair the one that has failed: requests for @b are still rejected. And a permit reserved for one service is unavailable to the others, so each bulkhead must be sized for its own peak load.',
    fr: 'Les bulkheads protègent les services sains, mais ne réparent pas celui qui est en panne : les requêtes vers @b sont toujours rejetées. De plus, un permis réservé à un service ne peut pas servir aux autres. Il faut donc dimensionner chaque bulkhead pour son propre pic de charge.',
  },
}
