// A story about a five-second database outage, with synchronous calls, with a queue and with a nightly batch.

import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import type { MessagingSettings } from '../../parameters.ts'
import { queueFields } from '../../protocol/queue.ts'
import { DATABASE_OUTAGE, QUEUE_CRASH, WITHOUT_RETRIES } from '../situations.ts'

const metric = (now: RunInstant | undefined, id: string) => Number(now?.metrics[id])
/** A metric in ms, converted to seconds with one decimal. */
const seconds = (now: RunInstant, id: string) => Math.round(metric(now, id) / 100) / 10
/** How long orders were still delayed after the database had come back. */
const catchUpS = (now: RunInstant) => seconds(now, 'ordersLateMs') - seconds(now, 'databaseAwayMs')

export const databaseOutage: Walkthrough<MessagingSettings> = {
  id: 'when-is-an-order-taken',
  title: { en: 'Synchronous, asynchronous or batch processing?', fr: 'Traitement synchrone, asynchrone ou par lots ?' },
  minutes: 5,
  run: {
    variant: 'queued',
    parameters: { ...WITHOUT_RETRIES, latency: 70 },
    untilMs: 24_000,
    interventions: DATABASE_OUTAGE,
  },
  shows: 'picture',
  steps: [
    {
      id: 'synchronous-call',
      run: { variant: 'synchronous' },
      fromMs: 450,
      until: 2300,
      speed: 0.25,
      leadIn: {
        en: 'A shop takes two orders per second. Follow one blue dot to the database, and the response back.',
        fr: 'Une boutique prend deux commandes par seconde. Suivez un point bleu jusqu’à la base, puis la réponse.',
      },
      says: {
        en: 'Each order travels from the shop to the database. In the shop, a hollow circle is a customer who is waiting, and a green square is a confirmed order. The call is **synchronous**: the customer waits {wait} ms, until the order has been stored.',
        fr: 'Chaque commande va de la boutique à la base. Dans la boutique, un cercle vide est un client qui attend, et un carré vert une commande confirmée. L’appel est **synchrone** : le client attend {wait} ms, le temps que sa commande soit enregistrée.',
      },
      short: {
        en: 'With a **synchronous** call, the customer waits for the database.',
        fr: 'Avec un appel **synchrone**, le client attend la réponse de la base.',
      },
      numbers: (now) => ({ wait: Math.round(metric(now, 'longestAcceptMs')) }),
      nodes: ['shop'],
      parts: ['response'],
      hides: ['storage'],
      holds: [(now) => metric(now, 'lost') === 0],
    },
    {
      id: 'asynchronous-message',
      fromMs: 450,
      until: 2110,
      speed: 0.25,
      leadIn: {
        en: 'Now there is a queue between the shop and the database. Watch where the green response comes from.',
        fr: 'Une file sépare maintenant la boutique de la base. Regardez d’où part la réponse verte.',
      },
      says: {
        en: 'Now the shop puts each order in a queue, which accepts it and passes it on. The customer only waits {wait} ms, and the order reaches the database almost as quickly as before. This is **asynchronous messaging**.',
        fr: 'La boutique dépose maintenant chaque commande dans une file, qui l’accepte puis la transmet. Le client n’attend que {wait} ms, et la commande est enregistrée presque aussi vite qu’avant. C’est la **messagerie asynchrone**.',
      },
      short: {
        en: 'With **asynchronous messaging**, the customer only waits for the queue.',
        fr: 'Avec la **messagerie asynchrone**, le client attend seulement la réponse de la file.',
      },
      numbers: (now) => ({ wait: Math.round(metric(now, 'longestAcceptMs')) }),
      nodes: ['queue'],
      parts: ['response'],
      hides: ['storage'],
      question: {
        premise: {
          en: 'One shop calls its database to store each order, which takes 440 ms. Another uses asynchronous messaging: it hands each order to a large queue, which passes it on to the database. Its customers wait only {wait} ms.',
          fr: 'Une boutique appelle sa base pour enregistrer chaque commande, ce qui prend 440 ms. Une autre utilise la messagerie asynchrone : elle dépose chaque commande dans une grande file, qui la transmet à la base. Ses clients n’attendent que {wait} ms.',
        },
        asks: {
          en: 'The database is about to go down for 5 seconds. What happens to the customers of the shop that has a queue?',
          fr: 'La base va tomber en panne pendant 5 secondes. Qu’arrive-t-il aux clients de la boutique qui a une file ?',
        },
        answers: [
          {
            says: {
              en: 'They get their confirmations as usual',
              fr: 'Ils reçoivent leur confirmation comme d’habitude',
            },
            why: {
              en: 'The confirmation comes from the queue, which does not need the database to accept an order.',
              fr: 'La confirmation vient de la file, qui n’a pas besoin de la base pour accepter une commande.',
            },
            right: (now) => metric(now, 'lost') === 0 && seconds(now, 'longestAcceptMs') < 1,
          },
          {
            says: { en: 'They wait until the database is back', fr: 'Ils attendent le retour de la base' },
            why: {
              en: 'Their orders wait, but the customers do not. The queue has already responded.',
              fr: 'Ce sont leurs commandes qui attendent. Les clients, eux, ont déjà reçu la réponse de la file.',
            },
            right: (now) => seconds(now, 'longestAcceptMs') >= 1,
          },
          {
            says: {
              en: 'Their orders fail after a timeout',
              fr: 'Leurs commandes échouent après un timeout',
            },
            why: {
              en: 'The database stores nothing during the outage, but the queue keeps the orders that it has accepted.',
              fr: 'La base n’enregistre rien pendant la panne, mais la file garde les commandes qu’elle a acceptées.',
            },
            right: (now) => metric(now, 'lost') > 0,
          },
        ],
      },
    },
    {
      id: 'backlog',
      twin: { variant: 'synchronous' },
      fromMs: 3400,
      until: 8950,
      speed: 0.65,
      leadIn: {
        en: 'The database goes down in both designs. Watch the marks in each shop.',
        fr: 'La base tombe en panne dans les deux architectures. Observez les marques dans chaque boutique.',
      },
      says: {
        en: 'The database has been down for five seconds. The synchronous shop has already lost {lost} orders. The queue has lost none, and now holds a **backlog** of {waiting} orders.',
        fr: 'La base est en panne depuis cinq secondes. La boutique synchrone a déjà perdu {lost} commandes. La file n’en a perdu aucune. Elle contient {waiting} commandes en attente, qui forment son **backlog**.',
      },
      short: {
        en: 'Instead of losing orders, the queue builds up a **backlog**.',
        fr: 'Au lieu de perdre les commandes, la file accumule un **backlog**.',
      },
      numbers: (now) => ({ lost: metric(now.twin, 'lost'), waiting: Number(queueFields.of(now.nodes.queue).orders) }),
      hides: ['response', 'storage'],
      holds: [(now) => metric(now.twin, 'lost') > 5],
      question: {
        premise: {
          en: 'A shop sends its orders to a database through a queue. The database has been down for five seconds, and is now coming back. The queue holds a backlog of {waiting} orders.',
          fr: 'Une boutique envoie ses commandes à une base par l’intermédiaire d’une file. La base, en panne depuis cinq secondes, se rétablit à l’instant. La file contient un backlog de {waiting} commandes.',
        },
        asks: {
          en: 'The database can store a little over 3 orders per second, and 2 new orders arrive per second. How long will it take to clear the backlog?',
          fr: 'La base peut enregistrer un peu plus de 3 commandes par seconde, et il en arrive 2 nouvelles par seconde. En combien de temps le backlog sera-t-il résorbé ?',
        },
        answers: [
          {
            says: { en: 'About 1 second', fr: 'En 1 seconde environ' },
            why: {
              en: 'The database has to store the waiting orders one by one.',
              fr: 'La base doit enregistrer une à une les commandes en attente.',
            },
            right: (now) => catchUpS(now) < 2,
          },
          {
            says: { en: 'About 3 seconds', fr: 'En 3 secondes environ' },
            why: {
              en: 'That would be true if no new orders arrived.',
              fr: 'Ce serait vrai s’il n’arrivait plus de nouvelles commandes.',
            },
            right: (now) => catchUpS(now) >= 2 && catchUpS(now) < 6,
          },
          {
            says: { en: 'About 8 seconds', fr: 'En 8 secondes environ' },
            why: {
              en: 'New orders keep arriving, so the backlog only shrinks by a little over one order per second.',
              fr: 'De nouvelles commandes continuent d’arriver : le backlog ne diminue que d’un peu plus d’une commande par seconde.',
            },
            right: (now) => catchUpS(now) >= 6,
          },
        ],
      },
      advice: {
        en: 'Most students divide 10 by 3, and answer “3 seconds”. Ask them how many new orders arrive during those 3 seconds.',
        fr: 'La plupart des étudiants divisent 10 par 3 et répondent « 3 secondes ». Demandez-leur combien de nouvelles commandes arrivent pendant ces 3 secondes.',
      },
    },
    {
      id: 'backlog-drains',
      until: ({ t, nodes }) => t > 10 * US_PER_S && queueFields.of(nodes.queue).orders === 0,
      speed: 1,
      leadIn: {
        en: 'The database is running again. Watch the dots in the queue.',
        fr: 'La base fonctionne de nouveau. Observez les points dans la file.',
      },
      says: {
        en: 'The database was down for {outage} seconds, but the backlog lasted {delay} seconds in all. New orders take most of the database’s time, which leaves little capacity for clearing the backlog.',
        fr: 'La panne de la base a duré {outage} secondes, mais le backlog a persisté {delay} secondes au total. Les nouvelles commandes occupent la base la plupart du temps. Il lui reste donc peu de capacité pour résorber le backlog.',
      },
      short: {
        en: 'The backlog lasts much longer than the outage.',
        fr: 'Le backlog dure bien plus longtemps que la panne.',
      },
      numbers: (now) => ({ outage: seconds(now, 'databaseAwayMs'), delay: seconds(now, 'ordersLateMs') }),
      nodes: ['queue'],
      hides: ['response', 'storage'],
      question: {
        premise: {
          en: 'A shop sends its orders to a database through a queue, which normally passes them on right away. The database can store orders faster than they arrive, but it has one short outage.',
          fr: 'Une boutique envoie ses commandes à une base par l’intermédiaire d’une file, qui les transmet normalement sans attendre. La base les enregistre plus vite qu’elles n’arrivent, mais elle subit une courte panne.',
        },
        asks: {
          en: 'Suppose the queue collects orders all day, and sends them to the database at night. The outage happens during the day. Which order waits longest?',
          fr: 'Supposons que la file accumule les commandes toute la journée, et les envoie à la base la nuit. La panne a lieu en journée. Quelle commande attend le plus longtemps ?',
        },
        answers: [
          {
            says: { en: 'The first order of the day', fr: 'La première de la journée' },
            why: {
              en: 'Every order waits until the night, and this one arrived first.',
              fr: 'Toutes les commandes attendent jusqu’à la nuit, et celle-ci est arrivée la première.',
            },
            right: (now) => seconds(now, 'longestDoneMs') > 15,
          },
          {
            says: { en: 'An order placed during the outage', fr: 'Une commande passée pendant la panne' },
            why: {
              en: 'The queue doesn’t use the database during the day, so the outage delays nothing.',
              fr: 'La file n’utilise pas la base pendant la journée : la panne ne retarde donc rien.',
            },
            right: (now) => seconds(now, 'longestDoneMs') <= 15,
          },
        ],
      },
      advice: {
        en: 'If students pick the order placed during the outage, ask them which node talks to the database at noon. None does.',
        fr: 'Si des étudiants choisissent la commande passée pendant la panne, demandez-leur quel nœud s’adresse à la base à midi. Il n’y en a aucun.',
      },
    },
    {
      id: 'batch-processing',
      run: { variant: 'batch', untilMs: 30_000 },
      fromMs: 0,
      until: 19_300,
      speed: 2,
      leadIn: {
        en: 'This queue only sends its orders at the end of the day. Watch it during the outage, and afterwards.',
        fr: 'Cette file n’envoie ses commandes qu’en fin de journée. Observez-la pendant la panne, puis après.',
      },
      says: {
        en: 'Sending all the orders together is called **batch processing**. Here, a day lasts 16 seconds. The outage had no effect, because the database was not needed until the night. In exchange, the first order waited {longest} seconds, nearly the whole day.',
        fr: 'Cet envoi groupé s’appelle un **traitement batch**. Ici, une journée dure 16 secondes. La panne n’a eu aucun effet, puisque la base ne sert que la nuit. En contrepartie, la première commande a attendu {longest} secondes, soit presque toute la journée.',
      },
      short: {
        en: 'With **batch processing**, every order waits for the end of the day.',
        fr: 'Avec le **traitement batch**, toutes les commandes attendent la fin de la journée.',
      },
      numbers: (now) => ({ longest: seconds(now, 'longestDoneMs') }),
      nodes: ['queue'],
      parts: ['storage'],
      holds: [(now) => metric(now, 'lost') === 0],
    },
    {
      id: 'durable-queue',
      run: { interventions: QUEUE_CRASH },
      twin: { parameters: { persistent: false } },
      fromMs: 7000,
      until: 8950,
      speed: 0.3,
      leadIn: {
        en: 'This time, the queue also crashes during the outage. Compare a queue on disk with a queue in memory.',
        fr: 'Cette fois, la file plante aussi pendant la panne. Comparez une file sur disque et une file en mémoire.',
      },
      says: {
        en: 'The queue has crashed and restarted during the outage. A durable queue has its orders on disk, and loses none. A queue that only keeps them in memory loses {lost} orders that it had already accepted.',
        fr: 'La file a planté, puis redémarré, pendant la panne. Une file durable a ses commandes sur disque et n’en perd aucune. Une file qui ne les garde qu’en mémoire perd {lost} commandes déjà acceptées.',
      },
      short: {
        en: 'An accepted order is only safe if the queue has written it to disk.',
        fr: 'Une commande acceptée n’est à l’abri que si la file l’a écrite sur disque.',
      },
      numbers: (now) => ({ lost: metric(now.twin, 'lost') }),
      hides: ['response', 'storage'],
      holds: [(now) => metric(now, 'lost') === 0, (now) => metric(now.twin, 'lost') > 5],
    },
  ],
  limits: {
    en: 'A queue hides an outage from the customers, but accepting an order is not the same as processing it. If the product turns out to be out of stock, the customer only finds out later. When the customer needs an answer now, use a synchronous call.',
    fr: 'Une file masque une panne aux clients, mais accepter une commande, ce n’est pas encore la traiter. Si le produit est en rupture de stock, le client ne l’apprend que plus tard. Quand il lui faut une réponse immédiate, utilisez un appel synchrone.',
  },
}
