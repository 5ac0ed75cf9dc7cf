// A story about a cache stampede: what happens when a popular entry expires, and how errors can sustain the overload.

import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { CacheSettings } from '../../parameters.ts'
import { ERROR_LOOP, HOT_KEY, QUIET_START } from '../situations.ts'
import { cachedPrice, outageS, queries } from './measurements.ts'

/** When `ERROR_LOOP` invalidates the price. */
const DELETED_MS = 3000

export const cacheStampede: Walkthrough<CacheSettings> = {
  id: 'one-hundred-for-one',
  title: { en: 'When a popular entry expires', fr: 'Quand une entrée très demandée expire' },
  minutes: 4,
  run: { variant: 'cacheAside', parameters: HOT_KEY, untilMs: 8000, interventions: [QUIET_START] },
  shows: 'picture',
  steps: [
    {
      id: 'warm-cache',
      fromMs: 2900,
      until: 3400,
      speed: 0.1,
      leadIn: {
        en: 'Many readers want the same price. Look at how far their requests travel.',
        fr: 'De nombreux lecteurs demandent le même prix. Regardez jusqu’où vont leurs requêtes.',
      },
      says: {
        en: 'Every second, 100 readers request the same price. The database needs almost a second to compute it. However, only the very first read had to load it. Every read since then has been a cache hit, so the database has no queries to run.',
        fr: 'Chaque seconde, 100 lecteurs demandent le même prix. La base met près d’une seconde à le calculer. Mais seule la toute première lecture a dû le charger. Depuis, chaque lecture est un cache hit : la base n’a donc aucune requête à traiter.',
      },
      short: {
        en: 'The cache answers every read, so the database is idle.',
        fr: 'Le cache répond à toutes les lectures : la base n’a rien à faire.',
      },
      holds: [(now) => queries(now) === 0],
      advice: {
        en: 'Many people answer 1, because the first reader reloads the price. Ask them what the second reader finds in the cache during that load.',
        fr: 'Beaucoup répondent 1, car le premier lecteur recharge le prix. Demandez ce que le deuxième lecteur trouve dans le cache pendant ce chargement.',
      },
      question: {
        premise: {
          en: 'Every second, 100 readers request the same price from a cache. A reader that misses queries the database, which needs almost a second to compute the price, and then caches the result. The readers do not coordinate.',
          fr: 'Chaque seconde, 100 lecteurs demandent le même prix à un cache. En cas de miss, un lecteur interroge la base, qui met près d’une seconde à calculer le prix, puis il met le résultat en cache. Les lecteurs ne se coordonnent pas.',
        },
        asks: {
          en: 'The cache entry is about to expire. How many readers will query the database?',
          fr: 'L’entrée du cache va expirer. Combien de lecteurs vont interroger la base ?',
        },
        answers: [
          {
            says: { en: '1', fr: '1' },
            why: {
              en: 'One query would be enough, but the other readers do not know that it is in progress.',
              fr: 'Une requête suffirait, mais les autres lecteurs ne savent pas qu’elle est en cours.',
            },
            right: (now) => queries(now) === 1,
          },
          {
            says: { en: 'About 10', fr: 'Environ 10' },
            why: {
              en: 'Ten readers arrive in a tenth of a second, but the cache stays empty for almost a whole second.',
              fr: 'Dix lecteurs arrivent en un dixième de seconde, mais le cache reste vide pendant près d’une seconde.',
            },
            right: (now) => queries(now) > 1 && queries(now) < 30,
          },
          {
            says: { en: 'About 100', fr: 'Environ 100' },
            why: {
              en: 'The cache stays empty for almost a second, and about 100 readers arrive in that time.',
              fr: 'Le cache reste vide pendant près d’une seconde, et une centaine de lecteurs arrivent dans l’intervalle.',
            },
            right: (now) => queries(now) > 80,
          },
        ],
      },
    },
    {
      id: 'stampede',
      until: 4925,
      speed: 0.17,
      leadIn: {
        en: 'The TTL of the entry is running out. Watch the database.',
        fr: 'Le TTL de l’entrée arrive à son terme. Surveillez la base.',
      },
      says: {
        en: 'The entry has expired. Until the first query returns, every read is a **cache miss** and starts its own query. The database had received a single query for this price, and has now received {count}. This is a **cache stampede**.',
        fr: 'L’entrée a expiré. Tant que la première requête n’a pas abouti, chaque lecture est un **cache miss** et lance sa propre requête. La base n’avait reçu qu’une requête pour ce prix, et en a maintenant reçu {count}. C’est un **cache stampede**, une ruée sur la base.',
      },
      short: {
        en: 'In a **cache stampede**, every reader misses and queries the database at the same time.',
        fr: 'Lors d’un **cache stampede**, tous les lecteurs trouvent le cache vide et interrogent la base en même temps.',
      },
      numbers: ({ metrics }) => ({ count: Number(metrics.queries) }),
      nodes: ['db'],
      parts: ['queries'],
      holds: [(now) => queries(now) > 80],
      question: {
        premise: {
          en: 'Many readers get the same price from a cache, whose entry has just expired. Until a first query to the database returns, every read misses and starts its own query. The database has received {count} of them, which is a cache stampede.',
          fr: 'De nombreux lecteurs lisent le même prix dans un cache, dont l’entrée vient d’expirer. Tant qu’une première requête à la base n’a pas abouti, chaque lecture rate le cache et lance la sienne. La base en a reçu {count} : c’est un cache stampede.',
        },
        asks: {
          en: 'Which change would best protect the database when this entry expires?',
          fr: 'Quel changement protégerait le mieux la base à l’expiration de cette entrée ?',
        },
        answers: [
          {
            says: { en: 'Making most readers wait', fr: 'Faire attendre la plupart des lecteurs' },
            why: {
              en: 'They all want the same price, so one query is enough.',
              fr: 'Tous veulent le même prix : une seule requête suffit donc.',
            },
            right: true,
          },
          {
            says: { en: 'Giving the entry a longer TTL', fr: 'Allonger le TTL de l’entrée' },
            why: {
              en: 'Stampedes would be rarer, but each one would be just as large.',
              fr: 'Les ruées seraient plus rares, mais chacune serait tout aussi forte.',
            },
            right: false,
          },
          {
            says: { en: 'Adding some randomness to the TTL', fr: 'Faire varier le TTL au hasard' },
            why: {
              en: 'That keeps different entries from expiring together. Here, a single entry causes the stampede.',
              fr: 'Cela évite que plusieurs entrées expirent ensemble. Or ici, une seule entrée provoque la ruée.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'lease',
      run: { variant: 'leases' },
      fromMs: 3850,
      until: 4900,
      speed: 0.12,
      leadIn: {
        en: 'The entry expires again, but the cache has a new rule. Watch where the readers gather.',
        fr: 'L’entrée expire de nouveau, mais le cache suit une nouvelle règle. Regardez où s’accumulent les lecteurs.',
      },
      says: {
        en: 'The cache gives the first reader a **lease**, which is permission to load the price, so the database receives just one more query. The other readers wait and keep retrying the cache. They will get the price once it has been stored.',
        fr: 'Le cache accorde au premier lecteur un **bail**, c’est-à-dire le droit de charger le prix : la base ne reçoit donc qu’une requête de plus. Les autres attendent, et réessaient régulièrement auprès du cache. Ils obtiendront le prix une fois qu’il y sera stocké.',
      },
      short: {
        en: 'With a **lease**, one reader loads the price while the others wait.',
        fr: 'Avec un **bail**, un seul lecteur charge le prix, et les autres attendent.',
      },
      nodes: ['db', 'app1'],
      parts: ['queries', 'lease'],
      holds: [(now) => queries(now) === 1],
      advice: {
        en: 'Many people expect one successful query to refill the cache. Ask them what the queries that fail just afterwards do to that entry.',
        fr: 'Beaucoup pensent qu’une seule requête réussie suffit à remplir le cache. Demandez ce que les requêtes qui échouent juste après font de cette entrée.',
      },
      question: {
        premise: {
          en: 'Every second, 100 readers request the same price from a cache. On a miss, each queries the database and caches the result, unless a lease reserves that job for one reader. The database serves 20 queries per second, and rejects those that overflow its short queue.',
          fr: 'Chaque seconde, 100 lecteurs demandent le même prix à un cache. En cas de miss, chacun interroge la base et met le résultat en cache, sauf si un bail réserve ce travail à un seul lecteur. La base traite 20 requêtes par seconde, et rejette celles qui débordent de sa courte file.',
        },
        asks: {
          en: 'Now there are no leases, and a stampede makes the database return errors. After each error, the app deletes the cache entry, in case it is wrong. When does the stampede end?',
          fr: 'Cette fois, il n’y a pas de bail, et la base surchargée renvoie des erreurs. À chaque erreur, l’application supprime l’entrée du cache, au cas où elle serait fausse. Quand la ruée s’arrête-t-elle ?',
        },
        answers: [
          {
            says: { en: 'As soon as one query succeeds', fr: 'Dès qu’une requête aboutit' },
            why: {
              en: 'A successful query refills the cache, but the next error deletes the entry again.',
              fr: 'Une requête réussie remplit le cache, mais l’erreur suivante supprime de nouveau l’entrée.',
            },
            right: (now) => outageS(DELETED_MS, now) < 3,
          },
          {
            says: { en: 'Never', fr: 'Jamais' },
            why: {
              en: 'Each error empties the cache, and an empty cache causes more errors.',
              fr: 'Chaque erreur vide le cache, et un cache vide provoque d’autres erreurs.',
            },
            right: (now) => outageS(DELETED_MS, now) >= 3,
          },
        ],
      },
    },
    {
      id: 'feedback-loop',
      run: ERROR_LOOP,
      fromMs: 2980,
      until: 6495,
      speed: 0.36,
      leadIn: {
        en: 'This database is smaller. One invalidation empties the cache: see whether it fills up again.',
        fr: 'Cette base est plus petite. Une invalidation vide le cache : voyez s’il se remplit de nouveau.',
      },
      says: {
        en: 'Each error deletes the price that another reader has just stored. The next readers miss, so the database stays overloaded. So far, {failed} requests have failed. In 2010, a loop like this took Facebook down for hours.',
        fr: 'Chaque erreur supprime le prix qu’un autre lecteur vient de stocker. Les lecteurs suivants trouvent le cache vide, et la base reste surchargée. Déjà {failed} requêtes ont échoué. En 2010, une boucle de ce genre a mis Facebook en panne pendant des heures.',
      },
      short: {
        en: 'Errors empty the cache, and the empty cache causes more errors.',
        fr: 'Les erreurs vident le cache, ce qui provoque de nouvelles erreurs.',
      },
      numbers: ({ metrics }) => ({ failed: Number(metrics.failed) }),
      nodes: ['client', 'db', 'cache'],
      holds: [(now) => outageS(DELETED_MS, now) > 3],
      question: {
        premise: {
          en: 'Every second, 100 readers request the same price from a cache. On a miss, they query the database, which takes 0.1 s per query and rejects any excess. After each error, the app deletes the cache entry, so a stampede has gone on for several seconds.',
          fr: 'Chaque seconde, 100 lecteurs demandent le même prix à un cache. En cas de miss, ils interrogent la base, qui met 0,1 s par requête et rejette l’excédent. À chaque erreur, l’application supprime l’entrée du cache, si bien qu’une ruée sur la base dure depuis plusieurs secondes.',
        },
        asks: {
          en: 'Suppose the app leaves the cache alone after a database error. How long do requests keep failing?',
          fr: 'Supposons que l’application ne touche plus au cache après une erreur de la base. Pendant combien de temps les requêtes échouent-elles ?',
        },
        answers: [
          {
            says: { en: 'Less than a second', fr: 'Moins d’une seconde' },
            why: {
              en: 'The first successful query refills the cache, and later reads no longer need the database.',
              fr: 'La première requête réussie remplit le cache, et les lectures suivantes n’ont plus besoin de la base.',
            },
            right: (now) => outageS(DELETED_MS, now) < 1,
          },
          {
            says: { en: 'Just as long', fr: 'Tout aussi longtemps' },
            why: {
              en: 'The database is no faster, but it stops receiving queries once the price stays in the cache.',
              fr: 'La base n’est pas plus rapide, mais elle ne reçoit plus de requêtes dès que le prix reste dans le cache.',
            },
            right: (now) => outageS(DELETED_MS, now) >= 1,
          },
        ],
      },
    },
    {
      id: 'recovery',
      run: { ...ERROR_LOOP, parameters: { ...ERROR_LOOP.parameters, keepOnError: true } },
      fromMs: 2980,
      until: 3800,
      speed: 0.1,
      leadIn: {
        en: 'Here is the same invalidation. Watch the cache, and then the queue of the database.',
        fr: 'Voici la même invalidation. Surveillez le cache, puis la file d’attente de la base.',
      },
      says: {
        en: 'This time, only {failed} requests fail. The first price that is loaded stays in the cache, so the following reads are hits. The database is idle again.',
        fr: 'Cette fois, seules {failed} requêtes échouent. Le premier prix chargé reste dans le cache, qui répond donc aux lectures suivantes. La base est de nouveau au repos.',
      },
      short: {
        en: 'The reloaded price stays in the cache, so the overload ends quickly.',
        fr: 'Le prix rechargé reste dans le cache : la surcharge cesse donc rapidement.',
      },
      numbers: ({ metrics }) => ({ failed: Number(metrics.failed) }),
      nodes: ['client', 'db', 'cache'],
      holds: [(now) => cachedPrice(now) !== undefined, (now) => outageS(DELETED_MS, now) < 1],
    },
  ],
  limits: {
    en: 'A lease protects the database, but readers must wait for the new value or accept a stale one. If your system relies on a cache to handle its load, test what happens when that cache is empty.',
    fr: 'Un bail protège la base, mais les lecteurs doivent attendre la nouvelle valeur ou se contenter de l’ancienne. Si votre système compte sur un cache pour tenir la charge, testez ce qui se passe quand ce cache est vide.',
  },
}
