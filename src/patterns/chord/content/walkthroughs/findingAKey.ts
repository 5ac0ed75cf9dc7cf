// A story about lookups: along the successors, with fingers, and while a node joins.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ChordSettings } from '../../parameters.ts'
import type { ChordTrace } from '../../protocol/trace.ts'
import { JOIN } from '../situations.ts'
import { EXACT, lastLookup, successorOf } from './measurements.ts'

/** Slow enough to follow each request and its reply. */
const SPEED = 0.015

const WITH_FINGERS = { variant: 'fingerTable' }
const WITH_JOIN = { ...WITH_FINGERS, interventions: [...JOIN, 'ask n8 lookup key=24 at 1.7s'] }

export const findingAKey: Walkthrough<ChordSettings, ChordTrace> = {
  id: 'finding-a-key',
  title: { en: 'How does Chord find a key?', fr: 'Comment Chord trouve-t-il une clé ?' },
  minutes: 5,
  run: {
    variant: 'successorOnly',
    parameters: { ...EXACT, successorListLength: 1 },
    untilMs: 3000,
    interventions: ['ask n8 lookup key=54 at 200ms'],
  },
  shows: 'picture',
  steps: [
    {
      id: 'ring',
      leadIn: {
        en: 'Each circle is a node, named after its position on the ring. A key is about to appear.',
        fr: 'Chaque cercle est un nœud, dont le nom indique la position sur l’anneau. Une clé va apparaître.',
      },
      hides: ['hops'],
      fromMs: 190,
      until: 200,
      says: {
        en: 'Chord is a **distributed hash table**: it spreads keys over many nodes. Nodes and keys are placed on an **identifier ring**, here numbered 0 to 63. A key’s owner is the first node you meet as you go clockwise from the key. For example, @n56 sits at position 56 and owns the yellow arc, from 52 to 56, which includes key 54.',
        fr: 'Une **table de hachage distribuée** comme Chord répartit des clés sur de nombreux nœuds. Nœuds et clés sont placés sur l’**anneau des identifiants**, numéroté ici de 0 à 63. Le responsable d’une clé est le premier nœud rencontré en partant de cette clé, dans le sens horaire. Par exemple, @n56, situé en position 56, est responsable de l’arc jaune, de 52 à 56, et donc de la clé 54.',
      },
      short: {
        en: 'Each key belongs to the next node on the ring, so key 54 belongs to @n56.',
        fr: 'Chaque clé appartient au nœud qui la suit sur l’anneau : la clé 54 appartient à @n56.',
      },
      advice: {
        en: 'Ask who owns key 60. The ring wraps around after 63, so the answer is @n1. Point out that we can see the whole ring, but no node can.',
        fr: 'Demandez à qui appartient la clé 60. Après 63, l’anneau repart de 0 : la réponse est donc @n1. Faites remarquer que nous voyons tout l’anneau, contrairement aux nœuds.',
      },
    },
    {
      id: 'successor-lookup',
      leadIn: {
        en: '@n8 wants to find key 54, but knows only the next node. Count the blue arrows.',
        fr: '@n8 veut trouver la clé 54, mais ne connaît que le nœud suivant. Comptez les flèches bleues.',
      },
      speed: 0.018,
      until: 345,
      says: {
        en: '@n8 cannot see the whole ring, so it runs a **lookup** to find the owner of key 54. It first asks its **successor**, the next node on the ring. Then it asks that node’s successor, and so on. Each request is one **hop**. After {hops} hops, @n51 replies that the owner is @n56.',
        fr: '@n8 ne voit pas tout l’anneau : il lance donc une **recherche** pour trouver le responsable de la clé 54. Il interroge son **successeur**, le nœud suivant sur l’anneau, puis le successeur de celui-ci, et ainsi de suite. Chaque requête compte pour un **saut**. Après {hops} sauts, @n51 répond que le responsable est @n56.',
      },
      short: {
        en: 'Going from **successor** to successor, the **lookup** takes {hops} **hops**.',
        fr: 'De **successeur** en successeur, la **recherche** demande {hops} **sauts**.',
      },
      numbers: lastLookup,
    },
    {
      id: 'finger-table',
      leadIn: {
        en: 'Let’s start the same lookup again, and give @n8 a few shortcuts across the ring.',
        fr: 'Reprenons la même recherche, en donnant à @n8 quelques raccourcis à travers l’anneau.',
      },
      hides: ['hops'],
      run: WITH_FINGERS,
      fromMs: 190,
      until: 200,
      says: {
        en: 'To go faster, each node keeps a **finger table** of shortcuts. The fingers (dashed) point to the owners of the keys that are 1, 2, 4, 8, 16 and 32 positions ahead. For example, 8 + 32 = 40, so the last finger of @n8 points to @n42, the owner of key 40. A lookup follows the longest finger that stops before the target key.',
        fr: 'Pour aller plus vite, chaque nœud tient une **table de raccourcis** (finger table). Ces flèches en pointillés mènent aux responsables des clés situées 1, 2, 4, 8, 16 et 32 positions plus loin. Ainsi, le dernier raccourci de @n8 mène à @n42, responsable de la clé 40 (8 + 32). Une recherche suit le plus long raccourci qui s’arrête avant la clé cherchée.',
      },
      short: {
        en: 'A **finger table** holds shortcuts that reach 1, 2, 4, 8, 16 and 32 positions ahead.',
        fr: 'La **table de raccourcis** indique les responsables des clés situées 1, 2, 4, 8, 16 et 32 positions plus loin.',
      },
      nodes: ['n8', 'n42'],
      parts: ['fingers', 'key'],
      question: {
        premise: {
          en: 'A Chord ring has positions 0 to 63, with nodes at 1, 8, 14, 21, 32, 38, 42, 48, 51 and 56. Fingers aim 1, 2, 4, 8, 16 and 32 positions ahead. Each node that n8 queries counts as one hop, until one names its successor as the owner.',
          fr: 'Un anneau Chord a les positions 0 à 63, avec des nœuds en 1, 8, 14, 21, 32, 38, 42, 48, 51 et 56. Les raccourcis visent 1, 2, 4, 8, 16 et 32 positions plus loin. Chaque nœud interrogé par n8 compte pour un saut, jusqu’à ce que l’un désigne son successeur comme responsable.',
        },
        needsPicture: true,
        asks: {
          en: 'Every node now has a finger table. How many hops will @n8 need to find the owner of key 54?',
          fr: 'Chaque nœud a maintenant sa table de raccourcis. Combien de sauts faudra-t-il à @n8 pour trouver le responsable de la clé 54 ?',
        },
        answers: [
          {
            says: { en: 'One hop', fr: 'Un saut' },
            why: {
              en: 'The first hop reaches @n42. Only the last node before the key can name the owner, and that node is @n51.',
              fr: 'Le premier saut mène à @n42. Or seul le dernier nœud avant la clé, @n51, peut désigner le responsable.',
            },
            right: (now) => lastLookup(now).hops === 1,
          },
          {
            says: { en: 'Two hops', fr: 'Deux sauts' },
            why: {
              en: '@n8 has a finger to @n42, and @n42 has a finger to @n51, the last node before the key.',
              fr: '@n8 a un raccourci vers @n42, qui en a un vers @n51, le dernier nœud avant la clé.',
            },
            right: (now) => lastLookup(now).hops === 2,
          },
          {
            says: { en: 'Six hops, one per finger', fr: 'Six sauts, un par raccourci' },
            why: {
              en: 'At each hop, the lookup uses only one finger: the one that gets closest to the key.',
              fr: 'À chaque saut, la recherche n’utilise qu’un raccourci : celui qui la rapproche le plus de la clé.',
            },
            right: (now) => lastLookup(now).hops === 6,
          },
        ],
      },
    },
    {
      id: 'finger-lookup',
      leadIn: {
        en: 'The same lookup runs with and without fingers. Watch which one reaches the key first.',
        fr: 'La même recherche se déroule avec et sans raccourcis. Regardez laquelle atteint la clé en premier.',
      },
      speed: 0.018,
      run: WITH_FINGERS,
      twin: { variant: 'successorOnly' },
      until: 345,
      says: {
        en: 'With finger tables, @n8 asks @n42 and then @n51, so the lookup takes {hops} hops instead of 7. A hop usually covers at least half of the remaining distance. Even with a million nodes, about 20 hops would be enough.',
        fr: 'Avec les raccourcis, @n8 interroge @n42, puis @n51 : la recherche demande {hops} sauts au lieu de 7. En général, un saut couvre au moins la moitié de la distance restante. Même avec un million de nœuds, une vingtaine de sauts suffirait.',
      },
      short: {
        en: 'With finger tables, the same lookup takes {hops} hops instead of 7.',
        fr: 'Avec les raccourcis, la même recherche demande {hops} sauts au lieu de 7.',
      },
      numbers: lastLookup,
      question: {
        premise: {
          en: 'In a Chord ring, n21 is followed by n32. Stabilization, which updates the nodes’ pointers, runs periodically.',
          fr: 'Dans un anneau Chord, n21 est suivi de n32. La stabilisation, qui met à jour les pointeurs des nœuds, s’exécute périodiquement.',
        },
        asks: {
          en: 'A new node, @n26, joins and takes over keys 22 to 26 from @n32, the only node that it notifies. Right after that, @n8 looks up key 24. Which node will the lookup return?',
          fr: 'Un nouveau nœud, @n26, arrive et devient responsable des clés 22 à 26, qui appartenaient à @n32. Il ne prévient que ce nœud. Juste après, @n8 cherche la clé 24. Quel nœud la recherche va-t-elle renvoyer ?',
        },
        answers: [
          {
            says: { en: '@n32, the previous owner', fr: '@n32, l’ancien responsable' },
            why: {
              en: 'The result comes from @n21, the last node before the key, and @n21 does not know about @n26 yet.',
              fr: 'Le résultat vient de @n21, le dernier nœud avant la clé. Or @n21 ne connaît pas encore @n26.',
            },
            right: (now) => lastLookup(now).returned === 'n32',
          },
          {
            says: { en: '@n26, the new owner', fr: '@n26, le nouveau responsable' },
            why: {
              en: '@n26 has announced itself only to its successor, @n32, which the lookup never asks.',
              fr: '@n26 n’a prévenu que son successeur, @n32, et la recherche ne passe pas par lui.',
            },
            right: (now) => lastLookup(now).returned === 'n26',
          },
        ],
      },
      advice: {
        en: 'Compare this with binary search. Ask how many times you can halve a million: about 20. The average lookup does even better, with about 10 hops.',
        fr: 'Faites le lien avec la recherche dichotomique. Demandez combien de fois on peut diviser un million par deux : une vingtaine. En moyenne, une recherche fait encore mieux, avec une dizaine de sauts.',
      },
    },
    {
      id: 'wrong-node',
      leadIn: {
        en: '@n26 joins the ring, then @n8 looks up key 24. Watch the arrow that leaves @n21.',
        fr: '@n26 rejoint l’anneau, puis @n8 cherche la clé 24. Regardez la flèche qui part de @n21.',
      },
      speed: SPEED,
      run: WITH_JOIN,
      fromMs: 1090,
      until: 1225,
      says: {
        en: '@n26 has joined, and it now owns key 24. But @n21 still thinks that its successor is @n32, so its red arrow skips the new node. The lookup ends at @n21 and returns the wrong owner, @n32.',
        fr: '@n26 a rejoint l’anneau, et la clé 24 lui appartient désormais. Mais @n21 croit toujours que son successeur est @n32 : sa flèche rouge contourne le nouveau nœud. La recherche s’arrête à @n21 et renvoie le mauvais responsable, @n32.',
      },
      short: {
        en: '@n21 does not know about @n26 yet, so the lookup returns the wrong node.',
        fr: '@n21 ne connaît pas encore @n26 : la recherche renvoie donc le mauvais nœud.',
      },
      nodes: ['n21', 'n26', 'n32'],
      parts: ['key'],
      holds: [(now) => successorOf('n21', now) === 'n32'],
    },
    {
      id: 'stabilization',
      leadIn: {
        en: 'Every node is about to check its successor. Keep watching the red arrow.',
        fr: 'Chaque nœud va vérifier son successeur. Continuez de regarder la flèche rouge.',
      },
      fromMs: 1495,
      speed: 0.028,
      run: WITH_JOIN,
      until: 1725,
      says: {
        en: '**Stabilization** repairs the ring. Twice a second, each node asks its successor, “Which node comes just before you?” This is how @n21 learns about @n26, which becomes its new successor. A new lookup for key 24 now returns @n26.',
        fr: 'La **stabilisation** répare l’anneau. Deux fois par seconde, chaque nœud demande à son successeur : « Quel nœud te précède ? » C’est ainsi que @n21 découvre @n26, qui devient son nouveau successeur. Une nouvelle recherche de la clé 24 renvoie bien @n26.',
      },
      short: {
        en: '**Stabilization** corrects @n21’s pointer, and the lookup now returns @n26.',
        fr: 'La **stabilisation** corrige le pointeur de @n21, et la recherche renvoie bien @n26.',
      },
      nodes: ['n21', 'n26'],
      parts: ['key'],
      holds: [(now) => successorOf('n21', now) === 'n26' && lastLookup(now).returned === 'n26'],
    },
  ],
  limits: {
    en: 'Chord finds any key in a few hops, although each node knows only a few others. Fingers make a lookup fast, but the result is reliable only if every node knows its true successor. After a node joins or leaves, a lookup can return the wrong node until stabilization has repaired the ring. Stabilization also sends messages all the time, even when nothing changes.',
    fr: 'Chaque nœud ne connaît qu’une poignée d’autres nœuds, et pourtant Chord trouve n’importe quelle clé en quelques sauts. Les raccourcis accélèrent la recherche, mais le résultat n’est fiable que si chaque nœud connaît son vrai successeur. Après une arrivée ou un départ, une recherche peut renvoyer le mauvais nœud tant que l’anneau n’est pas réparé. De plus, la stabilisation envoie des messages en permanence, même quand rien ne change.',
  },
}
