// A story about compensation: one order succeeds, and a declined card makes the next one go back step by step.

import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import { type SagaSettings, SCRIPTED } from '../../parameters.ts'
import type { SagaTrace } from '../../protocol/trace.ts'
import { attempts, secondOrderAt } from './measurements.ts'

const hasOutcome = ({ nodes }: Instant) => nodes.client?.state === 'idle'

const STOCK_CRASH = {
  interventions: [
    'do payment refuseNext at 10ms',
    'ask client order at 20ms',
    'crash stock at 340ms',
    'restart stock at 1500ms',
  ],
}

export const compensation: Walkthrough<SagaSettings, SagaTrace> = {
  id: 'last-step-first',
  title: { en: 'How does a saga undo a failed order?', fr: 'Comment une saga annule-t-elle une commande ?' },
  minutes: 3,
  run: {
    variant: 'orchestration',
    // A “what if?” keeps the example, where a choreography would default to another.
    parameters: { ...SCRIPTED, readShare: 0, example: 'order' },
    untilMs: 3000,
    interventions: ['ask client order at 20ms', 'do payment refuseNext at 600ms', 'ask client order at 620ms'],
  },
  shows: 'picture',
  steps: [
    {
      id: 'local-transactions',
      // Quick transactions leave more of the step's time to the messages.
      run: { parameters: { ...SCRIPTED, readShare: 0, example: 'order', serviceTime: 20 } },
      fromMs: 19,
      until: (now) => now.t > 100 * US_PER_MS && hasOutcome(now),
      speed: 0.031,
      leadIn: {
        en: 'A client places an order. Follow the blue square from service to service.',
        fr: 'Un client passe une commande. Suivez le carré bleu de service en service.',
      },
      says: {
        en: 'An order involves four services, each with its own database. A central node, the **orchestrator**, calls them in turn. Each service commits its step in its own database, in a **local transaction**. Together, these steps form a **saga**.',
        fr: 'Une commande fait intervenir quatre services, qui ont chacun leur base de données. Un nœud central, l’**orchestrateur**, les appelle tour à tour. Chacun valide son étape dans sa propre base, par une **transaction locale**. Ensemble, ces étapes forment une **saga**.',
      },
      short: {
        en: 'A **saga** is a sequence of **local transactions**, one in each service.',
        fr: 'Une **saga** est une suite de **transactions locales**, une par service.',
      },
      holds: [({ metrics }) => metrics.stepsDone === 4],
    },
    {
      id: 'payment-rejected',
      fromMs: 619,
      until: 936,
      speed: 0.034,
      leadIn: {
        en: 'Here comes a second order. Watch how far it gets along the line.',
        fr: 'Voici une deuxième commande. Regardez jusqu’où elle avance sur la ligne.',
      },
      says: {
        en: 'This time, @payment rejects the customer’s card. By then, two steps have already committed: the order has been created, and the items have been reserved.',
        fr: 'Cette fois, @payment refuse la carte du client. Or deux étapes sont déjà validées : la commande est créée et les articles sont réservés.',
      },
      short: {
        en: 'The payment is rejected, but two steps have already committed.',
        fr: 'Le paiement est refusé, mais deux étapes sont déjà validées.',
      },
      holds: [
        (now) => secondOrderAt('stock', now)?.state === 'done' && secondOrderAt('payment', now)?.state === 'refused',
      ],
      advice: {
        en: 'Students who are used to a single database expect a rollback. Ask them which database would perform it, given that each service has already committed.',
        fr: 'Les étudiants habitués à une base unique s’attendent à un rollback. Demandez-leur quelle base pourrait l’effectuer, puisque chaque service a déjà validé sa transaction.',
      },
      question: {
        premise: {
          en: 'An orchestrator runs a purchase as a saga, across services that each have their own database. @order has committed the order, and @stock has committed a reservation of items. @payment then rejects the card.',
          fr: 'Un orchestrateur traite un achat par une saga, entre des services qui ont chacun leur base. @order a validé la commande, et @stock une réservation d’articles. @payment refuse alors la carte.',
        },
        asks: { en: 'What happens to the reserved items?', fr: 'Que deviennent les articles réservés ?' },
        answers: [
          {
            says: {
              en: 'Stock’s database rolls the reservation back',
              fr: 'La base du stock fait un rollback',
            },
            why: {
              en: 'A database can only roll back a transaction that is still open. The reservation has already committed.',
              fr: 'Un rollback ne peut annuler qu’une transaction encore ouverte. Or la réservation est déjà validée.',
            },
            right: (now) => secondOrderAt('stock', now)?.applied === 0,
          },
          {
            says: { en: 'Stock notices the failure and releases them', fr: 'Le stock constate l’échec et les libère' },
            why: {
              en: '@stock does not know that the payment was rejected, so it has no reason to act.',
              fr: '@stock ignore que le paiement a été refusé : il n’a donc aucune raison d’agir.',
            },
            right: false,
          },
          {
            says: { en: 'The orchestrator has them released', fr: 'L’orchestrateur les fait libérer' },
            why: {
              en: 'Only the orchestrator knows about both the reservation and the rejected payment.',
              fr: 'Seul l’orchestrateur est au courant à la fois de la réservation et du refus de paiement.',
            },
            right: (now) => secondOrderAt('stock', now)?.undone === 1,
          },
        ],
      },
    },
    {
      id: 'compensation',
      until: 1038,
      speed: 0.022,
      leadIn: {
        en: 'The rejection goes back to the orchestrator. Watch where the order goes next.',
        fr: 'Le refus remonte à l’orchestrateur. Regardez où va ensuite la commande.',
      },
      says: {
        en: 'The orchestrator tells @stock to release the items. This is a **compensating transaction**: a new transaction that reverses the effect of a committed step. The saga has turned back.',
        fr: 'L’orchestrateur demande à @stock de libérer les articles. C’est une **transaction de compensation** : une nouvelle transaction, qui annule l’effet d’une étape validée. La saga a fait demi-tour.',
      },
      short: {
        en: 'A **compensating transaction** releases the reserved items.',
        fr: 'Une **transaction de compensation** libère les articles réservés.',
      },
      holds: [(now) => secondOrderAt('stock', now)?.state === 'undone'],
      question: {
        premise: {
          en: 'A saga has four steps: create the order, reserve the items, take the payment and book the delivery. The payment has been rejected. The orchestrator has started to compensate, beginning with the reservation.',
          fr: 'Une saga a quatre étapes : créer la commande, réserver les articles, encaisser le paiement et prévoir la livraison. Le paiement a été refusé. L’orchestrateur a commencé à compenser, en partant de la réservation.',
        },
        asks: {
          en: 'The items are released. Which other steps will be compensated?',
          fr: 'Les articles sont libérés. Quelles autres étapes seront compensées ?',
        },
        answers: [
          {
            says: { en: 'The order and the payment', fr: 'La commande et le paiement' },
            why: {
              en: 'The payment was rejected, so the card was never charged. There is nothing to refund.',
              fr: 'Le paiement a été refusé : la carte n’a jamais été débitée, et il n’y a rien à rembourser.',
            },
            right: (now) => secondOrderAt('payment', now)?.state === 'undone',
          },
          {
            says: { en: 'Only the order', fr: 'Seulement la commande' },
            why: {
              en: 'It is the only other step that has committed.',
              fr: 'C’est la seule autre étape qui ait été validée.',
            },
            right: (now) => secondOrderAt('order', now)?.undone === 1 && secondOrderAt('payment', now)?.undone === 0,
          },
          {
            says: { en: 'No other step', fr: 'Aucune autre étape' },
            why: {
              en: 'The order is committed in its own database. Unless it is cancelled, it stays there, unpaid.',
              fr: 'La commande est validée dans sa propre base. Si rien ne l’annule, elle y reste, impayée.',
            },
            right: (now) => secondOrderAt('order', now)?.state === 'done',
          },
        ],
      },
    },
    {
      id: 'fully-compensated',
      until: hasOutcome,
      speed: 0.025,
      leadIn: {
        en: 'Follow the order until the client gets its answer.',
        fr: 'Suivez la commande jusqu’à ce que le client reçoive sa réponse.',
      },
      says: {
        en: 'Finally, @order cancels the order, and the client is told that the purchase failed. The rejected payment had nothing to undo. Nothing has been erased either: each committed step is still there, with its compensation under it.',
        fr: 'Enfin, @order annule la commande, et le client apprend que son achat a échoué. Le paiement refusé n’avait rien à annuler. Rien n’a été effacé pour autant : chaque étape validée est toujours là, avec sa compensation en dessous.',
      },
      short: {
        en: 'Every committed step has been compensated, in reverse order.',
        fr: 'Toutes les étapes validées ont été compensées, en ordre inverse.',
      },
      holds: [({ metrics }) => metrics.stepsUndone === 2],
      question: {
        premise: {
          en: 'In a saga, an order was created and its items were reserved, but the card was rejected. The orchestrator compensates strictly in reverse order: @stock must release the items, and then the order must be cancelled.',
          fr: 'Dans une saga, une commande a été créée et ses articles réservés, mais la carte a été refusée. L’orchestrateur compense strictement dans l’ordre inverse : @stock doit libérer les articles, puis la commande doit être annulée.',
        },
        asks: {
          en: 'Suppose @stock crashes just before it can release the items. What does the orchestrator do?',
          fr: 'Supposons que @stock plante juste avant de libérer les articles. Que fait l’orchestrateur ?',
        },
        answers: [
          {
            says: { en: 'It keeps asking Stock to release them', fr: 'Il redemande leur libération' },
            why: {
              en: 'A service is not allowed to reject a compensation, so a retry will succeed once the service is back.',
              fr: 'Un service n’a pas le droit de refuser une compensation. Une nouvelle tentative aboutira donc dès que le service aura redémarré.',
            },
            right: (now) => attempts(now) > 1,
          },
          {
            says: { en: 'It moves on and cancels the order', fr: 'Il passe à l’annulation de la commande' },
            why: {
              en: 'The items would then stay reserved forever, for an order that has been cancelled.',
              fr: 'Les articles resteraient alors réservés indéfiniment, pour une commande annulée.',
            },
            right: ({ metrics }) => metrics.compensated === 1,
          },
          {
            says: { en: 'It waits for Stock to say that it is back', fr: 'Il attend que le stock signale son retour' },
            why: {
              en: 'The request was lost in the crash. After its restart, the service won’t know that anyone is waiting for it.',
              fr: 'La requête s’est perdue dans le crash. Après son redémarrage, le service ne saura pas qu’on l’attend.',
            },
            right: (now) => attempts(now) === 1,
          },
        ],
      },
    },
    {
      id: 'service-down',
      run: STOCK_CRASH,
      fromMs: 345,
      until: 985,
      leadIn: {
        en: 'In this new run, the payment is rejected while @stock is down. Watch the link to that service.',
        fr: 'Dans cette nouvelle exécution, le paiement est refusé alors que @stock est en panne. Observez le lien vers ce service.',
      },
      says: {
        en: '@stock has crashed with the items still reserved. The orchestrator gets no reply, so it keeps retrying the compensation. It has made {attempts} attempts so far.',
        fr: '@stock a planté alors que les articles étaient encore réservés. Faute de réponse, l’orchestrateur relance la compensation. Il en est à {attempts} tentatives.',
      },
      short: {
        en: '@stock is down, so the orchestrator keeps retrying.',
        fr: '@stock est en panne : l’orchestrateur réessaie sans relâche.',
      },
      numbers: (now) => ({ attempts: attempts(now) }),
    },
    {
      id: 'retry-succeeds',
      run: STOCK_CRASH,
      fromMs: 1495,
      until: hasOutcome,
      speed: 0.036,
      leadIn: {
        en: 'A little later, @stock restarts. Watch the next attempt.',
        fr: 'Un peu plus tard, @stock redémarre. Observez la tentative suivante.',
      },
      says: {
        en: '@stock has restarted. After {attempts} attempts in all, the items are released, and then the order is cancelled. The crash delayed the saga but did not change its outcome.',
        fr: '@stock a redémarré. Après {attempts} tentatives au total, les articles sont libérés, puis la commande est annulée. Le crash a retardé la saga sans en changer le résultat.',
      },
      short: {
        en: 'Once the service is back, a retry succeeds and the saga ends.',
        fr: 'Au retour du service, la compensation aboutit et la saga se termine.',
      },
      numbers: (now) => ({ attempts: attempts(now) }),
      holds: [({ metrics }) => metrics.compensated === 1],
    },
  ],
  limits: {
    en: 'Developers must write a compensation for each step, and some actions have none. For example, an email cannot be unsent. Put such steps at the end of the saga, after every step that could be rejected.',
    fr: 'Il faut programmer une compensation pour chaque étape, et certaines actions n’en ont pas : on ne rattrape pas un e-mail envoyé. Placez ces actions à la fin de la saga, après toutes les étapes qui risquent d’être refusées.',
  },
}
