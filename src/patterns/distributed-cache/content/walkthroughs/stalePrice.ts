// A story about invalidation: how a race leaves a stale entry, and how leases and change events prevent it.

import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { CacheSettings } from '../../parameters.ts'
import { cacheFields } from '../../protocol/cache.ts'
import { EXACT, STALL } from '../situations.ts'
import { cachedPrice, remainingTtlS, staleReads } from './measurements.ts'

/** The price changes while the link from the database is cut. */
const CUT_OFF = {
  variant: 'eventFed',
  interventions: ['cut db->cache from 2s to 12s', 'ask client put price=12 at 2.5s'],
  untilMs: 15_000,
}

export const stalePrice: Walkthrough<CacheSettings> = {
  id: 'price-that-came-back',
  title: { en: 'Keeping a cache up to date', fr: 'Tenir un cache à jour' },
  minutes: 5,
  run: {
    variant: 'cacheAside',
    parameters: EXACT,
    untilMs: 10_000,
    interventions: ['ask client put price=12 at 1030ms'],
  },
  shows: 'picture',
  steps: [
    {
      id: 'miss-then-hit',
      fromMs: 98,
      until: 245,
      speed: 0.016,
      leadIn: {
        en: 'The client reads a price twice. Compare the paths of the two requests.',
        fr: 'Le client lit deux fois un prix. Comparez les trajets des deux requêtes.',
      },
      says: {
        en: 'The first read finds nothing in the cache: this is a **cache miss**. @app1 therefore reads the price from the database and stores it in the cache. The second read is a **cache hit**: it gets the price without querying the database.',
        fr: 'La première lecture ne trouve rien dans le cache : c’est un **cache miss**. @app1 lit donc le prix dans la base, puis le stocke dans le cache. La deuxième lecture est un **cache hit** : elle obtient le prix sans interroger la base.',
      },
      short: {
        en: 'After one **cache miss**, the price is cached, and later reads are **cache hits**.',
        fr: 'Après un **cache miss**, le prix est en cache, et les lectures suivantes sont des **cache hits**.',
      },
      hides: ['ttl'],
      holds: [(now) => cachedPrice(now) === 10],
    },
    {
      id: 'invalidation',
      fromMs: 1028,
      until: 1185,
      speed: 0.017,
      leadIn: {
        en: '@app2 is about to change the price. Watch the copy in the cache.',
        fr: '@app2 va modifier le prix. Surveillez la copie qui est dans le cache.',
      },
      says: {
        en: '@app2 writes a new price, €12, to the database. The cached €10 is now out of date, or **stale**, so @app2 deletes it. This is called **invalidation**. The next read misses, and loads the new price into the cache.',
        fr: '@app2 écrit un nouveau prix, 12 €, dans la base. L’ancien prix, resté dans le cache, est désormais une **donnée obsolète**. @app2 le supprime donc. C’est l’**invalidation**. La lecture suivante ne trouve rien dans le cache, et y charge le nouveau prix.',
      },
      short: {
        en: 'After a write, **invalidation** deletes the old entry, and the next read reloads it.',
        fr: 'Après une écriture, l’**invalidation** supprime l’ancienne entrée, et la lecture suivante la recharge.',
      },
      nodes: ['cache', 'db'],
      hides: ['ttl'],
      holds: [(now) => cachedPrice(now) === 12],
      advice: {
        en: 'Most people answer €12, because the writer did everything right. Ask them what @app1 does when it resumes.',
        fr: 'La plupart répondent 12 €, car l’écriture s’est déroulée correctement. Demandez ce que fait @app1 à sa reprise.',
      },
      question: {
        premise: {
          en: 'Two apps use cache-aside. On a miss, an app reads the price from the database, and then stores it in the cache. To change the price, an app writes to the database, and then deletes the cache entry. A first run went well.',
          fr: 'Deux applications pratiquent le cache-aside. En cas de miss, une application lit le prix dans la base, puis le stocke dans le cache. Pour changer le prix, elle écrit dans la base, puis supprime l’entrée du cache. Une première exécution s’est bien passée.',
        },
        asks: {
          en: 'We start again with an empty cache. @app1 reads €10 from the database, then pauses briefly. Meanwhile, @app2 writes €12 and invalidates the entry. What will the cache hold afterwards?',
          fr: 'On recommence avec un cache vide. @app1 lit 10 € dans la base, puis se fige un instant. Pendant ce temps, @app2 écrit 12 € et invalide l’entrée. Que contiendra ensuite le cache ?',
        },
        answers: [
          {
            says: { en: '€10', fr: '10 €' },
            why: {
              en: 'When @app1 resumes, it stores the price that it read before the write.',
              fr: 'À sa reprise, @app1 stocke le prix lu avant l’écriture.',
            },
            right: (now) => cachedPrice(now) === 10,
          },
          {
            says: { en: '€12', fr: '12 €' },
            why: {
              en: 'Only a miss would load €12, and there are no more misses once @app1 has stored its price.',
              fr: 'Seul un miss chargerait 12 €, or il n’y en a plus une fois le prix stocké par @app1.',
            },
            right: (now) => cachedPrice(now) === 12,
          },
          {
            says: { en: 'Nothing', fr: 'Rien' },
            why: {
              en: 'The invalidation arrives before the old price is stored, so it has nothing to delete.',
              fr: 'L’invalidation arrive avant que l’ancien prix soit stocké : elle n’a donc rien à supprimer.',
            },
            right: (now) => cachedPrice(now) === undefined,
          },
        ],
      },
    },
    {
      id: 'stale-entry',
      run: { interventions: STALL },
      fromMs: 128,
      until: 345,
      speed: 0.023,
      leadIn: {
        en: '@app1 has just had a miss. Follow the €10 that it gets from the database.',
        fr: '@app1 n’a rien trouvé dans le cache. Suivez les 10 € que lui renvoie la base.',
      },
      says: {
        en: '@app1 stored its €10 after the invalidation. This accident of timing, a **race condition**, has already caused {count} stale reads. The entry will stay for another {left} seconds, until its **time to live** (TTL) expires.',
        fr: '@app1 a stocké ses 10 € après l’invalidation. Cet enchaînement malheureux, ou **race condition**, a déjà causé {count} lectures obsolètes. L’entrée restera encore {left} secondes, jusqu’à la fin de sa durée de vie, ou **TTL**.',
      },
      short: {
        en: 'A price stored after the invalidation stays stale until it expires.',
        fr: 'Un prix stocké après l’invalidation reste obsolète jusqu’à son expiration.',
      },
      numbers: (now) => ({ count: staleReads(now), left: remainingTtlS(now) }),
      nodes: ['cache', 'db'],
      parts: ['stale'],
      holds: [(now) => staleReads(now) === 2],
      advice: {
        en: 'Someone will probably suggest invalidating before the write. Let the class vote on that idea before you show the result.',
        fr: 'Quelqu’un proposera sans doute d’invalider avant d’écrire. Faites voter la salle sur cette idée avant de montrer le résultat.',
      },
      question: {
        premise: {
          en: 'With cache-aside, a reader that misses loads the price from the database and caches it. Reads are frequent. @app2 changed the price from €10 to €12, and then invalidated the cache. But @app1, which had read €10 and paused, cached that price afterwards.',
          fr: 'En cache-aside, un lecteur qui subit un miss lit le prix dans la base et le met en cache. Les lectures sont fréquentes. @app2 a fait passer le prix de 10 € à 12 €, puis invalidé le cache. Mais @app1, qui avait lu 10 € avant de se figer, a ensuite mis ce prix en cache.',
        },
        asks: {
          en: 'Suppose @app2 invalidates the cache first, and writes afterwards. No app pauses this time. Is the problem solved?',
          fr: 'Supposons maintenant l’ordre inverse : @app2 invalide le cache, puis écrit. Cette fois, aucune application ne se fige. Le problème est-il résolu ?',
        },
        answers: [
          {
            says: { en: 'Yes, the cache ends up with €12', fr: 'Oui, le cache contiendra 12 €' },
            why: {
              en: 'That only works if no read arrives between the invalidation and the write.',
              fr: 'Cela ne fonctionne que si aucune lecture n’arrive entre l’invalidation et l’écriture.',
            },
            right: (now) => cachedPrice(now) === 12,
          },
          {
            says: { en: 'No, the cache ends up with €10', fr: 'Non, le cache contiendra 10 €' },
            why: {
              en: 'A read that arrives before the write finds €10 in the database, and caches it again.',
              fr: 'Une lecture qui arrive avant l’écriture trouve 10 € dans la base, et les remet dans le cache.',
            },
            right: (now) => cachedPrice(now) === 10,
          },
        ],
      },
    },
    {
      id: 'invalidate-first',
      run: { variant: 'deleteFirst', interventions: ['ask client put price=12 at 1990ms'] },
      fromMs: 1988,
      until: 2145,
      speed: 0.017,
      leadIn: {
        en: 'The invalidation now comes first. Keep an eye on the read that starts at the same time.',
        fr: 'L’invalidation part cette fois en premier. Surveillez la lecture qui commence au même moment.',
      },
      says: {
        en: 'Invalidating first is even worse. @app1 found the cache empty just after the invalidation, and read €10 before the write finished. It then put that stale price back in the cache. This time, no pause was needed.',
        fr: 'Invalider d’abord est encore pire. Juste après l’invalidation, @app1 a trouvé le cache vide et a lu 10 € dans la base, avant la fin de l’écriture. Elle a ensuite remis ce prix obsolète dans le cache. Cette fois, il n’a même pas fallu de pause.',
      },
      short: {
        en: 'If you invalidate first, a read can put the old price back before the write is done.',
        fr: 'Si l’on invalide d’abord, toute lecture qui précède l’écriture remet l’ancien prix en cache.',
      },
      nodes: ['cache', 'db'],
      parts: ['stale'],
      holds: [(now) => staleReads(now) > 0],
      question: {
        premise: {
          en: 'With cache-aside, a reader that misses loads a value from the database, and stores it in the cache. A writer updates the database, and deletes the entry. In a race between them, a slow reader can leave an old value in the cache.',
          fr: 'En cache-aside, un lecteur qui subit un miss lit une valeur dans la base, et la stocke dans le cache. Pour écrire, on met la base à jour et on supprime l’entrée. Une race condition permet à un lecteur lent de laisser une ancienne valeur dans le cache.',
        },
        asks: {
          en: 'Let’s give each reader that misses a **lease**: a token that it must show in order to store a value. To prevent the race, when must the cache cancel that token?',
          fr: 'À chaque miss, remettons au lecteur un **bail** : un jeton à présenter pour stocker une valeur. Pour éviter la race condition, quand le cache doit-il annuler ce jeton ?',
        },
        answers: [
          {
            says: { en: 'After a short timeout', fr: 'Au bout d’un court délai' },
            why: {
              en: 'A write can always slip in before the timeout, however short it is.',
              fr: 'Une écriture peut toujours se glisser avant la fin du délai, si court soit-il.',
            },
            right: false,
          },
          {
            says: { en: 'When the entry is invalidated', fr: 'Quand l’entrée est invalidée' },
            why: {
              en: 'An invalidation means that any value still being loaded may be out of date.',
              fr: 'Une invalidation signifie que toute valeur en cours de chargement est peut-être obsolète.',
            },
            right: true,
          },
          {
            says: { en: 'When another reader misses', fr: 'Au miss d’un autre lecteur' },
            why: {
              en: 'Another read does not change the price, and the race can happen with a single reader.',
              fr: 'Une autre lecture ne change pas le prix, et la race condition peut survenir avec un seul lecteur.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'lease',
      run: { variant: 'leases', interventions: STALL },
      fromMs: 98,
      until: 250,
      speed: 0.016,
      leadIn: {
        en: '@app1 pauses again. The padlock is closed for as long as its lease is valid.',
        fr: '@app1 se fige de nouveau. Le cadenas reste fermé tant que son bail est valable.',
      },
      says: {
        en: 'The invalidation cancelled the lease, so the cache rejected the stale €10. The entry stays empty until another reader obtains a lease and loads €12.',
        fr: 'L’invalidation a annulé le bail : le cache a donc refusé les 10 € obsolètes. L’entrée reste vide jusqu’à ce qu’un autre lecteur obtienne un bail et charge 12 €.',
      },
      short: {
        en: 'The invalidation cancelled the **lease**, so the cache rejected the stale price.',
        fr: 'L’invalidation a annulé le **bail** : le cache a donc refusé le prix obsolète.',
      },
      nodes: ['cache'],
      holds: [(now) => cacheFields.of(now.nodes.cache).refused === 1, (now) => staleReads(now) === 0],
      question: {
        premise: {
          en: 'Readers get a price from a cache, and query the database only when the entry is missing. The cache holds €10, and that entry will not expire soon. So far, the apps have kept the cache up to date themselves.',
          fr: 'Des lecteurs obtiennent un prix auprès d’un cache, et n’interrogent la base que si l’entrée manque. Le cache contient 10 €, et cette entrée n’est pas près d’expirer. Jusqu’ici, les applications tenaient elles-mêmes le cache à jour.',
        },
        asks: {
          en: 'In another design, only the database updates the cache, by sending it an event for each change. The link between them is cut, then the price changes. What do readers get?',
          fr: 'Autre approche : seule la base met le cache à jour, en lui envoyant un événement à chaque changement. Le lien entre les deux est coupé, puis le prix change. Que reçoivent les lecteurs ?',
        },
        answers: [
          {
            says: { en: 'The old price, €10', fr: 'L’ancien prix, 10 €' },
            why: {
              en: 'The cache receives no event, so it assumes that nothing has changed.',
              fr: 'Le cache ne reçoit aucun événement : il suppose donc que rien n’a changé.',
            },
            right: (now) => cachedPrice(now) === 10,
          },
          {
            says: { en: 'An error', fr: 'Une erreur' },
            why: {
              en: 'To return an error, the cache would have to know that it has missed an event.',
              fr: 'Pour renvoyer une erreur, le cache devrait savoir qu’il a manqué un événement.',
            },
            right: ({ metrics }) => Number(metrics.failed) > 0,
          },
          {
            says: { en: 'The new price, from the database', fr: 'Le nouveau prix, lu dans la base' },
            why: {
              en: 'An app reads the database only after a miss, and the entry is still in the cache.',
              fr: 'Une application ne lit la base qu’après un miss, or l’entrée est toujours dans le cache.',
            },
            right: ({ metrics }) => Number(metrics.queries) > 0,
          },
        ],
      },
    },
    {
      id: 'missed-event',
      run: CUT_OFF,
      fromMs: 2498,
      until: 2645,
      speed: 0.016,
      leadIn: {
        en: 'Follow the new price to the database, and then towards the cache.',
        fr: 'Suivez le nouveau prix jusqu’à la base, puis en direction du cache.',
      },
      says: {
        en: 'Updating a cache from the database’s events is called **change data capture**. Here, the event for €12 was lost. The cache cannot tell a broken link from a price that has not changed, so it keeps serving the stale price.',
        fr: 'Mettre à jour un cache à partir des événements de la base s’appelle le **change data capture**. Ici, l’événement qui annonçait 12 € s’est perdu. Pour le cache, rien ne distingue un lien coupé d’un prix inchangé : il continue donc de servir le prix obsolète.',
      },
      short: {
        en: 'The link is cut, so the cache misses the event and keeps serving the old price.',
        fr: 'Le lien est coupé : le cache manque l’événement et continue de servir l’ancien prix.',
      },
      nodes: ['cache', 'db'],
      parts: ['stale'],
      holds: [(now) => cachedPrice(now) === 10, (now) => Number(now.metrics.failed) === 0],
    },
    {
      id: 'catching-up',
      run: CUT_OFF,
      fromMs: 11_985,
      until: 12_145,
      speed: 0.02,
      leadIn: {
        en: 'Ten seconds later, the link is about to be restored. Watch what crosses it.',
        fr: 'Dix secondes plus tard, le lien va être rétabli. Regardez ce qui le traverse.',
      },
      says: {
        en: 'The cache regularly asks the database for any changes that it has missed. Now that the link is restored, it receives €12. Only the database updates this cache, so a slow app can never put the old price back.',
        fr: 'Le cache demande régulièrement à la base les changements qu’il aurait manqués. Le lien étant rétabli, il reçoit 12 €. Seule la base met ce cache à jour : une application lente ne peut donc pas y remettre l’ancien prix.',
      },
      short: {
        en: 'Once the link is restored, the cache fetches the change that it missed.',
        fr: 'Une fois le lien rétabli, le cache récupère le changement qu’il avait manqué.',
      },
      nodes: ['cache', 'db'],
      holds: [(now) => cachedPrice(now) === 12],
    },
  ],
  limits: {
    en: 'A cache is a copy, so it will sometimes be stale. Decide how long your application can tolerate a stale value, and set the TTL accordingly.',
    fr: 'Un cache est une copie : il est donc parfois obsolète. Décidez combien de temps votre application peut tolérer une valeur obsolète, et réglez le TTL en conséquence.',
  },
}
