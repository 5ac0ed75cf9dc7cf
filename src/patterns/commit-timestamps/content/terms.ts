import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'commit-timestamps', situation })

export const terms: readonly Term[] = [
  {
    id: 'commit-timestamp',
    name: { en: 'commit timestamp', fr: 'estampille de validation (commit timestamp)' },
    definition: {
      en: 'The time that a database assigns to a transaction, which fixes its place among all the others.',
      fr: 'Instant qu’une base de données attribue à une transaction, et qui fixe sa place parmi toutes les autres.',
    },
    example: example('commit-wait'),
  },
  {
    id: 'snapshot-read',
    name: { en: 'snapshot read', fr: 'lecture de snapshot (snapshot read)' },
    definition: {
      en: 'A read at a given timestamp, which returns the newest version of each row up to that timestamp.',
      fr: 'Lecture faite à une estampille donnée, qui renvoie la dernière version de chaque ligne jusqu’à cette estampille.',
    },
    example: example('wall-clocks'),
  },
  {
    id: 'external-consistency',
    name: { en: 'external consistency', fr: 'cohérence externe' },
    forms: ['strict serializability', 'sérialisabilité stricte'],
    definition: {
      en: 'The guarantee that transactions appear to run one at a time, and that one which starts after another has finished comes later in that order.',
      fr: 'Garantie que les transactions semblent s’exécuter une par une, et que celle qui commence après la fin d’une autre vient après elle dans cet ordre.',
    },
    example: example('no-commit-wait'),
  },
  {
    id: 'truetime',
    name: { en: 'TrueTime', fr: 'TrueTime' },
    definition: {
      en: 'Google’s clock service, which returns an interval that contains true time, instead of a single value.',
      fr: 'Service d’horloge de Google, qui renvoie un intervalle contenant l’heure exacte plutôt qu’une valeur unique.',
    },
    example: example('commit-wait'),
  },
  {
    id: 'commit-wait',
    name: { en: 'commit wait', fr: 'commit wait (attente de validation)' },
    definition: {
      en: 'The delay during which a committed write stays hidden and unacknowledged, until its timestamp is certainly in the past.',
      fr: 'Délai pendant lequel une écriture validée reste invisible et sans acquittement, jusqu’à ce que son estampille soit à coup sûr passée.',
    },
    example: example('commit-wait'),
  },
  {
    id: 'safe-time',
    name: { en: 'safe time', fr: 'safe time' },
    definition: {
      en: 'The highest timestamp at which a server can answer a read, because no further write can appear at or below it.',
      fr: 'Plus grande estampille à laquelle un serveur peut servir une lecture, parce qu’aucune écriture ne peut plus apparaître à cette estampille ou avant.',
    },
    example: example('read-waits'),
  },
  {
    id: 'hybrid-logical-clock',
    name: { en: 'hybrid logical clock (HLC)', fr: 'horloge logique hybride (HLC)' },
    forms: ['horloges logiques hybrides'],
    definition: {
      en: 'A clock that pairs the highest wall-clock time that a node has heard of with a counter, so that its timestamps follow causality and stay close to true time.',
      fr: 'Horloge qui associe un compteur à la plus grande heure physique connue du nœud, pour que ses estampilles respectent la causalité tout en restant proches de l’heure exacte.',
    },
    example: example('hybrid-clocks'),
  },
]
