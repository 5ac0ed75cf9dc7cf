// A story about a Bloom filter: a lookup that it avoids, a false positive, and why removing a key needs counters.

import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { BloomSettings } from '../../parameters.ts'
import { filterFields } from '../../protocol/filter.ts'
import { EASY_TO_FOLLOW } from '../situations.ts'

/** The result of the latest lookup: `no`, `maybe`, `there` or `in vain` (a false positive). */
const lookupResult = ({ nodes }: RunInstant) => filterFields.of(nodes.filter).says

/** Slow enough to read the name of a key while it travels. */
const SPEED = 0.27

const ADA = 'ask client add key=ada at 700ms'
const EMMA_AND_WILL = ['ask client add key=emma at 3s', 'ask client add key=will at 3500ms']

/** "kim" shares bit 11 with "emma". */
const REMOVE_EMMA = [
  ADA,
  ...EMMA_AND_WILL,
  'ask client add key=kim at 5s',
  'ask client remove key=emma at 5700ms',
  'ask client get key=kim at 6600ms',
]

export const falsePositive: Walkthrough<BloomSettings> = {
  id: 'never-seen-yet-let-in',
  title: { en: 'False positives and false negatives', fr: 'Faux positifs et faux négatifs' },
  minutes: 4,
  run: {
    variant: 'cacheShield',
    parameters: EASY_TO_FOLLOW,
    untilMs: 9000,
    interventions: [
      ADA,
      'ask client get key=ada at 1700ms',
      ...EMMA_AND_WILL,
      'ask client get key=ned at 4400ms',
      'ask client get key=dora at 5s',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'three-bits',
      leadIn: {
        en: 'The client adds the key “ada”, then looks it up. Watch the row of bits both times.',
        fr: 'Le client ajoute la clé « ada », puis la recherche. Regardez la rangée de bits à chaque passage.',
      },
      speed: SPEED,
      fromMs: 690,
      until: 2600,
      says: {
        en: 'A **Bloom filter** is an array of bits in front of a slow store. When we add the key “ada”, three **hash functions** each turn it into a position, and those bits are set to 1. A lookup of “ada” checks the same three bits. They are all 1, so the store searches and finds the key.',
        fr: 'Un **filtre de Bloom** est un tableau de bits placé devant un stockage lent. Quand on ajoute la clé « ada », trois **fonctions de hachage** en tirent chacune la position d’un bit, que l’on met à 1. Pour rechercher « ada », on vérifie ces trois bits. Ils valent tous 1 : le stockage cherche donc la clé, et la trouve.',
      },
      short: {
        en: 'Each key sets three bits of the **Bloom filter**, and a lookup checks the same three.',
        fr: 'Chaque clé met à 1 trois bits du **filtre de Bloom**, et une recherche vérifie ces trois bits.',
      },
      holds: [(now) => lookupResult(now) === 'there'],
    },
    {
      id: 'definitely-absent',
      leadIn: {
        en: 'Two more keys set their bits. Then the client looks up “ned”: watch how far its request goes.',
        fr: 'Deux autres clés mettent leurs bits à 1. Puis le client cherche « ned » : regardez jusqu’où va sa requête.',
      },
      speed: SPEED,
      fromMs: 2990,
      until: 4700,
      holds: [(now) => lookupResult(now) === 'no'],
      says: {
        en: 'Two of the bits of “ned” are 0. Adding “ned” would have set them to 1, so this key is definitely absent. The filter answers on its own, and the store does not have to search.',
        fr: 'Deux des bits de « ned » valent 0. Si cette clé avait été ajoutée, ils vaudraient 1 : elle est donc absente à coup sûr. Le filtre répond seul, et le stockage n’a rien à chercher.',
      },
      short: {
        en: 'If any of its bits is 0, a key is definitely absent, and the store does not search.',
        fr: 'Si un de ses bits vaut 0, la clé est absente à coup sûr, et le stockage n’a rien à chercher.',
      },
      question: {
        premise: {
          en: 'A Bloom filter stands in front of a slow store, and a client’s lookups go through it. Adding a key sets three bits to 1. The key “ned” was never added, and two of its bits are 0.',
          fr: 'Un filtre de Bloom est placé devant un stockage lent, et les recherches d’un client passent par lui. Ajouter une clé met trois bits à 1. La clé « ned » n’a jamais été ajoutée, et deux de ses bits valent 0.',
        },
        asks: {
          en: 'The key “dora” was never added either, but its three bits are all 1. What is the client told?',
          fr: 'La clé « dora » n’a jamais été ajoutée non plus, mais ses trois bits valent 1. Quelle réponse le client reçoit-il ?',
        },
        answers: [
          {
            says: { en: '“Absent”, by the store', fr: '« Absente », de la part du stockage' },
            why: {
              en: 'The filter cannot rule the key out, so it lets the store search. The store knows which keys it has.',
              fr: 'Le filtre ne peut pas écarter cette clé, et laisse donc le stockage chercher. Celui-ci sait quelles clés il contient.',
            },
            right: (now) => lookupResult(now) === 'in vain',
          },
          {
            says: { en: '“Absent”, by the filter', fr: '« Absente », de la part du filtre' },
            why: {
              en: 'The filter does not know which key set a bit. The colours are only there for us.',
              fr: 'Le filtre ignore quelle clé a mis un bit à 1. Les couleurs ne sont là que pour nous.',
            },
            right: (now) => lookupResult(now) === 'no',
          },
          {
            says: { en: '“Found”, by the filter', fr: '« Trouvée », de la part du filtre' },
            why: {
              en: 'The filter stores bits, not keys or values, so it can never confirm that a key exists.',
              fr: 'Le filtre stocke des bits, et non des clés ou des valeurs : il ne peut jamais confirmer qu’une clé existe.',
            },
            right: false,
          },
        ],
      },
      advice: {
        en: 'Many people expect the client to get a wrong answer. Ask them what the filter does with a key that it cannot rule out.',
        fr: 'Beaucoup s’attendent à ce que le client reçoive une réponse fausse. Demandez ce que fait le filtre d’une clé qu’il ne peut pas écarter.',
      },
    },
    {
      id: 'false-positive',
      leadIn: {
        en: 'The client looks up “dora”. Look at the colours of its three bits, then follow the request.',
        fr: 'Le client cherche « dora ». Regardez la couleur de ses trois bits, puis suivez la requête.',
      },
      fromMs: 4990,
      speed: SPEED,
      until: 5900,
      holds: [(now) => lookupResult(now) === 'in vain'],
      says: {
        en: 'The keys “ada”, “emma” and “will” have each set one of the bits of “dora”. The filter therefore answers “maybe present”, and the store searches but finds nothing. This is a **false positive**. It wastes a search, but the client still gets the right answer.',
        fr: 'Les clés « ada », « emma » et « will » ont chacune mis à 1 un des bits de « dora ». Le filtre répond donc « peut-être présente », et le stockage cherche sans rien trouver. C’est un **faux positif**. Il coûte une recherche inutile, mais le client reçoit quand même la bonne réponse.',
      },
      short: {
        en: 'Other keys have set all three bits of “dora”. This is a **false positive**.',
        fr: 'D’autres clés ont mis à 1 les trois bits de « dora » : c’est un **faux positif**.',
      },
      question: {
        premise: {
          en: 'A plain Bloom filter stands in front of a store, which is searched only if the filter says “maybe present”. Adding a key sets three bits of a small array to 1. The keys “ada”, “emma” and “will” have been added.',
          fr: 'Un filtre de Bloom simple est placé devant un stockage, qui ne cherche que si le filtre répond « peut-être présente ». Ajouter une clé met à 1 trois bits d’un petit tableau. Les clés « ada », « emma » et « will » ont été ajoutées.',
        },
        asks: {
          en: 'We add the key “kim”. Then we remove “emma” by setting its three bits back to 0. Which keys can the client still find?',
          fr: 'On ajoute la clé « kim ». Puis on supprime « emma » en remettant ses trois bits à 0. Quelles clés le client peut-il encore trouver ?',
        },
        answers: [
          {
            says: { en: 'Every key that is still in the store', fr: 'Toutes celles qui sont encore dans le stockage' },
            why: {
              en: 'Keys can share bits, so clearing the bits of one key can also clear a bit of another.',
              fr: 'Des clés peuvent partager un bit. Effacer les bits d’une clé peut donc effacer aussi un bit d’une autre.',
            },
            right: (now) => lookupResult(now) !== 'no',
          },
          {
            says: {
              en: 'Perhaps only some of the stored keys',
              fr: 'Peut-être une partie seulement des clés stockées',
            },
            why: {
              en: '“emma” and “kim” share a bit. Once it is 0, the filter stops every lookup of “kim”.',
              fr: '« emma » et « kim » partagent un bit. Une fois ce bit à 0, le filtre arrête toute recherche de « kim ».',
            },
            right: (now) => lookupResult(now) === 'no',
          },
        ],
      },
      advice: {
        en: 'Students often assume that each bit belongs to a single key. Ask them whether two keys can pick the same bit.',
        fr: 'Les étudiants supposent souvent que chaque bit appartient à une seule clé. Demandez-leur si deux clés peuvent tomber sur le même bit.',
      },
    },
    {
      id: 'false-negative',
      leadIn: {
        en: 'The client adds “kim”, removes “emma”, then looks up “kim”. Watch the bit that gets two colours.',
        fr: 'Le client ajoute « kim », supprime « emma », puis cherche « kim ». Regardez le bit qui devient bicolore.',
      },
      speed: SPEED,
      run: { parameters: { ...EASY_TO_FOLLOW, safeRemoval: false }, interventions: REMOVE_EMMA },
      fromMs: 4990,
      until: 6900,
      says: {
        en: 'Removing “emma” cleared a bit that “kim” also uses. The filter now reports “kim” as absent, although the key is still in the store. This is a **false negative**, and the client gets a wrong answer. A plain Bloom filter must therefore never clear a bit.',
        fr: 'Supprimer « emma » a effacé un bit que « kim » utilise aussi. Le filtre déclare maintenant « kim » absente, alors que cette clé est toujours dans le stockage. C’est un **faux négatif**, et le client reçoit une réponse fausse. Un filtre de Bloom simple ne doit donc jamais effacer un bit.',
      },
      short: {
        en: 'Clearing a shared bit causes a **false negative**: a stored key is reported as absent.',
        fr: 'Effacer un bit partagé cause un **faux négatif** : une clé stockée est déclarée absente.',
      },
      holds: [(now) => now.claims['no-false-negative']?.verdict === 'violated'],
      question: {
        premise: {
          en: 'In a plain Bloom filter, each key sets three bits, and the filter stores nothing else. The keys “emma” and “kim” share a bit. Removing “emma” by clearing its bits made the filter report “kim” as absent.',
          fr: 'Dans un filtre de Bloom simple, chaque clé met trois bits à 1, et le filtre ne stocke rien d’autre. Les clés « emma » et « kim » ont un bit en commun. Depuis qu’on a supprimé « emma » en effaçant ses bits, le filtre déclare « kim » absente.',
        },
        asks: {
          en: 'How could we remove “emma” without losing “kim”?',
          fr: 'Comment supprimer « emma » sans perdre « kim » ?',
        },
        answers: [
          {
            says: { en: 'Use more hash functions', fr: 'Utiliser plus de fonctions de hachage' },
            why: {
              en: 'Each key would then use more bits, so keys would share bits even more often.',
              fr: 'Chaque clé utiliserait alors plus de bits, et les bits partagés seraient encore plus fréquents.',
            },
            right: false,
          },
          {
            says: { en: 'Store a small number instead of each bit', fr: 'Remplacer chaque bit par un petit nombre' },
            why: {
              en: 'Two keys use that bit. Removing one of them lowers the count to 1, rather than to 0.',
              fr: 'Deux clés utilisent ce bit. Si l’on en supprime une, le compteur descend à 1, et non à 0.',
            },
            right: true,
          },
          {
            says: {
              en: 'Clear only the bits that no other key uses',
              fr: 'N’effacer que les bits qu’aucune autre clé n’utilise',
            },
            why: {
              en: 'The filter cannot tell which bits those are. A bit is 1 whether one key has set it or ten.',
              fr: 'Le filtre ne peut pas savoir lesquels. Un bit vaut 1, qu’une seule clé l’utilise ou dix.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'counting-filter',
      leadIn: {
        en: 'The same three requests go through a different filter. Watch the number in the shared cell.',
        fr: 'Les trois mêmes requêtes traversent un autre filtre. Regardez le nombre inscrit dans la case partagée.',
      },
      speed: SPEED,
      run: { variant: 'counting', interventions: REMOVE_EMMA },
      fromMs: 4990,
      until: 7450,
      says: {
        en: 'A **counting Bloom filter** replaces each bit with a counter. The shared counter was 2, because two keys used it. Removing “emma” lowered it to 1, so “kim” is still found. The cost is memory: each counter takes four bits.',
        fr: 'Un **filtre de Bloom à compteurs** remplace chaque bit par un compteur. Le compteur partagé valait 2, car deux clés l’utilisaient. Supprimer « emma » l’a ramené à 1 : on trouve donc toujours « kim ». Cela coûte de la mémoire, car chaque compteur occupe quatre bits.',
      },
      short: {
        en: 'A **counting Bloom filter** can remove one key without losing another.',
        fr: 'Un **filtre de Bloom à compteurs** peut supprimer une clé sans en perdre une autre.',
      },
      holds: [(now) => lookupResult(now) === 'there' && now.claims['no-false-negative']?.verdict !== 'violated'],
    },
  ],
  limits: {
    en: 'A Bloom filter is sized for a given number of keys. With ten bits per key, about 1% of absent keys are false positives. If you add twice as many keys as planned, that rate rises to about 14%.',
    fr: 'Un filtre de Bloom est dimensionné pour un certain nombre de clés. Avec dix bits par clé, environ 1 % des clés absentes donnent un faux positif. Si l’on ajoute deux fois plus de clés que prévu, ce taux monte à environ 14 %.',
  },
}
