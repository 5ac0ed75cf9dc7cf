// A story about failures: the successor list covers crashes, but nothing merges two rings after a partition.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ChordSettings } from '../../parameters.ts'
import type { ChordTrace } from '../../protocol/trace.ts'
import { PARTITION } from '../situations.ts'
import { EXACT, lastLookup, successorOf } from './measurements.ts'

const CRASHES = { interventions: ['crash n14 at 1.2s', 'crash n21 at 1.2s', 'ask n8 lookup key=10 at 1.85s'] }
const HIDDEN = ['hops']
const PARTITIONED = { interventions: PARTITION }

export const repairingTheRing: Walkthrough<ChordSettings, ChordTrace> = {
  id: 'repairing-the-ring',
  title: { en: 'Can a Chord ring always repair itself?', fr: 'Un anneau Chord se répare-t-il toujours ?' },
  minutes: 4,
  run: { variant: 'successorOnly', parameters: EXACT, untilMs: 12_000, ...CRASHES },
  shows: 'picture',
  steps: [
    {
      id: 'successor-list',
      leadIn: {
        en: 'Each arrow leads from a node to the next one. Watch the messages that travel between neighbours.',
        fr: 'Chaque flèche mène d’un nœud au suivant. Regardez les messages qui circulent entre voisins.',
      },
      hides: HIDDEN,
      speed: 0.007,
      fromMs: 498,
      until: 522,
      says: {
        en: 'In Chord, each node points to its **successor**, the next node on the ring. Twice a second, it checks that this successor still responds. This check is part of **stabilization**. As a backup, each node also keeps a **successor list**. For @n8, it holds @n14, then @n21 and @n32 (dashed arrows).',
        fr: 'Dans Chord, chaque nœud pointe vers son **successeur**, le nœud suivant sur l’anneau. Deux fois par seconde, il vérifie que ce successeur répond toujours. Ce contrôle fait partie de la **stabilisation**. Par précaution, chaque nœud tient aussi une **liste de successeurs**. Celle de @n8 contient @n14, puis @n21 et @n32 (en pointillés).',
      },
      short: {
        en: 'Each node keeps a **successor list** of the next three nodes on the ring.',
        fr: 'Chaque nœud garde les trois nœuds suivants dans sa **liste de successeurs**.',
      },
      nodes: ['n8', 'n14', 'n21', 'n32'],
      question: {
        premise: {
          en: 'In a Chord ring, the successor list of n8 holds n14, n21 and n32. Twice a second, n8 checks that its successor still responds. It checks no other node in the list.',
          fr: 'Dans un anneau Chord, la liste de successeurs de n8 contient n14, n21 et n32. Deux fois par seconde, n8 vérifie que son successeur répond toujours. Il ne contrôle aucun autre nœud de la liste.',
        },
        asks: {
          en: '@n14 and @n21 crash at the same time. What does @n8 do once its check of @n14 has timed out?',
          fr: '@n14 et @n21 plantent en même temps. Que fait @n8 quand il constate que @n14 ne répond plus ?',
        },
        answers: [
          {
            says: { en: 'It points to @n21 for a while', fr: 'Il pointe un moment vers @n21' },
            why: {
              en: '@n8 takes the next node in its list. It needs a second timeout to find out that @n21 has crashed too.',
              fr: '@n8 prend le nœud suivant de sa liste. Il lui faut un second timeout pour découvrir que @n21 a planté aussi.',
            },
            right: true,
          },
          {
            says: { en: 'It goes straight to @n32', fr: 'Il passe directement à @n32' },
            why: {
              en: 'We can see both crashes, but @n8 has only checked @n14.',
              fr: 'Nous voyons les deux crashs, mais @n8 n’a vérifié que @n14.',
            },
            right: false,
          },
          {
            says: { en: 'It waits for @n32 to contact it', fr: 'Il attend que @n32 le contacte' },
            why: {
              en: '@n32 only knows the node just before it, so it has never heard of @n8.',
              fr: '@n32 ne connaît que le nœud qui le précède : il n’a jamais entendu parler de @n8.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'ring-repaired',
      leadIn: {
        en: '@n14 and @n21 are about to crash. Watch the arrows that leave @n8.',
        fr: '@n14 et @n21 vont planter. Regardez les flèches qui partent de @n8.',
      },
      hides: HIDDEN,
      fromMs: 1150,
      speed: 0.09,
      until: 1900,
      says: {
        en: '@n8 gets no response from @n14 or @n21, so it makes @n32 its successor and refills its list. The ring is closed again. @n32 now owns the keys of the two crashed nodes, and a **lookup** for key 10 correctly returns @n32.',
        fr: 'Sans réponse de @n14 ni de @n21, @n8 prend @n32 pour successeur et complète sa liste. L’anneau est refermé. Les clés des deux nœuds en panne appartiennent désormais à @n32, et la **recherche** de la clé 10 renvoie bien @n32.',
      },
      short: {
        en: '@n8 skips the two crashed nodes, and the ring closes again.',
        fr: '@n8 contourne les deux nœuds en panne, et l’anneau se referme.',
      },
      nodes: ['n8', 'n32'],
      holds: [(now) => successorOf('n8', now) === 'n32' && lastLookup(now).returned === 'n32'],
    },
    {
      id: 'list-too-short',
      leadIn: {
        en: 'The same two nodes crash, with lists of two and of three successors. Watch @n8 in both rings.',
        fr: 'Les deux mêmes nœuds plantent, avec des listes de deux et de trois successeurs. Regardez @n8 dans les deux anneaux.',
      },
      hides: HIDDEN,
      speed: 0.09,
      run: { parameters: { ...EXACT, successorListLength: 2 } },
      twin: { parameters: { successorListLength: 3 } },
      fromMs: 1150,
      until: 1900,
      says: {
        en: 'With only two nodes in each successor list, @n8 loses its whole list and has no successor left. The ring stays broken, and the lookup for key 10 fails. To survive the crash of two neighbours, the list needs at least three nodes.',
        fr: 'Avec des listes de deux nœuds seulement, @n8 perd toute sa liste et n’a plus de successeur. L’anneau reste rompu, et la recherche de la clé 10 échoue. Pour résister au crash de deux voisins, il faut une liste d’au moins trois nœuds.',
      },
      short: {
        en: 'With a list of only two nodes, the same two crashes break the ring.',
        fr: 'Avec une liste de deux nœuds seulement, ces deux crashs suffisent à rompre l’anneau.',
      },
      nodes: ['n8'],
      holds: [(now) => successorOf('n8', now) === null && now.metrics.failed === 1],
    },
    {
      id: 'partition',
      leadIn: {
        en: 'All ten nodes are back. The network is about to cut every second node off from the others.',
        fr: 'Les dix nœuds sont de retour. Le réseau va couper un nœud sur deux de tous les autres.',
      },
      hides: HIDDEN,
      speed: 0.18,
      run: PARTITIONED,
      fromMs: 900,
      until: 2400,
      says: {
        en: 'A **network partition** has split the nodes into two groups. Each group assumes that the other has crashed. Stabilization skips the unreachable nodes, so each group forms a ring of its own, drawn in its own colour.',
        fr: 'Une **partition réseau** a séparé les nœuds en deux groupes, et chaque groupe croit que l’autre a planté. La stabilisation écarte les nœuds injoignables, si bien que chaque groupe forme son propre anneau, dessiné dans sa couleur.',
      },
      short: {
        en: 'During a **network partition**, each group of nodes forms its own ring.',
        fr: 'Pendant une **partition réseau**, chaque groupe de nœuds forme son propre anneau.',
      },
      holds: [(now) => now.metrics.rings === 2],
      question: {
        premise: {
          en: 'A network partition has split the nodes of a Chord ring into two groups. Each group has dropped the unreachable nodes from all its pointers, and has formed a ring of its own.',
          fr: 'Une partition réseau a séparé les nœuds d’un anneau Chord en deux groupes. Chaque groupe a retiré les nœuds injoignables de tous ses pointeurs, et a formé son propre anneau.',
        },
        asks: {
          en: 'The network heals, and all nodes can reach each other again. What will stabilization do?',
          fr: 'Le réseau est rétabli, et tous les nœuds peuvent de nouveau communiquer. Que va faire la stabilisation ?',
        },
        answers: [
          {
            says: { en: 'Merge the rings within a few rounds', fr: 'Fusionner les anneaux en quelques tours' },
            why: {
              en: 'Some node would have to contact the other ring, but each group has forgotten the other.',
              fr: 'Il faudrait qu’un nœud contacte l’autre anneau, mais chacun a oublié les nœuds de l’autre groupe.',
            },
            right: (now) => now.metrics.rings === 1,
          },
          {
            says: { en: 'Leave both rings as they are', fr: 'Laisser les deux anneaux tels quels' },
            why: {
              en: 'Each node checks only its own neighbours, and they are all in its own ring.',
              fr: 'Chaque nœud ne vérifie que ses voisins, qui sont tous dans le même anneau que lui.',
            },
            right: (now) => now.metrics.rings === 2,
          },
        ],
      },
      advice: {
        en: 'Most students expect the rings to merge. Ask them which message would be the first to cross from one ring to the other, and who would send it.',
        fr: 'La plupart des étudiants s’attendent à une fusion. Demandez-leur quel message passerait le premier d’un anneau à l’autre, et qui l’enverrait.',
      },
    },
    {
      id: 'rings-never-merge',
      leadIn: {
        en: 'The network heals, and stabilization keeps running. Watch the arrows, then the lookup from @n8.',
        fr: 'Le réseau est rétabli, et la stabilisation continue. Regardez les flèches, puis la recherche que lance @n8.',
      },
      hides: HIDDEN,
      fromMs: 4500,
      speed: 0.8,
      run: PARTITIONED,
      until: 11_300,
      says: {
        en: 'Six seconds after the network has healed, there are still two rings. Each ring looks correct to its own members, so stabilization finds nothing to repair. Key 10 belongs to @n14, but @n8 and @n14 are in different rings. When @n8 looks up that key, it gets the wrong owner, @n21.',
        fr: 'Six secondes après le rétablissement du réseau, il y a toujours deux anneaux. Chaque anneau paraît correct à ses propres membres : la stabilisation ne trouve donc rien à réparer. La clé 10 appartient à @n14, mais @n8 et @n14 ne sont pas dans le même anneau. Quand @n8 cherche cette clé, il obtient le mauvais responsable, @n21.',
      },
      short: {
        en: 'The network has healed, but the two rings never merge.',
        fr: 'Le réseau est rétabli, mais les deux anneaux ne fusionnent jamais.',
      },
      nodes: ['n8', 'n14', 'n21'],
      parts: ['key'],
      holds: [(now) => lastLookup(now).returned === 'n21'],
    },
  ],
  limits: {
    en: 'Stabilization repairs the ring after crashes, as long as every successor list still contains a live node. It cannot merge rings that a partition has separated. However, a node can detect a split. For example, n8 can ask a well-known node, such as n1, to look up key 8. This key belongs to n8, so if the lookup returns another node, n1 and n8 may be in different rings.',
    fr: 'La stabilisation répare l’anneau après des crashs, tant que chaque liste de successeurs contient un nœud actif. En revanche, elle ne fusionne pas les anneaux qu’une partition a séparés. Un nœud peut toutefois détecter la séparation. Par exemple, n8 demande à un nœud connu de tous, comme n1, de chercher la clé 8. Cette clé appartient à n8 : si la recherche renvoie un autre nœud, n1 et n8 ne sont peut-être pas dans le même anneau.',
  },
}
