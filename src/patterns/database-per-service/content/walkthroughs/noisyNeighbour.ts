// A story about slow reports that exhaust a shared connection pool, and about what separate databases gain and cost.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { DatabaseSettings } from '../../parameters.ts'
import { LIGHT_TRAFFIC } from '../situations.ts'
import { failures, unpaidOrders, waitingAt } from './measurements.ts'

export const noisyNeighbour: Walkthrough<DatabaseSettings> = {
  id: 'nobody-can-order',
  title: { en: 'One database for three services?', fr: 'Une seule base pour trois services ?' },
  minutes: 4,
  run: { variant: 'shared', parameters: LIGHT_TRAFFIC, untilMs: 12_000, interventions: [] },
  shows: 'picture',
  steps: [
    {
      id: 'shared-database',
      run: { parameters: { ...LIGHT_TRAFFIC, requestRate: 3, reportRate: 0 } },
      fromMs: 300,
      until: 2600,
      speed: 0.35,
      leadIn: {
        en: 'Each dot is a query. Follow one to the database and back.',
        fr: 'Chaque point est une requête. Suivez-en une jusqu’à la base, puis sur le chemin du retour.',
      },
      says: {
        en: 'These services use one **shared database**. Each query borrows one of the six connections in its **connection pool**, and returns it a moment later. Most connections are free, so every order and every payment succeeds.',
        fr: 'Ces services utilisent une même **base partagée**. Chaque requête emprunte l’une des six connexions du **pool de connexions**, et la rend un instant plus tard. Presque toutes les connexions sont libres : toutes les commandes et tous les paiements aboutissent.',
      },
      short: {
        en: 'The services share a database and its **connection pool**.',
        fr: 'Les services se partagent une base et son **pool de connexions**.',
      },
      hides: ['reports'],
      holds: [(now) => failures(now) === 0 && Number(now.metrics.ok) >= 5],
    },
    {
      id: 'slow-reports',
      fromMs: 380,
      until: 1900,
      speed: 0.3,
      leadIn: {
        en: 'A third service uses the same database. Its queries are the hexagons.',
        fr: 'Un troisième service utilise la même base. Ses requêtes sont les hexagones.',
      },
      says: {
        en: '@reports starts two reports per second, and each one takes 5 seconds. The other two services never call it, and their queries are still succeeding.',
        fr: '@reports lance deux rapports par seconde, et chacun dure 5 secondes. Les deux autres services ne l’appellent jamais, et leurs requêtes aboutissent toujours.',
      },
      short: {
        en: 'Each report holds a connection for 5 seconds.',
        fr: 'Chaque rapport occupe une connexion pendant 5 secondes.',
      },
      nodes: ['reports', 'db'],
      holds: [(now) => failures(now) === 0],
      advice: {
        en: 'The Orders service never calls the Reports service, so many students expect it to be safe. Ask them what the two services have in common.',
        fr: 'Le service Commandes n’appelle jamais le service Rapports, et beaucoup d’étudiants le croient donc à l’abri. Demandez-leur ce que ces deux services ont en commun.',
      },
      question: {
        premise: {
          en: 'The Orders, Payments and Reports services share a database with six connections, which queries get in order of arrival. An order’s query is short. @reports starts two reports per second, and each holds a connection for 5 seconds.',
          fr: 'Les services Commandes, Paiements et Rapports partagent une base à six connexions, attribuées dans l’ordre d’arrivée. La requête d’une commande est courte. @reports lance deux rapports par seconde, et chacun occupe une connexion pendant 5 secondes.',
        },
        asks: {
          en: 'The reports keep coming, and an order’s query has a timeout of 1.2 s. What will happen to the orders?',
          fr: 'Les rapports continuent d’arriver, et la requête d’une commande a un timeout de 1,2 s. Que vont devenir les commandes ?',
        },
        answers: [
          {
            says: { en: 'They will time out', fr: 'Elles vont expirer' },
            why: {
              en: 'Reports end up holding all six connections, and an order cannot run without one.',
              fr: 'Les rapports finissent par occuper les six connexions, or une commande en a besoin pour s’exécuter.',
            },
            right: (now) => failures(now) > 0,
          },
          {
            says: { en: 'They will succeed, but more slowly', fr: 'Elles vont aboutir, mais plus lentement' },
            why: {
              en: 'A connection runs one query at a time. An order has to wait for a report to finish, which takes longer than its timeout.',
              fr: 'Une connexion n’exécute qu’une requête à la fois. La commande doit attendre la fin d’un rapport, ce qui dépasse son timeout.',
            },
            right: false,
          },
          {
            says: {
              en: 'Nothing, because short queries go first',
              fr: 'Rien, car les requêtes courtes passent d’abord',
            },
            why: {
              en: 'The pool serves queries in order of arrival. It does not know how long they will take.',
              fr: 'Le pool sert les requêtes dans l’ordre d’arrivée. Il ignore combien de temps elles vont durer.',
            },
            right: (now) => failures(now) === 0,
          },
        ],
      },
    },
    {
      id: 'noisy-neighbour',
      until: 5500,
      speed: 0.4,
      leadIn: {
        en: 'Watch the six connections, and then the results of each service.',
        fr: 'Surveillez les six connexions, puis les résultats de chaque service.',
      },
      says: {
        en: 'Reports hold all six connections, so every other query waits in the queue. Already {failed} orders and payments have timed out. @reports is a **noisy neighbour**: it takes so much of a shared resource that the other services fail.',
        fr: 'Les rapports occupent les six connexions, et toutes les autres requêtes attendent dans la file. Déjà {failed} commandes et paiements ont expiré. @reports est un **voisin bruyant** : il accapare une ressource partagée, au point de faire échouer les autres services.',
      },
      short: {
        en: 'A **noisy neighbour** holds every connection, so no order can be placed.',
        fr: 'Un **voisin bruyant** occupe toutes les connexions : aucune commande n’aboutit.',
      },
      numbers: (now) => ({ failed: failures(now) }),
      holds: [(now) => failures(now) >= 3, (now) => now.claims['others-unharmed']?.verdict === 'violated'],
      question: {
        premise: {
          en: 'The Orders, Payments and Reports services share a database with six connections. An order or a payment holds one for 0.2 s, a few times per second. Two reports start every second, and each holds one for 5 seconds, so they have taken all six.',
          fr: 'Les services Commandes, Paiements et Rapports partagent une base à six connexions. Une commande ou un paiement en occupe une pendant 0,2 s, quelques fois par seconde. Deux rapports démarrent chaque seconde, et chacun en occupe une pendant 5 secondes : ils ont donc pris les six.',
        },
        asks: {
          en: 'Let’s give each service its own database, with only 2 connections, and run the same reports. Which services will have to wait?',
          fr: 'Donnons à chaque service sa propre base, avec 2 connexions seulement, et relançons les mêmes rapports. Quels services devront attendre ?',
        },
        answers: [
          {
            says: {
              en: 'All three, because each has fewer connections',
              fr: 'Les trois, car chacun a moins de connexions',
            },
            why: {
              en: 'Two connections are plenty for queries that are this short.',
              fr: 'Deux connexions suffisent largement pour des requêtes aussi courtes.',
            },
            right: (now) => failures(now) > 0,
          },
          {
            says: { en: 'None of them', fr: 'Aucun' },
            why: {
              en: 'The reports are just as slow, and now have only two connections.',
              fr: 'Les rapports sont toujours aussi lents, et n’ont plus que deux connexions.',
            },
            right: (now) => waitingAt(now, 'reportsDb') === 0,
          },
          {
            says: { en: 'Only the Reports service', fr: 'Seulement le service Rapports' },
            why: {
              en: 'Reports use up their own 2 connections, but cannot take any from the other services.',
              fr: 'Les rapports épuisent leurs 2 connexions, mais ne peuvent pas prendre celles des autres services.',
            },
            right: (now) => failures(now) === 0 && waitingAt(now, 'reportsDb') > 0,
          },
        ],
      },
    },
    {
      id: 'separate-databases',
      run: { variant: 'perService' },
      fromMs: 1300,
      until: 5500,
      speed: 0.45,
      leadIn: {
        en: 'The six connections are now split among three databases. Watch the three queues.',
        fr: 'Les six connexions sont maintenant réparties entre trois bases. Surveillez les trois files.',
      },
      says: {
        en: 'With a **database per service**, reports can only use up their own connections. {waiting} reports are waiting, but not a single order or payment has failed.',
        fr: 'Avec une **base par service**, les rapports ne peuvent épuiser que leurs propres connexions. {waiting} rapports attendent, mais aucune commande ni aucun paiement n’a échoué.',
      },
      short: {
        en: 'With a **database per service**, slow reports only delay other reports.',
        fr: 'Avec une **base par service**, les rapports ne retardent que d’autres rapports.',
      },
      numbers: (now) => ({ waiting: waitingAt(now, 'reportsDb') }),
      holds: [(now) => now.claims['others-unharmed']?.verdict !== 'violated'],
      question: {
        premise: {
          en: '@orders and @payments each have their own database. A purchase calls one and then the other, and each runs a local transaction. Nothing else coordinates them.',
          fr: '@orders et @payments ont chacun leur propre base. Un achat appelle l’un puis l’autre, et chacun exécute une transaction locale. Rien d’autre ne les coordonne.',
        },
        asks: {
          en: 'An order and its payment now go to different databases. During a purchase, the order is written, and then the Payments service crashes. What happens to the order?',
          fr: 'Une commande et son paiement vont désormais dans deux bases différentes. Lors d’un achat, la commande est écrite, puis le service Paiements plante. Que devient la commande ?',
        },
        answers: [
          {
            says: { en: 'It is rolled back', fr: 'Elle est annulée' },
            why: {
              en: 'A single database would roll it back. Here, the Orders database doesn’t know that the payment failed.',
              fr: 'Une base unique l’annulerait. Ici, la base des commandes ignore que le paiement a échoué.',
            },
            right: (now) => unpaidOrders(now) === 0,
          },
          {
            says: { en: 'It stays in the database, unpaid', fr: 'Elle reste dans la base, impayée' },
            why: {
              en: 'Each database commits its own write, and nothing undoes the first one.',
              fr: 'Chaque base valide sa propre écriture, et rien ne vient annuler la première.',
            },
            right: (now) => unpaidOrders(now) === 1,
          },
        ],
      },
    },
    {
      id: 'no-distributed-transaction',
      run: {
        variant: 'perService',
        parameters: { ...LIGHT_TRAFFIC, requestRate: 0, reportRate: 0, callTimeout: 1700 },
        interventions: ['ask orders buy at 100ms', 'ask orders buy at 1800ms', 'crash payments at 2350ms'],
      },
      fromMs: 80,
      until: 3550,
      speed: 0.37,
      leadIn: {
        en: 'Here are two purchases. The crash comes during the second. Compare what the two databases store.',
        fr: 'Voici deux achats. Le crash survient pendant le second. Comparez ce que les deux bases enregistrent.',
      },
      says: {
        en: 'The second order is stored, but its payment is missing. An ordinary transaction covers only one database. A **distributed transaction** would commit both writes together. Alternatively, a **saga** would cancel the order afterwards.',
        fr: 'La seconde commande est enregistrée, mais pas son paiement. Une transaction ordinaire ne couvre qu’une seule base. Une **transaction distribuée** validerait les deux écritures ensemble. Une **saga**, elle, annulerait la commande après coup.',
      },
      short: {
        en: 'Without a **distributed transaction**, an order can be stored without its payment.',
        fr: 'Sans **transaction distribuée**, une commande peut être enregistrée sans son paiement.',
      },
      nodes: ['ordersDb', 'paymentsDb'],
      hides: ['reports', 'reportsDb'],
      holds: [(now) => unpaidOrders(now) === 1],
    },
  ],
  limits: {
    en: 'Separate databases isolate the services, but no transaction or join can span them. If slow queries are the only problem, there are cheaper remedies: run the reports on a copy of the database (a **read replica**), or limit the number of connections that each service may use.',
    fr: 'Des bases séparées isolent les services, mais aucune transaction ni aucune jointure ne peut porter sur plusieurs d’entre elles. Si le seul problème vient des requêtes lentes, il existe des remèdes moins coûteux : exécuter les rapports sur une copie (un **réplica en lecture**), ou limiter les connexions de chaque service.',
  },
}
