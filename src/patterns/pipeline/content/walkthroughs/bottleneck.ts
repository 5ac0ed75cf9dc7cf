// A story about finding and scaling a bottleneck, and about what a crash costs with and without shared state.

import { type RunInstant, secondsSince, type Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { PipelineSettings } from '../../parameters.ts'
import { queueFields } from '../../protocol/queue.ts'
import { CRASH, TEN_PER_SECOND } from '../situations.ts'

const done = ({ metrics }: RunInstant) => Number(metrics.done)
const waiting = ({ nodes }: RunInstant) => Number(queueFields.of(nodes.queue2).waiting)
/** How many orders a single pricing worker can have processed so far. */
const onePricingWorker = (now: RunInstant) => 4 * secondsSince(0, now)
/** The number of surviving pricing workers that are waiting for the store. */
const blockedWorkers = ({ nodes }: RunInstant) =>
  ['price1', 'price3'].filter((id) => nodes[id]?.state === 'waiting').length

const ONE_WORKER_PER_STAGE = { ...TEN_PER_SECOND, priceWorkers: 1 }
const JOIN_MS = 10_000

export const bottleneck: Walkthrough<PipelineSettings> = {
  id: 'two-more-hands',
  title: { en: 'Where is the pipeline’s bottleneck?', fr: 'Où est le goulot d’étranglement du pipeline ?' },
  minutes: 4,
  run: { variant: 'stateless', parameters: ONE_WORKER_PER_STAGE, untilMs: 60_000, interventions: [] },
  shows: 'picture',
  steps: [
    {
      id: 'stages',
      run: {
        parameters: { ...ONE_WORKER_PER_STAGE, requestRate: 0, latency: 100 },
        interventions: ['ask client request at 500ms'],
      },
      fromMs: 480,
      until: 1620,
      speed: 0.15,
      leadIn: {
        en: 'A customer places an order. Follow the blue dot through the three stages.',
        fr: 'Un client passe commande. Suivez le point bleu à travers les trois étapes.',
      },
      says: {
        en: 'Each order passes through three stages, which add its address, its price and its invoice. At each stage, a worker takes the order from a queue, adds one field to it and passes it on. The order carries all its data, so the workers have nothing to remember: they are **stateless**.',
        fr: 'Chaque commande traverse trois étapes : l’adresse, le prix et la facture. À chaque étape, un worker la prend dans une file, y ajoute un champ et la transmet. Comme la commande transporte toutes ses données, les workers n’ont rien à retenir : ils sont **stateless** (sans état).',
      },
      short: {
        en: 'At each stage, a **stateless** worker adds one field to the order.',
        fr: 'À chaque étape, un worker **stateless** ajoute un champ à la commande.',
      },
      hides: ['spare'],
      holds: [(now) => done(now) === 1, (now) => waiting(now) === 0],
    },
    {
      id: 'backlog',
      fromMs: 0,
      until: 3000,
      speed: 0.4,
      leadIn: {
        en: 'Now ten orders arrive per second. Watch the three queues.',
        fr: 'Il arrive maintenant dix commandes par seconde. Observez les trois files.',
      },
      says: {
        en: 'Ten orders arrive per second. Each worker shows how many it can process per second. Orders are piling up in the second queue, while the other two stay empty. These waiting orders form a **backlog**.',
        fr: 'Il arrive dix commandes par seconde. Chaque worker affiche le nombre de commandes qu’il peut traiter par seconde. Les commandes s’accumulent dans la deuxième file, alors que les deux autres restent vides : c’est un **backlog**.',
      },
      short: {
        en: 'At 10 orders per second, a **backlog** builds up in one queue.',
        fr: 'À 10 commandes par seconde, un **backlog** se forme dans une file.',
      },
      hides: ['spare'],
      question: {
        premise: {
          en: 'Ten orders per second enter a pipeline of three stages, each with a queue and one worker. The address worker can process about 12 orders per second, the pricing worker 4, and the invoice worker about 17.',
          fr: 'Dix commandes par seconde entrent dans un pipeline à trois étapes, qui ont chacune une file et un worker. Celui de l’adresse peut traiter environ 12 commandes par seconde, celui du prix 4, et celui de la facture environ 17.',
        },
        asks: {
          en: 'Suppose we triple the first stage, with two more address workers. How many orders will the pipeline complete?',
          fr: 'Supposons que l’on triple la première étape, avec deux workers de plus pour l’adresse. Combien de commandes le pipeline terminera-t-il ?',
        },
        answers: [
          {
            says: {
              en: 'About a third more',
              fr: 'Environ un tiers de plus',
            },
            why: {
              en: 'Every order still has to go through the single pricing worker, which is already busy all the time.',
              fr: 'Chaque commande doit toujours passer par le seul worker du prix, qui est déjà occupé en permanence.',
            },
            right: (now) => now.twin !== undefined && done(now.twin) > onePricingWorker(now) + 2,
          },
          {
            says: {
              en: 'About the same number',
              fr: 'À peu près autant',
            },
            why: {
              en: 'One pricing worker handles 4 orders per second, so no more than 4 can leave the pipeline.',
              fr: 'Un seul worker calcule 4 prix par seconde : le pipeline ne peut donc pas terminer plus de 4 commandes par seconde.',
            },
            right: (now) => now.twin !== undefined && Math.abs(done(now.twin) - onePricingWorker(now)) <= 2,
          },
          {
            says: {
              en: 'Fewer orders',
              fr: 'Moins de commandes',
            },
            why: {
              en: 'The queue protects the pricing worker, which takes one order at a time however many are waiting.',
              fr: 'La file protège le worker du prix, qui prend une commande à la fois, quelle que soit l’attente.',
            },
            right: (now) => now.twin !== undefined && done(now.twin) < onePricingWorker(now) - 2,
          },
        ],
      },
    },
    {
      id: 'bottleneck',
      run: { parameters: TEN_PER_SECOND },
      twin: { parameters: { priceWorkers: 1, addressWorkers: 3 } },
      fromMs: 7000,
      until: 10_000,
      speed: 0.4,
      leadIn: {
        en: 'One pipeline has three address workers, and the other has three pricing workers. Compare what they complete.',
        fr: 'Un pipeline a trois workers pour l’adresse, l’autre trois workers pour le prix. Comparez les commandes terminées.',
      },
      says: {
        en: 'With three pricing workers, the pipeline completes {price} orders in 10 seconds. With three address workers, it completes only {address}. The slowest stage is the **bottleneck**, and it limits the **throughput** of the whole pipeline.',
        fr: 'Avec trois workers pour le prix, le pipeline termine {price} commandes en 10 secondes. Avec trois workers pour l’adresse, il n’en termine que {address}. L’étape la plus lente est le **goulot d’étranglement** : elle limite le **débit** de tout le pipeline.',
      },
      short: {
        en: 'Extra workers only raise **throughput** at the **bottleneck**.',
        fr: 'Pour augmenter le **débit**, il faut renforcer le **goulot d’étranglement**.',
      },
      numbers: (now) => ({ price: done(now), address: now.twin ? done(now.twin) : 0 }),
      hides: ['spare'],
      holds: [(now) => waiting(now) === 0],
      question: {
        premise: {
          en: 'Ten orders per second enter a pipeline, whose bottleneck is its pricing stage. That stage has one worker, and two more are available. Each processes 4 orders per second. The other stages are fast enough.',
          fr: 'Dix commandes par seconde entrent dans un pipeline, dont le goulot d’étranglement est l’étape du prix. Cette étape a un worker, et deux autres sont disponibles. Chacun traite 4 commandes par seconde. Les autres étapes sont assez rapides.',
        },
        asks: {
          en: 'Suppose we only add the two pricing workers after 10 seconds, when about 60 orders are waiting. How long will the backlog take to clear?',
          fr: 'Supposons que l’on n’ajoute ces deux workers à l’étape du prix qu’au bout de 10 secondes, quand une soixantaine de commandes attendent. En combien de temps le backlog sera-t-il résorbé ?',
        },
        answers: [
          {
            says: { en: 'About 5 seconds', fr: 'En 5 secondes environ' },
            why: {
              en: 'That would be true if no new orders arrived.',
              fr: 'Ce serait vrai s’il n’arrivait plus de nouvelles commandes.',
            },
            right: (now) => secondsSince(JOIN_MS, now) < 8,
          },
          {
            says: { en: 'About 10 seconds', fr: 'En 10 secondes environ' },
            why: {
              en: 'The backlog grew quickly, by 6 orders per second. It only shrinks by 2 per second.',
              fr: 'Le backlog grossissait de 6 commandes par seconde, mais il ne diminue que de 2 par seconde.',
            },
            right: (now) => secondsSince(JOIN_MS, now) >= 8 && secondsSince(JOIN_MS, now) < 20,
          },
          {
            says: { en: 'About 30 seconds', fr: 'En 30 secondes environ' },
            why: {
              en: 'Three workers handle 12 orders per second, but 10 new ones arrive. The backlog only shrinks by 2 per second.',
              fr: 'Trois workers traitent 12 commandes par seconde, mais il en arrive 10 nouvelles. Le backlog ne diminue que de 2 par seconde.',
            },
            right: (now) => secondsSince(JOIN_MS, now) >= 20,
          },
        ],
      },
      advice: {
        en: 'Have students do the arithmetic aloud. Many divide 60 by 12, and forget that new orders keep arriving.',
        fr: 'Faites poser le calcul à voix haute. Beaucoup divisent 60 par 12, en oubliant que de nouvelles commandes continuent d’arriver.',
      },
    },
    {
      id: 'backlog-drains',
      run: { interventions: ['do price2 join at 10s', 'do price3 join at 10s'] },
      fromMs: 9000,
      until: (now) => now.t > JOIN_MS * 1000 && waiting(now) === 0,
      speed: 3.6,
      leadIn: {
        en: 'Two pricing workers join after 10 seconds. Time runs fast here, so watch the pile in @queue2.',
        fr: 'Deux workers rejoignent l’étape du prix au bout de 10 secondes. Le temps est accéléré : observez @queue2.',
      },
      says: {
        en: 'The backlog grew for 10 seconds, and took {seconds} seconds to clear. It shrank slowly because the workers also had to process new orders. It is best to add workers before the queue gets long.',
        fr: 'Le backlog a grossi pendant 10 secondes, et il a mis {seconds} secondes à se résorber. En effet, les workers devaient aussi traiter les nouvelles commandes. Mieux vaut donc ajouter des workers avant que la file ne s’allonge.',
      },
      short: {
        en: 'The backlog grew for 10 seconds, and took {seconds} seconds to clear.',
        fr: 'Formé en 10 secondes, le backlog a mis {seconds} secondes à se résorber.',
      },
      numbers: (now) => ({ seconds: Math.round(secondsSince(JOIN_MS, now)) }),
      nodes: ['queue2'],
      hides: ['spare'],
    },
    {
      id: 'worker-crash',
      run: { parameters: TEN_PER_SECOND, interventions: [CRASH] },
      fromMs: 2900,
      until: (now) => secondsSince(0, now) > 3.5 && now.metrics.fallen === 0,
      speed: 0.2,
      leadIn: {
        en: '@price2 is about to crash. Its order turns amber, so that you can follow it.',
        fr: '@price2 va planter. Sa commande passe à l’orange, pour que vous puissiez la suivre.',
      },
      says: {
        en: '@price2 has crashed while processing an order. The queue waited one second for confirmation that the work was done, then gave the order to another worker. That worker could take over because the order carries all its data.',
        fr: '@price2 a planté en traitant une commande. La file a attendu sa confirmation pendant une seconde, puis a confié la commande à un autre worker. Celui-ci a pu prendre le relais, puisque la commande transporte toutes ses données.',
      },
      short: {
        en: 'When a worker crashes, the queue gives its order to another worker.',
        fr: 'Quand un worker plante, la file confie sa commande à un autre.',
      },
      nodes: ['price1', 'price2', 'price3', 'queue2'],
      hides: ['spare'],
      holds: [(now) => now.metrics.fallen === 0],
      question: {
        premise: {
          en: 'Three pricing workers take orders from a queue, which redelivers any order that is not confirmed within a second. One worker crashed while processing an order, and another took over. In this system, a worker waits for any lock that it needs.',
          fr: 'Trois workers calculent le prix de commandes prises dans une file, qui relivre toute commande non confirmée en une seconde. L’un a planté en traitant une commande, et un autre a pris le relais. Dans ce système, un worker attend tout verrou dont il a besoin.',
        },
        asks: {
          en: 'Now a worker locks each order in a central store while it processes it, and locks never expire. After the same crash, how many of the other two pricing workers keep working?',
          fr: 'Un worker verrouille maintenant chaque commande qu’il traite, dans un stockage central où les verrous n’expirent jamais. Après le même crash, combien des deux autres workers de l’étape du prix travaillent encore ?',
        },
        answers: [
          {
            says: { en: 'Neither', fr: 'Aucun' },
            why: {
              en: 'Each of them receives the locked order in turn, and waits for a lock that is never released.',
              fr: 'Chacun reçoit à son tour la commande verrouillée, et attend un verrou qui ne sera jamais libéré.',
            },
            right: (now) => blockedWorkers(now) === 2,
          },
          {
            says: { en: 'One', fr: 'Un seul' },
            why: {
              en: 'That is true for one second. Then the queue gives the same order to the last worker.',
              fr: 'C’est vrai pendant une seconde. Ensuite, la file confie la même commande au dernier worker.',
            },
            right: (now) => blockedWorkers(now) === 1,
          },
          {
            says: {
              en: 'Both, because only one order is locked',
              fr: 'Les deux, car une seule commande est verrouillée',
            },
            why: {
              en: 'A worker that receives that order waits for the lock, and does nothing else.',
              fr: 'Le worker qui reçoit cette commande attend le verrou, et ne fait plus rien d’autre.',
            },
            right: (now) => blockedWorkers(now) === 0,
          },
        ],
      },
      advice: {
        en: 'Most students answer “both”. Ask them what a worker does when it receives an order that is locked.',
        fr: 'La plupart des étudiants répondent « les deux ». Demandez-leur ce que fait un worker quand il reçoit une commande verrouillée.',
      },
    },
    {
      id: 'abandoned-lock',
      run: { variant: 'stateful', parameters: TEN_PER_SECOND, interventions: [CRASH] },
      twin: { variant: 'stateless' },
      fromMs: 2800,
      until: 7000,
      speed: 0.45,
      leadIn: {
        en: 'The same crash happens with and without a store. Follow the amber order, and watch the pricing workers.',
        fr: 'Le même crash se produit avec et sans stockage. Suivez la commande orange, et observez les workers du prix.',
      },
      says: {
        en: 'In the **stateful** pipeline, the crashed worker never releases its lock. The other two receive the locked order in turn, and both are now blocked. This pipeline has completed only {done} orders, compared with {stateless} for the stateless pipeline.',
        fr: 'Dans le pipeline **stateful** (avec état), le worker qui a planté ne libère jamais son verrou. Les deux autres reçoivent tour à tour la commande verrouillée, et restent bloqués. Ce pipeline n’a terminé que {done} commandes, contre {stateless} pour le pipeline stateless.',
      },
      short: {
        en: 'In a **stateful** pipeline, one abandoned lock blocks the whole stage.',
        fr: 'Dans un pipeline **stateful**, un seul verrou abandonné bloque toute l’étape.',
      },
      numbers: (now) => ({ done: done(now), stateless: now.twin ? done(now.twin) : 0 }),
      hides: ['spare'],
      holds: [(now) => blockedWorkers(now) === 2],
    },
  ],
  limits: {
    en: 'Stateless workers are easy to add and to replace. In exchange, messages grow at each stage, and orders can overtake each other. An order may also be processed twice, so every stage must be **idempotent**: repeating it must do no harm.',
    fr: 'Des workers stateless sont faciles à ajouter et à remplacer. En contrepartie, les messages grossissent à chaque étape, et une commande peut en dépasser une autre. Une commande risque aussi d’être traitée deux fois. Chaque traitement doit donc être **idempotent** : le répéter ne doit rien changer.',
  },
}
