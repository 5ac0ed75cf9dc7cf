import type { Term } from '../../../pattern-api/term.ts'

const shownIn = (situation: string) => ({ pattern: 'two-phase-locking', situation })
const explainedIn = (section: string) => ({ pattern: 'two-phase-locking', section })

export const terms: readonly Term[] = [
  {
    id: 'two-phase-locking',
    name: { en: 'two-phase locking (2PL)', fr: 'verrouillage à deux phases (2PL)' },
    forms: ['2PL', 'verrouillage en deux phases'],
    definition: {
      en: 'The rule that a transaction locks what it accesses, and acquires no lock after releasing one, which makes transactions serializable.',
      fr: 'Règle selon laquelle une transaction verrouille ce qu’elle utilise, et ne prend plus de verrou après en avoir libéré un, ce qui assure la sérialisabilité.',
    },
    example: shownIn('cycle-across-sites'),
  },
  {
    id: 'strict-two-phase-locking',
    name: { en: 'strict two-phase locking', fr: 'verrouillage à deux phases strict' },
    definition: {
      en: 'Two-phase locking in which a transaction keeps its locks until it commits or aborts, so that no other sees its unfinished work.',
      fr: 'Verrouillage à deux phases dans lequel une transaction garde ses verrous jusqu’à sa validation ou son annulation, pour qu’aucune autre ne voie son travail inachevé.',
    },
    example: shownIn('crashed-holder'),
  },
  {
    id: 'exclusive-lock',
    name: { en: 'exclusive lock', fr: 'verrou exclusif' },
    forms: ['write lock', 'verrous exclusifs'],
    definition: {
      en: 'A lock that lets one transaction read and write an item, while all the others wait.',
      fr: 'Verrou qui permet à une seule transaction de lire et d’écrire une donnée, pendant que toutes les autres attendent.',
    },
    example: shownIn('opposite-orders'),
  },
  {
    id: 'shared-lock',
    name: { en: 'shared lock', fr: 'verrou partagé' },
    forms: ['read lock', 'verrous partagés'],
    definition: {
      en: 'A lock for reading, which several transactions can hold at the same time, and which makes writers wait.',
      fr: 'Verrou de lecture, que plusieurs transactions peuvent détenir en même temps, et qui fait attendre les écritures.',
    },
    example: explainedIn('conflicts-and-shared-locks'),
  },
  {
    id: 'conflicting-operations',
    name: { en: 'conflicting operations', fr: 'opérations conflictuelles' },
    definition: {
      en: 'Two operations of different transactions on the same item, of which at least one is a write, so that their order matters.',
      fr: 'Deux opérations de transactions différentes sur la même donnée, dont au moins une écriture, si bien que leur ordre compte.',
    },
    example: shownIn('lost-update'),
  },
  {
    id: 'serial-equivalence',
    name: { en: 'serial equivalence', fr: 'équivalence sérielle' },
    forms: ['conflict serializability', 'sérialisabilité par conflits'],
    definition: {
      en: 'The property of a schedule that orders all conflicting operations as some one-at-a-time execution of its transactions would.',
      fr: 'Propriété d’un ordonnancement qui range toutes les opérations conflictuelles comme le ferait une exécution de ses transactions une par une.',
    },
    example: shownIn('lost-update'),
  },
  {
    id: 'deadlock',
    name: { en: 'deadlock', fr: 'interblocage (deadlock)' },
    definition: {
      en: 'A state in which each member of a group waits for something that another member holds, so that none can ever continue.',
      fr: 'État dans lequel chaque membre d’un groupe attend une ressource que détient un autre membre, si bien qu’aucun ne peut plus avancer.',
    },
    example: shownIn('deadlock'),
  },
  {
    id: 'wait-for-graph',
    name: { en: 'wait-for graph', fr: 'graphe d’attente' },
    definition: {
      en: 'The graph with an edge from each waiting transaction to the holder of the lock that it needs, in which a cycle is a deadlock.',
      fr: 'Graphe dont chaque arc va d’une transaction en attente au détenteur du verrou qu’elle demande, et dont tout cycle est un interblocage.',
    },
    example: shownIn('deadlock'),
  },
  {
    id: 'deadlock-victim',
    name: { en: 'deadlock victim', fr: 'victime (d’un interblocage)' },
    definition: {
      en: 'The transaction that is aborted to break a deadlock, often the youngest on the cycle.',
      fr: 'Transaction que l’on annule pour briser un interblocage, souvent la plus jeune du cycle.',
    },
    example: shownIn('cycle-across-sites'),
  },
  {
    id: 'edge-chasing',
    name: { en: 'edge chasing', fr: 'détection par sondes (edge chasing)' },
    definition: {
      en: 'Finding a distributed deadlock with probe messages that follow the waits from site to site, until one returns to its start.',
      fr: 'Détection d’un interblocage réparti par des messages, les sondes, qui suivent les attentes de site en site jusqu’à revenir à leur point de départ.',
    },
    example: shownIn('cycle-across-sites'),
  },
  {
    id: 'phantom-deadlock',
    name: { en: 'phantom deadlock', fr: 'interblocage fantôme' },
    forms: ['false deadlock', 'faux interblocage'],
    definition: {
      en: 'A cycle that a detector reports although it does not exist, because one of its waits ended while the information was travelling.',
      fr: 'Cycle qu’un détecteur signale alors qu’il n’existe pas, parce que l’une de ses attentes a pris fin pendant que l’information circulait.',
    },
    example: shownIn('phantom-deadlock'),
  },
  {
    id: 'wait-die',
    name: { en: 'wait-die', fr: 'wait-die' },
    definition: {
      en: 'A rule that prevents deadlocks: a transaction waits for a younger lock holder, but aborts if the holder is older.',
      fr: 'Règle de prévention des interblocages : une transaction attend si le détenteur du verrou est plus jeune qu’elle, et s’annule s’il est plus ancien.',
    },
    example: shownIn('opposite-orders'),
  },
  {
    id: 'wound-wait',
    name: { en: 'wound-wait', fr: 'wound-wait' },
    definition: {
      en: 'A rule that prevents deadlocks: a transaction has a younger lock holder aborted, but waits if the holder is older.',
      fr: 'Règle de prévention des interblocages : une transaction fait annuler le détenteur du verrou s’il est plus jeune qu’elle, et attend s’il est plus ancien.',
    },
    example: shownIn('wounded-holder'),
  },
  {
    id: 'timestamp-ordering',
    name: { en: 'timestamp ordering', fr: 'ordonnancement par estampilles' },
    forms: ['estampillage'],
    definition: {
      en: 'Concurrency control without locks, which aborts any transaction whose read or write arrives too late for the order of the timestamps.',
      fr: 'Contrôle de concurrence sans verrous, qui annule toute transaction dont une lecture ou une écriture arrive trop tard pour l’ordre des estampilles.',
    },
    example: explainedIn('without-locks'),
  },
]
