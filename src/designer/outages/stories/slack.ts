// Slack, 22 February 2022: the queries that would refill an empty cache time out, so it stays empty.
import { failurePercent, loadOf } from './measurements.ts'
import type { OutageStory } from './outageStory.ts'

export const slack: OutageStory = {
  source: { title: 'Slack’s Incident on 2-22-22', url: 'https://slack.engineering/slacks-incident-on-2-22-22/' },
  steps: (design) => [
    {
      id: 'warm-cache',
      until: 4900,
      leadIn: {
        en: 'Slack, 22 February 2022, in a simplified model. Watch how few requests reach the database.',
        fr: 'Slack, le 22 février 2022, dans un modèle simplifié. Observez la part des requêtes qui atteint la base de données.',
      },
      says: {
        en: 'When Slack starts, it loads the user’s conversations. The members of each group message come from a cache. After a **cache miss**, the application queries the database and stores the result in the cache. In this model, the database receives only {perSecond} queries per second.',
        fr: 'Au démarrage, Slack charge les conversations de l’utilisateur. La liste des membres de chaque message de groupe vient d’un cache. Après un **cache miss**, l’application interroge la base, puis range le résultat dans le cache. Dans ce modèle, la base ne reçoit que {perSecond} requêtes par seconde.',
      },
      short: {
        en: 'Thanks to the cache, the database receives only {perSecond} queries per second.',
        fr: 'Grâce au cache, la base ne reçoit que {perSecond} requêtes par seconde.',
      },
      numbers: (now) => loadOf(design, 'db', now),
      holds: [(now) => failurePercent(now) === 0, (now) => loadOf(design, 'cache', now).hitPercent > 80],
    },
    {
      id: 'empty-cache',
      until: 5190,
      speed: 0.1,
      leadIn: {
        en: 'A routine upgrade is under way. Watch the cache.',
        fr: 'Une mise à jour de routine est en cours. Observez le cache.',
      },
      says: {
        en: 'On 22 February 2022, Slack was upgrading Consul, its service discovery tool. Cache servers briefly dropped out of its list, and were automatically replaced with empty ones. Here, the cache goes down for a fraction of a second, and is about to come back empty.',
        fr: 'Le 22 février 2022, Slack mettait à jour Consul, son outil de découverte de services. Des serveurs de cache ont brièvement disparu de sa liste, et ont été automatiquement remplacés par des serveurs vides. Ici, le cache s’arrête une fraction de seconde, et va redémarrer à vide.',
      },
      short: {
        en: 'The cache goes down briefly, and is about to come back empty.',
        fr: 'Le cache s’arrête un instant, et va redémarrer à vide.',
      },
      holds: [(now) => failurePercent(now) < 10],
      question: {
        premise: {
          en: 'In a model of Slack’s 2022 outage, an application serves 40 reads per second from a cache. After a miss, it queries the database and caches the response that it gets. The database queues up to 40 queries, and runs them in order. The cache is about to restart empty.',
          fr: 'Dans un modèle de la panne de Slack en 2022, une application sert 40 lectures par seconde depuis un cache. Après un miss, elle interroge la base et met en cache la réponse obtenue. La base met en file jusqu’à 40 requêtes, et les exécute dans l’ordre. Le cache va redémarrer à vide.',
        },
        asks: {
          en: 'The cache held 200 entries. The database can serve 16 queries per second, and the application waits up to 0.6 s for each. How full will the cache be in nine seconds?',
          fr: 'Le cache contenait 200 entrées. La base peut traiter 16 requêtes par seconde, et l’application attend chaque réponse 0,6 s au plus. Où en sera le cache dans neuf secondes ?',
        },
        answers: [
          {
            says: { en: 'Almost full', fr: 'Presque plein' },
            why: {
              en: 'The users ask for most of the entries in that time, but the database cannot keep up.',
              fr: 'Les utilisateurs demandent la plupart des entrées dans ce délai, mais la base ne suit pas.',
            },
            right: (now) => loadOf(design, 'cache', now).hitPercent >= 80,
          },
          {
            says: { en: 'About half full', fr: 'À peu près à moitié plein' },
            why: {
              en: 'The database runs enough queries for that, but its responses arrive too late to be used.',
              fr: 'La base traite assez de requêtes pour cela, mais ses réponses arrivent trop tard pour être utiles.',
            },
            right: (now) =>
              loadOf(design, 'cache', now).hitPercent >= 20 && loadOf(design, 'cache', now).hitPercent < 80,
          },
          {
            says: { en: 'Almost empty', fr: 'Presque vide' },
            why: {
              en: 'Only a response that arrives before the timeout fills the cache.',
              fr: 'Seule une réponse arrivée avant le timeout remplit le cache.',
            },
            right: (now) => loadOf(design, 'cache', now).hitPercent < 20,
          },
        ],
      },
    },
    {
      id: 'timeouts',
      until: 14_200,
      leadIn: {
        en: 'Watch the queue in front of the database, and the cache’s hit rate.',
        fr: 'Observez la file d’attente de la base, et le taux de succès du cache.',
      },
      says: {
        en: 'The database now receives {perSecond} queries per second. They wait in its queue for longer than the application’s **timeout**, so the application gives up and has nothing to store in the cache.',
        fr: 'La base reçoit maintenant {perSecond} requêtes par seconde. Leur attente dépasse le **timeout** de l’application, qui abandonne et n’a donc rien à ranger dans le cache.',
      },
      short: {
        en: 'Queries time out in the database’s queue, so nothing refills the cache.',
        fr: 'Les requêtes expirent dans la file de la base : rien ne remplit le cache.',
      },
      numbers: (now) => loadOf(design, 'db', now),
      holds: [(now) => loadOf(design, 'db', now).perSecond > 25, (now) => loadOf(design, 'cache', now).hitPercent < 20],
    },
    {
      id: 'no-recovery',
      until: 20_000,
      leadIn: {
        en: 'The restart is long over. Watch whether waiting helps.',
        fr: 'Le redémarrage est terminé depuis longtemps. Voyons s’il suffit d’attendre.',
      },
      says: {
        en: 'In this model, the database is fully busy, but {wastedPercent}% of its work is for callers who have given up. The empty cache causes the overload, and the overload keeps the cache empty. Such a **metastable failure** outlasts its trigger. That day, many users could not connect to Slack.',
        fr: 'Dans ce modèle, la base tourne à plein régime, mais {wastedPercent} % de son travail est destiné à des appelants qui ont abandonné. Le cache vide provoque la surcharge, et la surcharge l’empêche de se remplir. Une telle **défaillance métastable** survit à sa cause. Ce jour-là, de nombreux utilisateurs n’ont pas pu se connecter à Slack.',
      },
      short: {
        en: 'The empty cache causes the overload, and the overload keeps the cache empty.',
        fr: 'Le cache vide provoque la surcharge, et la surcharge l’empêche de se remplir.',
      },
      numbers: (now) => loadOf(design, 'db', now),
      holds: [
        (now) => loadOf(design, 'db', now).wastedPercent > 95,
        (now) => loadOf(design, 'db', now).busyPercent === 100,
        (now) => failurePercent(now) > 80,
      ],
    },
  ],
  ending: {
    en: 'To relieve the database, Slack throttled the clients that were starting, then raised the limit gradually as the caches filled. It also made the query cheaper, and let it read from replicas. In the real outage, only part of the cache was emptied, but each miss queried every shard.',
    fr: 'Pour soulager la base, Slack a limité le débit des clients qui démarraient, puis relevé la limite à mesure que les caches se remplissaient. Slack a aussi modifié la requête pour qu’elle coûte moins cher et puisse s’exécuter sur les réplicas de la base. En réalité, seule une partie du cache a été vidée, mais chaque cache miss interrogeait tous les shards.',
  },
}
