// The situations that the lesson opens, including the claims' counterexamples.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { ChordSettings } from '../parameters.ts'

/** Without background lookups, the picture keeps showing the one that the situation is about. */
const QUIET = { requestRate: 0 }

/** Each message takes long enough to be followed. */
const SLOW_NETWORK = { ...QUIET, latency: 100, jitter: 0, timeout: 300 }

const LOOKUPS = [
  'ask n8 lookup key=54 at 200ms',
  'ask n21 lookup key=10 at 2.2s',
  'ask n48 lookup key=35 at 4.2s',
  'ask n1 lookup key=50 at 6.2s',
  'ask n38 lookup key=24 at 8.2s',
]

export const JOIN = ['do n26 join at 1.1s', 'ask n8 lookup key=24 at 1.2s']
const TWO_CRASHES = ['crash n14 at 1.2s', 'crash n21 at 1.2s', 'ask n8 lookup key=10 at 4.2s']
export const PARTITION = [
  'partition n1,n14,n32,n42,n51 | n8,n21,n38,n48,n56 at 1s',
  'heal at 5s',
  'ask n8 lookup key=10 at 11.2s',
]

export const situations: readonly SituationSpec<ChordSettings>[] = [
  {
    id: 'two-hops',
    title: { en: 'Across the ring in two hops', fr: 'Traverser l’anneau en deux sauts' },
    summary: {
      en: 'A key belongs to the next node on the ring. To find that node, a lookup follows shortcuts called fingers, drawn as dashed arrows.',
      fr: 'Une clé appartient au nœud qui la suit sur l’anneau. Pour trouver ce nœud, une recherche emprunte des raccourcis, dessinés en pointillés.',
    },
    tryThis: {
      en: 'Switch to the “Successors only” variant. How many hops does a lookup take now?',
      fr: 'Passez à la variante « Successeurs seuls ». Combien de sauts faut-il alors ?',
    },
    showMe: {
      variant: 'successorOnly',
      answeredAtMs: 1550,
      answer: {
        en: '7 hops instead of 2 for key 54, because the lookup must visit every node on its way.',
        fr: '7 sauts au lieu de 2 pour la clé 54, car la recherche doit passer par chaque nœud sur son chemin.',
      },
    },
    parameters: { ...SLOW_NETWORK, stabilizeInterval: 5000 },
    untilMs: 4900,
    interventions: ['ask n8 lookup key=54 at 100ms', 'ask n21 lookup key=10 at 1.6s', 'ask n48 lookup key=35 at 3.25s'],
    atMs: 99,
    point: {
      mainEventMs: 1600,
      madeAtMs: 2010,
      skippedMs: [500, 2000],
      says: {
        en: 'Fingers skip most of the ring, so each lookup took only two hops.',
        fr: 'Les raccourcis évitent de parcourir l’anneau : chaque recherche n’a pris que deux sauts.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Ten nodes look up keys, and keep checking their neighbours on the ring.',
      fr: 'Dix nœuds cherchent des clés, et vérifient régulièrement leurs voisins sur l’anneau.',
    },
    tryThis: {
      en: 'Crash a node. How long does the ring take to close the gap?',
      fr: 'Faites planter un nœud. Combien de temps l’anneau met-il à se refermer ?',
    },
    yourTurn: { speed: 0.2 },
    parameters: { requestRate: 4, arrivals: 'regular', latency: 90, jitter: 0, timeout: 200 },
    untilMs: 12_000,
    atMs: 240,
    interventions: [],
  },
  {
    id: 'finger-lookup',
    title: { en: 'Lookups with finger tables', fr: 'Recherches avec raccourcis' },
    summary: {
      en: 'Five nodes each look up a key. Thanks to the finger tables, each lookup takes only two hops. Select a node to start your own lookup.',
      fr: 'Cinq nœuds cherchent chacun une clé. Grâce aux tables de raccourcis, deux sauts suffisent à chaque fois. Sélectionnez un nœud pour lancer votre propre recherche.',
    },
    parameters: QUIET,
    untilMs: 10_000,
    interventions: LOOKUPS,
    atMs: 199,
  },
  {
    id: 'linear-lookup',
    title: { en: 'Lookups without finger tables', fr: 'Recherches sans raccourcis' },
    summary: {
      en: 'Each lookup follows the successors around the ring, one node at a time. Finding key 54 from @n8 takes seven hops.',
      fr: 'Chaque recherche suit l’anneau, de successeur en successeur. Il faut sept sauts à @n8 pour trouver la clé 54.',
    },
    variant: 'successorOnly',
    parameters: QUIET,
    untilMs: 10_000,
    interventions: LOOKUPS,
  },
  {
    id: 'join',
    title: { en: 'A node joins', fr: 'L’arrivée d’un nœud' },
    summary: {
      en: '@n26 joins and becomes the owner of key 24. The first lookup still returns @n32. After stabilization, the second one returns @n26.',
      fr: '@n26 rejoint l’anneau et devient responsable de la clé 24. La première recherche renvoie encore @n32. Après la stabilisation, la seconde renvoie @n26.',
    },
    parameters: QUIET,
    untilMs: 8000,
    interventions: [...JOIN, 'ask n8 lookup key=24 at 6.7s'],
  },
  {
    id: 'join-without-stabilization',
    demonstrates: ['stabilize'],
    title: { en: 'A join without stabilization', fr: 'Une arrivée sans stabilisation' },
    summary: {
      en: '@n26 joins, but @n21 never finds out. More than five seconds later, a lookup for key 24 still returns the previous owner, @n32.',
      fr: '@n26 rejoint l’anneau, mais @n21 ne l’apprend jamais. Plus de cinq secondes après, la recherche de la clé 24 renvoie toujours l’ancien responsable, @n32.',
    },
    parameters: { ...QUIET, stabilize: false },
    untilMs: 8000,
    interventions: [...JOIN, 'ask n8 lookup key=24 at 6.7s'],
  },
  {
    id: 'crashed-finger',
    title: { en: 'A detour around a crashed node', fr: 'Le contournement d’un nœud en panne' },
    summary: {
      en: '@n8 sends its request to @n42, which has just crashed. After a timeout, @n8 tries a shorter finger and still finds the owner of key 54.',
      fr: '@n8 interroge @n42, qui vient de planter. Après un timeout, @n8 essaie un autre raccourci et trouve quand même le responsable de la clé 54.',
    },
    parameters: QUIET,
    untilMs: 7000,
    interventions: ['crash n42 at 1.1s', 'ask n8 lookup key=54 at 1.2s'],
  },
  {
    id: 'two-crashes',
    title: { en: 'Two neighbours crash', fr: 'Le crash de deux voisins' },
    summary: {
      en: '@n14 and @n21 crash at the same time. @n8 switches to @n32, the third node in its successor list, and the ring is repaired.',
      fr: '@n14 et @n21 plantent en même temps. @n8 passe à @n32, le troisième nœud de sa liste de successeurs, et l’anneau est réparé.',
    },
    parameters: QUIET,
    untilMs: 7000,
    interventions: TWO_CRASHES,
  },
  {
    id: 'short-successor-list',
    title: { en: 'The successor list is too short', fr: 'Une liste de successeurs trop courte' },
    summary: {
      en: '@n8 remembers only two successors, and both crash. The ring stays broken, and @n8’s lookup for key 10 fails.',
      fr: '@n8 ne connaît que deux successeurs, et tous deux plantent. L’anneau reste rompu, et la recherche de la clé 10 échoue.',
    },
    parameters: { ...QUIET, successorListLength: 2 },
    untilMs: 7000,
    interventions: TWO_CRASHES,
  },
  {
    id: 'brief-outage',
    title: { en: 'A brief outage strands a node', fr: 'Une brève coupure isole un nœud' },
    summary: {
      en: '@n21 is cut off for 300 ms. It drops its three successors one after the other, and never finds a new one.',
      fr: '@n21 est coupé du réseau pendant 300 ms. Il écarte tour à tour ses trois successeurs, et n’en retrouve jamais d’autre.',
    },
    parameters: QUIET,
    untilMs: 8000,
    interventions: ['cut n21--* from 1s to 1.3s'],
  },
  {
    id: 'two-rings',
    title: { en: 'A partition leaves two rings', fr: 'Deux anneaux après une partition' },
    summary: {
      en: 'During a network partition, each side forms its own ring. The network heals at 5 s, but the two rings never merge.',
      fr: 'Pendant une partition réseau, chaque côté forme son propre anneau. Le réseau est rétabli à 5 s, mais les deux anneaux ne fusionnent jamais.',
    },
    parameters: QUIET,
    untilMs: 12_000,
    interventions: PARTITION,
  },
]
